package io.ozone.s3.operation.iam;

import io.ozone.access.BuiltInPolicy;
import io.ozone.client.Page;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Paths;
import io.ozone.s3.iam.Policies;
import io.ozone.s3.iam.Rows;
import io.ozone.wire.om.IamPolicy;
import io.ozone.wire.om.IamPolicyVersion;
import io.ozone.wire.om.IdentityRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** IAM's actions on managed policies and their versions. */
final class PolicyActions {
    private static final String VERSION = "VersionId";
    private static final String AS_DEFAULT = "SetAsDefault";
    private static final String SCOPE = "Scope";
    private static final String ONLY_ATTACHED = "OnlyAttached";
    private static final String USAGE = "PolicyUsageFilter";
    private static final String ENTITIES = "EntityFilter";

    private PolicyActions() {}

    static List<Action> all() {
        return List.of(
                Action.creating(Kind.POLICY, "CreatePolicy", GrantActions.NAME, PolicyActions::create)
                        .with(GrantActions.DOCUMENT, Call.DESCRIPTION)
                        .tagged(),
                Action.on(Kind.POLICY, "GetPolicy", PolicyActions::get),
                Action.on(Kind.POLICY, "DeletePolicy", (call, rows, result) -> Policies.delete(rows, arn(call))),
                Action.listing(Kind.POLICY, "ListPolicies", PolicyActions::list)
                        .with(SCOPE, ONLY_ATTACHED, USAGE, Call.PATH_PREFIX)
                        .paged(),
                Action.on(Kind.POLICY, "ListEntitiesForPolicy", PolicyActions::listHolders)
                        .with(ENTITIES, USAGE, Call.PATH_PREFIX)
                        .paged(),
                Action.on(Kind.POLICY, "CreatePolicyVersion", PolicyActions::createVersion)
                        .with(GrantActions.DOCUMENT, AS_DEFAULT),
                Action.on(Kind.POLICY, "GetPolicyVersion", PolicyActions::getVersion)
                        .with(VERSION),
                Action.on(Kind.POLICY, "ListPolicyVersions", PolicyActions::listVersions)
                        .paged(),
                Action.on(Kind.POLICY, "SetDefaultPolicyVersion", PolicyActions::setDefault)
                        .with(VERSION),
                Action.on(Kind.POLICY, "DeletePolicyVersion", PolicyActions::deleteVersion)
                        .with(VERSION));
    }

    private static String arn(Call call) {
        return call.policyArn();
    }

    private static void create(Call call, Rows rows, Result result) {
        String name = Policies.create(rows, call.text(GrantActions.NAME), call.text(GrantActions.DOCUMENT))
                .getName();
        Paths.set(rows, Kind.POLICY, name, call.path());
        TagActions.add(Kind.POLICY, name, call, rows);
        IdentityRow policy =
                rows.update(Kind.POLICY, name, row -> call.description().ifPresent(row::setDescription));
        result.group("Policy", () -> write(result, rows, policy));
    }

    private static void get(Call call, Rows rows, Result result) {
        result.group("Policy", () -> write(result, rows, Policies.get(rows, arn(call))));
    }

    /** Markers are ARNs, by which stored policies come before the built-in ones. */
    private static void list(Call call, Rows rows, Result result) {
        String scope = call.choice(SCOPE, "All", "AWS", "Local");
        String stored = Kind.POLICY.arn("");
        List<IdentityRow> policies = new ArrayList<>();
        boolean more = false;
        if (!scope.equals("AWS") && (call.marker().isEmpty() || call.marker().startsWith(stored))) {
            Page<IdentityRow> page = rows.list(Kind.POLICY, call.marker().replace(stored, ""), call.limit());
            policies.addAll(page.items());
            more = page.truncated();
        }
        if (!scope.equals("Local") && !more) {
            Stream.of(BuiltInPolicy.values()).map(BuiltInPolicy::row).forEach(policies::add);
        }
        Page<IdentityRow> page = call.page(policies, Policies::arn);
        List<IdentityRow> shown = page.items().stream()
                .filter(policy -> isForPermissions(call) && call.lists(policy))
                .filter(policy -> !call.flag(ONLY_ATTACHED)
                        || !Grants.holders(rows, Policies.arn(policy)).isEmpty())
                .toList();
        result.list("Policies", shown, policy -> write(result, rows, policy))
                .end(new Page<>(page.items(), page.truncated() || more), Policies::arn);
    }

