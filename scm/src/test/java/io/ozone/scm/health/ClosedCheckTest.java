package io.ozone.scm.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.erasure.Schemes;
import io.ozone.scm.topology.Placement;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClosedCheckTest {
    private final Random random = new Random(1);
    private boolean spread;
    private final Placement placement = new Placement() {
        @Override
        public List<Datanode> choose(
                int count, Collection<Datanode> existing, Collection<String> excluded, long bytes) {
            return List.of();
        }

        @Override
        public long crowding(Collection<Datanode> copies, int factor) {
            return spread ? 0 : 1;
        }

        @Override
        public String explain(Collection<Datanode> copies, int factor) {
            return "one rack";
        }

        @Override
        public boolean isSettled(List<Datanode> datanodes) {
            return true;
        }
    };
    private final ClosedCheck check = new ClosedCheck(placement, 2);

    @Test
    void whatIsHealthyAtFirstSightIsHealthyAtTheSecond() {
        int plain = 0;
        for (int i = 0; i < 200_000; i++) {
            spread = usually();
            ContainerRow row = ContainerRow.newBuilder()
                    .setId(1)
                    .setState(ContainerState.CONTAINER_CLOSED)
                    .setReplication(Replication.newBuilder().setFactor(usually() ? 3 : 1))
                    .setBcsid(usually() ? 1 : 2)
                    .setDeletedTransaction(usually() ? 1 : 2)
                    .setKeyCount(1)
                    .build();
            List<Replica> replicas = new ArrayList<>();
            for (int node = usually() ? 3 : random.nextInt(5); node > 0; node--) {
                replicas.add(replica(node));
            }
            if (check.isPlain(row, replicas)) {
                plain++;
                assertThat(check.checkAll(row, replicas).isHealthy())
                        .as("%s with %s", row, replicas)
                        .isTrue();
            }
        }
        assertThat(plain).isGreaterThan(1_000);
    }

    private Replica replica(int node) {
        ContainerReport report = ContainerReport.newBuilder()
                .setContainerId(1)
                .setState(usually() ? ContainerState.CONTAINER_CLOSED : ContainerState.CONTAINER_UNHEALTHY)
                .setBcsid(usually() ? 2 : random.nextInt(4))
                .setDeletedTransaction(usually() ? 2 : random.nextInt(4))
                .setKeyCount(usually() ? 1 : 0)
                .build();
        return new Replica(
                Datanode.newBuilder().setUuid("dn" + node).build(),
                report,
                usually() ? NodeHealth.HEALTHY : NodeHealth.DEAD,
                usually() ? OperationalState.IN_SERVICE : OperationalState.IN_MAINTENANCE);
    }

    private boolean usually() {
        return random.nextInt(20) > 0;
    }

    /** The row of an adopted container has the BCSID 1, so only the other replicas show what a replica lacks. */
    @ParameterizedTest
    @CsvSource({"40, 31, true", "40, 30, true", "32, 31, false", "40, 23, false"})
    void aDeletionUnderWayDoesNotHideMissingBlocks(long bcsid, long blocks, boolean healthy) {
        spread = true;
        ContainerRow row = ContainerRow.newBuilder()
                .setId(1)
                .setState(ContainerState.CONTAINER_CLOSED)
                .setBcsid(1)
                .setReplication(Schemes.THREE_COPIES)
                .build();
        List<Replica> replicas = List.of(copy(1, 40, 30, 8), copy(2, 40, 30, 8), copy(3, bcsid, blocks, 7));

        assertThat(check.check(row, replicas).isHealthy()).isEqualTo(healthy);
    }

    private static Replica copy(int node, long bcsid, long blocks, long deletedTransaction) {
        Replica plain = shard(node, 0, false, blocks, List.of());
        ContainerReport report = plain.report().toBuilder()
                .setBcsid(bcsid)
                .setDeletedTransaction(deletedTransaction)
                .setDataChecksum(blocks)
                .build();
        return new Replica(plain.datanode(), report, plain.health(), plain.service());
    }

    private static Replica shard(int node, int index, boolean failed, long blocks, List<Long> lost) {
        return new Replica(
                Datanode.newBuilder()
                        .setUuid("dn" + node)
                        .setMergesReplicas(true)
                        .build(),
                ContainerReport.newBuilder()
                        .setContainerId(1)
                        .setReplicaIndex(index)
                        .setBcsid(1)
                        .setState(failed ? ContainerState.CONTAINER_UNHEALTHY : ContainerState.CONTAINER_CLOSED)
                        .setDiskFailed(failed)
                        .setKeyCount(blocks)
                        .addAllLostBlocks(lost)
                        .build(),
                NodeHealth.HEALTHY,
                OperationalState.IN_SERVICE);
    }

    @Test
    void shardsWhoseBlocksAreAllLostDoNotProveThatAContainerIsEmpty() {
        ContainerRow row = ContainerRow.newBuilder()
                .setId(1)
                .setState(ContainerState.CONTAINER_CLOSED)
                .setBcsid(1)
                .setKeyCount(2)
                .setReplication(Schemes.parse("rs-3-2"))
                .build();
        List<Replica> all = new ArrayList<>();

        for (int i = 1; i <= 5; i++) {
            all.add(shard(i, i, true, 2, List.of()));
        }
        for (int i = 1; i <= 3; i++) {
            all.add(shard(5 + i, i, false, 0, List.of(1L, 2L)));
        }
        assertThat(new StripedCheck(row, all, placement).verdict().health())
                .isEqualTo(ContainerHealth.CONTAINER_UNHEALTHY);
    }
}
