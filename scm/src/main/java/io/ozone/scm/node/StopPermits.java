package io.ozone.scm.node;

import io.ozone.common.time.Clock;
import io.ozone.server.console.Ages;
import io.ozone.wire.scm.StopPermit;
import io.ozone.wire.scm.StopRequest;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Lets one host at a time stop. A host that was told "yes" looks healthy until it has stopped, so a second host would
 * get the same answer. Once it has stopped, callers see that by themselves.
 *
 * <p>The permit is only in memory. Callers ask every SCM, because the stopping host may be the leader.
 */
@NullMarked
public final class StopPermits {
    static final Duration LIFETIME = Duration.ofMinutes(2);

    private final Nodes nodes;
    private final Clock clock;

    private String holder = "";
    private long grantedNanos;
    /** Of the holder's datanodes, by UUID. */
    private Map<String, Long> processes = Map.of();

    public StopPermits(Nodes nodes, Clock clock) {
        this.nodes = nodes;
        this.clock = clock;
    }

    public synchronized StopPermit request(StopRequest request) {
        if (request.getRelease()) {
            holder = holder.equals(request.getHost()) ? "" : holder;
            return StopPermit.getDefaultInstance();
        }
        Duration age = Duration.ofNanos(clock.nanos() - grantedNanos);
        if (!holder.isEmpty() && !holder.equals(request.getHost()) && age.compareTo(LIFETIME) < 0 && !isBack()) {
            return StopPermit.newBuilder()
                    .setRefusal("%s was allowed to stop first, and is not back; that permit expires in at most %s"
                            .formatted(holder, Ages.of(LIFETIME)))
                    .build();
        }
        if (!request.getDryRun()) {
            holder = request.getHost();
            grantedNanos = clock.nanos();
            processes = request.getDatanodesList().stream()
                    .distinct()
                    .collect(Collectors.toMap(uuid -> uuid, nodes::process));
        }
        return StopPermit.getDefaultInstance();
    }

    private boolean isBack() {
        return !processes.isEmpty()
                && processes.entrySet().stream().allMatch(known -> nodes.process(known.getKey()) != known.getValue());
    }
}
