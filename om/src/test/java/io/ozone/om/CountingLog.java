package io.ozone.om;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Applied;
import io.ozone.kv.AppliedStore;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A leader's log that counts the work of a background task: its commands, and the rows that it reads in snapshots. */
@NullMarked
final class CountingLog extends HeldLog implements AppliedStore {
    final List<OmCommand> committed = new ArrayList<>();
    final Multiset<Table<?, ?>> read = HashMultiset.create();
    final Multiset<Table<?, ?>> readIntoCache = HashMultiset.create();
    Consumer<OmCommand> beforeCommit = _ -> {};

    /** Scans fail to decode the row of this name. */
    String damagedRow = "";

    ErrorCode damage = ErrorCode.CORRUPT;

    private final AppliedStore store;

    CountingLog(Replica replica) {
        super(replica, Runnable::run);
        store = replica.store();
    }

    @Override
    public CompletableFuture<OmReply> submit(OmCommand command) {
        beforeCommit.accept(command);
        committed.add(command);
        return super.submit(command);
    }

    @Override
    public AppliedStore store() {
        return this;
    }

    @Override
    public Snapshot snapshot() {
        return new CountedSnapshot(store.snapshot());
    }

    @Override
    public Applied applied() {
        return store.applied();
    }

    @Override
    public Reader reader() {
        return store.reader();
    }

    @Override
    public Tx begin() {
        return store.begin();
    }

    @Override
    public void commit(Tx tx, Applied at) {
        store.commit(tx, at);
    }

    @Override
    public void advance(Applied at) {
        store.advance(at);
    }

    private final class CountedSnapshot implements Snapshot {
        private final Snapshot rows;
        private boolean caches = true;

        CountedSnapshot(Snapshot rows) {
            this.rows = rows;
        }

        @Override
        public Snapshot withoutCaching() {
            rows.withoutCaching();
            caches = false;
            return this;
        }

        private void count(Table<?, ?> table) {
            read.add(table);
            if (caches) {
                readIntoCache.add(table);
            }
        }

        @Override
        public <K, V> Optional<V> get(Table<K, V> table, K key) {
            count(table);
            return rows.get(table, key);
        }

        @Override
        public <K, V> Cursor<K, V> scan(Table<K, V> table, @Nullable K prefix, @Nullable K startAfter) {
            Cursor<K, V> found = rows.scan(table, prefix, startAfter);
            return new Cursor<>() {
                @Override
                public boolean next() {
                    return found.next();
                }

                @Override
                public K key() {
                    return found.key();
                }

                @Override
                public V value() {
                    if (damagedRow.equals(found.key())) {
                        throw damage.failure("damaged row");
                    }
                    count(table);
                    return found.value();
                }

                @Override
                public void seek(K key) {
                    found.seek(key);
                }

                @Override
                public void close() {
                    found.close();
                }
            };
        }

        @Override
        public Applied applied() {
            return rows.applied();
        }

        @Override
        public void close() {
            rows.close();
        }
    }
}
