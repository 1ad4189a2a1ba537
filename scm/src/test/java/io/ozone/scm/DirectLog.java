package io.ozone.scm;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Applied;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.kv.buffer.ReplicatedStore;
import io.ozone.kv.buffer.ReplicatedStoreOptions;
import io.ozone.raft.state.Stamp;
import io.ozone.scm.command.ScmStateMachine;
import io.ozone.scm.state.ScmLog;
import io.ozone.scm.state.ScmTables;
import io.ozone.wire.scm.ScmCommand;
import io.ozone.wire.scm.ScmReply;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A log in memory on top of a real store. Commands are applied on the caller's thread, and again after a kill. */
public final class DirectLog implements ScmLog, AutoCloseable {
    private static final int MAX_ENTRY_BYTES = (4 << 20) - 1024;

    private record Entry(ScmCommand command, long timeMillis) {}

    private final ScmStateMachine machine = new ScmStateMachine();
    private final List<Entry> entries = new ArrayList<>();
    private Path directory;
    private final Clock clock;
    private ReplicatedStore store;

    volatile int version = ClusterVersion.LATEST;

    public DirectLog(Path directory, Clock clock) {
        this.directory = directory;
        this.clock = clock;
        open();
    }

    @Override
    public synchronized CompletableFuture<ScmReply> submit(ScmCommand command) {
        if (command.getSerializedSize() > MAX_ENTRY_BYTES) {
            return CompletableFuture.failedFuture(ErrorCode.ENTITY_TOO_LARGE.failure("as of the Raft log"));
        }
        entries.add(new Entry(command, clock.millis()));
        return CompletableFuture.completedFuture(apply(entries.size()));
    }

    @Override
    public Reader reader() {
        return store.reader();
    }

    @Override
    public long term() {
        return 1;
    }

    @Override
    public int version() {
        return version;
    }

    /** Drops what the store has not flushed, reopens it and applies the rest of the log. */
    void killAndReopen() {
        store.abandon();
        open();
    }

    /** The number of entries, which stands for a backup. */
    int backup() {
        return entries.size();
    }

    /** Forgets the entries after a backup, and makes a new store from the others. */
    void restore(int backup) {
        store.abandon();
        entries.subList(backup, entries.size()).clear();
        directory = directory.resolveSibling(directory.getFileName() + "-restored");
        open();
    }

    @Override
    public void close() {
        store.abandon();
    }

    private void open() {
        store = ReplicatedStore.open(directory, ScmTables.SCHEMA, ReplicatedStoreOptions.writeThrough());
        for (long index = Math.max(0, store.applied().index()) + 1; index <= entries.size(); index++) {
            apply(index);
        }
    }

    private ScmReply apply(long index) {
        Entry entry = entries.get((int) index - 1);
        Tx tx = store.begin();
        ScmReply reply = machine.apply(tx, new Stamp(index, entry.timeMillis()), entry.command());
        if (machine.failed(reply)) {
            store.advance(new Applied(1, index));
        } else {
            store.commit(tx, new Applied(1, index));
        }
        return reply;
    }
}
