package io.ozone.om.owner;

import static io.ozone.common.acl.GatewayMetadata.ACL;
import static io.ozone.common.acl.GatewayMetadata.GUEST_OF;
import static io.ozone.om.owner.ObjectOwners.value;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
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

/** A native writer may copy the S3 ACL of the key that it replaces, but must not bring it back after a revocation. */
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
        String name = WriteRecords.targetOf(rows, commit);
        Key current = new TreeReader(rows)
                .get(OmTables.KEYS, Rows.key(commit.getVolume(), commit.getBucket(), name))
                .orElse(Key.getDefaultInstance());
        boolean nowOfGuest =
                value(open, GUEST_OF).isEmpty() && !value(current, GUEST_OF).isEmpty();
        if (!value(current, ACL).equals(value(open, ACL))
                || nowOfGuest
                || ObjectOwners.isOutdated(Namespace.bucket(rows, commit.getVolume(), commit.getBucket()), current)) {
            throw new Refusal(
                    ErrorCode.PERMISSION_DENIED,
                    "The S3 ACL of '" + name + "' has changed since this write began. Write the key again without"
                            + " the metadata '" + ACL + "'");
        }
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