    /** No policy is a permissions boundary. */
    private static boolean isForPermissions(Call call) {
        return call.choice(USAGE, "PermissionsPolicy", "PermissionsBoundary").equals("PermissionsPolicy");
    }

    private static void listHolders(Call call, Rows rows, Result result) {
        Policies.get(rows, arn(call));
        String wanted = call.choice(ENTITIES, "", "User", "Group", "Role", "LocalManagedPolicy", "AWSManagedPolicy")
                .toLowerCase(Locale.ROOT);
        List<IdentityRow> links = Grants.holders(rows, arn(call)).stream()
                .filter(link -> isForPermissions(call) && link.getLink().startsWith(wanted))
                .toList();
        Page<IdentityRow> page = call.page(links, IdentityRow::getLink);
        Map.of("Group", Kind.GROUP, "Role", Kind.ROLE, "User", Kind.USER)
                .forEach((noun, kind) -> result.list(
                        "Policy" + noun + "s",
                        page.items().stream()
                                .filter(link -> link.getLink().startsWith(kind.row("")))
                                .flatMap(link -> rows.find(kind, link.getName()).stream())
                                .filter(call::lists)
                                .toList(),
                        holder -> result.field(noun + "Name", holder.getName()).field(noun + "Id", holder.getId())));
        result.end(page, IdentityRow::getLink);
    }

    private static void createVersion(Call call, Rows rows, Result result) {
        IamPolicy policy = Policies.addVersion(rows, arn(call), call.text(GrantActions.DOCUMENT), call.flag(AS_DEFAULT))
                .getPolicy();
        result.group("PolicyVersion", () -> write(result, policy, Policies.version(policy, policy.getLastVersion())));
    }

    private static void getVersion(Call call, Rows rows, Result result) {
        IamPolicy policy = Policies.get(rows, arn(call)).getPolicy();
        IamPolicyVersion version = Policies.version(policy, version(call));
        result.group("PolicyVersion", () -> write(result, policy, version).document("Document", version.getDocument()));
    }

    /** The newest comes first. */
    private static void listVersions(Call call, Rows rows, Result result) {
        IamPolicy policy = Policies.get(rows, arn(call)).getPolicy();
        Page<IamPolicyVersion> versions = call.page(policy.getVersionsList(), PolicyActions::marker);
        result.page("Versions", versions, PolicyActions::marker, version -> write(result, policy, version));
    }

    private static String marker(IamPolicyVersion version) {
        return Integer.toString(Integer.MAX_VALUE - version.getNumber());
    }

    private static void setDefault(Call call, Rows rows, Result result) {
        Policies.setDefault(rows, arn(call), version(call));
    }

    private static void deleteVersion(Call call, Rows rows, Result result) {
        Policies.deleteVersion(rows, arn(call), version(call));
    }

    private static int version(Call call) {
        String id = call.text(VERSION);
        if (!id.matches("v[1-9]\\d{0,8}")) {
            throw S3Error.VALIDATION_ERROR.failure("%s is '%s'; versions are named v1, v2 and so on", VERSION, id);
        }
        return Integer.parseInt(id.substring(1));
    }

    private static void write(Result result, Rows rows, IdentityRow row) {
        result.identity("Policy", Kind.POLICY, row)
                .field("DefaultVersionId", "v" + row.getPolicy().getDefaultVersion())
                .field(
                        "AttachmentCount",
                        Grants.holders(rows, Policies.arn(row)).size())
                .field("PermissionsBoundaryUsageCount", 0)
                .field("IsAttachable", true)
                .time("UpdateDate", row.getPolicy().getUpdatedMillis());
    }

    private static Result write(Result result, IamPolicy policy, IamPolicyVersion version) {
        return result.field(VERSION, "v" + version.getNumber())
                .field("IsDefaultVersion", version.getNumber() == policy.getDefaultVersion())
                .time("CreateDate", version.getCreatedMillis());
    }
}
