package io.ozone.raft;

import java.lang.reflect.Field;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/**
 * Notices that a member has stopped standing for election. When a candidate can't write its vote, Ratis closes the
 * election, tells nobody, and starts no other.
 */
final class Elections {
    private static final Field ROLE = RatisInternals.field("server.impl.RaftServerImpl", "role");
    private static final Field ELECTION = RatisInternals.field("server.impl.RoleInfo", "leaderElection");
    private static final Field LIFE_CYCLE = RatisInternals.field("server.impl.LeaderElection", "lifeCycle");

    private final RaftServer.Division division;
    private final AtomicReference<?> current;

    Elections(RaftServer.Division division) {
        this.division = division;
        this.current = (AtomicReference<?>) RatisInternals.read(ELECTION, RatisInternals.read(ROLE, division));
    }

    boolean haveFailed() {
        Object election = current.get();
        // An election that ends normally changes the role or is removed before it closes, so the order matters.
        return election != null
                && ((LifeCycle) RatisInternals.read(LIFE_CYCLE, election))
                        .getCurrentState()
                        .isClosingOrClosed()
                && division.getInfo().isCandidate()
                && division.getInfo().isAlive()
                && election.equals(current.get());
    }
}
