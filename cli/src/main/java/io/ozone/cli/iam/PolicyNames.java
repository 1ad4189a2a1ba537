package io.ozone.cli.iam;

import io.ozone.access.BuiltInPolicy;
import io.ozone.common.error.ErrorCode;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Policies;
import io.ozone.s3.iam.Rows;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.IdentityRow;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Policies by their names instead of their ARNs. */
public final class PolicyNames {
    private PolicyNames() {}

    /** The IAM API lets a stored policy have the name of a built-in one. Guessing could then grant too much. */
    public static String arn(Rows rows, String nameOrArn) {
        if (nameOrArn.startsWith("arn:")) {
            return Policies.resolve(rows, nameOrArn);
        }
        String stored = Kind.POLICY.arn(nameOrArn);
        Optional<String> builtIn = BuiltInPolicy.named(nameOrArn).map(BuiltInPolicy::arn);
        boolean isStored = rows.find(Kind.POLICY, nameOrArn).isPresent();
        if (isStored && builtIn.isPresent()) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "Two policies have the name %s; write %s or %s", nameOrArn, builtIn.get(), stored);
        }
        if (!isStored && builtIn.isEmpty()) {
            throw ErrorCode.IDENTITY_NOT_FOUND.failure(
                    "There is no policy %s; 'ozone iam policy list' shows the names", nameOrArn);
        }
        return builtIn.orElse(stored);
    }

    /** The names of the attached policies, and then of the inline ones. */
    static List<String> all(IdentityRow holder) {
        return Stream.concat(
                        holder.getAttachedPoliciesList().stream().map(PolicyNames::shortName), inline(holder).stream())
                .toList();
    }

    public static String shortName(String arn) {
        String name = arn.substring(arn.lastIndexOf('/') + 1);
        return BuiltInPolicy.withArn(arn).isEmpty() && BuiltInPolicy.named(name).isPresent() ? arn : name;
    }

    static List<String> inline(IdentityRow holder) {
        return holder.getInlinePoliciesList().stream().map(KeyValue::getKey).toList();
    }

    /** Detaches and deletes all policies of a user, group or role. */
    public static void removeAll(Rows rows, Kind kind, String name) {
        IdentityRow holder = rows.get(kind, name);
        holder.getAttachedPoliciesList().forEach(arn -> Grants.detach(rows, kind, name, arn));
        inline(holder).forEach(policy -> Grants.deleteInline(rows, kind, name, policy));
    }
}
