package io.ozone.s3.store;

import com.google.protobuf.ByteString;
import io.ozone.client.BegunUpload;
import io.ozone.client.BucketChange;
import io.ozone.client.BucketInfo;
import io.ozone.client.BucketSnapshots;
import io.ozone.client.CompleteOptions;
import io.ozone.client.DeleteOptions;
import io.ozone.client.DeleteResult;
import io.ozone.client.Deletion;
import io.ozone.client.Identities;
import io.ozone.client.KeyInfo;
import io.ozone.client.KeyPage;
import io.ozone.client.Page;
import io.ozone.client.PartPage;
import io.ozone.client.PutOptions;
import io.ozone.client.ReadRange;
import io.ozone.client.RequestOrigin;
import io.ozone.client.UploadInfo;
import io.ozone.client.UploadOptions;
import io.ozone.client.UploadPage;
import io.ozone.client.UploadedPart;
import io.ozone.client.VersionName;
import io.ozone.client.VersionPage;
import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.error.ErrorCode;
import io.ozone.wire.Replication;
import io.ozone.wire.om.BucketAccess;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.EncryptionKey;
import io.ozone.wire.om.EntryGrant;
import io.ozone.wire.om.ExplainAccessQuery;
import io.ozone.wire.om.ExplainedAccess;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.Versioning;
import io.ozone.wire.security.KeyLoginReply;
import io.ozone.wire.security.KeyLoginRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * The buckets behind the S3 gateway, with the permissions of one user. Thread-safe. Failures are
 * {@link io.ozone.common.error.OzoneException}; data transfers may wrap it in an IOException.
 */
public interface ObjectStore extends AutoCloseable {
    /** Metadata entry that holds an object's ACL; S3 clients can't send one of this name. */
    String ACL_METADATA = GatewayMetadata.ACL;

    /** The same store with another user's permissions. Cheap; do not close it. */
    ObjectStore as(String user);

    /** The same store for one request; event notifications name the request's origin. Cheap; do not close it. */
    ObjectStore forRequest(RequestOrigin request);

    /**
     * The same store for changes of tags, ACL or lock, and for parts, that hold only for one generation of their
     * object. They fail with ATOMIC_WRITE_CONFLICT for another, and so does the completion of such a part's upload.
     * Cheap; do not close it.
     *
     * @param generation negative = the object did not exist; 0 = no condition
     */
    ObjectStore basedOn(long generation);

    /**
     * Unless the list is empty, copies these keys and fails with SlowDown, so that their copies decide the request.
     *
     * @param keysAtSource whose objects had {@link Sources#GENERATION}
     */
    void requireLocal(String bucket, List<String> keysAtSource);

    /** If the bucket reads through, returns when its source's settings are copied. */
    void settleSettings(String bucket);

    /**
     * The same store, whose calls fail with BUCKET_NOT_FOUND when a bucket's name stands for another bucket than the
     * one that was authorized. Cheap; do not close it.
     *
     * @param bucketIds the id from {@link #access} for a bucket's name, asked at each call; 0 = no condition
     */
    ObjectStore boundTo(ToLongFunction<String> bucketIds);

    /**
     * The same store, which reads names below {@code .snapshot} only from snapshots. Other stores read these names only
     * from buckets without snapshots. Cheap; do not close it.
     *
     * @param buckets selects the buckets for which this holds; asked at each call
     */
    ObjectStore expectingSnapshots(Predicate<String> buckets);

    boolean hasSnapshots(String bucket);

    /** Whether two names stand for the same bucket, as a link and its source do. */
    boolean isSameBucket(String one, String other);

    /** Users and their keys. Changes are audited under this store's user, whose permissions are not checked. */
    Identities identities();

    /** A key-encryption key with all its versions. */
    EncryptionKey encryptionKey(String name);

    /** Does nothing when the key exists. */
    void createEncryptionKey(String name);

    /** @param configurations initial ones */
    void createBucket(String bucket, List<BucketConfiguration> configurations);

