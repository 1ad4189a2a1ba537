package io.ozone.om.tree;

import io.ozone.kv.Reader;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;

/**
 * The times from which the age of data counts. They come from the stamps of commands, never from the modification time
 * that a client can set.
 */
public final class WriteTimes {
    private WriteTimes() {}

    /**
     * When the row was last written or renamed. Releases before 0.3 kept no write time when a client set the
     * modification time; such a row is at least as new as its creation.
     */
    public static long of(Key key) {
        long written = key.getWrittenMillis() != 0 ? key.getWrittenMillis() : key.getModifiedMillis();
        return Math.max(Math.max(written, key.getCreatedMillis()), key.getRenamedMillis());
    }

    /**
     * Since when the key has its value under this name. A rename counts as a write, as in S3, where it is a copy. So
     * does the rename of a directory above the key.
     *
     * @param stored the rows as they are stored
     */
    public static long of(Reader stored, Bucket bucket, String name, Key key) {
        long latest = of(key);
        if (!Directories.areIn(bucket)) {
            return latest;
        }
        String bucketRow = Rows.bucket(bucket.getVolume(), bucket.getName());
        long directory = Directories.root(bucket);
        for (int start = 0, slash; (slash = name.indexOf('/', start)) >= 0; start = slash + 1) {
            Key above = stored.get(
                            OmTables.KEYS, Directories.row(bucketRow, directory, name.substring(start, slash + 1)))
                    .orElse(Key.getDefaultInstance());
            latest = Math.max(latest, above.getRenamedMillis());
            directory = above.getDirectoryId();
        }
        return latest;
    }
}
