package io.ozone.om.query;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.identity.IdentityNames;
import io.ozone.kv.Reader;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.IamAccessKey;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.PrincipalRows;
import io.ozone.wire.om.S3Secret;

/** The secret of an access id, and for a gateway the rights of its user. */
final class GetS3Secret {
    private GetS3Secret() {}

    static OmAnswer answer(Reader reader, OmQuery query) {
        String accessId = query.getGetS3Secret().getAccessId();
        S3Secret secret = reader.get(OmTables.S3_SECRETS, accessId)
                .orElseThrow(() ->
                        new Refusal(ErrorCode.ACCESS_ID_NOT_FOUND, "There is no secret for access id " + accessId));
        PrincipalRows.Builder rows = GetPrincipal.rows(reader, IdentityNames.user(secret.getUser()));
        reader.get(OmTables.IDENTITIES, IdentityNames.key(secret.getUser(), accessId))
                .ifPresent(rows::setKey);
        OmAnswer.Builder answer = OmAnswer.newBuilder().setS3Secret(secret);
        if (query.getGetS3Secret().getWithPrincipal()) {
            answer.setPrincipal(rows);
        } else if (query.getCaller().getGateway() && isRestricted(rows)) {
            throw new Refusal(
                    ErrorCode.PERMISSION_DENIED,
                    "The access id " + accessId + " has IAM settings, which this gateway would ignore; upgrade it");
        }
        return answer.build();
    }

    private static boolean isRestricted(PrincipalRows.Builder rows) {
        IamAccessKey key = rows.getKey().getKey();
        return key.getInactive()
                || key.getExpiresMillis() != 0
                || !key.getPolicy().isEmpty()
                || (rows.hasPrincipal() && !IdentityNames.isUntouched(rows.getPrincipal()));
    }
}
