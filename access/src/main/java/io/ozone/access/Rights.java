package io.ozone.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.ozone.access.policy.Arns;
import io.ozone.access.policy.BucketPolicy.Verdict;
import io.ozone.access.policy.IdentityPolicy;
import io.ozone.access.policy.MalformedPolicy;
import io.ozone.access.policy.Question;
import io.ozone.wire.om.IamAccessKey;
import io.ozone.wire.om.IamPolicyVersion;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.PrincipalRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the policies of a user or role allow, with those of the user's groups. Immutable. */
public final class Rights {
    private static final Logger LOG = LoggerFactory.getLogger(Rights.class);
    private static final long MAX_CACHED_CHARACTERS = 4 << 20;

    public static final String DENIES_ALL =
            "{\"Statement\": {\"Effect\": \"Deny\", \"Action\": \"*\", \"Resource\": \"*\"}}";

    /** Rights are read again every few seconds, and many users share their policies. */
    private static final Cache<String, IdentityPolicy> PARSED = Caffeine.newBuilder()
            .maximumWeight(MAX_CACHED_CHARACTERS)
            .weigher((String document, IdentityPolicy policy) -> document.length())
            .build();

    /** Of anonymous callers. */
    public static final Rights NONE = new Rights(IdentityRow.getDefaultInstance(), false, false, List.of(), null);

    /** Of a user whom IAM does not know. */
    public static final Rights DEFAULT = new Rights(IdentityRow.getDefaultInstance(), true, false, List.of(), null);

    /** @param source such as "the inline policy read of the group team" */
    public record Grant(String source, IdentityPolicy policy) {}

    private final IdentityRow principal;
    private final boolean defaultRights;
    private final boolean administrator;
    private final List<Grant> grants;
    private final @Nullable IdentityPolicy keyPolicy;
    private final Map<String, String> tags = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private Rights(
            IdentityRow principal,
            boolean defaultRights,
            boolean administrator,
            List<Grant> grants,
            @Nullable IdentityPolicy keyPolicy) {
        this.principal = principal;
        this.defaultRights = defaultRights;
        this.administrator = administrator;
        this.grants = grants;
        this.keyPolicy = keyPolicy;
        principal.getTagsList().forEach(tag -> tags.put(tag.getKey(), tag.getValue()));
    }

    /** A policy or group that is missing or unreadable denies everything, because it may have had a Deny. */
    public static Rights of(PrincipalRows rows) {
        IdentityRow principal = rows.getPrincipal();
        List<IdentityRow> holders = new ArrayList<>(rows.getGroupsList());
        holders.add(0, principal);
        List<Grant> grants = new ArrayList<>();
        for (IdentityRow holder : holders) {
            String of = " of the " + (holder.hasGroup() ? "group " : holder.hasRole() ? "role " : "user ")
                    + holder.getName();
            holder.getInlinePoliciesList()
                    .forEach(inline ->
                            grants.add(grant("the inline policy " + inline.getKey() + of, inline.getValue())));
            holder.getAttachedPoliciesList()
                    .forEach(arn -> grants.add(grant("the policy " + arn + of, document(rows, arn))));
        }
        if (rows.getGroupsCount() != principal.getUser().getGroupsCount()) {
            grants.add(grant("a missing group of the user " + principal.getName(), DENIES_ALL));
        }
        boolean administrator = holders.stream()
                .anyMatch(holder -> holder.getAttachedPoliciesList().contains(BuiltInPolicy.ADMINISTRATOR.arn()));
        // Before the cluster version with identities, no secret has rows.
        boolean defaultRights = rows.hasPrincipal() ? principal.getUser().getDefaultRights() : !rows.hasKey();
        return new Rights(principal, defaultRights, administrator, List.copyOf(grants), null)
                .through(rows.getKey().getKey());
    }

    /** The same rights for a caller who has signed with this key, or with a session that the key has obtained. */
    public Rights through(IamAccessKey key) {
        return key.getPolicy().isEmpty()
                ? this
                : narrowedBy(
                        grant("the policy of an access key", key.getPolicy()).policy());
    }

    /** What is left where no identity policy applies. The key's policy still limits it. */
    public Rights withoutPolicies() {
        return keyPolicy == null ? DEFAULT : DEFAULT.narrowedBy(keyPolicy);
    }

    /** The powers of an administrator have no actions that the policy could limit, so such a key has none of them. */
    private Rights narrowedBy(IdentityPolicy policy) {
        return new Rights(principal, defaultRights, false, grants, policy);
    }

    /** Null = the caller's key has no policy. {@link #decide} ignores it, and {@link Principal} applies it. */
    public @Nullable IdentityPolicy keyPolicy() {
        return keyPolicy;
    }

    private static String document(PrincipalRows rows, String arn) {
        return BuiltInPolicy.withArn(arn)
                .map(BuiltInPolicy::row)
                .or(() -> rows.getPoliciesList().stream()
                        .filter(policy -> BuiltInPolicy.arnOf(policy).equals(arn))
                        .findFirst())
                .map(IdentityRow::getPolicy)
                .flatMap(policy -> policy.getVersionsList().stream()
                        .filter(version -> version.getNumber() == policy.getDefaultVersion())
                        .findFirst())
                .map(IamPolicyVersion::getDocument)
                .orElse(DENIES_ALL);
    }

    /** Parses the policy of a session. One that can't be read denies everything. */
    public static IdentityPolicy sessionPolicy(String document) {
        return grant("a session policy", document).policy();
    }

    private static Grant grant(String source, String document) {
        try {
            return new Grant(source, PARSED.get(document, IdentityPolicy::parse));
        } catch (MalformedPolicy e) {
            LOG.warn("All requests are denied by {}, which can't be read: {}", source, e.getMessage());
            return new Grant(source, IdentityPolicy.parse(DENIES_ALL));
        }
    }

    /** A Deny in any policy overrides every Allow. */
    public Verdict decide(Question question) {
        Verdict result = Verdict.OPEN;
        for (Grant grant : grants) {
            Verdict verdict = grant.policy().decide(question);
            if (verdict == Verdict.DENIED) {
                return verdict;
            }
            result = verdict == Verdict.ALLOWED ? verdict : result;
        }
        return result;
    }

    public List<Grant> grants() {
        return grants;
    }

    /** The row of the user or role; empty for anonymous callers, and before the cluster version with identities. */
    public IdentityRow principal() {
        return principal;
    }

    /** Whether the user may create buckets, and has rights on the buckets and objects that it owns. */
    public boolean hasDefaultRights() {
        return defaultRights;
    }

    /** Whether the built-in policy for administrators is attached. */
    public boolean isAdministrator() {
        return administrator;
    }

    /** The ARN of a user or role with its path, and without the account; empty without a row. */
    public Optional<String> arn() {
        String name = (principal.getPath().isEmpty() ? "" : principal.getPath().substring(1)) + principal.getName();
        return principal.getName().isEmpty()
                ? Optional.empty()
                : Optional.of(principal.hasRole() ? Arns.role(name) : Arns.user(name));
    }

    public Optional<String> tag(String key) {
        return Optional.ofNullable(tags.get(key));
    }
}
