package io.ozone.s3.operation.object;

import io.ozone.client.KeyInfo;
import io.ozone.client.PutOptions;
import io.ozone.client.ReadRange;
import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.access.CopySourceName;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.body.ContentChecksum.Kind;
import io.ozone.s3.encryption.ContentKey;
import io.ozone.s3.encryption.CustomerKey;
import io.ozone.s3.encryption.EncryptionRequest;
import io.ozone.s3.encryption.ObjectEncryption;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.RequestTarget;
import io.ozone.s3.operation.HeaderRules;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Permissions;
import io.ozone.s3.operation.acl.ObjectRights;
import io.ozone.s3.operation.listing.Listing;
import io.ozone.s3.operation.lock.ObjectLocks;
import io.ozone.s3.operation.multipart.PartChecksum;
import io.ozone.s3.operation.multipart.UploadChecksum;
import io.ozone.s3.operation.tagging.ObjectTags;
import io.ozone.s3.operation.transfer.ByteRange;
import io.ozone.s3.operation.transfer.StoredBody;
import io.ozone.s3.store.ObjectStore;
import io.ozone.s3.xml.XmlWriter;
import io.ozone.wire.om.EncryptionScheme;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Copies an object, with its own or new metadata and tags. Within a bucket, the copy shares the source's blocks if it
 * would be stored in the same way. Otherwise the bytes pass through the gateway.
 *
 * <p>An object can be copied over itself: the commit replaces it atomically, unless it has changed during the copy.
 * Copying an old version without changes makes it the newest again.
 */
public final class CopyObject {
    static final String NAME = "CopyObject";

    private static final String METADATA_DIRECTIVE = "x-amz-metadata-directive";
    private static final String TAGGING_DIRECTIVE = "x-amz-tagging-directive";

    private final Match match;
    private final ObjectStoring storing;
    private final BucketAuthorizer authorizer;
    private final ObjectEncryption encryption;
    private final Clock clock;

    /** @param match the requests that copy */
    CopyObject(
            Match match, ObjectStoring storing, BucketAuthorizer authorizer, ObjectEncryption encryption, Clock clock) {
        this.encryption = encryption;
        this.match = match;
        this.storing = storing;
        this.authorizer = authorizer;
        this.clock = clock;
    }

    /** @param fromBody the requests that store an object in the same way, but for where it comes from */
    static Match match(Match fromBody) {
        return CopySource.match(fromBody, NAME).withHeaders(NAME, METADATA_DIRECTIVE, TAGGING_DIRECTIVE);
    }

    void serve(Exchange exchange, Identity caller) throws IOException {
        HeaderRules.check(match, exchange.headers());
        RequestTarget target = exchange.target();
        boolean newMetadata = replaces(exchange, METADATA_DIRECTIVE);
        boolean newTags = replaces(exchange, TAGGING_DIRECTIVE);
        Kind requested = UploadChecksum.requestedKind(exchange);
        PutOptions options = PutOptions.DEFAULT
                .withReplication(storing.replication(exchange::header))
                .withLock(ObjectLocks.requested(exchange.headers()))
                .withCondition(WriteConditions.toStore(exchange));
        Map<String, String> metadata = ObjectHeaders.toStore(exchange.headers());
        Map<String, String> tags = ObjectTags.ofHeader(exchange);

        EncryptionRequest requestedEncryption = encryption.requested(exchange);
        CustomerKey customerKey = encryption.customerKeyOfSource(exchange);
        KeyInfo source = CopySource.find(exchange, caller, ReadRange.ALL);
        if (!newTags) {
            Permissions.requireCopyOfTags(authorizer, exchange, caller, source);
            exchange.throttle().admit();
        }
        ObjectRights rights = ObjectRights.ofHeaders(exchange, caller, authorizer);
        CopySource.requireSmall(source.length());
        boolean otherEncryption = requestedEncryption.isThere() || customerKey != null;
        if (!newMetadata && !newTags && !otherEncryption) {
            requireChange(exchange, source);
        }
        encryption.requireReadable(source, customerKey);
        long replaced = CopySource.replacedGeneration(exchange, caller.store(), source);
        ContentKey contentKey = encryption.keyOfNew(exchange, requestedEncryption, target.bucket());
        ContentKey sourceKey = encryption.keyOf(source, customerKey);
        Kind kind = requested == null ? ObjectHeaders.checksumKind(source) : requested;
        Map<String, String> ofCopy = new HashMap<>(newMetadata ? metadata : ObjectHeaders.toCopy(source, metadata));
        if (!newTags && source.metadata().containsKey(GatewayMetadata.OUTDATED_TAGS)) {
            ofCopy.put(GatewayMetadata.OUTDATED_TAGS, "true");
        }
        PutOptions whole = options.withMetadata(rights.in(ofCopy))
                .withTags(newTags ? tags : source.tags())
                .withCondition(
                        WriteConditions.permitted(exchange, WriteConditions.basedOn(options.condition(), replaced)));
        UnaryOperator<OzoneException> explanation = e ->
                WriteConditions.explain(e, target.key(), options.condition().getAbsent());
        try {
            if (source.bucket().equals(target.bucket())
                    && keepsEncryption(source, contentKey, otherEncryption || replaced != 0)
                    && share(exchange, caller.store(), source, kind, whole)) {
                return;
            }
            StoredBody body = new StoredBody(
                    exchange, caller.store(), source, sourceKey, new ByteRange(0, source.length()), kind, clock);
            body.explainLaterFailures(explanation);
            storing.store(
                    caller.store(),
                    target.bucket(),
                    target.key(),
                    body,
                    whole,
                    contentKey,
                    copy -> answer(exchange, copy, PartChecksum.of(body)));
        } catch (OzoneException e) {
            throw explanation.apply(e);
        }
    }

