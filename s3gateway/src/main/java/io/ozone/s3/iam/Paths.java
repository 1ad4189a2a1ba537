package io.ozone.s3.iam;

import io.ozone.access.policy.Arns;
import io.ozone.s3.error.S3Error;
import io.ozone.wire.om.IdentityRow;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The paths of users, groups, roles and policies. A path is part of the ARN; names are unique across all paths. */
@NullMarked
public final class Paths {
    public static final String ROOT = "/";

    private static final Pattern FORM = Pattern.compile("/|/[!-~]{1,510}/");

    /** An ARN with and without its path. */
    public record Spellings(String whole, String byName) {}

    private Paths() {}

    /** Requests name users, groups and roles without a path, so the stored one counts. */
    public static Spellings spellings(Rows rows, String written) {
        String arn = Arns.local(written);
        for (Kind kind : List.of(Kind.USER, Kind.GROUP, Kind.ROLE, Kind.POLICY)) {
            if (arn.startsWith(kind.arn(""))) {
                // The name of a Kerberos principal can have slashes.
                String name = rows.find(kind, kind.nameIn(arn)).isPresent()
                        ? kind.nameIn(arn)
                        : arn.substring(arn.lastIndexOf('/') + 1);
                return new Spellings(rows.find(kind, name).map(kind::arn).orElse(arn), kind.arn(name));
            }
        }
        return new Spellings(arn, arn);
    }

    public static String of(IdentityRow row) {
        return row.getPath().isEmpty() ? ROOT : row.getPath();
    }

    /** @throws io.ozone.s3.error.S3Exception ValidationError */
    public static String checked(String path) {
        if (!FORM.matcher(path).matches()) {
            throw S3Error.VALIDATION_ERROR.failure(
                    "The path '%s' must begin and end with a slash, and have up to 512 characters of ASCII without"
                            + " spaces",
                    path);
        }
        return path;
    }

    public static IdentityRow set(Rows rows, Kind kind, String name, String path) {
        IdentityRow row = rows.get(kind, name);
        if (of(row).equals(checked(path))) {
            return row;
        }
        rows.requireProvisioning("A path other than /");
        // The name of a Kerberos principal can have a slash.
        if (!path.equals(ROOT) && rows.find(kind, path.substring(1) + name).isPresent()) {
            throw S3Error.ENTITY_ALREADY_EXISTS.failure("Another %s has the ARN %s", kind.noun(), kind.arn(path, name));
        }
        return rows.update(kind, name, changed -> changed.setPath(path));
    }

    /** The ARN of the user or role, as {@code aws:PrincipalArn} has it. */
    public static String principalArn(IdentityRow principal) {
        return (principal.hasRole() ? Kind.ROLE : Kind.USER).arn(principal);
    }
}
