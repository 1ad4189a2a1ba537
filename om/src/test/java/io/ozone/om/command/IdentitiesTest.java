package io.ozone.om.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.identity.IdentityNames;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Applied;
import io.ozone.kv.Tx;
import io.ozone.om.Replica;
import io.ozone.om.query.OmQueries;
import io.ozone.om.state.OmTables;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Caller;
import io.ozone.wire.om.ChangeIdentitiesCommand;
import io.ozone.wire.om.GetS3SecretQuery;
import io.ozone.wire.om.IamAccessKey;
import io.ozone.wire.om.IamUser;
import io.ozone.wire.om.IdentityRevision;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.NamedIdentity;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.RecordKeyUseCommand;
import io.ozone.wire.om.RevokeS3SecretCommand;
import io.ozone.wire.om.Services;
import io.ozone.wire.om.SetS3SecretCommand;
import io.ozone.wire.raft.SetVersionCommand;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rows of users and access keys, and how the commands on S3 secrets keep them. */
class IdentitiesTest {
    private static final String BOB = IdentityNames.user("bob");
    private static final String KEY_OF_BOB = IdentityNames.key("bob", "bob");

    private Replica om;

    @BeforeEach
    void open(@TempDir Path directory) {
        om = new Replica(directory.resolve("om.db"));
    }

    @AfterEach
    void close() {
        assertThat(om.violations()).isEmpty();
        om.close();
    }

    @Test
    void finalizingTurnsTheSecretsOfEarlierReleasesIntoUsersWithDefaultRights() {
        applyAtOldVersion(secret("bob", ""));
        applyAtOldVersion(secret("job", "bob"));
        applyAtOldVersion(secret(IdentityNames.MARK + "1234", ""));
        assertThat(om.rows(OmTables.IDENTITIES)).isEmpty();

        applyAtOldVersion(OmCommand.newBuilder()
                .setSetVersion(SetVersionCommand.newBuilder().setVersion(ClusterVersion.IDENTITIES))
                .build());

        assertThat(om.rows(OmTables.IDENTITIES)).containsExactly(KEY_OF_BOB, IdentityNames.key("bob", "job"), BOB);
        assertThat(row(BOB).getUser().getDefaultRights()).isTrue();
    }

    @Test
    void aSecretGivesNoDefaultRightsToAnExistingUser() {
        om.must(change(put(BOB, IdentityRow.newBuilder().setName("bob").setUser(IamUser.getDefaultInstance()))));
        om.must(secret("bob", ""));
        assertThat(row(BOB).getUser().getDefaultRights()).isFalse();

        om.must(revocation("bob"));
        assertThat(om.rows(OmTables.IDENTITIES)).containsExactly(BOB);
    }

    @Test
    void aSecretThatIsGivenToAnotherUserLeavesNoRowsOfTheFirst() {
        om.must(secret("job", "bob"));
        om.must(secret("job", "carol"));
        assertThat(om.rows(OmTables.IDENTITIES))
                .containsExactly(IdentityNames.key("carol", "job"), IdentityNames.user("carol"));
    }

    @Test
    void aKeyWithAPolicyIsNotGivenToAnotherUser() {
        om.must(secret("bob", ""));
        changeKey(key -> key.setPolicy("{}"));
        assertThat(om.refused(secret("bob", "carol"))).isEqualTo(ErrorCode.INVALID_ARGUMENT);
    }

    @Test
    void aNewSecretDoesNotActivateItsKey() {
        om.must(secret("bob", ""));
        changeKey(key -> key.setInactive(true));
        om.must(secret("bob", ""));
        assertThat(row(KEY_OF_BOB).getKey().getInactive()).isTrue();
    }

    /** Scripts revoke this secret to lock a user out, and the user may have created further keys. */
    @Test
    void revokingTheSecretWithAUsersNameDeletesTheKeysThatIamCreated() {
        om.must(secret("bob", ""));
        om.must(secret("job", "bob"));
        om.must(change(newKey("AKIA1")));

        om.must(revocation("bob"));
        assertThat(om.rows(OmTables.S3_SECRETS)).containsExactly("job");

        om.must(revocation("job"));
        assertThat(om.rows(OmTables.IDENTITIES)).isEmpty();
    }

