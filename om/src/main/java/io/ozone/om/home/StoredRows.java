package io.ozone.om.home;

import com.google.protobuf.UnsafeByteOperations;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Codec;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.StoredRow;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Rows of any table with names as keys, in the form in which groups exchange them. */
public final class StoredRows {
    private static final Map<String, Table<?, ?>> TABLES = OmTables.SCHEMA.tables().stream()
            .filter(table -> table.keys().equals(Codec.TEXT))
            .collect(Collectors.toUnmodifiableMap(Table::name, table -> table));

    private StoredRows() {}

    /** @throws Refusal INVALID_ARGUMENT for a table that this release lacks */
    @SuppressWarnings("unchecked")
    public static Table<String, Object> table(String name) {
        Table<?, ?> table = TABLES.get(name);
        if (table == null) {
            throw new Refusal(ErrorCode.INVALID_ARGUMENT, "This OM has no table " + name);
        }
        return (Table<String, Object>) table;
    }

    public static StoredRow absent(Table<String, ?> table, String key) {
        return StoredRow.newBuilder().setTable(table.name()).setKey(key).build();
    }

    public static <V> StoredRow of(Table<String, V> table, String key, V value) {
        return absent(table, key).toBuilder()
                .setValue(UnsafeByteOperations.unsafeWrap(table.values().encode(value)))
                .build();
    }

    public static <V> StoredRow read(Reader rows, Table<String, V> table, String key) {
        return rows.get(table, key).map(value -> of(table, key, value)).orElseGet(() -> absent(table, key));
    }

    public static <V> Optional<V> valueOf(Table<?, V> table, StoredRow row) {
        return row.hasValue() ? Optional.of(table.values().decode(row.getValue().toByteArray())) : Optional.empty();
    }

    /** Stores or deletes the row. */
    public static void write(Tx tx, StoredRow row) {
        Table<String, Object> table = table(row.getTable());
        valueOf(table, row)
                .ifPresentOrElse(value -> tx.put(table, row.getKey(), value), () -> tx.delete(table, row.getKey()));
    }
}
