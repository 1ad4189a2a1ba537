package io.ozone.om.background;

import com.google.common.collect.Lists;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.kv.Cursor;
import io.ozone.kv.Snapshot;
import io.ozone.kv.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a cleanup over a table, page by page. It continues at the cursor of an unfinished run, and holds no
 * snapshot while commands are under way.
 */
final class TableSweep {
    private static final Logger LOG = LoggerFactory.getLogger(TableSweep.class);
    private static final int PAGE_ROWS = 10_000;
    private static final int PAGE_BATCHES = 100;

    interface Action {
        void on(List<String> rows) throws InterruptedException;
    }

    private final Proposals proposals;
    private final TaskRuns runs;

    TableSweep(Proposals proposals, TaskRuns runs) {
        this.proposals = proposals;
        this.runs = runs;
    }

    /**
     * @return the number of rows that were due
     * @throws OzoneException at once for a passing failure, and after the last row for a lasting one
     */
    <V> long run(Table<String, V> table, Predicate<V> isDue, int batchSize, Action action) throws InterruptedException {
        List<String> cursor = runs.cursor();
        OzoneException failure = null;
        long count = 0;
        do {
            List<String> due = new ArrayList<>();
            try {
                cursor = readPage(table, cursor, isDue, (long) PAGE_BATCHES * batchSize, due);
            } catch (OzoneException e) {
                if (!TaskRuns.isLasting(e)) {
                    throw e;
                }
                // The scan can't pass a damaged file. The rows before it are still cleaned, in later runs too.
                cursor = List.of();
                failure = e;
            }
            for (List<String> batch : Lists.partition(due, batchSize)) {
                if (!proposals.isLeader()) {
                    return count;
                }
                try {
                    action.on(batch);
                    count += batch.size();
                } catch (OzoneException e) {
                    if (!TaskRuns.isLasting(e)) {
                        throw e;
                    }
                    // It would fail again, and no later row would get its turn.
                    LOG.error("The task {} skips {} rows: {}", runs.name(), batch.size(), e.getMessage());
                    failure = e;
                }
            }
            runs.advance(cursor);
        } while (!cursor.isEmpty() && proposals.isLeader());
        if (failure != null) {
            throw failure;
        }
        return count;
    }

    /** A row that can't be decoded is kept, and holds up no other. */
    private <V> boolean isDue(Cursor<String, V> row, Predicate<V> isDue) {
        try {
            return isDue.test(row.value());
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.CORRUPT) {
                throw e;
            }
            LOG.error("The task {} skips the row {}: {}", runs.name(), row.key(), e.getMessage());
            return false;
        }
    }

    /** Returns the cursor after the page, which is empty at the end of the table. */
    private <V> List<String> readPage(
            Table<String, V> table, List<String> cursor, Predicate<V> isDue, long mostDue, List<String> due) {
        try (Snapshot rows = proposals.rows();
                Cursor<String, V> found = rows.scan(table, null, cursor.isEmpty() ? null : cursor.get(0))) {
            for (int seen = 1; found.next(); seen++) {
                if (isDue(found, isDue)) {
                    due.add(found.key());
                }
                if (seen == PAGE_ROWS || due.size() == mostDue) {
                    return List.of(found.key());
                }
            }
        }
        return List.of();
    }
}
