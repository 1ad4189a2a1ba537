package io.ozone.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.cli.FakeRewriter;
import io.ozone.cli.Shell;
import io.ozone.common.erasure.Schemes;
import io.ozone.wire.om.RewriteStatus;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class RewriterCommandTest {
    @AutoClose
    private final FakeRewriter om = new FakeRewriter();

    private final Shell shell = om.shell;

    @Test
    void theStatusSaysWhatWaitsWhyAndForHowLong() {
        om.status = busy().build();

        assertThat(om.run("admin rewrite status")).as(shell.err()).isZero();
        assertThat(shell.out())
                .containsSubsequence(
                        "is running",
                        "GB in 1,200 keys",
                        "MB/s",
                        "Time left:     1 min 30 s",
                        "Gateways:      2",
                        "Last failure:  Block 7/1: broken",
                        "Converting keys with one replica to RATIS/3",
                        "4 keys in use",
                        "/vol/data to RATIS/3",
                        "last progress 2 min ago",
                        "needs 3 datanodes");
        assertThat(shell.out().lines()).doesNotContain("forged");

        assertThat(om.run("admin rewrite status --json")).isZero();
        assertThat(shell.out()).containsIgnoringWhitespaces("\"secondsLeft\": 90", "\"leftOpen\": 4");
    }

    @Test
    void noTimeLeftIsPromisedBehindAnObstacle() {
        om.status = busy().setObstacle("SCM is repairing containers").build();

        assertThat(om.run("admin rewrite status")).isZero();
        assertThat(shell.out()).contains("SCM is repairing", "Time left:     not known");
    }

    @Test
    void withoutASubcommandTheStatusIsShown() {
        assertThat(om.run("admin rewrite")).as(shell.err()).isZero();
        assertThat(shell.out()).startsWith("Nothing waits");

        assertThat(om.run("admin rewrite --help")).isZero();
        assertThat(shell.out()).contains("Commands:");

        assertThat(om.run("admin rewrite puase")).isEqualTo(2);
        assertThat(shell.err()).contains("'puase' is not a command");
    }

    @Test
    void pauseAndResumeReachOm() {
        assertThat(om.run("admin rewrite --json pause")).isZero();
        assertThat(om.status.getPaused()).isTrue();

        assertThat(om.run("admin rewrite resume")).isZero();
        assertThat(om.status.getPaused()).isFalse();
    }

    /** An OM of an earlier release reports no version. */
    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void anOlderClusterIsToldToUpgrade(int version) {
        om.version = version;

        assertThat(om.run("admin rewrite status")).isNotZero();
        assertThat(shell.err()).contains("needs cluster version 4", "ozone admin upgrade finalize");
    }

    private static RewriteStatus.Builder busy() {
        RewriteStatus.Builder status = RewriteStatus.newBuilder()
                .setRows(1200)
                .setBytes(9L << 30)
                .setBytesPerSecond(100 << 20)
                .setEstimatedMillis(90_000)
                .setWorkers(2)
                .setFailedCopies(1)
                .setLastFailure("Block 7/1: broken\nforged")
                .setTimeMillis(120_000);
        status.addPassesBuilder()
                .setName("#protect")
                .setReplication(Schemes.THREE_COPIES)
                .getLeftBuilder()
                .setOpen(4);
        status.addBacklogsBuilder()
                .setObstacle("RATIS/3 needs 3 datanodes")
                .getBacklogBuilder()
                .setBucket("/vol/data")
                .setReplication(Schemes.THREE_COPIES);
        return status;
    }
}
