package io.ozone.datanode.heartbeat;

import io.ozone.wire.scm.CopyFailure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Reports for one Storage Container Manager. A report is kept until a reply confirms the heartbeat that carried
 * it.
 */
final class ReportQueue {
    private static final int MAX_TRANSACTIONS = 20_000;

    /** Reports that one heartbeat carries. */
    record Batch(Set<Long> containers, List<Long> transactions, List<CopyFailure> failedCopies) {
        static final Batch EMPTY = new Batch(Set.of(), List.of(), List.of());

        /** Without the containers, all of which a registration has reported. */
        Batch withoutContainers() {
            return new Batch(Set.of(), transactions, failedCopies);
        }
    }

    private final Set<Long> containers = new HashSet<>();
    private final Set<Long> transactions = new LinkedHashSet<>();
    private final List<CopyFailure> failedCopies = new ArrayList<>();
    private boolean urgent;
    private boolean disksChanged;

    synchronized void containerChanged(long id) {
        containers.add(id);
        wake();
    }

    synchronized void blocksDeleted(long transactionId) {
        transactions.add(transactionId);
        wake();
    }

    synchronized void copyFailed(CopyFailure failure) {
        failedCopies.add(failure);
        wake();
    }

    synchronized void disksChanged() {
        disksChanged = true;
        wake();
    }

    /** If the heartbeat fails, the next regular report of the disks has the change. */
    synchronized boolean takeDiskChange() {
        boolean changed = disksChanged;
        disksChanged = false;
        return changed;
    }

    /** Sends a heartbeat now instead of at the end of the interval. */
    synchronized void wake() {
        urgent = true;
        notifyAll();
    }

    synchronized boolean isUrgent() {
        return urgent;
    }

    synchronized Batch take() {
        urgent = transactions.size() > MAX_TRANSACTIONS;
        List<Long> some = transactions.stream().limit(MAX_TRANSACTIONS).toList();
        Batch batch = new Batch(Set.copyOf(containers), some, List.copyOf(failedCopies));
        containers.clear();
        failedCopies.clear();
        some.forEach(transactions::remove);
        return batch;
    }

    /** Queues the reports of a failed heartbeat again. */
    synchronized void requeue(Batch batch) {
        containers.addAll(batch.containers());
        transactions.addAll(batch.transactions());
        failedCopies.addAll(batch.failedCopies());
    }
}
