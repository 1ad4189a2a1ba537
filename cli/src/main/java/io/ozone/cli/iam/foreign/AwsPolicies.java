package io.ozone.cli.iam.foreign;

import io.ozone.access.action.Action;
import io.ozone.cli.iam.foreign.Translation.Impossible;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Reduces the policies of AWS to S3. Permissions for AWS' IAM would otherwise reach this cluster's own users. */
final class AwsPolicies {
    private static final String S3 = "s3:";
    private static final List<String> ALL_OF_S3 = Action.all()
            .map(Action::name)
            .filter(name -> name.startsWith(S3))
            .sorted()
            .toList();

    /** The keys that have the same values here. Those about accounts, ARNs, ids, regions and networks of AWS do not. */
    private static final Pattern SAME_KEY = Pattern.compile(
            "aws:(CurrentTime|EpochTime|MultiFactorAuthPresent|PrincipalTag/.+|Referer|SecureTransport|SourceIp"
                    + "|UserAgent|username|ViaAWSService)"
                    + "|s3:(delimiter|ExistingObjectTag/.+|if-match|if-none-match|max-keys|object-lock-legal-hold"
                    + "|object-lock-mode|object-lock-remaining-retention-days|object-lock-retain-until-date|prefix"
                    + "|RequestObjectTag/.+|RequestObjectTagKeys|signatureAge|signatureversion|TlsVersion|VersionId"
                    + "|x-amz-(acl|copy-source|metadata-directive|server-side-encryption|storage-class))",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern OF_OTHER_SERVICE = Pattern.compile("arn:aws:(?!s3:)[a-z0-9-]+:.*");
    private static final Pattern OF_KMS = Pattern.compile("arn:aws:kms:.*");

    private AwsPolicies() {}

    /** @param written an object, or as in AWS' own responses, JSON in the encoding of URLs */
    static Translation translate(Node written) {
        Node policy = written.isText() ? decoded(written) : written;
        return Translation.of(policy, policy.get("Version").textOr("2008-10-17"), AwsPolicies::statements);
    }

    private static Node decoded(Node written) {
        try {
            return Node.parse(
                    URLDecoder.decode(written.text().replace("+", "%2B"), StandardCharsets.UTF_8), "A policy");
        } catch (IllegalArgumentException e) {
            throw written.unexpected("a policy");
        }
    }

    private static List<Map<String, Object>> statements(List<ForeignStatement> written, Set<String> dropped) {
        List<Map<String, Object>> statements = new ArrayList<>();
        for (ForeignStatement statement : written) {
            if (statement.allows()) {
                noteDropped(statement, dropped);
            } else {
                refuseDenyOfKms(statement);
            }
            List<String> actions = actions(statement);
            List<String> resources = statement.resources().stream()
                    .filter(resource -> !OF_OTHER_SERVICE.matcher(resource).matches())
                    .toList();
            boolean elsewhere = resources.isEmpty() && !statement.resources().isEmpty() && !statement.otherResources();
            if (!actions.isEmpty() && !elsewhere) {
                statement.requireKnown(SAME_KEY.asMatchPredicate(), AwsPolicies::isSameVariable);
                statements.add(statement.with(actions, resources));
            }
        }
        return statements;
    }

    private static boolean isSameVariable(String variable) {
        return Set.of("*", "?", "$").contains(variable)
                || SAME_KEY.matcher(variable.split(",", 2)[0].strip()).matches();
    }

    private static void noteDropped(ForeignStatement statement, Set<String> dropped) {
        if (statement.otherActions()) {
            dropped.add("other services");
            return;
        }
        statement.actions().stream()
                .filter(action -> !isOfS3(action))
                .map(action -> action.contains(":") ? action.split(":", 2)[0] + ":*" : "other services")
                .forEach(dropped::add);
    }

    /** In AWS, such a Deny keeps its holder from encrypted objects. */
    private static void refuseDenyOfKms(ForeignStatement statement) {
        boolean ofKms = statement.covers("kms:Decrypt") || statement.covers("kms:GenerateDataKey");
        boolean ofObjects = statement.covers(Action.GET_OBJECT) && statement.covers(Action.PUT_OBJECT);
        boolean namesKey = statement.resources().stream().anyMatch(OF_KMS.asMatchPredicate());
        boolean mayReachKey =
                namesKey || statement.otherResources() || statement.resources().contains("*");
        if (ofKms && mayReachKey && (namesKey || !ofObjects)) {
            throw new Impossible("it denies the use of KMS keys, which protects no object here");
        }
    }

    private static List<String> actions(ForeignStatement statement) {
        List<String> covered = ALL_OF_S3.stream().filter(statement::covers).toList();
        if (covered.size() == ALL_OF_S3.size()) {
            return List.of(S3 + "*");
        }
        List<String> patterns = statement.actions().stream()
                .filter(pattern -> ALL_OF_S3.stream().anyMatch(action -> ForeignStatement.matches(pattern, action)))
                .toList();
        return statement.otherActions() || !patterns.stream().allMatch(AwsPolicies::isOfS3) ? covered : patterns;
    }

    private static boolean isOfS3(String action) {
        return action.regionMatches(true, 0, S3, 0, S3.length());
    }
}
