package io.ozone.scm.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.time.Clock;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.Heartbeat;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.RegisterRequest;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodesTest {
    private long millis = 1000;

    private final Nodes nodes = new Nodes(
            new Clock() {
                @Override
                public long millis() {
                    return millis;
                }

                @Override
                public long nanos() {
                    return millis * 1_000_000;
                }
            },
            Duration.ofMinutes(1),
            Duration.ofMinutes(2),
            Map::of);

    @Test
    void aReplicaHasTheTimeOfTheLastReportThatNamedIt() {
        nodes.register(RegisterRequest.newBuilder()
                .setDatanode(Datanode.newBuilder().setUuid("dn1"))
                .addContainers(report(1))
                .addContainers(report(2))
                .build());
        millis = 2000;
        nodes.heartbeat(Heartbeat.newBuilder()
                .setDatanodeUuid("dn1")
                .addContainers(report(2))
                .build());
        millis = 3000;
        nodes.heartbeat(Heartbeat.newBuilder().setDatanodeUuid("dn1").build());

        assertThat(nodes.reportedMillis("dn1", 1)).isEqualTo(1000);
        assertThat(nodes.reportedMillis("dn1", 2)).isEqualTo(2000);
        assertThat(nodes.reportedMillis("dn1", 3)).isZero();
        assertThat(nodes.reportedMillis("dn2", 1)).isZero();
    }

    /** A heartbeat can arrive after the caller has listed the members without a replica. */
    @Test
    void aMemberThatReportsItsOwnReplicaHasWrittenIt() {
        PipelineWatch watch = new PipelineWatch(nodes, Duration.ZERO, Duration.ZERO);
        nodes.register(RegisterRequest.newBuilder()
                .setDatanode(Datanode.newBuilder().setUuid("dn1"))
                .build());
        nodes.heartbeat(Heartbeat.newBuilder()
                .setDatanodeUuid("dn1")
                .addContainers(report(1))
                .addContainers(ContainerReport.newBuilder().setContainerId(2).setOrigin("dn2"))
                .build());

        assertThat(watch.wroteNothing("ended", 1, "dn1")).isFalse();
        assertThat(watch.wroteNothing("ended", 2, "dn1")).as("a copy").isTrue();
        assertThat(watch.wroteNothing("ended", 3, "dn1")).isTrue();
    }

    /** A call that has timed out can still arrive, after later ones. */
    @Test
    void aLateReportDoesNotBringADeletedReplicaBack() {
        RegisterRequest.Builder registration = RegisterRequest.newBuilder()
                .setDatanode(Datanode.newBuilder().setUuid("dn1"))
                .setProcess(7)
                .setNumber(1)
                .addContainers(report(1));
        Heartbeat empty = Heartbeat.newBuilder().setDatanodeUuid("dn1").build();
        nodes.register(registration.build());
        nodes.heartbeat(empty.toBuilder().setNumber(3).addGoneContainers(1).build());

        nodes.heartbeat(empty.toBuilder().setNumber(2).addContainers(report(1)).build());
        assertThat(nodes.containersOf("dn1")).isEmpty();
        nodes.register(registration.build());
        assertThat(nodes.containersOf("dn1")).isEmpty();

        // A heartbeat without reports may overtake one with them.
        nodes.heartbeat(empty.toBuilder().setNumber(5).build());
        nodes.heartbeat(empty.toBuilder().setNumber(4).addContainers(report(2)).build());
        assertThat(nodes.containersOf("dn1")).containsExactly(2L);

        nodes.register(registration.setProcess(8).build());
        assertThat(nodes.containersOf("dn1")).containsExactly(1L);
    }

    @Test
    void aPauseOfScmItselfMakesNoDatanodeDead() {
        nodes.register(RegisterRequest.newBuilder()
                .setDatanode(Datanode.newBuilder().setUuid("dn1"))
                .build());
        millis += Duration.ofHours(1).toMillis();
        nodes.tick();
        assertThat(nodes.health("dn1")).contains(NodeHealth.HEALTHY);

        for (int second = 0; second < 120; second++) {
            millis += 1000;
            nodes.tick();
        }
        assertThat(nodes.health("dn1")).contains(NodeHealth.DEAD);
    }

    private static ContainerReport report(long id) {
        return ContainerReport.newBuilder().setContainerId(id).build();
    }
}
