package io.ozone.raft;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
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
    private static final Method SERVER_STATE = RatisInternals.method("server.impl.RaftServerImpl", "getState");
    private static final Method SET_LEADER =
            RatisInternals.method("server.impl.ServerState", "setLeader", RaftPeerId.class, Object.class);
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

    /** Keeps this peer staged until its own log lists it, because Ratis stops a candidate that is no member there. */
    static AppendEntriesRequestProto prolong(AppendEntriesRequestProto request, RaftServer.Division division) {
        return isListed(division)
                ? request
                : request.toBuilder().setInitializing(true).build();
    }

    /**
     * Answers a request for a vote, also during staging. Ratis refuses until a leader has told this peer that it is a
     * member. If that leader fails before, the next election may need this vote.
     *
     * @param appends the lock of votes, which is taken first so that no election timer runs during the wait for it
     */
    static <T> T vote(RaftServer.Division division, FollowerAppends appends, CheckedSupplier<T, IOException> vote)
            throws IOException {
        if (!isStaged(division)) {
            return vote.get();
        }
        synchronized (appends) {
            boolean started = startAsMember(division);
            try {
                return vote.get();
            } finally {
                if (started) {
                    resumeUnlessListed(division);
                }
            }
        }
    }

    private static boolean startAsMember(RaftServer.Division division) {
        synchronized (division) {
            if (!isStaged(division)) {
                return false;
            }
            // The new election timer would count as a message of the last leader, and that forbids a vote.
            RatisInternals.call(SET_LEADER, RatisInternals.call(SERVER_STATE, division), null, "a vote during staging");
            RatisInternals.call(START_AS_MEMBER, division, RaftPeerRole.FOLLOWER);
            return true;
        }
    }

    @SuppressWarnings("unchecked")
    private static void resumeUnlessListed(RaftServer.Division division) {
        synchronized (division) {
            if (!isListed(division)) {
                RatisInternals.call(STOP_TIMER, RatisInternals.call(ROLE, division));
                ((AtomicReference<State>) RatisInternals.read(STATE, RatisInternals.read(LIFE_CYCLE, division)))
                        .compareAndSet(State.RUNNING, State.STARTING);
            }
        }
    }

    private static boolean isStaged(RaftServer.Division division) {
        return division.getInfo().getLifeCycleState() == State.STARTING;
    }

    private static boolean isListed(RaftServer.Division division) {
        return division.getRaftConf().getCurrentPeers().stream()
                .anyMatch(member -> member.getId().equals(division.getId()));
    }
}
