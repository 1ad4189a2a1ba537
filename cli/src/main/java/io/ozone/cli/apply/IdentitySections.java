package io.ozone.cli.apply;

import static io.ozone.cli.apply.Declaration.putIfAny;
import static io.ozone.cli.apply.IdentityChange.CLIENTS;
import static io.ozone.cli.apply.IdentityChange.DEFAULT_RIGHTS;
import static io.ozone.cli.apply.IdentityChange.DESCRIPTION;
import static io.ozone.cli.apply.IdentityChange.DOCUMENT;
import static io.ozone.cli.apply.IdentityChange.GROUPS;
import static io.ozone.cli.apply.IdentityChange.INLINE;
import static io.ozone.cli.apply.IdentityChange.PATH;
import static io.ozone.cli.apply.IdentityChange.POLICIES;
import static io.ozone.cli.apply.IdentityChange.SESSION;
import static io.ozone.cli.apply.IdentityChange.TAGS;
import static io.ozone.cli.apply.IdentityChange.TRUST;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import io.ozone.access.BuiltInPolicy;
import io.ozone.cli.S3Secrets;
import io.ozone.cli.iam.PolicyNames;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.identity.IdentityNames;
import io.ozone.common.time.Clock;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Groups;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Paths;
import io.ozone.s3.iam.Policies;
import io.ozone.s3.iam.Providers;
import io.ozone.s3.iam.Roles;
import io.ozone.s3.iam.Rows;
import io.ozone.s3.iam.Tags;
import io.ozone.s3.iam.Users;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.OwnerQuota;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The sections with users, groups, roles, policies and providers. */
final class IdentitySections {
    private static final String KEYS = "keys";

    /** In the order in which they refer to each other. */
    private static final Map<String, Kind> SECTIONS = ImmutableMap.of(
            "policies",
            Kind.POLICY,
            "providers",
            Kind.PROVIDER,
            "groups",
            Kind.GROUP,
            "roles",
            Kind.ROLE,
            "users",
            Kind.USER);

    private final OzoneClient client;
    private final Iam iam;
    private final Map<Kind, Map<String, IdentityRow>> existing = new HashMap<>();
    /** By access id. */
    private final Map<String, IdentityRow> keys = new TreeMap<>();

    private final Map<String, List<String>> keysOfUsers;
    private final Map<String, OwnerQuota> quotas;

    IdentitySections(OzoneClient client) {
        this.client = client;
        this.iam = new Iam(client.identities(), Clock.SYSTEM);
        for (Kind kind : SECTIONS.values()) {
            Map<String, IdentityRow> rows = new TreeMap<>();
            iam.run(all -> all.all(kind)).forEach(row -> rows.put(row.getName(), row));
            existing.put(kind, rows);
        }
        iam.run(AccessKeys::all).forEach(key -> keys.put(key.getName(), key));
        this.keysOfUsers = keys.values().stream()
                .collect(Collectors.groupingBy(
                        key -> key.getKey().getUser(), Collectors.mapping(IdentityRow::getName, Collectors.toList())));
        this.quotas = client.ownerQuotas().all();
    }

    static Set<String> sections() {
        return SECTIONS.keySet();
    }

    private static List<String> fields(Kind kind) {
        return switch (kind) {
            case USER -> List.of(PATH, TAGS, GROUPS, POLICIES, INLINE, DEFAULT_RIGHTS, Quota.FIELD, KEYS);
            case GROUP -> List.of(PATH, POLICIES, INLINE);
            case ROLE -> List.of(PATH, DESCRIPTION, TAGS, TRUST, SESSION, POLICIES, INLINE);
            case POLICY -> List.of(PATH, DESCRIPTION, TAGS, DOCUMENT);
            case PROVIDER -> List.of(TAGS, CLIENTS);
        };
    }

    private Map<String, IdentityRow> stored(Kind kind) {
        return existing.getOrDefault(kind, Map.of());
    }

    private static String rowName(Kind kind, String declared) {
        return kind == Kind.PROVIDER ? Providers.name(declared) : declared;
    }

