package io.ozone.access.policy;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The supported condition keys. */
public enum ConditionKey {
    SOURCE_IP("aws:SourceIp", Type.ADDRESS),
    SECURE_TRANSPORT("aws:SecureTransport", Type.FLAG),
    REFERER("aws:Referer", Type.TEXT),
    USER_AGENT("aws:UserAgent", Type.TEXT),
    CURRENT_TIME("aws:CurrentTime", Type.DATE),
    EPOCH_TIME("aws:EpochTime", Type.DATE),
    USERNAME("aws:username", Type.TEXT),
    USERID("aws:userid", Type.TEXT),
    /** Of the user, or of the role in all its sessions. */
    PRINCIPAL_ARN("aws:PrincipalArn", Type.ARN),
    PRINCIPAL_TYPE("aws:PrincipalType", Type.TEXT),
    PRINCIPAL_ACCOUNT("aws:PrincipalAccount", Type.TEXT),
    IS_SERVICE("aws:PrincipalIsAWSService", Type.FLAG),
    SERVICE_NAME("aws:PrincipalServiceName", Type.TEXT),
    SERVICE_NAMES("aws:PrincipalServiceNamesList", Type.TEXT),
    VIA_SERVICE("aws:ViaAWSService", Type.FLAG),
    /** False for temporary credentials, and absent for access keys. */
    HAS_MFA("aws:MultiFactorAuthPresent", Type.FLAG),
    RESOURCE_ACCOUNT("aws:ResourceAccount", Type.TEXT),
    BUCKET_ACCOUNT("s3:ResourceAccount", Type.TEXT),
    REGION("aws:RequestedRegion", Type.TEXT),
    /** A key of AWS that no request here has, such as {@code aws:SourceVpce}. The whole text is its name. */
    ABSENT("", Type.TEXT),
    /** With the name of a tag behind it. */
    PRINCIPAL_TAG("aws:PrincipalTag/", Type.TEXT),
    /** Present only for temporary credentials and the sessions of roles. */
    TOKEN_ISSUE_TIME("aws:TokenIssueTime", Type.DATE),
    FEDERATED_PROVIDER("aws:FederatedProvider", Type.TEXT),
    /** The policy that a request attaches or detaches. */
    POLICY_ARN("iam:PolicyARN", Type.ARN),
    ROLE_SESSION_NAME("sts:RoleSessionName", Type.TEXT),
    EXTERNAL_ID("sts:ExternalId", Type.TEXT),
    /** A tag that the request gives to an identity, a session or a new bucket. */
    REQUESTED_TAG("aws:RequestTag/", Type.TEXT),
    TAG_KEYS("aws:TagKeys", Type.TEXT),
    TRANSITIVE_TAG_KEYS("sts:TransitiveTagKeys", Type.TEXT),
    /** A tag of the identity that the request is about. The tags of buckets don't count, as in S3 without ABAC. */
    RESOURCE_TAG("aws:ResourceTag/", Type.TEXT),
    IDENTITY_TAG("iam:ResourceTag/", Type.TEXT),
    LOCATION("s3:LocationConstraint", Type.TEXT),
    OBJECT_OWNERSHIP("s3:x-amz-object-ownership", Type.TEXT),
    /** A claim of a web identity, written {@code PROVIDER:CLAIM}. The whole text is its name. */
    CLAIM("", Type.TEXT),
    /** Bucket on whose behalf a service calls; never present for users. */
    SOURCE_ARN("aws:SourceArn", Type.ARN),
    /** That bucket's owner, and the cluster's account. */
    SOURCE_ACCOUNT("aws:SourceAccount", Type.TEXT),
    PREFIX("s3:prefix", Type.TEXT),
    DELIMITER("s3:delimiter", Type.TEXT),
    MAX_KEYS("s3:max-keys", Type.NUMBER),
    ACL("s3:x-amz-acl", Type.TEXT),
    GRANT_READ("s3:x-amz-grant-read", Type.TEXT),
    GRANT_WRITE("s3:x-amz-grant-write", Type.TEXT),
    GRANT_READ_ACP("s3:x-amz-grant-read-acp", Type.TEXT),
    GRANT_WRITE_ACP("s3:x-amz-grant-write-acp", Type.TEXT),
    GRANT_FULL_CONTROL("s3:x-amz-grant-full-control", Type.TEXT),
    COPY_SOURCE("s3:x-amz-copy-source", Type.TEXT),
    METADATA_DIRECTIVE("s3:x-amz-metadata-directive", Type.TEXT),
    STORAGE_CLASS("s3:x-amz-storage-class", Type.TEXT),
    ENCRYPTION("s3:x-amz-server-side-encryption", Type.TEXT),
    ENCRYPTION_KEY_ID("s3:x-amz-server-side-encryption-aws-kms-key-id", Type.TEXT),
    ENCRYPTION_BY_CUSTOMER("s3:x-amz-server-side-encryption-customer-algorithm", Type.TEXT),
    CONTENT_SHA256("s3:x-amz-content-sha256", Type.TEXT),
    REDIRECT("s3:x-amz-website-redirect-location", Type.TEXT),
    /** As in the request header; for DeleteObjects, the ETag of the entry without quotes. */
    IF_MATCH("s3:if-match", Type.TEXT),
    /** Present only for a star, since a write with an ETag in this header can overwrite an object. */
    IF_NONE_MATCH("s3:if-none-match", Type.TEXT),
    /** False for the steps of a multipart upload that need s3:PutObject but create no object. */
    CREATES_OBJECT("s3:ObjectCreationOperation", Type.FLAG),
    /** This and the next three describe the lock in the request. */
    LOCK_MODE("s3:object-lock-mode", Type.TEXT),
    LOCK_UNTIL("s3:object-lock-retain-until-date", Type.DATE),
    /** In days, rounded, so that clocks that differ a little make no difference. */
    LOCK_DAYS("s3:object-lock-remaining-retention-days", Type.NUMBER),
    LEGAL_HOLD("s3:object-lock-legal-hold", Type.TEXT),
    VERSION_ID("s3:VersionId", Type.TEXT),
    /** With the name of a tag behind it. */
    REQUEST_TAG("s3:RequestObjectTag/", Type.TEXT),
    REQUEST_TAG_KEYS("s3:RequestObjectTagKeys", Type.TEXT),
    /** With the name of a tag behind it. */
    EXISTING_TAG("s3:ExistingObjectTag/", Type.TEXT),
    TLS_VERSION("s3:TlsVersion", Type.NUMBER),
    SIGNATURE_VERSION("s3:signatureversion", Type.TEXT),
    /** In milliseconds. */
    SIGNATURE_AGE("s3:signatureAge", Type.NUMBER),
    AUTH_TYPE("s3:authType", Type.TEXT);

