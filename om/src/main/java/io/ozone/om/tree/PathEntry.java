package io.ozone.om.tree;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;

/**
 * A file or directory, found by its path.
 *
 * @param row where it is stored; empty for the bucket itself
 * @param path as given, without a slash at its end
 */
public record PathEntry(String row, String path, Key key) {
    public boolean isDirectory() {
        return Directories.isDirectory(key);
    }

    /** The name of its key: that of a directory ends with a slash. */
    public String name() {
        return isDirectory() ? path + "/" : path;
    }

    /**
     * Null when there is none.
     *
     * @param stored the rows as they are stored
     * @param path without a slash at its end; empty = the bucket itself
     */
    public static PathEntry find(Reader stored, Bucket bucket, String path) {
        requireDirectories(bucket);
        if (path.isEmpty()) {
            return new PathEntry("", "", rootOf(bucket));
        }
        String row = Directories.find(
                stored, Rows.bucket(bucket.getVolume(), bucket.getName()), Directories.root(bucket), path);
        if (row == null) {
            return null;
        }
        Key file = stored.get(OmTables.KEYS, row).orElse(null);
        if (file != null) {
            return new PathEntry(row, path, file);
        }
        String directory = row + "/";
        return stored.get(OmTables.KEYS, directory)
                .map(key -> new PathEntry(directory, path, key))
                .orElse(null);
    }

    /** As {@link #find}; refuses when there is none. */
    public static PathEntry require(Reader stored, Bucket bucket, String path) {
        PathEntry found = find(stored, bucket, path);
        if (found == null) {
            throw new Refusal(
                    ErrorCode.KEY_NOT_FOUND,
                    "There is no file or directory " + path + " in " + bucket.getVolume() + "/" + bucket.getName());
        }
        return found;
    }

    /** The directory that contains the path; refuses when there is none. */
    public static PathEntry requireParent(Reader stored, Bucket bucket, String path) {
        return require(stored, bucket, parentOf(path)).requireDirectory();
    }

    PathEntry requireDirectory() {
        if (!isDirectory()) {
            throw new Refusal(ErrorCode.NOT_A_DIRECTORY, "'" + path + "' is a file, not a directory");
        }
        return this;
    }

    /** Empty for what lies in the bucket itself. */
    public static String parentOf(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    public static Key rootOf(Bucket bucket) {
        Key.Builder root = Key.newBuilder()
                .setObjectId(bucket.getObjectId())
                .setDirectoryId(Directories.root(bucket))
                .setCreatedMillis(bucket.getCreatedMillis())
                .setModifiedMillis(bucket.getModifiedMillis())
                .setOwner(bucket.getOwner());
        return (bucket.hasAttributes() ? root.setAttributes(bucket.getAttributes()) : root).build();
    }

    private static void requireDirectories(Bucket bucket) {
        if (!Directories.areIn(bucket)) {
            throw new Refusal(
                    ErrorCode.INVALID_BUCKET_STATE,
                    "Bucket " + bucket.getVolume() + "/" + bucket.getName() + " has no directories: its layout is "
                            + bucket.getLayout()
                            + ". Use it through S3 (s3a://), or a bucket with the layout FILE_SYSTEM_OPTIMIZED");
        }
    }
}
