package io.ozone.access;

import io.ozone.access.policy.Arns;
import io.ozone.wire.om.IamPolicy;
import io.ozone.wire.om.IamPolicyVersion;
import io.ozone.wire.om.IdentityRow;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The managed policies that every cluster has. They are not stored. */
public enum BuiltInPolicy {
    ADMINISTRATOR("AdministratorAccess", "Allows everything.", "*"),
    S3_FULL("AmazonS3FullAccess", "Allows all S3 requests, for all buckets.", "s3:*"),
    S3_READ_ONLY("AmazonS3ReadOnlyAccess", "Allows listing and reading all buckets.", "s3:Get* s3:List*"),
    IAM_FULL("IAMFullAccess", "Allows managing users, groups, roles and policies.", "iam:*"),
    IAM_READ_ONLY("IAMReadOnlyAccess", "Allows viewing users, groups, roles and policies.", "iam:Get* iam:List*"),
    S3_READ_WRITE(
            "S3ReadWriteAccess",
            "Allows reading, writing and deleting objects in all buckets.",
            "s3:Get* s3:List* s3:PutObject s3:PutObjectTagging s3:DeleteObject s3:DeleteObjectTagging"
                    + " s3:AbortMultipartUpload"),
    S3_DOWNLOAD(
            "S3DownloadAccess",
            "Allows reading objects in all buckets, without listing.",
            "s3:GetBucketLocation s3:GetObject"),
    S3_UPLOAD("S3UploadAccess", "Allows storing objects in all buckets, without reading.", "s3:PutObject"),
    MIRROR_SOURCE(
            "MirrorSource",
            "Allows a second site to copy all buckets of all volumes, whatever their policies say.",
            "ozone:MirrorBuckets"),
    MIRROR_IDENTITIES(
            "MirrorIdentities",
            "Allows a second site to copy all identities, with their secrets.",
            "ozone:MirrorIdentities");

    public static final String ARN_PREFIX = "arn:aws:iam::aws:policy/";

    private final String policyName;
    private final String description;
    private final String document;

    BuiltInPolicy(String policyName, String description, String actions) {
        this.policyName = policyName;
        this.description = description;
        this.document = "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"Allow\", \"Action\": "
                + Stream.of(actions.split(" ")).collect(Collectors.joining("\", \"", "[\"", "\"]"))
                + ", \"Resource\": \"*\"}]}";
    }

    public static Optional<BuiltInPolicy> withArn(String arn) {
        return Stream.of(values()).filter(policy -> policy.arn().equals(arn)).findFirst();
    }

    public static Optional<BuiltInPolicy> named(String name) {
        return withArn(ARN_PREFIX + name);
    }

    /** The ARN under which a stored or built-in policy is attached. */
    public static String arnOf(IdentityRow policy) {
        return policy.getId().startsWith(ARN_PREFIX) ? policy.getId() : Arns.policy(policy.getName());
    }

    /** Whether the gateways of cluster version 3 lack it. */
    public boolean isNewer() {
        return compareTo(S3_DOWNLOAD) >= 0;
    }

    public String policyName() {
        return policyName;
    }

    public String arn() {
        return ARN_PREFIX + policyName;
    }

    public IdentityRow row() {
        return IdentityRow.newBuilder()
                .setName(policyName)
                .setId(arn())
                .setDescription(description)
                .setPolicy(IamPolicy.newBuilder()
                        .setDefaultVersion(1)
                        .addVersions(IamPolicyVersion.newBuilder().setNumber(1).setDocument(document)))
                .build();
    }
}
