package io.ozone.om.command.bucket;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Cursor;
import io.ozone.kv.Tx;
import io.ozone.om.command.snapshot.Followers;
import io.ozone.om.state.LinkRecords;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.om.tree.DeletedDirectories;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.DeleteBucketCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.Prefix;
import io.ozone.wire.om.Upload;
import java.util.ArrayList;
import java.util.List;

/**
 * Deletes a bucket that has no keys, versions, snapshots or multipart uploads, together with its configurations. Open
 * write sessions in it can't be committed any more.
 */
public final class DeleteBucket {
    /** Most uploads named in an error message. */
    private static final int MAX_NAMED = 3;

    private DeleteBucket() {}

    public static OmReply apply(Tx tx, Stamp stamp, DeleteBucketCommand command) {
        Bucket bucket = withoutFollowers(tx, stamp, command);
        checkSnapshots(bucket);
        boolean tree = Directories.areIn(bucket);
        if (bucket.getUsedNamespace() > 0 && (!tree || hasKeys(tx, bucket))) {
            throw new Refusal(
                    ErrorCode.BUCKET_NOT_EMPTY,
                    "Bucket " + bucket.getVolume() + "/" + bucket.getName() + " holds " + bucket.getUsedNamespace()
                            + (Versions.areIn(bucket) ? " versions of keys" : " keys") + "; delete them first");
        }
        checkMarkers(tx, bucket);
        checkUploads(tx, bucket);
        if (tree) {
            // Directories without keys, and what is left of deleted ones.
            DeletedDirectories.add(TreeTx.of(tx).stored(), stamp, bucket, Directories.root(bucket));
        }
        Configurations.deleteAll(tx, bucket);
        String bucketRow = Rows.bucket(bucket.getVolume(), bucket.getName());
        if (tx.contains(OmTables.SNAPSHOT_SCHEDULES, bucketRow)) {
            tx.delete(OmTables.SNAPSHOT_SCHEDULES, bucketRow);
        }
        if (bucket.getPrefixAcls()) {
            deletePrefixes(tx, bucket);
        }
        LinkRecords.remove(tx, bucket);
        tx.delete(OmTables.BUCKETS, bucketRow);
        BucketCounts.change(
                tx,
                BucketCounts.withChangedEntries(Namespace.volume(tx, bucket.getVolume()), stamp),
                -1,
                -bucket.getSpaceQuota());
        return OmReply.getDefaultInstance();
    }

    /** A refusal undoes this. */
    private static Bucket withoutFollowers(Tx tx, Stamp stamp, DeleteBucketCommand command) {
        Followers.removeAll(tx, stamp, Rows.bucket(command.getVolume(), command.getBucket()));
        return Namespace.bucketOrLink(tx, command.getVolume(), command.getBucket());
    }

    private static void checkSnapshots(Bucket bucket) {
        if (bucket.hasSnapshots()) {
            String name = bucket.getVolume() + "/" + bucket.getName();
            throw new Refusal(
                    ErrorCode.INVALID_BUCKET_STATE,
                    bucket.getSnapshots().getCount() > 0
                            ? "Bucket " + name + " has snapshots; delete them first, with 'ozone sh snapshot delete'"
                            : "The snapshots of bucket " + name + " are still being deleted; try again in a minute");
        }
    }

    private static void deletePrefixes(Tx tx, Bucket bucket) {
        List<String> found = new ArrayList<>();
        try (Cursor<String, Prefix> rows =
                tx.scan(OmTables.PREFIXES, Rows.keysOf(bucket.getVolume(), bucket.getName()), null)) {
            while (rows.next()) {
                found.add(rows.key());
            }
        }
        found.forEach(row -> tx.delete(OmTables.PREFIXES, row));
    }

    /** What is left of deleted directories counts as well, and hinders nobody. */
    private static boolean hasKeys(Tx tx, Bucket bucket) {
        try (Cursor<String, Key> rows =
                tx.scan(OmTables.KEYS, Rows.keysOf(bucket.getVolume(), bucket.getName()), null)) {
            return rows.next();
        }
    }

    /**
     * Refuses a bucket with delete markers. They don't count as usage, so a bucket without usage can have only these.
     */
    private static void checkMarkers(Tx tx, Bucket bucket) {
        if (!Versions.areIn(bucket)) {
            return;
        }
        try (Cursor<String, Key> rows =
                tx.scan(OmTables.VERSIONS, Rows.keysOf(bucket.getVolume(), bucket.getName()), null)) {
            if (rows.next()) {
                throw new Refusal(
                        ErrorCode.BUCKET_NOT_EMPTY,
                        "Bucket " + bucket.getVolume() + "/" + bucket.getName()
                                + " has delete markers, the first of key " + Rows.keyName(rows.key())
                                + "; delete them, by their version ids, first");
            }
        }
    }

    private static void checkUploads(Tx tx, Bucket bucket) {
        List<String> uploads = new ArrayList<>();
        boolean more = false;
        try (Cursor<String, Upload> rows =
                tx.scan(OmTables.UPLOADS, Rows.keysOf(bucket.getVolume(), bucket.getName()), null)) {
            while (!more && rows.next()) {
                more = uploads.size() == MAX_NAMED;
                if (!more) {
                    uploads.add(Rows.uploadIdOf(rows.key()) + " of key " + Rows.keyName(rows.key()));
                }
            }
        }
        if (!uploads.isEmpty()) {
            throw new Refusal(
                    ErrorCode.BUCKET_NOT_EMPTY,
                    "Bucket " + bucket.getVolume() + "/" + bucket.getName() + " has multipart uploads under way: "
                            + String.join(", ", uploads) + (more ? " and more" : "")
                            + "; complete or abort them first");
        }
    }
}
