package io.ozone.scm.state;

import io.ozone.common.erasure.Schemes;
import io.ozone.kv.Codec;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.scm.packed.ContainerIds;
import io.ozone.scm.packed.PackedRows;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.ContainerRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The leader's copy of all container rows, as bytes: there are tens of millions. A row is never removed, so a copy that
 * is loaded again lacks none meanwhile.
 */
public final class ContainerRows {
    private static final Codec<ContainerRow> CODEC = ScmTables.CONTAINERS.values();

    private static final long ROWS_IN_PART = 1_000_000;

    private final PackedRows rows = new PackedRows();
    /** OPEN and CLOSING containers by pipeline. */
    private final Map<String, Set<Long>> writable = new ConcurrentHashMap<>();
    /** Pipelines of the OPEN and CLOSING containers. */
    private final Map<Long, String> pipelines = new ConcurrentHashMap<>();
    /** CLOSING and QUASI_CLOSED containers. */
    private final Set<Long> inTransition = ConcurrentHashMap.newKeySet();
    /** See {@link #filled()}. */
    private final ContainerIds filled = new ContainerIds();
    /** Those of them that are erasure-coded. */
    private final ContainerIds striped = new ContainerIds();

    /** Those of them that have one replica. */
    private final ContainerIds single = new ContainerIds();

    /** Their rows stay, so that a replica that turns up later is recognized. */
    private final ContainerIds deleted = new ContainerIds();

    /** The containers that are not deleted. */
    private final Map<Replication, ContainerIds> byScheme = new ConcurrentHashMap<>();

    public Optional<ContainerRow> get(long id) {
        return Optional.ofNullable(rows.get(id)).map(CODEC::decode);
    }

    /** With the deleted containers. */
    public int size() {
        return Math.toIntExact(rows.size());
    }

    public int countExisting() {
        return Math.toIntExact(rows.size() - deleted.size());
    }

    /** The container with the lowest id above this one. */
    public Optional<ContainerRow> higher(long id) {
        OptionalLong next = rows.higher(id);
        return next.isPresent() ? get(next.getAsLong()) : Optional.empty();
    }

    /** Those that must have a replica: QUASI_CLOSED containers and CLOSED ones with blocks, unless suppressed. */
    public ContainerIds filled() {
        return filled;
    }

    /** Those of {@link #filled} that are erasure-coded. */
    public ContainerIds striped() {
        return striped;
    }

    /** Those of {@link #filled} that have one replica. */
    public ContainerIds single() {
        return single;
    }

    /** Copies that the container with the most of them has; 1 = there is none. */
    public int highestFactor() {
        return schemes().mapToInt(Replication::getFactor).max().orElse(1);
    }

    /** The replicas that any complete container can lose, apart from those that have only one. */
    public int lowestSpare() {
        return schemes()
                .filter(scheme -> scheme.getFactor() > 1)
                .mapToInt(scheme ->
                        scheme.getFactor() - Math.max(1, scheme.getCode().getData()))
                .min()
                .orElse(Integer.MAX_VALUE);
    }

    private Stream<Replication> schemes() {
        return byScheme.entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(Map.Entry::getKey);
    }

    Set<Long> writable(String pipelineId) {
        return writable.getOrDefault(pipelineId, Set.of());
    }

    Set<Long> inTransition() {
        return inTransition;
    }

    void forgetPipeline(String id) {
        writable.remove(id);
    }

    /** Reads all rows, many of them on all cores: nobody gets a block meanwhile. */
    void load(Reader reader) {
        writable.clear();
        pipelines.clear();
        inTransition.clear();
        // Ids have wide gaps, so only the parts that have rows are read.
        List<Long> parts = new ArrayList<>();
        for (long after = 0; ; after += ROWS_IN_PART) {
            try (Cursor<Long, ContainerRow> cursor = reader.scan(ScmTables.CONTAINERS, null, after)) {
                if (!cursor.next()) {
                    break;
                }
                after = cursor.key() - 1;
                parts.add(after);
            }
        }
        parts.parallelStream().forEach(after -> load(reader, after));
    }

    /** Ids begin with 1. */
    private void load(Reader reader, long startAfter) {
        try (Cursor<Long, ContainerRow> cursor = reader.scan(ScmTables.CONTAINERS, null, startAfter)) {
            while (cursor.next() && cursor.key() <= startAfter + ROWS_IN_PART) {
                put(cursor.key(), cursor.value());
            }
        }
    }

    void refresh(Reader reader, long id) {
        reader.get(ScmTables.CONTAINERS, id).ifPresent(row -> put(id, row));
    }

    private void put(long id, ContainerRow row) {
        byte[] encoded = CODEC.encode(row);
        rows.update(id, before -> encoded);
        index(id, row);
    }

    private void index(long id, ContainerRow row) {
        ContainerState state = row.getState();
        boolean closing = state == ContainerState.CONTAINER_CLOSING;
        boolean quasiClosed = state == ContainerState.CONTAINER_QUASI_CLOSED;
        if (closing || state == ContainerState.CONTAINER_OPEN) {
            pipelines.put(id, row.getPipelineId());
            writable.computeIfAbsent(row.getPipelineId(), key -> ConcurrentHashMap.newKeySet())
                    .add(id);
        } else {
            // The row has no pipeline id any more.
            String pipeline = pipelines.remove(id);
            if (pipeline != null) {
                writable.computeIfPresent(pipeline, (key, ids) -> {
                    ids.remove(id);
                    return ids;
                });
            }
        }
        if (closing || quasiClosed) {
            inTransition.add(id);
        } else {
            inTransition.remove(id);
        }
        boolean isFilled = !row.getSuppressed()
                && (quasiClosed || (state == ContainerState.CONTAINER_CLOSED && row.getKeyCount() > 0));
        filled.update(id, key -> isFilled);
        if (Schemes.isStriped(row.getReplication())) {
            striped.update(id, key -> isFilled);
        }
        if (row.getReplication().getFactor() == 1) {
            single.update(id, key -> isFilled);
        }
        deleted.update(id, key -> state == ContainerState.CONTAINER_DELETED);
        boolean exists = state != ContainerState.CONTAINER_DELETING && state != ContainerState.CONTAINER_DELETED;
        byScheme.computeIfAbsent(row.getReplication(), scheme -> new ContainerIds())
                .update(id, key -> exists);
    }
}
