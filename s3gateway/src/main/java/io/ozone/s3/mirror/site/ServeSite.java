package io.ozone.s3.mirror.site;

import io.ozone.access.BuiltInPolicy;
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
import io.ozone.s3.store.RecentAnswers;
import io.ozone.wire.om.SiteRequest;
import io.ozone.wire.om.SiteState;
import java.io.IOException;
import java.time.Duration;

/**
 * The route of {@link SiteService}. It shows every bucket of every volume, which no other permission of an access key
 * does. So a wildcard in a policy does not open it, and neither can whoever only manages IAM: an administrator of the
 * cluster must have registered a site.
 */
public final class ServeSite implements Operation {
    private static final Duration KEEP_TIME = Duration.ofSeconds(1);

    private final SiteService service;
    private final Clock clock;
    private final RecentAnswers<SiteState> state;

    public ServeSite(SiteService service, Clock clock) {
        this.service = service;
        this.clock = clock;
        this.state = new RecentAnswers<>(1, KEEP_TIME, clock, any -> service.state());
    }

    @Override
    public Match match() {
        return Match.plain("ServeSite", "GET", Level.OBJECT).subresource(SiteWire.PARAMETER);
    }

    @Override
    public void serve(Exchange exchange, Identity caller) throws IOException {
        require(exchange, caller, BuiltInPolicy.MIRROR_SOURCE, "ozone:MirrorBuckets");
        // It fails unless this cluster serves sites.
        state.get("");
        RequestTarget target = exchange.target();
        if (!target.bucket().equals(SiteWire.BUCKET) || !target.key().equals(SiteWire.VERSION)) {
            throw S3Error.NOT_IMPLEMENTED.failure("Sites are served at /%s/%s", SiteWire.BUCKET, SiteWire.VERSION);
        }
        SiteRequest request = SiteWire.decodeRequest(target.parameter(SiteWire.PARAMETER, ""));
        if (request.hasIdentitiesAfter() || request.hasSecretOf()) {
            require(exchange, caller, BuiltInPolicy.MIRROR_IDENTITIES, "ozone:MirrorIdentities");
            if (!exchange.isSecure()) {
                throw S3Error.ACCESS_DENIED.failure("Access Denied: identities have secrets, and travel only by HTTPS");
            }
        }
        exchange.setHeader("cache-control", "no-store");
        exchange.answer("application/octet-stream", SiteWire.encode(service.answer(request)));
    }

    /** A Deny, a session's policy and a key's policy still restrict the holder. */
    private void require(Exchange exchange, Identity caller, BuiltInPolicy policy, String action) {
        if (!caller.rights().principal().getAttachedPoliciesList().contains(policy.arn())) {
            throw S3Error.ACCESS_DENIED.failure(
                    "Access Denied: run 'ozone iam policy attach %s --user %s' at the source",
                    policy.policyName(), caller.user());
        }
        Question question = new ActionContext(exchange, caller, action, "*", clock.millis());
        if (!caller.isWithinSession(question) || caller.rights().decide(question) != Verdict.ALLOWED) {
            throw S3Error.ACCESS_DENIED.failure("Access Denied: %s is not allowed %s", caller.user(), action);
        }
    }
}
