package io.ozone.s3.operation.iam;

import io.ozone.access.policy.BucketPolicy.Verdict;
import io.ozone.access.policy.Question;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.s3.access.ActionContext;
import io.ozone.s3.auth.Authenticator;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Parameter;
import io.ozone.s3.http.RequestTarget;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Paths;
import io.ozone.s3.iam.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Authorizes and runs actions of the IAM API for one request, in one transaction. */
@NullMarked
public final class IamCalls {
    private static final String CREATE = "Create";

    private final Exchange exchange;
    private final Identity caller;
    private final Rows rows;

    private IamCalls(Exchange exchange, Identity caller, Rows rows) {
        this.exchange = exchange;
        this.caller = caller;
        this.rows = rows;
    }

    /** @param changes whether the work writes. It then runs again after a conflict */
    public static <T> T run(
            Exchange exchange,
            Identity caller,
            Authenticator authenticator,
            Clock clock,
            boolean changes,
            Function<IamCalls, T> work) {
        if (caller.isSession() && caller.role().isEmpty() && !caller.isInConsole()) {
            throw S3Error.ACCESS_DENIED.failure(
                    "Access Denied: only the temporary credentials of a role can call IAM; use an access key");
        }
        return new Iam(caller.store().identities(), clock).run(rows -> {
            if (changes) {
                authenticator.requireCurrent(caller, rows);
                // Another key, a secret or a user of its own making would be free of the key's policy.
                if (caller.rights().keyPolicy() != null) {
                    throw S3Error.ACCESS_DENIED.failure(
                            "Access Denied: an access key with a policy of its own can't change identities; use another key");
                }
            }
            return work.apply(new IamCalls(exchange, caller, rows));
        });
    }

    /** Empty = there is no such key. */
    public static Optional<String> userOfKey(Identity caller, String accessId) {
        try {
            return Optional.of(
                    caller.store().identities().signer(accessId).secret().user());
        } catch (OzoneException e) {
            if (e.code() == ErrorCode.ACCESS_ID_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** For reading what an authorized action has covered. */
    public Rows rows() {
        return rows;
    }

    /** @param parameters names and values in turns */
    public void call(String action, String... parameters) {
        call(IamOperations.action(action), target(parameters));
    }

    /** Only checks the permission, as for the call. */
    public void require(String action, String... parameters) {
        authorize(IamOperations.action(action), target(parameters));
    }

    /** The same, but a policy must allow it also where users may serve themselves. */
    public void requireGrant(String action, String... parameters) {
        if (!authorize(IamOperations.action(action), target(parameters)).granted()) {
            throw S3Error.ACCESS_DENIED.failure("Access Denied: this takes a policy that allows iam:%s", action);
        }
    }

    Result call(Action action, RequestTarget parameters) {
        Result result = new Result(action.name());
        action.work().run(authorize(action, parameters), rows, result);
        return result;
    }

    private static RequestTarget target(String... namesAndValues) {
        List<Parameter> parameters = new ArrayList<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            parameters.add(new Parameter(namesAndValues[i], namesAndValues[i + 1]));
        }
        return new RequestTarget("/", "", "", parameters);
    }

    private Call authorize(Action action, RequestTarget parameters) {
        Call call = new Call(parameters, caller, rows, false);
        Resource resource = action.resource().apply(call);
        // Policies can grant access by tags.
        if (action.name().startsWith(CREATE) && !call.tags().isEmpty()) {
            require(call, "Tag" + action.name().substring(CREATE.length()), resource, false);
        }
        boolean own = action.selfService()
                && caller.role().isEmpty()
                && resource.named().equals(Kind.USER.arn(caller.user()));
        boolean granted = require(call, action.name(), resource, own);
        call.find(Call.NEW_PATH)
                .ifPresent(path -> require(call, action.name(), resource.below(Paths.checked(path)), false));
        return new Call(parameters, caller, rows, granted);
    }

    /** @return false = no policy allows it, but the caller serves itself */
    private boolean require(Call call, String action, Resource resource, boolean own) {
        Verdict verdict = decide(call, action, resource);
        if (verdict == Verdict.DENIED || (verdict == Verdict.OPEN && !own)) {
            throw S3Error.ACCESS_DENIED.failure(
                    "Access Denied: %s is not allowed iam:%s on %s",
                    caller.user(), action, action.equals(KeyActions.LAST_USED) ? "this key" : resource.named());
        }
        return verdict == Verdict.ALLOWED;
    }

    private Verdict decide(Call call, String action, Resource resource) {
        Question question = new ActionContext(
                exchange,
                caller,
                "iam:" + action,
                resource.arn(),
                resource.byName(),
                rows.nowMillis(),
                call.target(),
                resource.tags());
        return caller.isWithinSession(question) ? caller.rights().decide(question) : Verdict.DENIED;
    }
}
