package io.ozone.om.command.token;

import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.DeleteDelegationTokensCommand;
import io.ozone.wire.om.OmReply;

/** Ends delegation tokens that were cancelled or have expired. */
public final class DeleteDelegationTokens {
    private DeleteDelegationTokens() {}

    public static OmReply apply(Tx tx, Stamp stamp, DeleteDelegationTokensCommand command) {
        for (String id : command.getIdsList()) {
            // One that is listed as expired may have been renewed meanwhile.
            boolean ends = tx.get(OmTables.DELEGATION_TOKENS, id)
                    .filter(row -> !command.getExpired() || row.getExpiresMillis() <= stamp.timeMillis())
                    .isPresent();
            if (ends) {
                tx.delete(OmTables.DELEGATION_TOKENS, id);
            }
        }
        return OmReply.getDefaultInstance();
    }
}
