package io.ozone.raft;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.raft.ratis.PeerAddresses;
import io.ozone.raft.ratis.RatisErrors;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.function.CheckedSupplier;

/**
 * An operator's requests to the group: change its members, transfer leadership, take a snapshot. They block until
 * done.
 *
 * <p>Changes of members run one at a time: Ratis compares only ids, so one change could undo another's new address.
 */
public final class Membership {
    static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long APPEND_INTERVAL_MILLIS = 500;

    private final RaftServer server;
    private final RaftServer.Division division;
    private final ClientId client;
    private final Runnable appendEmpty;
    private final AtomicLong calls = new AtomicLong();

    /** @param appendEmpty appends an entry without effect to the log */
    Membership(RaftServer server, RaftServer.Division division, ClientId client, Runnable appendEmpty) {
        this.appendEmpty = appendEmpty;
        this.server = server;
        this.division = division;
        this.client = client;
    }

    public static RaftPeer toRatis(Peer peer) {
        return RaftPeer.newBuilder().setId(peer.id()).setAddress(peer.address()).build();
    }

    List<Peer> peers() {
        return division.getRaftConf().getAllPeers().stream()
                .map(peer -> new Peer(peer.getId().toString(), peer.getAddress()))
                .toList();
    }

    void transferLeadership(String peerId, Duration timeout) {
        requireMember(peerId);
        if (isSilent(peerId)) {
            // Ratis would wait for the peer, and reject all commands meanwhile.
            throw ErrorCode.INVALID_STATE.failure(
                    "peer %s does not answer: start it, or transfer leadership to another one", peerId);
        }
        check(() -> server.transferLeadership(new TransferLeadershipRequest(
                client,
                server.getId(),
                group(),
                calls.incrementAndGet(),
                RaftPeerId.valueOf(peerId),
                timeout.toMillis())));
    }

    /**
     * Adds a peer as a voting member. It first catches up as a follower without a vote, which Ratis calls staging.
     * Does nothing when the peer is a member with this address already.
     *
     * @param empty the peer has no log. A member with its id or its address is removed first, so that the peer does
     *     not vote before it has the log
     */
    synchronized void add(Peer peer, boolean empty) {
        boolean self = server.getId().toString().equals(peer.id());
        List<RaftPeer> current = List.copyOf(voters());
        if (empty && !self && current.stream().anyMatch(member -> isReplacedBy(member, peer))) {
            List<RaftPeer> without = current.stream()
                    .filter(member -> !isReplacedBy(member, peer))
                    .toList();
            change(current, without);
            current = without;
        }
        if (isRecorded(peer)) {
            return;
        }
        redirect(peer);
        List<RaftPeer> wanted = new ArrayList<>(current);
        // A member that has moved replaces nobody: the member that had its new address may have moved as well.
        boolean moved = current.stream().anyMatch(member -> isId(member, peer));
        wanted.removeIf(member -> moved ? isId(member, peer) : isReplacedBy(member, peer));
        wanted.add(toRatis(peer));
        if (moved) {
            // Ratis drops a configuration that differs only in addresses, but not one with another priority. A higher
            // priority of the leader causes no election.
            change(current, withPriority(wanted, 1));
            current = wanted;
        }
        change(current, withPriority(wanted, 0));
    }

    /** Whether the configuration has the peer with this address, and no change of an address is half done. */
    public boolean isRecorded(Peer peer) {
        return peers().contains(peer) && voters().stream().allMatch(member -> member.getPriority() == 0);
    }

    /** Calls a member at this address from now on, whatever the configuration says. */
    public void redirect(Peer member) {
        PeerAddresses.update(division.getRaftServer(), List.of(toRatis(member)));
    }

    private List<RaftPeer> withPriority(List<RaftPeer> members, int ofLeader) {
        return members.stream()
                .map(member -> RaftPeer.newBuilder(member)
                        .setPriority(member.getId().equals(server.getId()) ? ofLeader : 0)
                        .build())
                .toList();
    }

    /**
     * Whether the peer replaces this member, by its id or its address. The old process is gone, and the leader must
     * not send the log to that address twice.
     */
    private static boolean isReplacedBy(RaftPeer member, Peer peer) {
        return isId(member, peer) || member.getAddress().equals(peer.address());
    }

    private static boolean isId(RaftPeer member, Peer peer) {
        return member.getId().toString().equals(peer.id());
    }