    @Test
    void revokingByAUsersNameWorksAfterTheUserHasRotatedThatSecretAway() {
        om.must(secret("bob", ""));
        om.must(change(newKey("AKIA1").addRemovedIdentities(KEY_OF_BOB)));

        om.must(revocation("bob"));
        assertThat(om.rows(OmTables.S3_SECRETS)).isEmpty();
        assertThat(om.refused(revocation("bob"))).isEqualTo(ErrorCode.ACCESS_ID_NOT_FOUND);
    }

    @Test
    void replacingOrRevokingASecretDeletesTheKeysThatWereCreatedWithIt() {
        OmCommand replacement = OmCommand.newBuilder()
                .setSetS3Secret(
                        secret("job", "bob").getSetS3Secret().toBuilder().setSecret("new"))
                .build();
        for (OmCommand end : List.of(replacement, revocation("job"))) {
            om.must(secret("job", "bob"));
            ChangeIdentitiesCommand.Builder child = newKey("AKIA1");
            child.getIdentitiesBuilder(0).getRowBuilder().getKeyBuilder().setOrigin("job");
            om.must(change(child));
            om.must(secret("job", "bob"));
            assertThat(om.rows(OmTables.S3_SECRETS)).contains("AKIA1");

            om.must(end);
            assertThat(om.rows(OmTables.S3_SECRETS)).doesNotContain("AKIA1");
        }
    }

    @Test
    void aNewSecretDeletesTheKeysOfItsPredecessorEvenWhenThatWasDeleted() {
        om.must(secret("bob", ""));
        ChangeIdentitiesCommand.Builder child = newKey("AKIA1").addRemovedIdentities(KEY_OF_BOB);
        child.getIdentitiesBuilder(0).getRowBuilder().getKeyBuilder().setOrigin("bob");
        om.must(change(child));

        om.must(secret("bob", ""));
        assertThat(om.rows(OmTables.S3_SECRETS)).containsExactly("bob");
    }

    @Test
    void untilARestoreIsConfirmedOnlyNativeClientsChangeIdentities() {
        om.must(secret("bob", ""));
        Tx tx = om.store().begin();
        tx.put(OmTables.META, OmTables.RESTORED, 1L);
        om.store().commit(tx, new Applied(1, om.index() + 1));
        OmCommand ofGateway = change(newKey("AKIA1")).toBuilder()
                .setCaller(Caller.newBuilder().setGateway(true))
                .build();

        assertThat(om.applyAt(new Stamp(om.index() + 2, 2_000_000), ofGateway).getError())
                .isEqualTo("READ_ONLY");
        om.must(change(newKey("AKIA1")));
    }

    /** The key would otherwise become a user of its own, with default rights. */
    @Test
    void aKeyOfIamStaysWithItsUserWhenItGetsANewSecret() {
        om.must(secret("bob", ""));
        om.must(change(newKey("AKIA1")));
        om.must(secret("AKIA1", ""));
        assertThat(om.rows(OmTables.IDENTITIES)).containsExactly(IdentityNames.key("bob", "AKIA1"), KEY_OF_BOB, BOB);
        assertThat(om.refused(secret("AKIA1", "carol"))).isEqualTo(ErrorCode.INVALID_ARGUMENT);
    }

    @Test
    void concurrentCreationsDoNotExceedTheLimitOfKeys() {
        om.must(secret("bob", ""));
        for (int i = 1; i < IdentityNames.MAX_KEYS; i++) {
            om.must(change(newKey("AKIA" + i)));
        }
        assertThat(om.refused(change(newKey("AKIA0")))).isEqualTo(ErrorCode.ATOMIC_WRITE_CONFLICT);
    }

    @Test
    void noKeyIsCreatedForAMissingUserOrWithATakenId() {
        assertThat(om.refused(change(newKey("AKIA1")))).isEqualTo(ErrorCode.INVALID_ARGUMENT);
        om.must(secret("bob", ""));
        om.must(secret("carol", ""));
        assertThat(om.refused(change(newKey("carol")))).isEqualTo(ErrorCode.INVALID_ARGUMENT);
    }

