package io.ozone.om.command.secret;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.command.identity.SecretUsers;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RevokeS3SecretCommand;

/** Deletes the secret of an access id. */
public final class RevokeS3Secret {
    private RevokeS3Secret() {}

    public static OmReply apply(Tx tx, Stamp stamp, RevokeS3SecretCommand command) {
        if (!SecretUsers.revoke(tx, command.getAccessId())
                && !tx.contains(OmTables.S3_SECRETS, command.getAccessId())) {
            throw new Refusal(
                    ErrorCode.ACCESS_ID_NOT_FOUND, "There is no secret for access id " + command.getAccessId());
        }
        tx.delete(OmTables.S3_SECRETS, command.getAccessId());
        return OmReply.getDefaultInstance();
    }
}
