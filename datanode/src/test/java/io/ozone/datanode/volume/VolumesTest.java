package io.ozone.datanode.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.time.Clock;
import io.ozone.kv.rocks.StoreOptions;
import io.ozone.wire.scm.VolumeReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumesTest {
    private static final String CLUSTER = "CID-6ba7b810-9dad-11d1-80b4-00c04fd430c8";

    @TempDir
    Path directory;

    private Volumes open(MountPoints mounts, String cluster, String... names) {
        return Volumes.open(
                List.of(names).stream().map(directory::resolve).toList(),
                new KnownDisks(Inventory.NONE, mounts),
                cluster,
                "6ba7b810-9dad-11d1-80b4-00c04fd430c9",
                new SpaceGuard(0, 0, 0, 0),
                StoreOptions.defaults(),
                Clock.SYSTEM,
                new Random(1));
    }

    @Test
    void theDatanodeWorksWithTheDisksThatOpen() throws IOException {
        Files.createFile(directory.resolve("broken"));
        try (Volumes volumes = open(MountPoints.UNKNOWN, CLUSTER, "a", "broken", "b")) {
            assertThat(volumes.working()).hasSize(2);
            assertThat(volumes.report().getVolumesList())
                    .filteredOn(VolumeReport::getFailed)
                    .singleElement()
                    .satisfies(report -> {
                        assertThat(report.getPath()).endsWith("broken");
                        assertThat(report.getReason()).isNotEmpty();
                    });
        }
    }

    @Test
    void withoutAnyDiskItDoesNotStart() throws IOException {
        Files.createFile(directory.resolve("broken"));
        assertThatThrownBy(() -> open(MountPoints.UNKNOWN, CLUSTER, "broken")).hasMessageContaining("broken");
    }

    @Test
    void aDiskOfAnotherClusterIsRefusedAndNotTakenForABrokenOne() {
        open(MountPoints.UNKNOWN, "CID-6ba7b810-9dad-11d1-80b4-00c04fd430d0", "other")
                .close();
        assertThatThrownBy(() -> open(MountPoints.UNKNOWN, CLUSTER, "a", "other"))
                .hasMessageContaining("belongs to cluster");
        open(MountPoints.UNKNOWN, CLUSTER, "a").close();
    }

    @Test
    void theEmptyDirectoryOfADiskThatIsNotMountedIsNoNewVolume() throws IOException {
        Path file = directory.resolve("volume mounts");
        open(MountPoints.read(file), CLUSTER, "a", "b: c").close();
        String text = Files.readString(file);
        assertThat(text).contains("/a=").contains("b\\:\\ c=");

        // Now "a" is a directory of the disk below, where another disk was mounted before.
        Files.writeString(file, text.replaceAll("/a=.*", "/a=" + directory.resolve("a")));
        open(MountPoints.read(file), CLUSTER, "a", "b: c").close();
        Files.writeString(file, text.replaceAll("/a=.*", "/a=" + directory.resolve("a")));
        Files.delete(directory.resolve("a/hdds/VERSION"));
        try (Volumes volumes = open(MountPoints.read(file), CLUSTER, "a", "b: c")) {
            assertThat(volumes.working()).hasSize(1);
            assertThat(volumes.report().getVolumesList())
                    .filteredOn(VolumeReport::getFailed)
                    .singleElement()
                    .satisfies(report -> assertThat(report.getReason()).contains("is not mounted"));
        }
        assertThat(directory.resolve("a/hdds/VERSION")).doesNotExist();
    }

    @Test
    void aDiskThatIsMountedWhereThereWasNoneIsNew() {
        assertThat(MountPoints.isAway("/data/1", "/")).isTrue();
        assertThat(MountPoints.isAway("/data/1", "/data/1")).isFalse();
        assertThat(MountPoints.isAway("/", "/data/1")).isFalse();
    }

    @Test
    void aNewDiskThatIsNotMountedIsNotFormatted() throws IOException {
        MountTable table = new MountTable(
                Files.writeString(directory.resolve("fstab"), "b " + directory.resolve("new") + " xfs nofail\n"),
                Files.writeString(directory.resolve("mounted"), ""));
        try (Volumes volumes = open(MountPoints.read(directory.resolve("mounts"), table), CLUSTER, "a", "new/ozone")) {
            assertThat(directory.resolve("new")).doesNotExist();
            assertThat(volumes.report().getVolumesList())
                    .filteredOn(VolumeReport::getFailed)
                    .singleElement()
                    .satisfies(report -> assertThat(report.getReason()).contains("is not mounted"));
        }
    }
}
