package io.ozone.om.home;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one group in a backup, with the volumes, links and identities of the root. A bucket of another group is
 * refused, because it would look empty.
 *
 * @param own may be the root's
 */
public record GroupRows(Reader root, Reader own) implements Reader {
    @Override
    public <K, V> Optional<V> get(Table<K, V> table, K key) {
        if (OmTables.BUCKETS.equals(table)) {
            return (hasRows((String) key) ? own : root).get(table, key);
        }
        return readerOf(table, key).get(table, key);
    }

    @Override
    public <K, V> Cursor<K, V> scan(Table<K, V> table, @Nullable K prefix, @Nullable K startAfter) {
        return (OmTables.BUCKETS.equals(table) ? root : readerOf(table, prefix)).scan(table, prefix, startAfter);
    }

    private Reader readerOf(Table<?, ?> table, @Nullable Object key) {
        BucketTables.bucketOf(table, key).filter(bucket -> !hasRows(bucket)).ifPresent(bucket -> {
            throw elsewhere(bucket, Homes.homeOf(root, bucket).getRoute().getGroup());
        });
        return BucketTables.isOfRoot(table) ? root : own;
    }

    private Refusal elsewhere(String bucket, String owner) {
        String option = owner.equals(Homes.ROOT) ? "without --om-group" : "with --om-group " + owner;
        return new Refusal(
                ErrorCode.INVALID_STATE,
                owner.equals(Homes.stateOf(own).getName())
                        ? "Bucket %s was moving between OM groups at that time; choose another time".formatted(bucket)
                        : "Bucket %s was in %s at that time; open the backup %s"
                                .formatted(bucket, Homes.describe(owner), option));
    }

    /** A frozen bucket still has all of its rows. */
    private boolean hasRows(String bucketRow) {
        return Homes.homeOf(own, bucketRow)
                .getRoute()
                .getGroup()
                .equals(Homes.stateOf(own).getName());
    }
}
