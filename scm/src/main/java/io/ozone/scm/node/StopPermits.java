package io.ozone.scm.node;

import io.ozone.common.time.Clock;
import io.ozone.server.console.Ages;
import io.ozone.wire.scm.StopPermit;
import io.ozone.wire.scm.StopRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Lets one host at a time stop. A host that was told "yes" looks healthy until it has stopped, so a second host would
 * get the same answer. Once it has stopped, callers see that by themselves.
 *
 * <p>Permits are only in memory. Callers ask every SCM, because the stopping host may be the leader.
 */
@NullMarked
public final class StopPermits {
    static final Duration LIFETIME = Duration.ofMinutes(2);

    private final Nodes nodes;
    private final Clock clock;

    /** By id. All are for the same host. */
    private final Map<String, Permit> permits = new HashMap<>();

    /** @param processes of the host's datanodes, by UUID */
    private record Permit(String host, long grantedNanos, Map<String, Long> processes) {}

    public StopPermits(Nodes nodes, Clock clock) {
        this.nodes = nodes;
        this.clock = clock;
    }

    public synchronized StopPermit request(StopRequest request) {
        if (request.getRelease()) {
            permits.remove(request.getId());
            return StopPermit.getDefaultInstance();
        }
        permits.values().removeIf(this::hasEnded);
        for (Permit permit : permits.values()) {
            if (!permit.host().equals(request.getHost())) {
                return StopPermit.newBuilder()
                        .setRefusal("%s was allowed to stop first, and is not back; that permit expires in at most %s"
                                .formatted(permit.host(), Ages.of(LIFETIME)))
                        .build();
            }
        }
        if (!request.getDryRun()) {
            Map<String, Long> processes = request.getDatanodesList().stream()
                    .distinct()
                    .collect(Collectors.toMap(uuid -> uuid, nodes::process));
            permits.put(request.getId(), new Permit(request.getHost(), clock.nanos(), processes));
        }
        return StopPermit.getDefaultInstance();
    }

    private boolean hasEnded(Permit permit) {
        boolean isBack = !permit.processes().isEmpty()
                && permit.processes().entrySet().stream()
                        .allMatch(known -> nodes.process(known.getKey()) != known.getValue());
        return isBack || clock.nanos() - permit.grantedNanos() >= LIFETIME.toNanos();
    }
}
