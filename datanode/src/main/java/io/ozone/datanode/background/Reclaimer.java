package io.ozone.datanode.background;

import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.container.FreeSpace;
import io.ozone.datanode.pipeline.Pipelines;
import io.ozone.datanode.volume.DeletionPace;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.Cursor;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.ReclaimRow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the space of deleted blocks in the container files.
 *
 * <p>An extent is freed when no row names it, and the pipeline does not need the entry that wrote it ({@code
 * LogTies.reclaimableIndex}). Adjacent extents are freed as one range ({@link FreeSpace}). Freeing a range twice is
 * harmless, so an interrupted run is repeated.
 */
public final class Reclaimer {
    private static final Logger LOG = LoggerFactory.getLogger(Reclaimer.class);
    private static final int MAX_ROWS_AT_A_TIME = 20_000;

    /** Writes to a replica wait while one of its ranges is freed. */
    private static final int MAX_ROWS_OF_RANGE = 64;

    private final Clock clock = Clock.SYSTEM;
    private final Containers containers;
    private final Pipelines pipelines;
    private final int limit;

    /** @param limit most extents for each volume and run */
    public Reclaimer(Containers containers, Pipelines pipelines, int limit) {
        this.containers = containers;
        this.pipelines = pipelines;
        this.limit = limit;
    }

    /** Runs for different volumes may overlap. */
    public void run(Volume volume) {
        pipelines.observeMembers();
        DeletionPace pace = DeletionPace.on(volume, clock);
        Map<String, Long> held = reclaim(volume, Map.of(), pace);
        if (!held.isEmpty()) {
            // Extents that only wait for this member's snapshot are freed now: take the snapshot and run again.
            held.keySet().forEach(this::snapshot);
            reclaim(volume, held, pace);
        }
    }

    /** Ratis joins concurrent requests for the snapshot of a pipeline. One that fails holds up no other pipeline. */
    private void snapshot(String pipelineId) {
        try {
            pipelines.snapshot(pipelineId);
        } catch (IOException e) {
            LOG.warn("Pipeline {} keeps the space of its latest deletions: {}", pipelineId, e.getMessage());
        }
    }

    /** Returns the bytes that wait for each pipeline. */
    private Map<String, Long> reclaim(Volume volume, Map<String, Long> heldBefore, DeletionPace pace) {
        Map<String, Long> indexes = new HashMap<>();
        ToLongFunction<String> reclaimable = pipeline -> indexes.computeIfAbsent(
                pipeline, id -> pipelines.ties().reclaimableIndex(id, volume, heldBefore.getOrDefault(id, 0L)));
        Map<String, Long> held = new HashMap<>();
        try {
            if (!volume.isFailed()) {
                reclaim(volume, reclaimable, held, pace);
            }
        } catch (OzoneException e) {
            LOG.warn("Space on {} can't be freed now", volume, e);
        }
        return held;
    }

    private void reclaim(Volume volume, ToLongFunction<String> reclaimable, Map<String, Long> held, DeletionPace pace) {
        int done = 0;
        RowKey last = null;
        do {
            Page page = read(volume, last, reclaimable, held);
            done += free(volume, durable(volume, page.extents), limit - done, pace);
            last = page.last;
        } while (last != null && done < limit && !Thread.currentThread().isInterrupted());
    }

    private record FreeExtent(Container replica, ReclaimRow row) {
        boolean follows(FreeExtent other) {
            Extent before = other.row.getExtent();
            return replica.equals(other.replica)
                    && row.getExtent().getPosition() == before.getPosition() + before.getLength();
        }
    }

    /**
     * @param extents that can be freed now, in order of container and position
     * @param last the last row that was read; null = there are no more
     */
    private record Page(List<FreeExtent> extents, RowKey last) {}

    private Page read(Volume volume, RowKey after, ToLongFunction<String> reclaimable, Map<String, Long> held) {
        List<FreeExtent> extents = new ArrayList<>();
        RowKey last = null;
        try (Cursor<RowKey, ReclaimRow> rows = volume.store().scan(VolumeTables.RECLAIM, null, after)) {
            while (extents.size() < MAX_ROWS_AT_A_TIME) {
                if (!rows.next()) {
                    return new Page(extents, null);
                }
                last = rows.key();
                ReclaimRow row = rows.value();
                Optional<Container> found = containers.find(last.part(0)).filter(one -> one.volume() == volume);
                if (found.isEmpty()) {
                    FreeSpace.forgetOrphan(volume, last);
                    continue;
                }
                Container replica = found.get();
                long upTo = reclaimable.applyAsLong(row.getPipelineId());
                // A restart may replay the log of a replica that may reopen, or is still open after Raft has stopped.
                // That reads the extents of deleted blocks too.
                if (replica.isExported() || replica.mayReopen() || (replica.isOpen() && upTo == Long.MAX_VALUE)) {
                    continue;
                }
                if (row.getIndex() <= upTo) {
                    extents.add(new FreeExtent(replica, row));
                } else {
                    held.merge(row.getPipelineId(), row.getExtent().getLength(), Long::sum);
                }
            }
        }
        return new Page(extents, last);
    }

    /** The extents whose blocks no crash can bring back. A full disk fails the flush, and needs their space most. */
    private static List<FreeExtent> durable(Volume volume, List<FreeExtent> extents) {
        try {
            if (!extents.isEmpty()) {
                volume.store().flush();
            }
            return extents;
        } catch (OzoneException e) {
            LOG.warn("The latest deletions on {} keep their space for now: {}", volume, e.getMessage());
            return extents.stream()
                    .filter(extent -> FreeSpace.isDurable(extent.replica, extent.row))
                    .toList();
        }
    }

    /**
     * A container whose file can't be changed keeps its rows, and holds up no others.
     *
     * @return the number of deleted rows; rows that stay would use up the limit of every run
     */
    private int free(Volume volume, List<FreeExtent> extents, int max, DeletionPace pace) {
        int done = 0;
        long bytes = 0;
        int start = 0;
        Set<Long> reported = new HashSet<>();
        for (int i = 1; i <= extents.size() && done < max; i++) {
            FreeExtent last = extents.get(i - 1);
            if (i == extents.size()
                    || i - start == Math.min(MAX_ROWS_OF_RANGE, max - done)
                    || !extents.get(i).follows(last)) {
                long startNanos = clock.nanos();
                try {
                    List<ReclaimRow> rows = extents.subList(start, i).stream()
                            .map(FreeExtent::row)
                            .toList();
                    if (FreeSpace.reclaim(last.replica, rows)) {
                        done += rows.size();
                        bytes += rows.stream()
                                .mapToLong(row -> row.getExtent().getLength())
                                .sum();
                    }
                } catch (IOException e) {
                    if (reported.add(last.replica.id())) {
                        LOG.warn(
                                "Container {} keeps the space of deleted blocks: {}",
                                last.replica.id(),
                                e.getMessage());
                    }
                }
                start = i;
                pace.restAfterStep(startNanos);
            }
        }
        if (bytes > 0) {
            LOG.info("Freed {} bytes of {} deleted extents on {}", bytes, done, volume);
        }
        return done;
    }
}
