package io.ozone.s3.operation;

import io.ozone.access.action.Action;
import io.ozone.client.KeyInfo;
import io.ozone.s3.access.AccessRequest;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.access.CopySourceName;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Api;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.RequestTarget;
import io.ozone.s3.operation.acl.AccessControl;
import io.ozone.s3.operation.bucket.CreateBucket;
import io.ozone.s3.operation.iam.IamOperation;
import io.ozone.s3.operation.listing.ListBuckets;
import io.ozone.s3.operation.lock.ObjectLocks;
import io.ozone.s3.operation.object.CopyObject;
import io.ozone.s3.operation.object.ObjectVersion;
import io.ozone.s3.operation.object.PostObject;
import io.ozone.s3.operation.object.WriteConditions;
import io.ozone.s3.operation.tagging.ObjectTags;
import io.ozone.wire.om.KeyLock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The permissions that each operation needs, by their names in policies. The gateway refuses to start when an operation
 * is missing from this table.
 */
public final class Permissions {
    /** Checks the permissions for one request. */
    private interface Rule {
        void require(BucketAuthorizer authorizer, Exchange exchange, Identity caller);
    }

    /** Access requests that must all be allowed. */
    private interface AccessNeeds extends Rule {
        List<AccessRequest> of(Exchange exchange);

        @Override
        default void require(BucketAuthorizer authorizer, Exchange exchange, Identity caller) {
            of(exchange).forEach(request -> authorizer.require(exchange, caller, request));
        }
    }

    private static final String GET_VERSION = "s3:GetObjectVersion";
    private static final String PUT_ACL = "s3:PutObjectAcl";
    private static final String PUT_TAGGING = "s3:PutObjectTagging";

    private static final Rule KNOWN = (authorizer, exchange, caller) -> BucketAuthorizer.requireKnown(caller);

    /** Temporary credentials could otherwise be renewed forever. */
    private static final Rule NO_SESSION = (authorizer, exchange, caller) -> {
        BucketAuthorizer.requireKnown(caller);
        if (caller.isSession()) {
            throw S3Error.ACCESS_DENIED.failure(
                    "Access Denied: %s can't create credentials with temporary credentials", caller.user());
        }
    };

    /**
     * The permissions depend on the body, so the operation checks them after reading it, and then calls
     * {@link io.ozone.s3.limit.Throttle#admit}.
     */
    private static final Rule LATER = (authorizer, exchange, caller) ->
            authorizer.requireAnyChance(exchange, caller, exchange.target().bucket());

    private static final Map<String, Rule> RULES = new HashMap<>();

