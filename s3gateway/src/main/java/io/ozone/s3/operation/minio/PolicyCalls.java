package io.ozone.s3.operation.minio;

import io.ozone.access.BuiltInPolicy;
import io.ozone.access.policy.Arns;
import io.ozone.access.policy.Json;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Policies;
import io.ozone.s3.operation.iam.IamCalls;
import io.ozone.wire.om.IamPolicy;
import io.ozone.wire.om.IdentityRow;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code mc admin policy}. MinIO's built-in policies are other names for ours. */
final class PolicyCalls {
    static final String NAME = "PolicyName";
    static final String DOCUMENT = "PolicyDocument";

    private static final String ARN = "PolicyArn";
    private static final Map<String, BuiltInPolicy> BUILT_IN = Map.of(
            "consoleAdmin", BuiltInPolicy.ADMINISTRATOR,
            "readwrite", BuiltInPolicy.S3_FULL,
            "readonly", BuiltInPolicy.S3_DOWNLOAD,
            "writeonly", BuiltInPolicy.S3_UPLOAD);

    private PolicyCalls() {}

    static List<MinioCall> all() {
        return List.of(
                MinioCall.change("PUT", "add-canned-policy", PolicyCalls::put, "name"),
                MinioCall.change("DELETE", "remove-canned-policy", PolicyCalls::remove, "name"),
                MinioCall.of("GET", "info-canned-policy", PolicyCalls::info, "name", "v"),
                MinioCall.of("GET", "list-canned-policies", PolicyCalls::list),
                MinioCall.of("POST", "idp/builtin/policy/attach", (request, iam) -> change(request, iam, true))
                        .withSealedBody()
                        .withSealedReply(),
                MinioCall.of("POST", "idp/builtin/policy/detach", (request, iam) -> change(request, iam, false))
                        .withSealedBody()
                        .withSealedReply(),
                MinioCall.change(
                        "PUT", "set-user-or-group-policy", PolicyCalls::set, "policyName", "userOrGroup", "isGroup"),
                MinioCall.of("GET", "idp/builtin/policy-entities", PolicyCalls::holders, "user", "group", "policy")
                        .withSealedReply());
    }

    /** The names of the attached policies, as {@code mc} knows them. */
    static List<String> attached(IdentityRow holder) {
        return holder.getAttachedPoliciesList().stream()
                .map(PolicyCalls::shownName)
                .toList();
    }

    /** @param noun User or Group */
    static void removeAll(IamCalls iam, String noun, IdentityRow holder) {
        holder.getAttachedPoliciesList()
                .forEach(stored -> attach(
                        iam, false, noun, holder.getName(), Kind.POLICY.shownArn(Policies.get(iam.rows(), stored))));
        holder.getInlinePoliciesList()
                .forEach(inline ->
                        iam.call("Delete" + noun + "Policy", noun + "Name", holder.getName(), NAME, inline.getKey()));
    }

    /** A built-in policy comes first, or whoever may create policies could choose what scripts attach. */
    private static Optional<IdentityRow> find(IamCalls iam, String name) {
        if (name.startsWith(Arns.PREFIX)) {
            return iam.rows().find(Kind.POLICY, name.substring(name.lastIndexOf('/') + 1));
        }
        return builtIn(name).map(BuiltInPolicy::row).or(() -> iam.rows().find(Kind.POLICY, name));
    }

    private static Optional<BuiltInPolicy> builtIn(String name) {
        return Optional.ofNullable(BUILT_IN.get(name)).or(() -> BuiltInPolicy.named(name));
    }

    /** A stored policy that has the name of a built-in one goes by its ARN. */
    private static String shownName(String arn) {
        String name = arn.substring(arn.lastIndexOf('/') + 1);
        if (BuiltInPolicy.withArn(arn).isEmpty()) {
            return builtIn(name).isPresent() ? arn : name;
        }
        return BUILT_IN.entrySet().stream()
                .filter(known -> known.getValue().arn().equals(arn))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(name);
    }

    private static String arn(IamCalls iam, String name) {
        return find(iam, name).map(Kind.POLICY::shownArn).orElse(Kind.POLICY.arn(name));
    }

    private static void put(AdminRequest request, IamCalls iam) {
        String name = request.parameter("name");
        if (builtIn(name).isPresent()) {
            throw S3Error.UNMODIFIABLE_ENTITY.failure("The policy %s is built in; choose another name", name);
        }
        IdentityRow stored = find(iam, name).orElse(null);
        if (stored == null) {
            iam.call("CreatePolicy", NAME, name, DOCUMENT, request.body());
            return;
        }
        String arn = Kind.POLICY.arn(stored);
        iam.require("CreatePolicyVersion", ARN, arn);
        if (!Policies.document(stored).equals(request.body())) {
            Policies.surplusVersion(stored.getPolicy()).ifPresent(number -> deleteVersion(iam, arn, number));
            iam.call("CreatePolicyVersion", ARN, arn, DOCUMENT, request.body(), "SetAsDefault", "true");
        }
    }

