package io.ozone.s3.operation.object;

import io.ozone.client.PutOptions;
import io.ozone.common.time.Clock;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.body.Payload;
import io.ozone.s3.encryption.ContentKey;
import io.ozone.s3.encryption.EncryptionHeaders;
import io.ozone.s3.encryption.ObjectEncryption;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Level;
import io.ozone.s3.http.RequestTarget;
import io.ozone.s3.operation.HeaderRules;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Operation;
import io.ozone.s3.operation.acl.AccessControl;
import io.ozone.s3.operation.acl.ObjectRights;
import io.ozone.s3.operation.lock.ObjectLocks;
import io.ozone.s3.operation.multipart.UploadChecksum;
import io.ozone.s3.operation.tagging.ObjectTags;
import io.ozone.wire.om.KeyLock;
import java.io.IOException;

/** Stores an object, from the request's body or, when the request names one, from another object. */
public final class PutObject implements Operation {
    private static final Match FROM_BODY = Match.plain("PutObject", "PUT", Level.OBJECT)
            .headers(
                    WriteConditions.IF_MATCH,
                    WriteConditions.IF_NONE_MATCH,
                    "x-amz-meta-*",
                    StorageClass.HEADER,
                    UploadChecksum.ALGORITHM_HEADER,
                    ObjectTags.HEADER,
                    ObjectHeaders.REDIRECT,
                    AccessControl.HEADER,
                    AccessControl.GRANTS,
                    ObjectLocks.MODE,
                    ObjectLocks.UNTIL,
                    ObjectLocks.LEGAL_HOLD)
            .withHeaders("PutObject", EncryptionHeaders.REQUESTED);

    private static final Match WITH_OFFSET = FROM_BODY.withHeaders(FROM_BODY.name(), AppendObject.OFFSET);

    /** The same requests but for their headers, by which they differ, so the table has one row for both. */
    private static final Match EITHER =
            CopyObject.match(FROM_BODY).withHeaders(FROM_BODY.name(), "x-amz-copy-source*", AppendObject.OFFSET);

    private final ObjectStoring storing;
    private final BucketAuthorizer authorizer;
    private final ObjectEncryption encryption;
    private final CopyObject copy;
    private final AppendObject append;

    public PutObject(ObjectStoring storing, BucketAuthorizer authorizer, ObjectEncryption encryption, Clock clock) {
        this.storing = storing;
        this.authorizer = authorizer;
        this.encryption = encryption;
        this.append = new AppendObject(storing, encryption);
        this.copy = new CopyObject(CopyObject.match(FROM_BODY), storing, authorizer, encryption, clock);
    }

    @Override
    public Match match() {
        return EITHER;
    }

    @Override
    public String name(Exchange exchange) {
        return exchange.header(CopySource.HEADER) == null ? FROM_BODY.name() : CopyObject.NAME;
    }

    @Override
    public void serve(Exchange exchange, Identity caller) throws IOException {
        if (exchange.header(CopySource.HEADER) != null) {
            copy.serve(exchange, caller);
            return;
        }
        HeaderRules.check(WITH_OFFSET, exchange.headers());
        boolean appends = exchange.header(AppendObject.OFFSET) != null;
        if (appends && append.serve(exchange, caller)) {
            return;
        }
        RequestTarget target = exchange.target();
        KeyLock lock = ObjectLocks.requested(exchange.headers());
        PutOptions options = PutOptions.DEFAULT
                .withReplication(storing.replication(exchange::header))
                .withMetadata(ObjectRights.ofHeaders(exchange, caller, authorizer)
                        .in(ObjectHeaders.toStore(exchange.headers())))
                .withTags(ObjectTags.ofHeader(exchange))
                .withLock(lock)
                .withCondition(WriteConditions.permitted(
                        exchange, WriteConditions.basedOn(WriteConditions.toStore(exchange), appends ? -1 : 0)));
        ContentKey contentKey = encryption.keyOfNew(exchange, encryption.requested(exchange), target.bucket());
        Payload payload = new Payload(exchange, caller, true);
        if (!lock.equals(KeyLock.getDefaultInstance()) && !payload.isProtected()) {
            throw S3Error.INVALID_REQUEST.failure(
                    "Content-MD5 OR x-amz-checksum- HTTP header is required for Put Object requests with Object Lock"
                            + " parameters; a signed body will do");
        }
        storing.store(caller.store(), target.bucket(), target.key(), payload, options, contentKey, stored -> {
            ObjectStoring.describe(exchange, payload, stored);
            if (appends) {
                exchange.setHeader(AppendObject.SIZE, Long.toString(stored.length()));
            }
            exchange.answer(200);
        });
    }
}
