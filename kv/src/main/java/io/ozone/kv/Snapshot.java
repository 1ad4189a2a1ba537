package io.ozone.kv;

/**
 * A consistent view of all tables at one moment. Thread-safe. It keeps old versions of rows in memory, so close it
 * soon.
 */
public interface Snapshot extends Reader, AutoCloseable {
    /** The last log entry whose effects the snapshot contains. */
    Applied applied();

    /**
     * Keeps this snapshot's reads from filling the block cache, where a long scan would evict the rows that clients
     * use. Call it before the first read.
     *
     * @return this snapshot
     */
    default Snapshot withoutCaching() {
        return this;
    }

    @Override
    void close();
}
