package io.ozone.om.command.secret;

import com.google.protobuf.ByteString;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.S3Secret;
import io.ozone.wire.om.SealSecretsCommand;
import io.ozone.wire.om.SealedMaterial;
import io.ozone.wire.om.SealedSecret;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Replaces secrets that are stored in plain text by their encrypted form. */
public final class SealSecrets {
    private SealSecrets() {}

    /** Tells a secret from the one that has replaced it. */
    public static int check(String secret) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(secret.getBytes(StandardCharsets.UTF_8));
            return ByteBuffer.wrap(hash).getInt();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    public static OmReply apply(Tx tx, Stamp stamp, SealSecretsCommand command) {
        command.getSecretsList().forEach(encrypted -> seal(tx, encrypted));
        command.getMaterialsList().forEach(encrypted -> seal(tx, encrypted));
        return OmReply.getDefaultInstance();
    }

    private static void seal(Tx tx, SealedSecret encrypted) {
        tx.get(OmTables.S3_SECRETS, encrypted.getAccessId())
                .filter(row -> !row.getSecret().isEmpty() && check(row.getSecret()) == encrypted.getCheck())
                .ifPresent(row -> {
                    S3Secret.Builder changed = row.toBuilder().clearSecret().setSealed(encrypted.getSealed());
                    if (row.hasFormer()) {
                        changed.getFormerBuilder().clearSecret().setSealed(encrypted.getFormer());
                    }
                    tx.put(OmTables.S3_SECRETS, encrypted.getAccessId(), changed.build());
                });
    }

    private static void seal(Tx tx, SealedMaterial encrypted) {
        int version = encrypted.getVersion();
        tx.get(OmTables.ENCRYPTION_KEYS, encrypted.getKey())
                .filter(row -> version < row.getVersionsCount()
                        && !row.getVersions(version).getMaterial().isEmpty())
                .ifPresent(row -> tx.put(
                        OmTables.ENCRYPTION_KEYS,
                        encrypted.getKey(),
                        row.toBuilder()
                                .setVersions(
                                        version,
                                        row.getVersions(version).toBuilder()
                                                .setMaterial(ByteString.EMPTY)
                                                .setSealed(encrypted.getSealed()))
                                .build()));
    }
}
