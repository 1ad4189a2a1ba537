package io.ozone.kv.buffer;

import io.ozone.kv.Applied;
import io.ozone.kv.Codec;
import io.ozone.kv.Table;
import io.ozone.kv.buffer.FlushSteps.Step;
import io.ozone.kv.rocks.Batch;
import io.ozone.kv.rocks.Family;
import io.ozone.kv.rocks.Pin;
import io.ozone.kv.rocks.Rocks;
import io.ozone.kv.rocks.RocksOpening;
import io.ozone.kv.rocks.StoreOptions;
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
        return position(rocks, pin);
    }

    private static Applied position(Rocks rocks, Pin pin) {
        byte[] row = rocks.get(rocks.family(POSITION), POSITION_KEY.getBytes(StandardCharsets.UTF_8), pin);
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
        rocks.write(batch);
        written = at;
        unflushedBytes.addAndGet(batch.bytes());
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

    /** Batches are written meanwhile, so only the copy itself can tell its position. */
    Applied checkpoint(Path target, StoreOptions options) {
        rocks.copyFlushed(target);
        Rocks copy = RocksOpening.openTableOfCopy(target, POSITION, options);
        try {
            return position(copy, null);
        } finally {
            copy.close();
        }
    }
}
