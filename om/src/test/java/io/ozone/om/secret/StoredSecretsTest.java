package io.ozone.om.secret;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.common.identity.IdentityNames;
import io.ozone.common.time.Clock;
import io.ozone.common.token.SealingKeys;
import io.ozone.om.Replica;
import io.ozone.om.command.secret.SealSecrets;
import io.ozone.om.query.OmQueries;
import io.ozone.om.state.OmTables;
import io.ozone.wire.Caller;
import io.ozone.wire.om.ChangeIdentitiesCommand;
import io.ozone.wire.om.CreateEncryptionKeyCommand;
import io.ozone.wire.om.GetEncryptionKeyQuery;
import io.ozone.wire.om.GetS3SecretQuery;
import io.ozone.wire.om.IamAccessKey;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.NamedIdentity;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.S3Secret;
import io.ozone.wire.om.SealSecretsCommand;
import io.ozone.wire.om.SealedMaterial;
import io.ozone.wire.om.SealedSecret;
import io.ozone.wire.om.Services;
import io.ozone.wire.om.SetS3SecretCommand;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredSecretsTest {
    private static final ByteString MATERIAL = ByteString.copyFromUtf8("0123456789abcdef0123456789abcdef");
    private static final Caller GATEWAY = Caller.newBuilder().setGateway(true).build();

    /** {@link Replica} counts its own time from here. */
    private static final long START = 1_000_000;

    @TempDir
    Path directory;

    private final SealingKeys keys = new SealingKeys();
    private long now = START;
    private final Clock clock = new Clock() {
        @Override
        public long millis() {
            return now;
        }

        @Override
        public long nanos() {
            return now * 1_000_000;
        }
    };
    private final StoredSecrets secrets = new StoredSecrets(keys, clock);
    private final OmQueries queries = new OmQueries(10, Services::getDefaultInstance);
    private Replica om;

    @BeforeEach
    void begin() {
        keys.replace(new byte[SealingKeys.KEY_BYTES]);
        om = new Replica(directory.resolve("om.db"));
    }

    @AfterEach
    void close() {
        assertThat(om.violations()).isEmpty();
        om.close();
    }

    private static OmCommand set(String secret, long keepFormer) {
        return OmCommand.newBuilder()
                .setSetS3Secret(SetS3SecretCommand.newBuilder()
                        .setAccessId("alice")
                        .setSecret(secret)
                        .setKeepFormerMillis(keepFormer))
                .build();
    }

    private static OmCommand createKey() {
        return OmCommand.newBuilder()
                .setCreateEncryptionKey(
                        CreateEncryptionKeyCommand.newBuilder().setName("k").setMaterial(MATERIAL))
                .build();
    }

    private S3Secret secretFor(Caller caller) {
        OmQuery query = OmQuery.newBuilder()
                .setGetS3Secret(GetS3SecretQuery.newBuilder().setAccessId("alice"))
                .build();
        return secrets.open(queries.answer(om.reader(), query), caller).getS3Secret();
    }

    private ByteString materialFor(Caller caller) {
        OmQuery query = OmQuery.newBuilder()
                .setGetEncryptionKey(GetEncryptionKeyQuery.newBuilder().setName("k"))
                .build();
        return secrets.open(queries.answer(om.reader(), query), caller)
                .getEncryptionKey()
                .getVersions(0)
                .getMaterial();
    }

    private S3Secret stored() {
        return om.reader().get(OmTables.S3_SECRETS, "alice").orElseThrow();
    }

    @Test
    void theSecretOfANewAccessKeyIsStoredEncrypted() {
        om.must(secrets.seal(OmCommand.newBuilder()
                .setSetS3Secret(
                        SetS3SecretCommand.newBuilder().setAccessId("bob").setSecret("first"))
                .build()));
        IdentityRow.Builder key = IdentityRow.newBuilder()
                .setName("alice")
                .setKey(IamAccessKey.newBuilder().setUser("bob"));
        OmCommand sealed = secrets.seal(OmCommand.newBuilder()
                .setChangeIdentities(ChangeIdentitiesCommand.newBuilder()
                        .addIdentities(NamedIdentity.newBuilder()
                                .setName(IdentityNames.key("bob", "alice"))
                                .setRow(key))
                        .setAccessId("alice")
                        .setSecret("s3cr3t"))
                .build());
        om.must(sealed);

        assertThat(sealed.toByteString().toString(ISO_8859_1)).doesNotContain("s3cr3t");
        assertThat(stored().toByteString().toString(ISO_8859_1)).doesNotContain("s3cr3t");
        assertThat(secretFor(GATEWAY).getSecret()).isEqualTo("s3cr3t");
    }

    @Test
    void aSecretThatIsSetAgainKeepsItsEncryptedForm() {
        om.must(secrets.seal(set("first", 0), om.reader()));
        S3Secret first = stored();
        om.must(secrets.seal(set("first", 0), om.reader()));
        assertThat(stored()).isEqualTo(first);

        om.must(secrets.seal(set("second", 0), om.reader()));
        assertThat(secretFor(GATEWAY).getSecret()).isEqualTo("second");
    }

    @Test
    void gatewaysAloneReadWhatIsStoredEncrypted() {
        om.must(secrets.seal(set("s3cr3t-of-alice", 0)));
        om.must(secrets.seal(createKey()));
        assertThat(stored().getSecret()).isEmpty();
        assertThat(om.reader()
                        .get(OmTables.ENCRYPTION_KEYS, "k")
                        .orElseThrow()
                        .toByteString()
                        .toString(StandardCharsets.ISO_8859_1))
                .doesNotContain(MATERIAL.toStringUtf8());

        assertThat(secretFor(GATEWAY).getSecret()).isEqualTo("s3cr3t-of-alice");
        assertThat(materialFor(GATEWAY)).isEqualTo(MATERIAL);
        assertThatThrownBy(() -> secretFor(Caller.getDefaultInstance())).hasMessageContaining("--keep-former");
        assertThatThrownBy(() -> materialFor(Caller.getDefaultInstance())).hasMessageContaining("gateways only");
    }

    @Test
    void theFormerSecretCountsUntilItsTimeIsOver() {
        om.must(secrets.seal(set("first", 0)));
        om.must(secrets.seal(set("second", 5000)));
        assertThat(secretFor(GATEWAY).getSecret()).isEqualTo("second");
        assertThat(secretFor(GATEWAY).getFormer().getSecret()).isEqualTo("first");
        now += 6000;
        assertThat(secretFor(GATEWAY).hasFormer()).isFalse();

        om.must(secrets.seal(set("third", 0)));
        assertThat(stored().hasFormer()).isFalse();
    }

    /** As the leader of a cluster does that has become secure. */
    @Test
    void plainSecretsAreEncryptedUnlessTheyHaveChanged() {
        om.must(set("first", 0));
        om.must(set("second", 5000));
        om.must(createKey());
        SealedSecret.Builder sealed = SealedSecret.newBuilder()
                .setAccessId("alice")
                .setSealed(secrets.sealSecret("alice", "second"))
                .setFormer(secrets.sealSecret("alice", "first"));
        SealedMaterial material = SealedMaterial.newBuilder()
                .setKey("k")
                .setSealed(secrets.sealMaterial("k", MATERIAL))
                .build();

        om.must(seal(sealed.setCheck(SealSecrets.check("another")), material));
        assertThat(stored().getSecret()).isEqualTo("second");
        om.must(seal(sealed.setCheck(SealSecrets.check("second")), material));
        assertThat(stored().getSecret()).isEmpty();
        assertThat(stored().getFormer().getSecret()).isEmpty();
        assertThat(secretFor(GATEWAY).getSecret()).isEqualTo("second");
        assertThat(secretFor(GATEWAY).getFormer().getSecret()).isEqualTo("first");
        assertThat(materialFor(GATEWAY)).isEqualTo(MATERIAL);
    }

    private static OmCommand seal(SealedSecret.Builder secret, SealedMaterial material) {
        return OmCommand.newBuilder()
                .setSealSecrets(
                        SealSecretsCommand.newBuilder().addSecrets(secret).addMaterials(material))
                .build();
    }
}
