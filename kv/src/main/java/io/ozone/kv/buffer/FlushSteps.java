package io.ozone.kv.buffer;

import org.rocksdb.RocksDBException;

/**
 * Hook that the background threads of a {@link ReplicatedStore} call at each step, so that tests can pause them or
 * make them fail.
 */
interface FlushSteps {
    enum Step {
        /** A buffer has become the flushing one; RocksDB has none of its rows. */
        SWAPPED,
        /** The batch is complete but not written. */
        ENCODED,
        /** RocksDB has the batch in its memtables; readers still use the buffer. */
        WRITTEN,
        /** The buffer is dropped. */
        RETIRED,
        /** RocksDB's memtables are about to be flushed. */
        FLUSHING,
        /** The memtables are flushed; {@link ReplicatedStore#durable} does not report it yet. */
        FLUSHED
    }

    FlushSteps NONE = step -> {};

    void at(Step step) throws RocksDBException, InterruptedException;
}
