package io.ozone.om.command.token;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.DelegationTokenRow;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RenewDelegationTokenCommand;

/** Lets a delegation token that is still valid be used for longer. */
public final class RenewDelegationToken {
    private RenewDelegationToken() {}

    public static OmReply apply(Tx tx, Stamp stamp, RenewDelegationTokenCommand command) {
        DelegationTokenRow row = tx.get(OmTables.DELEGATION_TOKENS, command.getId())
                .filter(valid -> stamp.timeMillis() < valid.getExpiresMillis())
                .orElseThrow(() -> new Refusal(
                        ErrorCode.PERMISSION_DENIED,
                        "Delegation token " + command.getId() + " has expired or was cancelled: get a new one"));
        DelegationTokenRow renewed = row.toBuilder()
                .setExpiresMillis(Math.min(stamp.timeMillis() + command.getRenewalMillis(), row.getMaxMillis()))
                .build();
        tx.put(OmTables.DELEGATION_TOKENS, command.getId(), renewed);
        return OmReply.newBuilder().setDelegationToken(renewed).build();
    }
}
