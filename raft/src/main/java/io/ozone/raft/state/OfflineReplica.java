package io.ozone.raft.state;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.ozone.common.raftlog.RaftLogFiles;
import io.ozone.common.storage.PrivateDirectories;
import io.ozone.kv.Applied;
import io.ozone.kv.Schema;
import io.ozone.kv.Tx;
import io.ozone.kv.buffer.ReplicatedStore;
import io.ozone.kv.buffer.ReplicatedStoreOptions;
import io.ozone.raft.storage.MemberMark;
import io.ozone.raft.storage.StoreFiles;
import io.ozone.wire.raft.CommittedEntry;
import io.ozone.wire.raft.Epoch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.UUID;
import java.util.function.Consumer;

/** A store outside of any group, to which the entries of a backup are applied. It can then found a new group. */
public final class OfflineReplica<C extends MessageLite, R extends MessageLite> implements AutoCloseable {
    private static final long ORIGIN_MILLIS =
            Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
    /** More than a group applies on average. OM multiplies an index by 65,536, which then fits until 2095. */
    private static final long ENTRIES_PER_MILLI = 64;
    /** For a clock that is behind: more than a backup has missed. */
    private static final long INDEX_MARGIN = 1L << 30;

    private static final long TERM_MARGIN = 1L << 20;
    private static final String VOTE_FILE = "raft-meta";

    private final Replica<C, R, ReplicatedStore> replica;
    private final ReplicatedStore store;

    public OfflineReplica(
            Path directory, Parser<C> commands, Parser<R> replies, ReplicatedState<C, R> state, Schema schema) {
        replica = new Replica<>(commands, replies, state, Epochs.addTo(schema));
        store = ReplicatedStore.open(directory, replica.schema(), ReplicatedStoreOptions.defaults());
        try {
            replica.use(store);
        } catch (RuntimeException e) {
            store.abandon();
            throw e;
        }
    }

    public ReplicatedStore store() {
        return store;
    }

    public int version() {
        return replica.version();
    }

    public long lastNumber() {
        return replica.lastNumber();
    }

    /** The stamp of the latest applied command, or an earlier time. */
    public long lastTimeMillis() {
        return replica.lastTimeMillis();
    }

    public Epoch epoch() {
        return Epochs.current(store.reader());
    }

    public void apply(CommittedEntry entry) {
        replica.apply(entry);
    }

    /**
     * Skips to a term and an index that no other history of the group has reached. Indexes name versions, uploads and
     * directories, so they must not get a second meaning. The term lets datanodes tell a restored SCM from a deposed
     * one.
     *
     * @param highest the highest term and command number that are known to be used
     */
    public void leap(Applied highest, long nowMillis) {
        long elapsed = nowMillis - ORIGIN_MILLIS;
        replica.leapTo(new Applied(
                elapsed > highest.term() ? elapsed : highest.term() + TERM_MARGIN,
                elapsed * ENTRIES_PER_MILLI > highest.index()
                        ? elapsed * ENTRIES_PER_MILLI
                        : highest.index() + INDEX_MARGIN));
    }

    /** Applies a command that is in no log. Only for a store that founds a new group. */
    public R submit(long timeMillis, C command) {
        return replica.apply(next(), new CallId(CallId.NODE, 0, 0), timeMillis, command);
    }

    /** As {@link #submit}, for rows that no command writes. */
    public void write(Consumer<Tx> change) {
        Tx tx = store.begin();
        change.accept(tx);
        store.commit(tx, next());
    }

    private Applied next() {
        return new Applied(store.applied().term(), store.applied().index() + 1);
    }

    /** Flushes the store, and prepares an empty log that continues it. */
    public void found(Path raftDirectory, UUID group) throws IOException {
        Applied end = store.flush();
        Path current = raftDirectory.resolve(group.toString()).resolve("current");
        PrivateDirectories.createMissing(current);
        // Without a stored term, Ratis would append entries of term 1 to the store's.
        StoreFiles.sync(Files.write(current.resolve(VOTE_FILE), firstVote(end)));
        for (Path directory = current;
                directory != null && directory.startsWith(raftDirectory);
                directory = directory.getParent()) {
            StoreFiles.sync(directory);
        }
        MemberMark.in(raftDirectory).create();
    }

    /**
     * Whether a store is as {@link #found} has left it. A received snapshot also leaves rows without a log. The file of
     * votes tells them apart until the first election replaces it, so this method keeps its answer in a mark.
     */
    public static boolean isAtOrigin(Path logDirectory, Applied store) throws IOException {
        Path mark = logDirectory.resolve("restored-at-" + store.index());
        Path vote = logDirectory.resolve("current").resolve(VOTE_FILE);
        if (Files.exists(vote) && Arrays.equals(Files.readAllBytes(vote), firstVote(store))) {
            RaftLogFiles.replace(mark, new byte[0]);
        }
        return Files.exists(mark);
    }

    /** Every later file of votes begins with a comment, as {@code Properties.store} writes it. */
    private static byte[] firstVote(Applied store) {
        return ("term=" + store.term() + "\nvotedFor=\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Discards what {@link #found} has not flushed. */
    @Override
    public void close() {
        store.abandon();
    }
}
