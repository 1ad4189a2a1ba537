package io.ozone.s3.operation.bucket;

import io.ozone.access.Acl;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.body.Payload;
import io.ozone.s3.configuration.ObjectLockDocument;
import io.ozone.s3.configuration.ObjectOwnership;
import io.ozone.s3.configuration.StoredConfiguration;
import io.ozone.s3.configuration.TagSet;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Level;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Operation;
import io.ozone.s3.operation.Permissions;
import io.ozone.s3.operation.acl.AccessControl;
import io.ozone.s3.operation.acl.PutAcl;
import io.ozone.s3.operation.configuration.PutBucketOwnershipControls;
import io.ozone.s3.operation.lock.ObjectLocks;
import io.ozone.s3.xml.XmlElement;
import io.ozone.wire.om.BucketConfiguration;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes a bucket. */
public final class CreateBucket implements Operation {
    private static final int MAX_BODY_BYTES = 64 << 10;
    /** S3's rule; the namespace itself takes shorter names. */
    private static final int MIN_NAME_LENGTH = 3;

    /** The region in which S3 accepts a repeated CreateBucket. */
    private static final String LENIENT_REGION = "us-east-1";

    public static final String OWNERSHIP = "x-amz-object-ownership";
    public static final String OBJECT_LOCK = "x-amz-bucket-object-lock-enabled";
    private static final String DIRECTORIES = "x-ozone-directories";
    private static final String ROOT = "CreateBucketConfiguration";
    private static final String LOCATION = "LocationConstraint";
    private static final String TAGS = "Tags";

    private static final Match MATCH = Match.plain("CreateBucket", "PUT", Level.BUCKET)
            .headers(OWNERSHIP, OBJECT_LOCK, AccessControl.HEADER, AccessControl.GRANTS);

    private final String region;
    private final BucketAuthorizer authorizer;

    public CreateBucket(String region, BucketAuthorizer authorizer) {
        this.region = region;
        this.authorizer = authorizer;
    }

    @Override
    public Match match() {
        return MATCH;
    }

    @Override
    public void serve(Exchange exchange, Identity caller) throws IOException {
        String bucket = exchange.target().bucket();
        if (bucket.length() < MIN_NAME_LENGTH) {
            throw ErrorCode.INVALID_BUCKET_NAME.failure(
                    "The bucket name '%s' is too short: S3 wants at least %d characters", bucket, MIN_NAME_LENGTH);
        }
        XmlElement requested = document(exchange, caller);
        Optional<XmlElement> tagging = requested
                .find(TAGS)
                .map(tags -> XmlElement.of("Tagging", new XmlElement("TagSet", "", tags.children())));
        requested
                .textOf(LOCATION)
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .ifPresent(exchange.context()::location);
        Permissions.requireNewBucket(
                authorizer,
                exchange,
                caller,
                tagging.map(tags -> TagSet.OF_BUCKET.read(tags, S3Error.BAD_REQUEST))
                        .orElse(null));
        List<BucketConfiguration> configurations = configurations(exchange, caller, tagging);
        try {
            if (ObjectLocks.flag(exchange, DIRECTORIES)) {
                caller.store().createBucketWithDirectories(bucket, configurations);
            } else {
                caller.store().createBucket(bucket, configurations);
            }
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.BUCKET_ALREADY_EXISTS) {
                throw e;
            }
            requireSame(caller, bucket, configurations, e);
        }
        exchange.setHeader("location", "/" + bucket);
        exchange.answer(200);
    }

    /** In that region, older clients may repeat CreateBucket for their own bucket; nothing changes. */
    private void requireSame(
            Identity caller, String bucket, List<BucketConfiguration> requested, OzoneException alreadyThere) {
        if (!caller.store().bucket(bucket).owner().equals(caller.user())) {
            throw alreadyThere;
        }
        if (!region.equals(LENIENT_REGION)) {
            throw S3Error.BUCKET_ALREADY_OWNED_BY_YOU.failure(
                    alreadyThere, "The bucket " + bucket + " exists, and is yours");
        }
        List<String> differences = new BucketComparison(caller.store(), bucket, caller.user()).differences(requested);
        if (!differences.isEmpty()) {
            throw ErrorCode.BUCKET_ALREADY_EXISTS.failure(
                    "The bucket %s exists, and is yours, but is not what is asked for: %s",
                    bucket, String.join("; ", differences));
        }
    }

    /** Initial configurations of the bucket. */
    private List<BucketConfiguration> configurations(Exchange exchange, Identity caller, Optional<XmlElement> tagging) {
        List<BucketConfiguration> configurations = new ArrayList<>();
        String ownership = exchange.header(OWNERSHIP);
        if (ownership != null) {
            configurations.add(ObjectOwnership.ofHeader(OWNERSHIP, ownership).configuration());
        }
        Acl acl = AccessControl.ofHeaders(exchange, caller.user(), null);
        if (acl != null && !acl.equals(Acl.ownersOnly(caller.user()))) {
            if (ownership != null
                    && ObjectOwnership.ofHeader(OWNERSHIP, ownership) == ObjectOwnership.BUCKET_OWNER_ENFORCED
                    && acl.grantsOthersThan(caller.user())) {
                throw PutBucketOwnershipControls.aclIsThere();
            }
            configurations.add(PutAcl.configuration(acl));
        }
        if (ObjectLocks.flag(exchange, OBJECT_LOCK)) {
            configurations.add(ObjectLockDocument.enabled());
        }
        tagging.ifPresent(tags -> configurations.add(StoredConfiguration.TAGGING.read(tags)));
        return configurations;
    }

    private XmlElement document(Exchange exchange, Identity caller) throws IOException {
        ByteBuffer body = exchange.body().isEnded()
                ? ByteBuffer.allocate(0)
                : new Payload(exchange, caller, false).readWhole(MAX_BODY_BYTES);
        XmlElement requested = body.hasRemaining() ? XmlElement.read(body, ROOT) : XmlElement.of(ROOT);
        check(requested, caller.region());
        return requested;
    }

    private void check(XmlElement requested, String callersRegion) {
        for (XmlElement child : requested.children()) {
            if (!child.name().equals(LOCATION) && !child.name().equals(TAGS)) {
                throw S3Error.NOT_IMPLEMENTED.failure("%s of a new bucket is not implemented", child.name());
            }
        }
        String location = requested.textOf(LOCATION).orElse("").strip();
        if (!location.isEmpty() && !location.equals(region) && !location.equals(callersRegion)) {
            throw S3Error.ILLEGAL_LOCATION_CONSTRAINT.failure(
                    "The location constraint '%s' is not the region here, which is %s", location, region);
        }
    }
}
