package io.ozone.scm;

import io.ozone.raft.LeaderListener;
import io.ozone.scm.service.LeaderGate;
import io.ozone.scm.state.BlockSpace;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds the leader's in-memory state from the rows when this SCM begins to lead, and clears it when it stops.
 *
 * @param beforeCalls the steps between the loading of the rows and the first call, in their order
 * @param afterOpening the steps that start the background work
 */
record Leadership(
        LeaderGate gate,
        BlockSpace space,
        List<Runnable> beforeCalls,
        List<Runnable> afterOpening,
        List<Runnable> atEnd)
        implements LeaderListener {
    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);

    @Override
    public void leaderChanged(boolean leader, long term) {
        if (!leader) {
            gate.close();
            atEnd.forEach(Runnable::run);
            LOG.info("This SCM no longer leads, as of term {}", term);
            return;
        }
        space.load();
        beforeCalls.forEach(Runnable::run);
        gate.open(term);
        LOG.info(
                "This SCM leads in term {} with {} containers in {} pipelines",
                term,
                space.containers().size(),
                space.pipelines().size());
        afterOpening.forEach(Runnable::run);
    }
}
