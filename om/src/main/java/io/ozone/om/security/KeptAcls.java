package io.ozone.om.security;

import static io.ozone.common.acl.GatewayMetadata.ACL;
import static io.ozone.om.owner.KeyMetadata.value;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.command.key.SyncedFiles;
import io.ozone.om.owner.KeyOwners;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.SessionKind;
import io.ozone.om.tree.TreeReader;
import io.ozone.wire.om.CommitKeyCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A native writer may copy the S3 ACL of the key that it replaces, but must not bring it back after a revocation. */
@NullMarked
public final class KeptAcls {
    private KeptAcls() {}

    /** Whether the command has an ACL, or stores the ACL of its session. */
    public static boolean areIn(Reader rows, OmCommand command) {
        var create = command.getCreateKey();
        return Stream.of(
                                create.getMetadataList(),
                                create.getCommit().getMetadataList(),
                                command.getCommitKey().getMetadataList())
                        .flatMap(List::stream)
                        .anyMatch(entry -> entry.getKey().equals(ACL))
                || findSession(rows, command).isPresent();
    }

    /** @throws Refusal PERMISSION_DENIED when the command would store its session's ACL, which the key has lost */
    public static void requireInForce(Reader rows, OmCommand command) {
        Key open = findSession(rows, command).orElse(null);
        if (open == null) {
            return;
        }
        CommitKeyCommand commit = asCommit(command);
        String name = targetOf(rows, commit);
        if (!value(open, ACL).equals(inForce(rows, commit.getVolume(), commit.getBucket(), name))) {
            throw new Refusal(
                    ErrorCode.PERMISSION_DENIED,
                    "The S3 ACL of '" + name + "' has changed since this write began. Write the key again without"
                            + " the metadata '" + ACL + "'");
        }
    }

    /** The S3 ACL of a key; empty = the key has none, or does not exist. */
    static String inForce(Reader rows, String volume, String bucket, String name) {
        return new TreeReader(rows)
                .get(OmTables.KEYS, Rows.key(volume, bucket, name))
                .map(key -> value(KeyOwners.inForce(Namespace.bucket(rows, volume, bucket), key), ACL))
                .orElse("");
    }

    /** The name that a commit writes, which differs from the session's name after a rename. */
    static String targetOf(Reader rows, CommitKeyCommand commit) {
        return rows.get(
                        OmTables.OPEN_KEYS,
                        Rows.openKey(commit.getVolume(), commit.getBucket(), commit.getKey(), commit.getSession()))
                .flatMap(open -> rows.get(OmTables.BUCKETS, Rows.bucket(commit.getVolume(), commit.getBucket()))
                        .map(bucket -> SyncedFiles.currentName(rows, bucket, open, commit.getKey())))
                .orElse(commit.getKey());
    }

    /** The session whose ACL the command stores. Later syncs, and their commit under a lease, keep the file's. */
    private static Optional<Key> findSession(Reader rows, OmCommand command) {
        if (!(command.hasCommitKey() || command.hasSyncFile())
                || command.getCommitKey().getMetadataCount() > 0) {
            return Optional.empty();
        }
        CommitKeyCommand commit = asCommit(command);
        return rows.get(
                        OmTables.OPEN_KEYS,
                        Rows.openKey(commit.getVolume(), commit.getBucket(), commit.getKey(), commit.getSession()))
                .filter(open -> !value(open, ACL).isEmpty())
                .filter(open -> switch (SessionKind.of(open)) {
                    case KEY, NEW_FILE, CLAIMED_FILE -> true;
                    case SYNCED_FILE -> command.hasCommitKey();
                    case PART, LEASED_FILE -> false;
                });
    }

    private static CommitKeyCommand asCommit(OmCommand command) {
        var sync = command.getSyncFile();
        return command.hasCommitKey()
                ? command.getCommitKey()
                : CommitKeyCommand.newBuilder()
                        .setVolume(sync.getVolume())
                        .setBucket(sync.getBucket())
                        .setKey(sync.getKey())
                        .setSession(sync.getSession())
                        .build();
    }
}