    private static void remove(AdminRequest request, IamCalls iam) {
        String arn = arn(iam, request.parameter("name"));
        iam.require("DeletePolicy", ARN, arn);
        IamPolicy policy =
                Policies.get(iam.rows(), Policies.resolve(iam.rows(), arn)).getPolicy();
        policy.getVersionsList().stream()
                .filter(version -> version.getNumber() != policy.getDefaultVersion())
                .forEach(version -> deleteVersion(iam, arn, version.getNumber()));
        iam.call("DeletePolicy", ARN, arn);
    }

    private static void deleteVersion(IamCalls iam, String arn, int number) {
        iam.call("DeletePolicyVersion", ARN, arn, "VersionId", "v" + number);
    }

    private static Object info(AdminRequest request, IamCalls iam) {
        String name = request.parameter("name");
        Object document = document(iam, name);
        return request.findParameter("v").isEmpty() ? document : Map.of(NAME, name, "Policy", document);
    }

    private static Object document(IamCalls iam, String name) {
        String arn = arn(iam, name);
        iam.require("GetPolicyVersion", ARN, arn);
        return Json.parse(Policies.document(Policies.get(iam.rows(), Policies.resolve(iam.rows(), arn))));
    }

    private static List<String> names(IamCalls iam) {
        iam.require("ListPolicies");
        return Stream.concat(
                        BUILT_IN.keySet().stream(),
                        iam.rows().all(Kind.POLICY).stream().map(row -> shownName(Policies.arn(row))))
                .sorted()
                .toList();
    }

    private static Object list(AdminRequest request, IamCalls iam) {
        return names(iam).stream().collect(Collectors.toMap(name -> name, name -> document(iam, name)));
    }

    /** What is so already is no error, so that scripts can run again. */
    private static Object change(AdminRequest request, IamCalls iam, boolean attaches) {
        Optional<String> group = request.find("group");
        String noun = group.isPresent() ? "Group" : "User";
        String holder = group.orElseGet(() -> request.text("user"));
        List<String> policies = request.list("policies");
        policies.forEach(name -> attach(iam, attaches, noun, holder, arn(iam, name)));
        return Map.of(attaches ? "policiesAttached" : "policiesDetached", policies);
    }

    private static void attach(IamCalls iam, boolean attaches, String noun, String holder, String arn) {
        String action = (attaches ? "Attach" : "Detach") + noun + "Policy";
        iam.require(action, noun + "Name", holder, ARN, arn);
        if (row(iam, noun, holder).getAttachedPoliciesList().contains(Policies.resolve(iam.rows(), arn)) != attaches) {
            iam.call(action, noun + "Name", holder, ARN, arn);
        }
    }

    private static IdentityRow row(IamCalls iam, String noun, String name) {
        return iam.rows().get(noun.equals("Group") ? Kind.GROUP : Kind.USER, name);
    }

    /** Older versions of {@code mc} replace all attached policies. */
    private static void set(AdminRequest request, IamCalls iam) {
        String noun = request.findParameter("isGroup").filter("true"::equals).isPresent() ? "Group" : "User";
        String holder = request.parameter("userOrGroup");
        List<String> wanted = request.findParameter("policyName").stream()
                .flatMap(names -> Stream.of(names.split(",")))
                .map(name -> arn(iam, name.strip()))
                .toList();
        iam.require("ListAttached" + noun + "Policies", noun + "Name", holder);
        row(iam, noun, holder).getAttachedPoliciesList().stream()
                .map(stored -> Kind.POLICY.shownArn(Policies.get(iam.rows(), stored)))
                .filter(arn -> !wanted.contains(arn))
                .forEach(arn -> attach(iam, false, noun, holder, arn));
        wanted.forEach(arn -> attach(iam, true, noun, holder, arn));
    }

    private static Object holders(AdminRequest request, IamCalls iam) {
        boolean all = Stream.of("user", "group", "policy")
                .allMatch(name -> request.parameters(name).isEmpty());
        return Map.of(
                "timestamp", AdminRequest.time(iam.rows().nowMillis()),
                "userMappings", policiesOf(iam, "User", request.parameters("user")),
                "groupMappings", policiesOf(iam, "Group", request.parameters("group")),
                "policyMappings",
                        (all ? names(iam) : request.parameters("policy"))
                                .stream().map(name -> holdersOf(iam, name)).toList());
    }

    private static List<Map<String, Object>> policiesOf(IamCalls iam, String noun, List<String> holders) {
        holders.forEach(holder -> iam.require("ListAttached" + noun + "Policies", noun + "Name", holder));
        return holders.stream()
                .map(holder -> Map.<String, Object>of(
                        noun.toLowerCase(Locale.ROOT), holder, "policies", attached(row(iam, noun, holder))))
                .toList();
    }

    private static Map<String, Object> holdersOf(IamCalls iam, String name) {
        String arn = arn(iam, name);
        iam.require("ListEntitiesForPolicy", ARN, arn);
        List<IdentityRow> links = Grants.holders(iam.rows(), Policies.resolve(iam.rows(), arn));
        Function<Kind, List<String>> names = kind -> links.stream()
                .filter(link -> link.getLink().startsWith(kind.row("")))
                .map(IdentityRow::getName)
                .toList();
        return Map.of("policy", name, "users", names.apply(Kind.USER), "groups", names.apply(Kind.GROUP));
    }
}
