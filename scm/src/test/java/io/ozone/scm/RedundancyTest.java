package io.ozone.scm;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.settings.Settings;
import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.scm.ChangePipelinesRequest;
import io.ozone.wire.scm.Harm;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.Redundancy;
import io.ozone.wire.scm.RedundancyRequest;
import io.ozone.wire.scm.StopPermit;
import io.ozone.wire.scm.StopRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What SCM says about datanodes that are to stop, in virtual time. */
class RedundancyTest {
    private static final Duration SHORT = Duration.ofSeconds(10);

    @TempDir
    Path directory;

    private SimulatedScm scm;
    /** The UUIDs of the datanodes with the cluster's only block. */
    private List<String> holders;

    private BlockId written;

    private void start(int datanodes, String scheme) {
        Settings settings =
                Settings.defaults().with(ScmSettings.CONTAINER_SIZE, 1000).with(ScmSettings.CREATE_FACTOR_ONE, false);
        scm = new SimulatedScm(directory.resolve("scm.db"), settings, datanodes, new Random(1));
        scm.live(SHORT);
        BlockLocation block = scm.awaitBlock(Schemes.parse(scheme));
        written = block.getBlock().getId().toBuilder().setLocalId(1).build();
        long container = written.getContainerId();
        assertThat(scm.cluster.write(block.getPipeline(), container, 1, 1000)).isTrue();
        scm.live(SHORT);
        holders = block.getPipeline().getMembersList().stream()
                .map(member -> member.getUuid())
                .toList();
    }

    @AfterEach
    void close() {
        scm.close();
    }

    private Redundancy ask(List<String> away, List<String> leaving) {
        RedundancyRequest request = RedundancyRequest.newBuilder()
                .addAllAway(away)
                .addAllLeaving(leaving)
                .build();
        return SimulatedScm.call(observer -> scm.components().adminService.getRedundancy(request, observer));
    }

    private List<String> harms(List<String> away, List<String> leaving) {
        return ask(away, leaving).getHarmsList().stream().map(Harm::getSubject).toList();
    }

    @Test
    void threeDatanodesCanSpareOneAndNoSecond() {
        start(3, "THREE");

        assertThat(ask(List.of(), List.of()).getSpare()).isEqualTo(1);
        assertThat(ask(List.of(), holders.subList(0, 1)).getSpare()).isZero();
        assertThat(harms(List.of(), holders.subList(0, 1))).isEmpty();
        assertThat(harms(holders.subList(0, 1), holders.subList(1, 2))).containsExactly("pipelines");
        assertThat(harms(holders.subList(0, 2), holders.subList(2, 3))).containsExactly("pipelines", "reads");
    }

    @Test
    void noWaitHelpsASingleReplica() {
        start(3, "ONE");

        assertThat(ask(List.of(), List.of()).getSpare()).isZero();
        assertThat(ask(List.of(), holders).getHarmsList()).singleElement().matches(Harm::getLasting);
    }

    @Test
    void anOutageLastsWhileItsDatanodeIsStale() {
        start(3, "ONE");
        for (int i = 0; i < 3; i++) {
            if (holders.contains(scm.datanode(i).uuid())) {
                scm.datanode(i).alive = false;
            }
        }
        scm.live(Duration.ofMinutes(7));

        assertThat(harms(List.of(), holders)).contains("reads, lasting");
    }

    @Test
    void deletedContainersNeedNoDatanodes() {
        start(5, "rs-3-2");
        assertThat(ask(List.of(), List.of()).getNeededDatanodes()).isEqualTo(5);

        scm.changePipelines(ChangePipelinesRequest.Action.CLOSE);
        scm.live(Duration.ofMinutes(1));
        scm.delete(List.of(written), 1000L);
        scm.live(Duration.ofMinutes(30));

        assertThat(ask(List.of(), List.of()).getNeededDatanodes()).isLessThan(5);
    }

    @Test
    void repairWaitsAfterARestartOnlyForDatanodesThatMayReturn() {
        start(5, "THREE");
        scm.setState(scm.datanode(0), OperationalState.DECOMMISSIONING);
        scm.live(Duration.ofMinutes(10));
        scm.datanode(0).alive = false;
        scm.restart();
        scm.live(SHORT);
        assertThat(scm.repairs().getWaiting()).isFalse();

        scm.datanode(1).alive = false;
        scm.restart();
        scm.live(SHORT);
        assertThat(scm.repairs().getWaiting()).isTrue();
    }

    @Test
    void anErasureCodeNeedsAllItsDatanodesForWritesAtVersionThree() {
        start(5, "rs-3-2");
        scm.log.version = 3;

        assertThat(harms(List.of(), holders.subList(0, 1))).containsExactly("stripes, lasting");
    }

    @Test
    void anErasureCodeFallsBackForWritesAndNeedsOnlyItsDataShardsForReads() {
        start(5, "rs-3-2");

        assertThat(harms(List.of(), holders.subList(0, 1))).isEmpty();
        assertThat(harms(holders.subList(0, 1), holders.subList(1, 2))).doesNotContain("reads");
        assertThat(harms(holders.subList(0, 2), holders.subList(2, 3))).contains("reads");
        assertThat(harms(holders.subList(0, 3), holders.subList(3, 4))).contains("reads");
    }

    @Test
    void aSecondHostWaitsUntilThePermitOfTheFirstExpires() {
        start(3, "THREE");

        assertThat(refusal("a", true)).isEmpty();
        assertThat(refusal("b", false)).isEmpty();
        assertThat(refusal("a", false)).startsWith("b was allowed");
        assertThat(refusal("b", false)).isEmpty();
        scm.live(Duration.ofMinutes(2).plus(SHORT));
        assertThat(refusal("a", false)).isEmpty();
    }

    @Test
    void aCommandGivesBackOnlyItsOwnPermit() {
        start(3, "THREE");
        assertThat(refusal(request("a", "first"))).isEmpty();
        assertThat(refusal(request("a", "second"))).isEmpty();

        refusal(request("a", "second").setRelease(true));
        assertThat(refusal("b", false)).startsWith("a was allowed");

        refusal(request("a", "first").setRelease(true));
        assertThat(refusal("b", false)).isEmpty();
    }

    private StopRequest.Builder request(String host, String id) {
        return StopRequest.newBuilder().setHost(host).setId(id).addDatanodes(holders.get(0));
    }

    private String refusal(String host, boolean dryRun) {
        return refusal(request(host, host).setDryRun(dryRun));
    }

    private String refusal(StopRequest.Builder builder) {
        StopRequest request = builder.build();
        return SimulatedScm.<StopPermit>call(
                        observer -> scm.components().adminService.permitStop(request, observer))
                .getRefusal();
    }
}
