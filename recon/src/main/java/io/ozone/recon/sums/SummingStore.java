package io.ozone.recon.sums;

import io.ozone.kv.Applied;
import io.ozone.kv.AppliedStore;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.om.home.Homes;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.Home;
import io.ozone.wire.recon.CopyProgress;
import io.ozone.wire.recon.CopyProgressOrBuilder;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A store of OM's rows that keeps Recon's sums of them. Entries collect in one transaction; {@link #publish} adds what
 * they change in the sums, and their position in OM's log. So after a crash rows, sums and position fit each other.
 *
 * <p>A checkpoint comes without sums. {@link #countMore} walks through its rows between entries, and entries change the
 * sums only for rows that the walk has passed. So the first count never holds up the log, and goes on after a restart.
 *
 * <p>One thread calls everything but {@link #snapshot}.
 */
public final class SummingStore implements AppliedStore {
    /** Bounds the memory of a transaction. */
    private static final int MOST_UNPUBLISHED_ROWS = 5_000;

    /**
     * Release 0.2 takes this number for a complete count, and can't read a higher one after a rollback. So a count
     * stays at this table, and is complete when it names no row.
     */
    private static final int LAST_TABLE = Source.SAVED_ROWS.number;

    private static final String BEFORE_ALL_ROWS = "/";

    private final AppliedStore store;
    private final CopyProgress.Builder progress;
    /** Rows of committed entries that are not published; empty = deleted. */
    private final Map<Place<?, ?>, Optional<?>> written = new HashMap<>();

    private Tx batch;
    private EntryTx open;

    private record Place<K, V>(Table<K, V> table, K key) {
        Optional<?> read(Reader rows) {
            return rows.get(table, key);
        }

        @SuppressWarnings("unchecked")
        void write(Tx tx, Optional<?> value) {
            value.ifPresentOrElse(row -> tx.put(table, key, (V) row), () -> tx.delete(table, key));
        }
    }

    /** @param store empty, a checkpoint of OM, or one that this class has written */
    public SummingStore(AppliedStore store) {
        this.store = store;
        this.progress = store.reader()
                .get(SumTables.PROGRESS, SumTables.PROGRESS_ROW)
                .map(CopyProgress::toBuilder)
                .orElseGet(() -> CopyProgress.newBuilder()
                        .setTerm(store.applied().term())
                        .setIndex(store.applied().index()));
        if (Homes.find(store.reader()).isPresent()
                && !store.reader().contains(SumTables.PROGRESS, SumTables.PROGRESS_ROW)) {
            ArrivingBuckets.noteAll(store.reader(), batch());
            publish();
        }
    }

    /** Whether the rows are of this cluster. A new store takes the first that it is asked about. */
    public boolean claim(String clusterId) {
        if (progress.getClusterId().isEmpty()) {
            progress.setClusterId(clusterId);
        }
        return progress.getClusterId().equals(clusterId);
    }

    @Override
    public Applied applied() {
        return new Applied(progress.getTerm(), progress.getIndex());
    }

    @Override
    public Reader reader() {
        return batch == null ? store.reader() : batch;
    }

    /** Of what is published. */
    @Override
    public Snapshot snapshot() {
        return store.snapshot();
    }

    @Override
    public Tx begin() {
        undoOpen();
        open = new EntryTx(batch());
        return open;
    }

    @Override
    public void commit(Tx tx, Applied at) {
        open.own.forEach((place, value) -> {
            if (value.orElse(null) instanceof Home home) {
                ArrivingBuckets.noteChange(batch, (String) place.key, home);
            }
        });
        written.putAll(open.own);
        open = null;
        advance(at);
        if (written.size() >= MOST_UNPUBLISHED_ROWS) {
            publish();
        }
    }

    @Override
    public void advance(Applied at) {
        undoOpen();
        batch();
        progress.setTerm(at.term()).setIndex(at.index());
    }

    /** Makes the entries so far visible, with their sums. */
    public void publish() {
        if (batch == null) {
            return;
        }
        RowSums sums = new RowSums(batch);
        countWritten(sums.subtracting(store.reader()), new ArrivingBuckets(store.reader()));
        countWritten(sums.adding(), new ArrivingBuckets(batch));
        sums.write();
        batch.put(SumTables.PROGRESS, SumTables.PROGRESS_ROW, progress.build());
        // The store's own position only numbers the transactions, since counts are no entries of OM's log.
        store.commit(batch, new Applied(0, store.applied().index() + 1));
        batch = null;
        written.clear();
    }

    private void countWritten(RowSums.Side side, ArrivingBuckets arriving) {
        for (Place<?, ?> place : written.keySet()) {
            Source source = Source.of(place.table);
            if (source != null
                    && place.key instanceof String row
                    && arriving.isCounted(source, row).orElseGet(() -> isCounted(source, row))) {
                side.countIfPresent(source, row);
            }
        }
    }

    /**
     * Adds the next rows of the first count, or of a bucket that has arrived, to the sums.
     *
     * @return false when all were counted before
     */
    public boolean countMore(int limit) {
        publish();
        ArrivingBuckets arriving = new ArrivingBuckets(store.reader());
        if (isComplete(progress)) {
            var uncounted = arriving.findUncounted();
            uncounted.ifPresent(walk -> arriving.countMore(batch(), walk.getKey(), walk.getValue(), limit));
            publish();
            return uncounted.isPresent();
        }
        Source source = Source.numbered(progress.getCountedTables());
        RowSums sums = new RowSums(batch());
        RowSums.Side side = sums.adding();
        int counted = 0;
        try (Cursor<String, ?> rows = store.reader().scan(source.table, null, progress.getCountedRow())) {
            for (; counted < limit && rows.next(); counted++) {
                progress.setCountedRow(rows.key());
                if (arriving.isCounted(source, rows.key()).isEmpty()) {
                    side.count(source, progress.getCountedRow(), rows.value());
                }
            }
        }
        if (counted < limit) {
            progress.setCountedTables(source.next().number)
                    .setCountedRow(
                            source.number != LAST_TABLE && source.next().number == LAST_TABLE ? BEFORE_ALL_ROWS : "");
        }
        progress.setCountedRows(progress.getCountedRows() + counted);
        sums.write();
        publish();
        return true;
    }

    static boolean isComplete(CopyProgressOrBuilder progress) {
        return progress.getCountedTables() == LAST_TABLE
                && progress.getCountedRow().isEmpty();
    }

    private boolean isCounted(Source source, String row) {
        return isComplete(progress)
                || source.compareTo(Source.numbered(progress.getCountedTables())) < 0
                || (source.number == progress.getCountedTables() && Rows.compare(row, progress.getCountedRow()) <= 0);
    }

    private Tx batch() {
        if (batch == null) {
            batch = store.begin();
        }
        return batch;
    }

    /** A refused command leaves nothing. */
    private void undoOpen() {
        if (open != null) {
            for (Place<?, ?> place : open.own.keySet()) {
                place.write(batch, written.containsKey(place) ? written.get(place) : place.read(store.reader()));
            }
            open = null;
        }
    }

    /** Writes through to the batch, and notes where. */
    private static final class EntryTx implements Tx {
        private final Tx batch;
        private final Map<Place<?, ?>, Optional<?>> own = new HashMap<>();

        EntryTx(Tx batch) {
            this.batch = batch;
        }

        @Override
        public <K, V> void put(Table<K, V> table, K key, V value) {
            own.put(new Place<>(table, key), Optional.of(value));
            batch.put(table, key, value);
        }

        @Override
        public <K, V> void delete(Table<K, V> table, K key) {
            own.put(new Place<>(table, key), Optional.empty());
            batch.delete(table, key);
        }

        @Override
        public <K, V> Optional<V> get(Table<K, V> table, K key) {
            return batch.get(table, key);
        }

        @Override
        public <K, V> Cursor<K, V> scan(Table<K, V> table, K prefix, K startAfter) {
            return batch.scan(table, prefix, startAfter);
        }
    }
}
