package io.ozone.raft.state;

import io.ozone.kv.Applied;
import io.ozone.kv.AppliedStore;
import io.ozone.kv.Cursor;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The writes of one log entry. They are committed together, but those of a refused command are taken back. */
@NullMarked
final class EntryRows implements Tx {
    private final AppliedStore store;
    private final List<Consumer<Tx>> writes = new ArrayList<>();
    private Tx tx;
    private int beforeCommand;

    EntryRows(AppliedStore store) {
        this.store = store;
        this.tx = store.begin();
    }

    void beginCommand() {
        beforeCommand = writes.size();
    }

    /** Repeats the earlier commands' writes in a new transaction. Most refusals come before any write. */
    void undoCommand() {
        if (writes.size() > beforeCommand) {
            writes.subList(beforeCommand, writes.size()).clear();
            tx = store.begin();
            writes.forEach(write -> write.accept(tx));
        }
    }

    void commit(Applied at) {
        store.commit(tx, at);
    }

    @Override
    public <K, V> void put(Table<K, V> table, K key, V value) {
        write(rows -> rows.put(table, key, value));
    }

    @Override
    public <K, V> void delete(Table<K, V> table, K key) {
        write(rows -> rows.delete(table, key));
    }

    private void write(Consumer<Tx> write) {
        write.accept(tx);
        writes.add(write);
    }

    @Override
    public <K, V> Optional<V> get(Table<K, V> table, K key) {
        return tx.get(table, key);
    }

    @Override
    public <K, V> Cursor<K, V> scan(Table<K, V> table, @Nullable K prefix, @Nullable K startAfter) {
        return tx.scan(table, prefix, startAfter);
    }
}
