package io.ozone.scm.background;

import io.ozone.wire.scm.DeletedBlocksTx;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * An unconfirmed deletion transaction in memory. The ids of its blocks stay in the store, and are read when it is sent.
 */
final class Deletion {
    /** A deletion only moves on, to the next stage or the last. */
    enum Stage {
        /** Not sent yet. */
        QUEUED,
        /** Sent lately to datanodes that have not confirmed it. */
        SENT,
        /** Waits for something else than a datanode that works. */
        PARKED;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    final long id;
    final long containerId;
    /** The container's transaction before this one; 0 = it is complete. */
    final long previous;

    final long createdMillis;
    final long blocks;
    final long bytes;
    final Set<String> done = new HashSet<>(4);
    final Map<String, Long> sentNanos = new HashMap<>(4);
    Stage stage = Stage.QUEUED;
    long sentFirstNanos;

    Deletion(DeletedBlocksTx row, long previous) {
        this.id = row.getId();
        this.containerId = row.getContainerId();
        this.previous = previous;
        this.createdMillis = row.getCreatedMillis();
        this.blocks = row.getLocalIdsCount();
        this.bytes = row.getBytes();
    }
}
