package io.ozone.raft;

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
import java.util.List;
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
 * <p><b>Threads.</b> One thread calls {@link #apply} and {@link #advance}. Any thread may call {@link #store}, {@link
 * #findReply} and {@link #lastTimeMillis}.
 *
 * @param <S> type of the store with the rows
 */
public final class Replica<C extends MessageLite, R extends MessageLite, S extends AppliedStore> {
    private static final Table<String, Long> VERSION = new Table<>("clusterVersionTable", Codec.TEXT, Codec.LONG);
    private static final String ACTIVE = "active";

    private final Parser<C> commands;
    private final ReplicatedState<C, R> state;
    private final Schema schema;
    private final ReplyCache<R> replyCache;
    private volatile S store;
    private volatile long lastTimeMillis;
    private int firstVersion = ClusterVersion.OLDEST;
    private volatile int version = firstVersion;
    private IntConsumer beforeVersion = version -> {};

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
    void beforeVersion(IntConsumer listener) {
        beforeVersion = listener;
    }

    /** Prepares for the rows of another store, and returns their cluster version. */
    int admit(Reader rows) {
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

    boolean setsVersion(C command) {
        return state.versionSetBy(command) > 0;
    }

    /** Sets the store: the first one, or one that an installed snapshot brought. */
    public void use(S opened) {
        version = admit(opened.reader());
        lastTimeMillis = Math.max(lastTimeMillis, replyCache.load(opened.reader()));
        store = opened;
    }

    public S store() {
        return store;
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
        if (reply.isPresent()
                || !AppliedCalls.contains(current.reader(), current.applied().index() + 1, call)) {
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
    R apply(Applied at, CallId call, ByteBuffer entry) {
        long timeMillis = entry.getLong();
        return apply(at, call, timeMillis, parse(at.index(), entry));
    }

    /**
     * Applies an entry from {@link LogFeedService}.
     *
     * @return its command; empty for an entry without one
     */
    public Optional<C> apply(CommittedEntry entry) {
        Applied at = new Applied(entry.getTerm(), entry.getIndex());
        Optional<C> command = commandOf(entry);
        command.ifPresentOrElse(
                found -> apply(
                        at,
                        CallId.read(entry.getClientId().asReadOnlyByteBuffer(), entry.getCallId()),
                        entry.getTimeMillis(),
                        found),
                () -> advance(at));
        return command;
    }

    private Optional<C> commandOf(CommittedEntry entry) {
        return entry.getCommand().isEmpty()
                ? Optional.empty()
                : Optional.of(parse(entry.getIndex(), entry.getCommand().asReadOnlyByteBuffer()));
    }

    private C parse(long index, ByteBuffer bytes) {
        try {
            return commands.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw ErrorCode.CORRUPT.failure("log entry %d holds no command: %s", index, e.getMessage());
        }
    }

    /** Applies a parsed command with the time of its stamp. */
    public R apply(Applied at, CallId call, long timeMillis, C command) {
        AppliedStore current = store;
        Optional<R> earlier = replyCache.find(current.reader(), call);
        if (at.index() <= current.applied().index()) {
            return earlier.orElseThrow(() -> ErrorCode.INTERNAL_ERROR.failure(
                    "log entry %d was applied before this start and its reply is no longer cached", at.index()));
        }
        if (earlier.isPresent()) {
            current.advance(at);
            return earlier.get();
        }
        Tx tx = current.begin();
        // A leader of an earlier release passes fields that it does not know into the log, and ignores them.
        R reply = state.apply(tx, new Stamp(at.index(), timeMillis, version), Since.strip(command, version));
        int next = Math.max(version, state.versionSetBy(command));
        if (next > version) {
            tx.put(VERSION, ACTIVE, (long) admit(next));
        }
        Tx kept = state.failed(reply) ? current.begin() : tx;
        Optional<Long> slot = replyCache.write(kept, at.index(), new CachedReply<>(call, timeMillis, reply));
        current.commit(kept, at);
        version = next;
        slot.ifPresent(number -> replyCache.remember(number, call));
        lastTimeMillis = Math.max(lastTimeMillis, timeMillis);
        return reply;
    }

    /** Advances the position for a log entry without a command. */
    public void advance(Applied at) {
        if (at.index() > store.applied().index()) {
            store.advance(at);
        }
    }
}
