package io.ozone.om.tree;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.state.FreedBlocks;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Quotas;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.DeletedDirectory;
import io.ozone.wire.om.Key;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Directories that were deleted with something in them. No path leads there any more. What is in them is deleted in the
 * background, and counts for the quotas until then. All rows are as they are stored.
 */
public final class DeletedDirectories {
    /** Most rows that the creation of a bucket deletes itself. */
    private static final int ROWS_OF_SUCCESSOR = 500;

    private DeletedDirectories() {}

    public static void add(Tx stored, Stamp stamp, Bucket bucket, long directory) {
        add(
                stored,
                Rows.bucket(bucket.getVolume(), bucket.getName()),
                DeletedDirectory.newBuilder()
                        .setDirectoryId(directory)
                        .setBucketId(bucket.getObjectId())
                        .setDeletedMillis(stamp.timeMillis())
                        .setDeletedNumber(bucket.hasSnapshots() || bucket.getSharesBlocks() ? stamp.index() : 0)
                        .build());
    }

    private static void add(Tx stored, String bucketRow, DeletedDirectory directory) {
        stored.put(
                OmTables.DELETED_DIRECTORIES, Rows.deletedDirectory(bucketRow, directory.getDirectoryId()), directory);
    }

    /** The first row behind this one; null = there is none. */
    public static String next(Reader stored, String startAfter) {
        try (Cursor<String, DeletedDirectory> rows = scan(stored, startAfter)) {
            return rows.next() ? rows.key() : null;
        }
    }

    private static Cursor<String, DeletedDirectory> scan(Reader stored, String startAfter) {
        return stored.scan(OmTables.DELETED_DIRECTORIES, null, startAfter.isEmpty() ? null : startAfter);
    }

    /**
     * @param startAfter only directories whose rows are after this one; empty = all
     * @param limit most rows to delete
     */
    public static void purge(Tx stored, Stamp stamp, String startAfter, int limit) {
        Map<String, DeletedDirectory> directories = new LinkedHashMap<>();
        try (Cursor<String, DeletedDirectory> rows = scan(stored, startAfter)) {
            while (directories.size() < limit && rows.next()) {
                directories.put(rows.key(), rows.value());
            }
        }
        int left = limit;
        for (Map.Entry<String, DeletedDirectory> directory : directories.entrySet()) {
            if (left > 0) {
                left -= purge(stored, stamp, directory.getKey(), directory.getValue(), left);
            }
        }
    }

    /**
     * Deletes what is left of a deleted bucket, before a bucket without directories takes its name: there the rows
     * would be keys.
     *
     * @throws Refusal when it is too much for one command
     */
    public static void purgeBucket(Tx stored, Stamp stamp, String bucketRow) {
        for (int left = ROWS_OF_SUCCESSOR; left > 0; ) {
            String row;
            DeletedDirectory directory;
            try (Cursor<String, DeletedDirectory> rows =
                    stored.scan(OmTables.DELETED_DIRECTORIES, bucketRow + "/", null)) {
                if (!rows.next()) {
                    return;
                }
                row = rows.key();
                directory = rows.value();
            }
            left -= purge(stored, stamp, row, directory, left);
        }
        throw new Refusal(
                ErrorCode.INVALID_BUCKET_STATE,
                "The files of an earlier bucket " + bucketRow + " are still being deleted; try again in a minute");
    }

    /** @return number of deleted rows, and of blocks whose references may be counted */
    private static int purge(Tx stored, Stamp stamp, String row, DeletedDirectory directory, int limit) {
        String bucketRow = Rows.bucketOf(row);
        String inside = Directories.rowsIn(bucketRow, directory.getDirectoryId());
        String last = inside + directory.getPurgedName();
        Map<String, Key> children = new LinkedHashMap<>();
        int work = 0;
        try (Cursor<String, Key> rows = stored.scan(OmTables.KEYS, inside, last)) {
            while (work < limit && rows.next()) {
                last = rows.key();
                Key child = rows.value();
                children.put(last, child);
                work += 1 + (directory.getDeletedNumber() == 0 ? 0 : child.getBlocksCount());
            }
        }
        long bytes = 0;
        long keys = 0;
        for (Map.Entry<String, Key> child : children.entrySet()) {
            Key key = child.getValue();
            stored.delete(OmTables.KEYS, child.getKey());
            if (Directories.isDirectory(key)) {
                add(
                        stored,
                        bucketRow,
                        directory.toBuilder()
                                .setDirectoryId(key.getDirectoryId())
                                .clearPurgedName()
                                .build());
            }
            FreedBlocks.add(stored, stamp, child.getKey(), key.getReplication(), key.getBlocksList());
            bytes += Quotas.replicatedBytes(key);
            keys += Quotas.keys(key);
        }
        Bucket bucket = stored.get(OmTables.BUCKETS, bucketRow).orElse(null);
        // The bucket may have been deleted, and another one may have its name.
        if (keys > 0 && bucket != null && bucket.getObjectId() == directory.getBucketId()) {
            stored.put(OmTables.BUCKETS, bucketRow, Quotas.used(bucket, -bytes, -keys));
        }
        if (work < limit) {
            stored.delete(OmTables.DELETED_DIRECTORIES, row);
            return work + 1;
        }
        stored.put(
                OmTables.DELETED_DIRECTORIES,
                row,
                directory.toBuilder()
                        .setPurgedName(last.substring(inside.length()))
                        .build());
        return work;
    }
}
