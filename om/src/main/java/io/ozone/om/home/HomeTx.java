package io.ozone.om.home;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.peers.BucketCalls;
import io.ozone.kv.Cursor;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Home;
import io.ozone.wire.om.OmCommand;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The lowest layer of a command in a cluster with several groups. A command that touches a row of a bucket which this
 * group does not serve is refused, so it can't free that bucket's blocks, or take its rows for absent. Only the
 * bucket's own row can be read, because the root keeps one for every bucket.
 */
public record HomeTx(Tx tx, Homes homes, Stamp stamp, OmCommand command) implements Tx {
    /** Row of {@link OmTables#META}: the number of the last command that has changed what groups read from the root. */
    public static final String ROOT_REVISION = "#ROOT_REVISION";

    /** @throws Refusal WRONG_GROUP */
    public static Tx around(Tx tx, Homes homes, Stamp stamp, OmCommand command) {
        BucketCalls.bucketOf(command)
                .ifPresent(bucket -> homes.requireServed(bucket, command.hasRoute() ? command.getRoute() : null));
        return new HomeTx(tx, homes, stamp, command);
    }

    @Override
    @SuppressWarnings("unchecked")
    public <K, V> Optional<V> get(Table<K, V> table, K key) {
        if (OmTables.VOLUMES.equals(table) && !homes.isRoot()) {
            return (Optional<V>) Optional.of(command.getVolumeRow())
                    .filter(volume -> Rows.volume(volume.getName()).equals(key));
        }
        if (!OmTables.BUCKETS.equals(table)) {
            requireRows(table, key);
        }
        return tx.get(table, key);
    }

    @Override
    public <K, V> Cursor<K, V> scan(Table<K, V> table, @Nullable K prefix, @Nullable K startAfter) {
        if (BucketTables.isBelowBucket(table)) {
            requireRows(table, prefix);
        }
        Cursor<K, V> rows = tx.scan(table, prefix, startAfter);
        return OmTables.BUCKETS.equals(table) ? rows : new ServedCursor<>(homes, table, rows);
    }

    private void requireRows(Table<?, ?> table, @Nullable Object key) {
        BucketTables.bucketOf(table, key)
                .filter(bucket -> !homes.hasRows(bucket))
                .ifPresent(bucket -> {
                    throw homes.elsewhere(bucket);
                });
    }

    @Override
    public <K, V> void put(Table<K, V> table, K key, V value) {
        // The root counts the buckets, by the reports of the other groups.
        if (!homes.isRoot() && (OmTables.VOLUMES.equals(table) || OmTables.BUCKET_COUNT.equals(key))) {
            return;
        }
        if (OmTables.BUCKETS.equals(table)
                && stamp.timeMillis() < homes.of((String) key).getTakenUntilMillis()) {
            throw new Refusal(ErrorCode.BUCKET_ALREADY_EXISTS, "The link " + key + " is still being deleted");
        }
        beforeChange(table, key, value instanceof Bucket bucket && bucket.hasSource());
        tx.put(table, key, value);
    }

    @Override
    public <K, V> void delete(Table<K, V> table, K key) {
        beforeChange(table, key, false);
        if (OmTables.BUCKETS.equals(table)) {
            beforeDeletion((String) key);
        }
        tx.delete(table, key);
    }

    /** The creation and the deletion of a link also change its volume. */
    private void beforeChange(Table<?, ?> table, Object key, boolean isLink) {
        BucketTables.bucketOf(table, key)
                .ifPresent(bucket -> MoveLog.beforeChange(tx, homes, bucket, table, (String) key));
        if (isLink || BucketTables.isOfRoot(table) || OmTables.RESTORED.equals(key)) {
            tx.put(OmTables.META, ROOT_REVISION, stamp.index());
        }
    }

    /** The name stays taken until the root has dropped the rows of the move. */
    private void beforeDeletion(String bucketRow) {
        Home home = homes.of(bucketRow);
        if (home.getPhase() != Home.Phase.SETTLED) {
            throw new Refusal(
                    ErrorCode.INVALID_BUCKET_STATE,
                    "Bucket " + bucketRow + " is moving between OM groups; delete it afterwards");
        }
        if (!homes.isRoot()) {
            tx.put(OmTables.HOMES, bucketRow, home.toBuilder().setDeleted(true).build());
        } else if (tx.get(OmTables.BUCKETS, bucketRow).filter(Bucket::hasSource).isPresent()) {
            // A call for a new bucket of this name must not reach the link's bucket. Clocks may differ by a second.
            long millis = stamp.timeMillis() + Homes.ROWS_KEPT.plusSeconds(1).toMillis();
            tx.put(
                    OmTables.HOMES,
                    bucketRow,
                    home.toBuilder().setTakenUntilMillis(millis).build());
        } else if (home.getRoute().getNumber() != 0) {
            tx.put(OmTables.HOMES, bucketRow, home.toBuilder().clearRoute().build());
        }
    }
}
