package io.ozone.s3.iam;

import io.ozone.access.BuiltInPolicy;
import io.ozone.common.identity.IdentityNames;
import io.ozone.s3.error.S3Error;
import io.ozone.wire.om.IdentityRow;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The inline and attached policies of a user, group or role. */
public final class Grants {
    private static final int MAX_ATTACHED = 10;

    private Grants() {}

    public static void attach(Rows rows, Kind kind, String name, String policyArn) {
        attach(rows, kind, name, policyArn, "");
    }

    /** @param written the ARN as the caller has written it, with or without the account; empty = as IAM shows it */
    public static void attach(Rows rows, Kind kind, String name, String policyArn, String written) {
        Policies.get(rows, policyArn);
        BuiltInPolicy.withArn(policyArn)
                .filter(BuiltInPolicy::isNewer)
                .ifPresent(policy -> rows.requireProvisioning("The policy " + policyArn));
        changeAttached(rows, kind, name, attached -> {
            if (attached.add(policyArn) && attached.size() > MAX_ATTACHED) {
                throw S3Error.LIMIT_EXCEEDED.failure(
                        "The %s %s has %d attached policies, which is the limit", kind.noun(), name, MAX_ATTACHED);
            }
        });
        rows.put(
                IdentityNames.attachment(policyArn, kind.row(name)),
                IdentityRow.newBuilder()
                        .setName(name)
                        .setDescription(written)
                        .setLink(kind.row(name))
                        .build());
    }

    /** Tools look for the ARN that they have attached, in their own spelling. */
    public static Optional<String> writtenArn(Rows rows, Kind kind, String name, String policyArn) {
        return rows.find(IdentityNames.attachment(policyArn, kind.row(name)))
                .map(IdentityRow::getDescription)
                .filter(written -> !written.isEmpty());
    }

    public static void detach(Rows rows, Kind kind, String name, String policyArn) {
        changeAttached(rows, kind, name, attached -> {
            if (!attached.remove(policyArn)) {
                throw S3Error.NO_SUCH_ENTITY.failure(
                        "The policy %s is not attached to the %s %s.", policyArn, kind.noun(), name);
            }
        });
        rows.remove(IdentityNames.attachment(policyArn, kind.row(name)));
    }

    /** One row for each holder, with the holder's name, and the holder's row as its link. Sorted by link. */
    public static List<IdentityRow> holders(Rows rows, String policyArn) {
        return rows.all(IdentityNames.attachment(policyArn, ""));
    }

    public static void putInline(Rows rows, Kind kind, String name, String policyName, String document) {
        Kind.POLICY.checkName(policyName);
        Policies.check(document);
        Policies.requireReadable(rows, document);
        changeInline(rows, kind, name, inline -> {
            inline.put(policyName, document);
            int bytes = String.join("", inline.values()).getBytes(StandardCharsets.UTF_8).length;
            if (bytes > Policies.MAX_BYTES) {
                throw S3Error.LIMIT_EXCEEDED.failure(
                        "The inline policies of the %s %s would have %d bytes, and may have %d. Use managed policies",
                        kind.noun(), name, bytes, Policies.MAX_BYTES);
            }
        });
    }

    public static String inline(Rows rows, Kind kind, String name, String policyName) {
        String document = Tags.map(rows.get(kind, name).getInlinePoliciesList()).get(policyName);
        if (document == null) {
            throw S3Error.NO_SUCH_ENTITY.failure("The %s %s has no policy named %s.", kind.noun(), name, policyName);
        }
        return document;
    }

    public static void deleteInline(Rows rows, Kind kind, String name, String policyName) {
        inline(rows, kind, name, policyName);
        changeInline(rows, kind, name, inline -> inline.remove(policyName));
    }

    static void requireNone(Kind kind, IdentityRow holder) {
        if (holder.getAttachedPoliciesCount() > 0 || holder.getInlinePoliciesCount() > 0) {
            throw S3Error.DELETE_CONFLICT.failure(
                    "Cannot delete %s %s, must detach and delete its policies first.", kind.noun(), holder.getName());
        }
    }

    private static void changeAttached(Rows rows, Kind kind, String name, Consumer<Set<String>> change) {
        rows.update(kind, name, row -> {
            Set<String> attached = new TreeSet<>(row.getAttachedPoliciesList());
            change.accept(attached);
            row.clearAttachedPolicies().addAllAttachedPolicies(attached);
        });
    }

    private static void changeInline(Rows rows, Kind kind, String name, Consumer<Map<String, String>> change) {
        rows.update(kind, name, row -> {
            Map<String, String> inline = Tags.map(row.getInlinePoliciesList());
            change.accept(inline);
            row.clearInlinePolicies().addAllInlinePolicies(Tags.list(inline));
        });
    }
}
