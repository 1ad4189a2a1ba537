package io.ozone.raft;

import com.google.common.collect.Iterables;
import io.ozone.raft.lane.EntryLane;
import io.ozone.raft.ratis.LogPins;
import io.ozone.raft.snapshot.SnapshotAppender;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the group's leader from a copy of its directories, which has the same group id and peer id. A leader sends its
 * own address with entries and snapshots. A member takes them only if its configuration or its settings give that
 * address for the leader's id, or if it knows no address for that id.
 *
 * <p>Requests for votes carry no address, because Ratis offers no way to add one. A vote changes no log, so a copy can
 * at most cause an election.
 */
final class Senders {
    private static final Logger LOG = LoggerFactory.getLogger(Senders.class);
    /** A field number that Ratis does not use in the header of its requests. */
    private static final int ADDRESS_FIELD = 9_872;

    private final UnknownFieldSet ownAddress;
    private final Set<Peer> expected = ConcurrentHashMap.newKeySet();
    private final Set<Peer> refused = ConcurrentHashMap.newKeySet();

    Senders(Peer self) {
        ownAddress = UnknownFieldSet.newBuilder()
                .addField(
                        ADDRESS_FIELD,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(ByteString.copyFromUtf8(self.address()))
                                .build())
                .build();
    }

    /** Adds peers that this member's settings name, or that answer at an endpoint of its settings. */
    void expect(Collection<Peer> peers) {
        expected.addAll(peers);
    }

    boolean hasRefused() {
        return !refused.isEmpty();
    }

    void requireKnown(RaftRpcRequestProto header, RaftServer.Division division) throws IOException {
        List<ByteString> address =
                header.getUnknownFields().getField(ADDRESS_FIELD).getLengthDelimitedList();
        if (address.isEmpty()) {
            return;
        }
        Peer sender =
                new Peer(header.getRequestorId().toStringUtf8(), address.get(0).toStringUtf8());
        if (expected.contains(sender)) {
            return;
        }
        List<String> known = Stream.concat(
                        expected.stream(),
                        division.getRaftConf().getAllPeers().stream()
                                .map(peer -> new Peer(peer.getId().toString(), peer.getAddress())))
                .filter(peer -> peer.id().equals(sender.id()))
                .map(Peer::address)
                .distinct()
                .toList();
        if (known.isEmpty() || known.contains(sender.address())) {
            return;
        }
        String message = ("Peer %s takes no entries from %s at %s, because it knows that peer at %s. If that process"
                        + " runs on a copy, stop it. If the peer has moved, its new address must be in the settings of all members")
                .formatted(division.getId(), sender.id(), sender.address(), String.join(" or ", known));
        if (refused.add(sender)) {
            LOG.warn("{}", message);
        }
        throw new IOException(message);
    }

    /** Ratis' appender, with this peer's address in each request. */
    LogAppender appender(
            RaftServer.Division division, LeaderState leader, FollowerInfo follower, LogPins pins, EntryLane lane) {
        return new SnapshotAppender(division, leader, follower, lane, pins) {
            @Override
            protected AppendEntriesRequestProto addressed(AppendEntriesRequestProto request) {
                return request.toBuilder()
                        .setServerRequest(withAddress(request.getServerRequest()))
                        .build();
            }

            @Override
            public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(String id, SnapshotInfo snapshot) {
                return Iterables.transform(
                        super.newInstallSnapshotRequests(id, snapshot),
                        request -> request.toBuilder()
                                .setServerRequest(withAddress(request.getServerRequest()))
                                .build());
            }
        };
    }

    private RaftRpcRequestProto withAddress(RaftRpcRequestProto header) {
        return header.toBuilder().setUnknownFields(ownAddress).build();
    }
}
