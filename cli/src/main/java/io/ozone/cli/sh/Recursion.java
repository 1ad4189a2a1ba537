package io.ozone.cli.sh;

import io.ozone.client.BucketInfo;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.Page;
import io.ozone.client.UploadInfo;
import io.ozone.client.UploadPage;
import io.ozone.client.VersionName;
import io.ozone.client.VersionPage;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.util.ArrayList;
import java.util.List;

/** Deletes the contents of a bucket or volume. */
public final class Recursion {
    private static final int PAGE = 1000;

    private Recursion() {}

    /** Runs the deletion. When it fails because there are contents, the error mentions {@code -r}. */
    public static void deleteOrSuggest(boolean recursive, String what, Runnable deletion) {
        try {
            deletion.run();
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.BUCKET_NOT_EMPTY && e.code() != ErrorCode.VOLUME_NOT_EMPTY) {
                throw e;
            }
            String hint = recursive
                    ? "; the remaining versions are locked or were written during the deletion"
                    : ", or use -r, which deletes " + what;
            throw new OzoneException(e.code(), e.getMessage() + hint, e);
        }
    }

    /**
     * Deletes all versions of all keys, except locked ones, and aborts multipart uploads.
     *
     * @return number of deleted versions; in a bucket that never kept versions, of deleted keys
     */
    public static long emptyBucket(OzoneBucket bucket) {
        requireNoSnapshots(bucket);
        abortUploads(bucket);
        long deleted = 0;
        String key = "";
        String versionId = "";
        while (true) {
            VersionPage page = bucket.listVersions("", key, versionId, "", PAGE);
            List<VersionName> names = page.versions().stream()
                    .map(version ->
                            new VersionName(version.key().name(), version.key().versionId()))
                    .toList();
            if (!names.isEmpty()) {
                deleted += bucket.deleteAll(List.of(), names).versions().stream()
                        .filter(version -> !version.missing() && !version.locked() && !version.deleteMarker())
                        .count();
            }
            if (!page.truncated()) {
                return deleted;
            }
            key = page.nextKey();
            versionId = page.nextVersionId();
        }
    }

    /** OM would refuse to delete the bucket only when its keys are gone. */
    private static void requireNoSnapshots(OzoneBucket bucket) {
        if (bucket.snapshots().list("", "", 1).items().isEmpty()) {
            return;
        }
        throw ErrorCode.INVALID_BUCKET_STATE.failure(
                "Bucket %s/%s has snapshots, so its keys were not deleted; run 'ozone sh snapshot delete' first",
                bucket.volume(), bucket.name());
    }

    private static void abortUploads(OzoneBucket bucket) {
        UploadPage page = bucket.listUploads("", "", "", "", PAGE);
        while (true) {
            for (UploadInfo upload : page.uploads()) {
                try {
                    bucket.abortUpload(upload.key(), upload.uploadId());
                } catch (OzoneException e) {
                    if (e.code() != ErrorCode.NO_SUCH_UPLOAD) {
                        throw e;
                    }
                }
            }
            if (!page.truncated()) {
                return;
            }
            page = bucket.listUploads("", page.nextKey(), page.nextUploadId(), "", PAGE);
        }
    }

    /** @return number of keys that were deleted */
    public static long emptyVolume(OzoneClient client, String volume) {
        List<BucketInfo> buckets = new ArrayList<>();
        Page<BucketInfo> page;
        do {
            page = client.listBuckets(
                    volume,
                    "",
                    buckets.isEmpty() ? "" : buckets.get(buckets.size() - 1).name(),
                    PAGE);
            buckets.addAll(page.items());
        } while (page.truncated());
        buckets.stream()
                .filter(bucket -> !bucket.isLink())
                .forEach(bucket -> requireNoSnapshots(client.bucket(volume, bucket.name())));
        long deleted = 0;
        for (BucketInfo bucket : buckets) {
            if (!bucket.isLink()) {
                deleted += emptyBucket(client.bucket(volume, bucket.name()));
            }
            client.deleteBucket(volume, bucket.name());
        }
        return deleted;
    }
}
