package io.ozone.om.snapshot;

import io.ozone.kv.Cursor;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.om.snapshot.RowName.Indexed;
import io.ozone.om.state.FreedBlocks;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.wire.Block;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.DeletedBlocks;
import io.ozone.wire.om.DeletedDirectory;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The stored writes of one command. It saves the values that snapshots show, and keeps their blocks from deletion. So
 * commands need not know of snapshots.
 */
public final class SnapshotTx implements Tx {
    private final Tx tx;
    private final boolean restores;

    /** Whether the command may read keys that are half restored, because it tells no client about their values. */
    private final boolean readsDuringRestores;

    /** Deleted directories can outlive their bucket, whose row would tell whether they share blocks. */
    private final boolean purgesDirectories;

    private final Map<RowName, Earlier> changed = new LinkedHashMap<>();
    private final Map<String, DeletedBlocks> freed = new LinkedHashMap<>();

    /** The rows of directories by their ids. A command has read all above a row, since it finds rows by paths. */
    private final Map<Long, String> directories = new HashMap<>();

    /** A row's value before the command, and where to save it. */
    private record Earlier(Indexed place, Key value) {}

    /** @param tx should remember the rows of buckets, which are read for each write */
    public SnapshotTx(Tx tx, OmCommand command) {
        this.tx = tx;
        this.restores = command.hasContinueRestore();
        this.readsDuringRestores = switch (command.getCommandCase()) {
            case CONTINUE_RESTORE,
                    PURGE_DIRECTORIES,
                    PURGE_SNAPSHOT,
                    ABORT_KEY,
                    DELETE_OPEN_KEYS,
                    CREATE_MULTIPART_UPLOAD -> true;
            case CREATE_KEY -> !command.getCreateKey().hasCommit();
            default -> false;
        };
        this.purgesDirectories =
                command.hasPurgeDirectories() || command.hasCreateBucket() || command.hasCreateMirror();
    }

    @Override
    public <K, V> Optional<V> get(Table<K, V> table, K key) {
        if (!readsDuringRestores && RowName.isSaved(table)) {
            Snapshots.requireNoRestore(bucketOf((String) key));
        }
        Optional<V> value = tx.get(table, key);
        if (value.orElse(null) instanceof Key found && Directories.isDirectory(found) && OmTables.KEYS.equals(table)) {
            directories.put(found.getDirectoryId(), (String) key);
        }
        return value;
    }

    @Override
    public <K, V> Cursor<K, V> scan(Table<K, V> table, @Nullable K prefix, @Nullable K startAfter) {
        return tx.scan(table, prefix, startAfter);
    }

    @Override
    public <K, V> void put(Table<K, V> table, K key, V value) {
        if (value instanceof DeletedBlocks blocks && mayShareBlocks(FreedBlocks.withoutTime((String) key))) {
            freed.put((String) key, blocks);
            return;
        }
        if (RowName.isSaved(table)) {
            remember(table, (String) key, false);
        }
        tx.put(table, key, value);
    }

    @Override
    public <K, V> void delete(Table<K, V> table, K key) {
        if (RowName.isSaved(table)) {
            remember(table, (String) key, true);
        }
        tx.delete(table, key);
    }

    private boolean mayShareBlocks(String row) {
        Bucket bucket = bucketOf(row);
        return bucket.hasSnapshots() || bucket.getSharesBlocks() || purgesDirectories;
    }

    private void remember(Table<?, ?> table, String row, boolean deletes) {
        Bucket bucket = bucketOf(row);
        if (bucket.getSnapshots().getCount() == 0) {
            return;
        }
        RowName name = RowName.of(table, row);
        if (!deletes) {
            ReservedNames.check(bucket, name);
        }
        Earlier earlier =
                changed.computeIfAbsent(name, any -> new Earlier(placeFor(bucket, name, deletes), liveValue(name)));
        if (restores) {
            // A restore reads the snapshot while it writes, and a directory that it has changed can come again.
            SavedRows.save(tx, earlier.place, earlier.value);
        } else if (!earlier.place.isPurged()) {
            Snapshots.requireNoRestore(bucket);
        }
    }

    /** The snapshots since a directory's deletion don't show its rows, and must not keep their blocks. */
    private Indexed placeFor(Bucket bucket, RowName name, boolean deletes) {
        Optional<DeletedDirectory> deleted = deletes && Directories.areIn(bucket)
                ? tx.get(
                        OmTables.DELETED_DIRECTORIES,
                        Rows.deletedDirectory(name.bucketRow(), Directories.directoryOf(name.live())))
                : Optional.empty();
        long newest = bucket.getSnapshots().getNewest();
        long shownUntil = deleted.map(DeletedDirectory::getDeletedNumber).orElse(Long.MAX_VALUE);
        return new Indexed(
                name,
                newest < shownUntil ? newest : Snapshots.before(tx, name.bucketRow(), shownUntil),
                deleted.isPresent());
    }

    /** After the command, which may free a row's blocks before it changes the row. */
    public void finish() {
        Set<String> savedDirectories = new HashSet<>();
        changed.forEach((name, earlier) -> {
            Key now = liveValue(name);
            if (now.equals(earlier.value)) {
                return;
            }
            SavedRows.save(tx, earlier.place, earlier.value);
            if (now.equals(SavedRows.ABSENT)) {
                SavedRows.dropIfStillAbsent(tx, name, earlier.place.snapshot());
            }
            if (!earlier.place.isPurged() && Directories.areIn(bucketOf(name.live()))) {
                saveDirectoriesAbove(earlier.place, savedDirectories);
            }
        });
        freed.forEach((row, blocks) -> {
            String bucketRow = Rows.bucketOf(FreedBlocks.withoutTime(row));
            List<Block> free = SharedBlocks.releaseLive(tx, bucketRow, blocks.getBlocksList());
            if (!free.isEmpty()) {
                tx.put(
                        OmTables.DELETED,
                        row,
                        blocks.toBuilder().clearBlocks().addAllBlocks(free).build());
            }
        });
    }

    /** A diff finds the path of each changed row among the saved rows. */
    private void saveDirectoriesAbove(Indexed place, Set<String> done) {
        for (String row = parentOf(place.name().live()); row != null && done.add(row); row = parentOf(row)) {
            RowName name = RowName.of(OmTables.KEYS, row);
            Earlier earlier = changed.get(name);
            Key now = liveValue(name);
            if (!now.equals(SavedRows.ABSENT) && (earlier == null || earlier.value.equals(now))) {
                SavedRows.save(tx, new Indexed(name, place.snapshot(), false), now);
            }
        }
    }

    private @Nullable String parentOf(String row) {
        return directories.get(Directories.directoryOf(row));
    }

    private Key liveValue(RowName name) {
        return tx.get(name.table(), name.live()).orElse(SavedRows.ABSENT);
    }

    /** The log of a release before 0.3 can have a command that stores a row without a name. */
    private Bucket bucketOf(String row) {
        return row.isEmpty()
                ? Bucket.getDefaultInstance()
                : tx.get(OmTables.BUCKETS, Rows.bucketOf(row)).orElse(Bucket.getDefaultInstance());
    }
}
