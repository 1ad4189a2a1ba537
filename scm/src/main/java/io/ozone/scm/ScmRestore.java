package io.ozone.scm;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.kv.Cursor;
import io.ozone.raft.state.OfflineReplica;
import io.ozone.raft.storage.GroupFiles;
import io.ozone.scm.certificate.AuthorityFiles;
import io.ozone.scm.command.ScmStateMachine;
import io.ozone.scm.state.BlockSpace;
import io.ozone.scm.state.ScmTables;
import io.ozone.server.VersionFile;
import io.ozone.wire.PipelineState;
import io.ozone.wire.raft.KeyFile;
import io.ozone.wire.scm.PipelineRow;
import io.ozone.wire.scm.ScmCommand;
import io.ozone.wire.scm.ScmReply;
import io.ozone.wire.scm.SetPipelineStateCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** SCM's part in a restore: where its files belong, and how the restored rows must change. */
public final class ScmRestore {
    private final ScmIdentity identity;
    private final Settings settings;

    public ScmRestore(Settings settings, String clusterId) {
        settings.check(ScmSettings.ALL);
        this.settings = settings;
        new ScmPeers(settings)
                .otherAddresses().stream()
                        .filter(ScmIdentity::listens)
                        .findFirst()
                        .ifPresent(address -> {
                            // Datanodes would obey the restored SCM, and ignore the one with the current state.
                            throw ErrorCode.CONFIGURATION.failure(
                                    "The SCM at %s runs. If a majority has its data, join it with 'ozone scm --bootstrap'. Otherwise stop all SCMs",
                                    address);
                        });
        identity = ScmIdentity.restored(settings, clusterId);
    }

    public static OfflineReplica<ScmCommand, ScmReply> open(Path store) {
        return new OfflineReplica<>(
                store, ScmCommand.parser(), ScmReply.parser(), new ScmStateMachine(), ScmTables.SCHEMA);
    }

    public GroupFiles files() {
        return identity.files();
    }

    public VersionFile version() {
        return identity.version();
    }

    /** With the root's key, SCM signs a new authority for its host. Without it, SCM needs a former authority. */
    public List<KeyFile> choose(List<KeyFile> stored) {
        boolean hasRoot =
                hasOwnRoot() || stored.stream().anyMatch(file -> file.getPath().equals(AuthorityFiles.ROOT_FILE));
        String wanted = hasRoot ? AuthorityFiles.ROOT_FILE : AuthorityFiles.AUTHORITY_FILE;
        return stored.stream().filter(file -> file.getPath().equals(wanted)).toList();
    }

    /** Whether security is on, and this host has no key that the cluster's daemons could trust. */
    public boolean wouldCreateRoot() {
        return settings.get(SecuritySettings.ENABLED)
                && !hasOwnRoot()
                && Stream.of(AuthorityFiles.ROOT_FILE, AuthorityFiles.AUTHORITY_FILE)
                        .map(files().metadataDirectory()::resolve)
                        .noneMatch(Files::exists);
    }

    private boolean hasOwnRoot() {
        return settings.get(ScmSettings.ROOT_KEY).stream().anyMatch(Files::isReadable);
    }

    /** Closes all pipelines, because datanodes may have closed them and their containers since. */
    public static void prepare(OfflineReplica<ScmCommand, ScmReply> replica, long restoredMillis, long nowMillis) {
        List<String> pipelines = new ArrayList<>();
        try (Cursor<String, PipelineRow> rows = replica.store().reader().scan(ScmTables.PIPELINES, null, null)) {
            while (rows.next()) {
                pipelines.add(rows.key());
            }
        }
        for (String id : pipelines) {
            BlockSpace.check(replica.submit(
                    nowMillis,
                    ScmCommand.newBuilder()
                            .setSetPipelineState(SetPipelineStateCommand.newBuilder()
                                    .setId(id)
                                    .setState(PipelineState.PIPELINE_CLOSED))
                            .build()));
        }
        replica.write(tx -> tx.put(ScmTables.META, ScmTables.RESTORED, restoredMillis));
    }
}
