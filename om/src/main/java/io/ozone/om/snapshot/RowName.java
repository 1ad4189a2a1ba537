package io.ozone.om.snapshot;

import io.ozone.kv.Table;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.Key;
import java.util.HexFormat;

/**
 * The stored row of a key or version, and the names under which snapshots save it. This is stored format.
 *
 * <p>A saved row is {@code /volume/bucket/}, the table's letter, the rest, U+0000 and the snapshot's number. Rows of
 * keys have no U+0000, and those of versions exactly one, so saved rows sort as their live rows do.
 *
 * @param rest what follows the bucket and its slash
 */
public record RowName(String bucketRow, boolean isVersion, String rest) {
    private static final int DIGITS = 16;
    private static final char KEY = 'k';
    private static final char VERSION = 'v';

    /** Only in the index: a key of a deleted directory. These sort behind the other keys, so a diff skips them. */
    private static final char PURGED = 'p';

    /** A row of {@link OmTables#CHANGED_ROWS}. */
    public record Indexed(RowName name, long snapshot, boolean isPurged) {
        public static Indexed parse(String row) {
            String bucketRow = Rows.bucketOf(row);
            int end = bucketRow.length() + 1 + DIGITS;
            char letter = row.charAt(end + 1);
            return new Indexed(
                    new RowName(bucketRow, letter == VERSION, row.substring(end + 2)),
                    ~HexFormat.fromHexDigitsToLong(row, end - DIGITS, end),
                    letter == PURGED);
        }

        public String row() {
            return Snapshots.row(name.bucketRow, snapshot) + "/" + (isPurged ? PURGED : name.letter()) + name.rest;
        }

        public String savedRow() {
            return name.saved(snapshot);
        }
    }

    public static boolean isSaved(Table<?, ?> table) {
        return OmTables.KEYS.equals(table) || OmTables.VERSIONS.equals(table);
    }

    public static RowName of(Table<?, ?> table, String row) {
        String bucketRow = Rows.bucketOf(row);
        return new RowName(bucketRow, OmTables.VERSIONS.equals(table), row.substring(bucketRow.length() + 1));
    }

    public static RowName ofSaved(String savedRow) {
        String bucketRow = Rows.bucketOf(savedRow);
        int start = bucketRow.length() + 1;
        return new RowName(
                bucketRow,
                savedRow.charAt(start) == VERSION,
                savedRow.substring(start + 1, savedRow.length() - DIGITS - 1));
    }

    public static long snapshotOf(String savedRow) {
        return HexFormat.fromHexDigitsToLong(savedRow, savedRow.length() - DIGITS, savedRow.length());
    }

    public Table<String, Key> table() {
        return isVersion ? OmTables.VERSIONS : OmTables.KEYS;
    }

    public String live() {
        return bucketRow + "/" + rest;
    }

    /** Prefix of the saved values of all rows that begin with this one. */
    String savedStem() {
        return bucketRow + "/" + letter() + rest;
    }

    /** Prefix of this row's saved values. */
    String savedPrefix() {
        return savedStem() + '\0';
    }

    String saved(long snapshot) {
        return savedPrefix() + HexFormat.of().toHexDigits(snapshot);
    }

    private char letter() {
        return isVersion ? VERSION : KEY;
    }
}
