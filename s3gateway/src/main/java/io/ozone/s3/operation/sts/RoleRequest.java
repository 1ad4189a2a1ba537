package io.ozone.s3.operation.sts;

import io.ozone.access.policy.Arns;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.RequestTarget;
import io.ozone.s3.iam.Roles;
import io.ozone.s3.operation.Match;
import io.ozone.s3.xml.XmlWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * The parameters that all requests for a role have.
 *
 * @param session the name of the session
 * @param policy the session policy; empty = none
 */
record RoleRequest(String arn, String session, Duration time, String policy) {
    private static final Duration USUAL = Duration.ofHours(1);
    private static final Duration LONGEST = Duration.ofHours(12);
    private static final int MIN_ARN = 20;
    private static final int MAX_ARN = 2048;
    private static final int MAX_POLICY = 2048;
    private static final Pattern SESSION_NAME = Pattern.compile("[\\w+=,.@-]{2,64}");
    private static final String ROLE = "RoleArn";
    private static final String SESSION = "RoleSessionName";
    private static final String POLICY = "Policy";

    static Match match(String action) {
        return Match.call(action).parameters(TokenService.VERSION, TokenService.DURATION, ROLE, SESSION, POLICY);
    }

    /** @throws io.ozone.s3.error.S3Exception ValidationError, PackedPolicyTooLarge */
    static RoleRequest read(RequestTarget target) {
        TokenService.checkVersion(target);
        String arn = TokenService.needed(target, ROLE);
        TokenService.checkLength(ROLE, arn, MIN_ARN, MAX_ARN);
        String session = TokenService.needed(target, SESSION);
        if (!SESSION_NAME.matcher(session).matches()) {
            throw S3Error.VALIDATION_ERROR.failure(
                    "%s '%s' must satisfy the regular expression pattern %s", SESSION, session, SESSION_NAME);
        }
        Duration time = TokenService.duration(target, USUAL, LONGEST);
        String policy = target.parameter(POLICY);
        return new RoleRequest(Roles.local(arn), session, time, policy == null ? "" : checked(policy));
    }

    /** @param longest the role's MaxSessionDuration */
    void requireWithin(Duration longest) {
        if (time.compareTo(longest) > 0) {
            throw S3Error.VALIDATION_ERROR.failure(
                    "%s is %d, and the role's MaxSessionDuration is %d",
                    TokenService.DURATION, time.toSeconds(), longest.toSeconds());
        }
    }

    /** Writes the parts of the result that describe the session. */
    void describe(XmlWriter xml, String roleName, String roleId) {
        xml.open("AssumedRoleUser")
                .element("AssumedRoleId", roleId + ':' + session)
                .element("Arn", Arns.session(roleName, session))
                .close("AssumedRoleUser");
        if (!policy.isEmpty()) {
            xml.element("PackedPolicySize", (100L * bytes(policy) + MAX_POLICY - 1) / MAX_POLICY);
        }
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
