package io.ozone.om.tree;

import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.HexFormat;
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
    public static void addAbove(TreeTx tree, Bucket bucket, String name) {
        Tx stored = tree.stored();
        String bucketRow = Rows.bucket(bucket.getVolume(), bucket.getName());
        for (String path = PathEntry.parentOf(name); !path.isEmpty(); path = PathEntry.parentOf(path)) {
            PathEntry directory = PathEntry.require(stored, bucket, path);
            if (exists(stored, bucketRow, directory.key())) {
                return;
            }
            long id = directory.key().getDirectoryId();
            if (tree.version() < ClusterVersion.OM_GROUPS) {
                stored.put(OmTables.DIRECTORY_LINKS, id, directory.row());
            } else {
                stored.put(OmTables.DIRECTORY_PATHS, row(bucketRow, id), directory.row());
            }
        }
    }

    /** The link's row in {@link OmTables#DIRECTORY_PATHS}. */
    public static String row(String bucketRow, long directory) {
        return bucketRow + "/" + HexFormat.of().toHexDigits(directory);
    }

    public static boolean exists(Reader stored, String bucketRow, Key key) {
        return Directories.isDirectory(key)
                && find(stored, bucketRow, key.getDirectoryId()).isPresent();
    }

    private static Optional<String> find(Reader stored, String bucketRow, long directory) {
        return stored.get(OmTables.DIRECTORY_PATHS, row(bucketRow, directory))
                .or(() -> findEarlier(stored, bucketRow, directory));
    }

    /** A bucket from another group can have a directory with the same id. */
    private static Optional<String> findEarlier(Reader stored, String bucketRow, long directory) {
        return stored.get(OmTables.DIRECTORY_LINKS, directory).filter(row -> row.startsWith(bucketRow + "/"));
    }

    /** What the names in the directory begin with. Empty when it or a directory above it was deleted. */
    public static Optional<String> prefixOf(Reader stored, Bucket bucket, long directory) {
        Deque<String> names = new ArrayDeque<>();
        // Readers without a snapshot can see the links of different moments.
        Set<Long> seen = new HashSet<>();
        for (long id = directory; id != Directories.root(bucket); ) {
            String row = find(stored, Rows.bucket(bucket.getVolume(), bucket.getName()), id)
                    .orElse(null);
            if (row == null || !seen.add(id)) {
                return Optional.empty();
            }
            names.addFirst(Directories.nameOf(row));
            id = Directories.directoryOf(row);
        }
        return Optional.of(String.join("", names));
    }

    /** A transaction that deletes a directory's link together with its row. */
    record Cleaning(Tx tx, int version) implements Tx {
        @Override
        public <K, V> void delete(Table<K, V> table, K key) {
            if (OmTables.KEYS.equals(table) && key instanceof String row && row.endsWith("/")) {
                tx.get(OmTables.KEYS, row)
                        .filter(directory -> exists(tx, Rows.bucketOf(row), directory))
                        .ifPresent(directory -> deleteLink(Rows.bucketOf(row), directory.getDirectoryId()));
            }
            tx.delete(table, key);
        }

        /** The target of a move has an earlier link in the later table, and learns of its deletion there. */
        private void deleteLink(String bucketRow, long directory) {
            if (findEarlier(tx, bucketRow, directory).isPresent()) {
                tx.delete(OmTables.DIRECTORY_LINKS, directory);
            }
            if (version >= ClusterVersion.OM_GROUPS) {
                tx.delete(OmTables.DIRECTORY_PATHS, row(bucketRow, directory));
            }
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
