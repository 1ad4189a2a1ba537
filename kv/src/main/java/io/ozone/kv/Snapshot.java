package io.ozone.kv;

/**
 * A consistent view of all tables at one moment. Thread-safe. It keeps old versions of rows in memory, so close it
 * soon.
 */
public interface Snapshot extends Reader, AutoCloseable {
    /** The last log entry whose effects the snapshot contains; {@link Applied#NONE} for a plain {@code Store}. */
    Applied applied();

    @Override
    void close();
}
