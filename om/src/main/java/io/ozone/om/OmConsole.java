package io.ozone.om;

import io.ozone.common.settings.Units;
import io.ozone.kv.Cursor;
import io.ozone.kv.Table;
import io.ozone.om.OmPeers.OmPeer;
import io.ozone.om.state.OmTables;
import io.ozone.raft.Peer;
import io.ozone.raft.RaftNode;
import io.ozone.raft.admin.GroupMembers;
import io.ozone.server.console.ConsoleTable;
import io.ozone.server.console.HttpConsole;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The front page of OM's console: its role in the group, and the size of the namespace. */
final class OmConsole {
    /** Most rows counted for one page view; reading them takes some milliseconds. */
    private static final int MOST_COUNTED = 10_000;

    private final RaftNode<?, ?> node;
    private final GroupMembers members;
    private final OmPeers peers;
    private final String clusterId;

    OmConsole(RaftNode<?, ?> node, GroupMembers members, OmPeers peers, String clusterId) {
        this.node = node;
        this.members = members;
        this.peers = peers;
        this.clusterId = clusterId;
    }

    void describe(HttpConsole console) {
        console.fact("Role", () -> node.isLeader() ? "leader, term " + node.term() : "follower")
                .fact("Volumes", () -> count(OmTables.VOLUMES, row -> {}))
                .fact("Buckets", () -> count(OmTables.BUCKETS, row -> {}))
                .fact("Keys", this::keys)
                .fact("Node", () -> peers.self().nodeId() + " of " + peers.serviceId())
                .fact("Address for clients", () -> Units.format(peers.self().address()))
                .fact("Applied (term, index)", () -> node.store().applied().toText())
                .fact("Cluster", () -> clusterId)
                .table(this::group);
    }

    private ConsoleTable group() {
        ConsoleTable table = new ConsoleTable("OM group", "OM", "Role", "Address for clients");
        Map<String, OmPeer> listed =
                peers.all().stream().collect(Collectors.toMap(OmPeer::nodeId, Function.identity()));
        for (Peer member : node.peers()) {
            Optional<OmPeer> known = Optional.ofNullable(listed.get(member.id()));
            table.row(
                    ConsoleTable.link(member.id(), known.map(OmConsole::console).orElse("")),
                    ConsoleTable.text(members.roleOf(member)),
                    ConsoleTable.text(
                            known.map(peer -> Units.format(peer.address())).orElse("not in the settings")));
        }
        return table;
    }

    /** A console that listens on all addresses is linked at its OM's host. */
    private static String console(OmPeer peer) {
        InetSocketAddress console = peer.console();
        return switch (console.getHostString()) {
            case HttpConsole.OFF -> "";
            case "0.0.0.0", "::" ->
                Units.format(InetSocketAddress.createUnresolved(peer.address().getHostString(), console.getPort()));
            default -> Units.format(console);
        };
    }

    private String keys() {
        long[] sums = new long[2];
        String buckets = count(OmTables.BUCKETS, bucket -> {
            sums[0] += bucket.getUsedNamespace();
            sums[1] += bucket.getUsedBytes();
        });
        return sums[0] + ", " + Units.formatSize(sums[1]) + " with all copies"
                + (buckets.endsWith("+") ? ", in the first " + MOST_COUNTED + " buckets" : "");
    }

    /** Such as "12", or "10000+" when there are more. */
    private <V> String count(Table<String, V> table, Consumer<V> visitor) {
        int count = 0;
        try (Cursor<String, V> rows = node.store().reader().scan(table, null, null)) {
            while (rows.next()) {
                if (count == MOST_COUNTED) {
                    return count + "+";
                }
                visitor.accept(rows.value());
                count++;
            }
        }
        return Integer.toString(count);
    }
}
