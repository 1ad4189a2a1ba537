package io.ozone.om.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.common.identity.IdentityNames;
import io.ozone.om.HeldLog;
import io.ozone.om.Replica;
import io.ozone.om.state.OmTables;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import java.nio.file.Path;
import java.util.Optional;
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

    private OmReply deleteBob() {
        command.getChangeIdentitiesBuilder().addRemovedIdentities(BOB);
        return UserRemoval.around(log, command.build(), Runnable::run, () -> {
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
