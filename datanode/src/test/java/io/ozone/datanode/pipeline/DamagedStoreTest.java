package io.ozone.datanode.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.datanode.container.BlockChanges;
import io.ozone.datanode.container.DamagedRows;
import io.ozone.datanode.container.Provenance;
import io.ozone.datanode.container.ReplicaState;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.VolumeTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of a log when the store of a disk has damaged rows or refuses writes. */
@Tag("slow")
class DamagedStoreTest extends OneMemberPipeline {
    @Test
    void aReplicaWithADamagedRowWaitsWithItsLogAndHoldsUpNoOther() throws IOException {
        DamagedRows.put(container().volume(), VolumeTables.BLOCKS, 2, SMALL);
        assertThatThrownBy(
                        () -> write(block(SMALL).toBuilder().setContainerId(2).build(), SMALL))
                .isNotNull();

        pipelines.remove(id);

        assertThat(container().state()).isEqualTo(ReplicaState.QUASI_CLOSED);
        assertThat(containers.get(2).state().isOffline()).isTrue();
        assertThat(logNames()).containsExactly("waiting-" + id);
    }

    @Test
    void aDamagedRowOfAnUncommittedBlockStopsNeitherTheRemovalNorTheStart() throws IOException {
        write(block(7), 0, SMALL, false);
        DamagedRows.put(container().volume(), VolumeTables.BLOCKS, 1, 7);
        container().volume().store().flush();

        pipelines.remove(id);
        kill();
        start("a");

        assertThat(container().state()).isEqualTo(ReplicaState.QUASI_CLOSED);
        assertThat(container().provenance().incomplete()).isFalse();
        assertThat(logNames()).isEmpty();
    }

    @Test
    void aDamagedAppliedIndexFailsItsDiskAndNotTheStart() throws IOException {
        DamagedRows.put(container().volume(), VolumeTables.APPLIED, id);
        container().volume().store().flush();
        kill();

        start("a", "b");
        pipelines.remove(id);

        assertThat(container().volume().isFailed()).isTrue();
        assertThat(volumes.working()).hasSize(1);
        assertThat(logNames()).containsExactly("waiting-" + id);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStoreThatRefusesWritesAtTheStartFailsItsDiskAndCostsNoBlock(boolean otherDisk) throws IOException {
        String[] disks = otherDisk ? new String[] {"a", "b"} : new String[] {"a"};
        kill();
        Files.move(
                directory.resolve("raft").resolve(id), directory.resolve("raft").resolve("waiting-" + id));
        load(disks);
        Volume volume = container().volume();
        Files.createDirectory(volume.deletedContainers().resolve("9-1"));
        DamagedRows.refuseWrites(volume);

        containers.purge();
        startRaft();

        assertThat(volume.isFailed()).isTrue();
        assertThat(logNames()).containsExactly("waiting-" + id);
        kill();
        start(disks);
        assertFinishedWithAllBlocks();
    }

    @Test
    void aClosedReplicaWhoseRowCannotBeReadKeepsItsLog() throws IOException {
        container().change(ReplicaState.Event.QUASI_CLOSE, Provenance.WITHOUT_LOG);
        DamagedRows.put(container().volume(), VolumeTables.BLOCKS, 1, SMALL);
        container().volume().store().flush();
        kill();
        Files.move(
                directory.resolve("raft").resolve(id), directory.resolve("raft").resolve("waiting-" + id));

        start("a");

        assertThat(logNames()).containsExactly("damaged-" + id);
        assertThat(volumes.working()).hasSize(1);
    }

    @Test
    void aReplicaThatLacksBlocksKeepsItsLogWhileItsDiskIsOutOfUse() throws IOException {
        container().damage("a test has damaged it");
        kill();
        load("a", "b");
        container().volume().fail("a test has failed it");
        startRaft();
        await().until(() -> pipelines.leads(id));

        pipelines.snapshot(id);
        pipelines.remove(id);

        assertThat(logNames()).containsExactly("waiting-" + id);
    }

    @Test
    void aDamagedReplicaWhoseDiskFailsBeforeTheSnapshotKeepsItsLog() throws IOException {
        container().damage("a test has damaged it");
        container().volume().fail("a test has failed it");

        pipelines.snapshot(id);
        pipelines.remove(id);

        assertThat(logNames()).containsExactly("waiting-" + id);
    }

    @Test
    void aDescriptorThatCannotBeReplacedDoesNotStopTheStart() throws IOException {
        kill();
        Files.move(
                directory.resolve("raft").resolve(id), directory.resolve("raft").resolve("waiting-" + id));
        Path obstacle = Files.createDirectories(
                dataFile.resolveSibling("1.container.tmp").resolve("file"));

        start("a");

        assertThat(container().state().isOffline()).isTrue();
        kill();
        Files.delete(obstacle);
        start("a");
        assertFinishedWithAllBlocks();
    }

    /** SCM would delete the other replicas, which alone remember the deletion. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplicaThatReportsNoBlocksHasNoneAfterAKill(boolean withLostBlock) {
        pipelines.remove(id);
        if (withLostBlock) {
            BlockChanges.markLost(container(), 7);
        }
        BlockChanges.deleteAsPeer(container(), List.of((long) SMALL, (long) LARGE));
        BlockChanges.deleteAsPeer(container(), List.of(7L));
        assertThat(container().report().getKeyCount()).isZero();

        kill();
        start("a");

        assertThat(container().report().getKeyCount()).isZero();
        assertThat(container().report().getLostBlocksList()).isEmpty();
    }

    @Test
    void aNewContainerAvoidsADiskWhoseStoreRefusesWrites() throws IOException {
        kill();
        start("a", "b");
        await().until(() -> pipelines.leads(id));
        Volume idle = volumes.working().get(1);
        DamagedRows.refuseWrites(idle);

        write(block(SMALL).toBuilder().setContainerId(2).build(), SMALL);

        assertThat(idle.isFailed()).isTrue();
        assertThat(failed).isEmpty();
    }
}
