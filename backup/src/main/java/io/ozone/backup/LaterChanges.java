package io.ozone.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.ozone.backup.History.SegmentName;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.raftlog.CommandBatches;
import io.ozone.om.state.Rows;
import io.ozone.wire.backup.Segment;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.DeletionHold;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.PutBucketConfigurationCommand;
import io.ozone.wire.om.SetKeyLockCommand;
import io.ozone.wire.raft.CommittedEntry;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The commands after the restored time whose loss an operator must know of, because they protected something. */
final class LaterChanges {
    private static final int MOST_NAMED = 100;

    private final Map<String, DeletionHold> holds = new TreeMap<>();
    private final Set<String> cancelledTokens = new LinkedHashSet<>();
    private final LaterIdentities identities = new LaterIdentities();
    /** All are named, because the operator must revoke each again. */
    private final Set<String> credentials = new LinkedHashSet<>();

    private final Steps steps;
    private long undone;

    /** Warns of each such command. */
    LaterChanges(Archive archive, List<History> histories, long history, long index, Steps steps) {
        this.steps = steps;
        List<SegmentName> later = histories.stream()
                .flatMap(one -> one.segments().stream())
                .filter(name -> name.history() > history || (name.history() == history && name.last() > index))
                .toList();
        if (histories.stream().anyMatch(one -> one.id() > history)) {
            steps.warn("The later log has a gap, whose changes can't be listed");
        }
        SegmentReader segments = new SegmentReader(archive, later);
        for (int i = 0; i < later.size(); i++) {
            SegmentName name = later.get(i);
            segments.read(i)
                    .map(Segment::getEntriesList)
                    .ifPresentOrElse(
                            entries -> entries.stream()
                                    .filter(entry -> name.history() > history || entry.getIndex() > index)
                                    .forEach(this::note),
                            () -> steps.warn(
                                    "The later changes in " + name + " can't be listed, because the file is damaged"));
            steps.progress("Reading later changes", i + 1, later.size());
        }
        credentials.addAll(identities.changes());
        credentials.forEach(change -> steps.warn("The restore undoes " + change));
        if (undone > MOST_NAMED) {
            steps.warn("The restore undoes %,d more changes of object locks".formatted(undone - MOST_NAMED));
        }
    }

    Collection<DeletionHold> holds() {
        return holds.values();
    }

    /** OM never refuses a cancellation that is in its log, so the restore can repeat them all. */
    Collection<String> cancelledTokens() {
        return cancelledTokens;
    }

    private void note(CommittedEntry entry) {
        try {
            for (ByteString command : CommandBatches.commandsOf(entry.getCommand())) {
                note(OmCommand.parseFrom(command));
            }
        } catch (InvalidProtocolBufferException e) {
            throw ErrorCode.CORRUPT.failure(
                    "Entry %d of OM's log holds no command: %s", entry.getIndex(), e.getMessage());
        }
    }

    private void note(OmCommand command) {
        SetKeyLockCommand lock = command.getSetKeyLock();
        switch (command.getCommandCase()) {
            case HOLD_DELETIONS ->
                holds.put(
                        command.getHoldDeletions().getHold().getId(),
                        command.getHoldDeletions().getHold());
            case RELEASE_HOLD -> holds.remove(command.getReleaseHold().getId());
            case REVOKE_S3_SECRET ->
                credentials.add("the revocation of the S3 secret of '"
                        + command.getRevokeS3Secret().getAccessId() + "'");
            case SET_S3_SECRET ->
                credentials.add(
                        "a new S3 secret of '" + command.getSetS3Secret().getAccessId() + "'");
            case CHANGE_IDENTITIES -> identities.note(command.getChangeIdentities());
            case SET_KEY_LOCK ->
                warn("a change of the object lock of " + Rows.key(lock.getVolume(), lock.getBucket(), lock.getKey()));
            case PUT_BUCKET_CONFIGURATION -> {
                PutBucketConfigurationCommand put = command.getPutBucketConfiguration();
                if (put.getConfiguration().getKind() == BucketConfigurationKind.OBJECT_LOCK) {
                    warn("a change of the object lock of /" + put.getVolume() + "/" + put.getBucket());
                }
            }
            case DELETE_DELEGATION_TOKENS -> {
                if (!command.getDeleteDelegationTokens().getExpired()) {
                    cancelledTokens.addAll(command.getDeleteDelegationTokens().getIdsList());
                }
            }
            default -> {
                // Undoing the other commands is the purpose of a restore.
            }
        }
    }

    private void warn(String change) {
        if (++undone <= MOST_NAMED) {
            steps.warn("The restore undoes " + change);
        }
    }
}
