package io.ozone.scm.block;

import io.ozone.scm.node.Nodes;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The datanodes at which a client's write has failed, and that SCM has not heard since. A heartbeat of the same process
 * refutes the client. Clients are then not believed about that process for a while, because one client could otherwise
 * make all others fall back to three replicas. Thread-safe.
 */
@NullMarked
final class Suspects {
    private static final long TRUSTED_NANOS = Duration.ofMinutes(5).toNanos();

    /** @param nanos of its last heartbeat at that moment */
    private record Heard(long process, OptionalLong nanos) {}

    private final Nodes nodes;
    private final Map<String, Heard> suspects = new HashMap<>();
    private final Map<String, Heard> cleared = new HashMap<>();

    Suspects(Nodes nodes) {
        this.nodes = nodes;
    }

    /** Adds those that a client has named, and returns all. */
    synchronized Set<String> with(List<String> named) {
        for (String uuid : List.copyOf(suspects.keySet())) {
            Heard now = heard(uuid);
            if (!now.equals(suspects.get(uuid))
                    && Objects.requireNonNull(suspects.remove(uuid)).process == now.process) {
                cleared.put(uuid, now);
            }
        }
        cleared.entrySet()
                .removeIf(one -> nodes.process(one.getKey()) != one.getValue().process
                        || nodes.watchedNanos() - one.getValue().nanos.orElse(0) > TRUSTED_NANOS);
        named.stream()
                .filter(uuid -> nodes.healthy(uuid) && !cleared.containsKey(uuid))
                .forEach(uuid -> suspects.put(uuid, heard(uuid)));
        return Set.copyOf(suspects.keySet());
    }

    private Heard heard(String uuid) {
        return new Heard(nodes.process(uuid), nodes.heardNanos(uuid));
    }
}
