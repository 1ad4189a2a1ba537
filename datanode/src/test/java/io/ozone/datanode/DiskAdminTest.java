package io.ozone.datanode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.time.Clock;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.container.ReplicaState;
import io.ozone.datanode.volume.DiskChanges;
import io.ozone.datanode.volume.DiskList;
import io.ozone.datanode.volume.KnownDisks;
import io.ozone.datanode.volume.MountPoints;
import io.ozone.datanode.volume.SpaceGuard;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.Volumes;
import io.ozone.kv.rocks.StoreOptions;
import io.ozone.wire.datanode.DiskRequest;
import io.ozone.wire.datanode.DiskState;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskAdminTest {
    private static final String ID = "6ba7b810-9dad-11d1-80b4-00c04fd430c9";

    @TempDir
    Path directory;

    private Path identity;
    private Volumes volumes;
    private Containers containers;
    private DiskAdmin admin;

    private static final class NoWork implements DiskAdmin.Work {
        @Override
        public void added(Volume volume) {}

        @Override
        public void drain() {}

        @Override
        public String drainObstacle() {
            return "";
        }

        @Override
        public void report() {}
    }

    @BeforeEach
    void createIdentity() throws IOException {
        identity = Files.createFile(directory.resolve("datanode.id"));
    }

    private void start(String... names) {
        stop();
        DiskList list = new DiskList(Stream.of(names).map(directory::resolve).toList(), directory.resolve("records"));
        volumes = Volumes.open(
                list.roots(),
                new KnownDisks(list.readDisks(), MountPoints.UNKNOWN),
                "CID-" + ID,
                ID,
                new SpaceGuard(0, 0, 0, 0),
                StoreOptions.defaults(),
                Clock.SYSTEM,
                new Random(1));
        containers = Containers.load(volumes, Clock.SYSTEM);
        containers.recordDuplicates(list.unusedReplicas());
        admin = new DiskAdmin(new DiskChanges(volumes, list, identity, List.of()), containers, new NoWork());
    }

    @AfterEach
    void stop() {
        if (volumes != null) {
            containers.close();
            volumes.close();
            volumes = null;
        }
    }

    private DiskRequest at(String name, Long... acceptLoss) {
        return DiskRequest.newBuilder()
                .setDirectory(directory.resolve(name).toString())
                .addAllAcceptLoss(List.of(acceptLoss))
                .build();
    }

    private DiskState release(DiskRequest request, DiskState checked) {
        return admin.release(request.toBuilder()
                .addAllLostIds(checked.getLostIdsList())
                .setWorkingId(checked.getWorkingId())
                .build());
    }

    private void restartWithoutB() throws IOException {
        stop();
        Files.move(directory.resolve("b"), directory.resolve("old"));
        start("a", "b");
    }

    /** The disk "a" has the replica in use, and "b" an unused one. */
    private void startWithTwoReplicasOf(long id) {
        start("a", "b");
        start("b");
        containers.getOrCreate(id, ID, 0).change(ReplicaState.Event.QUASI_CLOSE);
        start("a");
        containers.getOrCreate(id, ID, 0).change(ReplicaState.Event.CLOSE);
        start("a", "b");
    }

    @Test
    void aDrainGivesUpOnlyTheNamedReplicas() {
        startWithTwoReplicasOf(7);
        start("b");
        containers.getOrCreate(8, ID, 0).change(ReplicaState.Event.QUASI_CLOSE);
        start("a", "b");
        admin.drain(at("b"));

        assertThat(admin.finishDrain(at("b", 7L)).getRetired()).isFalse();
        assertThat(admin.finishDrain(at("b", 8L)).getRetired()).isFalse();
        assertThat(admin.finishDrain(at("b", 7L, 8L)).getRetired()).isTrue();
    }

    @Test
    void addingADiskEndsItsDrainAndDryRunsChangeNothing() {
        start("a", "b");
        DiskRequest dryRun = at("b").toBuilder().setDryRun(true).build();

        assertThat(admin.drain(dryRun).getDraining()).isFalse();
        assertThat(admin.drain(at("b")).getDraining()).isTrue();
        assertThat(admin.drain(at("b")).getDraining()).isTrue();
        assertThat(admin.add(dryRun).getDraining()).isTrue();
        assertThat(admin.add(at("b")).getDraining()).isFalse();

        assertThat(admin.finishDrain(at("b")).getRetired()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "disk", "/disk\n2", "/disk "})
    void aDiskIsNamedByAPlainAbsolutePath(String name) {
        start("a");
        DiskRequest request = DiskRequest.newBuilder().setDirectory(name).build();

        assertThatThrownBy(() -> admin.describe(request)).hasMessageContaining("is no absolute path");
    }

    @Test
    void theUnusedReplicasOfAMissingDiskAreKnownAfterARestart() throws IOException {
        startWithTwoReplicasOf(7);
        restartWithoutB();

        DiskState state = admin.describe(at("b"));
        assertThat(state.getUnusedReplicasList()).containsExactly(7L);
        assertThatThrownBy(() -> release(at("b"), state)).hasMessageContaining("none is given up");
        assertThat(release(at("b", 7L), state).getRetired()).isTrue();
        assertThat(directory.resolve("records/unused-replicas")).isEmptyDirectory();
    }

    @Test
    void nothingIsGivenUpWhenTheNewDiskFailsDuringTheRepair() throws IOException {
        start("a", "b");
        restartWithoutB();
        DiskState checked = admin.add(at("b"));
        volumes.working().get(1).fail("broken");

        assertThatThrownBy(() -> release(at("b"), checked)).hasMessageContaining("none is given up");

        DiskState state = admin.describe(at("b"));
        assertThat(state.getLostIdsList()).containsExactlyInAnyOrder(checked.getLostIds(0), checked.getWorkingId());
        assertThat(state.getRetired()).isFalse();
    }

    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aNewDiskThatHangsHoldsUpNoRetirement() throws Exception {
        start("a", "b");
        Path pipe = Files.createDirectories(directory.resolve("hung/hdds")).resolve("VERSION");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        CompletableFuture<DiskState> adding = CompletableFuture.supplyAsync(() -> admin.add(at("hung")));

        // The pipe opens once the check reads it, and the check hangs until it is closed.
        try (OutputStream unused = Files.newOutputStream(pipe)) {
            admin.drain(at("b"));
            assertThat(admin.finishDrain(at("b")).getRetired()).isTrue();
            assertThat(adding).isNotDone();
        }
        assertThatThrownBy(adding::join).hasMessageContaining("it is empty");
    }
}