    synchronized void remove(String peerId) {
        requireMember(peerId);
        if (server.getId().toString().equals(peerId)) {
            throw ErrorCode.INVALID_STATE.failure(
                    "peer %s leads the group: transfer the leadership before it is removed", peerId);
        }
        List<RaftPeer> current = List.copyOf(voters());
        List<RaftPeer> wanted = new ArrayList<>(current);
        wanted.removeIf(member -> member.getId().toString().equals(peerId));
        change(current, wanted);
    }

    /**
     * Transfers leadership to the member that has most of the log; when that fails, to the next one.
     *
     * @param timeout for each member
     */
    void transferLeadership(Duration timeout) {
        List<String> others = voters().stream()
                .map(member -> member.getId().toString())
                .filter(id -> !id.equals(server.getId().toString()))
                .sorted(Comparator.comparingLong(this::commitIndex).reversed())
                .toList();
        if (others.isEmpty()) {
            throw ErrorCode.INVALID_STATE.failure("the group has no other member to lead it");
        }
        OzoneException last = null;
        for (String id : others) {
            try {
                transferLeadership(id, timeout);
                return;
            } catch (OzoneException e) {
                last = e;
            }
        }
        throw last;
    }

    /** Begins to end this peer's leadership, and does not wait. The group then holds an election. */
    public void stepDown() {
        try {
            var unused = server.transferLeadershipAsync(new TransferLeadershipRequest(
                    client, server.getId(), group(), calls.incrementAndGet(), null, TIMEOUT.toMillis()));
        } catch (IOException e) {
            throw RatisErrors.translate(server.getId().toString(), e);
        }
    }

    /** Whether a follower has not answered for longer than the election timeout. */
    public boolean isSilent(String peerId) {
        return division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
                .filter(follower -> follower.getId().getId().toStringUtf8().equals(peerId))
                .anyMatch(follower -> follower.getLastRpcElapsedTimeMs()
                        > division.properties().maxRpcTimeoutMs());
    }

    /** The commit index that a member last reported to this leader. */
    private long commitIndex(String peerId) {
        return division.getCommitInfos().stream()
                .filter(info -> info.getServer().getId().toStringUtf8().equals(peerId))
                .mapToLong(CommitInfoProto::getCommitIndex)
                .findFirst()
                .orElse(-1);
    }

    long snapshot() {
        return ((StoreStateMachine<?, ?>) division.getStateMachine()).snapshot();
    }

    private void change(List<RaftPeer> current, List<RaftPeer> wanted) {
        SetConfigurationRequest.Arguments arguments = SetConfigurationRequest.Arguments.newBuilder()
                .setServersInCurrentConf(current)
                .setServersInNewConf(wanted)
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .build();
        SetConfigurationRequest request =
                new SetConfigurationRequest(client, server.getId(), group(), calls.incrementAndGet(), arguments);
        check(() -> appendUntilDone(server.setConfigurationAsync(request)));
    }

    /**
     * Waits for a change of the configuration, and appends empty entries meanwhile. Ratis counts a new peer as caught
     * up when it has acknowledged an entry. A peer that has the whole log from an earlier attempt gets no entry while
     * there are no commands.
     */
    private RaftClientReply appendUntilDone(CompletableFuture<RaftClientReply> change) throws IOException {
        while (true) {
            try {
                return change.get(APPEND_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                appendEmpty.run();
            } catch (ExecutionException e) {
                throw IOUtils.asIOException(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while the group was changed");
            }
        }
    }

    private Collection<RaftPeer> voters() {
        return division.getRaftConf().getAllPeers(RaftPeerRole.FOLLOWER);
    }

    private void requireMember(String peerId) {
        if (division.getRaftConf().getPeer(RaftPeerId.valueOf(peerId)) == null) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "'%s' is not a member of the group; members are %s", peerId, peers());
        }
    }

    private RaftGroupId group() {
        return division.getMemberId().getGroupId();
    }

    private RaftClientReply check(CheckedSupplier<RaftClientReply, IOException> request) {
        RaftClientReply reply;
        try {
            reply = request.get();
        } catch (IOException e) {
            throw RatisErrors.translate(server.getId().toString(), e);
        }
        if (!reply.isSuccess()) {
            throw RatisErrors.translate(server.getId().toString(), reply.getException());
        }
        return reply;
    }
}
