package io.ozone.om.command.secret;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.CreateEncryptionKeyCommand;
import io.ozone.wire.om.EncryptionKey;
import io.ozone.wire.om.EncryptionKeyVersion;
import io.ozone.wire.om.OmReply;

/**
 * Creates an encryption key unless one of its name exists, or adds a new version to it. Versions are never deleted,
 * because objects encrypted with them would become unreadable.
 *
 * <p>The reply does not include the key, because replies are stored.
 */
public final class CreateEncryptionKey {
    /** Enough for one rotation a day for nearly three years; the row stays below 100 KB. */
    static final int MAX_VERSIONS = 1000;

    private CreateEncryptionKey() {}

    public static OmReply apply(Tx tx, Stamp stamp, CreateEncryptionKeyCommand command) {
        EncryptionKey old = tx.get(OmTables.ENCRYPTION_KEYS, command.getName())
                .orElse(EncryptionKey.newBuilder().setName(command.getName()).build());
        if (old.getVersionsCount() > 0 && !command.getRotate()) {
            return OmReply.getDefaultInstance();
        }
        if (old.getVersionsCount() == MAX_VERSIONS) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "Encryption key '" + command.getName() + "' has " + MAX_VERSIONS
                            + " versions, and can't have more");
        }
        tx.put(
                OmTables.ENCRYPTION_KEYS,
                command.getName(),
                old.toBuilder()
                        .addVersions(EncryptionKeyVersion.newBuilder()
                                .setMaterial(command.getMaterial())
                                .setSealed(command.getSealed())
                                .setCreatedMillis(stamp.timeMillis()))
                        .build());
        return OmReply.getDefaultInstance();
    }
}