    static {
        rule("GetCallerIdentity", KNOWN);
        // The token has the permissions and the expiry of its caller.
        rule("GetOzoneToken", KNOWN);
        // The operation checks a permission that is about no bucket.
        rule("ServeSite", KNOWN);
        rule("GetSessionToken", NO_SESSION);
        rule("AssumeRole", NO_SESSION);
        // The token and the role's trust policy decide.
        rule("AssumeRoleWithWebIdentity", (authorizer, exchange, caller) -> {});

        rule("ListBuckets", known(exchange -> List.of(ListBuckets.LISTING)));
        // Conditions can name what the body has, so the operation calls requireNewBucket.
        rule("CreateBucket", KNOWN);

        rule("GetObject", versioned(Action.GET_OBJECT, GET_VERSION));
        rule("HeadObject", versioned(Action.GET_OBJECT, GET_VERSION));
        rule("GetObjectAttributes", (AccessNeeds) Permissions::attributes);
        rule("DeleteObject", bypassing(comparing(versioned("s3:DeleteObject", "s3:DeleteObjectVersion"))));
        rule("DeleteObjects", LATER);
        rule("GetObjectTagging", versioned("s3:GetObjectTagging", "s3:GetObjectVersionTagging"));
        rule("PutObjectTagging", LATER);
        rule("DeleteObjectTagging", versioned("s3:DeleteObjectTagging", "s3:DeleteObjectVersionTagging"));
        rule("GetObjectAcl", versioned("s3:GetObjectAcl", "s3:GetObjectVersionAcl"));
        rule("GetObjectRetention", plain("s3:GetObjectRetention"));
        rule("PutObjectRetention", LATER);
        rule("GetObjectLegalHold", plain("s3:GetObjectLegalHold"));
        rule("PutObjectLegalHold", LATER);
        rule("PutObjectAcl", versioned(PUT_ACL, "s3:PutObjectVersionAcl"));

        rule("PutObject", Permissions::requirePut);
        rule("RenameObject", LATER);
        rule("RestoreObject", plain("s3:RestoreObject"));
        rule("PostObject", (AccessNeeds) Permissions::makingOfForm);
        rule("CreateMultipartUpload", (AccessNeeds) Permissions::making);
        rule("UploadPart", (AccessNeeds) Permissions::making);
        rule("CompleteMultipartUpload", (AccessNeeds) Permissions::making);
        rule("AbortMultipartUpload", plain("s3:AbortMultipartUpload"));
        rule("ListParts", plain("s3:ListMultipartUploadParts"));

        rule("HeadBucket", plain(Action.LIST_BUCKET));
        rule("ListObjects", plain(Action.LIST_BUCKET));
        rule("ListObjectsV2", plain(Action.LIST_BUCKET));
        rule("ListObjectVersions", plain("s3:ListBucketVersions"));
        rule("ListMultipartUploads", plain("s3:ListBucketMultipartUploads"));
        rule("DeleteBucket", plain("s3:DeleteBucket"));
        rule("GetBucketLocation", plain("s3:GetBucketLocation"));
        configuration("BucketVersioning", "BucketVersioning");
        configuration("BucketAcl", "BucketAcl");
        configuration("BucketCors", "BucketCORS");
        configuration("BucketLifecycleConfiguration", "LifecycleConfiguration");
        rule("DeleteBucketLifecycle", plain("s3:PutLifecycleConfiguration"));
        configuration("BucketOwnershipControls", "BucketOwnershipControls");
        configuration("PublicAccessBlock", "BucketPublicAccessBlock");
        configuration("BucketTagging", "BucketTagging");
        configuration("ObjectLockConfiguration", "BucketObjectLockConfiguration");
        configuration("BucketLogging", "BucketLogging");
        configuration("BucketNotificationConfiguration", "BucketNotification");
        configuration("BucketRequestPayment", "BucketRequestPayment");
        configuration("BucketAccelerateConfiguration", "AccelerateConfiguration");
        configuration("BucketEncryption", "EncryptionConfiguration");
        configuration("BucketReplication", "ReplicationConfiguration");
        for (String name : List.of("Analytics", "IntelligentTiering", "Inventory", "Metrics")) {
            configuration("Bucket" + name + "Configuration", name + "Configuration");
        }
        configuration("BucketAbac", "BucketAbac");
        for (String name : List.of("BucketMetadataConfiguration", "BucketMetadataTableConfiguration")) {
            rule("Get" + name, plain("s3:GetBucketMetadataTableConfiguration"));
            rule("Delete" + name, plain("s3:DeleteBucketMetadataTableConfiguration"));
        }
        rule("PutBucketWebsite", plain("s3:PutBucketWebsite"));
        rule("GetBucketWebsite", plain("s3:GetBucketWebsite"));
        rule("DeleteBucketWebsite", plain("s3:DeleteBucketWebsite"));
        rule("GetBucketPolicy", plain(Action.GET_BUCKET_POLICY));
        rule("PutBucketPolicy", plain(Action.PUT_BUCKET_POLICY));
        rule("DeleteBucketPolicy", plain(Action.DELETE_BUCKET_POLICY));
        rule("GetBucketPolicyStatus", plain("s3:GetBucketPolicyStatus"));
    }

    private static void rule(String operation, Rule rule) {
        RULES.put(operation, rule);
    }

    /** The permission to set a configuration includes deleting it. */
    private static void configuration(String name, String action) {
        rule("Get" + name, plain("s3:Get" + action));
        rule("Put" + name, plain("s3:Put" + action));
        rule("Delete" + name, plain("s3:Put" + action));
    }

    /** For operations on no existing bucket: only the caller's own rights decide. */
    private static Rule known(AccessNeeds needs) {
        return (authorizer, exchange, caller) -> {
            BucketAuthorizer.requireKnown(caller);
            needs.of(exchange).forEach(request -> authorizer.requireWithoutBucket(exchange, caller, request));
        };
    }

    /** @param tags of the bucket; null = the request has none */
    public static void requireNewBucket(
            BucketAuthorizer authorizer, Exchange exchange, Identity caller, Map<String, String> tags) {
        List<AccessRequest> requests = new ArrayList<>();
        requests.add(request(exchange, "s3:CreateBucket"));
        if (AccessControl.isRequested(exchange)) {
            requests.add(request(exchange, "s3:PutBucketAcl"));
        }
        if (exchange.header(CreateBucket.OWNERSHIP) != null) {
            requests.add(request(exchange, "s3:PutBucketOwnershipControls"));
        }
        if (ObjectLocks.flag(exchange, CreateBucket.OBJECT_LOCK)) {
            requests.add(request(exchange, "s3:PutBucketObjectLockConfiguration"));
            requests.add(request(exchange, "s3:PutBucketVersioning"));
        }
        if (tags != null) {
            requests.add(request(exchange, "s3:TagResource"));
        }
        requests.forEach(request ->
                authorizer.requireWithoutBucket(exchange, caller, tags == null ? request : request.withTags(tags)));
    }

