package io.ozone.cli.iam.foreign;

import io.ozone.access.action.Action;
import io.ozone.cli.iam.foreign.Translation.Impossible;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates MinIO's policies. They look like those of AWS, but their actions and resources match other requests. */
final class MinioPolicies {
    private static final String ARN = "arn:aws:s3:::";

    /** MinIO replaces variables in policies of every version. */
    private static final String VERSION = "2012-10-17";

    private static final Set<String> VARIABLES = Set.of("aws:username", "aws:userid");
    private static final Set<String> HEADER_KEYS = Set.of(
            "s3:x-amz-server-side-encryption",
            "s3:x-amz-server-side-encryption-customer-algorithm",
            "s3:x-amz-storage-class");
    private static final Set<String> OTHER_KEYS = Set.of(
            "aws:CurrentTime",
            "aws:Referer",
            "aws:SecureTransport",
            "aws:SourceIp",
            "aws:UserAgent",
            "aws:userid",
            "aws:username",
            "s3:delimiter",
            "s3:prefix");
    private static final Pattern OPERATOR = Pattern.compile(
            "String(Not)?(Equals|EqualsIgnoreCase|Like)|Bool|(Not)?IpAddress|Date(Less|Greater)Than(Equals)?");
    private static final Pattern WHOLE_BUCKET = Pattern.compile("([^/]+)/\\**");

    private MinioPolicies() {}

    static Translation translate(Node policy) {
        return Translation.of(policy, VERSION, MinioPolicies::statements);
    }

    private static List<Map<String, Object>> statements(List<ForeignStatement> written, Set<String> dropped) {
        List<Map<String, Object>> statements = new ArrayList<>();
        for (ForeignStatement statement : joined(written)) {
            if (statement.allows() && !statement.otherActions()) {
                statement.actions().stream()
                        .filter(name -> !name.startsWith("s3:"))
                        .forEach(dropped::add);
            }
            List<Action> actions = MinioActions.of(statement);
            if (!actions.isEmpty()) {
                requireSameMeaning(statement);
                add(statements, statement, actions, true, MinioPolicies::asObjects);
                add(statements, statement, actions, false, MinioPolicies::asBuckets);
                if (statement.allows() && actions.contains(Action.of(Action.PUT_OBJECT))) {
                    add(
                            statements,
                            forPrivateUploads(statement),
                            List.of(Action.of(Action.PUT_OBJECT_ACL)),
                            true,
                            MinioPolicies::asObjects);
                }
            }
        }
        return statements;
    }

    /** Wildcards become long lists of actions, so a statement for each bucket would exceed the size of a policy. */
    private static List<ForeignStatement> joined(List<ForeignStatement> written) {
        Map<Object, ForeignStatement> byRest = new LinkedHashMap<>();
        for (ForeignStatement statement : written) {
            boolean alone = statement.otherResources() || statement.resources().isEmpty();
            byRest.merge(alone ? List.of(statement) : statement.withResources(List.of()), statement, (first, next) -> {
                Set<String> all = new TreeSet<>(first.resources());
                all.addAll(next.resources());
                return first.withResources(List.copyOf(all));
            });
        }
        return List.copyOf(byRest.values());
    }

    /** Many clients send a harmless ACL with each upload. MinIO ignores it, and Ozone asks for s3:PutObjectAcl. */
    private static ForeignStatement forPrivateUploads(ForeignStatement statement) {
        return statement
                .onlyIf("StringEquals", "s3:x-amz-acl", List.of("bucket-owner-full-control", "private"))
                .onlyIf("Null", "s3:ObjectCreationOperation", List.of("false"));
    }

    private static void requireSameMeaning(ForeignStatement statement) {
        statement.requireKnown(key -> HEADER_KEYS.contains(key) || OTHER_KEYS.contains(key), VARIABLES::contains);
        statement.conditions().forEach((operator, keys) -> {
            // MinIO gives some keys an empty value where Ozone has none.
            if (!OPERATOR.matcher(operator).matches()
                    && !(operator.equals("Null") && HEADER_KEYS.containsAll(keys.keySet()))) {
                throw new Impossible("MinIO and Ozone may evaluate " + operator + " " + keys.keySet() + " differently");
            }
        });
    }

    private static void add(
            List<Map<String, Object>> statements,
            ForeignStatement statement,
            List<Action> actions,
            boolean ofObjects,
            Function<String, Stream<String>> patterns) {
        List<String> names = actions.stream()
                .filter(action -> action.isOfObjects() == ofObjects)
                .map(Action::name)
                .toList();
        List<String> resources = statement.resources().stream()
                .map(MinioPolicies::pattern)
                .flatMap(patterns)
                .map(ARN::concat)
                .distinct()
                .toList();
        if (!names.isEmpty() && (!resources.isEmpty() || statement.otherResources())) {
            statements.add(statement.with(names, resources));
        }
    }

    private static String pattern(String resource) {
        if (resource.equals("*")) {
            return resource;
        }
        // In a bucket's name, a question mark also matches the slash that MinIO puts behind the name.
        if (!resource.startsWith(ARN) || resource.split("/", 2)[0].contains("?")) {
            throw new Impossible("MinIO and Ozone may match the resource " + resource + " differently");
        }
        return resource.substring(ARN.length());
    }

    /** MinIO also compares a pattern with the name without its last slash. */
    private static Stream<String> asObjects(String pattern) {
        if (pattern.contains("*") || pattern.endsWith("/")) {
            return Stream.of(pattern);
        }
        return pattern.contains("/") ? Stream.of(pattern, pattern + "/") : Stream.empty();
    }

    /** MinIO matches patterns with "BUCKET/". So "photos/*" names the bucket too, and "*-logs" names no bucket. */
    private static Stream<String> asBuckets(String pattern) {
        Matcher whole = WHOLE_BUCKET.matcher(pattern);
        if (whole.matches()) {
            return Stream.of(whole.group(1));
        }
        boolean names = !pattern.contains("/") && (pattern.endsWith("*") || !pattern.contains("*"));
        return names ? Stream.of(pattern) : Stream.empty();
    }
}
