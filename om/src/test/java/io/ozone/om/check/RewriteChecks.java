package io.ozone.om.check;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.om.rewrite.KeyRows;
import io.ozone.om.rewrite.RewriteQueue;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.state.BlockMarks;
import io.ozone.om.state.Counters;
import io.ozone.om.state.OmTables;
import io.ozone.wire.Block;
import io.ozone.wire.om.BlockLease;
import io.ozone.wire.om.DeletedBlocks;
import io.ozone.wire.om.KeyRow;
import io.ozone.wire.om.RewriteBacklog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.ToLongFunction;

/** The rewriter's list and sums agree with the rows, and each forward is known to its bucket. */
final class RewriteChecks {
    private RewriteChecks() {}

    static List<String> violations(Reader rows) {
        List<String> violations = new ArrayList<>();
        Map<KeyRow, Long> marked = new HashMap<>();
        KeyRows.walk(rows, null, KeyRow.getDefaultInstance(), (name, row) -> {
            for (Block block : row.getBlocksList()) {
                if (BlockMarks.isMarked(block)) {
                    marked.merge(name, block.getLength(), Long::sum);
                }
                if (!SharedBlocks.resolve(rows, block).equals(block)
                        && KeyRows.bucket(rows, name)
                                .filter(bucket ->
                                        bucket.getObjectId() < row.getObjectId() && !bucket.getForwardsBlocks())
                                .isPresent()) {
                    violations.add("the bucket of " + name.getRow() + " does not know that it has a forwarded block");
                }
            }
            return true;
        });
        for (RewriteBacklog backlog : RewriteQueue.backlogs(rows, null)) {
            LongSummaryStatistics listed = new LongSummaryStatistics();
            try (Cursor<String, String> entries = rows.scan(OmTables.REWRITES, RewriteQueue.entriesOf(backlog), null)) {
                while (entries.next()) {
                    KeyRow name = RewriteQueue.rowOf(backlog, entries.key());
                    Long bytes = marked.remove(name);
                    if (bytes == null
                            || !KeyRows.get(rows, name)
                                    .orElseThrow()
                                    .getReplication()
                                    .equals(backlog.getReplication())) {
                        violations.add("the rewriter's entry " + entries.key() + " is stale");
                    }
                    listed.accept(bytes == null ? 0 : bytes);
                }
            }
            if (backlog.getRows() == 0
                    || listed.getCount() != backlog.getRows()
                    || listed.getSum() != backlog.getBytes()) {
                violations.add("backlog " + RewriteQueue.nameOf(backlog) + " sums its rows wrong");
            }
        }
        marked.keySet().forEach(name -> violations.add("the marked row " + name.getRow() + " is not listed"));
        if (Counters.get(rows, OmTables.UNFREED_BYTES)
                != sum(rows, OmTables.BLOCK_LEASES, BlockLease::getReplacedBytes)
                        + sum(rows, OmTables.DELETED, DeletedBlocks::getReplacedBytes)) {
            violations.add("the replaced blocks are summed wrong");
        }
        return violations;
    }

    private static <K, V> long sum(Reader rows, Table<K, V> table, ToLongFunction<V> value) {
        long sum = 0;
        try (Cursor<K, V> all = rows.scan(table, null, null)) {
            while (all.next()) {
                sum += value.applyAsLong(all.value());
            }
        }
        return sum;
    }
}
