package io.ozone.scm.background;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.time.Clock;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.state.BlockSpace;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.PipelineRow;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Has a new pipeline led by the member that leads the fewest, since a leader sends its data to the others. Raft elects
 * any member; the leadership is handed over before clients write. Later elections are left alone, because each change
 * of the leader delays writes.
 */
final class LeaderBalance {
    private static final long REPORTED_NANOS = Duration.ofSeconds(30).toNanos();

    private final BlockSpace space;
    private final Nodes nodes;
    private final DatanodeCommands commands;
    private final Clock clock;
    /** Pipelines that were just handed over, with their next leader: datanodes still report the old one. */
    private final Map<String, HandOver> handedOver = new HashMap<>();

    private record HandOver(String leader, long nanos) {}

    LeaderBalance(BlockSpace space, Nodes nodes, DatanodeCommands commands, Clock clock) {
        this.space = space;
        this.nodes = nodes;
        this.commands = commands;
        this.clock = clock;
    }

    /** Called when all members of a new pipeline have reported it, and one leads. */
    void opened(PipelineRow row) {
        String leader = leader(row).orElseThrow();
        handedOver.values().removeIf(other -> clock.nanos() - other.nanos > REPORTED_NANOS);
        Map<String, Long> led = space.pipelines().stream()
                .filter(other -> other.getReplication().equals(Schemes.THREE_COPIES)
                        && !other.getId().equals(row.getId()))
                .flatMap(other -> leader(other).stream())
                .collect(Collectors.groupingBy(uuid -> uuid, Collectors.counting()));
        String next = row.getMembersList().stream()
                .map(Datanode::getUuid)
                .min(Comparator.comparing((String uuid) -> led.getOrDefault(uuid, 0L))
                        .thenComparing(uuid -> !uuid.equals(leader)))
                .orElseThrow();
        if (!next.equals(leader)) {
            handedOver.put(row.getId(), new HandOver(next, clock.nanos()));
            commands.transferLeadership(leader, row.getId(), next);
        }
    }

    private Optional<String> leader(PipelineRow row) {
        return Optional.ofNullable(handedOver.get(row.getId()))
                .map(HandOver::leader)
                .or(() -> nodes.leader(row.getId(), row.getMembersList()));
    }
}
