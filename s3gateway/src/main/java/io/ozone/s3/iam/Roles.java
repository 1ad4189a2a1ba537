package io.ozone.s3.iam;

import io.ozone.access.policy.TrustPolicy;
import io.ozone.common.identity.IdentityNames;
import io.ozone.s3.error.PolicyErrors;
import io.ozone.s3.error.S3Error;
import io.ozone.wire.om.IamRole;
import io.ozone.wire.om.IdentityRow;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Creates, changes and deletes roles. */
public final class Roles {
    public static final int SHORTEST_LIMIT_SECONDS = 3600;
    private static final int LONGEST_LIMIT_SECONDS = 43_200;

    private static final Pattern ARN = Pattern.compile("arn:aws:iam::[^:]*:role(/(?:[!-~]+/)?)([\\w+=,.@-]{1,64})");

    private Roles() {}

    /** The role that a request to STS names. Some tools demand an account number there, so any is accepted. */
    public static Optional<String> nameIn(String arn) {
        return Optional.of(ARN.matcher(arn)).filter(Matcher::matches).map(match -> match.group(2));
    }

    /** The ARN without its account; other text stays as it is. */
    public static String local(String arn) {
        Matcher match = ARN.matcher(arn);
        return match.matches() ? Kind.ROLE.arn(match.group(1), match.group(2)) : arn;
    }

    public static IdentityRow create(Rows rows, String name, String trustPolicy) {
        IamRole.Builder role = IamRole.newBuilder()
                .setTrustPolicy(checked(rows, trustPolicy))
                .setSessionTags(true)
                .setMaxSessionSeconds(SHORTEST_LIMIT_SECONDS);
        return rows.create(Kind.ROLE, name, IdentityRow.newBuilder().setRole(role));
    }

    public static void trust(Rows rows, String name, String trustPolicy) {
        rows.update(
                Kind.ROLE,
                name,
                row -> row.getRoleBuilder()
                        .setTrustPolicy(checked(rows, trustPolicy))
                        .setSessionTags(true));
    }

    public static TrustPolicy trustOf(IdentityRow role) {
        TrustPolicy trust =
                PolicyErrors.read(() -> TrustPolicy.parse(role.getRole().getTrustPolicy()));
        return role.getRole().getSessionTags() ? trust : trust.withoutTagging();
    }

    public static void limitSessions(Rows rows, String name, int seconds) {
        checkLimit(seconds);
        rows.update(Kind.ROLE, name, row -> row.getRoleBuilder().setMaxSessionSeconds(seconds));
    }

    public static void checkLimit(int seconds) {
        if (seconds < SHORTEST_LIMIT_SECONDS || seconds > LONGEST_LIMIT_SECONDS) {
            throw S3Error.VALIDATION_ERROR.failure(
                    "MaxSessionDuration must lie between %d and %d; it is %d",
                    SHORTEST_LIMIT_SECONDS, LONGEST_LIMIT_SECONDS, seconds);
        }
    }

    /** Ends the role's sessions. @throws io.ozone.s3.error.S3Exception DeleteConflict while it has policies */
    public static void delete(Rows rows, String name) {
        IdentityRow role = rows.get(Kind.ROLE, name);
        Grants.requireNone(Kind.ROLE, role);
        rows.remove(Kind.ROLE.row(name));
        // By the time of its creation, another site tells this role from a later one of its name.
        rows.put(
                IdentityNames.deletedRole(name),
                IdentityRow.newBuilder()
                        .setName(name)
                        .setCreatedMillis(role.getCreatedMillis())
                        .build());
    }

    public static boolean isOrWas(Rows rows, String name) {
        return rows.find(Kind.ROLE, name).isPresent()
                || rows.find(IdentityNames.deletedRole(name)).isPresent();
    }

    private static String checked(Rows rows, String trustPolicy) {
        check(trustPolicy);
        Policies.requireReadable(rows, trustPolicy);
        return trustPolicy;
    }

    /** @throws io.ozone.s3.error.S3Exception MalformedPolicy, LimitExceeded */
    public static void check(String trustPolicy) {
        Policies.checkSize(trustPolicy);
        PolicyErrors.check(() -> TrustPolicy.parse(trustPolicy).requireSupported());
    }
}
