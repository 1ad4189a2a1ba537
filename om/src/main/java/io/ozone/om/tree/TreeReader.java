package io.ozone.om.tree;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import java.util.Optional;

/**
 * Shows the keys of buckets with directories under the same row names as those of other buckets: {@code
 * /volume/bucket/key}. So everything that reads keys works on both layouts. Directories that exist only for the keys
 * below them are not shown.
 *
 * <p>Not thread-safe; made for each command, query and snapshot.
 */
public class TreeReader implements Reader {
    private final Reader stored;
    private String lastRow;
    private Bucket last;

    public TreeReader(Reader stored) {
        this.stored = stored;
    }

    /** The rows as they are stored. */
    public Reader stored() {
        return stored;
    }

    /** The bucket whose row was read last; null = none was, or it does not exist. */
    public Bucket lastBucket() {
        return last;
    }

    @Override
    public <K, V> Optional<V> get(Table<K, V> table, K key) {
        if (table == OmTables.BUCKETS) {
            Optional<V> bucket = stored.get(table, key);
            lastRow = (String) key;
            last = (Bucket) bucket.orElse(null);
            return bucket;
        }
        if (table == OmTables.KEYS) {
            Bucket tree = treeOf((String) key);
            if (tree != null) {
                String row = find(tree, (String) key);
                return row == null
                        ? Optional.empty()
                        : stored.get(table, cast(row)).filter(TreeReader::isShown);
            }
        }
        return stored.get(table, key);
    }

    @Override
    public <K, V> Cursor<K, V> scan(Table<K, V> table, K prefix, K startAfter) {
        Bucket tree = table == OmTables.KEYS && isInBucket((String) prefix) ? treeOf((String) prefix) : null;
        return tree == null
                ? stored.scan(table, prefix, startAfter)
                : cast(new TreeCursor(stored, tree, (String) prefix, (String) startAfter));
    }

    /** The bucket of a key's row, if it has directories; null = it has none. */
    final Bucket treeOf(String keyRow) {
        String row = Rows.bucketOf(keyRow);
        if (!row.equals(lastRow)) {
            get(OmTables.BUCKETS, row);
        }
        return last != null && Directories.areIn(last) ? last : null;
    }

    final String find(Bucket tree, String keyRow) {
        String bucket = Rows.bucketOf(keyRow);
        return Directories.find(stored, bucket, Directories.root(tree), keyRow.substring(bucket.length() + 1));
    }

    private static boolean isInBucket(String prefix) {
        return prefix != null && prefix.chars().filter(c -> c == '/').limit(3).count() == 3;
    }

    private static <V> boolean isShown(V key) {
        return !((Key) key).getImplicit();
    }

    /** The types of {@link OmTables#KEYS}, as its callers see them. */
    @SuppressWarnings("unchecked")
    static <T> T cast(Object value) {
        return (T) value;
    }
}
