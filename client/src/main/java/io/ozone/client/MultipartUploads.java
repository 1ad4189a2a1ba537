package io.ozone.client;

import com.google.protobuf.ByteString;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.wire.Replication;
import io.ozone.wire.om.AbortMultipartUploadCommand;
import io.ozone.wire.om.CompleteMultipartUploadCommand;
import io.ozone.wire.om.CompletedPart;
import io.ozone.wire.om.CreateMultipartUploadCommand;
import io.ozone.wire.om.Encryption;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.ListMultipartUploadsQuery;
import io.ozone.wire.om.ListPartsQuery;
import io.ozone.wire.om.Modes;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.PartList;
import io.ozone.wire.om.UploadList;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;

/** The multipart uploads of one bucket, as {@link OzoneBucket} offers and documents them. */
final class MultipartUploads {
    private static final int ID_RANDOM_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final OmCalls om;
    private final SharedState shared;
    private final String volume;
    private final String bucket;

    MultipartUploads(OmCalls om, SharedState shared, String volume, String bucket) {
        this.om = om;
        this.shared = shared;
        this.volume = volume;
        this.bucket = bucket;
    }

    /** @param directoryId of a file's directory; 0 = the upload of a key */
    BegunUpload create(String key, UploadOptions options, long directoryId, Optional<Modes> modes) {
        CreateMultipartUploadCommand.Builder command = CreateMultipartUploadCommand.newBuilder()
                .setVolume(volume)
                .setBucket(bucket)
                .setKey(key)
                .setDirectoryId(directoryId)
                .addAllMetadata(Rows.pairs(options.metadata()))
                .addAllTags(Rows.pairs(options.tags()))
                .setChecksumAlgorithm(options.checksumAlgorithm())
                .setChecksumType(options.checksumType());
        Replication replication = shared.replication().choose(options.replication(), om, volume, bucket);
        if (replication != null) {
            command.setReplication(replication);
        }
        if (!options.lock().equals(KeyLock.getDefaultInstance())) {
            command.setLock(options.lock());
        }
        if (!options.encryption().equals(Encryption.getDefaultInstance())) {
            command.setEncryption(options.encryption());
        }
        modes.map(Modes::getOwn).ifPresent(command::setMode);
        if (om.isGateway()) {
            byte[] randomness = new byte[ID_RANDOM_BYTES];
            RANDOM.nextBytes(randomness);
            command.setIdRandomness(ByteString.copyFrom(randomness));
        }
        return Rows.begun(om.submit(OmCommand.newBuilder().setCreateMultipartUpload(command)));
    }

    KeyOutputStream putPart(String key, String uploadId, int partNumber, long expectedLength, ByteString nonce) {
        PutOptions options = partOptions(nonce).withExpectedLength(expectedLength);
        return new KeyOutputStream(
                KeySession.openPart(om, volume, bucket, key, uploadId, partNumber, options, false), shared.datanodes());
    }

    KeyInfo putPart(
            String key,
            String uploadId,
            int partNumber,
            SharedBuffer data,
            String etag,
            String checksum,
            ByteString nonce) {
        PutOptions options =
                partOptions(nonce).withExpectedLength(data.length()).withEtag(etag);
        KeySession session =
                KeySession.openPart(om, volume, bucket, key, uploadId, partNumber, options, data.length() == 0);
        session.setChecksum(checksum);
        return KeyOutputStream.writeWhole(session, shared.datanodes(), data, () -> etag);
    }

    KeyInfo complete(String key, String uploadId, List<UploadedPart> parts, CompleteOptions options) {
        CompleteMultipartUploadCommand.Builder command = CompleteMultipartUploadCommand.newBuilder()
                .setVolume(volume)
                .setBucket(bucket)
                .setKey(key)
                .setUploadId(uploadId)
                .addAllMetadata(Rows.pairs(options.metadata()))
                .setCondition(options.condition())
                .setKeepPartChecksums(options.partChecksums());
        if (options.expectedLength() >= 0) {
            command.setExpectedLength(options.expectedLength());
        }
        for (UploadedPart part : parts) {
            command.addParts(CompletedPart.newBuilder()
                    .setNumber(part.number())
                    .setEtag(part.etag())
                    .setChecksum(part.checksum()));
        }
        return Rows.key(volume, bucket, key, om.submit(OmCommand.newBuilder().setCompleteMultipartUpload(command)));
    }

    void abort(String key, String uploadId) {
        om.submit(OmCommand.newBuilder()
                .setAbortMultipartUpload(AbortMultipartUploadCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setKey(key)
                        .setUploadId(uploadId)));
    }

    UploadPage list(String prefix, String keyMarker, String uploadIdMarker, String delimiter, int limit) {
        UploadList list = om.query(OmQuery.newBuilder()
                        .setListMultipartUploads(ListMultipartUploadsQuery.newBuilder()
                                .setVolume(volume)
                                .setBucket(bucket)
                                .setPrefix(prefix)
                                .setKeyMarker(keyMarker)
                                .setUploadIdMarker(uploadIdMarker)
                                .setDelimiter(delimiter)
                                .setLimit(limit)))
                .getUploads();
        List<UploadInfo> uploads = list.getUploadsList().stream()
                .map(upload -> Rows.upload(upload.getKey(), upload.getUploadId(), upload.getUpload()))
                .toList();
        return new UploadPage(
                uploads,
                List.copyOf(list.getCommonPrefixesList()),
                list.getTruncated(),
                list.getNextKey(),
                list.getNextUploadId());
    }

    PartPage listParts(String key, String uploadId, int afterNumber, int limit) {
        PartList list = om.query(OmQuery.newBuilder()
                        .setListParts(ListPartsQuery.newBuilder()
                                .setVolume(volume)
                                .setBucket(bucket)
                                .setKey(key)
                                .setUploadId(uploadId)
                                .setAfterNumber(afterNumber)
                                .setLimit(limit)))
                .getParts();
        List<PartInfo> parts = list.getPartsList().stream()
                .map(part -> Rows.part(part.getNumber(), part.getPart()))
                .toList();
        return new PartPage(Rows.upload(key, uploadId, list), parts, list.getTruncated());
    }

    private static PutOptions partOptions(ByteString nonce) {
        return PutOptions.DEFAULT.withEncryption(
                Encryption.newBuilder().setNonce(nonce).build());
    }
}
