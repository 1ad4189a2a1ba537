package io.ozone.om.query;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.identity.IdentityNames;
import io.ozone.kv.Reader;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.GetPrincipalQuery;
import io.ozone.wire.om.IamPolicy;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.PrincipalRows;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A user or role with its groups and policies. The gateway denies everything when one of these is missing. */
@NullMarked
public final class GetPrincipal {
    private GetPrincipal() {}

    static OmAnswer answer(Reader reader, GetPrincipalQuery query) {
        return OmAnswer.newBuilder().setPrincipal(of(reader, query.getName())).build();
    }

    /** @param name of the row */
    public static PrincipalRows of(Reader reader, String name) {
        PrincipalRows.Builder rows = rows(reader, name);
        // A session that a revived trust policy admits would outlast the correction of that policy.
        if (rows.getPrincipal().hasRole() && reader.contains(OmTables.META, OmTables.RESTORED)) {
            throw new Refusal(
                    ErrorCode.READ_ONLY,
                    "OM was restored from a backup, and no role works until 'ozone admin restore confirm'");
        }
        return rows.build();
    }

    static PrincipalRows.Builder rows(Reader reader, String name) {
        PrincipalRows.Builder rows = PrincipalRows.newBuilder();
        reader.get(OmTables.IDENTITIES, name).ifPresent(rows::setPrincipal);
        for (String group : rows.getPrincipal().getUser().getGroupsList()) {
            reader.get(OmTables.IDENTITIES, IdentityNames.group(group)).ifPresent(rows::addGroups);
        }
        Stream.concat(Stream.of(rows.getPrincipal()), rows.getGroupsList().stream())
                .flatMap(holder -> holder.getAttachedPoliciesList().stream())
                .filter(arn -> arn.startsWith(IdentityNames.POLICY_ARN))
                .distinct()
                .map(arn -> IdentityNames.policy(arn.substring(IdentityNames.POLICY_ARN.length())))
                .flatMap(policy -> reader.get(OmTables.IDENTITIES, policy).stream())
                .forEach(policy -> rows.addPolicies(inForce(policy)));
        return rows;
    }

    private static IdentityRow inForce(IdentityRow row) {
        IamPolicy policy = row.getPolicy();
        return row.toBuilder()
                .setPolicy(policy.toBuilder()
                        .clearVersions()
                        .addAllVersions(policy.getVersionsList().stream()
                                .filter(version -> version.getNumber() == policy.getDefaultVersion())
                                .toList()))
                .build();
    }
}
