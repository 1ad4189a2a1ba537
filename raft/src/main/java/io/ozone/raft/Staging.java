package io.ozone.raft;

import io.ozone.raft.ratis.FollowerAppends;
import io.ozone.raft.ratis.RatisInternals;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle.State;
import org.apache.ratis.util.function.CheckedSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A peer's side of staging, in which a leader sends it the log before it is a member. Thread-safe.
 *
 * <p>A peer without a log may have lost one, with its votes and acknowledgements. So it answers no peer until it knows
 * that the group has no former member with its id. A leader's requests can't tell it that: Ratis also flags those for a
 * member as staging, once it has restarted their sender.
 *
 * <p>A peer that missed the removal still counts that former member, and so does the beginning of this peer's own log.
 * So this peer votes for no log that ends before its {@link JoinPoint}, including its own, and follows no earlier
 * leader.
 */
@NullMarked
public final class Staging {
    private static final Logger LOG = LoggerFactory.getLogger(Staging.class);
    private static final Method START = RatisInternals.method("server.impl.RaftServerImpl", "start");
    private static final Method START_AS_MEMBER =
            RatisInternals.method("server.impl.RaftServerImpl", "startAsPeer", RaftPeerRole.class);
    private static final Method SERVER_STATE = RatisInternals.method("server.impl.RaftServerImpl", "getState");
    private static final Method SET_LEADER =
            RatisInternals.method("server.impl.ServerState", "setLeader", RaftPeerId.class, Object.class);
    private static final Method LAST_ENTRY = RatisInternals.method("server.impl.ServerState", "getLastEntry");
    private static final Method ROLE = RatisInternals.method("server.impl.RaftServerImpl", "getRole");
    private static final Method STOP_TIMER = RatisInternals.method("server.impl.RoleInfo", "shutdownFollowerState");
    private static final Field LIFE_CYCLE = RatisInternals.field("server.impl.RaftServerImpl", "lifeCycle");
    private static final Field STATE = RatisInternals.field("util.LifeCycle", "current");

    private final String self;
    private final JoinPoint stored;
    /** Null while the group may have a former member with this peer's id. */
    private volatile @Nullable TermIndex joinPoint;

    Staging(RaftOptions options) throws IOException {
        self = options.self().id();
        stored = new JoinPoint(options);
        if (!options.firstMembers().isEmpty()) {
            joinPoint = JoinPoint.NONE;
        } else if (RaftStart.hasLog(options.raftDirectory(), options.groupId())) {
            joinPoint = stored.read();
        }
    }

    /** Continues a staging that a restart has interrupted. Called before the server starts. */
    void recover(RaftServer.Division division) {
        if (isAllowed() && !JoinPoint.NONE.equals(joinPoint)) {
            // Ratis starts an election timer if the log lists this id. The timer needs this lock.
            synchronized (division) {
                RatisInternals.call(START, division);
                resumeUnlessListed(division);
            }
            if (!hasReachedJoinPoint(division)) {
                LOG.warn(
                        "Peer {} has only a part of its group's log, and can't lead before it has caught up. If no other"
                                + " member is left, restore a backup",
                        self);
            }
        }
    }

    /** @param point the position of a leader that has no member with this peer's id */
    public void allow(TermIndex point) {
        stored.write(point);
        joinPoint = point;
    }

    public boolean isAllowed() {
        return joinPoint != null;
    }

    /** Refuses a request of a leader or candidate that may mean a former member with this peer's id. */
    public void admit(Object request) throws IOException {
        TermIndex point = joinPoint;
        if (point == null) {
            throw new IOException(
                    "peer %s has no log, and takes none until it is removed and added again".formatted(self));
        }
        if (isBefore(request, point)) {
            throw new IOException("the sender is outdated: peer %s began to join at %s".formatted(self, point));
        }
    }

    private static boolean isBefore(Object request, TermIndex point) {
        if (request instanceof RequestVoteRequestProto vote) {
            return TermIndex.valueOf(vote.getCandidateLastEntry()).compareTo(point) < 0;
        }
        long term = request instanceof AppendEntriesRequestProto append
                ? append.getLeaderTerm()
                : ((InstallSnapshotRequestProto) request).getLeaderTerm();
        return term < point.getTerm();
    }

    /** Keeps this peer staged until its own log lists it, because Ratis stops a candidate that is no member there. */
    AppendEntriesRequestProto prolong(AppendEntriesRequestProto request, RaftServer.Division division) {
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
    public <T> T vote(RaftServer.Division division, FollowerAppends appends, CheckedSupplier<T, IOException> vote)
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
    private void resumeUnlessListed(RaftServer.Division division) {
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

    private boolean isListed(RaftServer.Division division) {
        return hasReachedJoinPoint(division)
                && division.getRaftConf().getCurrentPeers().stream()
                        .anyMatch(member -> member.getId().equals(division.getId()));
    }

    public boolean hasReachedJoinPoint(RaftServer.Division division) {
        TermIndex point = joinPoint;
        if (JoinPoint.NONE.equals(point)) {
            return true;
        }
        TermIndex last = (TermIndex) RatisInternals.call(LAST_ENTRY, RatisInternals.call(SERVER_STATE, division));
        return point != null && last != null && last.compareTo(point) >= 0;
    }
}
