package io.ozone.om;

import io.ozone.common.settings.Units;
import io.ozone.kv.Cursor;
import io.ozone.kv.Table;
import io.ozone.om.OmPeers.OmPeer;
import io.ozone.om.block.BlockSource;
import io.ozone.om.block.ServiceClaim;
import io.ozone.om.state.OmTables;
import io.ozone.raft.GroupClock;
import io.ozone.raft.Peer;
import io.ozone.raft.RaftNode;
import io.ozone.raft.admin.GroupMembers;
import io.ozone.server.Metrics;
import io.ozone.server.console.ConsoleTable;
import io.ozone.server.console.HttpConsole;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What OM's console and metrics show: its role in the group, and the size of the namespace. */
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

    void describe(Metrics metrics, GroupClock clock, ServiceClaim claim, BlockSource blocks) {
        metrics.gauge(
                "ozone.om.leader", "Is 1 while this OM is the leader, and 0 otherwise.", () -> node.isLeader() ? 1 : 0);
        metrics.gauge(
                "ozone.om.applied.index",
                "Shows the index of the last Raft log entry that this OM has applied.",
                () -> node.store().applied().index());
        metrics.gauge(
                "ozone.om.clock.correction",
                "Shows the seconds by which the OM group's time differs from this host's clock. The value is 0 while"
                        + " the difference is within the tolerance.",
                () -> clock.correctionMillis() / 1000.0);
        metrics.gauge(
                "ozone.om.refused",
                "Is 1 while this OM is the leader and SCM refuses it, because SCM knows a newer state of the OM"
                        + " service. OM then accepts no writes.",
                () -> claim.isRefused() ? 1 : 0);
        metrics.gauge(
                "ozone.om.unprotected",
                "Is 1 while this OM leads a group that SCM can't distinguish from a restored backup, because"
                        + " its upgrade is not complete.",
                () -> claim.isUnprotected() ? 1 : 0);
        metrics.gauge(
                "ozone.om.blocks.pooled",
                "Shows the number of blocks that OM has allocated from SCM in advance and not yet assigned to a key.",
                blocks::pooled);
        metrics.gauge(
                "ozone.om.members",
                "Shows the number of members that count for the OM group's majority.",
                () -> node.peers().size());
        metrics.gauge(
                "ozone.om.members.unlisted",
                "Shows the number of members of the OM group that this OM's settings do not list.",
                () -> members.unlisted().size());
        metrics.gauge(
                "ozone.om.members.missing",
                "Shows the number of OMs in this OM's settings that are not members of the group.",
                () -> members.countMissing());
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
