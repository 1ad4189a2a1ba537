package io.ozone.om.snapshot;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.snapshot.RowName.Indexed;
import io.ozone.om.state.FreedBlocks;
import io.ozone.om.state.OmTables;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Key;
import java.util.Optional;

/**
 * The earlier values of rows. A row's value in a snapshot is the first that was saved under this snapshot or a later
 * one, or else the live value.
 */
public final class SavedRows {
    public static final Key ABSENT = Key.getDefaultInstance();

    private record Saved(long snapshot, Key value) {}

    private SavedRows() {}

    static Optional<Key> valueAt(Reader stored, RowName name, long snapshot) {
        return savedSince(stored, name, snapshot)
                .or(() -> stored.get(name.table(), name.live()))
                .filter(value -> !value.equals(ABSENT));
    }

    /** The row's value in the snapshot, which may be {@link #ABSENT}; empty = that is the live value. */
    static Optional<Key> savedSince(Reader stored, RowName name, long snapshot) {
        return first(stored, name, snapshot).map(Saved::value);
    }

    private static Optional<Saved> first(Reader stored, RowName name, long snapshot) {
        try (Cursor<String, Key> rows =
                stored.scan(OmTables.SAVED_ROWS, name.savedPrefix(), name.saved(snapshot - 1))) {
            return rows.next()
                    ? Optional.of(new Saved(RowName.snapshotOf(rows.key()), rows.value()))
                    : Optional.empty();
        }
    }

    /**
     * Saves a live value, unless the snapshot has a saved one already.
     *
     * @param place under the newest snapshot that shows the row; 0 = none does
     */
    public static void save(Tx stored, Indexed place, Key value) {
        if (place.snapshot() == 0 || stored.contains(OmTables.SAVED_ROWS, place.savedRow())) {
            return;
        }
        // Only a deleted snapshot can be newer and have the row. Most writes are spared the cursor.
        if (Snapshots.summary(stored, place.name().bucketRow()).getDeleting() == 0
                || first(stored, place.name(), place.snapshot()).isEmpty()) {
            put(stored, place, value);
            SharedBlocks.hold(stored, place.name().bucketRow(), value);
        }
    }

    /** Forgets that a row was absent if it is absent afterwards too, so that temporary files leave nothing. */
    static void dropIfStillAbsent(Tx stored, RowName name, long snapshot) {
        if (stored.get(OmTables.SAVED_ROWS, name.saved(snapshot))
                        .filter(ABSENT::equals)
                        .isPresent()
                && valueAt(stored, name, snapshot + 1).isEmpty()) {
            delete(stored, new Indexed(name, snapshot, false));
        }
    }

    /**
     * Takes a value from a deleted snapshot. The previous snapshot gets it if that has read it so far.
     *
     * @param previous 0 = none
     * @return the number of the value's blocks
     */
    public static int purge(Tx stored, Stamp stamp, Indexed place, long previous) {
        RowName name = place.name();
        Key value = stored.get(OmTables.SAVED_ROWS, place.savedRow()).orElseThrow();
        boolean needed = previous != 0 && first(stored, name, previous).orElseThrow().snapshot == place.snapshot();
        delete(stored, place);
        if (needed) {
            put(stored, new Indexed(name, previous, place.isPurged()), value);
        } else {
            FreedBlocks.add(
                    stored,
                    stamp,
                    place.row(),
                    value.getReplication(),
                    SharedBlocks.releaseSaved(stored, name.bucketRow(), value));
        }
        dropIfStillAbsent(stored, name, previous);
        return value.getBlocksCount();
    }

    private static void put(Tx stored, Indexed place, Key value) {
        stored.put(OmTables.SAVED_ROWS, place.savedRow(), value);
        stored.put(OmTables.CHANGED_ROWS, place.row(), "");
    }

    private static void delete(Tx stored, Indexed place) {
        stored.delete(OmTables.SAVED_ROWS, place.savedRow());
        stored.delete(OmTables.CHANGED_ROWS, place.row());
    }
}
