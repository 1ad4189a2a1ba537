package io.ozone.s3.operation.multipart;

import io.ozone.client.BegunUpload;
import io.ozone.client.UploadOptions;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.encryption.EncryptionHeaders;
import io.ozone.s3.encryption.ObjectEncryption;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Level;
import io.ozone.s3.http.RequestTarget;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Operation;
import io.ozone.s3.operation.acl.AccessControl;
import io.ozone.s3.operation.acl.ObjectRights;
import io.ozone.s3.operation.lock.ObjectLocks;
import io.ozone.s3.operation.object.ObjectHeaders;
import io.ozone.s3.operation.object.StorageClass;
import io.ozone.s3.operation.tagging.ObjectTags;
import io.ozone.s3.xml.XmlWriter;
import io.ozone.wire.Replication;
import java.util.function.Supplier;

/** Begins a multipart upload and stores its object's metadata. */
public final class CreateMultipartUpload implements Operation {
    private static final Match MATCH = Match.plain("CreateMultipartUpload", "POST", Level.OBJECT)
            .subresource("uploads")
            .headers(
                    "x-amz-meta-*",
                    StorageClass.HEADER,
                    ObjectTags.HEADER,
                    ObjectHeaders.REDIRECT,
                    AccessControl.HEADER,
                    AccessControl.GRANTS,
                    ObjectLocks.MODE,
                    ObjectLocks.UNTIL,
                    ObjectLocks.LEGAL_HOLD,
                    UploadChecksum.ALGORITHM_HEADER,
                    UploadChecksum.TYPE_HEADER)
            .withHeaders("CreateMultipartUpload", EncryptionHeaders.REQUESTED);

    private final BucketAuthorizer authorizer;
    private final ObjectEncryption encryption;
    private final Supplier<Replication> infrequentAccess;

    public CreateMultipartUpload(
            BucketAuthorizer authorizer, ObjectEncryption encryption, Supplier<Replication> infrequentAccess) {
        this.infrequentAccess = infrequentAccess;
        this.authorizer = authorizer;
        this.encryption = encryption;
    }

    @Override
    public Match match() {
        return MATCH;
    }

    @Override
    public void serve(Exchange exchange, Identity caller) {
        RequestTarget target = exchange.target();
        UploadChecksum checksum = UploadChecksum.requested(exchange);
        UploadOptions options = UploadOptions.DEFAULT
                .withReplication(StorageClass.replication(exchange::header, infrequentAccess))
                .withMetadata(ObjectRights.ofHeaders(exchange, caller, authorizer)
                        .in(ObjectHeaders.toStore(exchange.headers())))
                .withTags(ObjectTags.ofHeader(exchange))
                .withLock(ObjectLocks.requested(exchange.headers()))
                .withChecksum(checksum.algorithm(), checksum.type())
                .withEncryption(encryption
                        .keyOfNew(exchange, encryption.requested(exchange), target.bucket())
                        .encryption());
        BegunUpload upload = caller.store().createUpload(target.bucket(), target.key(), options);
        ObjectHeaders.announceAbortion(exchange, upload.expiration());
        if (checksum.isThere()) {
            exchange.setHeader(UploadChecksum.ALGORITHM_HEADER, checksum.algorithm());
            exchange.setHeader(UploadChecksum.TYPE_HEADER, checksum.type());
        }
        exchange.answer(
                200,
                XmlWriter.document("InitiateMultipartUploadResult")
                        .element("Bucket", target.bucket())
                        .element("Key", target.key())
                        .element("UploadId", upload.id())
                        .close("InitiateMultipartUploadResult")
                        .toBytes());
    }
}
