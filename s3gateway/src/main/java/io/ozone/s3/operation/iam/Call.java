package io.ozone.s3.operation.iam;

import io.ozone.access.policy.Arns;
import io.ozone.client.Page;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.ListParameters;
import io.ozone.s3.http.RequestTarget;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Paths;
import io.ozone.s3.iam.Policies;
import io.ozone.s3.iam.Rows;
import io.ozone.wire.om.IdentityRow;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The parameters of a request to IAM.
 *
 * @param granted whether a policy allows it; otherwise the caller only serves itself
 */
record Call(RequestTarget target, Identity caller, Rows rows, boolean granted) {
    static final String MARKER = "Marker";
    static final String MAX_ITEMS = "MaxItems";
    static final String PATH = "Path";
    static final String NEW_PATH = "NewPath";
    static final String PATH_PREFIX = "PathPrefix";
    static final String DESCRIPTION = "Description";

    private static final int USUAL_PAGE = 100;
    private static final int LARGEST_PAGE = 1000;
    private static final int LONGEST_DESCRIPTION = 1000;

    static String parameterOf(Kind kind) {
        return switch (kind) {
            case USER -> "UserName";
            case GROUP -> "GroupName";
            case ROLE -> "RoleName";
            case POLICY -> "PolicyArn";
            case PROVIDER -> "OpenIDConnectProviderArn";
        };
    }

    /** The name of the stored identity that the request is about. */
    String name(Kind kind) {
        String given = text(parameterOf(kind));
        return switch (kind) {
            case POLICY -> Policies.storedName(policyArn());
            case PROVIDER -> kind.nameIn(given);
            default -> given;
        };
    }

    /** The ARN by which rows refer to the policy of the request. */
    String policyArn() {
        return Policies.resolve(rows, text(parameterOf(Kind.POLICY)));
    }

    Resource resource(Kind kind) {
        String given = text(parameterOf(kind));
        if (kind != Kind.POLICY && kind != Kind.PROVIDER) {
            return resource(kind, given);
        }
        String name = given.substring((kind == Kind.POLICY ? given.lastIndexOf('/') : given.indexOf('/')) + 1);
        Resource stored = resource(kind, name);
        return new Resource(
                given,
                given.substring(0, given.indexOf('/') + 1) + name,
                given,
                stored.arn().equals(given) ? stored.tags() : Map.of());
    }

    Resource resource(Kind kind, String name) {
        return rows.find(kind, name).map(row -> Resource.of(kind, row)).orElseGet(() -> Resource.of(kind.arn(name)));
    }

    String userOrCaller() {
        return caller.role().isPresent()
                ? name(Kind.USER)
                : find(parameterOf(Kind.USER)).orElse(caller.user());
    }

    Optional<String> find(String name) {
        return Optional.ofNullable(target.parameter(name))
                .map(value -> name.endsWith("Arn") ? Arns.local(value) : value);
    }

    String text(String name) {
        return find(name)
                .filter(value -> !value.isEmpty())
                .orElseThrow(() -> S3Error.VALIDATION_ERROR.failure("The parameter %s is missing", name));
    }

    /** @param allowed the first one is the default */
    String choice(String name, String... allowed) {
        String value = find(name).orElse(allowed[0]);
        if (!List.of(allowed).contains(value)) {
            throw S3Error.VALIDATION_ERROR.failure("%s is '%s'; it must be one of %s", name, value, List.of(allowed));
        }
        return value;
    }

    boolean flag(String name) {
        return choice(name, "false", "true").equals("true");
    }

    Optional<Integer> number(String name) {
        return find(name).map(value -> {
            try {
                return Integer.valueOf(value);
            } catch (NumberFormatException e) {
                throw S3Error.VALIDATION_ERROR.failure(e, name + " is '" + value + "', which is no number");
            }
        });
    }

    Optional<String> description() {
        if (find(DESCRIPTION).orElse("").length() > LONGEST_DESCRIPTION) {
            throw S3Error.VALIDATION_ERROR.failure("A description may have %d characters", LONGEST_DESCRIPTION);
        }
        return find(DESCRIPTION);
    }

    List<String> list(String name) {
        return ListParameters.values(target, name);
    }

    Map<String, String> tags() {
        return ListParameters.tags(target);
    }

    String path() {
        return Paths.checked(find(PATH).orElse(Paths.ROOT));
    }

    /** Whether the identity's path begins with the requested prefix. */
    boolean lists(IdentityRow row) {
        return Paths.of(row).startsWith(find(PATH_PREFIX).orElse(Paths.ROOT));
    }

    String marker() {
        return find(MARKER).orElse("");
    }

    int limit() {
        int limit = number(MAX_ITEMS).orElse(USUAL_PAGE);
        if (limit < 1 || limit > LARGEST_PAGE) {
            throw S3Error.VALIDATION_ERROR.failure(
                    "%s must lie between 1 and %d; it is %d", MAX_ITEMS, LARGEST_PAGE, limit);
        }
        return limit;
    }

    /** The requested page of a short list. */
    <T> Page<T> page(List<T> all, Function<T, String> marker) {
        List<T> rest = all.stream()
                .filter(item -> marker.apply(item).compareTo(marker()) > 0)
                .sorted(Comparator.comparing(marker))
                .toList();
        return new Page<>(rest.subList(0, Math.min(limit(), rest.size())), rest.size() > limit());
    }
}
