package io.ozone.om.command.mirror;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.ReadThrough;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.ClaimKeyCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.PurgeSettledKeysCommand;
import io.ozone.wire.om.SettledKey;
import java.util.Optional;

/**
 * Lets one gateway at a time copy a key of a bucket that reads through. Two could store its versions in the wrong
 * order. A settled key never gets a claim, so no copy follows a client's write.
 */
public final class KeyClaims {
    private KeyClaims() {}

    public static OmReply apply(Tx tx, Stamp stamp, ClaimKeyCommand command) {
        String bucketRow = Rows.bucket(command.getVolume(), command.getBucket());
        Bucket bucket = ReadThrough.find(tx, bucketRow)
                .filter(found -> found.getReadThrough() == command.getReadThrough())
                .orElseThrow(() -> notClaimed(command.getKey()));
        String row = ReadThrough.row(bucket, command.getKey());
        if (command.getStep() == ClaimKeyCommand.Step.TAKE) {
            ReadThrough.requireTrustedSource(tx, bucket);
            if (!command.getKey().equals(ReadThrough.SETTINGS)) {
                ReadThrough.requireSettled(tx, bucket, ReadThrough.SETTINGS);
            }
            Optional<SettledKey> held = tx.get(OmTables.SETTLED_KEYS, row);
            if (held.isPresent() && (held.get().getClaim() == 0 || held.get().getUpdateId() != command.getReplaces())) {
                throw notClaimed(command.getKey());
            }
        } else {
            require(tx, bucketRow, command.getKey(), command.getClaim());
        }
        switch (command.getStep()) {
            case TAKE, RENEW ->
                tx.put(
                        OmTables.SETTLED_KEYS,
                        row,
                        SettledKey.newBuilder()
                                .setClaim(command.getClaim())
                                .setUpdateId(stamp.index())
                                .build());
            case SETTLE -> settle(tx, bucket, command.getKey());
            default -> tx.delete(OmTables.SETTLED_KEYS, row);
        }
        return OmReply.getDefaultInstance();
    }

    public static OmReply purge(Tx tx, Stamp stamp, PurgeSettledKeysCommand command) {
        command.getRowsList().stream()
                .filter(row -> ReadThrough.liveScopeOf(tx, row).isEmpty())
                .forEach(row -> tx.delete(OmTables.SETTLED_KEYS, row));
        return OmReply.getDefaultInstance();
    }

    /** Also ends the key's claim. */
    static void settle(Tx tx, Bucket bucket, String key) {
        tx.put(OmTables.SETTLED_KEYS, ReadThrough.row(bucket, key), SettledKey.getDefaultInstance());
    }

    static void require(Reader rows, String bucketRow, String key, long claim) {
        if (ReadThrough.find(rows, bucketRow)
                .flatMap(bucket -> rows.get(OmTables.SETTLED_KEYS, ReadThrough.row(bucket, key)))
                .filter(held -> claim != 0 && held.getClaim() == claim)
                .isEmpty()) {
            throw notClaimed(key);
        }
    }

    private static Refusal notClaimed(String key) {
        return new Refusal(ErrorCode.SESSION_NOT_FOUND, "This gateway has no claim of the key " + key);
    }
}
