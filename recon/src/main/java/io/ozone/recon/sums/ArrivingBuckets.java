package io.ozone.recon.sums;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.home.BucketTables;
import io.ozone.om.home.Homes;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.Home;
import io.ozone.wire.recon.CopyProgress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The rows of a bucket that arrives from another OM group are of different moments, so a directory can have two names
 * or lie below itself. They are therefore counted after the move, by a walk of their own. Each such bucket has a row in
 * {@link SumTables#PROGRESS}. An instance remembers these rows, so it suits one moment.
 */
@NullMarked
final class ArrivingBuckets {
    private static final List<Source> SOURCES = Source.ALL.stream()
            .filter(source -> BucketTables.isBelowBucket(source.table))
            .toList();
    private static final CopyProgress UNCOUNTED = CopyProgress.newBuilder()
            .setCountedTables(SOURCES.getFirst().number)
            .build();

    private final Reader rows;
    private final boolean hasGroups;
    private final Map<String, Optional<CopyProgress>> walks = new HashMap<>();

    ArrivingBuckets(Reader rows) {
        this.rows = rows;
        this.hasGroups = Homes.find(rows).isPresent();
    }

    /** For each changed row of the homeTable. */
    static void noteChange(Tx tx, String bucketRow, Home home) {
        if (home.getPhase() == Home.Phase.ARRIVING && home.getPages() == 0) {
            tx.put(SumTables.PROGRESS, bucketRow, UNCOUNTED);
        }
    }

    /** For a checkpoint, which may have been taken during moves. */
    static void noteAll(Reader stored, Tx tx) {
        String group = Homes.stateOf(stored).getName();
        try (Cursor<String, Home> homes = stored.scan(OmTables.HOMES, null, null)) {
            while (homes.next()) {
                if (isForeign(homes.value(), group)) {
                    tx.put(SumTables.PROGRESS, homes.key(), UNCOUNTED);
                }
            }
        }
    }

    private static boolean isForeign(Home home, String group) {
        return home.getPhase() != Home.Phase.SETTLED
                && !home.getRoute().getGroup().equals(group);
    }

    /** Whether the sums have the row; empty = its bucket has no walk of its own. */
    Optional<Boolean> isCounted(Source source, String row) {
        if (!hasGroups) {
            return Optional.empty();
        }
        return BucketTables.bucketOf(source.table, row)
                .filter(_ -> SOURCES.contains(source))
                .flatMap(bucket -> walks.computeIfAbsent(bucket, _ -> rows.get(SumTables.PROGRESS, bucket)))
                .map(walk -> source.compareTo(Source.numbered(walk.getCountedTables())) < 0
                        || (source.number == walk.getCountedTables() && Rows.compare(row, walk.getCountedRow()) <= 0));
    }

    /** A bucket whose move has ended here, and whose rows the sums still lack. */
    Optional<Map.Entry<String, CopyProgress>> findUncounted() {
        if (hasGroups) {
            String group = Homes.stateOf(rows).getName();
            try (Cursor<String, CopyProgress> found = rows.scan(SumTables.PROGRESS, "/", null)) {
                while (found.next()) {
                    if (!isForeign(Homes.homeOf(rows, found.key()), group)) {
                        return Optional.of(Map.entry(found.key(), found.value()));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Adds the next rows of a bucket from {@link #findUncounted} to the sums. */
    void countMore(Tx tx, String bucketRow, CopyProgress before, int limit) {
        RowSums sums = new RowSums(tx);
        RowSums.Side side = sums.adding();
        CopyProgress.Builder walk = before.toBuilder();
        int left = limit;
        for (Source source :
                SOURCES.subList(SOURCES.indexOf(Source.numbered(before.getCountedTables())), SOURCES.size())) {
            if (source.number != walk.getCountedTables()) {
                walk.setCountedTables(source.number).clearCountedRow();
            }
            try (Cursor<String, ?> found = rows.scan(source.table, bucketRow + "/", walk.getCountedRow())) {
                for (; left > 0 && found.next(); left--) {
                    walk.setCountedRow(found.key());
                    side.count(source, found.key(), found.value());
                }
            }
            if (left == 0) {
                break;
            }
        }
        sums.write();
        if (left > 0) {
            tx.delete(SumTables.PROGRESS, bucketRow);
        } else {
            tx.put(
                    SumTables.PROGRESS,
                    bucketRow,
                    walk.setCountedRows(before.getCountedRows() + limit).build());
        }
    }
}
