package io.ozone.om.command.token;

import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.CreateDelegationTokenCommand;
import io.ozone.wire.om.DelegationTokenRow;
import io.ozone.wire.om.OmReply;

/** Makes a delegation token valid. The reply has no secret, because replies are stored; the leader signs the token. */
public final class CreateDelegationToken {
    private CreateDelegationToken() {}

    public static OmReply apply(Tx tx, Stamp stamp, CreateDelegationTokenCommand command) {
        long now = stamp.timeMillis();
        DelegationTokenRow row = DelegationTokenRow.newBuilder()
                .setOwner(command.getOwner())
                .setRealUser(command.getRealUser())
                .setRenewer(command.getRenewer())
                .setIssuedMillis(now)
                .setExpiresMillis(now + Math.min(command.getRenewalMillis(), command.getLifetimeMillis()))
                .setMaxMillis(now + command.getLifetimeMillis())
                .build();
        tx.put(OmTables.DELEGATION_TOKENS, command.getId(), row);
        return OmReply.newBuilder().setDelegationToken(row).build();
    }
}