    private static AccessNeeds plain(String action) {
        requireKnown(action);
        return exchange -> List.of(request(exchange, action));
    }

    private static AccessNeeds versioned(String action, String ofVersion) {
        requireKnown(action);
        requireKnown(ofVersion);
        return exchange ->
                List.of(request(exchange, exchange.target().has(ObjectVersion.PARAMETER) ? ofVersion : action));
    }

    private static AccessNeeds bypassing(AccessNeeds others) {
        return exchange -> {
            List<AccessRequest> requests = new ArrayList<>(others.of(exchange));
            if (ObjectLocks.bypassesGovernance(exchange)) {
                requests.add(request(exchange, Action.BYPASS_GOVERNANCE));
            }
            return requests;
        };
    }

    /** A conditional delete reveals the object's state, so it needs read permission as well. */
    private static AccessNeeds comparing(AccessNeeds others) {
        return exchange -> {
            List<AccessRequest> requests = new ArrayList<>(others.of(exchange));
            if (WriteConditions.looksInside(WriteConditions.toDelete(exchange))) {
                RequestTarget target = exchange.target();
                requests.add(reading(target.bucket(), target.key(), target.parameter(ObjectVersion.PARAMETER, "")));
            }
            return requests;
        };
    }

    /** Reading an object as part of another operation. */
    public static AccessRequest reading(String bucket, String key, String versionId) {
        return AccessRequest.aside(versionId.isEmpty() ? Action.GET_OBJECT : GET_VERSION, bucket, key, versionId);
    }

    /** Policies can only name the actions of S3. */
    private static void requireKnown(String action) {
        if (!Action.of(action).isKnown()) {
            throw new IllegalStateException(action + " is no action of S3");
        }
    }

    private static List<AccessRequest> attributes(Exchange exchange) {
        boolean version = exchange.target().has(ObjectVersion.PARAMETER);
        return List.of(
                request(exchange, version ? GET_VERSION : Action.GET_OBJECT),
                request(exchange, version ? "s3:GetObjectVersionAttributes" : "s3:GetObjectAttributes"));
    }

    private static AccessRequest request(Exchange exchange, String action) {
        RequestTarget target = exchange.target();
        return AccessRequest.of(action, target.bucket(), target.key(), target.parameter(ObjectVersion.PARAMETER, ""));
    }

    /** A copy of tags is authorized by {@link #requireCopyOfTags}, once the source's tags are known. */
    private static void requirePut(BucketAuthorizer authorizer, Exchange exchange, Identity caller) {
        if (CopyObject.copiesTags(exchange)) {
            LATER.require(authorizer, exchange, caller);
            readingForWrite(exchange).forEach(request -> authorizer.require(exchange, caller, request));
        } else {
            making(exchange).forEach(request -> authorizer.require(exchange, caller, request));
        }
    }

    /**
     * Authorizes the new object of a copy with the tags that will be stored, which are those of its source.
     *
     * @throws io.ozone.s3.error.S3Exception AccessDenied
     */
    public static void requireCopyOfTags(
            BucketAuthorizer authorizer, Exchange exchange, Identity caller, KeyInfo source) {
        boolean tagged = !source.tags().isEmpty();
        if (tagged) {
            CopySourceName name = CopySourceName.parse(exchange);
            AccessRequest reading =
                    AccessRequest.aside(readingTags(name.versionId()), name.bucket(), name.key(), name.versionId());
            authorizer.require(exchange, caller, reading, source);
        }
        making(exchange, tagged, source::tags).forEach(request -> authorizer.require(exchange, caller, request));
    }

