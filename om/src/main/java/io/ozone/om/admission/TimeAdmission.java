package io.ozone.om.admission;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.om.state.KeyLocks;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.om.tree.TreeReader;
import io.ozone.raft.CommandLog;
import io.ozone.raft.CommandLog.StampLead;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.DeleteKeyCommand;
import io.ozone.wire.om.DeleteKeysCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.SetKeyLockCommand;
import io.ozone.wire.om.SetS3SecretCommand;
import io.ozone.wire.om.VersionName;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Corrects the commands whose {@code apply} takes its stamp for the time of day, or for a unique name. After OM's clock
 * was ahead, a stamp is neither. Only the leader can tell, since {@code apply} has no clock.
 */
@NullMarked
public final class TimeAdmission {
    private TimeAdmission() {}

    /** @throws Refusal OBJECT_LOCKED, INVALID_STATE, KEY_NOT_FOUND */
    public static OmCommand prepare(CommandLog<?, ?> node, OmCommand command) {
        if (command.hasRestoreSnapshot() || command.hasCreateMirror() || command.hasChangeMirror()) {
            // The snapshot that undoes the restore is named after the stamp.
            node.advanceStamp();
        }
        StampLead lead = node.stampLead().orElse(null);
        if (lead == null) {
            return command;
        }
        try {
            if (command.getSetKeyLock().getLock().hasRetention()
                    || command.getDeleteKeys().getVersionsCount() > 0
                    || !command.getDeleteKey().getVersionId().isEmpty()) {
                // Without a snapshot, a version that becomes current meanwhile is found in neither table.
                try (Snapshot rows = node.store().snapshot()) {
                    return checkLocks(new TreeReader(rows), lead, command);
                }
            }
            return command.getSetS3Secret().getKeepFormerMillis() > 0
                    ? shortenGrace(node.store().reader(), lead, command)
                    : command;
        } catch (Refusal refusal) {
            // The first attempt of a repeated call may be the cause. The log answers such a call with its first reply.
            return node.findReply(
                            command.getCaller().getClientId(),
                            command.getCaller().getCallId())
                    .map(reply -> command)
                    .orElseThrow(() -> refusal);
        }
    }

    private static OmCommand shortenGrace(Reader rows, StampLead lead, OmCommand command) {
        SetS3SecretCommand set = command.getSetS3Secret();
        if (!rows.contains(OmTables.S3_SECRETS, set.getAccessId())) {
            return command;
        }
        if (set.getKeepFormerMillis() <= lead.millis()) {
            throw new Refusal(
                    ErrorCode.INVALID_STATE,
                    "OM's clock was ahead, so the former secret can't expire before "
                            + Instant.ofEpochMilli(lead.stampMillis()) + ". Keep it longer, or not at all");
        }
        return command.toBuilder()
                .setSetS3Secret(set.toBuilder().setKeepFormerMillis(set.getKeepFormerMillis() - lead.millis()))
                .build();
    }

    private static OmCommand checkLocks(Reader rows, StampLead lead, OmCommand command) {
        if (command.hasSetKeyLock()) {
            return command.toBuilder()
                    .setSetKeyLock(checkChange(rows, lead, command.getSetKeyLock()))
                    .build();
        }
        if (command.hasDeleteKeys()) {
            checkDeletion(rows, lead, command.getDeleteKeys());
        } else {
            DeleteKeyCommand delete = command.getDeleteKey();
            checkDeletion(
                    rows,
                    lead,
                    DeleteKeysCommand.newBuilder()
                            .setVolume(delete.getVolume())
                            .setBucket(delete.getBucket())
                            .addVersions(VersionName.newBuilder()
                                    .setKey(delete.getKey())
                                    .setVersionId(delete.getVersionId()))
                            .setBypassGovernance(delete.getBypassGovernance())
                            .build());
        }
        return command;
    }

    /** Names the checked version in the command, because another version may be current when it is applied. */
    private static SetKeyLockCommand checkChange(Reader rows, StampLead lead, SetKeyLockCommand set) {
        Bucket bucket = lockedBucket(rows, set.getVolume(), set.getBucket()).orElse(null);
        if (bucket == null) {
            return set;
        }
        String versionId = set.getVersionId().isEmpty()
                ? Versions.id(Namespace.key(rows, set.getVolume(), set.getBucket(), set.getKey()))
                : set.getVersionId();
        find(rows, bucket, set.getKey(), versionId)
                .ifPresent(key -> KeyLocks.changed(
                        bucket,
                        set.getKey(),
                        key.getLock(),
                        set.getLock(),
                        lead.clockMillis(),
                        set.getBypassGovernance()));
        return set.toBuilder().setVersionId(versionId).build();
    }

    /** Locks that outlast the stamp are left to {@code apply}, which still deletes the command's other versions. */
    private static void checkDeletion(Reader rows, StampLead lead, DeleteKeysCommand delete) {
        boolean bypass = delete.getBypassGovernance();
        Optional<Bucket> locked = lockedBucket(rows, delete.getVolume(), delete.getBucket());
        for (VersionName name : delete.getVersionsList()) {
            locked.flatMap(bucket -> find(rows, bucket, name.getKey(), name.getVersionId()))
                    .filter(key -> !KeyLocks.isLocked(key, lead.stampMillis(), bypass))
                    .ifPresent(key -> KeyLocks.requireRemovable(name.getKey(), key, lead.clockMillis(), bypass));
        }
    }

    private static Optional<Bucket> lockedBucket(Reader rows, String volume, String bucket) {
        return rows.get(OmTables.BUCKETS, Rows.bucket(volume, bucket)).filter(Bucket::getObjectLock);
    }

    private static Optional<Key> find(Reader rows, Bucket bucket, String key, String versionId) {
        return Optional.ofNullable(Versions.find(rows, bucket, key, versionId));
    }
}
