package io.ozone.om.snapshot;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;

/** Finds the live rows that differ from a snapshot, a batch at a time. A restore and its dry run use the same walk. */
public abstract sealed class RestoreWalk permits KeyRestoreWalk, TreeRestoreWalk {
    /**
     * A live row that must get another value.
     *
     * @param name the whole name of the key, file or directory
     * @param parentRow of its directory; empty = the bucket itself
     * @param live {@link SavedRows#ABSENT} for none, as is {@code wanted}
     */
    public record Difference(String name, RowName row, String parentRow, Key live, Key wanted) {}

    /** Receives the differences, and may remove them. */
    public interface Visitor {
        void visit(Difference difference);
    }

    /** Names are read in chunks, because no cursor may be open while the visitor writes. */
    static final int CHUNK = 64;

    final Reader stored;
    final Bucket bucket;
    final String bucketRow;
    final long snapshot;
    final String scope;
    private int left;

    RestoreWalk(Reader stored, Bucket bucket, long snapshot, String scope) {
        this.stored = stored;
        this.bucket = bucket;
        this.bucketRow = Rows.bucket(bucket.getVolume(), bucket.getName());
        this.snapshot = snapshot;
        this.scope = scope;
    }

    /** The scope is that of {@code RestoreSnapshotCommand}. */
    public static RestoreWalk of(Reader stored, Bucket bucket, long snapshot, String scope) {
        return Directories.areIn(bucket)
                ? new TreeRestoreWalk(stored, bucket, snapshot, scope)
                : new KeyRestoreWalk(stored, bucket, snapshot, scope);
    }

    /** Refuses a restore that would remove a lock, or whose scope names nothing. */
    public final void check() {
        if (bucket.getObjectLock()) {
            throw new Refusal(
                    ErrorCode.INVALID_BUCKET_STATE,
                    "Bucket " + bucketRow + " has object lock, so no snapshot can be restored in place. Copy keys out"
                            + " of the snapshot instead");
        }
        if (!scope.isEmpty()) {
            checkScope();
        }
    }

    abstract void checkScope();

    final Refusal missingScope() {
        return new Refusal(
                ErrorCode.KEY_NOT_FOUND,
                "Neither the snapshot nor the bucket has '" + scope
                        + "'. Give a key, a directory, or a prefix that ends with a slash");
    }

    /**
     * Walks one batch.
     *
     * @param position what the previous batch has returned; empty for the first
     * @param limit the batch ends after so many rows and blocks
     * @return empty = this was the last batch
     */
    public final String run(String position, int limit, Visitor visitor) {
        left = Math.max(1, limit);
        return run(position, visitor);
    }

    abstract String run(String position, Visitor visitor);

    /** Counts one row, and returns whether the batch ends with that row. */
    final boolean endsBatch() {
        return --left <= 0;
    }

    final void compare(Difference found, Visitor visitor) {
        left -= found.live.getBlocksCount() + found.wanted.getBlocksCount();
        if (!content(found.live).equals(content(found.wanted))) {
            visitor.visit(found);
        }
    }

    final Key live(RowName row) {
        return stored.get(row.table(), row.live()).orElse(SavedRows.ABSENT);
    }

    /** Leaves out what a restore or a rewrite changes, and what a directory's entries change. */
    private static Key content(Key key) {
        return SnapshotReader.asWritten(SnapshotReader.closed(key))
                .clearUpdateId()
                .clearRenamedMillis()
                .clearNoncurrentMillis()
                .clearWriterOrder()
                .clearRenameOrder()
                .clearDirectoryId()
                .clearChildren()
                .setAttributes(key.getAttributes().toBuilder().clearEntriesMillis())
                .build();
    }
}
