package io.ozone.om.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.common.identity.IdentityNames;
import io.ozone.om.Commands;
import io.ozone.om.HeldLog;
import io.ozone.om.Replica;
import io.ozone.om.admission.TimeAdmission;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Versions;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RetentionMode;
import io.ozone.wire.om.Versioning;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The leader's steps around a command, when the command is repeated, refused or overtaken. */
class LeaderStepsTest {
    private static final String BOB = IdentityNames.user("bob");

    private final OmCommand.Builder command = OmCommand.newBuilder();
    private boolean repeated;
    private Replica replica;
    private HeldLog log;

    private final Set<String> administrators = new HashSet<>();

    @BeforeEach
    void open(@TempDir Path directory) {
        replica = new Replica(directory);
        log = new HeldLog(replica, Runnable::run) {
            @Override
            public Optional<OmReply> findReply(ByteString clientId, long callId) {
                return repeated ? Optional.of(OmReply.getDefaultInstance()) : Optional.empty();
            }

            @Override
            public Optional<StampLead> stampLead() {
                return Optional.of(new StampLead(2000, 1000));
            }
        };
        issueToken("early");
    }

    @AfterEach
    void close() {
        replica.close();
    }

    @Test
    void aDeletionAlsoCancelsATokenThatOvertakesIt() {
        assertThat(deleteBob().getError()).isEmpty();
        assertThat(replica.rows(OmTables.DELEGATION_TOKENS)).isEmpty();
    }

    @Test
    void aRepeatedDeletionCancelsNothing() {
        repeated = true;
        assertThat(deleteBob().getError()).isEmpty();
        assertThat(replica.rows(OmTables.DELEGATION_TOKENS)).hasSize(2);
    }

    @Test
    void aRefusedDeletionCancelsNothing() {
        command.getChangeIdentitiesBuilder().addReadBuilder().setName(BOB).setRevision(7);
        assertThat(deleteBob().getError()).isEqualTo("ATOMIC_WRITE_CONFLICT");
        assertThat(replica.rows(OmTables.DELEGATION_TOKENS)).hasSize(2);
    }

    @Test
    void aRepeatedCallIsNotRefusedForTheSecretThatItHasSet() {
        command.getSetS3SecretBuilder().setAccessId("robot").setSecret("secret").setKeepFormerMillis(10);
        OmCommand set = command.build();
        replica.must(TimeAdmission.prepare(log, set));
        assertThatThrownBy(() -> TimeAdmission.prepare(log, set)).hasMessageContaining("clock was ahead");
        repeated = true;
        assertThat(TimeAdmission.prepare(log, set)).isEqualTo(set);
    }

    @Test
    void aChangeOfRetentionDoesNotReachAVersionThatBecomesCurrentAfterTheCheck() {
        putRetainedVersion();
        String newer = Versions.id(replica.put("vol", "locked", "key", 1));
        OmCommand admitted = TimeAdmission.prepare(log, retain(RetentionMode.RETENTION_MODE_UNSPECIFIED, 0));
        replica.must(Commands.deleteVersion("vol", "locked", "key", newer));
        replica.apply(admitted);
        assertThat(replica.key("vol", "locked", "key").orElseThrow().getLock().hasRetention())
                .isTrue();
    }

    @Test
    void aChangeOfRetentionIsNotAdmittedBehindADeleteMarker() {
        putRetainedVersion();
        replica.must(Commands.delete("vol", "locked", "key"));
        assertThatThrownBy(() -> TimeAdmission.prepare(log, retain(RetentionMode.RETENTION_MODE_UNSPECIFIED, 0)))
                .hasMessage(Namespace.noKey("vol", "locked", "key").getMessage());
    }

    /** The retention expires between the clock and the stamps. */
    private void putRetainedVersion() {
        replica.volumeAndBucket("vol", "locked");
        replica.must(Commands.versioning("vol", "locked", Versioning.ENABLED));
        replica.must(Commands.configure(
                "vol",
                "locked",
                replica.bucket("vol", "locked").getOwner(),
                Commands.objectLock(RetentionMode.COMPLIANCE, 1).toBuilder()
                        .clearDefaultRetention()
                        .build()));
        replica.put("vol", "locked", "key", 1);
        OmReply reply = replica.applyAt(new Stamp(replica.index() + 1, 1000), retain(RetentionMode.COMPLIANCE, 1500));
        assertThat(reply.getError()).isEmpty();
    }

    private static OmCommand retain(RetentionMode mode, long untilMillis) {
        return Commands.of(Commands.lock("vol", "locked", "key", "", Commands.retained(mode, untilMillis)));
    }

    @Test
    void whoeverManagesIamAtAGatewayEndsNoSignInOfAnAdministrator() {
        administrators.add("bob");
        command.getCallerBuilder().setGateway(true);

        assertThat(deleteBob().getError()).isEmpty();
        assertThat(replica.rows(OmTables.DELEGATION_TOKENS)).contains("late");
    }

    private OmReply deleteBob() {
        command.getChangeIdentitiesBuilder().addRemovedIdentities(BOB);
        return UserRemoval.around(log, command.build(), administrators::contains, Runnable::run, () -> {
                    issueToken("late");
                    return log.submit(command.build());
                })
                .join();
    }

    private void issueToken(String id) {
        OmCommand.Builder create = OmCommand.newBuilder();
        create.getCreateDelegationTokenBuilder().setId(id).setOwner("bob");
        replica.must(create.build());
    }
}
