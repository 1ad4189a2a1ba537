package io.ozone.om.background;

import io.ozone.om.state.OmTables;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.om.DeleteDelegationTokensCommand;
import io.ozone.wire.om.OmCommand;
import java.util.List;

/** Forgets delegation tokens that have expired. */
public final class TokenCleanup implements PeriodicTasks.Task {
    private static final int BATCH = 10_000;

    private final Proposals proposals;
    private final GroupTime time;
    private final TableSweep sweep;

    public TokenCleanup(Proposals proposals, GroupTime time, TaskRuns runs) {
        this.sweep = new TableSweep(proposals, runs);
        this.proposals = proposals;
        this.time = time;
    }

    @Override
    public void run() throws InterruptedException {
        GroupTime.Round round = proposals.isLeader()
                ? time.round("Cleanups of delegation tokens").orElse(null)
                : null;
        if (round == null) {
            return;
        }
        sweep.run(OmTables.DELEGATION_TOKENS, token -> token.getExpiresMillis() <= round.now(), BATCH, this::delete);
    }

    private void delete(List<String> ids) throws InterruptedException {
        proposals.propose(OmCommand.newBuilder()
                .setDeleteDelegationTokens(DeleteDelegationTokensCommand.newBuilder()
                        .setExpired(true)
                        .addAllIds(ids))
                .build());
    }
}
