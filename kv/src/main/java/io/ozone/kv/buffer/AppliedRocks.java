package io.ozone.kv.buffer;

import io.ozone.kv.Applied;
import io.ozone.kv.Codec;
import io.ozone.kv.Table;
import io.ozone.kv.buffer.FlushSteps.Step;
import io.ozone.kv.rocks.Batch;
import io.ozone.kv.rocks.Family;
import io.ozone.kv.rocks.Pin;
import io.ozone.kv.rocks.Rocks;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.rocksdb.RocksDBException;

/**
 * A RocksDB in which every batch also writes the log position of its rows, so that the store always records which
 * entry comes next. It has two positions: written (in RocksDB's memtables) and durable (on stable storage).
 */
final class AppliedRocks {
    static final Table<String, String> POSITION = new Table<>("transactionInfoTable", Codec.TEXT, Codec.TEXT);
    static final String POSITION_KEY = "#TRANSACTIONINFO";

    private final Rocks rocks;
    private final Family positions;
    private final FlushSteps steps;
    /** Held while a batch is written, so that a checkpoint contains complete batches. */
    private final ReentrantLock writing = new ReentrantLock();
    /** Held while RocksDB flushes its memtables. */
    private final ReentrantLock flushing = new ReentrantLock();

    private volatile Applied written;
    private volatile Applied durable;
    private final AtomicLong unflushedBytes = new AtomicLong();

    AppliedRocks(Rocks rocks, FlushSteps steps) {
        this.rocks = rocks;
        this.steps = steps;
        this.positions = rocks.family(POSITION);
        this.written = position(null);
        this.durable = written;
    }

    /** @param pin null = latest */
    Applied position(Pin pin) {
        byte[] row = rocks.get(positions, POSITION_KEY.getBytes(StandardCharsets.UTF_8), pin);
        return row == null ? Applied.NONE : Applied.parse(new String(row, StandardCharsets.UTF_8));
    }

    Applied written() {
        return written;
    }

    Applied durable() {
        return durable;
    }

    /** Bytes written since the last {@link #flush}. */
    long unflushedBytes() {
        return unflushedBytes.get();
    }

    /** Adds the position to the batch. */
    void addPosition(Batch batch, Applied at) {
        batch.put(
                positions,
                POSITION_KEY.getBytes(StandardCharsets.UTF_8),
                at.toText().getBytes(StandardCharsets.UTF_8));
    }

    /** @param batch must contain the position {@code at} */
    void write(Batch batch, Applied at) throws RocksDBException {
        writing.lock();
        try {
            rocks.write(batch);
            written = at;
            unflushedBytes.addAndGet(batch.bytes());
        } finally {
            writing.unlock();
        }
    }

    /** Brings everything written before the call to stable storage. */
    Applied flush() throws RocksDBException, InterruptedException {
        flushing.lock();
        try {
            Applied target = written;
            if (!target.equals(durable)) {
                long bytes = unflushedBytes.get();
                steps.at(Step.FLUSHING);
                rocks.flush();
                steps.at(Step.FLUSHED);
                durable = target;
                unflushedBytes.addAndGet(-bytes);
            }
            return durable;
        } finally {
            flushing.unlock();
        }
    }

    Applied checkpoint(Path target) {
        writing.lock();
        try {
            rocks.checkpoint(target);
            return written;
        } finally {
            writing.unlock();
        }
    }
}