    /** @param wantsNewKey as a request that names an encryption does, and a copy of an object onto itself */
    private static boolean keepsEncryption(KeyInfo source, ContentKey ofCopy, boolean wantsNewKey) {
        EncryptionScheme scheme = ofCopy.encryption().getScheme();
        return scheme == source.encryption().getScheme()
                && (!source.isEncrypted() || (scheme == EncryptionScheme.SSE_S3 && !wantsNewKey));
    }

    /** Returns whether it has stored the copy and answered. */
    private boolean share(Exchange exchange, ObjectStore store, KeyInfo source, Kind kind, PutOptions options) {
        Map<String, String> metadata = new HashMap<>(options.metadata());
        PartChecksum checksum =
                new PartChecksum(kind, kind == null ? "" : source.metadata().get(kind.header()));
        if (checksum.base64() == null) {
            return false;
        }
        if (kind != null) {
            metadata.put(kind.header(), checksum.base64());
        }
        Optional<KeyInfo> copy = storing.share(store, source, exchange.target().key(), options.withMetadata(metadata));
        copy.ifPresent(shared -> answer(exchange, shared, checksum));
        return copy.isPresent();
    }

    /** Whether the request is a copy that stores the tags of its source, and ignores those in its header. */
    public static boolean copiesTags(Exchange exchange) {
        return exchange.header(CopySource.HEADER) != null && !replaces(exchange, TAGGING_DIRECTIVE);
    }

    private static boolean replaces(Exchange exchange, String header) {
        String directive = exchange.header(header);
        if (directive == null || directive.equals("COPY")) {
            return false;
        }
        if (directive.equals("REPLACE")) {
            return true;
        }
        throw S3Error.INVALID_ARGUMENT.failure("%s is '%s'; it can be COPY or REPLACE", header, directive);
    }

    private static void requireChange(Exchange exchange, KeyInfo source) {
        RequestTarget target = exchange.target();
        boolean same = source.bucket().equals(target.bucket()) && source.name().equals(target.key());
        if (same
                && !CopySourceName.namesVersion(exchange)
                && exchange.header(StorageClass.HEADER) == null
                && exchange.header(ObjectHeaders.REDIRECT) == null
                && exchange.header(UploadChecksum.ALGORITHM_HEADER) == null) {
            throw S3Error.INVALID_REQUEST.failure(
                    "This copy request is illegal because it is trying to copy an object to itself without changing the"
                            + " object's metadata, storage class, website redirect location or encryption attributes.");
        }
    }

    private static void answer(Exchange exchange, KeyInfo copy, PartChecksum checksum) {
        if (!exchange.hasWaited()) {
            ObjectVersion.made(exchange, copy.versionId());
            ObjectHeaders.announceExpiration(exchange, copy);
        }
        XmlWriter xml = XmlWriter.document("CopyObjectResult")
                .element("LastModified", Listing.time(copy.modifiedMillis()))
                .element("ETag", ObjectHeaders.quoted(copy.etag()));
        if (checksum.kind() != null) {
            checksum.element(xml);
            xml.element("ChecksumType", UploadChecksum.typeOf(checksum.base64()));
        }
        exchange.answer(200, xml.close("CopyObjectResult").toBytes());
    }
}
