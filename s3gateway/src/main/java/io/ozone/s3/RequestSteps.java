package io.ozone.s3;

import io.ozone.client.RequestOrigin;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.snapshot.SnapshotPath;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.auth.Authenticator;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.auth.QueryClaim;
import io.ozone.s3.body.ChecksumOfNothing;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.http.Api;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.ForwardedRequest;
import io.ozone.s3.http.HostNames;
import io.ozone.s3.http.Level;
import io.ozone.s3.http.RawTargets;
import io.ozone.s3.http.RequestTarget;
import io.ozone.s3.http.UploadForm;
import io.ozone.s3.operation.HeaderRules;
import io.ozone.s3.operation.Operation;
import io.ozone.s3.operation.Permissions;
import io.ozone.s3.operation.Routes;
import io.ozone.s3.operation.minio.MinioCalls;
import io.ozone.s3.operation.minio.MinioHealth;
import io.ozone.s3.operation.object.ObjectKeys;
import io.ozone.s3.operation.sts.AssumeRoleWithWebIdentity;
import io.ozone.wire.om.RateLimit;
import java.io.IOException;
import java.util.Set;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.NullMarked;

/**
 * Takes each request through the same steps: parse the target, authenticate, find the operation, check the headers,
 * authorize, serve. Only CORS preflight requests skip them.
 */
