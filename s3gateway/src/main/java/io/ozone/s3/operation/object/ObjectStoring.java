package io.ozone.s3.operation.object;

import io.ozone.client.KeyInfo;
import io.ozone.client.PutOptions;
import io.ozone.common.snapshot.SnapshotPath;
import io.ozone.s3.body.ObjectBody;
import io.ozone.s3.encryption.ContentKey;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.operation.transfer.Upload;
import io.ozone.s3.operation.transfer.UploadMemory;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.Replication;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Stores an object for PutObject, CopyObject and PostObject. */
public final class ObjectStoring {
    private static final Pattern MD5 = Pattern.compile("[0-9a-f]{32}");

    private final UploadMemory memory;
    private final boolean sharesParts;
    private final Supplier<Replication> infrequentAccess;

    /** @param sharesParts whether the copy of a multipart upload may keep its parts and their ETag */
    public ObjectStoring(UploadMemory memory, boolean sharesParts, Supplier<Replication> infrequentAccess) {
        this.memory = memory;
        this.sharesParts = sharesParts;
        this.infrequentAccess = infrequentAccess;
    }

    /** Returns the replication of the storage class in the headers; null = the bucket decides. */
    Replication replication(UnaryOperator<String> headers) {
        return StorageClass.replication(headers, infrequentAccess);
    }

    /**
     * Stores a copy in the source's bucket without its bytes. The copy keeps the source's ETag and encryption.
     *
     * @return empty = the bytes must be copied
     */
    Optional<KeyInfo> share(ObjectStore store, KeyInfo source, String key, PutOptions options) {
        boolean keepsEtag =
                source.parts().isEmpty() ? MD5.matcher(source.etag()).matches() : sharesParts;
        return keepsEtag && source.length() > 0 && !SnapshotPath.isReserved(source.name())
                ? store.share(source, key, options.withEtag(source.etag()).withEncryption(source.encryption()))
                : Optional.empty();
    }

    /**
     * @param contentKey that encrypts it
     * @param next runs after the commit, perhaps in another thread
     */
    void store(
            ObjectStore store,
            String bucket,
            String key,
            ObjectBody body,
            PutOptions options,
            ContentKey contentKey,
            Upload.Next next)
            throws IOException {
        ContentKey own = contentKey.forContent();
        PutOptions encrypted = options.withEncryption(own.encryption());
        new Upload<ObjectStore.Writer>(body, own.encryptor(), memory, next) {
            @Override
            protected KeyInfo storeWhole(ByteBuffer data, Supplier<String> etag) {
                return store.put(
                        bucket,
                        key,
                        data,
                        encrypted.withExpectedLength(data.remaining()).withMetadata(metadata(body, options)),
                        etag);
            }

            @Override
            protected ObjectStore.Writer open() {
                return store.write(bucket, key, encrypted.withExpectedLength(Math.max(0, body.mostBytes())));
            }

            @Override
            protected KeyInfo commit(ObjectStore.Writer writer, String etag) throws IOException {
                return writer.commit(etag, metadata(body, options));
            }
        }.run();
    }

    private static Map<String, String> metadata(ObjectBody body, PutOptions options) {
        Map<String, String> metadata = new HashMap<>(options.metadata());
        metadata.putAll(body.checksums());
        return metadata;
    }

    /** Sets the response headers for the stored object. */
    static void describe(Exchange exchange, ObjectBody body, KeyInfo stored) {
        ObjectVersion.made(exchange, stored.versionId());
        ObjectHeaders.announceExpiration(exchange, stored);
        exchange.setHeader("etag", ObjectHeaders.quoted(stored.etag()));
        body.checksums().forEach((header, value) -> {
            exchange.setHeader(header, value);
            exchange.setHeader("x-amz-checksum-type", "FULL_OBJECT");
        });
    }
}