    @Test
    void aChangeFailsWhenWhatItHasReadNoLongerHolds() {
        om.must(secret("bob", ""));
        ChangeIdentitiesCommand.Builder deletion = ChangeIdentitiesCommand.newBuilder()
                .addRead(IdentityRevision.newBuilder()
                        .setName(KEY_OF_BOB)
                        .setRevision(row(KEY_OF_BOB).getRevision()))
                .addRemovedIdentities(KEY_OF_BOB)
                .addRemovedIdentities(BOB)
                .addEmptyPrefixes(IdentityNames.key("bob", ""));
        om.must(secret("job", "bob"));
        assertThat(om.refused(change(deletion))).isEqualTo(ErrorCode.ATOMIC_WRITE_CONFLICT);

        om.must(revocation("job"));
        changeKey(key -> key.setInactive(true));
        assertThat(om.refused(change(deletion))).isEqualTo(ErrorCode.ATOMIC_WRITE_CONFLICT);

        deletion.getReadBuilder(0).setRevision(row(KEY_OF_BOB).getRevision());
        om.must(OmCommand.newBuilder()
                .setRecordKeyUse(RecordKeyUseCommand.newBuilder().setAccessId("bob"))
                .build());
        assertThat(row(KEY_OF_BOB).getKey().getLastUsedMillis()).isPositive();
        om.must(change(deletion));
        assertThat(om.rows(OmTables.S3_SECRETS)).isEmpty();
    }

    @Test
    void aGatewayOfAnEarlierReleaseGetsNoSecretWhoseRestrictionsItWouldIgnore() {
        om.must(secret("bob", ""));
        assertThat(askAsGateway(false).getS3Secret().getUser()).isEqualTo("bob");

        changeKey(key -> key.setExpiresMillis(5));
        assertThatThrownBy(() -> askAsGateway(false)).hasMessageContaining("upgrade");
        assertThat(askAsGateway(true).getPrincipal().getKey().getKey().getExpiresMillis())
                .isEqualTo(5);

        changeKey(key -> key.clearExpiresMillis().setPolicy("{}"));
        assertThatThrownBy(() -> askAsGateway(false)).hasMessageContaining("upgrade");

        changeKey(IamAccessKey.Builder::clearPolicy);
        om.must(change(put(BOB, row(BOB).toBuilder().addAttachedPolicies("any"))));
        assertThatThrownBy(() -> askAsGateway(false)).hasMessageContaining("upgrade");
    }

    private OmAnswer askAsGateway(boolean current) {
        OmQuery query = OmQuery.newBuilder()
                .setCaller(Caller.newBuilder().setGateway(true))
                .setGetS3Secret(GetS3SecretQuery.newBuilder().setAccessId("bob").setWithPrincipal(current))
                .build();
        return new OmQueries(10, Services::getDefaultInstance).answer(om.reader(), query);
    }

    private void applyAtOldVersion(OmCommand command) {
        assertThat(om.applyAt(new Stamp(om.index() + 1, 1000, ClusterVersion.FIRST), command)
                        .getError())
                .isEmpty();
    }

    private IdentityRow row(String name) {
        return om.reader().get(OmTables.IDENTITIES, name).orElseThrow();
    }

    private void changeKey(Consumer<IamAccessKey.Builder> how) {
        IdentityRow.Builder key = row(KEY_OF_BOB).toBuilder();
        how.accept(key.getKeyBuilder());
        om.must(change(put(KEY_OF_BOB, key)));
    }

    private static ChangeIdentitiesCommand.Builder newKey(String accessId) {
        IdentityRow.Builder key = IdentityRow.newBuilder()
                .setName(accessId)
                .setId(accessId)
                .setKey(IamAccessKey.newBuilder().setUser("bob"));
        return put(IdentityNames.key("bob", accessId), key)
                .setAccessId(accessId)
                .setSecret("s");
    }

    private static ChangeIdentitiesCommand.Builder put(String name, IdentityRow.Builder row) {
        return ChangeIdentitiesCommand.newBuilder()
                .addIdentities(NamedIdentity.newBuilder().setName(name).setRow(row));
    }

    private static OmCommand change(ChangeIdentitiesCommand.Builder change) {
        return OmCommand.newBuilder().setChangeIdentities(change).build();
    }

    private static OmCommand secret(String accessId, String user) {
        return OmCommand.newBuilder()
                .setSetS3Secret(SetS3SecretCommand.newBuilder()
                        .setAccessId(accessId)
                        .setSecret("s")
                        .setUser(user))
                .build();
    }

    private static OmCommand revocation(String accessId) {
        return OmCommand.newBuilder()
                .setRevokeS3Secret(RevokeS3SecretCommand.newBuilder().setAccessId(accessId))
                .build();
    }
}
