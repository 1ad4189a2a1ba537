package io.ozone.s3.operation.sts;

import io.ozone.common.time.Clock;
import io.ozone.s3.access.ActionContext;
import io.ozone.s3.auth.AssumedRole;
import io.ozone.s3.auth.Authenticator;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.auth.SessionTokens;
import io.ozone.s3.auth.SessionTokens.Issued;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.RequestTarget;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Operation;
import io.ozone.s3.policy.Arns;
import io.ozone.s3.policy.BucketPolicy.Verdict;
import io.ozone.s3.policy.Question;
import io.ozone.s3.policy.TrustPolicy;
import io.ozone.s3.xml.XmlWriter;
import io.ozone.wire.om.IdentityRow;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Issues temporary credentials with the permissions of a role, restricted by the session policy. A user with default
 * rights who names no existing role gets its own permissions.
 */
public final class AssumeRole implements Operation {
    private static final Duration USUAL = Duration.ofHours(1);
    private static final Duration LONGEST = Duration.ofHours(12);

    private static final int MIN_ARN = 20;
    private static final int MAX_ARN = 2048;
    private static final int LONGEST_ROLE_ARN = Arns.role("").length() + 64;
    private static final int MAX_POLICY = 2048;
    private static final Pattern SESSION_NAME = Pattern.compile("[\\w+=,.@-]{2,64}");

    private static final String ROLE = "RoleArn";
    private static final String SESSION = "RoleSessionName";
    private static final String POLICY = "Policy";

    private static final String EXTERNAL_ID = "ExternalId";

    private static final String NAME = "AssumeRole";
    private static final Match MATCH = Match.call(NAME)
            .parameters(TokenService.VERSION, TokenService.DURATION, ROLE, SESSION, POLICY, EXTERNAL_ID);

    private final SessionTokens tokens;

    private final Authenticator authenticator;
    private final Clock clock;

    public AssumeRole(SessionTokens tokens, Authenticator authenticator, Clock clock) {
        this.authenticator = authenticator;
        this.clock = clock;
        this.tokens = tokens;
    }

    @Override
    public Match match() {
        return MATCH;
    }

    @Override
    public void serve(Exchange exchange, Identity caller) {
        RequestTarget target = exchange.target();
        TokenService.checkVersion(target);
        TokenService.checkLength(ROLE, TokenService.needed(target, ROLE), MIN_ARN, MAX_ARN);
        String session = TokenService.needed(target, SESSION);
        if (!SESSION_NAME.matcher(session).matches()) {
            throw S3Error.VALIDATION_ERROR.failure(
                    "%s '%s' must satisfy the regular expression pattern %s", SESSION, session, SESSION_NAME);
        }
        Duration time = TokenService.duration(target, USUAL, LONGEST);
        String policy = target.parameter(POLICY);
        String narrowing = policy == null ? "" : checked(policy);
        Optional<AssumedRole> role = admit(exchange, caller, time);
        Issued issued = role.map(assumed -> tokens.issueForRole(caller, assumed, time, session, narrowing))
                .orElseGet(() -> tokens.issue(caller, time, session, narrowing));
        XmlWriter xml = TokenService.begin(NAME);
        TokenService.credentials(xml, issued);
        xml.open("AssumedRoleUser")
                .element("AssumedRoleId", role.map(AssumedRole::id).orElse(caller.user()) + ':' + session)
                .element("Arn", Arns.session(role.map(AssumedRole::name).orElse(caller.user()), session))
                .close("AssumedRoleUser");
        if (policy != null) {
            xml.element("PackedPolicySize", (100L * bytes(policy) + MAX_POLICY - 1) / MAX_POLICY);
        }
        TokenService.answer(exchange, NAME, xml);
    }

    /** Empty = the session has the user's own permissions. */
    private Optional<AssumedRole> admit(Exchange exchange, Identity caller, Duration time) {
        RequestTarget target = exchange.target();
        String arn = TokenService.needed(target, ROLE);
        Optional<IdentityRow> found = arn.startsWith(Arns.role("")) && arn.length() <= LONGEST_ROLE_ARN
                ? authenticator.role(Kind.ROLE.nameIn(arn))
                : Optional.empty();
        Question question = new ActionContext(exchange, caller, "sts:AssumeRole", arn, clock.millis());
        Verdict own = caller.rights().decide(question);
        if (found.isEmpty() && caller.rights().hasDefaultRights() && own != Verdict.DENIED) {
            if (target.has(EXTERNAL_ID)) {
                throw S3Error.NOT_IMPLEMENTED.failure(
                        "The parameter '%s' is not implemented without a role, and %s is none", EXTERNAL_ID, arn);
            }
            return Optional.empty();
        }
        IdentityRow role = found.filter(
                        row -> TrustPolicy.parse(row.getRole().getTrustPolicy()).admitsUser(question, own))
                .orElseThrow(() -> S3Error.ACCESS_DENIED.failure(
                        "Access Denied: %s is not allowed sts:AssumeRole on %s", caller.user(), arn));
        if (time.toSeconds() > role.getRole().getMaxSessionSeconds()) {
            throw S3Error.VALIDATION_ERROR.failure(
                    "%s is %d, and the role's MaxSessionDuration is %d",
                    TokenService.DURATION, time.toSeconds(), role.getRole().getMaxSessionSeconds());
        }
        return Optional.of(new AssumedRole(role.getName(), role.getId(), clock.millis(), "", Map.of()));
    }

    private static String checked(String policy) {
        TokenService.checkLength(POLICY, policy, 1, MAX_POLICY);
        if (bytes(policy) > MAX_POLICY) {
            throw S3Error.PACKED_POLICY_TOO_LARGE.failure(
                    "The policy has %d bytes; it may have %d", bytes(policy), MAX_POLICY);
        }
        return policy;
    }

    private static int bytes(String policy) {
        return policy.getBytes(StandardCharsets.UTF_8).length;
    }
}
