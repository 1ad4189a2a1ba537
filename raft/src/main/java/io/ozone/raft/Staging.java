package io.ozone.raft;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle.State;
import org.apache.ratis.util.function.CheckedSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * A peer's side of staging, in which a leader sends it the log before it is a member. Thread-safe.
 *
 * <p>A peer without a log may have lost one, with its votes and acknowledgements. So it answers no peer until it knows
 * that the group has no former member with its id. A leader's requests can't tell it that: Ratis also flags those for a
 * member as staging, once it has restarted their sender.
 */
@NullMarked
final class Staging {
    private static final Method START_AS_MEMBER =
            RatisInternals.method("server.impl.RaftServerImpl", "startAsPeer", RaftPeerRole.class);
    private static final Method ROLE = RatisInternals.method("server.impl.RaftServerImpl", "getRole");
    private static final Method STOP_TIMER = RatisInternals.method("server.impl.RoleInfo", "shutdownFollowerState");
    private static final Field LIFE_CYCLE = RatisInternals.field("server.impl.RaftServerImpl", "lifeCycle");
    private static final Field STATE = RatisInternals.field("util.LifeCycle", "current");

    private final String self;
    private volatile boolean allowed;

    Staging(RaftOptions options) {
        self = options.self().id();
        allowed = !options.firstMembers().isEmpty() || RaftStart.hasLog(options.raftDirectory(), options.groupId());
    }

    /** Called when a leader has no member with this peer's id. */
    void allow() {
        allowed = true;
    }

    boolean isAllowed() {
        return allowed;
    }

    void requireAllowed() throws IOException {
        if (!allowed) {
            throw new IOException(
                    "peer %s has no log, and takes none until it is removed and added again".formatted(self));
        }
    }

    /**
     * Answers a request for a vote, also during staging. Ratis refuses until a leader has told this peer that it is a
     * member. If that leader fails before, the next election may need this vote.
     */
    <T> T vote(RaftServer.Division division, CheckedSupplier<T, IOException> vote) throws IOException {
        boolean staged = startAsMember(division);
        try {
            return vote.get();
        } finally {
            if (staged) {
                resumeUnlessListed(division);
            }
        }
    }

    private static boolean startAsMember(RaftServer.Division division) {
        synchronized (division) {
            boolean staged = division.getInfo().getLifeCycleState() == State.STARTING;
            if (staged) {
                RatisInternals.call(START_AS_MEMBER, division, RaftPeerRole.FOLLOWER);
            }
            return staged;
        }
    }

    /** Ratis stops a candidate that its own log does not list. */
    @SuppressWarnings("unchecked")
    private static void resumeUnlessListed(RaftServer.Division division) {
        synchronized (division) {
            if (division.getRaftConf().getCurrentPeers().stream()
                    .noneMatch(member -> member.getId().equals(division.getId()))) {
                RatisInternals.call(STOP_TIMER, RatisInternals.call(ROLE, division));
                ((AtomicReference<State>) RatisInternals.read(STATE, RatisInternals.read(LIFE_CYCLE, division)))
                        .compareAndSet(State.RUNNING, State.STARTING);
            }
        }
    }
}
