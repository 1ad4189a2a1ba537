package io.ozone.integration.mirror;

import com.google.common.hash.Hashing;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectVersion;

/** What an S3 client sees of a bucket. It shares no code with the copier or with its verification. */
final class BucketContent {
    private BucketContent() {}

    /** A line for each version, and then for each delete marker. Short pages make it use their markers. */
    static List<String> of(S3Client s3, String bucket) {
        List<String> versions = new ArrayList<>();
        List<String> markers = new ArrayList<>();
        for (ListObjectVersionsResponse page : s3.listObjectVersionsPaginator(
                request -> request.bucket(bucket).encodingType(EncodingType.URL).maxKeys(3))) {
            page.versions().forEach(version -> versions.add(describe(s3, bucket, version)));
            page.deleteMarkers()
                    .forEach(marker -> markers.add(line(
                            "marker", marker.key(), marker.versionId(), marker.lastModified(), marker.isLatest())));
        }
        versions.addAll(markers);
        return versions;
    }

    private static String describe(S3Client s3, String bucket, ObjectVersion version) {
        String key = version.key();
        String id = version.versionId();
        ResponseBytes<GetObjectResponse> object =
                s3.getObjectAsBytes(request -> request.bucket(bucket).key(key).versionId(id));
        GetObjectResponse head = object.response();
        Supplier<Long> firstPart = () -> s3.headObject(
                        request -> request.bucket(bucket).key(key).versionId(id).partNumber(1))
                .contentLength();
        return line(
                key,
                id,
                version.isLatest(),
                version.lastModified(),
                version.eTag(),
                Hashing.sha256().hashBytes(object.asByteArrayUnsafe()),
                version.eTag().contains("-") ? firstPart.get() : "whole",
                head.contentType(),
                head.cacheControl(),
                new TreeMap<>(head.metadata()),
                head.objectLockModeAsString(),
                head.objectLockRetainUntilDate(),
                "ON".equals(head.objectLockLegalHoldStatusAsString()),
                s3.getObjectTagging(request -> request.bucket(bucket).key(key).versionId(id)).tagSet().stream()
                        .map(tag -> tag.key() + "=" + tag.value())
                        .sorted()
                        .toList());
    }

    private static String line(Object... values) {
        return Arrays.toString(values);
    }
}
