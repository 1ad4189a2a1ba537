package io.ozone.scm.balance;

import io.ozone.scm.balance.Usages.Usage;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.repair.Moves;
import io.ozone.wire.scm.BalancerMove;
import io.ozone.wire.scm.BalancerOptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses moves, from the fullest datanodes to the emptiest, until the limits of one iteration are used up. */
final class Iteration {
    /** Of a datanode at a time. Its own pace decides how fast they go. */
    private static final int MOVES_AT_ONCE = 2;

    /** Of one call, which shares its thread with repair. */
    private static final int MOST_LOOKS = 20_000;

    private final BalancerOptions options;
    private final Nodes nodes;
    private final Moves moves;
    private final Set<Long> included;

    /** Containers that are excluded, or were moved in this iteration. */
    private final Set<Long> passed;

    /** By datanode, the containers that were not looked at. */
    private final Map<String, Iterator<Long>> unseen = new HashMap<>();

    /** By datanode, the bytes that have entered or left it. */
    private final Map<String, Long> traffic = new HashMap<>();

    private long bytes;
    private int looks;

    Iteration(BalancerOptions options, Nodes nodes, Moves moves) {
        this.options = options;
        this.nodes = nodes;
        this.moves = moves;
        this.included = Set.copyOf(options.getIncludeContainersList());
        this.passed = new HashSet<>(options.getExcludeContainersList());
    }

    boolean hasMoved() {
        return bytes > 0;
    }

    /** Whether the last {@link #plan} has looked at all that it could. */
    boolean isExhausted() {
        return looks < MOST_LOOKS;
    }

    /** The moves to begin now. */
    List<BalancerMove.Builder> plan(Usages usages, List<BalancerMove> underWay) {
        underWay.forEach(usages::add);
        underWay.forEach(move -> passed.add(move.getContainerId()));
        looks = 0;
        List<BalancerMove.Builder> planned = new ArrayList<>();
        for (Usage source : usages.aboveMean()) {
            List<Usage> targets = usages.belowMean().stream()
                    .filter(target -> target.moves < MOVES_AT_ONCE
                            && usages.excess(source) + usages.excess(target) > 0
                            && mayTakePart(usages, source, target))
                    .toList();
            if (source.moves < MOVES_AT_ONCE && !targets.isEmpty()) {
                choose(source, targets).ifPresent(move -> {
                    usages.add(move.build());
                    passed.add(move.getContainerId());
                    traffic.merge(move.getSource(), move.getBytes(), Long::sum);
                    traffic.merge(move.getTarget(), move.getBytes(), Long::sum);
                    bytes += move.getBytes();
                    planned.add(move);
                });
            }
        }
        return planned;
    }

    private boolean mayTakePart(Usages usages, Usage source, Usage target) {
        long more = Stream.of(source, target)
                .filter(usage -> !traffic.containsKey(usage.uuid()))
                .count();
        // What is left of a limit is not searched for, once it is less than the moves so far have had.
        long usual = bytes / Math.max(1, passed.size() - options.getExcludeContainersCount());
        return traffic.size() + more <= Math.max(2, usages.count() * options.getDatanodesPercent() / 100)
                && isWithinLimits(source, target, usual);
    }

    private boolean isWithinLimits(Usage source, Usage target, long size) {
        return bytes + size <= options.getMovedBytes()
                && traffic.getOrDefault(source.uuid(), 0L) + size <= options.getLeavingBytes()
                && traffic.getOrDefault(target.uuid(), 0L) + size <= options.getEnteringBytes();
    }

    private Optional<BalancerMove.Builder> choose(Usage source, List<Usage> targets) {
        Iterator<Long> containers = unseen.computeIfAbsent(
                source.uuid(),
                uuid -> Arrays.stream(nodes.containersOf(uuid).stream()
                                .mapToLong(id -> id)
                                .toArray())
                        .iterator());
        for (; containers.hasNext() && looks < MOST_LOOKS; looks++) {
            long id = containers.next();
            long size = passed.contains(id) || !included.isEmpty() && !included.contains(id)
                    ? 0
                    : moves.movableBytes(id, source.uuid());
            // The target stays the emptier one, so nothing moves back and forth.
            Optional<Usage> found = size == 0
                    ? Optional.empty()
                    : targets.stream()
                            .filter(target -> target.shareWith(size) <= source.shareWith(-size)
                                    && isWithinLimits(source, target, size))
                            .filter(target -> nodes.disks(target.uuid()).haveRoom(size)
                                    && moves.suits(id, source.uuid(), target.datanode))
                            .findFirst();
            if (found.isPresent()) {
                return Optional.of(BalancerMove.newBuilder()
                        .setContainerId(id)
                        .setSource(source.uuid())
                        .setTarget(found.get().uuid())
                        .setBytes(size));
            }
        }
        return Optional.empty();
    }
}
