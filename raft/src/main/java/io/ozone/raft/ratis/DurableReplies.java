package io.ozone.raft.ratis;

import io.ozone.common.time.Clock;
import io.ozone.common.tls.ConnectionWatch;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Role;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Delays a Raft server's replies to its peers until what they confirm is on stable storage. Ratis computes the
 * replies, and two of them confirm more than is written.
 *
 * <p><b>Appended entries.</b> See {@link FollowerAppends}.
 *
 * <p><b>Votes.</b> See {@link DurableVotes}.
 */
public class DurableReplies implements InvocationHandler {
    /** The RPC type to set in the server's properties. */
    public static final RpcType RPC = new PeerRpc();

    private static final String NAME = DurableReplies.class.getName();

    private final ElectionTimers elections = new ElectionTimers(this::appendsOf);
    private final FollowerAppends appends = new FollowerAppends();
    private RaftServer server;

    /**
     * For {@code RaftServer.Builder.setParameters}, together with {@link #RPC}.
     *
     * @param credentials of a secure cluster; null = connections between the peers are plain
     * @param peers role of the group's members
     */
    public final Parameters parameters(Credentials credentials, Role peers) {
        return parameters(credentials, peers, Clock.SYSTEM, Duration.ofMinutes(1));
    }

    /** As {@link #parameters(Credentials, Role)}, with the clock and interval of the {@link ConnectionWatch}. */
    public final Parameters parameters(Credentials credentials, Role peers, Clock clock, Duration checkInterval) {
        Parameters parameters = new Parameters();
        parameters.put(NAME, this, DurableReplies.class);
        if (credentials != null) {
            GrpcTlsConfig tls =
                    new GrpcTlsConfig(credentials.keyManager(), credentials.trustManager(Set.of(peers)), true);
            ConnectionWatch watch = new ConnectionWatch(credentials, clock, checkInterval);
            GrpcConfigKeys.TLS.setConf(parameters, tls);
            GrpcConfigKeys.Server.setServicesCustomizer(
                    parameters,
                    (server, services) -> server.protocolNegotiator(new PeerConnections(tls, watch))
                            .intercept(new RevokedPeers(watch)));
        }
        return parameters;
    }

    static DurableReplies of(Parameters parameters) {
        return parameters.getNonNull(NAME, DurableReplies.class);
    }

    /** What sends this server's entries to a follower. */
    protected LogAppender appender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
        return new PausingAppender(division, leader, follower);
    }

    /** Returns a proxy of the server with these replies. */
    public final RaftServer wrap(RaftServer ratis) {
        server = ratis;
        return (RaftServer)
                Proxy.newProxyInstance(RaftServer.class.getClassLoader(), new Class<?>[] {RaftServer.class}, this);
    }

    public final RaftServer server() {
        return server;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("appendEntriesAsync")) {
            return append((AppendEntriesRequestProto) arguments[0]);
        }
        if (method.getName().equals("requestVote")) {
            return vote((RequestVoteRequestProto) arguments[0]);
        }
        if (arguments != null && arguments[0] instanceof StartLeaderElectionRequestProto request) {
            synchronized (appendsOf(division(request.getServerRequest()))) {
                return server.startLeaderElection(request);
            }
        }
        try {
            return method.invoke(server, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    public CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) throws IOException {
        RaftServer.Division division = division(request.getServerRequest());
        elections.heardLeader(division);
        return request.getEntriesCount() == 0
                ? appendsOf(division).heartbeat(server, request)
                : append(request, division);
    }

    private RaftServer.Division division(RaftRpcRequestProto request) throws IOException {
        return server.getDivision(RaftGroupId.valueOf(request.getRaftGroupId().getId()));
    }

    private CompletableFuture<AppendEntriesReplyProto> append(
            AppendEntriesRequestProto request, RaftServer.Division division) throws IOException {
        TermIndex last = TermIndex.valueOf(request.getEntries(request.getEntriesCount() - 1));
        return appendEntries(request, division).thenCompose(reply -> {
            if (reply.getResult() != AppendResult.SUCCESS) {
                return CompletableFuture.completedFuture(reply);
            }
            // Right after a truncation, Ratis confirms entries before their sync. The leader sends them again.
            if (!isDurable(division.getRaftLog(), last)) {
                return CompletableFuture.failedFuture(new IOException("entry " + last + " was not written"));
            }
            try {
                DurableVotes.of(division).requireTerm(request.getLeaderTerm());
                return CompletableFuture.completedFuture(reply);
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
        });
    }

    /** Gives a request with entries to Ratis. */
    protected CompletableFuture<AppendEntriesReplyProto> appendEntries(
            AppendEntriesRequestProto request, RaftServer.Division division) throws IOException {
        return appendsOf(division).add(server, division.getRaftLog(), request);
    }

    /** A server with several groups must return another object for each. */
    protected FollowerAppends appendsOf(RaftServer.Division division) {
        return appends;
    }

    private static boolean isDurable(RaftLog log, TermIndex entry) {
        return log.getSnapshotIndex() >= entry.getIndex()
                || log.getFlushIndex() >= entry.getIndex() && entry.equals(log.getTermIndex(entry.getIndex()));
    }

    public RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
        if (request.getPreVote()) {
            return server.requestVote(request);
        }
        synchronized (appendsOf(division(request.getServerRequest()))) {
            return server.requestVote(request);
        }
    }
}