@NullMarked
record RequestSteps(
        HostNames hostNames,
        String region,
        Routes routes,
        Authenticator authenticator,
        BucketAuthorizer authorizer,
        Permissions permissions,
        CrossOrigin crossOrigin,
        MinioHealth health) {
    private static final Set<String> READING = Set.of("GET", "HEAD");

    void answer(Request request, Exchange exchange) throws IOException {
        // The addresses of health checks are seldom in a domain of buckets.
        if (health.answers(RawTargets.of(request), exchange)) {
            return;
        }
        exchange.target(target(request));
        if (MinioCalls.isCalled(exchange)) {
            exchange.api(Api.MINIO);
        }
        if (answersPreflight(exchange)) {
            return;
        }
        Identity caller = request instanceof ForwardedRequest forwarded
                ? authenticator.resume(forwarded.token())
                : authenticate(exchange);
        answerAs(caller, exchange);
    }

    /** For any other request, it sets the CORS headers. */
    boolean answersPreflight(Exchange exchange) {
        exchange.context().region(region);
        if (CrossOrigin.isPreflight(exchange)) {
            exchange.context().operation(CrossOrigin.PREFLIGHT);
            crossOrigin.answerPreflight(exchange);
            return true;
        }
        crossOrigin.announce(exchange);
        return false;
    }

    Identity anonymous(Exchange exchange) {
        return authenticator.authenticate(exchange.method(), exchange.target(), HttpFields.EMPTY, null);
    }

    void answerAs(Identity caller, Exchange exchange) throws IOException {
        recordCaller(exchange, caller);
        admit(exchange, caller);
        if (caller.isPresigned()) {
            exchange.target(ChecksumOfNothing.leftOutOf(exchange.target()));
        }
        caller.readQuery(exchange);
        exchange.normalizeHeaders();
        if (exchange.openActionRequest() != null) {
            // The answer to a GET may have credentials.
            exchange.setErrorHeader("cache-control", "no-store");
            exchange.target(
                    exchange.openActionRequest().target(exchange.target().without(QueryClaim.PARAMETERS)));
        }
        if (exchange.api() == Api.MINIO) {
            exchange.target(MinioCalls.target(exchange.target()));
        }
        Operation found = find(exchange, caller);
        exchange.context().operation(found.name(exchange));
        exchange.dropHeaders(field -> HeaderRules.hasNoEffect(found.match(), field));
        HeaderRules.check(found.match(), exchange.headers());
        String key = exchange.target().key();
        ObjectKeys.requireShort(SnapshotPath.parse(key).map(SnapshotPath::name).orElse(key));
        Identity bound = caller.boundTo(exchange.basis());
        serveCurrentBucket(
                found,
                exchange,
                READING.contains(method(exchange)) ? bound : bound.forRequest(origin(found, exchange)));
    }

    /** STS and IAM treat GET as POST. */
    private static String method(Exchange exchange) {
        return exchange.api() == Api.STS || exchange.api() == Api.IAM ? "POST" : exchange.method();
    }

    /** The cached rules may be those of an earlier bucket of the same name. The request is then authorized anew. */
    private void serveCurrentBucket(Operation operation, Exchange exchange, Identity caller) throws IOException {
        try {
            serve(operation, exchange, caller);
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.BUCKET_NOT_FOUND
                    || exchange.body().isTouched()
                    || exchange.isCommitted()
                    || !authorizer.forgetReplaced(exchange)) {
                throw e;
            }
            exchange.reset();
            exchange.basis().clear();
            serve(operation, exchange, caller);
        }
    }

    private static void recordCaller(Exchange exchange, Identity caller) {
        if (!caller.isAnonymous()) {
            exchange.context().authenticated(caller.user());
            caller.role().ifPresent(role -> exchange.context().session(caller.sessionName()));
            return;
        }
        exchange.context().unsigned();
    }

    private static void admit(Exchange exchange, Identity caller) {
        RateLimit limit = caller.rights().principal().getLimit();
        if (exchange.api() == Api.S3) {
            exchange.throttle().admitUser(caller.user(), limit);
        } else {
            exchange.throttle().admitCall(caller.user(), limit);
        }
    }

    private static RequestOrigin origin(Operation operation, Exchange exchange) {
        return new RequestOrigin(exchange.remoteAddress(), exchange.context().requestId(), operation.name(exchange));
    }

    /** Anonymous callers get AccessDenied, and don't learn which operations exist. */
    private Operation find(Exchange exchange, Identity caller) {
        try {
            return routes.find(exchange.api(), method(exchange), exchange.target());
        } catch (S3Exception e) {
            if (!AssumeRoleWithWebIdentity.isCalled(exchange)) {
                BucketAuthorizer.requireKnown(caller);
            }
            throw e;
        }
    }

    /** Forms and DeleteObjects post to their bucket. */
    private static boolean changesObjects(Exchange exchange) {
        Level level = exchange.target().level();
        return exchange.api() == Api.S3
                && (level == Level.BUCKET
                        ? exchange.method().equals("POST")
                        : level == Level.OBJECT && !READING.contains(exchange.method()));
    }

    private void serve(Operation operation, Exchange exchange, Identity caller) throws IOException {
        if (changesObjects(exchange)) {
            authorizer.prepareChange(exchange.target().bucket());
        }
        exchange.basis().checkNowAndAfterBody(() -> {
            authenticator.requireValid(caller);
            permissions.require(operation, exchange, caller);
            checkExpectedOwner(exchange, caller);
        });
        exchange.throttle().admit();
        RequestTarget target = exchange.target();
        // Only in a snapshot does the limit apply to the original name.
        if (SnapshotPath.isReserved(target.key()) && !exchange.basis().expectsSnapshots(target.bucket())) {
            ObjectKeys.requireShort(target.key());
        }
        if (target.level() == Level.BUCKET && !READING.contains(exchange.method())) {
            exchange.beforeAnswer(() -> authorizer.forget(target.bucket()));
        }
        try {
            operation.serve(exchange, caller);
        } catch (OzoneException e) {
            boolean hidden = e.code() == ErrorCode.KEY_NOT_FOUND
                    && READING.contains(exchange.method())
                    && !permissions.mayKnow(exchange, caller);
            if (hidden) {
                throw S3Error.ACCESS_DENIED.failure(
                        "Access Denied: only callers with list permission learn whether an object exists");
            }
            throw e;
        }
    }

    private RequestTarget target(Request request) {
        // The console's host name never names a bucket.
        String host = request instanceof ForwardedRequest
                ? null
                : request.getHeaders().get(HttpHeader.HOST);
        return RequestTarget.parse(RawTargets.of(request), hostNames.bucket(host));
    }

    private Identity authenticate(Exchange exchange) throws IOException {
        UploadForm form = exchange.openForm();
        return form == null
                ? authenticator.authenticate(
                        exchange.method(), exchange.target(), exchange.headers(), exchange.openActionRequest())
                : authenticator.authenticate(form.fields(), exchange.headers());
    }

    private static void checkExpectedOwner(Exchange exchange, Identity caller) {
        String expected = exchange.header("x-amz-expected-bucket-owner");
        String bucket = exchange.target().bucket();
        if (expected == null || bucket.isEmpty()) {
            return;
        }
        String owner;
        try {
            owner = caller.store().bucket(bucket).owner();
        } catch (OzoneException e) {
            // A missing bucket is no error for some operations, such as CreateBucket.
            if (e.code() == ErrorCode.BUCKET_NOT_FOUND || e.code() == ErrorCode.VOLUME_NOT_FOUND) {
                return;
            }
            throw e;
        }
        if (!caller.findsInAccount(owner, expected)) {
            throw S3Error.ACCESS_DENIED.failure(
                    "The owner of bucket %s is not '%s', as x-amz-expected-bucket-owner says", bucket, expected);
        }
    }
}
