package io.ozone.raft.state;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.ozone.kv.Codec;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Replies of the latest commands, kept as replicated rows. A repeated call gets its first reply after any crash, on
 * any peer.
 *
 * <p>Ratis' retry cache is in memory only and bounded by time alone. A restarted peer would apply a repeated command
 * again, and at ten thousand commands a second a minute of replies takes half a gigabyte. So Ratis keeps replies for
 * seconds, and this table keeps the rest: a ring of {@link #WINDOW} rows with the slot chosen by command number.
 *
 * <p>A reply is written in the transaction of its command, so it exists exactly when the command's rows do, on every
 * replica and in every snapshot. A failed command leaves only this row. Its client has received the error, so a late
 * repetition must not be applied.
 *
 * <p>A call whose reply leaves the ring, or is too long for it, is recorded in {@link AppliedCalls} in the same
 * transaction.
 *
 * <p>Besides {@link LongReplies}, memory holds only the slot of each call; the reply is read from its row when a call
 * is repeated, which is rare. One thread writes; any thread may call {@link #find}.
 */
final class ReplyCache<R extends MessageLite> {
    static final int WINDOW = 16_384;
    /** Longer replies, such as those of batch deletes, are kept only in memory, so that the ring stays small. */
    private static final int MAX_REPLY_BYTES = 16 << 10;

    private final Table<Long, CachedReply<R>> table;
    private final Map<CallId, Long> slots = new ConcurrentHashMap<>();
    private final CallId[] ring = new CallId[WINDOW];
    private final AppliedCalls withoutReply = new AppliedCalls();
    private final LongReplies<R> longReplies = new LongReplies<>();

    ReplyCache(Parser<R> replies) {
        table = new Table<>("answerTable", Codec.LONG, CachedReply.codec(replies));
    }

    Table<Long, CachedReply<R>> table() {
        return table;
    }

    /**
     * Loads the slots from a store that was just opened.
     *
     * @return time of the latest stamp among its replies, in milliseconds; 0 = none
     */
    long load(Reader reader) {
        slots.clear();
        withoutReply.reset();
        Arrays.fill(ring, null);
        long latestMillis = 0;
        try (Cursor<Long, CachedReply<R>> rows = reader.scan(table, null, null)) {
            while (rows.next()) {
                CachedReply<R> cached = rows.value();
                remember(rows.key(), cached.call());
                latestMillis = Math.max(latestMillis, cached.timeMillis());
            }
        }
        return latestMillis;
    }

    /** The reply to an applied call; empty when the call is unknown or older than the window. */
    Optional<R> find(Reader reader, CallId call) {
        Long slot = slots.get(call);
        if (slot == null) {
            return Optional.empty();
        }
        return reader.get(table, slot)
                .filter(cached -> cached.call().equals(call))
                .map(CachedReply::reply);
    }

    /** Only for a call that {@link AppliedCalls} has, because a long reply is added before its command commits. */
    Optional<R> findLong(CallId call) {
        return longReplies.find(call);
    }

    /**
     * Adds the reply to the command's transaction.
     *
     * @return the slot, for {@link #remember} after the commit
     */
    Optional<Long> write(Tx tx, long index, CachedReply<R> cached) {
        withoutReply.purge(tx, index);
        if (cached.call().ofNode()) {
            return Optional.empty();
        }
        if (cached.reply().getSerializedSize() > MAX_REPLY_BYTES) {
            AppliedCalls.add(tx, index, cached.call());
            longReplies.add(cached.call(), cached.reply());
            return Optional.empty();
        }
        long slot = index % WINDOW;
        CallId evicted = ring[(int) slot];
        if (evicted != null) {
            AppliedCalls.add(tx, index, evicted);
        }
        tx.put(table, slot, cached);
        return Optional.of(slot);
    }

    void remember(long slot, CallId call) {
        CallId evicted = ring[(int) slot];
        ring[(int) slot] = call;
        if (evicted != null) {
            slots.remove(evicted, slot);
        }
        slots.put(call, slot);
    }
}
