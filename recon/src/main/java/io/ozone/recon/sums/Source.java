package io.ozone.recon.sums;

import io.ozone.kv.Table;
import io.ozone.om.state.OmTables;
import java.util.List;

/** The tables of OM that are summed, in the order of the first count. Names and numbers are stored. */
@SuppressWarnings("ImmutableEnumChecker") // codecs have no state
public enum Source {
    VOLUMES(0, OmTables.VOLUMES),
    BUCKETS(1, OmTables.BUCKETS),
    KEYS(2, OmTables.KEYS),
    VERSIONS(3, OmTables.VERSIONS),
    OPEN_KEYS(4, OmTables.OPEN_KEYS),
    UPLOADS(5, OmTables.UPLOADS),
    PARTS(6, OmTables.PARTS),
    DELETED_KEYS(7, OmTables.DELETED),
    DELETED_DIRECTORIES(8, OmTables.DELETED_DIRECTORIES),
    /** A store whose count is past this table without it comes from a release that forwards no block. */
    SHARED_BLOCKS(10, OmTables.SHARED_BLOCKS),
    SAVED_ROWS(9, OmTables.SAVED_ROWS);

    static final List<Source> ALL = List.of(values());

    final int number;
    final Table<String, ?> table;

    Source(int number, Table<String, ?> table) {
        this.number = number;
        this.table = table;
    }

    static Source numbered(int number) {
        for (Source source : ALL) {
            if (source.number == number) {
                return source;
            }
        }
        throw new IllegalArgumentException("no table has the number " + number);
    }

    /** The source that is counted next; the last source follows itself. */
    Source next() {
        return ALL.get(Math.min(ALL.indexOf(this) + 1, ALL.size() - 1));
    }

    /** Stands for the source in the rows of {@link SumTables#CONTAINER_KEYS}. */
    char symbol() {
        return (char) ('0' + number);
    }

    static Source withSymbol(char symbol) {
        return numbered(symbol - '0');
    }

    /** Null for a table that is not summed. */
    static Source of(Table<?, ?> table) {
        for (Source source : ALL) {
            if (source.table.name().equals(table.name())) {
                return source;
            }
        }
        return null;
    }
}
