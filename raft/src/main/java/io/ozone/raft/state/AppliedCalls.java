package io.ozone.raft.state;

import io.ozone.kv.Codec;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The applied calls whose replies {@link ReplyCache} no longer has, as one bit each.
 *
 * <p>A client numbers its calls consecutively, so one row covers 64 calls. The record is exact. A highest call id for
 * each client would also refuse first attempts, because the calls of a client's threads arrive in any order.
 *
 * <p>Rows are grouped in periods of {@link #PERIOD} commands, and the rows of the last two periods are kept. So a
 * call is remembered for at least 28 minutes at 10,000 commands a second, while clients retry for two minutes.
 *
 * <p>Only the leader's decision to accept a call depends on these rows. Applying an entry must not, because a member
 * that ran a release before 0.3 lacks some of them.
 */
final class AppliedCalls {
    static final long PERIOD = 1 << 24;

    /** Key: period, client id, call id divided by 64. Value: a bit for each of these 64 calls. */
    static final Table<byte[], Long> TABLE = new Table<>("appliedCallTable", Codec.BYTES, Codec.LONG);

    private static final int PURGE_EVERY = 256;

    /** Each command adds at most two rows, so the purge is faster than the growth. */
    private static final int PURGED_ROWS = 4 * PURGE_EVERY;

    /** The last deleted row, so that a scan need not pass over deleted rows; null = none since the store was opened. */
    private byte[] purged;

    /** Called when the store was replaced. */
    void reset() {
        purged = null;
    }

    /** @param index number of the next command that the store applies */
    static boolean contains(Reader reader, long index, CallId call) {
        long period = index / PERIOD;
        return contains(reader, row(period, call), call)
                || (period > 0 && contains(reader, row(period - 1, call), call));
    }

    private static boolean contains(Reader reader, byte[] row, CallId call) {
        return (reader.get(TABLE, row).orElse(0L) & bit(call)) != 0;
    }

    /** @param index number of the command that is being applied */
    static void add(Tx tx, long index, CallId call) {
        byte[] row = row(index / PERIOD, call);
        tx.put(TABLE, row, tx.get(TABLE, row).orElse(0L) | bit(call));
    }

    /** Deletes some rows of expired periods. The transaction must be committed. */
    void purge(Tx tx, long index) {
        long oldestKept = index / PERIOD - 1;
        if (oldestKept <= 0 || index % PURGE_EVERY != 0) {
            return;
        }
        List<byte[]> expired = new ArrayList<>();
        try (Cursor<byte[], Long> rows = tx.scan(TABLE, null, purged)) {
            while (expired.size() < PURGED_ROWS
                    && rows.next()
                    && ByteBuffer.wrap(rows.key()).getLong() < oldestKept) {
                expired.add(rows.key());
            }
        }
        for (byte[] row : expired) {
            tx.delete(TABLE, row);
            purged = row;
        }
    }

    private static byte[] row(long period, CallId call) {
        return ByteBuffer.allocate(4 * Long.BYTES)
                .putLong(period)
                .putLong(call.clientHigh())
                .putLong(call.clientLow())
                .putLong(Math.floorDiv(call.call(), Long.SIZE))
                .array();
    }

    private static long bit(CallId call) {
        return 1L << Math.floorMod(call.call(), Long.SIZE);
    }
}
