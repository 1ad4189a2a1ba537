package io.ozone.s3;

import io.grpc.Context;
import io.ozone.client.RequestOrigin;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.RequestTrace;
import io.ozone.common.snapshot.SnapshotPath;
import io.ozone.common.time.Clock;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.auth.Authenticator;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.body.ChecksumOfNothing;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.http.Api;
import io.ozone.s3.http.ClientGoneException;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.ForwardedRequest;
import io.ozone.s3.http.HeapShare;
import io.ozone.s3.http.HostNames;
import io.ozone.s3.http.Level;
import io.ozone.s3.http.RawTargets;
import io.ozone.s3.http.RequestContext;
import io.ozone.s3.http.RequestTarget;
import io.ozone.s3.http.UploadForm;
import io.ozone.s3.limit.Allowances;
import io.ozone.s3.limit.Throttle;
import io.ozone.s3.operation.HeaderRules;
import io.ozone.s3.operation.Operation;
import io.ozone.s3.operation.Permissions;
import io.ozone.s3.operation.Routes;
import io.ozone.s3.operation.object.ObjectKeys;
import io.ozone.s3.operation.object.ObjectVersion;
import io.ozone.s3.operation.sts.AssumeRoleWithWebIdentity;
import io.ozone.server.trace.Tracing;
import io.ozone.wire.om.RateLimit;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes each request through the same steps: parse the target, authenticate, find the operation, check the headers,
 * authorize, serve. Only CORS preflight requests skip them. Every failure on the way becomes an error response here.
 */
final class RequestHandler extends Handler.Abstract {
    private static final Logger LOG = LoggerFactory.getLogger(RequestHandler.class);
    private static final RequestTarget UNKNOWN_TARGET = new RequestTarget("/", "", "", List.of());

    private static final Set<String> READING = Set.of("GET", "HEAD");

    private final HostNames hostNames;
    private final Routes routes;
    private final Authenticator authenticator;
    private final BucketAuthorizer authorizer;
    private final Permissions permissions;
    private final Allowances allowances;
    private final CrossOrigin crossOrigin;
    private final ErrorAnswer errors;
    private final RequestIds requestIds;
    private final Tracing tracing;
    private final Duration documentTimeout;
    private final Clock clock;
    private final HeapShare pieceMemory = Exchange.pieceMemory();

    RequestHandler(
            HostNames hostNames,
            Routes routes,
            Authenticator authenticator,
            BucketAuthorizer authorizer,
            Permissions permissions,
            Allowances allowances,
            CrossOrigin crossOrigin,
            ErrorAnswer errors,
            RequestIds requestIds,
            Tracing tracing,
            Duration documentTimeout,
            Clock clock) {
        this.hostNames = hostNames;
        this.routes = routes;
        this.authenticator = authenticator;
        this.authorizer = authorizer;
        this.permissions = permissions;
        this.allowances = allowances;
        this.crossOrigin = crossOrigin;
        this.errors = errors;
        this.requestIds = requestIds;
        this.tracing = tracing;
        this.documentTimeout = documentTimeout;
        this.clock = clock;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        String requestId = requestIds.next();
        RequestContext context = new RequestContext(requestId, clock::nanos);
        Throttle throttle = allowances.newThrottle();
        Exchange exchange = new Exchange(
                request, response, callback, context, throttle, UNKNOWN_TARGET, pieceMemory, documentTimeout);
        exchange.setErrorHeader("server", "Ozone");
        exchange.setErrorHeader("x-amz-request-id", requestId);
        Context ofRequest = trace(request, context).context();
        exchange.run(() -> answer(request, exchange), step -> ofRequest.run(() -> runStep(exchange, step)));
        return true;
    }

    private RequestTrace trace(Request request, RequestContext context) {
        String parent = Objects.requireNonNullElse(request.getHeaders().get("traceparent"), "");
        Tracing.Span span =
                tracing.begin(new RequestTrace(context.requestId(), parent)).orElse(null);
        if (span == null) {
            return new RequestTrace(context.requestId(), "");
        }
        Request.addCompletionListener(request, failure -> span.end(context.operation(), context.errorCode()));
        return span.trace();
    }

    @Override
    protected void doStop() throws Exception {
        super.doStop();
        tracing.close();
    }

    private void answer(Request request, Exchange exchange) throws IOException {
        exchange.target(target(request));
        if (CrossOrigin.isPreflight(exchange)) {
            exchange.context().operation(CrossOrigin.PREFLIGHT);
            crossOrigin.answerPreflight(exchange);
            return;
        }
        crossOrigin.announce(exchange);
        Identity caller = request instanceof ForwardedRequest forwarded
                ? authenticator.resume(forwarded.token())
                : authenticate(exchange);
        recordCaller(exchange, caller);
        admit(exchange, caller);
        if (caller.isPresigned()) {
            exchange.target(ChecksumOfNothing.leftOutOf(exchange.target()));
        }
        caller.readQuery(exchange);
        exchange.normalizeHeaders();
        if (exchange.openActionRequest() != null) {
            exchange.target(exchange.openActionRequest().target(exchange.target()));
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
                READING.contains(exchange.method()) ? bound : bound.forRequest(origin(found, exchange)));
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

    /** A request that met a new bucket too late to be authorized anew gets an error that makes clients repeat it. */
    private void fail(Exchange exchange, S3Exception error) {
        boolean replaced = error.code().equals("NoSuchBucket") && authorizer.forgetReplaced(exchange);
        errors.send(
                exchange,
                replaced
                        ? S3Error.SERVICE_UNAVAILABLE.failure(
                                "The bucket was deleted and created again; nothing was done. Repeat the request")
                        : error);
    }

    /** Runs a step and sends an error response when it fails. */
    private void runStep(Exchange exchange, Exchange.Step step) {
        try {
            step.run();
        } catch (S3Exception e) {
            fail(exchange, e);
        } catch (OzoneException e) {
            fail(exchange, withResource(ObjectVersion.failure(exchange, e), exchange.target()));
        } catch (ClientGoneException e) {
            LOG.debug("Request {} ends early", exchange.context().requestId(), e);
            exchange.context().failed("ClientGone");
            exchange.abort(e);
        } catch (IOException e) {
            fail(exchange, S3Exception.of(e));
        } catch (RuntimeException | Error e) {
            errors.send(
                    exchange,
                    S3Error.INTERNAL_ERROR.failure(
                            e,
                            "The gateway failed; its log has request "
                                    + exchange.context().requestId()));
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
            return routes.find(exchange.api(), exchange.method(), exchange.target());
        } catch (S3Exception e) {
            if (!AssumeRoleWithWebIdentity.isCalled(exchange)) {
                BucketAuthorizer.requireKnown(caller);
            }
            throw e;
        }
    }

    private void serve(Operation operation, Exchange exchange, Identity caller) throws IOException {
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

    /** Adds the missing key, version or bucket to the error document. */
    private static S3Exception withResource(S3Exception error, RequestTarget target) {
        switch (error.code()) {
            case "NoSuchKey":
                return error.with("Key", target.key());
            case "NoSuchVersion":
                return error.with("Key", target.key()).with("VersionId", target.parameter("versionId", ""));
            case "NoSuchBucket":
                return error.with("BucketName", target.bucket());
            default:
                return error;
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
        if (!owner.equals(expected)) {
            throw S3Error.ACCESS_DENIED.failure(
                    "The owner of bucket %s is not '%s', as x-amz-expected-bucket-owner says", bucket, expected);
        }
    }
}
