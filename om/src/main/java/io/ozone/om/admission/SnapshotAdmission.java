package io.ozone.om.admission;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.snapshot.SnapshotPath;
import io.ozone.kv.Reader;
import io.ozone.om.command.snapshot.PurgeSnapshot;
import io.ozone.om.snapshot.SchedulePeriod;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.Names;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.write.ChangedNames;
import io.ozone.wire.om.OmCommand;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The leader's checks of commands about snapshots, and of those that name something in a snapshot. */
@NullMarked
final class SnapshotAdmission {
    private static final int MAX_NAME_LENGTH = 255;
    private static final int MAX_KEPT = 1_000;
    private static final Pattern FOLLOWER = Pattern.compile("-[0-9a-f]{8,32}");

    private SnapshotAdmission() {}

    static OmCommand create(OmCommand command) {
        if (command.getCreateSnapshot().hasRound()) {
            checkFollower(command, command.getCreateSnapshot().getRound().getFollower());
        } else {
            checkName(command.getCreateSnapshot().getSnapshot());
        }
        return command.toBuilder()
                .setCreateSnapshot(
                        command.getCreateSnapshot().toBuilder().clearEnds().clearPeriod())
                .build();
    }

    static OmCommand rename(OmCommand command) {
        checkName(command.getRenameSnapshot().getFromSnapshot());
        checkName(command.getRenameSnapshot().getToSnapshot());
        return command;
    }

    static OmCommand delete(OmCommand command) {
        if (command.getDeleteSnapshot().getFollower().isEmpty()) {
            checkName(command.getDeleteSnapshot().getSnapshot());
        } else {
            checkFollower(command, command.getDeleteSnapshot().getFollower());
        }
        return command.toBuilder()
                .setDeleteSnapshot(command.getDeleteSnapshot().toBuilder().setLimit(PurgeSnapshot.BATCH))
                .build();
    }

    static OmCommand restore(OmCommand command, Names names) {
        checkName(command.getRestoreSnapshot().getSnapshot());
        if (!command.getRestoreSnapshot().getScope().isEmpty()) {
            names.checkKey(command.getRestoreSnapshot().getScope());
        }
        return command;
    }

    static OmCommand schedule(OmCommand command) {
        for (SchedulePeriod period : SchedulePeriod.values()) {
            int kept = period.kept(command.getSetSnapshotSchedule().getSchedule());
            if (kept < 0 || kept > MAX_KEPT) {
                throw new Refusal(
                        ErrorCode.INVALID_ARGUMENT,
                        "A schedule can keep 0 to " + MAX_KEPT + " snapshots of each period, not " + kept);
            }
        }
        return command;
    }

    private static void checkFollower(OmCommand command, String follower) {
        if (!command.getCaller().getGateway()) {
            throw new Refusal(ErrorCode.PERMISSION_DENIED, "Only an S3 gateway keeps snapshots for a mirror");
        }
        if (!FOLLOWER.matcher(follower).matches()) {
            throw new Refusal(ErrorCode.INVALID_ARGUMENT, "The id of the mirror is not valid");
        }
    }

    private static void checkName(String name) {
        if (name.isEmpty() || name.length() > MAX_NAME_LENGTH) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "A snapshot's name must have 1 to " + MAX_NAME_LENGTH + " characters, not " + name.length());
        }
        if (name.equals(".")
                || name.equals("..")
                || name.chars().anyMatch(c -> c == '/' || Character.isISOControl(c))) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "Snapshot name '" + name + "' must not be . or .., or have slashes or control characters");
        }
    }

    /** {@code apply} would refuse a write only after its upload, and report a deleted key as missing. */
    static void refuseChangesInSnapshots(Reader rows, OmCommand command) {
        // A write that has begun ends under its own name.
        boolean ends = command.hasCommitKey() || command.hasSyncFile() || command.hasCompleteMultipartUpload();
        ChangedNames.of(command)
                .filter(names -> !ends)
                .flatMap(names -> names.all()
                        .filter(SnapshotPath::isReserved)
                        .findFirst()
                        .filter(name -> Snapshots.summary(rows, Rows.bucket(names.volume(), names.bucket()))
                                        .getCount()
                                > 0))
                .ifPresent(name -> {
                    throw Snapshots.readOnly(name);
                });
    }
}
