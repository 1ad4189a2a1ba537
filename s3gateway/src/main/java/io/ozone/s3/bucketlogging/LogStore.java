package io.ozone.s3.bucketlogging;

import io.ozone.access.Acl;
import io.ozone.access.Acl.Grant;
import io.ozone.client.PutOptions;
import io.ozone.common.time.Clock;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.access.Owners;
import io.ozone.s3.auth.Crypto;
import io.ozone.s3.encryption.ContentKey;
import io.ozone.s3.encryption.Encryptor;
import io.ozone.s3.encryption.ObjectEncryption;
import io.ozone.s3.store.ObjectStore;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Stores batches as objects. The target bucket's owner owns them, and its default encryption applies. */
final class LogStore {
    private final BucketAuthorizer authorizer;
    private final ObjectStore store;
    private final ObjectEncryption encryption;
    private final LogNames names;
    private final Clock clock;

    /** @param store with the gateway's own permissions */
    LogStore(BucketAuthorizer authorizer, ObjectStore store, ObjectEncryption encryption, LogNames names, Clock clock) {
        this.authorizer = authorizer;
        this.store = store;
        this.encryption = encryption;
        this.names = names;
        this.clock = clock;
    }

    /**
     * @return false when the target bucket does not accept logs
     * @throws io.ozone.common.error.OzoneException BUCKET_NOT_FOUND, and others that may pass
     */
    boolean put(LogBatch batch) {
        String bucket = batch.logging().bucket();
        String name = batch.name(names, clock.millis());
        authorizer.prepareChange(bucket);
        long bucketId = authorizer.bucketId(bucket);
        if (!authorizer.takesLogs(batch.source(), bucket, name)) {
            return false;
        }
        ByteBuffer content = batch.content();
        MessageDigest md5 = Crypto.digest("MD5");
        md5.update(content.duplicate());
        ContentKey key = encryption.keyOfNew(bucket).forContent();
        Encryptor encryptor = key.encryptor();
        encryptor.encrypt(content);
        store.boundTo(target -> bucketId)
                .put(
                        bucket,
                        name,
                        content,
                        PutOptions.DEFAULT
                                .withExpectedLength(content.remaining())
                                .withEtag(encryptor.etag(Crypto.hex(md5.digest())))
                                .withMetadata(metadata(batch.logging(), authorizer.owners(bucket)))
                                .withEncryption(key.encryption()));
        return true;
    }

    private Map<String, String> metadata(BucketLogging logging, Owners owners) {
        Map<String, String> metadata = new HashMap<>();
        metadata.put("content-type", "text/plain");
        metadata.put(Owners.METADATA, owners.bucketOwner());
        List<Grant> grants = new ArrayList<>(logging.grants());
        if (authorizer.blocksPublicAcls(logging.bucket())) {
            grants.removeIf(grant -> grant.grantee().isPublic());
        }
        if (!grants.isEmpty() && !owners.aclsAreOff()) {
            grants.addAll(0, Acl.ownersOnly(owners.bucketOwner()).grants());
            metadata.put(ObjectStore.ACL_METADATA, new Acl(grants).text());
        }
        return metadata;
    }
}
