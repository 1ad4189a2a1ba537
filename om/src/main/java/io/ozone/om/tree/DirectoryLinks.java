package io.ozone.om.tree;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Finds a directory's path by its id, so that a writer can follow a renamed directory while the rename still moves one
 * row. A directory gets a link when a file is written in or below it, and keeps the link for life.
 */
@NullMarked
public final class DirectoryLinks {
    private DirectoryLinks() {}

    /** Links the directories above a name. */
    public static void addAbove(Tx stored, Bucket bucket, String name) {
        for (String path = PathEntry.parentOf(name); !path.isEmpty(); path = PathEntry.parentOf(path)) {
            PathEntry directory = PathEntry.require(stored, bucket, path);
            if (exists(stored, directory.key())) {
                return;
            }
            stored.put(OmTables.DIRECTORY_LINKS, directory.key().getDirectoryId(), directory.row());
        }
    }

    public static boolean exists(Reader stored, Key key) {
        return Directories.isDirectory(key) && stored.contains(OmTables.DIRECTORY_LINKS, key.getDirectoryId());
    }

    /** What the names in the directory begin with. Empty when it or a directory above it was deleted. */
    public static Optional<String> prefixOf(Reader stored, Bucket bucket, long directory) {
        Deque<String> names = new ArrayDeque<>();
        // Readers without a snapshot can see the links of different moments.
        Set<Long> seen = new HashSet<>();
        for (long id = directory; id != Directories.root(bucket); ) {
            String row = stored.get(OmTables.DIRECTORY_LINKS, id).orElse(null);
            if (row == null || !seen.add(id)) {
                return Optional.empty();
            }
            names.addFirst(Directories.nameOf(row));
            id = Directories.directoryOf(row);
        }
        return Optional.of(String.join("", names));
    }

    /** A transaction that deletes a directory's link together with its row. */
    record Cleaning(Tx tx) implements Tx {
        @Override
        public <K, V> void delete(Table<K, V> table, K key) {
            if (OmTables.KEYS.equals(table) && key instanceof String row && row.endsWith("/")) {
                tx.get(OmTables.KEYS, row)
                        .filter(directory -> exists(tx, directory))
                        .ifPresent(directory -> tx.delete(OmTables.DIRECTORY_LINKS, directory.getDirectoryId()));
            }
            tx.delete(table, key);
        }

        @Override
        public <K, V> void put(Table<K, V> table, K key, V value) {
            tx.put(table, key, value);
        }

        @Override
        public <K, V> Optional<V> get(Table<K, V> table, K key) {
            return tx.get(table, key);
        }

        @Override
        public <K, V> Cursor<K, V> scan(Table<K, V> table, K prefix, K startAfter) {
            return tx.scan(table, prefix, startAfter);
        }
    }
}
