package io.ozone.om.secret;

import com.google.protobuf.ByteString;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.common.token.SealingKeys;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.om.state.OmTables;
import io.ozone.wire.Caller;
import io.ozone.wire.om.ChangeIdentitiesCommand;
import io.ozone.wire.om.CreateEncryptionKeyCommand;
import io.ozone.wire.om.EncryptionKey;
import io.ozone.wire.om.EncryptionKeyVersion;
import io.ozone.wire.om.FormerSecret;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.Remote;
import io.ozone.wire.om.RemoteOrBuilder;
import io.ozone.wire.om.S3Secret;
import io.ozone.wire.om.SetS3SecretCommand;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Map;
import java.util.TreeMap;

/**
 * In a secure cluster OM's log, rows, checkpoints and dumps have secrets only in encrypted form, and only S3 gateways
 * get them. Otherwise they are stored as they are.
 */
public final class StoredSecrets {
    /** Null when security is off. */
    private final SealingKeys keys;

    private final Clock clock;

    public StoredSecrets(SealingKeys keys, Clock clock) {
        this.keys = keys;
        this.clock = clock;
    }

    /** For a cluster without security. */
    public static StoredSecrets plain(Clock clock) {
        return new StoredSecrets(null, clock);
    }

    /**
     * As {@link #seal(OmCommand)}. Each encryption gives other bytes, so a secret that is set again keeps its stored
     * ones. Otherwise it would pass for a replaced secret, which ends the keys that were created with it.
     */
    public OmCommand seal(OmCommand command, Reader rows) {
        OmCommand sealed = seal(command);
        if (keys == null || !command.hasSetS3Secret()) {
            return sealed;
        }
        SetS3SecretCommand set = command.getSetS3Secret();
        return rows.get(OmTables.S3_SECRETS, set.getAccessId())
                .map(S3Secret::getSealed)
                .filter(stored -> isSecret(set.getAccessId(), stored, set.getSecret()))
                .map(stored -> sealed.toBuilder()
                        .setSetS3Secret(sealed.getSetS3Secret().toBuilder().setSealed(stored))
                        .build())
                .orElse(sealed);
    }

    public boolean isSecret(String accessId, ByteString stored, String candidate) {
        try {
            return !stored.isEmpty() && openSecret(accessId, stored).equals(candidate);
        } catch (OzoneException unreadable) {
            // Setting a new secret is how operators replace one that can't be decrypted.
            return false;
        }
    }

    /** The command as it is stored. */
    public OmCommand seal(OmCommand command) {
        if (keys == null) {
            return command;
        }
        return switch (command.getCommandCase()) {
            case SET_S3_SECRET -> {
                SetS3SecretCommand set = command.getSetS3Secret();
                yield command.toBuilder()
                        .setSetS3Secret(
                                set.toBuilder().clearSecret().setSealed(sealSecret(set.getAccessId(), set.getSecret())))
                        .build();
            }
            case CHANGE_IDENTITIES -> {
                ChangeIdentitiesCommand.Builder change = command.getChangeIdentities().toBuilder();
                if (!change.getAccessId().isEmpty()) {
                    change.setSealed(sealSecret(change.getAccessId(), change.getSecret()));
                }
                yield command.toBuilder()
                        .setChangeIdentities(change.clearSecret())
                        .build();
            }
            case CREATE_ENCRYPTION_KEY -> {
                CreateEncryptionKeyCommand create = command.getCreateEncryptionKey();
                yield command.toBuilder()
                        .setCreateEncryptionKey(create.toBuilder()
                                .clearMaterial()
                                .setSealed(sealMaterial(create.getName(), create.getMaterial())))
                        .build();
            }
            case SET_REMOTE -> {
                OmCommand.Builder sealed = command.toBuilder();
                if (command.getSetRemote().hasRemote()) {
                    Remote.Builder remote = sealed.getSetRemoteBuilder().getRemoteBuilder();
                    remote.setSealed(keys.seal(placeOf(remote), remote.getSecretBytes()))
                            .clearSecret();
                }
                yield sealed.build();
            }
            default -> command;
        };
    }

