package io.ozone.raft.state;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.version.ClusterVersion;
import io.ozone.common.version.Since;
import io.ozone.kv.Applied;
import io.ozone.kv.AppliedStore;
import io.ozone.kv.Codec;
import io.ozone.kv.Reader;
import io.ozone.kv.Schema;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.wire.raft.CommittedEntry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * Applies committed entries, in log order, to rows, and computes the replies. Independent of Ratis, so that a
 * simulation can drive it.
 *
 * <p><b>Invariants.</b> The rows are a function of the entries up to {@link AppliedStore#applied()}, the same on
 * every replica. An entry's rows, its reply and its index become visible together or not at all. An entry is applied
 * once. A call is applied once even when it is in the log twice, which happens when a client repeats it at a new
 * leader and the old leader's entry survives. The second entry then gets the first one's reply, also when that is an
 * error, because the client may have received it.
 *
 * <p><b>Numbers.</b> An entry may have several commands, and equals those commands in sequence. Each has its own
 * number. Numbers are log indexes until the first such entry, and run ahead of the indexes from then on.
 *
 * <p><b>Threads.</b> One thread calls {@link #apply} and {@link #advance}. Any thread may call {@link #store}, {@link
 * #findReply} and {@link #lastTimeMillis}.
 *
 * @param <S> type of the store with the rows
 */
public final class Replica<C extends MessageLite, R extends MessageLite, S extends AppliedStore> {
    private static final Table<String, Long> VERSION = new Table<>("clusterVersionTable", Codec.TEXT, Codec.LONG);
    private static final String ACTIVE = "active";

    /** The last command's number minus the last entry's index. No row means 0. */
    private static final String OFFSET = "numberOffset";

    private final Parser<C> commands;
    private final ReplicatedState<C, R> state;
    private final Schema schema;
    private final ReplyCache<R> replyCache;
    private volatile S store;
    private volatile long lastTimeMillis;
    private volatile Offset offset = Offset.of(0);
    private int firstVersion = ClusterVersion.FIRST;
    private volatile int version = firstVersion;
    private IntConsumer beforeVersion = version -> {};

    /** The offset of numbers before an entry, and from that entry on. */
    private record Offset(long entry, long before, long after) {
        static Offset of(long value) {
            return new Offset(0, value, value);
        }
    }

    public Replica(Parser<C> commands, Parser<R> replies, ReplicatedState<C, R> state, Schema schema) {
        this.commands = commands;
        this.state = state;
        this.replyCache = new ReplyCache<>(replies);
        List<Table<?, ?>> tables = new ArrayList<>(schema.tables());
        tables.add(replyCache.table());
        tables.add(AppliedCalls.TABLE);
        tables.add(VERSION);
        this.schema = new Schema(schema.name(), tables);
    }

    /** The service's tables and the tables of applied calls. */
    public Schema schema() {
        return schema;
    }

    /** For a simulated group, which no earlier release has run. Call it before {@link #use}. */
    public Replica<C, R, S> foundedAt(int first) {
        firstVersion = first;
        return this;
    }

    /** @param listener is told a cluster version before the store gets data of that version */
    public void beforeVersion(IntConsumer listener) {
        beforeVersion = listener;
    }

    /** Prepares for the rows of another store, and returns their cluster version. */
    public int admit(Reader rows) {
        return admit(rows.get(VERSION, ACTIVE).map(Math::toIntExact).orElse(firstVersion));
    }

    private int admit(int next) {
        ClusterVersion.requireSupported("The " + schema.name() + " group", next);
        beforeVersion.accept(next);
        return next;
    }

    public int version() {
        return version;
    }

    public boolean setsVersion(C command) {
        return state.versionSetBy(command) > 0;
    }

    /** Sets the store: the first one, or one that an installed snapshot brought. */
    public void use(S opened) {
        version = admit(opened.reader());
        lastTimeMillis = Math.max(lastTimeMillis, replyCache.load(opened.reader()));
        offset = Offset.of(opened.reader().get(VERSION, OFFSET).orElse(0L));
        store = opened;
    }

    public S store() {
        return store;
    }

    /** The number of the last command, or entry without one, that readers see. */
    public long lastNumber() {
        while (true) {
            Offset known = offset;
            long index = store.applied().index();
            if (known.equals(offset)) {
                return index + (index < known.entry() ? known.before() : known.after());
            }
        }
    }

    /** Continues at a position whose index is above all numbers so far, with numbers that equal the indexes. */
    public void leapTo(Applied at) {
        Tx tx = store.begin();
        tx.delete(VERSION, OFFSET);
        store.commit(tx, at);
        offset = Offset.of(0);
    }

    public boolean isBulky(C command) {
        return state.isBulky(command);
    }

    /** Not at the first version, whose release can't read them. */
    public boolean takesBatches() {
        return state.takesBatches() && version > ClusterVersion.FIRST;
    }

    /** The time of the latest applied stamp; 0 = none known. */
    public long lastTimeMillis() {
        return lastTimeMillis;
    }

    /**
     * The first reply to a call. A leader asks before it appends the call to the log.
     *
     * @return empty when the call was not applied
     * @throws io.ozone.common.error.OzoneException OUTCOME_UNKNOWN when the call was applied, but its reply is not kept
     */
    public Optional<R> findReply(CallId call) {
        AppliedStore current = store;
        Optional<R> reply = replyCache.find(current.reader(), call);
        if (reply.isPresent() || !AppliedCalls.contains(current.reader(), lastNumber() + 1, call)) {
            return reply;
        }
        reply = replyCache.findLong(call);
        if (reply.isEmpty()) {
            throw ErrorCode.OUTCOME_UNKNOWN.failure(
                    "An earlier attempt of call %d was processed, but its result is no longer known. This attempt"
                            + " changed nothing. Check whether the change took effect before you repeat it",
                    call.call());
        }
        return reply;
    }

    /** Applies an encoded log entry. */
    public List<R> apply(Applied at, CallId call, ByteBuffer entry) {
        long timeMillis = entry.getLong();
        return apply(at, timeMillis, parse(at.index(), call, ByteString.copyFrom(entry)));
    }

    /** Applies an entry from {@code LogFeedService}, and returns its commands. */
    public List<C> apply(CommittedEntry entry) {
        Applied at = new Applied(entry.getTerm(), entry.getIndex());
        if (entry.getCommand().isEmpty()) {
            advance(at);
            return List.of();
        }
        CallId call = CallId.read(entry.getClientId().asReadOnlyByteBuffer(), entry.getCallId());
        List<Submitted<C>> all = parse(at.index(), call, entry.getCommand());
        apply(at, entry.getTimeMillis(), all);
        return all.stream().map(Submitted::command).toList();
    }

    private List<Submitted<C>> parse(long index, CallId call, ByteString body) {
        try {
            return LogEntry.decode(body, call, commands);
        } catch (InvalidProtocolBufferException e) {
            throw ErrorCode.CORRUPT.failure("log entry %d holds no command: %s", index, e.getMessage());
        }
    }

    /** Applies a parsed command with the time of its stamp. */
    public R apply(Applied at, CallId call, long timeMillis, C command) {
        return apply(at, timeMillis, List.of(new Submitted<>(call, command))).get(0);
    }

    /** Applies the commands of one entry, which has no call twice, and returns their replies. */
    public List<R> apply(Applied at, long timeMillis, List<Submitted<C>> entry) {
        AppliedStore current = store;
        if (at.index() <= current.applied().index()) {
            return entry.stream()
                    .map(one -> replyCache
                            .find(current.reader(), one.call())
                            .orElseThrow(() -> ErrorCode.INTERNAL_ERROR.failure(
                                    "log entry %d was applied before this start and its reply is no longer cached",
                                    at.index())))
                    .toList();
        }

        EntryRows rows = new EntryRows(current);
        List<R> replies = new ArrayList<>(entry.size());
        Map<Long, CallId> slots = new HashMap<>();
        int active = version;
        long latestMillis = lastTimeMillis;
        for (Submitted<C> one : entry) {
            R reply = replyCache.find(current.reader(), one.call()).orElse(null);
            if (reply == null) {
                long number = at.index() + offset.after() + replies.size();
                reply = run(rows, new Stamp(number, timeMillis, active), one.command());
                replyCache
                        .write(rows, number, new CachedReply<>(one.call(), timeMillis, reply))
                        .ifPresent(slot -> slots.put(slot, one.call()));
                active = Math.max(active, state.versionSetBy(one.command()));
                latestMillis = Math.max(latestMillis, timeMillis);
            }
            replies.add(reply);
        }

        if (entry.size() > 1) {
            offset = new Offset(at.index(), offset.after(), offset.after() + entry.size() - 1);
            rows.put(VERSION, OFFSET, offset.after());
        }
        rows.commit(at);
        version = active;
        slots.forEach(replyCache::remember);
        lastTimeMillis = latestMillis;
        return replies;
    }

    private R run(EntryRows rows, Stamp stamp, C command) {
        rows.beginCommand();
        // A leader of an earlier release passes fields that it does not know into the log, and ignores them.
        R reply = state.apply(rows, stamp, Since.strip(command, stamp.version()));
        if (state.versionSetBy(command) > stamp.version()) {
            rows.put(VERSION, ACTIVE, (long) admit(state.versionSetBy(command)));
        }
        if (state.failed(reply)) {
            rows.undoCommand();
        }
        return reply;
    }

    /** Advances the position for a log entry without a command. */
    public void advance(Applied at) {
        if (at.index() > store.applied().index()) {
            store.advance(at);
        }
    }
}
