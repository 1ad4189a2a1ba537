package io.ozone.access;

import io.ozone.access.policy.BucketPolicy;
import io.ozone.access.policy.BucketPolicy.Verdict;
import io.ozone.access.policy.Question;
import io.ozone.wire.om.BucketAccess;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.BucketName;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a bucket grants and denies.
 *
 * @param name by which the caller knows the bucket
 * @param otherNames in S3. In a split bucket, only the name of the bucket that a link stands for
 * @param unified whether all rules apply to all callers
 * @param volumeOwner may configure the bucket where no grants are needed
 * @param policy null = none
 * @param acl null = only the owner has access
 * @param aclsAreOff whether the ACLs of the bucket and of its objects are void
 * @param ignoresPublicAcls whether their grants to all callers, or to all authenticated ones, are void
 * @param restrictsPublicPolicy whether a public policy allows nothing
 */
public record BucketRules(
        String name,
        List<String> otherNames,
        boolean unified,
        String owner,
        String volumeOwner,
        @Nullable BucketPolicy policy,
        @Nullable Acl acl,
        boolean aclsAreOff,
        boolean ignoresPublicAcls,
        boolean restrictsPublicPolicy) {
    private static final Pattern IGNORES_PUBLIC_ACLS = isTrue("IgnorePublicAcls");
    private static final Pattern RESTRICTS_PUBLIC_POLICY = isTrue("RestrictPublicBuckets");
    private static final Pattern OWNER_ENFORCED = Pattern.compile("ObjectOwnership>\\s*BucketOwnerEnforced\\s*<");

    /**
     * @param name by which the caller knows the bucket
     * @param access {@link #asSeenIn} the caller's volume
     */
    public static BucketRules of(String name, BucketAccess access) {
        Stream<BucketName> links = access.getUnified() ? access.getLinksList().stream() : Stream.empty();
        return new BucketRules(
                name,
                Stream.concat(Stream.of(access.getSource()), links)
                        .map(BucketName::getBucket)
                        .filter(other -> !other.isEmpty() && !other.equals(name))
                        .toList(),
                access.getUnified(),
                access.getOwner(),
                access.getVolumeOwner(),
                find(access, BucketConfigurationKind.POLICY)
                        .map(found -> StoredPolicies.read(name, found))
                        .orElse(null),
                find(access, BucketConfigurationKind.ACL)
                        .map(found -> Acl.parse(found.getDocument().toStringUtf8()))
                        .orElse(null),
                says(access, BucketConfigurationKind.OWNERSHIP_CONTROLS, OWNER_ENFORCED),
                says(access, BucketConfigurationKind.PUBLIC_ACCESS_BLOCK, IGNORES_PUBLIC_ACLS),
                says(access, BucketConfigurationKind.PUBLIC_ACCESS_BLOCK, RESTRICTS_PUBLIC_POLICY));
    }

    public BucketRules withOtherNames(List<String> names) {
        return new BucketRules(
                name,
                names,
                unified,
                owner,
                volumeOwner,
                policy,
                acl,
                aclsAreOff,
                ignoresPublicAcls,
                restrictsPublicPolicy);
    }

    boolean hasName(String any) {
        return name.equals(any) || otherNames.contains(any);
    }

    /** Removes the names of other volumes, which mean nothing to the policies of this one. */
    public static BucketAccess asSeenIn(String volume, BucketAccess access) {
        BucketAccess.Builder seen = access.toBuilder().clearLinks();
        access.getLinksList().stream()
                .filter(link -> link.getVolume().equals(volume))
                .forEach(seen::addLinks);
        return (access.getSource().getVolume().equals(volume) ? seen : seen.clearSource()).build();
    }

    public static Optional<BucketConfiguration> find(BucketAccess access, BucketConfigurationKind kind) {
        return access.getConfigurationsList().stream()
                .filter(configuration -> configuration.getKind() == kind)
                .findFirst();
    }

    /** Gateways store these documents in one spelling, so no parser of XML is needed. */
    private static boolean says(BucketAccess access, BucketConfigurationKind kind, Pattern element) {
        return find(access, kind)
                .filter(found ->
                        element.matcher(found.getDocument().toStringUtf8()).find())
                .isPresent();
    }

    private static Pattern isTrue(String element) {
        return Pattern.compile(element + ">\\s*(?i:true)\\s*<");
    }

    /** What the bucket's policy says. The public access block can void its grants. */
    public Verdict verdict(Question question) {
        if (policy == null) {
            return Verdict.OPEN;
        }
        Verdict verdict = policy.decide(question);
        return verdict == Verdict.ALLOWED && restrictsPublicPolicy && policy.isPublic() ? Verdict.OPEN : verdict;
    }

    /** Whether the policy, or an ACL in force, grants public access. */
    public boolean isPublic() {
        boolean publicAcl = acl != null && acl.isPublic() && !aclsAreOff && !ignoresPublicAcls;
        return publicAcl || (policy != null && policy.isPublic());
    }

    /** Whether an ACL in force lets the log delivery service write. */
    public boolean takesLogsByAcl() {
        return acl != null && !aclsAreOff && acl.takesLogs();
    }

    /** Whether neither a policy nor a bucket ACL grants anything; ACLs of objects still may. */
    public boolean isPlain() {
        return policy == null && acl == null;
    }
}