    void plan(Plan plan, Value file, Inputs inputs) {
        Set<String> declaredKeys = new HashSet<>();
        SECTIONS.forEach((section, kind) -> file.find(section)
                .map(Value::entries)
                .orElse(Map.of())
                .forEach((written, declared) -> plan.addEntry(declared, () -> {
                    String name = rowName(kind, written);
                    IdentityRow now = stored(kind).getOrDefault(name, IdentityRow.getDefaultInstance());
                    new IdentityChange(plan, inputs, kind, name, declared.having(fields(kind)), now)
                            .addToPlan(iam, policy -> policyArn(file, policy), group -> groupName(file, group));
                    if (kind == Kind.USER) {
                        Quota.plan(
                                plan,
                                declared,
                                "user " + name,
                                quota(name),
                                quota -> client.ownerQuotas().set(name, quota.bytes(), quota.keys()));
                        planKeys(plan, file, declared, inputs, declaredKeys);
                    }
                })));
    }

    private Quota quota(String user) {
        OwnerQuota quota = quotas.getOrDefault(user, OwnerQuota.getDefaultInstance());
        return new Quota(quota.getSpaceQuota(), quota.getNamespaceQuota());
    }

    private static boolean declares(Value file, String section, String name) {
        return file.find(section).flatMap(entries -> entries.find(name)).isPresent();
    }

    private String policyArn(Value file, Value written) {
        String name = written.text();
        if (declares(file, "policies", name)) {
            return Kind.POLICY.arn(name);
        }
        return written.locate(() -> iam.run(rows -> PolicyNames.arn(rows, name)));
    }

    private String groupName(Value file, Value written) {
        if (!declares(file, "groups", written.text()) && !stored(Kind.GROUP).containsKey(written.text())) {
            throw written.failure("there is no group %s; declare it under 'groups'", written.text());
        }
        return written.text();
    }

    private void planKeys(Plan plan, Value file, Value user, Inputs inputs, Set<String> declaredKeys) {
        String name = user.name();
        String subject = "user " + name;
        Map<String, Value> wanted = user.find(KEYS).map(Value::entries).orElse(Map.of());
        for (String id : keysOfUsers.getOrDefault(name, List.of())) {
            if (!wanted.containsKey(id) && plan.prunes()) {
                plan.add(
                        user,
                        Plan.REMOVE,
                        subject,
                        "key " + id,
                        () -> iam.change(rows -> AccessKeys.delete(rows, name, id)));
            }
        }
        wanted.forEach((id, key) -> {
            IdentityRow now = keys.get(id);
            boolean isOtherUser = !id.equals(name)
                    && (declares(file, "users", id) || stored(Kind.USER).containsKey(id));
            if (!declaredKeys.add(id)
                    || (now == null ? isOtherUser : !now.getKey().getUser().equals(name))) {
                throw key.failure("the access id %s belongs to another user", id);
            }
            String secret = inputs.secret(key).orElse(null);
            if (secret == null && now == null) {
                throw key.failure("the key %s does not exist, so it needs 'secretEnv' or 'secretFile'", id);
            }
            if (secret != null) {
                planSecret(plan, key, name, secret);
            }
        });
    }

    /** Every run records the key pairs of its file. A start skips these, so that it brings back no revoked one. */
    private void planSecret(Plan plan, Value key, String user, String secret) {
        String id = key.name();
        boolean exists = keys.containsKey(id);
        Supplier<String> mark = Suppliers.memoize(() -> IdentityNames.applied(S3Secrets.slowHash(secret, id)));
        Predicate<Rows> isSkipped = rows -> plan.isAtStart() && rows.hasMark(mark.get(), "");
        if (iam.run(isSkipped::test)) {
            return;
        }
        if (exists && key.locate(() -> client.isS3Secret(id, secret))) {
            plan.record(key, () -> iam.change(rows -> rows.mark(mark.get(), "")));
            return;
        }
        key.check(() -> AccessKeys.check(id, secret));
        plan.add(
                key,
                exists ? Plan.CHANGE : Plan.ADD,
                "user " + user,
                (exists ? "secret of key " : "key ") + id,
                () -> iam.change(rows -> {
                    if (isSkipped.test(rows)) {
                        return;
                    }
                    rows.mark(mark.get(), "");
                    if (exists) {
                        AccessKeys.replaceSecret(rows, user, id, secret);
                    } else {
                        AccessKeys.create(rows, user, 0, id, secret);
                    }
                }));
    }

