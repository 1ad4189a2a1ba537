package io.ozone.client;

import io.ozone.common.checksum.KeyEtags;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Expiration;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.Part;
import io.ozone.wire.om.PartList;
import io.ozone.wire.om.Upload;
import io.ozone.wire.om.Volume;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Converts the rows in OM's replies into the records of the API. */
final class Rows {
    private Rows() {}

    static VolumeInfo volume(Volume row) {
        return new VolumeInfo(
                row.getName(),
                row.getOwner(),
                row.getCreatedMillis(),
                row.getModifiedMillis(),
                row.getSpaceQuota(),
                row.getNamespaceQuota(),
                row.getUsedNamespace(),
                row.getObjectId(),
                row.getAttributes());
    }

    static BucketInfo bucket(Bucket row) {
        return new BucketInfo(
                row.getVolume(),
                row.getName(),
                row.getOwner(),
                row.getCreatedMillis(),
                row.getModifiedMillis(),
                row.getLayout(),
                row.hasReplication() ? row.getReplication() : null,
                row.getSpaceQuota(),
                row.getNamespaceQuota(),
                row.getUsedBytes(),
                row.getUsedNamespace(),
                row.getVersioning(),
                row.getObjectLock(),
                row.hasSource()
                        ? row.getSource().getVolume() + "/" + row.getSource().getBucket()
                        : "",
                row.getAttributes());
    }

    /** A key of a listing. */
    static KeyInfo key(String volume, String bucket, String name, Key row) {
        return key(volume, bucket, name, row, "", null, List.of());
    }

    /** A key from the reply to the command that wrote it. */
    static KeyInfo key(String volume, String bucket, String name, OmReply reply) {
        return key(
                volume,
                bucket,
                name,
                reply.getKey(),
                reply.getVersionId(),
                reply.hasExpiration() ? reply.getExpiration() : null,
                List.of());
    }

    /** A key that was looked up. */
    static KeyInfo key(
            String volume, String bucket, String name, io.ozone.wire.om.KeyInfo found, List<BlockLocation> locations) {
        return key(
                volume,
                bucket,
                name,
                found.getKey(),
                found.getVersionId(),
                found.hasExpiration() ? found.getExpiration() : null,
                locations);
    }

    private static KeyInfo key(
            String volume,
            String bucket,
            String name,
            Key row,
            String versionId,
            Expiration expiration,
            List<BlockLocation> locations) {
        return new KeyInfo(
                volume,
                bucket,
                name,
                row.getLength(),
                row.getCreatedMillis(),
                row.getModifiedMillis(),
                row.getPartNumber() > 0 ? row.getEtag() : KeyEtags.of(row),
                row.getReplication(),
                row.getUpdateId(),
                versionId,
                map(row.getMetadataList()),
                map(row.getTagsList()),
                row.getOwner(),
                row.getPartsCount() == 0 ? List.of() : new KeyParts(row.getPartsList()),
                expiration,
                row.getLock(),
                row.getEncryption(),
                List.copyOf(locations));
    }

    static KeyVersion version(String volume, String bucket, io.ozone.wire.om.KeyVersion row) {
        return new KeyVersion(
                key(volume, bucket, row.getName(), row.getKey(), row.getVersionId(), null, List.of()),
                row.getLatest(),
                row.getKey().getDeleteMarker());
    }

    static io.ozone.wire.om.VersionName name(VersionName version) {
        return io.ozone.wire.om.VersionName.newBuilder()
                .setKey(version.key())
                .setVersionId(version.versionId())
                .build();
    }

    static DeletedVersion deletedVersion(io.ozone.wire.om.DeletedVersion row) {
        return new DeletedVersion(
                new VersionName(row.getKey(), row.getVersionId()),
                row.getDeleteMarker(),
                row.getMissing(),
                row.getLocked());
    }

    static BegunUpload begun(OmReply reply) {
        return new BegunUpload(reply.getUploadId(), reply.hasExpiration() ? reply.getExpiration() : null);
    }

    /** An upload of a listing. */
    static UploadInfo upload(String key, String uploadId, Upload row) {
        return upload(key, uploadId, row, null);
    }

    /** An upload that was looked up. */
    static UploadInfo upload(String key, String uploadId, PartList found) {
        return upload(key, uploadId, found.getUpload(), found.hasExpiration() ? found.getExpiration() : null);
    }

    private static UploadInfo upload(String key, String uploadId, Upload row, Expiration expiration) {
        return new UploadInfo(
                key,
                uploadId,
                row.getCreatedMillis(),
                row.getReplication(),
                row.getOwner(),
                map(row.getMetadataList()),
                map(row.getTagsList()),
                row.getChecksumAlgorithm(),
                row.getChecksumType(),
                row.getEncryption(),
                expiration);
    }

    static PartInfo part(int number, Part row) {
        return new PartInfo(number, row.getLength(), row.getModifiedMillis(), row.getEtag(), row.getChecksum());
    }

    /** Sorted by name, as rows hold them. */
    static List<KeyValue> pairs(Map<String, String> values) {
        List<KeyValue> pairs = new ArrayList<>(values.size());
        new TreeMap<>(values)
                .forEach((name, value) -> pairs.add(
                        KeyValue.newBuilder().setKey(name).setValue(value).build()));
        return pairs;
    }

    private static Map<String, String> map(List<KeyValue> pairs) {
        if (pairs.isEmpty()) {
            return Map.of();
        }
        Map<String, String> values = new TreeMap<>();
        pairs.forEach(pair -> values.put(pair.getKey(), pair.getValue()));
        return Collections.unmodifiableMap(values);
    }
}