    /** The same with the layout that file systems need. */
    default void createBucketWithDirectories(String bucket, List<BucketConfiguration> configurations) {
        throw ErrorCode.NOT_IMPLEMENTED.failure("This store has no directories");
    }

    BucketInfo bucket(String bucket);

    void deleteBucket(String bucket);

    /** @param versioning not UNVERSIONED, since versioning can only be suspended */
    void setVersioning(String bucket, Versioning versioning);

    /** Changes quotas or replication. The caller has checked the permission. */
    void changeBucket(String bucket, BucketChange change);

    /** The caller has checked the permission for what it does with them. */
    BucketSnapshots snapshots(String bucket);

    /** Replaces the configuration of this kind. The caller has checked the permission. */
    void putConfiguration(String bucket, BucketConfiguration configuration);

    BucketConfiguration configuration(String bucket, BucketConfigurationKind kind);

    /** A consistent snapshot of everything that decides access. Only a link to a bucket of this store has a source. */
    BucketAccess access(String bucket);

    /**
     * What the native entries of a unified bucket allow this user.
     *
     * @param key for a listing, the prefix
     * @param making whether the request writes the object
     */
    default EntryGrant checkEntries(String bucket, String action, String key, boolean making) {
        return EntryGrant.getDefaultInstance();
    }

    /** Gets an access token for native calls. The request names no volume yet. */
    default KeyLoginReply logIn(KeyLoginRequest request) {
        throw ErrorCode.NOT_IMPLEMENTED.failure("This store has no native interface");
    }

    /** The rules that decide an action, for all interfaces. The query names no volume yet. */
    default ExplainedAccess explain(ExplainAccessQuery query) {
        throw ErrorCode.NOT_IMPLEMENTED.failure("This store has no native interface");
    }

    /** Does nothing when there is none. The caller has checked the permission. */
    void deleteConfiguration(String bucket, BucketConfigurationKind kind);

    /** Ordered by name. */
    Page<BucketInfo> listBuckets(String prefix, String startAfter, int limit);

    /** Stores a whole object. The store uses the buffer only during the call. */
    KeyInfo put(String bucket, String key, ByteBuffer data, PutOptions options);

    /** As the other method, with an ETag that may be computed while the data is being stored. */
    default KeyInfo put(String bucket, String key, ByteBuffer data, PutOptions options, Supplier<String> etag) {
        return put(bucket, key, data, options.withEtag(etag.get()));
    }

    /**
     * Stores an object that shares the data of another object in its bucket.
     *
     * @return empty = the store can't share this data, and has changed nothing
     */
    default Optional<KeyInfo> share(KeyInfo source, String key, PutOptions options) {
        return Optional.empty();
    }

    /**
     * Renames an object within its bucket, unless it has changed since it was read.
     *
     * @param replacedGeneration of the object that has the new name; 0 = there must be none
     * @param token kept in the object's metadata; empty = none
     */
    void rename(KeyInfo source, String key, long replacedGeneration, String token, String owner);

    /** The replication of new objects in buckets that name none. */
    Replication defaultReplication();

    /** Opens a stream for an object's data; the commit makes the object visible. */
    Writer write(String bucket, String key, PutOptions options);

    /** Metadata without block locations. @param versionId empty = the newest */
    KeyInfo head(String bucket, String key, String versionId);

    default KeyInfo head(String bucket, String key) {
        return head(bucket, key, "");
    }

    /** Metadata with the block locations of a range, for {@link #read}. @param versionId empty = the newest */
    KeyInfo lookup(String bucket, String key, String versionId, ReadRange range);

    default KeyInfo lookup(String bucket, String key, String versionId) {
        return lookup(bucket, key, versionId, ReadRange.ALL);
    }

    default KeyInfo lookup(String bucket, String key) {
        return lookup(bucket, key, "");
    }

    /** Reads the stored bytes; those of an encrypted object are ciphertext. @param key from {@link #lookup} */
    Reader read(KeyInfo key, long offset, long length);

    /**
     * @throws io.ozone.common.error.OzoneException KEY_NOT_FOUND when there is no object and no delete marker is made
     */
    Deletion delete(String bucket, String key, DeleteOptions options);

