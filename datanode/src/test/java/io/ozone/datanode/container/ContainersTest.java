package io.ozone.datanode.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.time.Clock;
import io.ozone.datanode.volume.SpaceGuard;
import io.ozone.datanode.volume.Volumes;
import io.ozone.wire.ContainerState;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainersTest {
    @TempDir
    Path directory;

    private Volumes volumes() {
        return Volumes.open(
                List.of(directory),
                "CID-5c1a5a0e-93a7-4ac2-9c5e-333333333333",
                "5c1a5a0e-93a7-4ac2-9c5e-222222222222",
                new SpaceGuard(0, 0, 0, 0),
                Clock.SYSTEM,
                new Random(1));
    }

    /** A snapshot stops its pipeline when it finds a replica that may reopen. */
    @Test
    void aDamagedReplicaMayReopenOnlyUntilItsDamageIsRecorded() throws Exception {
        try (Volumes volumes = volumes()) {
            Containers containers = Containers.load(volumes, Clock.SYSTEM);
            Container container = containers.getOrCreate(1, "5c1a5a0e-93a7-4ac2-9c5e-111111111111", 0);
            Path inTheWay = Files.createDirectories(container.directory().resolve("1.container.tmp/file"));

            container.damage("a scan has found wrong bytes");
            assertThat(container.state()).isEqualTo(ReplicaState.DAMAGE_UNRECORDED);

            Files.delete(inTheWay);
            container.scanned(5);
            assertThat(container.state()).isEqualTo(ReplicaState.DAMAGED);
            assertThat(Descriptor.read(Descriptor.pathIn(container.directory(), 1))
                            .state())
                    .isEqualTo(ContainerState.CONTAINER_UNHEALTHY);

            containers.delete(container);
            assertThat(container.mayReopen()).isFalse();
            containers.close();
        }
    }

    @Test
    void damageShowsAtOnceAndASnapshotWaitsForItsRecord() throws Exception {
        try (Volumes volumes = volumes()) {
            Containers containers = Containers.load(volumes, Clock.SYSTEM);
            Container container = containers.getOrCreate(1, "5c1a5a0e-93a7-4ac2-9c5e-111111111111", 0);
            FutureTask<Boolean> mayReopen = new FutureTask<>(container::mayReopen);
            Thread snapshot = new Thread(mayReopen);

            synchronized (container) {
                container.change(ReplicaState.Event.DAMAGE);
                assertThat(container.report().getState()).isEqualTo(ContainerState.CONTAINER_UNHEALTHY);
                snapshot.start();
                Awaitility.await().until(() -> mayReopen.isDone() || snapshot.getState() == Thread.State.BLOCKED);
                container.change(ReplicaState.Event.RECORD);
            }

            assertThat(mayReopen.get()).isFalse();
            containers.close();
        }
    }

    @Test
    void aReplicaWhoseDiskHasFailedTakesNoEvent() {
        try (Volumes volumes = volumes()) {
            Containers containers = Containers.load(volumes, Clock.SYSTEM);
            Container container = containers.getOrCreate(1, "5c1a5a0e-93a7-4ac2-9c5e-111111111111", 0);

            container.volume().fail("a test says so");

            assertThat(ReplicaState.Event.values()).noneMatch(container::change);
            assertThat(container.state()).isEqualTo(ReplicaState.AWAITING_DISK);
            containers.close();
        }
    }

    @Test
    void aDeletedReplicaNeverCountsAgain() {
        try (Volumes volumes = volumes()) {
            Containers containers = Containers.load(volumes, Clock.SYSTEM);
            Container container = containers.getOrCreate(1, "5c1a5a0e-93a7-4ac2-9c5e-111111111111", 0);
            container.change(ReplicaState.Event.CLOSE);
            container.setLeaving(true);

            containers.delete(container);
            container.setLeaving(false);

            assertThat(container.report().getLeaving()).isTrue();
            assertThatThrownBy(container::requirePresent).hasMessageContaining("deleted or moved");
            containers.close();
        }
    }

    /** The erasure would take the rows of the copy. */
    @Test
    void noCopyBeginsOnADiskThatStillErasesTheContainer() throws Exception {
        try (Volumes volumes = volumes()) {
            Containers containers = Containers.load(volumes, Clock.SYSTEM);
            Container container = containers.getOrCreate(1, "5c1a5a0e-93a7-4ac2-9c5e-111111111111", 0);
            container.writes().write(0, ByteBuffer.allocate(1));
            FutureTask<Boolean> deletion = new FutureTask<>(() -> containers.delete(container), true);
            // The erasure waits for this reader of the file.
            OutputStream reader = new OutputStream() {
                @Override
                public void write(int value) {
                    new Thread(deletion).start();
                    Awaitility.await().until(() -> containers.find(1).isEmpty());
                    assertThatThrownBy(() -> containers.receive(1, 0)).hasMessageContaining("still being deleted");
                }
            };
            try {
                container.data().sendTo(Channels.newChannel(reader), 0, 1);
            } finally {
                deletion.get();
            }

            containers.receive(1, 0).close();
        }
    }

    /** A scan that ends after the deletion, or a failed read, still has the replica in hand. */
    @Test
    void aDeletedReplicaIsNotBroughtBackByWhoStillHasIt() throws IOException {
        try (Volumes volumes = volumes()) {
            Containers containers = Containers.load(volumes, Clock.SYSTEM);
            Container container = containers.getOrCreate(1, "5c1a5a0e-93a7-4ac2-9c5e-111111111111", 0);
            containers.delete(container);
            container.scanned(5);
            container.damage("a late reader has found its data missing");
            assertThat(container.directory()).doesNotExist();
            assertThat(Containers.load(volumes, Clock.SYSTEM).all()).isEmpty();
            containers.close();
        }
    }
}
