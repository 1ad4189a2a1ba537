package io.ozone.kv.buffer;

import java.util.function.LongSupplier;

/**
 * One row in a buffer: its versions, newest first, each with the index of the entry that wrote it. Only the writer
 * adds versions. Readers of the latest state use the newest one, readers of a snapshot the newest one up to their
 * index.
 */
final class Cell {
    /** Marks a deleted row. It hides the row in lower layers. */
    static final Object DELETED = new Object();

    private static final class Version {
        final long index;
        final Object value;
        /**
         * The writer sets this to null when no snapshot can need it. A concurrent reader finds its version in either
         * case.
         */
        volatile Version older;

        Version(long index, Object value, Version older) {
            this.index = index;
            this.value = value;
            this.older = older;
        }
    }

    private volatile Version newest;

    Cell(long index, Object value) {
        newest = new Version(index, value, null);
    }

    /** @param keepAll false = no snapshot is open, and only the version before this one can still be read */
    void add(long index, Object value, boolean keepAll) {
        Version before = newest;
        if (!keepAll) {
            before.older = null;
        }
        newest = new Version(index, value, before);
    }

    Object newest() {
        return newest.value;
    }

    /** The newest value, unless its entry is still being installed; null when that entry is the row's first. */
    Object published(LongSupplier appliedIndex) {
        Version version = newest;
        // Read before the index: the writer drops it only after it has published this version.
        Version older = version.older;
        if (version.index <= appliedIndex.getAsLong()) {
            return version.value;
        }
        return older == null ? null : older.value;
    }

    /** The value as of the index; null when the row was first written later. */
    Object at(long index) {
        Version version = newest;
        while (version != null && version.index > index) {
            version = version.older;
        }
        return version == null ? null : version.value;
    }
}
