package io.ozone.s3.mirror;

import io.ozone.client.CompleteOptions;
import io.ozone.client.DeleteOptions;
import io.ozone.client.PartPage;
import io.ozone.client.PutOptions;
import io.ozone.client.UploadInfo;
import io.ozone.client.UploadOptions;
import io.ozone.client.UploadedPart;
import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.error.ErrorCode;
import io.ozone.s3.body.ContentChecksum;
import io.ozone.s3.configuration.DefaultEncryption;
import io.ozone.s3.encryption.ContentKey;
import io.ozone.s3.encryption.Encryptor;
import io.ozone.s3.encryption.ObjectEncryption;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.om.EncryptionScheme;
import io.ozone.wire.om.KeyLock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/**
 * Copies one version or delete marker, as the newest of its key. Nothing is committed before its length, and its ETag
 * where that is an MD5, are checked.
 *
 * @param rule the local bucket's; null = it has none
 */
record VersionCopy(
        SourceObjects source,
        Target target,
        ObjectEncryption encryption,
        @Nullable DefaultEncryption rule,
        IntConsumer pace,
        PartThreads partThreads) {
    private static final Pattern OF_WHOLE = Pattern.compile("[0-9a-fA-F]{32}");
    private static final Pattern OF_PARTS = Pattern.compile("[0-9a-fA-F]{32}-([1-9]\\d{0,4})");
    private static final int SMALL_BYTES = 1 << 20;

    /** @param checked runs when all bytes have passed their checks, just before the commit */
    void copy(Version version, Runnable checked) throws IOException {
        if (version.isMarker()) {
            checked.run();
            target.storeFor(version, KeyLock.getDefaultInstance())
                    .delete(target.bucket(), version.key(), DeleteOptions.DEFAULT);
            return;
        }
        KeyLock lock = source.lock(version);
        Optional<Transfer> first = openFirstPart(version);
        try (Transfer transfer = first.orElseGet(() -> new Transfer(source.read(version), pace))) {
            GetObjectResponse head = transfer.response();
            boolean hasTags = head.tagCount() != null && head.tagCount() > 0;
            PutOptions options = PutOptions.DEFAULT
                    .withMetadata(SourceObjects.metadataOf(head))
                    .withTags(hasTags ? source.tags(version) : Map.of())
                    .withExpectedLength(version.length());
            if (first.isPresent()) {
                copyParts(version, transfer, options, lock, checked);
            } else {
                copyWhole(version, transfer, options, lock, checked);
            }
        }
    }

    /** Empty = the version has no parts, or the source does not show them. The copy keeps the ETag all the same. */
    private Optional<Transfer> openFirstPart(Version version) throws IOException {
        Matcher etag = OF_PARTS.matcher(version.etag());
        if (!etag.matches()) {
            return Optional.empty();
        }
        try {
            Transfer first = new Transfer(source.readPart(version, 1), pace);
            if (Integer.valueOf(etag.group(1)).equals(first.response().partsCount())) {
                return Optional.of(first);
            }
            first.close();
            return Optional.empty();
        } catch (S3Exception e) {
            if (e.statusCode() >= 500 && e.statusCode() != 501) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private ContentKey newKey(GetObjectResponse head) {
        return encryption.keyOfCopy(rule, head.serverSideEncryption() != null);
    }

    private void copyWhole(Version version, Transfer transfer, PutOptions plain, KeyLock lock, Runnable checked)
            throws IOException {
        GetObjectResponse head = transfer.response();
        ContentKey key = newKey(head).forContent();
        Map<String, String> metadata = new HashMap<>(plain.metadata());
        head.sdkHttpResponse().forEachHeader((header, values) -> {
            String name = header.toLowerCase(Locale.ROOT);
            if (ContentChecksum.Kind.ofHeader(name) != null) {
                metadata.put(name, values.getFirst());
            }
        });
        PutOptions options = plain.withMetadata(metadata).withEncryption(key.encryption());
        boolean hasMd5 = OF_WHOLE.matcher(version.etag()).matches()
                && (head.serverSideEncryption() == null || head.serverSideEncryption() == ServerSideEncryption.AES256);
        ObjectStore store = target.storeFor(version, lock);
        if (version.length() <= SMALL_BYTES) {
            ByteBuffer data = ByteBuffer.allocate((int) version.length());
            String md5 = transfer.passTo(data::put, version.length(), md5());
            requireEtag(version, hasMd5, md5);
            checked.run();
            key.encryptor().encrypt(data.flip());
            store.put(target.bucket(), version.key(), data, options);
            return;
        }
        ObjectStore.Writer writer = store.write(target.bucket(), version.key(), options);
        try {
            String md5 = transfer.passTo(key.encryptor().before(writer::write), version.length(), md5());
            requireEtag(version, hasMd5, md5);
            checked.run();
            writer.commit("", metadata);
        } catch (IOException | RuntimeException e) {
            writer.abort();
            throw e;
        }
    }

    /** The upload outlasts a failure, so the next attempt copies only the parts that it lacks. */
    private void copyParts(Version version, Transfer first, PutOptions options, KeyLock lock, Runnable checked)
            throws IOException {
        GetObjectResponse head = first.response();
        ObjectStore store = target.store();
        UploadInfo upload = findUpload(version).orElseGet(() -> beginUpload(version, head, options));
        ContentKey key = encryption.keyOf(upload.encryption());
        SortedMap<Integer, UploadedPart> copied = partsOf(upload);
        if (copied.containsKey(1)) {
            first.close();
        }
        List<Integer> missing = IntStream.rangeClosed(1, head.partsCount())
                .filter(number -> !copied.containsKey(number))
                .boxed()
                .toList();
        try {
            partThreads.copyAll(missing, number -> {
                try (Transfer part = number == 1 ? first : new Transfer(source.readPart(version, number), pace)) {
                    copied.put(number, copyPart(upload, number, part, key));
                }
            });
        } catch (S3Exception e) {
            if (e.statusCode() != 400 && e.statusCode() != 416) {
                throw e;
            }
            // The numbers of its parts have gaps.
            store.abortUpload(target.bucket(), version.key(), upload.uploadId());
            try (Transfer whole = new Transfer(source.read(version), pace)) {
                copyWhole(version, whole, options, lock, checked);
            }
            return;
        }
        List<UploadedPart> parts = List.copyOf(copied.values());
        MessageDigest ofParts = md5();
        parts.forEach(part -> ofParts.update(HexFormat.of().parseHex(part.etag())));
        String etag = HexFormat.of().formatHex(ofParts.digest()) + "-" + parts.size();
        boolean hasMd5s =
                head.serverSideEncryption() == null && upload.encryption().getScheme() != EncryptionScheme.SSE_KMS;
        if (hasMd5s && !etag.equalsIgnoreCase(version.etag())) {
            store.abortUpload(target.bucket(), version.key(), upload.uploadId());
        }
        requireEtag(version, hasMd5s, etag);
        checked.run();
        target.storeFor(version, lock)
                .completeUpload(
                        target.bucket(),
                        version.key(),
                        upload.uploadId(),
                        parts,
                        CompleteOptions.DEFAULT.withExpectedLength(version.length()));
    }

    private UploadedPart copyPart(UploadInfo upload, int number, Transfer transfer, ContentKey ofUpload)
            throws IOException {
        ContentKey key = ofUpload.forContent();
        Encryptor encryptor = key.encryptor();
        long length = Objects.requireNonNullElse(transfer.response().contentLength(), 0L);
        ObjectStore.PartWriter writer = target.store()
                .writePart(
                        target.bucket(),
                        upload.key(),
                        upload.uploadId(),
                        number,
                        length,
                        key.encryption().getNonce());
        try {
            String etag = encryptor.etag(transfer.passTo(encryptor.before(writer::write), length, md5()));
            writer.commit(etag, "");
            return new UploadedPart(number, etag);
        } catch (IOException | RuntimeException e) {
            writer.abort();
            throw e;
        }
    }

    private static String sourceOf(Version version) {
        return version.id() + " " + version.etag() + " " + version.modifiedMillis();
    }

    /** Aborts the key's uploads for other versions. */
    private Optional<UploadInfo> findUpload(Version version) {
        ObjectStore store = target.store();
        Optional<UploadInfo> found = Optional.empty();
        for (UploadInfo listed : store.listUploads(target.bucket(), version.key(), "", "", "", 10)
                .uploads()) {
            if (listed.key().equals(version.key())) {
                UploadInfo upload = store.upload(target.bucket(), listed.key(), listed.uploadId());
                if (found.isEmpty()
                        && sourceOf(version).equals(upload.metadata().get(GatewayMetadata.MIRROR_SOURCE))) {
                    found = Optional.of(upload);
                } else {
                    store.abortUpload(target.bucket(), listed.key(), listed.uploadId());
                }
            }
        }
        return found;
    }

    private UploadInfo beginUpload(Version version, GetObjectResponse head, PutOptions options) {
        Map<String, String> metadata = new HashMap<>(options.metadata());
        metadata.put(GatewayMetadata.MIRROR_SOURCE, sourceOf(version));
        UploadOptions upload = UploadOptions.DEFAULT
                .withMetadata(metadata)
                .withTags(options.tags())
                .withEncryption(newKey(head).encryption());
        String id = target.store()
                .createUpload(target.bucket(), version.key(), upload)
                .id();
        return target.store().upload(target.bucket(), version.key(), id);
    }

    /** By their numbers. The result is thread-safe. */
    private SortedMap<Integer, UploadedPart> partsOf(UploadInfo upload) {
        SortedMap<Integer, UploadedPart> parts = new ConcurrentSkipListMap<>();
        PartPage page;
        do {
            int last = parts.isEmpty() ? 0 : parts.lastKey();
            page = target.store().listParts(target.bucket(), upload.key(), upload.uploadId(), last, 0);
            page.parts().forEach(part -> parts.put(part.number(), new UploadedPart(part.number(), part.etag())));
        } while (page.truncated());
        return parts;
    }

    private static void requireEtag(Version version, boolean mustMatch, String computed) {
        if (mustMatch && !computed.equalsIgnoreCase(version.etag())) {
            throw ErrorCode.CHECKSUM_MISMATCH.failure(
                    "The source has sent bytes with the ETag %s, and lists %s", computed, version.etag());
        }
    }

    private static MessageDigest md5() {
        return Transfer.digest("MD5");
    }
}