    /**
     * The answer with its secrets readable.
     *
     * @throws io.ozone.common.error.OzoneException PERMISSION_DENIED when it has any, and the caller is no gateway
     */
    public OmAnswer open(OmAnswer answer, Caller caller) {
        if (answer.hasRemote()) {
            return answer.toBuilder()
                    .setRemote(open(answer.getRemote(), caller))
                    .build();
        }
        if (!answer.hasS3Secret() && !answer.hasEncryptionKey()) {
            return answer;
        }
        if (keys != null && !caller.getGateway()) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    answer.hasS3Secret()
                            ? "The secret of '%s' was shown when it was made, and is for S3 gateways now. 'ozone s3"
                                    + " setsecret --keep-former 1d' makes another, and the one before works for a day"
                            : "The encryption key '%s' is for S3 gateways only",
                    answer.hasS3Secret()
                            ? answer.getS3Secret().getAccessId()
                            : answer.getEncryptionKey().getName());
        }
        OmAnswer.Builder opened = answer.toBuilder();
        if (answer.hasS3Secret()) {
            open(opened.getS3SecretBuilder());
        } else {
            open(opened.getEncryptionKeyBuilder());
        }
        return opened.build();
    }

    /** Replaces an answer with a secret by whether that is the candidate. */
    public OmAnswer compare(OmAnswer answer, String candidate) {
        S3Secret.Builder row = answer.getS3Secret().toBuilder();
        open(row);
        boolean same =
                MessageDigest.isEqual(row.getSecretBytes().toByteArray(), candidate.getBytes(StandardCharsets.UTF_8));
        return OmAnswer.newBuilder().setSameSecret(same).build();
    }

    /** The users of this secret, also as a former one, by access id. Reads all secrets. */
    public Map<String, String> usersWith(String secret, Reader rows) {
        Map<String, String> users = new TreeMap<>();
        try (Cursor<String, S3Secret> all = rows.scan(OmTables.S3_SECRETS, null, null)) {
            while (all.next()) {
                S3Secret.Builder row = all.value().toBuilder();
                try {
                    open(row);
                } catch (OzoneException unreadable) {
                    // Gateways get the same error, so the secret works for nobody.
                    continue;
                }
                if (row.getSecret().equals(secret)
                        || row.getFormer().getSecret().equals(secret)) {
                    users.put(row.getAccessId(), row.getUser());
                }
            }
        }
        return users;
    }

    private Remote open(Remote row, Caller caller) {
        if (keys != null && !caller.getGateway()) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "The secret of the remote '%s' is for S3 gateways only", row.getName());
        }
        return row.getSealed().isEmpty()
                ? row
                : row.toBuilder()
                        .setSecretBytes(known().open(placeOf(row), row.getSealed()))
                        .clearSealed()
                        .build();
    }

    private void open(S3Secret.Builder row) {
        if (row.hasFormer() && row.getFormer().getUntilMillis() <= clock.millis()) {
            row.clearFormer();
        }
        String id = row.getAccessId();
        if (!row.getSealed().isEmpty()) {
            row.setSecret(openSecret(id, row.getSealed())).clearSealed();
        }
        if (!row.getFormer().getSealed().isEmpty()) {
            FormerSecret.Builder former = row.getFormerBuilder();
            former.setSecret(openSecret(id, former.getSealed())).clearSealed();
        }
    }

    private void open(EncryptionKey.Builder row) {
        for (EncryptionKeyVersion.Builder version : row.getVersionsBuilderList()) {
            if (!version.getSealed().isEmpty()) {
                version.setMaterial(known().open(placeOfKey(row.getName()), version.getSealed()))
                        .clearSealed();
            }
        }
    }

    ByteString sealSecret(String accessId, String secret) {
        return keys.seal(placeOfSecret(accessId), ByteString.copyFromUtf8(secret));
    }

    ByteString sealMaterial(String name, ByteString material) {
        return keys.seal(placeOfKey(name), material);
    }

    private String openSecret(String accessId, ByteString sealed) {
        return known().open(placeOfSecret(accessId), sealed).toStringUtf8();
    }

    private SealingKeys known() {
        if (keys == null) {
            throw ErrorCode.CONFIGURATION.failure(
                    "Secrets are stored encrypted, since this cluster was secure: set ozone.security.enabled=true");
        }
        return keys;
    }

    private static String placeOfSecret(String accessId) {
        return "S3 secret of " + accessId;
    }

    private static String placeOf(RemoteOrBuilder remote) {
        return "secret of the remote " + remote.getName() + " at " + remote.getEndpoint();
    }

    private static String placeOfKey(String name) {
        return "encryption key " + name;
    }
}
