package io.ozone.backup;

import com.google.protobuf.MessageLite;
import io.ozone.backup.History.SegmentName;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Applied;
import io.ozone.om.OmRestore;
import io.ozone.raft.state.OfflineReplica;
import io.ozone.raft.storage.GroupFiles;
import io.ozone.raft.storage.StoreFiles;
import io.ozone.scm.ScmRestore;
import io.ozone.scm.certificate.AuthorityFiles;
import io.ozone.server.DurableFiles;
import io.ozone.server.VersionFile;
import io.ozone.server.security.ServerSecurity;
import io.ozone.wire.backup.BackupInfo;
import io.ozone.wire.om.GroupState;
import io.ozone.wire.om.OmGroup;
import io.ozone.wire.raft.KeyFile;
import io.ozone.wire.raft.UpdatesRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Creates the directories of an OM or SCM from a backup. The daemon then founds a new group of one, which the others
 * join. The VERSION file marks the directories as unfinished until all else is on stable storage.
 */
public final class Restore {
    private static final Pattern OF_RAFT = Pattern.compile("member|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Set<String> KEY_FILES =
            Set.of(ServerSecurity.SEALING_KEYS, AuthorityFiles.ROOT_FILE, AuthorityFiles.AUTHORITY_FILE);
    private static final long CLOCK_TOLERANCE_MILLIS = Duration.ofMinutes(1).toMillis();

    private final Settings settings;
    private final Archive archive;
    private final boolean force;
    private final Steps steps;

    /** @param force see {@link Replay} */
    public Restore(Settings settings, Archive archive, boolean force, Steps steps) {
        this.settings = settings;
        this.archive = archive;
        this.force = force;
        this.steps = steps;
    }

    /** Returns the time of the restored state, in milliseconds. */
    public long om(long untilMillis) {
        return om(untilMillis, false);
    }

    /** As {@link #om(long)}, into a directory that only restores use, and that may have the store of an earlier one. */
    public long stagedOm(long untilMillis) {
        return om(untilMillis, true);
    }

    private long om(long untilMillis, boolean staged) {
        Archive own = findOwnFiles();
        Replay replay = new Replay(own, Group.OM, untilMillis, force, steps);
        GroupState groups = withPossibleUse(replay.info().getGroups());
        OmRestore om = new OmRestore(
                settings, replay.info().getClusterId(), replay.info().getOmService(), groups);
        return run(replay, om.files(), om.version(), staged, OmRestore::open, (result, leap) -> {
            LaterChanges later = new LaterChanges(
                    own,
                    replay.histories(),
                    result.history(),
                    result.replica().store().applied().index(),
                    steps);
            long now = leap.applyAsLong(OmRestore.numberOffset(result.replica(), groups));
            OmRestore.joinGroups(result.replica(), groups);
            OmRestore.prepare(result.replica(), later.holds(), later.cancelledTokens(), result.millis(), now);
            return result.keyFiles();
        });
    }

    /** Buckets may have moved after the end of the backup, but only to the groups of which it has a checkpoint. */
    private GroupState withPossibleUse(GroupState groups) {
        GroupState.Builder marked = groups.toBuilder();
        for (OmGroup.Builder group : marked.getOthersBuilderList()) {
            group.setUsed(group.getUsed()
                    || archive.ofGroup(group.getName()).histories(Group.OM).stream()
                            .anyMatch(history -> !history.checkpoints().isEmpty()));
        }
        return marked.build();
    }

    /** Those of the group with the service id of the settings, or else the root's. */
    private Archive findOwnFiles() {
        String service = OmRestore.serviceOf(settings);
        BackupInfo root = archive.info(archive.histories(Group.OM));
        return Archive.otherGroups(root).stream()
                .takeWhile(_ -> !root.getOmService().equals(service))
                .map(archive::ofGroup)
                .filter(files -> files.findInfo(files.histories(Group.OM))
                        .filter(info -> info.getOmService().equals(service))
                        .isPresent())
                .findFirst()
                .orElse(archive);
    }

    /** Restores the newest state, because datanodes can't go back. Returns its time, in milliseconds. */
    public long scm() {
        Replay replay = new Replay(archive, Group.SCM, Replay.NEWEST, force, steps);
        ScmRestore scm = new ScmRestore(settings, replay.info().getClusterId());
        return run(replay, scm.files(), scm.version(), false, ScmRestore::open, (result, leap) -> {
            ScmRestore.prepare(result.replica(), result.millis(), leap.applyAsLong(0));
            List<KeyFile> chosen = scm.choose(result.keyFiles());
            if (chosen.isEmpty() && scm.wouldCreateRoot()) {
                replay.refuse(
                        ErrorCode.INVALID_STATE,
                        "Security is on, but the backup has no key of SCM. Put the cluster's root key into "
                                + scm.files().metadataDirectory().resolve(AuthorityFiles.ROOT_FILE),
                        "continues; SCM then creates a new root, and all daemons must join again");
            }

            if (chosen.stream().anyMatch(file -> file.getPath().equals(AuthorityFiles.AUTHORITY_FILE))) {
                steps.warn("The backup lacks the cluster's root key. Put it into " + AuthorityFiles.ROOT_FILE
                        + " before other SCMs join");
            }
            return chosen;
        });
    }

    /** Changes the replayed rows for the new group. */
    private interface Preparation<C extends MessageLite, R extends MessageLite> {
        /**
         * @param leap moves the store to the new group's first index, and returns the time. It is given what the group
         *     has added to the indexes of its log
         * @return the key files to write
         */
        List<KeyFile> run(Replay.Result<C, R> result, LongUnaryOperator leap);
    }

    private <C extends MessageLite, R extends MessageLite> long run(
            Replay replay,
            GroupFiles files,
            VersionFile version,
            boolean staged,
            Function<Path, OfflineReplica<C, R>> open,
            Preparation<C, R> preparation) {
        long newest =
                replay.histories().stream().mapToLong(History::endMillis).max().orElseThrow();
        if (Clock.SYSTEM.millis() < newest - CLOCK_TOLERANCE_MILLIS) {
            replay.refuse(
                    ErrorCode.CONFIGURATION,
                    "This host's clock is behind the backup, which ends at " + Instant.ofEpochMilli(newest)
                            + ", or the cluster's clock was ahead. New ids come from this host's clock",
                    "trusts the clock");
        }
        try {
            begin(files, version, staged);
            Replay.Result<C, R> result = replay.into(files.storeDirectory(), open);
            try (OfflineReplica<C, R> replica = result.replica()) {
                for (KeyFile key : preparation.run(result, offset -> leap(replica, replay.histories(), offset))) {
                    write(files.metadataDirectory(), key);
                }
                UUID group = UUID.randomUUID();
                DurableFiles.createDirectories(files.raftDirectory());
                replica.found(files.raftDirectory(), group);
                version.withRaftGroup(group)
                        .withClusterVersion(replica.version())
                        .withRestore(true)
                        .write(files.versionFile());
            }
            return result.millis();
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure(
                    "The restore into %s has failed: %s", files.metadataDirectory(), IoReason.of(e));
        }
    }

    /** Deletes only what an interrupted restore has left. Its store stays, because {@link Replay} continues with it. */
    private static void begin(GroupFiles files, VersionFile version, boolean staged) throws IOException {
        String store = String.valueOf(files.storeDirectory().getFileName());
        List<Path> found = Stream.concat(
                        StoreFiles.children(files.metadataDirectory()).stream()
                                .filter(path -> String.valueOf(path.getFileName())
                                        .matches(Pattern.quote(store) + "(\\.(checkpoints|old|receiving))?")),
                        StoreFiles.children(files.raftDirectory()).stream()
                                .filter(path -> OF_RAFT.matcher(String.valueOf(path.getFileName()))
                                        .matches()))
                .toList();
        Optional<VersionFile> stored = VersionFile.find(files.versionFile(), version.nodeType());
        boolean isEmpty = found.isEmpty() || (staged && found.equals(List.of(files.storeDirectory())));
        if (stored.map(earlier -> !earlier.isRestoreUnfinished()).orElse(!isEmpty)) {
            throw ErrorCode.CONFIGURATION.failure(
                    "A restore needs empty directories, but there is %s. Stop the daemon, and move its directories aside:"
                            + " docs/operating/restoring.md#the-directories-of-a-daemon",
                    found.stream().findFirst().orElse(files.versionFile()));
        }
        // With the newest layout, because releases before 0.3 don't know the mark.
        version.withClusterVersion(ClusterVersion.BACKUPS).withRestore(false).write(files.versionFile());
        for (Path left : found) {
            if (!left.equals(files.storeDirectory())) {
                StoreFiles.delete(left);
            }
        }
    }

    private long leap(OfflineReplica<?, ?> replica, List<History> histories, long offset) {
        Applied own = replica.store().applied();
        long index = histories.stream()
                .flatMap(history -> history.segments().stream())
                .mapToLong(SegmentName::last)
                .reduce(replica.lastNumber(), Math::max);
        List<UpdatesRequest> ends = histories.stream()
                .flatMap(history -> archive.findLastSegment(history).stream())
                .map(last -> last.getValue().getNext())
                .toList();
        long term = ends.stream().mapToLong(UpdatesRequest::getAfterTerm).reduce(own.term(), Math::max);
        long number = ends.stream().mapToLong(UpdatesRequest::getHighestNumber).reduce(index, Math::max);
        long now = Clock.SYSTEM.millis();
        replica.leap(new Applied(term, number + offset), now);
        return now;
    }

    /** A file that the host still has is at least as new. */
    private static void write(Path directory, KeyFile key) throws IOException {
        if (KEY_FILES.contains(key.getPath()) && Files.notExists(directory.resolve(key.getPath()))) {
            DurableFiles.replaceSecret(
                    directory.resolve(key.getPath()), key.getContent().toByteArray());
        }
    }
}