    /** Type of the values, which decides the operators beyond those for text. */
    enum Type {
        TEXT,
        NUMBER,
        DATE,
        FLAG,
        ADDRESS,
        ARN
    }

    /** The value of {@code aws:userid} in unsigned requests. */
    public static final String ANONYMOUS_ID = "anonymous";

    /** The claims that a session keeps. A trust policy sees all claims of the token. */
    public static final List<String> SESSION_CLAIMS = List.of("sub", "aud", "email", "preferred_username");

    private static final Pattern OF_PROVIDER = Pattern.compile("(?!(?i:aws|s3|iam|sts):)[^:]+:.+");

    private final String text;
    private final Type type;

    ConditionKey(String text, Type type) {
        this.text = text;
        this.type = type;
    }

    /** @throws MalformedPolicy */
    public static ConditionKey of(String written) {
        return find(written).orElseThrow(() -> invalid(written));
    }

    static Optional<ConditionKey> find(String written) {
        if (OF_PROVIDER.matcher(written).matches()) {
            return Optional.of(CLAIM);
        }
        for (ConditionKey key : values()) {
            boolean same = key.namesTag()
                    ? written.length() > key.text.length()
                            && written.toLowerCase(Locale.ROOT).startsWith(key.text.toLowerCase(Locale.ROOT))
                    : written.equalsIgnoreCase(key.text);
            if (same && !key.text.isEmpty()) {
                return Optional.of(key);
            }
        }
        return AwsNames.isAbsentKey(written) ? Optional.of(ABSENT) : Optional.empty();
    }

    static boolean isSessionClaim(String written) {
        return SESSION_CLAIMS.contains(written.substring(written.lastIndexOf(':') + 1));
    }

    static RuntimeException invalid(String written) {
        return MalformedPolicy.failure("Policy has an invalid condition key: '%s'", written)
                .about(written);
    }

    /** The tag that a key names as it is written; empty for keys that name none. */
    public String tag(String written) {
        return namesTag() || text.isEmpty() ? written.substring(text.length()) : "";
    }

    /** Asks the question only for values that depend on more than who calls. */
    List<String> valuesIn(Question question, String name) {
        return switch (this) {
            case ABSENT -> List.of();
            case RESOURCE_ACCOUNT, BUCKET_ACCOUNT -> List.of(Arns.ACCOUNT);
            case PRINCIPAL_ACCOUNT ->
                question.service() != null ? List.of() : List.of(question.user() == null ? ANONYMOUS_ID : Arns.ACCOUNT);
            case IS_SERVICE ->
                isService(question) ? List.of("true") : question.user() == null ? List.of() : List.of("false");
            case SERVICE_NAME, SERVICE_NAMES -> isService(question) ? List.of(Question.LOGGING_SERVICE) : List.of();
            case VIA_SERVICE -> List.of("false");
            case HAS_MFA -> question.values(TOKEN_ISSUE_TIME, "").isEmpty() ? List.of() : List.of("false");
            default -> question.values(this, name);
        };
    }

    /** Whether {@link #valuesIn} takes its values from the question. */
    boolean isOfRequest() {
        return switch (this) {
            case ABSENT, RESOURCE_ACCOUNT, BUCKET_ACCOUNT, PRINCIPAL_ACCOUNT -> false;
            case IS_SERVICE, SERVICE_NAME, SERVICE_NAMES, VIA_SERVICE, HAS_MFA -> false;
            default -> true;
        };
    }

    private static boolean isService(Question question) {
        return Question.LOGGING_SERVICE.equals(question.service());
    }

    /** As policies write it. */
    public String text() {
        return text;
    }

    Type type() {
        return type;
    }

    /** Whether the value is a list of grantees. */
    boolean isGrant() {
        return text.startsWith("s3:x-amz-grant-");
    }

    boolean isList() {
        return this == REQUEST_TAG_KEYS || this == TAG_KEYS || this == TRANSITIVE_TAG_KEYS;
    }

    private boolean namesTag() {
        return text.endsWith("/");
    }
}
