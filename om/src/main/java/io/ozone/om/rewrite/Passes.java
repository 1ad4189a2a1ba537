package io.ozone.om.rewrite;

import io.ozone.common.erasure.Schemes;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.Replication;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyRow;
import io.ozone.wire.om.RewritePass;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What each kind of {@link RewritePass} makes of a row. */
public final class Passes {
    /** Converts the keys with one replica, unless their bucket asks for one. No quota holds it up. */
    public static final String PROTECT = "#protect";

    /** Marks the blocks in sparse containers. */
    public static final String SWEEP = "#sweep";

    private Passes() {}

    /** Those that have not ended. */
    public static List<RewritePass> running(Reader stored) {
        List<RewritePass> found = new ArrayList<>();
        try (Cursor<String, RewritePass> rows = stored.scan(OmTables.REWRITE_PASSES, null, null)) {
            while (rows.next()) {
                found.add(rows.value());
            }
        }
        found.removeIf(RewritePass::getEnded);
        return found;
    }

    /** Of the rows that the pass reads; null = all. */
    public static @Nullable String prefixOf(RewritePass pass) {
        return pass.getName().startsWith("/") ? pass.getName() + "/" : null;
    }

    /** Returns the row as the pass wants it, or an equal row. */
    public static Key apply(Reader stored, RewritePass pass, Bucket bucket, Key row) {
        if (pass.getName().equals(SWEEP)) {
            return sweep(stored, pass.getContainersList(), bucket, row);
        }
        // Older rows are what is left of an earlier bucket, and count for no quota.
        boolean isMeant = row.getObjectId() > bucket.getObjectId()
                && row.getObjectId() < pass.getNumber()
                && (!pass.getName().equals(PROTECT)
                        || (row.getReplication().equals(Schemes.ONE_COPY)
                                && !bucket.getReplication().equals(Schemes.ONE_COPY)));
        return isMeant
                ? new Conversion(pass.getReplication(), pass.getLeastStripedLength()).of(stored, bucket, row)
                : row;
    }

    /** Returns the row as the running conversions of its bucket will leave it. */
    public static Key converted(Reader stored, Bucket bucket, String bucketRow, Key row) {
        Key converted = row;
        for (RewritePass pass : conversionsOf(stored, bucketRow)) {
            converted = apply(stored, pass, bucket, converted);
        }
        return converted;
    }

    /** A row has come to a new place, perhaps behind a conversion's position. That conversion needs another round. */
    static void noteArrival(Tx stored, KeyRow name, Key row) {
        if (name.getRow().isEmpty()) {
            return;
        }
        for (RewritePass pass : conversionsOf(stored, Rows.bucketOf(name.getRow()))) {
            if (!pass.getRoundMoved()
                    && KeyRows.bucket(stored, name)
                            .filter(bucket -> !apply(stored, pass, bucket, row).equals(row))
                            .isPresent()) {
                stored.put(
                        OmTables.REWRITE_PASSES,
                        pass.getName(),
                        pass.toBuilder().setRoundMoved(true).build());
            }
        }
    }

    private static List<RewritePass> conversionsOf(Reader stored, String bucketRow) {
        return Stream.of(PROTECT, bucketRow)
                .flatMap(name -> stored.get(OmTables.REWRITE_PASSES, name).stream())
                .toList();
    }

    private static Key sweep(Reader stored, List<Long> sparse, Bucket bucket, Key row) {
        Key resolved = SharedBlocks.resolve(stored, bucket, row);
        Key.Builder marked = row.toBuilder();
        for (int i = 0; i < row.getBlocksCount(); i++) {
            long container = resolved.getBlocks(i).getId().getContainerId();
            if (Collections.binarySearch(sparse, container) >= 0) {
                marked.setBlocks(i, row.getBlocks(i).toBuilder().setLeaving(container));
            }
        }
        return marked.build();
    }

    /** The sessions and uploads that will become keys which the pass would convert. */
    public static long countUnfinished(Reader stored, RewritePass pass) {
        if (pass.getName().equals(SWEEP)) {
            return 0;
        }
        return count(stored, pass, OmTables.OPEN_KEYS, open -> keyOf(open.getObjectId(), open.getReplication()))
                + count(stored, pass, OmTables.UPLOADS, upload -> keyOf(upload.getObjectId(), upload.getReplication()));
    }

    private static Key keyOf(long id, Replication replication) {
        return Key.newBuilder().setObjectId(id).setReplication(replication).build();
    }

    private static <V> long count(Reader stored, RewritePass pass, Table<String, V> table, Function<V, Key> asKey) {
        long count = 0;
        try (Cursor<String, V> rows = stored.scan(table, prefixOf(pass), null)) {
            while (rows.next()) {
                Key key = asKey.apply(rows.value());
                count += stored
                        .get(OmTables.BUCKETS, Rows.bucketOf(rows.key()))
                        .filter(bucket -> !apply(stored, pass, bucket, key).equals(key))
                        .stream()
                        .count();
            }
        }
        return count;
    }
}
