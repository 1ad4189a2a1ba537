package io.ozone.om.home;

import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.om.state.Counters;
import io.ozone.om.state.OmTables;
import io.ozone.wire.om.Home;
import io.ozone.wire.om.StoredRow;
import java.util.HexFormat;

/**
 * The names of the rows that have changed in a bucket since it began to leave, in the order of the changes. A target
 * logs the rows of shared blocks that it has received, because nothing else would find them all if it had to drop them.
 */
public final class MoveLog {
    private static final String SEQUENCE = "#MOVE_LOG";

    private MoveLog() {}

    /** For a row whose name does not tell its bucket, so that {@link HomeTx} can neither guard nor log it. */
    public static void beforeChange(Tx stored, String bucketRow, Table<String, ?> table, String row) {
        Homes.find(stored).ifPresent(homes -> beforeChange(stored, homes, bucketRow, table, row));
    }

    static void beforeChange(Tx stored, Homes homes, String bucketRow, Table<?, ?> table, String row) {
        if (!homes.hasRows(bucketRow)) {
            throw homes.elsewhere(bucketRow);
        }
        // The last page has the rows that are named like the bucket.
        if (homes.of(bucketRow).getPhase() == Home.Phase.LEAVING && !row.equals(bucketRow)) {
            add(stored, bucketRow, table.name(), row);
        }
    }

    public static void add(Tx stored, String bucketRow, String table, String row) {
        Counters.add(stored, SEQUENCE, 1);
        stored.put(
                OmTables.MOVE_LOG,
                bucketRow + "/" + HexFormat.of().toHexDigits(Counters.get(stored, SEQUENCE)),
                StoredRow.newBuilder().setTable(table).setKey(row).build());
    }
}
