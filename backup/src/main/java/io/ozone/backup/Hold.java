package io.ozone.backup;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.wire.backup.BackupInfo;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.om.DeletionHold;
import io.ozone.wire.om.HoldDeletionsCommand;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * This backup's deletion hold at OM. The hold also names the one process that may begin histories, add checkpoints and
 * delete files.
 */
final class Hold {
    private final ClusterCalls cluster;
    private final DeletionHold own;
    private final Duration lease;
    private final AtomicLong wantedFromMillis = new AtomicLong();
    private final AtomicLong backedUpMillis = new AtomicLong();
    private volatile BackupInfo info;
    private volatile boolean acquired;

    /** @param lease for how long after a renewal OM accepts no other process */
    Hold(ClusterCalls cluster, BackupInfo info, String destination, Duration overdueAfter, Duration lease) {
        this.cluster = cluster;
        this.info = info;
        this.lease = lease;
        own = DeletionHold.newBuilder()
                .setId(info.getId())
                .setDestination(destination)
                .setOverdueAfterMillis(overdueAfter.toMillis())
                .setWriter(new SecureRandom().nextLong() | 1)
                .build();
    }

    /** For the next file. */
    BackupInfo info() {
        return info;
    }

    /** Waits until the lease of a killed process has expired. Fails when that process turns out to be alive. */
    void acquire(Steps steps) throws InterruptedException {
        if (tryAcquire(0)) {
            return;
        }
        steps.warn("Another process has written this backup lately; waiting to see whether it has stopped");
        DeletionHold other = find(cluster.status()).orElse(own);
        long overNanos = Clock.SYSTEM.nanos() + TimeUnit.MILLISECONDS.toNanos(other.getWriterMillis());
        while (!tryAcquire(Clock.SYSTEM.nanos() - overNanos >= 0 ? other.getRenewals() : 0)) {
            DeletionHold now = find(cluster.status()).orElse(other);
            if (now.getRenewals() != other.getRenewals() && now.getWriterMillis() > 0) {
                throw ErrorCode.INVALID_STATE.failure(
                        "Another process writes the backup in %s", other.getDestination());
            }
            TimeUnit.NANOSECONDS.sleep(lease.toNanos() / 30);
        }
    }

    private boolean tryAcquire(long lastRenewal) {
        try {
            send(lease, lastRenewal);
            return true;
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.ATOMIC_WRITE_CONFLICT) {
                throw e;
            }
            return false;
        }
    }

    BackupStatus renew() {
        return send(lease, 0);
    }

    /** Proves that this process may change the backup, and that OM has the cluster's current state. */
    BackupStatus requireCurrent() {
        BackupStatus status = renew();
        if (status.getRestoredMillis() > 0) {
            // The restore may be given up for one of another time, and must not become the backup's newest state.
            throw ErrorCode.READ_ONLY.failure(
                    "The backup waits until the restore is confirmed: 'ozone admin restore confirm'");
        }
        return status;
    }

    /** As {@link #requireCurrent}, and no other process has had the hold since the call that has returned this. */
    void requireUnbrokenSince(BackupStatus before) {
        if (writers(requireCurrent()) != writers(before)) {
            throw ErrorCode.NOT_READY.failure(
                    "Another process has written the backup meanwhile; the next attempt begins anew");
        }
    }

    /** Changes whenever another process takes the hold. */
    long writers(BackupStatus status) {
        return find(status).map(DeletionHold::getWriters).orElse(-1L);
    }

    /** Lets OM free the blocks that were deleted earlier, from the next renewal on. */
    void advanceTo(long millis) {
        wantedFromMillis.accumulateAndGet(millis, Math::max);
    }

    /** The latest report counts, because an earlier one may be from clocks that were ahead. 0 = no news. */
    void backedUp(long millis) {
        if (millis > 0) {
            backedUpMillis.set(millis);
        }
    }

    /** Keeps the blocks held, and lets the next process begin at once. */
    void finish() {
        if (acquired) {
            send(Duration.ZERO, 0);
        }
    }

    private synchronized BackupStatus send(Duration writerTime, long lastRenewal) {
        // A restored OM has an older hold, and does not know that the blocks before the backup's were freed.
        long from = Math.max(wantedFromMillis.get(), info.getHeldFromMillis());
        BackupStatus status = cluster.om(stub -> stub.holdDeletions(HoldDeletionsCommand.newBuilder()
                .setHold(own.toBuilder().setFromMillis(from).setBackedUpMillis(backedUpMillis.get()))
                .setWriterMillis(writerTime.toMillis())
                .setLastRenewal(lastRenewal)
                .build()));
        requireSameService(info, status);
        acquired = true;
        info = info.toBuilder()
                .setHeldFromMillis(find(status).orElseThrow().getFromMillis())
                .setLongestHoldMillis(status.getLongestHoldMillis())
                .build();
        if (status.hasGroups()) {
            info = info.toBuilder().setGroups(status.getGroups()).build();
        }
        return status;
    }

    static void requireSameService(BackupInfo info, BackupStatus status) {
        if (!info.getClusterId().equals(status.getClusterId())
                || !info.getOmService().equals(status.getService())) {
            throw ErrorCode.WRONG_CLUSTER.failure(
                    "The backup is of OM service '%s' of cluster %s, but this is service '%s' of %s. Give each its own destination",
                    info.getOmService(), info.getClusterId(), status.getService(), status.getClusterId());
        }
    }

    private Optional<DeletionHold> find(BackupStatus status) {
        return status.getHoldsList().stream()
                .filter(hold -> hold.getId().equals(own.getId()))
                .findAny();
    }
}
