package io.ozone.benchmarks.scm;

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
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Applies SCM's commands to a store on disk, on the caller's thread. */
final class StoreLog implements ScmLog, AutoCloseable {
    private final ScmStateMachine machine = new ScmStateMachine();
    private final ReplicatedStore store;

    StoreLog(Path directory) {
        store = ReplicatedStore.open(directory, ScmTables.SCHEMA, ReplicatedStoreOptions.writeThrough());
    }

    @Override
    public synchronized CompletableFuture<ScmReply> submit(ScmCommand command) {
        Applied next = next();
        Tx tx = store.begin();
        ScmReply reply = machine.apply(tx, new Stamp(next.index(), System.currentTimeMillis()), command);
        if (machine.failed(reply)) {
            store.advance(next);
        } else {
            store.commit(tx, next);
        }
        return CompletableFuture.completedFuture(reply);
    }

    /** Writes rows that no command makes at once. */
    synchronized void write(Consumer<Tx> rows) {
        Tx tx = store.begin();
        rows.accept(tx);
        store.commit(tx, next());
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
    public void close() {
        store.close();
    }

    private Applied next() {
        return new Applied(1, Math.max(0, store.applied().index()) + 1);
    }
}
