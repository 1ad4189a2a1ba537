package io.ozone.s3.iam;

import io.ozone.access.BuiltInPolicy;
import io.ozone.access.policy.Arns;
import io.ozone.access.policy.IdentityPolicy;
import io.ozone.access.policy.NewerNames;
import io.ozone.common.identity.IdentityNames;
import io.ozone.s3.error.PolicyErrors;
import io.ozone.s3.error.S3Error;
import io.ozone.wire.om.IamPolicy;
import io.ozone.wire.om.IamPolicyVersion;
import io.ozone.wire.om.IdentityRow;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;

/** Managed policies and their versions. */
public final class Policies {
    static final int MAX_BYTES = 20 << 10;
    public static final int MAX_VERSIONS = 5;

    private Policies() {}

    public static IdentityRow create(Rows rows, String name, String document) {
        IamPolicy.Builder policy = IamPolicy.newBuilder();
        addVersion(rows, policy, document, true);
        return rows.create(Kind.POLICY, name, IdentityRow.newBuilder().setPolicy(policy));
    }

    /** A stored or built-in policy. */
    public static IdentityRow get(Rows rows, String arn) {
        return BuiltInPolicy.withArn(arn)
                .map(BuiltInPolicy::row)
                .orElseGet(() -> rows.get(Kind.POLICY, storedName(arn)));
    }

    /**
     * The ARN by which rows refer to a policy, for one that a user has written. The path must be right, because
     * conditions compare it.
     */
    public static String resolve(Rows rows, String written) {
        String arn = Arns.local(written);
        if (BuiltInPolicy.withArn(arn).isPresent()) {
            return arn;
        }
        String below = Kind.POLICY.nameIn(arn);
        IdentityRow policy = rows.get(Kind.POLICY, below.substring(below.lastIndexOf('/') + 1));
        if (!Kind.POLICY.arn(policy).equals(arn)) {
            throw S3Error.NO_SUCH_ENTITY.failure("The policy %s cannot be found.", written);
        }
        return arn(policy);
    }

    /** The ARN by which rows refer to it, which has no path. */
    public static String arn(IdentityRow policy) {
        return BuiltInPolicy.arnOf(policy);
    }

    /** @throws io.ozone.s3.error.S3Exception UnmodifiableEntity for a built-in policy */
    public static String storedName(String arn) {
        if (BuiltInPolicy.withArn(arn).isPresent()) {
            throw S3Error.UNMODIFIABLE_ENTITY.failure("The policy %s is built in, and can't be changed", arn);
        }
        return Kind.POLICY.nameIn(arn);
    }

    /** @throws io.ozone.s3.error.S3Exception DeleteConflict while it is attached or has several versions */
    public static void delete(Rows rows, String arn) {
        IdentityRow row = rows.get(Kind.POLICY, storedName(arn));
        if (!rows.leavesNone(IdentityNames.attachment(arn, ""))) {
            throw S3Error.DELETE_CONFLICT.failure("Cannot delete policy %s, must detach it first.", arn);
        }
        if (row.getPolicy().getVersionsCount() > 1) {
            throw S3Error.DELETE_CONFLICT.failure(
                    "Cannot delete policy %s, must delete its other versions first.", arn);
        }
        rows.remove(Kind.POLICY.row(row.getName()));
    }

    /** @return the policy; the new version is its last one */
    public static IdentityRow addVersion(Rows rows, String arn, String document, boolean asDefault) {
        return change(rows, arn, policy -> addVersion(rows, policy, document, asDefault));
    }

    /** The version that must go before another can be added: the oldest that is not the default. */
    public static Optional<Integer> surplusVersion(IamPolicy policy) {
        return policy.getVersionsList().stream()
                .map(IamPolicyVersion::getNumber)
                .filter(number -> policy.getVersionsCount() >= MAX_VERSIONS && number != policy.getDefaultVersion())
                .findFirst();
    }

    public static void setDefault(Rows rows, String arn, int number) {
        change(
                rows,
                arn,
                policy ->
                        policy.setDefaultVersion(version(policy.build(), number).getNumber()));
    }

    public static void deleteVersion(Rows rows, String arn, int number) {
        change(rows, arn, policy -> {
            if (number == policy.getDefaultVersion()) {
                throw S3Error.DELETE_CONFLICT.failure("Cannot delete the default version of policy %s.", arn);
            }
            policy.removeVersions(policy.getVersionsList().indexOf(version(policy.build(), number)));
        });
    }

    public static IamPolicyVersion version(IamPolicy policy, int number) {
        return policy.getVersionsList().stream()
                .filter(version -> version.getNumber() == number)
                .findFirst()
                .orElseThrow(() -> S3Error.NO_SUCH_ENTITY.failure("The policy has no version v%d.", number));
    }

    /** The document of the default version. */
    public static String document(IdentityRow policy) {
        return version(policy.getPolicy(), policy.getPolicy().getDefaultVersion())
                .getDocument();
    }

    private static IdentityRow change(Rows rows, String arn, Consumer<IamPolicy.Builder> change) {
        return rows.update(Kind.POLICY, storedName(arn), row -> change.accept(row.getPolicyBuilder()));
    }

    private static void addVersion(Rows rows, IamPolicy.Builder policy, String document, boolean asDefault) {
        check(document);
        requireReadable(rows, document);
        if (policy.getVersionsCount() >= MAX_VERSIONS) {
            throw S3Error.LIMIT_EXCEEDED.failure("A policy can have %d versions; delete one first", MAX_VERSIONS);
        }
        int number = policy.getLastVersion() + 1;
        policy.setLastVersion(number)
                .setUpdatedMillis(rows.nowMillis())
                .setDefaultVersion(asDefault ? number : policy.getDefaultVersion())
                .addVersions(IamPolicyVersion.newBuilder()
                        .setNumber(number)
                        .setDocument(document)
                        .setCreatedMillis(rows.nowMillis()));
    }

    /** @throws io.ozone.s3.error.S3Exception MalformedPolicy, LimitExceeded */
    public static void check(String document) {
        checkSize(document);
        PolicyErrors.check(() -> IdentityPolicy.parse(document).requireSupported());
    }

    static void requireReadable(Rows rows, String document) {
        PolicyErrors.check(() -> NewerNames.requireReadable(document, rows::clusterVersion));
    }

    static void checkSize(String document) {
        int bytes = document.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAX_BYTES) {
            throw S3Error.LIMIT_EXCEEDED.failure("The policy has %d bytes; it may have %d", bytes, MAX_BYTES);
        }
    }
}
