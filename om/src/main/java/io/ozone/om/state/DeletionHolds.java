package io.ozone.om.state;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.wire.om.DeletionHold;
import java.util.ArrayList;
import java.util.List;

/** Reads what keeps OM from freeing deleted blocks: the holds of backups, and a restore that is not confirmed. */
public final class DeletionHolds {
    /** The result of {@link #heldFromMillis} when nothing is held. */
    public static final long NONE = Long.MAX_VALUE;

    private DeletionHolds() {}

    public static List<DeletionHold> all(Reader rows) {
        List<DeletionHold> holds = new ArrayList<>();
        try (Cursor<String, DeletionHold> cursor = rows.scan(OmTables.DELETION_HOLDS, null, null)) {
            while (cursor.next()) {
                holds.add(cursor.value());
            }
        }
        return holds;
    }

    /** The time of the restored state; 0 = no restore waits for its confirmation. */
    public static long restoredMillis(Reader rows) {
        return rows.get(OmTables.META, OmTables.RESTORED).orElse(0L);
    }

    /** Blocks that were deleted at this time or later must be kept. Until a confirmation, any time may be restored. */
    public static long heldFromMillis(Reader rows) {
        long from =
                all(rows).stream().mapToLong(DeletionHold::getFromMillis).min().orElse(NONE);
        boolean holdsLeftHistory =
                from <= rows.get(OmTables.META, OmTables.LEFT_HISTORY).orElse(-1L);
        return restoredMillis(rows) > 0 || holdsLeftHistory ? 0 : from;
    }
}
