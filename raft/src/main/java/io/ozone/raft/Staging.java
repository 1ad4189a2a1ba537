package io.ozone.raft;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.NullMarked;

/**
 * The receiving side of staging, in which a leader sends the log to a peer that is no member yet. Thread-safe.
 *
 * <p>A peer without a log may have lost one, with its votes and acknowledgements. So it takes nothing from a leader
 * that still counts it as a member. A leader stages a peer only after the former member's removal is committed.
 */
@NullMarked
final class Staging {
    private static final Method START_AS_MEMBER =
            RatisInternals.method("server.impl.RaftServerImpl", "startAsPeer", RaftPeerRole.class);

    private final String self;
    private volatile boolean awaited;

    Staging(RaftOptions options) {
        self = options.self().id();
        awaited = options.firstMembers().isEmpty() && !RaftStart.hasLog(options.raftDirectory(), options.groupId());
    }

    /** Whether this peer has started without a log, founds no group, and has not been staged since. */
    boolean isAwaited() {
        return awaited;
    }

    void admit(AppendEntriesRequestProto request) throws IOException {
        if (awaited) {
            requireStaged(request.getInitializing());
        }
    }

    /** A snapshot can come before the first append. It has no such flag, but it has the leader's members. */
    void admit(InstallSnapshotRequestProto request) throws IOException {
        if (awaited) {
            RaftConfigurationProto group =
                    request.getLastRaftConfigurationLogEntryProto().getConfigurationEntry();
            requireStaged(group.getPeersCount() > 0
                    && Stream.concat(group.getPeersList().stream(), group.getOldPeersList().stream())
                            .noneMatch(member -> member.getId().toStringUtf8().equals(self)));
        }
    }

    private void requireStaged(boolean staged) throws IOException {
        if (!staged) {
            throw new IOException(
                    "peer %s has no log, and takes none until it is removed and added again".formatted(self));
        }
        awaited = false;
    }

    /**
     * Lets this peer vote once its log has the entry that adds it. Ratis waits for a further request of the leader. If
     * that leader has failed, the next election may need this vote, and the group would never have a leader again.
     */
    void endIfAdded(RaftServer.Division division) {
        synchronized (division) {
            RaftConfiguration group = division.getRaftConf();
            if (division.getInfo().getLifeCycleState() == LifeCycle.State.STARTING
                    && !group.getPreviousPeers().isEmpty()
                    && !listsSelf(group.getPreviousPeers())
                    && listsSelf(group.getCurrentPeers())) {
                RatisInternals.call(START_AS_MEMBER, division, RaftPeerRole.FOLLOWER);
            }
        }
    }

    private boolean listsSelf(Collection<RaftPeer> members) {
        return members.stream().anyMatch(member -> member.getId().toString().equals(self));
    }
}
