package io.ozone.s3.operation.object;

import io.ozone.client.KeyInfo;
import io.ozone.client.PutOptions;
import io.ozone.common.acl.GatewayMetadata;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.body.Payload;
import io.ozone.s3.encryption.ContentKey;
import io.ozone.s3.encryption.EncryptionHeaders;
import io.ozone.s3.encryption.ObjectEncryption;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Level;
import io.ozone.s3.operation.HeaderRules;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.multipart.UploadChecksum;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Adds the body of a PutObject with a write offset to the end of an object. */
@NullMarked
record AppendObject(ObjectStoring storing, ObjectEncryption encryption) {
    static final String OFFSET = "x-amz-write-offset-bytes";
    static final String SIZE = "x-amz-object-size";

    /** The object keeps its properties, so a header for one would satisfy a policy without any effect. */
    private static final Match MATCH = Match.plain("PutObject", "PUT", Level.OBJECT)
            .headers(OFFSET, WriteConditions.IF_MATCH, WriteConditions.IF_NONE_MATCH, UploadChecksum.ALGORITHM_HEADER)
            .withHeaders("an append", EncryptionHeaders.REQUESTED);

    /** @return false = there is no object and the offset is 0, so the request creates one */
    boolean serve(Exchange exchange, Identity caller) throws IOException {
        String text = exchange.header(OFFSET).strip();
        if (!text.matches("\\d{1,18}")) {
            throw S3Error.INVALID_ARGUMENT.failure("%s is '%s'; it must be a number of bytes", OFFSET, text);
        }
        long offset = Long.parseLong(text);
        KeyInfo object =
                ObjectVersion.find(exchange, caller, exchange.target().key()).orElse(null);
        if (offset != (object == null ? 0 : object.length())) {
            throw wrongOffset(offset);
        }
        if (object == null) {
            return false;
        }
        HeaderRules.check(MATCH, exchange.headers());
        if (!object.versionId().isEmpty()) {
            throw S3Error.NOT_IMPLEMENTED.failure("Appending is not implemented in buckets that keep versions");
        }
        // The ACL would cover the new bytes, whose writer may have no right to publish anything.
        if (object.metadata().containsKey(GatewayMetadata.ACL)) {
            throw S3Error.NOT_IMPLEMENTED.failure(
                    "Appending to an object with an ACL is not implemented; grant access by a policy");
        }
        PutOptions options = PutOptions.DEFAULT
                .withCondition(WriteConditions.permitted(exchange, WriteConditions.toStore(exchange)))
                .appendingTo(object);
        ContentKey key = encryption.keyOfAppend(exchange, object);
        Payload payload = new Payload(exchange, caller, true);
        if (payload.length() == 0) {
            // As for a wrong offset, so that a writer can't probe the size without a trace.
            throw wrongOffset(offset);
        }
        storing.store(caller.store(), object.bucket(), object.name(), payload, options, key, stored -> {
            exchange.setHeader("etag", ObjectHeaders.quoted(stored.etag()));
            exchange.setHeader(SIZE, Long.toString(stored.length()));
            exchange.answer(200);
        });
        return true;
    }

    private static RuntimeException wrongOffset(long offset) {
        return S3Error.INVALID_WRITE_OFFSET.failure(
                "%s is %d. An append needs the size of the object there, and at least one byte", OFFSET, offset);
    }
}
