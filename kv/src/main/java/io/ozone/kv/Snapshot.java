package io.ozone.kv;

/**
 * A consistent view of all tables at one moment. Thread-safe. It keeps old versions of rows in memory, so close it
 * soon.
 */
public interface Snapshot extends Reader, AutoCloseable {
    /** The last log entry whose effects the snapshot contains. */
    Applied applied();

    @Override
    void close();
}
