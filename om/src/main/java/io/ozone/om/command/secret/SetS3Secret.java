package io.ozone.om.command.secret;

import io.ozone.kv.Tx;
import io.ozone.om.command.identity.SecretUsers;
import io.ozone.om.state.OmTables;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.FormerSecret;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.S3Secret;
import io.ozone.wire.om.SetS3SecretCommand;

/** Creates or replaces the secret of an access id. The one before can stay in use for a time. */
public final class SetS3Secret {
    private SetS3Secret() {}

    public static OmReply apply(Tx tx, Stamp stamp, SetS3SecretCommand command) {
        String accessId = command.getAccessId();
        S3Secret.Builder row = S3Secret.newBuilder()
                .setAccessId(accessId)
                .setSecret(command.getSecret())
                .setSealed(command.getSealed())
                .setUser(SecretUsers.userOf(tx, command));
        if (command.getKeepFormerMillis() > 0) {
            tx.get(OmTables.S3_SECRETS, accessId)
                    .ifPresent(old -> row.setFormer(FormerSecret.newBuilder()
                            .setSecret(old.getSecret())
                            .setSealed(old.getSealed())
                            .setUntilMillis(stamp.timeMillis() + command.getKeepFormerMillis())));
        }
        SecretUsers.set(tx, stamp, row.build(), command.getKeepFormerMillis() > 0);
        tx.put(OmTables.S3_SECRETS, accessId, row.build());
        return OmReply.getDefaultInstance();
    }
}
