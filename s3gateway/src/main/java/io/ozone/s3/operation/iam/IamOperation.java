package io.ozone.s3.operation.iam;

import io.ozone.common.time.Clock;
import io.ozone.s3.access.ActionContext;
import io.ozone.s3.auth.Authenticator;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.ActionRequest;
import io.ozone.s3.http.Api;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Operation;
import io.ozone.s3.policy.BucketPolicy.Verdict;
import io.ozone.s3.policy.Question;

/** Authorizes and runs one action of the IAM API. */
public final class IamOperation implements Operation {
    private static final String VERSION = "Version";
    private static final String CREATE = "Create";

    private final Action action;
    private final Match match;
    private final Authenticator authenticator;
    private final Clock clock;

    IamOperation(Action action, Authenticator authenticator, Clock clock) {
        this.action = action;
        this.match = Match.call(Api.IAM, action.name())
                .parameters(action.with(VERSION).parameters().toArray(String[]::new));
        this.authenticator = authenticator;
        this.clock = clock;
    }

    @Override
    public Match match() {
        return match;
    }

    @Override
    public void serve(Exchange exchange, Identity caller) {
        authorize(exchange, caller);
        Result done = new Iam(caller.store().identities(), clock).run(rows -> {
            if (action.changes()) {
                authenticator.requireCurrent(caller, rows);
            }
            Result result = new Result(action.name());
            action.work().run(authorize(exchange, caller), rows, result);
            return result;
        });
        // Every user can change its own keys, and must not be able to keep the caches of all others empty.
        if (action.changes() && action.selfService()) {
            authenticator.forget(exchange.target().parameter(KeyActions.ACCESS_ID, ""));
            done.revokedKeys().forEach(authenticator::forget);
        } else if (action.changes()) {
            authenticator.forget();
        }
        exchange.answer("text/xml", done.finish(exchange.context().requestId()));
    }

    private Call authorize(Exchange exchange, Identity caller) {
        Call call = new Call(exchange.target(), caller, false);
        if (!call.text(VERSION).equals(ActionRequest.IAM_VERSION)) {
            throw S3Error.NOT_IMPLEMENTED.failure(
                    "The version '%s' of this API is not implemented; %s is",
                    call.text(VERSION), ActionRequest.IAM_VERSION);
        }
        if (caller.isSession() && caller.role().isEmpty() && !caller.isInConsole()) {
            throw S3Error.ACCESS_DENIED.failure(
                    "Access Denied: only the temporary credentials of a role can call IAM; use an access key");
        }
        String resource = action.resource().apply(call);
        // Policies can grant access by tags.
        if (action.name().startsWith(CREATE) && !call.tags().isEmpty()) {
            require(exchange, caller, "Tag" + action.name().substring(CREATE.length()), resource);
        }
        return new Call(call.target(), caller, require(exchange, caller, action.name(), resource));
    }

    /**
     * @return false = no policy allows it, but the caller serves itself
     * @throws io.ozone.s3.error.S3Exception AccessDenied
     */
    private boolean require(Exchange exchange, Identity caller, String name, String resource) {
        Question question = new ActionContext(exchange, caller, "iam:" + name, resource, clock.millis());
        Verdict verdict = caller.isWithinSession(question) ? caller.rights().decide(question) : Verdict.DENIED;
        boolean own = action.selfService() && caller.role().isEmpty() && resource.equals(Kind.USER.arn(caller.user()));
        if (verdict == Verdict.DENIED || (verdict == Verdict.OPEN && !own)) {
            throw S3Error.ACCESS_DENIED.failure(
                    "Access Denied: %s is not allowed %s on %s",
                    caller.user(),
                    question.action(),
                    action.name().equals(KeyActions.LAST_USED) ? "this key" : resource);
        }
        return verdict == Verdict.ALLOWED;
    }
}
