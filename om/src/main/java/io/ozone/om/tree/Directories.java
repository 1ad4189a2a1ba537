package io.ozone.om.tree;

import io.ozone.common.acl.Trash;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.Key;
import java.util.HexFormat;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * The stored rows of a bucket with directories. A row is named by the id of the directory that it lies in and by its
 * name there, so that a directory is renamed or deleted with everything below it by one row.
 *
 * <p>A directory's name ends with a slash. Thus the rows of a directory are in the order of the keys' whole names:
 * {@code a}, {@code a-b}, {@code a/}, {@code a0}.
 */
public final class Directories {
    /** The directory at the top of a bucket that has the trash of each user. */
    public static final String TRASH = Trash.DIRECTORY;

    private static final Pattern ROW = Pattern.compile("/[^/]+/[^/]+/[0-9a-f]{16}/[^/]+/?");

    private Directories() {}

    public static boolean areIn(Bucket bucket) {
        return bucket.getLayout() == BucketLayout.FILE_SYSTEM_OPTIMIZED;
    }

    /** Id of the bucket's own directory. All others are higher. */
    public static long root(Bucket bucket) {
        return bucket.getRootDirectory() != 0 ? bucket.getRootDirectory() : bucket.getObjectId();
    }

    /** Common prefix of what lies in a directory. */
    public static String rowsIn(String bucketRow, long directory) {
        return bucketRow + "/" + HexFormat.of().toHexDigits(directory) + "/";
    }

    public static String row(String bucketRow, long directory, String name) {
        return rowsIn(bucketRow, directory) + name;
    }

    /** The last name of a row. */
    public static String nameOf(String row) {
        int end = row.endsWith("/") ? row.length() - 1 : row.length();
        return row.substring(row.lastIndexOf('/', end - 1) + 1);
    }

    /** Id of the directory in which the row lies. */
    public static long directoryOf(String row) {
        int start = Rows.bucketOf(row).length() + 1;
        return HexFormat.fromHexDigitsToLong(row, start, row.indexOf('/', start));
    }

    /** Whether a row looks like one in a directory. */
    public static boolean isRow(String row) {
        return ROW.matcher(row).matches();
    }

    /** Where modes are enforced, every user must be able to create a trash in {@link #TRASH}, and only that. */
    public static Key asSharedTrash(Bucket bucket, Key directory) {
        Key.Builder shared = directory.toBuilder().setOwner(bucket.getOwner());
        shared.getAttributesBuilder().setMode(01777);
        return shared.build();
    }

    public static boolean isDirectory(Key key) {
        return key.getDirectoryId() != 0;
    }

    /** Its count tells it, where a scan might pass over a million deleted rows. */
    public static boolean isEmpty(Reader stored, String bucketRow, Key directory) {
        return directory.hasChildren()
                ? directory.getChildren() == 0
                : isEmpty(stored, bucketRow, directory.getDirectoryId());
    }

    private static boolean isEmpty(Reader stored, String bucketRow, long directory) {
        try (Cursor<String, Key> rows = stored.scan(OmTables.KEYS, rowsIn(bucketRow, directory), null)) {
            return !rows.next();
        }
    }

    /**
     * The stored row for a key's whole name; null when a directory on the way is missing.
     *
     * @param name may end with a slash, for a directory
     */
    static String find(Reader stored, String bucketRow, long root, String name) {
        return find(stored, bucketRow, root, name, (end, directory) -> {});
    }

    /** @param passed is told each directory on the way, and where its name ends in the whole name */
    static String find(Reader stored, String bucketRow, long root, String name, BiConsumer<Integer, Key> passed) {
        long directory = root;
        int start = 0;
        for (int slash; (slash = name.indexOf('/', start)) >= 0 && slash < name.length() - 1; start = slash + 1) {
            Key found = stored.get(OmTables.KEYS, row(bucketRow, directory, name.substring(start, slash + 1)))
                    .orElse(null);
            if (found == null) {
                return null;
            }
            passed.accept(slash + 1, found);
            directory = found.getDirectoryId();
        }
        return row(bucketRow, directory, name.substring(start));
    }

    /** Refuses names that have no place in a tree, as {@code a//b} and {@code a/../b}. */
    public static void checkName(String part, String whole) {
        String name = part.endsWith("/") ? part.substring(0, part.length() - 1) : part;
        if (name.isEmpty() || name.equals(".") || name.equals("..")) {
            throw new Refusal(
                    ErrorCode.INVALID_KEY_NAME,
                    "'" + whole + "' can't be a key of a bucket with directories: '" + name
                            + "' is no name of a directory or file");
        }
    }
}
