package io.ozone.cli.sh.bucket;

import static io.ozone.wire.om.OmCommand.CommandCase.REWRITE_BUCKET;
import static io.ozone.wire.om.OmCommand.CommandCase.SET_BUCKET_PROPERTY;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.cli.FakeRewriter;
import io.ozone.cli.Shell;
import io.ozone.cli.sh.transfer.Progress;
import io.ozone.common.erasure.Schemes;
import io.ozone.wire.om.BucketRewrite;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.RewritePlan;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class RewriteBucketTest {
    @AutoClose
    private final FakeRewriter om = new FakeRewriter();

    private final Shell shell = om.shell;

    /** The second start includes the keys that were begun before the bucket had the new replication. */
    @Test
    void aNamedReplicationIsAlsoSetForNewKeysAndWarnsWhenItSurvivesLess() {
        assertThat(rewrite(" -r rs-2-1")).as(shell.err()).isZero();

        assertThat(om.accepted)
                .map(OmCommand::getCommandCase)
                .containsExactly(REWRITE_BUCKET, SET_BUCKET_PROPERTY, REWRITE_BUCKET);
        assertThat(shell.err()).contains("survives the loss of only 1 datanode; RATIS/3 survives the loss of 2");

        assertThat(rewrite(" -r rs-4-2")).isZero();
        assertThat(shell.err()).isEmpty();
    }

    /** OM does not know the settings of the client. */
    @Test
    void withoutAReplicationTheBucketStaysAsItIsAndOmChoosesTheTarget() {
        assertThat(rewrite(" -D ozone.replication=1")).as(shell.err()).isZero();

        assertThat(om.accepted).hasSize(1);
        assertThat(om.accepted.getFirst().getRewriteBucket().hasReplication()).isFalse();
        assertThat(shell.out()).contains("to RATIS/3");
    }

    @Test
    void aRefusedConversionChangesNothing() {
        om.refused = REWRITE_BUCKET;

        assertThat(rewrite(" -r rs-6-3")).isNotZero();
        assertThat(om.accepted).isEmpty();
    }

    @Test
    void aRefusedPropertySaysThatTheConversionRuns() {
        om.refused = SET_BUCKET_PROPERTY;

        assertThat(rewrite(" -r rs-6-3")).isNotZero();
        assertThat(shell.err()).contains("has started", "set-replication-config vol/data -r EC/rs-6-3-1024k");
    }

    @Test
    void aDryRunShowsTheSavingAndChangesNothing() {
        om.plan = RewritePlan.newBuilder()
                .setReplication(Schemes.parse("rs-2-1"))
                .setRows(2)
                .setBytes(100)
                .setStoredBefore(300)
                .setStoredAfter(150)
                .setUsageChange(-75)
                .build();

        assertThat(rewrite(" -r rs-2-1 --dry-run")).as(shell.err()).isZero();
        assertThat(shell.out()).contains("100 B in 2 keys", "300 B now, 150 B afterwards", "150 B (50 %)", "75 B less");
        assertThat(shell.err()).contains("only 1 datanode");

        assertThat(rewrite(" --dry-run --json")).isZero();
        assertThat(shell.out()).containsIgnoringWhitespaces("\"savedBytes\": 150", "\"quotaUsageChange\": -75");
        assertThat(om.accepted).isEmpty();
    }

    @Test
    void waitingOutlastsThePassAndTheBacklogAndGivesEachReasonOnce() {
        BucketRewrite.Builder left = BucketRewrite.newBuilder();
        left.getPassBuilder().getLeftBuilder().setOpen(1).setOverQuota(2);
        om.bucketStatuses.addAll(List.of(left.build(), left.build(), waiting(10)));

        assertThat(rewrite(" --status --wait --json")).as(shell.err()).isZero();

        assertThat(shell.err()).containsOnlyOnce("1 key in use").containsOnlyOnce("2 keys that would exceed");
        assertThat(shell.out()).containsIgnoringWhitespaces("\"complete\": true");
        assertThat(om.accepted).isEmpty();
    }

    @Test
    void aBacklogThatStandsStillPointsToTheStatusOfTheRewriter() {
        List<String> notes = new ArrayList<>();
        ConversionWait wait = new ConversionWait(Progress.SILENT, notes::add);
        for (int poll = 0; poll < 100; poll++) {
            wait.show(waiting(1000 - poll));
        }
        assertThat(notes).isEmpty();

        for (int poll = 0; poll < 100; poll++) {
            wait.show(waiting(10));
        }
        assertThat(notes).singleElement().asString().contains("ozone admin rewrite status");
    }

    @Test
    void aCancellationSaysWhatIsStillRewritten() {
        om.bucketStatuses.addAll(List.of(waiting(10), waiting(10)));

        assertThat(rewrite(" --cancel")).isZero();

        assertThat(om.accepted.getFirst().getRewriteBucket().getCancel()).isTrue();
        assertThat(shell.out()).contains("Still to rewrite in /vol/data to RATIS/3: 10 B in 1 key");
    }

    @ParameterizedTest
    @ValueSource(strings = {" --dry-run --cancel", " --dry-run --wait", " --status -r 3", " --cancel -r 3"})
    void contradictingOptionsAreRefused(String options) {
        assertThat(rewrite(options)).isEqualTo(2);
        assertThat(om.accepted).isEmpty();
    }

    private static BucketRewrite waiting(long bytes) {
        BucketRewrite.Builder status = BucketRewrite.newBuilder();
        status.addBacklogsBuilder()
                .setBucket("/vol/data")
                .setReplication(Schemes.THREE_COPIES)
                .setRows(1)
                .setBytes(bytes);
        return status.build();
    }

    private int rewrite(String options) {
        return om.run("sh bucket rewrite vol/data" + options);
    }
}
