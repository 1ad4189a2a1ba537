package io.ozone.om.background;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.om.rewrite.KeyRows;
import io.ozone.om.rewrite.Passes;
import io.ozone.om.state.DeletionHolds;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.RememberedRows;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.Replication;
import io.ozone.wire.om.ContinueRewritePassCommand;
import io.ozone.wire.om.NoteDefaultReplicationCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.RewritePass;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Continues the passes that mark blocks, and begins the one that protects keys with one replica. */
@NullMarked
public final class RewritePasses implements PeriodicTasks.Task {
    /** Pages of each pass in one run. The pauses between runs are for clients. */
    private static final int PAGES_OF_RUN = 250;

    /** Rows and blocks that one page reads. */
    private static final int PAGE_WORK = 20_000;

    /** Rows and blocks that one command changes. Other commands wait for it. */
    private static final int COMMAND_WORK = 300;

    private final Proposals proposals;
    private final LongSupplier millis;
    private final Predicate<Replication> fits;
    private final NoteDefaultReplicationCommand defaults;

    /**
     * @param millis the time with which rows are stamped
     * @param fits whether the cluster can have blocks of this replication
     */
    public RewritePasses(
            Proposals proposals,
            LongSupplier millis,
            Replication serverDefault,
            long leastStriped,
            Predicate<Replication> fits) {
        this.proposals = proposals;
        this.millis = millis;
        this.fits = fits;
        this.defaults = NoteDefaultReplicationCommand.newBuilder()
                .setReplication(serverDefault)
                .setLeastStripedLength(leastStriped)
                .build();
    }

    @Override
    public void run() throws InterruptedException {
        boolean more = proposals.version() >= ClusterVersion.REWRITING;
        for (int pages = 0; more && pages < PAGES_OF_RUN && proposals.isLeader(); pages++) {
            more = false;
            for (String name : due()) {
                Optional<ContinueRewritePassCommand> page = page(name);
                more |= page.isPresent()
                        && proposals.propose(OmCommand.newBuilder()
                                .setContinueRewritePass(page.get())
                                .build());
            }
        }
    }

    private List<String> due() throws InterruptedException {
        boolean wasOne;
        List<RewritePass> passes;
        try (Snapshot rows = proposals.rows()) {
            if (rows.contains(OmTables.META, OmTables.REWRITES_PAUSED)
                    || rows.contains(OmTables.META, OmTables.READ_ONLY)
                    || DeletionHolds.restoredMillis(rows) > 0) {
                return List.of();
            }
            wasOne = rows.contains(OmTables.META, OmTables.DEFAULT_IS_ONE);
            passes = Passes.running(rows);
        }
        boolean isOne = defaults.getReplication().equals(Schemes.ONE_COPY);
        // No key returns to one replica, so a mistaken default must not begin the pass.
        if (wasOne != isOne && (isOne || fits.test(defaults.getReplication()))) {
            proposals.propose(
                    OmCommand.newBuilder().setNoteDefaultReplication(defaults).build());
        }
        return passes.stream()
                .filter(pass -> pass.getResumeMillis() <= millis.getAsLong())
                .map(RewritePass::getName)
                .toList();
    }

    private Optional<ContinueRewritePassCommand> page(String name) {
        try (Snapshot rows = proposals.rows()) {
            return rows.get(OmTables.REWRITE_PASSES, name).map(pass -> page(new RememberedRows(rows), pass));
        }
    }

    private static ContinueRewritePassCommand page(Reader stored, RewritePass pass) {
        ContinueRewritePassCommand.Builder command = ContinueRewritePassCommand.newBuilder()
                .setName(pass.getName())
                .setNumber(pass.getNumber())
                .setSteps(pass.getSteps());
        if (!pass.hasPosition()) {
            // Before the keys, so that no commit falls between the two.
            command.setOpen(Passes.countUnfinished(stored, pass));
        }
        AtomicInteger read = new AtomicInteger();
        AtomicInteger changed = new AtomicInteger();
        KeyRows.walk(stored, Passes.prefixOf(pass), pass.getPosition(), (name, row) -> {
                    command.setReadRows(command.getReadRows() + 1);
                    if (KeyRows.bucket(stored, name)
                            .filter(bucket ->
                                    !Passes.apply(stored, pass, bucket, row).equals(row))
                            .isPresent()) {
                        command.addRows(name);
                        changed.addAndGet(1 + row.getBlocksCount());
                    }
                    return read.addAndGet(1 + row.getBlocksCount()) < PAGE_WORK && changed.get() < COMMAND_WORK;
                })
                .ifPresent(command::setPosition);
        return command.build();
    }
}
