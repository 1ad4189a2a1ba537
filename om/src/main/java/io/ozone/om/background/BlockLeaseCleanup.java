package io.ozone.om.background;

import io.ozone.kv.Cursor;
import io.ozone.kv.Snapshot;
import io.ozone.om.state.OmTables;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.om.BlockLease;
import io.ozone.wire.om.EndBlockLeasesCommand;
import io.ozone.wire.om.OmCommand;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Ends old leases of blocks. Clients never give one back, so one that was killed leaves nothing that another would not.
 * A wrong clock loses nothing here: a client whose lease has ended writes its key again.
 */
public final class BlockLeaseCleanup implements PeriodicTasks.Task {
    private static final int BATCH = 1_000;

    private final Proposals proposals;
    private final LongSupplier millis;
    private final Duration lifetime;
    private final Duration ofRewriter;

    /** @param millis the time with which rows are stamped */
    public BlockLeaseCleanup(Proposals proposals, LongSupplier millis, Duration lifetime, Duration ofRewriter) {
        this.ofRewriter = ofRewriter;
        this.proposals = proposals;
        this.millis = millis;
        this.lifetime = lifetime;
    }

    @Override
    public void run() throws InterruptedException {
        long done = 0;
        while (proposals.isLeader()) {
            EndBlockLeasesCommand old = oldest(done);
            if (old.getLeasesCount() == 0) {
                return;
            }
            proposals.propose(OmCommand.newBuilder().setEndBlockLeases(old).build());
            done = old.getLeases(old.getLeasesCount() - 1);
        }
    }

    private EndBlockLeasesCommand oldest(long after) {
        long now = millis.getAsLong();
        EndBlockLeasesCommand.Builder batch = EndBlockLeasesCommand.newBuilder();
        try (Snapshot rows = proposals.rows();
                Cursor<Long, BlockLease> leases = rows.scan(OmTables.BLOCK_LEASES, null, after)) {
            while (batch.getLeasesCount() < BATCH && leases.next()) {
                BlockLease lease = leases.value();
                if (now - lease.getCreatedMillis() > (lease.getOfRewriter() ? ofRewriter : lifetime).toMillis()) {
                    batch.addLeases(leases.key());
                    if (lease.getOfRewriter()) {
                        batch.setRewriterBeforeMillis(now - ofRewriter.toMillis());
                    }
                }
            }
        }
        return batch.build();
    }
}