    /**
     * A rename is a copy with the source's tags, and a deletion.
     *
     * @param compares whether a condition reveals the state of the replaced object
     */
    public static void requireRename(
            BucketAuthorizer authorizer,
            Exchange exchange,
            Identity caller,
            String source,
            Map<String, String> tags,
            boolean compares) {
        RequestTarget target = exchange.target();
        List<AccessRequest> requests = new ArrayList<>();
        requests.add(reading(target.bucket(), source, ""));
        requests.add(AccessRequest.aside(Action.DELETE_OBJECT, target.bucket(), source, ""));
        if (!tags.isEmpty()) {
            requests.add(AccessRequest.aside(readingTags(""), target.bucket(), source, ""));
        }
        if (compares) {
            requests.add(reading(target.bucket(), target.key(), ""));
        }
        requests.addAll(making(
                target.bucket(), target.key(), !tags.isEmpty(), false, () -> tags, KeyLock.getDefaultInstance()));
        requests.forEach(request -> authorizer.require(exchange, caller, request));
    }

    /** The action of reading a version's tags. @param versionId empty = the newest */
    public static String readingTags(String versionId) {
        return versionId.isEmpty() ? "s3:GetObjectTagging" : "s3:GetObjectVersionTagging";
    }

    /** For storing an object or a part with the tags of the request's header. */
    private static List<AccessRequest> making(Exchange exchange) {
        List<AccessRequest> requests =
                making(exchange, exchange.header(ObjectTags.HEADER) != null, () -> ObjectTags.ofHeader(exchange));
        requests.addAll(readingForWrite(exchange));
        return requests;
    }

    private static List<AccessRequest> making(Exchange exchange, boolean tagged, Supplier<Map<String, String>> tags) {
        RequestTarget target = exchange.target();
        return making(
                target.bucket(),
                target.key(),
                tagged,
                AccessControl.isRequested(exchange),
                tags,
                ObjectLocks.requested(exchange.headers()));
    }

    /** A write reads the source of a copy, and the object whose ETag it compares. */
    private static List<AccessRequest> readingForWrite(Exchange exchange) {
        RequestTarget target = exchange.target();
        List<AccessRequest> requests = new ArrayList<>();
        if (exchange.header(CopySourceName.HEADER) != null) {
            CopySourceName source = CopySourceName.parse(exchange);
            requests.add(reading(source.bucket(), source.key(), source.versionId()));
        }
        if (WriteConditions.looksInside(WriteConditions.toStore(exchange))) {
            requests.add(reading(target.bucket(), target.key(), ""));
        }
        return requests;
    }

    private static List<AccessRequest> makingOfForm(Exchange exchange) {
        if (exchange.form() == null) {
            return making(exchange);
        }
        return making(
                exchange.target().bucket(),
                PostObject.key(exchange.form()),
                exchange.form().field("tagging") != null,
                exchange.form().field("acl") != null,
                () -> PostObject.tags(exchange.form()),
                ObjectLocks.requested(PostObject.headers(exchange.form())));
    }

    private static List<AccessRequest> making(
            String bucket,
            String key,
            boolean tagged,
            boolean shared,
            Supplier<Map<String, String>> tags,
            KeyLock lock) {
        List<String> actions = new ArrayList<>();
        actions.add(Action.PUT_OBJECT);
        if (tagged) {
            actions.add(PUT_TAGGING);
        }
        if (shared) {
            actions.add(PUT_ACL);
        }
        if (lock.hasRetention()) {
            actions.add(ObjectLocks.PUT_RETENTION);
        }
        if (lock.hasLegalHold()) {
            actions.add(ObjectLocks.PUT_LEGAL_HOLD);
        }
        List<AccessRequest> requests = new ArrayList<>();
        actions.forEach(action -> requests.add(AccessRequest.making(action, bucket, key, tags, lock)));
        return requests;
    }

    private final BucketAuthorizer authorizer;

    /** @throws IllegalStateException when an operation has no rule */
    public Permissions(List<Operation> operations, BucketAuthorizer authorizer) {
        for (Operation operation : operations) {
            if (rule(operation) == null) {
                throw new IllegalStateException(
                        operation.match().name() + " does not say which permission it needs; add it to this table");
            }
        }
        this.authorizer = authorizer;
    }

    /** @throws io.ozone.s3.error.S3Exception AccessDenied */
    public void require(Operation operation, Exchange exchange, Identity caller) {
        rule(operation).require(authorizer, exchange, caller);
    }

    /** An operation of IAM or of the console checks the permission of its own name. */
    private static Rule rule(Operation operation) {
        return operation instanceof IamOperation
                        || operation.match().api() == Api.CONSOLE
                        || operation.match().api() == Api.MINIO
                ? KNOWN
                : RULES.get(operation.match().name());
    }

    /** Whether the caller may learn if the requested object exists. */
    public boolean mayKnow(Exchange exchange, Identity caller) {
        RequestTarget target = exchange.target();
        return authorizer.mayKnow(exchange, caller, target.bucket(), target.key());
    }
}
