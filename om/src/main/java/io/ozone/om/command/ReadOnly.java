package io.ozone.om.command;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Tx;
import io.ozone.om.command.mirror.MirrorCommands;
import io.ozone.om.home.Homes;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.MoveStepCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.SetReadOnlyCommand;

/** The switch with which an administrator stops all changes of the namespace. A restore has its own switch. */
final class ReadOnly {
    private ReadOnly() {}

    static OmReply apply(Tx tx, Stamp stamp, SetReadOnlyCommand command) {
        if (command.getReadOnly()) {
            tx.put(OmTables.META, OmTables.READ_ONLY, stamp.timeMillis());
        } else {
            tx.delete(OmTables.META, OmTables.READ_ONLY);
        }
        // The client then tells the other groups.
        return Homes.find(tx)
                .map(homes -> OmReply.newBuilder().setGroups(homes.state()).build())
                .orElse(OmReply.getDefaultInstance());
    }

    static OmReply confirmRestore(Tx tx, Stamp stamp, OmCommand command) {
        if (tx.contains(OmTables.META, OmTables.RESTORED)) {
            MirrorCommands.pauseAll(tx);
        }
        tx.delete(OmTables.META, OmTables.RESTORED);
        return OmReply.getDefaultInstance();
    }

    private static Refusal awaitsConfirmation() {
        return new Refusal(
                ErrorCode.READ_ONLY,
                "OM was restored from a backup, and takes no writes until 'ozone admin restore confirm'");
    }

    /** Refuses a command that would change what clients see, while writes are switched off. */
    static void check(Tx tx, Stamp stamp, OmCommand command) {
        switch (command.getCommandCase()) {
            case SET_READ_ONLY,
                    ABORT_KEY,
                    DELETE_OPEN_KEYS,
                    END_BLOCK_LEASES,
                    PURGE_KEYS,
                    PURGE_DIRECTORIES,
                    PURGE_SNAPSHOT,
                    SETTLE_NOTIFICATIONS,
                    CREATE_DELEGATION_TOKEN,
                    RENEW_DELEGATION_TOKEN,
                    DELETE_DELEGATION_TOKENS,
                    SEAL_SECRETS,
                    RECORD_LINK,
                    SET_VERSION,
                    HOLD_DELETIONS,
                    RELEASE_HOLD,
                    LIMIT_HOLDS,
                    PAUSE_REWRITES,
                    ADD_GROUP,
                    JOIN_ROOT,
                    REPORT_BUCKETS,
                    ROOT_NEWS,
                    CONFIRM_RESTORE -> {
                return;
            }
            case MOVE_STEP -> {
                // The restored rows may not fit those of the other groups. The confirmation gives moves up.
                if (tx.contains(OmTables.META, OmTables.RESTORED)
                        && command.getMoveStep().getStep() != MoveStepCommand.Step.DECIDE) {
                    throw awaitsConfirmation();
                }
            }
            default -> {
                // A stolen secret, also one that a restore has revived, must be revoked before it can write again.
                // Its holder must not create another through a gateway meanwhile.
                if (stamp.version() >= ClusterVersion.IDENTITIES
                        && (command.hasRevokeS3Secret()
                                || (command.hasChangeIdentities()
                                        && !command.getCaller().getGateway()))) {
                    return;
                }
                if (tx.contains(OmTables.META, OmTables.RESTORED) && !command.hasSetS3Secret()) {
                    throw awaitsConfirmation();
                }
                if (tx.contains(OmTables.META, OmTables.READ_ONLY)) {
                    throw new Refusal(
                            ErrorCode.READ_ONLY,
                            "An administrator has switched writes off; 'ozone admin om readonly off' switches them on");
                }
            }
        }
    }
}