    /** A section that the file lacks is left alone. So are the administrators that a start has appointed. */
    void planRemovals(Plan plan, Value file) {
        List<String> administrators = iam.run(Users::firstAdministrators);
        for (String section : Lists.reverse(List.copyOf(sections()))) {
            Kind kind = Objects.requireNonNull(SECTIONS.get(section));
            file.find(section).ifPresent(entries -> {
                Set<String> declared = entries.entries().keySet().stream()
                        .map(name -> rowName(kind, name))
                        .collect(Collectors.toSet());
                for (String name : stored(kind).keySet()) {
                    if (!declared.contains(name)
                            && !(kind == Kind.USER && administrators.contains(name))
                            && plan.prunes()) {
                        plan.delete(entries, kind.noun() + " " + name, () -> delete(kind, name));
                    }
                }
            });
        }
    }

    private void delete(Kind kind, String name) {
        try {
            iam.change(rows -> delete(rows, kind, name));
        } catch (S3Exception e) {
            throw e.code().equals(S3Error.DELETE_CONFLICT.code())
                    ? ErrorCode.IDENTITY_IN_USE.failure("%s", e.getMessage())
                    : e;
        }
    }

    /** A group with members and a policy with holders are refused: they may have a Deny on which those rely. */
    private static void delete(Rows rows, Kind kind, String name) {
        IdentityRow row = rows.get(kind, name);
        PolicyNames.removeAll(rows, kind, name);
        switch (kind) {
            case USER -> {
                AccessKeys.of(rows, name).forEach(key -> AccessKeys.delete(rows, name, key.getName()));
                row.getUser().getGroupsList().forEach(group -> Groups.remove(rows, group, name));
                Users.delete(rows, name);
            }
            case GROUP -> Groups.delete(rows, name);
            case ROLE -> Roles.delete(rows, name);
            case PROVIDER -> Providers.delete(rows, name);
            case POLICY -> {
                row.getPolicy().getVersionsList().stream()
                        .filter(version ->
                                version.getNumber() != row.getPolicy().getDefaultVersion())
                        .forEach(version -> Policies.deleteVersion(rows, Policies.arn(row), version.getNumber()));
                Policies.delete(rows, Policies.arn(row));
            }
        }
    }

    void export(Map<String, Object> file) {
        SECTIONS.forEach((section, kind) -> {
            Map<String, Object> entries = new LinkedHashMap<>();
            stored(kind)
                    .forEach((name, row) ->
                            entries.put(row.hasProvider() ? row.getProvider().getIssuer() : name, export(row)));
            file.put(section, entries);
        });
    }

    private Map<String, Object> export(IdentityRow row) {
        Map<String, Object> fields = new LinkedHashMap<>();
        putIfAny(fields, PATH, Paths.of(row).equals(Paths.ROOT) ? "" : row.getPath());
        putIfAny(fields, DESCRIPTION, row.getDescription());
        putIfAny(fields, TAGS, Tags.map(row.getTagsList()));
        putIfAny(fields, CLIENTS, row.getProvider().getClientIdsList());
        if (row.hasPolicy()) {
            fields.put(DOCUMENT, PolicyJson.tree(Policies.document(row)));
        }
        if (row.hasRole()) {
            fields.put(TRUST, PolicyJson.tree(row.getRole().getTrustPolicy()));
            fields.put(SESSION, row.getRole().getMaxSessionSeconds());
        }
        putIfAny(fields, GROUPS, row.getUser().getGroupsList());
        putIfAny(
                fields,
                POLICIES,
                row.getAttachedPoliciesList().stream().map(this::exportedName).toList());
        putIfAny(fields, INLINE, Maps.transformValues(Tags.map(row.getInlinePoliciesList()), PolicyJson::tree));
        if (row.getUser().getDefaultRights()) {
            fields.put(DEFAULT_RIGHTS, true);
        }
        if (row.hasUser()) {
            putIfAny(fields, Quota.FIELD, quota(row.getName()).fields());
            putIfAny(fields, KEYS, Maps.toMap(keysOfUsers.getOrDefault(row.getName(), List.of()), id -> Map.of()));
        }
        return fields;
    }

    /** In the file, a declared policy hides a built-in one of its name. */
    private String exportedName(String arn) {
        String name = arn.substring(arn.lastIndexOf('/') + 1);
        return BuiltInPolicy.withArn(arn).isPresent() && stored(Kind.POLICY).containsKey(name) ? arn : name;
    }
}
