package io.ozone.access.policy;

import io.ozone.common.version.ClusterVersion;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds what gateways of cluster version 3 can't read in a policy. They deny everything to its holders. */
@NullMarked
public final class NewerNames {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^$},]+)");
    private static final Pattern ACTIONS =
            Pattern.compile("s3:(.*Annotation.*|AllowVended.*|PauseReplication|UpdateBucketMetadata.*)");
    private static final Pattern OLDER_RESOURCE =
            Pattern.compile("\\*|arn:aws:(s3:::|(?!s3:)[a-z0-9-]+:[^:]*:[^:]*:.)");
    private static final Set<ConditionKey> KEYS = EnumSet.of(
            ConditionKey.PRINCIPAL_ACCOUNT,
            ConditionKey.IS_SERVICE,
            ConditionKey.SERVICE_NAME,
            ConditionKey.SERVICE_NAMES,
            ConditionKey.VIA_SERVICE,
            ConditionKey.HAS_MFA,
            ConditionKey.RESOURCE_ACCOUNT,
            ConditionKey.BUCKET_ACCOUNT,
            ConditionKey.REGION,
            ConditionKey.ABSENT,
            ConditionKey.REQUESTED_TAG,
            ConditionKey.TAG_KEYS,
            ConditionKey.TRANSITIVE_TAG_KEYS,
            ConditionKey.RESOURCE_TAG,
            ConditionKey.IDENTITY_TAG,
            ConditionKey.LOCATION,
            ConditionKey.OBJECT_OWNERSHIP);

    private NewerNames() {}

    /**
     * @param document a valid policy
     * @throws io.ozone.common.error.OzoneException NOT_FINALIZED
     */
    public static void requireReadable(String document, IntSupplier activeVersion) {
        first(document)
                .ifPresent(name -> ClusterVersion.requireActive(
                        name + " in a policy", ClusterVersion.PROVISIONING, activeVersion.getAsInt()));
    }

    private static Optional<String> first(String document) {
        // These gateways take it for the name of a user.
        if (document.contains(":" + Arns.ACCOUNT + ":") || document.contains('"' + Arns.ACCOUNT + '"')) {
            return Optional.of("The account number");
        }
        return VARIABLE.matcher(document)
                .results()
                .map(found -> found.group(1).strip())
                .filter(NewerNames::isNewerKey)
                .findFirst()
                .or(() -> ofStatements(document));
    }

    private static boolean isNewerKey(String name) {
        return ConditionKey.find(name).filter(KEYS::contains).isPresent();
    }

    private static boolean isNewerAction(String name) {
        Glob pattern = Glob.pattern(name, false, true);
        return name.regionMatches(true, 0, "s3:", 0, 3)
                && ActionPatterns.all()
                        .noneMatch(action -> !ACTIONS.matcher(action).matches() && pattern.matches(action));
    }

    private static Optional<String> ofStatements(String document) {
        Object all = Fields.object(Json.parse(document), "A policy").get("Statement");
        for (Object one : all instanceof List<?> list ? list : Collections.singletonList(all)) {
            Map<String, Object> statement = Fields.object(one, "A statement");
            Object action = statement.get("Action");
            Object resource = statement.getOrDefault("Resource", statement.get("NotResource"));
            List<String> resources = resource == null ? List.of() : Fields.texts(resource, "Resource");
            if (action != null
                    && AwsNames.areOfOtherServices(Fields.texts(action, "Action"))
                    && (resources.isEmpty() || statement.containsKey("Condition"))) {
                return Optional.of("A statement about another service");
            }
            Optional<String> name = Stream.of(
                            Fields.texts(statement.getOrDefault("Action", statement.get("NotAction")), "Action")
                                    .stream()
                                    .filter(NewerNames::isNewerAction),
                            members(statement.get("Condition"))
                                    .flatMap(keys -> Fields.object(keys, "Condition").keySet().stream())
                                    .filter(NewerNames::isNewerKey),
                            resources.stream()
                                    .filter(text ->
                                            !OLDER_RESOURCE.matcher(text).lookingAt()))
                    .flatMap(names -> names)
                    .findFirst()
                    .or(() -> newerPrincipal(
                            statement.getOrDefault("Principal", statement.get("NotPrincipal")), resource != null));
            if (name.isPresent()) {
                return name;
            }
        }
        return Optional.empty();
    }

    private static Optional<String> newerPrincipal(@Nullable Object principal, boolean ofBucket) {
        return members(principal)
                .flatMap(names -> Fields.texts(names, "Principal").stream())
                .filter(name -> (ofBucket && name.equals(Arns.ROOT)) || name.matches(Arns.role(".*/.*")))
                .findFirst();
    }

    private static Stream<?> members(@Nullable Object json) {
        return json instanceof Map<?, ?> object ? object.values().stream() : Stream.empty();
    }
}