    /**
     * Replaces the tags of an object version. ETag and modification time do not change.
     *
     * @param versionId empty = the newest
     * @return id of the changed version; empty = the bucket never had versioning
     */
    String setTags(String bucket, String key, String versionId, Map<String, String> tags);

    /**
     * Replaces the ACL of an object version. ETag and modification time do not change.
     *
     * @param versionId empty = the newest
     * @param acl as text; empty removes it
     * @return id of the changed version; empty = the bucket never had versioning
     */
    String setAcl(String bucket, String key, String versionId, String acl);

    /**
     * Changes the retention or legal hold of an object version; fields that are not set do not change.
     *
     * @param versionId empty = the newest
     * @param bypassGovernance whether a retention in mode GOVERNANCE may be shortened or removed
     */
    void setLock(String bucket, String key, String versionId, KeyLock change, boolean bypassGovernance);

    /** @param bypassGovernance whether to delete versions retained in mode GOVERNANCE, too */
    DeleteResult deleteAll(String bucket, List<String> keys, List<VersionName> versions, boolean bypassGovernance);

    /** Ordered by the UTF-8 bytes of the names. */
    KeyPage list(String bucket, String prefix, String startAfter, String delimiter, int limit);

    /** Ordered by key; the newest version of a key comes first. */
    VersionPage listVersions(
            String bucket, String prefix, String keyMarker, String versionIdMarker, String delimiter, int limit);

    /** Begins a multipart upload. */
    BegunUpload createUpload(String bucket, String key, UploadOptions options);

    /** An open upload with its metadata. */
    UploadInfo upload(String bucket, String key, String uploadId);

    /**
     * Stores a whole part and replaces an earlier one of its number. It uses the buffer only during the call.
     *
     * @param etag MD5 in hex
     * @param checksum another one; empty = none
     * @param nonce of the encryption; empty = not encrypted
     */
    KeyInfo putPart(
            String bucket,
            String key,
            String uploadId,
            int number,
            ByteBuffer data,
            String etag,
            String checksum,
            ByteString nonce);

    /** Opens a stream for a part's data; the commit adds the part to the upload. */
    PartWriter writePart(String bucket, String key, String uploadId, int number, long expectedLength, ByteString nonce);

    /** Ordered by part number. @param afterNumber 0 = from the first */
    PartPage listParts(String bucket, String key, String uploadId, int afterNumber, int limit);

    /** Ordered by key, then by age, the oldest first. */
    UploadPage listUploads(
            String bucket, String prefix, String keyMarker, String uploadIdMarker, String delimiter, int limit);

    /** @param parts ordered by number */
    KeyInfo completeUpload(
            String bucket, String key, String uploadId, List<UploadedPart> parts, CompleteOptions options);

    void abortUpload(String bucket, String key, String uploadId);

    @Override
    void close();

    /** A stream of data to the cluster. Used by one thread at a time; ends with one commit or abort. */
    interface Sink {
        /** Copies the buffer's bytes; blocks when the datanodes lag behind. */
        void write(ByteBuffer data) throws IOException;

        /** Memory in use by data that is not yet on the datanodes, in bytes. */
        long bufferedBytes();

        /** Commits the current block to the datanodes and frees the buffer. Each call adds one block to the object. */
        void sealBlock() throws IOException;

        /** Discards the written data. */
        void abort();
    }

    interface Writer extends Sink {
        KeyInfo commit(String etag, Map<String, String> metadata) throws IOException;
    }

    interface PartWriter extends Sink {
        /**
         * @param etag MD5 in hex
         * @param checksum another one; empty = none
         * @return the part as if it were an object
         */
        KeyInfo commit(String etag, String checksum) throws IOException;
    }

    /** A stream of an object's data. Used by one thread. */
    interface Reader extends AutoCloseable {
        /** The next bytes, verified against their checksums; null at the end. Valid until the next call. */
        ByteBuffer next() throws IOException;

        @Override
        void close();
    }
}
