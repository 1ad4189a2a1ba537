package io.ozone.s3.iam;

import io.ozone.access.BuiltInPolicy;
import io.ozone.access.policy.Arns;
import io.ozone.common.identity.IdentityNames;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.keys.Sealed;
import io.ozone.wire.om.IdentityRow;
import java.util.regex.Pattern;

/** The kinds of identities that have a name, an ARN and tags. */
public enum Kind {
    USER("user", IdentityNames.user(""), "", 64),
    GROUP("group", IdentityNames.group(""), "AGPA", 128),
    ROLE("role", IdentityNames.role(""), "AROA", 64),
    POLICY("policy", IdentityNames.policy(""), "ANPA", 128),
    PROVIDER("OpenID Connect provider", IdentityNames.provider(""), "AOPA", 255);

    private static final Pattern NAME = Pattern.compile("[\\w+=,.@-]+");
    private static final String ID_LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private static final int ID_LENGTH = 16;

    private final String noun;
    private final String prefix;
    private final String idPrefix;
    private final int longestName;

    Kind(String noun, String prefix, String idPrefix, int longestName) {
        this.noun = noun;
        this.prefix = prefix;
        this.idPrefix = idPrefix;
        this.longestName = longestName;
    }

    public String noun() {
        return noun;
    }

    public String row(String name) {
        return prefix + name;
    }

    public String arn(String name) {
        return Arns.PREFIX + row(name);
    }

    /** As policies see it: with the path, and without the account. */
    public String arn(IdentityRow row) {
        return row.getId().startsWith(BuiltInPolicy.ARN_PREFIX) ? row.getId() : arn(Paths.of(row), row.getName());
    }

    public String arn(String path, String name) {
        return arn(path.substring(1) + name);
    }

    /** As IAM returns it. The ARNs of older identities stay as they were, because tools keep them as ids. */
    public String shownArn(IdentityRow row) {
        return row.getPath().isEmpty() ? arn(row) : Arns.withAccount(arn(row));
    }

    /** @throws io.ozone.s3.error.S3Exception NoSuchEntity when the text is no ARN of this kind */
    public String nameIn(String written) {
        String arn = Arns.local(written);
        if (!arn.startsWith(arn(""))) {
            throw S3Error.NO_SUCH_ENTITY.failure("'%s' names no %s; such ARNs begin with %s", arn, noun, arn(""));
        }
        return arn.substring(arn("").length());
    }

    public boolean isName(String name) {
        return name.length() <= longestName
                && (this == PROVIDER || NAME.matcher(name).matches());
    }

    /** @throws io.ozone.s3.error.S3Exception ValidationError */
    public void checkName(String name) {
        if (!isName(name)) {
            throw S3Error.VALIDATION_ERROR.failure(
                    "The name '%s' must have 1 to %d characters: letters, digits and +=,.@_-", name, longestName);
        }
    }

    /** A user's id is its name, as in ACLs and in {@code aws:userid}. */
    String newId(String name) {
        return this == USER ? name : randomId(idPrefix);
    }

    /** An id in AWS' form, such as an access key id. */
    public static String randomId(String prefix) {
        StringBuilder id = new StringBuilder(prefix);
        for (byte random : Sealed.random(ID_LENGTH)) {
            id.append(ID_LETTERS.charAt(random & 31));
        }
        return id.toString();
    }
}
