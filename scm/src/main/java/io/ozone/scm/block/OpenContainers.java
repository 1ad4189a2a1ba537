package io.ozone.scm.block;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.scm.state.BlockSpace;
import io.ozone.scm.state.Sequences;
import io.ozone.wire.ContainerState;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.PipelineRow;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;

/**
 * The open containers of each pipeline and owner, used in turn. The first is created by the caller that needs it;
 * {@link #fill} creates the others in the background, up to the configured number.
 */
public final class OpenContainers {
    private static final int MOST_TO_WANTED = 3;

    private record Slot(String pipelineId, String owner) {}

    private final BlockSpace space;
    private final SequenceIds ids;
    private final ToIntFunction<PipelineRow> wanted;
    private final Runnable fillSoon;
    private final Map<Slot, Ring> rings = new ConcurrentHashMap<>();

    /**
     * @param wanted number of open containers for each owner in each pipeline
     * @param fillSoon triggers {@link #fill} in the background
     */
    public OpenContainers(BlockSpace space, SequenceIds ids, ToIntFunction<PipelineRow> wanted, Runnable fillSoon) {
        this.space = space;
        this.ids = ids;
        this.wanted = wanted;
        this.fillSoon = fillSoon;
    }

    /** The next open container that is not excluded; empty when the pipeline takes no new container. */
    OptionalLong next(String pipelineId, String owner, Set<Long> excluded) {
        Ring ring = rings.computeIfAbsent(new Slot(pipelineId, owner), this::known);
        OptionalLong found = ring.next(excluded);
        if (found.isPresent()) {
            return found;
        }
        synchronized (ring) {
            found = ring.next(excluded);
            // A limit, because each request that excludes all containers would create another one.
            boolean enough = ring.ids.size() >= MOST_TO_WANTED * wanted(pipelineId);
            return found.isPresent() || enough ? found : create(new Slot(pipelineId, owner), ring);
        }
    }

    /** Creates missing containers, and forgets removed pipelines. */
    public void fill() {
        rings.forEach((slot, ring) -> {
            if (space.pipeline(slot.pipelineId).isEmpty()) {
                rings.remove(slot);
                return;
            }
            synchronized (ring) {
                ring.dropClosed();
                boolean taken = true;
                while (taken && ring.ids.size() < wanted(slot.pipelineId)) {
                    taken = create(slot, ring).isPresent();
                }
            }
        });
    }

    public void clear() {
        rings.clear();
    }

    private OptionalLong create(Slot slot, Ring ring) {
        long id = ids.take(Sequences.CONTAINER_ID, 1);
        try {
            space.createContainer(ContainerRow.newBuilder()
                    .setId(id)
                    .setPipelineId(slot.pipelineId)
                    .setOwner(slot.owner)
                    .build());
        } catch (OzoneException e) {
            if (e.code() == ErrorCode.INVALID_STATE) {
                // The pipeline was closed since it was chosen.
                return OptionalLong.empty();
            }
            throw e;
        }
        ring.ids.add(id);
        if (ring.ids.size() < wanted(slot.pipelineId)) {
            fillSoon.run();
        }
        return OptionalLong.of(id);
    }

    private int wanted(String pipelineId) {
        return space.pipeline(pipelineId).map(wanted::applyAsInt).orElse(1);
    }

    private Ring known(Slot slot) {
        List<Long> open = space.containersOf(slot.pipelineId).stream()
                .filter(id -> space.container(id)
                        .filter(row -> row.getOwner().equals(slot.owner))
                        .isPresent())
                .filter(this::isOpen)
                .sorted()
                .toList();
        return new Ring(open);
    }

    private boolean isOpen(long id) {
        return space.hasState(id, ContainerState.CONTAINER_OPEN);
    }

    /** Containers are added under the ring's lock; reading needs no lock. */
    private final class Ring {
        final CopyOnWriteArrayList<Long> ids;
        final AtomicInteger turn = new AtomicInteger();

        Ring(List<Long> open) {
            this.ids = new CopyOnWriteArrayList<>(open);
        }

        OptionalLong next(Set<Long> excluded) {
            Object[] now = ids.toArray();
            for (int i = 0; i < now.length; i++) {
                long id = (Long) now[Math.floorMod(turn.getAndIncrement(), now.length)];
                if (!isOpen(id)) {
                    ids.remove((Long) id);
                    fillSoon.run();
                } else if (!excluded.contains(id)) {
                    return OptionalLong.of(id);
                }
            }
            return OptionalLong.empty();
        }

        void dropClosed() {
            ids.removeIf(id -> !isOpen(id));
        }
    }
}
