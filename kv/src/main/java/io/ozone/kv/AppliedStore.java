package io.ozone.kv;

/**
 * Rows that are the effect of a log's entries up to a position. Services use {@code ReplicatedStore}; a simulation
 * keeps its rows on the heap.
 */
public interface AppliedStore {
    /** The last entry that readers see. */
    Applied applied();

    /**
     * A reader of the latest rows. Each scan sees the state after one applied entry. For consistent reads of several
     * rows, use a snapshot.
     */
    Reader reader();

    /** A snapshot of all tables as of the last applied entry. */
    Snapshot snapshot();

    /** Begins the writes of one command. Only the writer thread may call it. */
    Tx begin();

    /**
     * Makes all rows of the transaction visible at once, as the effect of entry {@code at}. Only the writer thread
     * may call it.
     *
     * @param tx from {@link #begin}, not committed yet
     * @param at after the last applied entry
     */
    void commit(Tx tx, Applied at);

    /**
     * Advances the position for an entry without effect, and discards an uncommitted transaction. Only the writer
     * thread may call it.
     */
    void advance(Applied at);
}
