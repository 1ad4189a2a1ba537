package io.ozone.om.state;

import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import org.jspecify.annotations.NullMarked;

/** Numbers in {@link OmTables#META} that have no row until they change. */
@NullMarked
public final class Counters {
    private Counters() {}

    public static long get(Reader rows, String name) {
        return rows.get(OmTables.META, name).orElse(0L);
    }

    public static void add(Tx tx, String name, long more) {
        if (more != 0) {
            tx.put(OmTables.META, name, get(tx, name) + more);
        }
    }
}
