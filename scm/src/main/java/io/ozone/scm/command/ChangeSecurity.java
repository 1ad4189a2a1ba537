package io.ozone.scm.command;

import io.ozone.kv.Tx;
import io.ozone.raft.state.Stamp;
import io.ozone.scm.state.ScmTables;
import io.ozone.wire.scm.ChangeSecurityCommand;
import io.ozone.wire.scm.ScmReply;
import io.ozone.wire.security.SecretKey;

/** Stores and removes certificates and secret keys. */
public final class ChangeSecurity {
    /** Id of the key that encrypts stored secrets. */
    public static final long SEALING_KEY = 0;

    private ChangeSecurity() {}

    static ScmReply apply(Tx tx, Stamp stamp, ChangeSecurityCommand command) {
        command.getCertificatesList().forEach(row -> tx.put(ScmTables.CERTIFICATES, row.getSerial(), row));
        command.getRemovedCertificatesList().forEach(serial -> tx.delete(ScmTables.CERTIFICATES, serial));
        for (SecretKey key : command.getKeysList()) {
            // What the first key for stored secrets has encrypted must stay readable.
            if (key.getId() != SEALING_KEY || !tx.contains(ScmTables.SECRET_KEYS, SEALING_KEY)) {
                tx.put(ScmTables.SECRET_KEYS, key.getId(), key);
            }
        }
        command.getRemovedKeysList().forEach(id -> tx.delete(ScmTables.SECRET_KEYS, id));
        return ScmStateMachine.DONE;
    }
}
