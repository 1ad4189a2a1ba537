package io.ozone.backup;

import com.google.common.collect.Lists;
import io.ozone.backup.History.CheckpointName;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.common.version.ClusterVersion;
import io.ozone.wire.backup.Manifest;
import io.ozone.wire.backup.StoredFile;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.raft.CheckpointFile;
import io.ozone.wire.raft.KeyFile;
import io.ozone.wire.raft.NewCheckpoint;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Adds checkpoints of one group to the backup. */
final class CheckpointCopier {
    /** A restore replays at most about this many commands, or as many as take as long as reading the checkpoint. */
    private static final long LONGEST_LOG = 1_000_000;

    private static final long BYTES_PER_ENTRY = 1_000;
    private static final Duration KEY_CHECK_INTERVAL = Duration.ofMinutes(5);

    private final Group group;
    private final ClusterCalls cluster;
    private final Archive archive;
    private final Hold hold;
    private final LogCopier log;
    private final Steps steps;
    private volatile CheckpointName lastName;
    private Manifest last = Manifest.getDefaultInstance();
    private long writersAtLoad = -1;
    private long nextKeyCheckNanos = Clock.SYSTEM.nanos();

    CheckpointCopier(Group group, ClusterCalls cluster, Archive archive, Hold hold, LogCopier log, Steps steps) {
        this.group = group;
        this.cluster = cluster;
        this.archive = archive;
        this.hold = hold;
        this.log = log;
        this.steps = steps;
        lastName = new CheckpointName(group, -1, -1, 0);
    }

    /** Finds the newest checkpoint. Called when no other process can add or delete one any more. */
    void load() {
        Lists.reverse(archive.histories(group)).stream()
                .flatMap(history -> archive.findLastManifest(history).stream())
                .findFirst()
                .ifPresent(found -> {
                    lastName = found.getKey();
                    last = found.getValue();
                });
    }

    /** The time of the newest state that can be restored; 0 when the log's history has no checkpoint yet. */
    long restorableMillis() {
        LogCopier.Position position = log.position();
        return position.history() == lastName.history() ? position.millis() : 0;
    }

    boolean isDue(Duration interval) {
        if (lastName.history() >= 0
                && Archive.unlessDamaged(() -> archive.read(lastName)).isEmpty()) {
            // The destination was emptied or unmounted, and the log alone restores nothing.
            lastName = new CheckpointName(group, -1, -1, 0);
        }

        LogCopier.Position position = log.position();
        long bytes =
                last.getFilesList().stream().mapToLong(StoredFile::getLength).sum();
        return position.history() != lastName.history()
                || position.millis() - lastName.millis() >= interval.toMillis()
                || position.next().getHighestNumber() - last.getLastNumber()
                        > Math.max(LONGEST_LOG, bytes / BYTES_PER_ENTRY)
                || hasNewKeys();
    }

    /** @param full as after damage: use no piece of the previous checkpoint, and no other one unread */
    void copy(boolean full) {
        long history = log.copy().history();
        BackupStatus before = hold.requireCurrent();
        if (hold.writers(before) != writersAtLoad) {
            // Another process may still be deleting the pieces of an earlier checkpoint.
            load();
            writersAtLoad = hold.writers(before);
        }
        Archive.Listing listing = archive.list(group);
        // Verifying takes long, so it comes before the checkpoint, which its member keeps only while it is read.
        Receipts receipts = usableReceipts(before, listing);
        LiveCheckpoint live = LiveCheckpoint.take(cluster, group);
        NewCheckpoint checkpoint = live.taken();
        Manifest.Builder manifest = Manifest.newBuilder()
                .setTerm(checkpoint.getFiles().getTerm())
                .setIndex(checkpoint.getFiles().getIndex())
                .setNeedsHoldMillis(checkpoint.getBeforeMillis())
                .setLastNumber(checkpoint.getLastNumber())
                .addAllKeyFiles(keyFiles());
        FileCopier files = new FileCopier(archive, live);
        tidyUp(files.reuse(listing, last, receipts, full));
        manifest.addAllFiles(files.copy(file -> noteStored(before, file), steps));
        Archive.Listing after = archive.list(group);
        if (!manifest.getFilesList().stream().allMatch(file -> after.pieces().containsAll(file.getPiecesList()))) {
            throw ErrorCode.NOT_READY.failure(
                    "Pieces of %s's checkpoint were deleted while it was copied; the next attempt stores them again",
                    group);
        }

        LogCopier.Position position = log.copy();
        if (position.history() != history
                || !position.next().getGroupId().equals(checkpoint.getGroupId())
                || position.next().getAfterIndex() < manifest.getIndex()) {
            throw ErrorCode.NOT_READY.failure(
                    "The log of %s had a gap while its checkpoint was copied; the next attempt copies what has changed",
                    group);
        }
        // If another process has taken over meanwhile, it may have deleted the new pieces.
        hold.requireUnbrokenSince(before);
        CheckpointName name = new CheckpointName(group, history, manifest.getIndex(), checkpoint.getAfterMillis());
        Manifest complete = manifest.setInfo(hold.info()).build();
        archive.write(name, complete.toByteString());
        last = complete;
        lastName = name;
        tidyUp(after.receipts());
    }

    /** Until an upgrade is finalized, a process of the earlier release may delete the pieces that a receipt names. */
    private static boolean allowsReceipts(BackupStatus status) {
        return status.getClusterVersion() >= ClusterVersion.BACKUP_RECEIPTS;
    }

    private Receipts usableReceipts(BackupStatus status, Archive.Listing listing) {
        Set<StoredFile> known = Set.copyOf(last.getFilesList());
        Receipts left = allowsReceipts(status)
                ? Receipts.read(archive, listing).only(file -> !known.contains(file))
                : Receipts.NONE;
        if (left.files().isEmpty()) {
            return left;
        }
        // A destination that refuses deletions has receipts of all files that ever existed.
        Set<Long> present = LiveCheckpoint.take(cluster, group).files().stream()
                .map(CheckpointFile::getIdentity)
                .collect(Collectors.toSet());
        return left.only(file -> present.contains(file.getIdentity())).verified(archive);
    }

    private void noteStored(BackupStatus before, StoredFile file) {
        // If another process has had the hold, it may be deleting the new pieces.
        hold.requireUnbrokenSince(before);
        if (allowsReceipts(before)) {
            archive.write(Archive.receiptName(group), file.toByteString());
        }
    }

    /** A receipt that stays only keeps its pieces from {@link Expiry}, until a later attempt deletes it. */
    private void tidyUp(List<String> receipts) {
        try {
            Parallel.forEach(receipts, archive::delete);
        } catch (OzoneException e) {
            steps.warn("The backup keeps files of %s that it no longer needs: %s".formatted(group, e.getMessage()));
        }
    }

    /** Lets {@link Expiry} delete what interrupted attempts have stored. */
    void discardAttempts() {
        hold.requireCurrent();
        Parallel.forEach(archive.list(group).receipts(), archive::delete);
    }

    private List<KeyFile> keyFiles() {
        return KeyFiles.merge(cluster.keyFiles(group, steps), last.getKeyFilesList());
    }

    /** Keys are not in the log, so only a checkpoint saves a new one. */
    private boolean hasNewKeys() {
        long now = Clock.SYSTEM.nanos();
        if (now - nextKeyCheckNanos < 0) {
            return false;
        }
        boolean changed = KeyFiles.differ(keyFiles(), last.getKeyFilesList());
        nextKeyCheckNanos = changed ? now : now + KEY_CHECK_INTERVAL.toNanos();
        return changed;
    }
}
