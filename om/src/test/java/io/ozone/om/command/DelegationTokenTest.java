package io.ozone.om.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.error.ErrorCode;
import io.ozone.om.Replica;
import io.ozone.om.state.OmTables;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.CreateDelegationTokenCommand;
import io.ozone.wire.om.DelegationTokenRow;
import io.ozone.wire.om.DeleteDelegationTokensCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RenewDelegationTokenCommand;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DelegationTokenTest {
    private static final long START = 1_000_000;

    @TempDir
    Path directory;

    private Replica om;

    @BeforeEach
    void begin() {
        om = new Replica(directory.resolve("om.db"));
        assertThat(at(
                                START,
                                OmCommand.newBuilder()
                                        .setCreateDelegationToken(CreateDelegationTokenCommand.newBuilder()
                                                .setId("t1")
                                                .setOwner("alice")
                                                .setRenewer("yarn")
                                                .setRenewalMillis(100)
                                                .setLifetimeMillis(250)))
                        .getDelegationToken()
                        .getExpiresMillis())
                .isEqualTo(START + 100);
    }

    @AfterEach
    void close() {
        om.close();
    }

    private OmReply at(long millis, OmCommand.Builder command) {
        return om.applyAt(new Stamp(om.index() + 1, millis), command.build());
    }

    private OmReply renew(long millis) {
        return at(
                millis,
                OmCommand.newBuilder()
                        .setRenewDelegationToken(RenewDelegationTokenCommand.newBuilder()
                                .setId("t1")
                                .setRenewalMillis(100)));
    }

    private void delete(long millis, boolean expired) {
        at(
                millis,
                OmCommand.newBuilder()
                        .setDeleteDelegationTokens(DeleteDelegationTokensCommand.newBuilder()
                                .addIds("t1")
                                .addIds("missing")
                                .setExpired(expired)));
    }

    @Test
    void aTokenIsRenewedUpToItsLongestLife() {
        assertThat(renew(START + 90).getDelegationToken().getExpiresMillis()).isEqualTo(START + 190);
        assertThat(renew(START + 180).getDelegationToken())
                .extracting(DelegationTokenRow::getExpiresMillis, DelegationTokenRow::getOwner)
                .containsExactly(START + 250, "alice");
        assertThat(renew(START + 250).getError()).isEqualTo(ErrorCode.PERMISSION_DENIED.name());
    }

    @Test
    void anExpiredTokenCantBeRenewed() {
        assertThat(renew(START + 100).getError()).isEqualTo(ErrorCode.PERMISSION_DENIED.name());
    }

    @Test
    void theCleanupSparesATokenThatWasRenewedMeanwhile() {
        renew(START + 90);
        delete(START + 100, true);
        assertThat(om.rows(OmTables.DELEGATION_TOKENS)).containsExactly("t1");
        delete(START + 190, true);
        assertThat(om.rows(OmTables.DELEGATION_TOKENS)).isEmpty();
    }

    @Test
    void aCancelledTokenEndsAtOnce() {
        delete(START + 1, false);
        assertThat(renew(START + 2).getError()).isEqualTo(ErrorCode.PERMISSION_DENIED.name());
    }
}
