package io.ozone.s3.mirror.site;

import io.ozone.access.policy.BucketPolicy.Verdict;
import io.ozone.access.policy.Question;
import io.ozone.common.time.Clock;
import io.ozone.s3.access.ActionContext;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Level;
import io.ozone.s3.http.RequestTarget;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Operation;
import io.ozone.wire.om.SiteRequest;
import java.io.IOException;

/** The route of {@link SiteService}. Its permission reads every bucket of every volume, past their policies. */
public record ServeSite(SiteService service, Clock clock) implements Operation {
    private static final String BUCKETS = "ozone:MirrorBuckets";
    private static final String IDENTITIES = "ozone:MirrorIdentities";

    @Override
    public Match match() {
        return Match.plain("ServeSite", "GET", Level.OBJECT).subresource(SiteWire.PARAMETER);
    }

    @Override
    public void serve(Exchange exchange, Identity caller) throws IOException {
        require(exchange, caller, BUCKETS);
        RequestTarget target = exchange.target();
        if (!target.bucket().equals(SiteWire.BUCKET) || !target.key().equals(SiteWire.VERSION)) {
            throw S3Error.NOT_IMPLEMENTED.failure("Sites are served at /%s/%s", SiteWire.BUCKET, SiteWire.VERSION);
        }
        SiteRequest request = SiteWire.decodeRequest(target.parameter(SiteWire.PARAMETER, ""));
        if (request.hasIdentitiesAfter() || request.hasSecretOf()) {
            require(exchange, caller, IDENTITIES);
            if (!exchange.isSecure()) {
                throw S3Error.ACCESS_DENIED.failure("Access Denied: identities have secrets, and travel only by HTTPS");
            }
        }
        exchange.setHeader("cache-control", "no-store");
        exchange.answer("application/octet-stream", SiteWire.encode(service.answer(request)));
    }

    /** Default rights don't apply, and neither does a cluster's lack of ACLs. */
    private void require(Exchange exchange, Identity caller, String action) {
        Question question = new ActionContext(exchange, caller, action, "*", clock.millis());
        if (!caller.isWithinSession(question) || caller.rights().decide(question) != Verdict.ALLOWED) {
            throw S3Error.ACCESS_DENIED.failure("Access Denied: %s is not allowed %s", caller.user(), action);
        }
    }
}
