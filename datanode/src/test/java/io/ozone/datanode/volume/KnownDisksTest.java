package io.ozone.datanode.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.time.Clock;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.scan.DiskCheck;
import io.ozone.kv.rocks.StoreOptions;
import io.ozone.wire.scm.VolumeReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KnownDisksTest {
    private static final String NODE = "6ba7b810-9dad-11d1-80b4-00c04fd430c9";

    @TempDir
    Path directory;

    private Volumes open(String... names) {
        return open(Inventory.read(directory.resolve("disks")), names);
    }

    private Volumes open(Inventory inventory, String... names) {
        return Volumes.open(
                Stream.of(names).map(directory::resolve).toList(),
                new KnownDisks(inventory, MountPoints.read(directory.resolve("mounts"))),
                "CID-" + NODE,
                NODE,
                new SpaceGuard(0, 0, 0, 0),
                StoreOptions.defaults(),
                Clock.SYSTEM,
                new Random(1));
    }

    private static List<String> failures(Volumes volumes) {
        return volumes.report().getVolumesList().stream()
                .filter(VolumeReport::getFailed)
                .map(VolumeReport::getReason)
                .toList();
    }

    private void assertWorking(int count, String... names) {
        try (Volumes volumes = open(names)) {
            assertThat(failures(volumes)).isEmpty();
            assertThat(volumes.working()).hasSize(count);
        }
    }

    private void move(String from, String to) throws IOException {
        Files.move(directory.resolve(from), directory.resolve(to));
    }

    private Path find(String disk, String name) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve(disk))) {
            return files.filter(file -> file.endsWith(name)).findAny().orElseThrow();
        }
    }

    @Test
    void anEmptiedDiskIsFailedUntilTheOperatorGivesItUp() throws IOException {
        Path record;
        try (Volumes volumes = open("a", "b")) {
            record = directory.resolve("disks").resolve(volumes.working().get(1).storageId());
        }
        move("b", "away");

        try (Volumes volumes = open("a", "b")) {
            assertThat(failures(volumes))
                    .singleElement()
                    .asString()
                    .contains("is empty", "ozone admin disk replace " + directory.resolve("b"));
            assertThat(directory.resolve("b")).doesNotExist();
        }

        Files.delete(record);
        assertWorking(2, "a", "b");
    }

    @Test
    void aDiskThatIsTakenOutOfTheSettingIsFailedUntilItReturns() {
        open("a", "b").close();

        try (Volumes volumes = open("a")) {
            assertThat(failures(volumes)).singleElement().asString().contains(directory.resolve("b") + " is missing");
        }

        assertWorking(3, "a", "b", "new");
    }

    @Test
    void aWrongSettingThatComesWithTheUpgradeFormatsNothing() {
        open(Inventory.NONE, "a").close();

        try (Volumes volumes = open("wrong")) {
            assertThat(volumes.working()).isEmpty();
            assertThat(failures(volumes)).anyMatch(reason -> reason.contains(directory.resolve("a") + " is missing"));
        }

        assertWorking(1, "a");
    }

    @Test
    void disksMaySwapTheirPlacesBetweenStartsButNotWhileTheyAreUsed() throws IOException {
        try (Volumes volumes = open("a", "b")) {
            move("a", "c");
            move("b", "a");
            move("c", "b");
            assertThatThrownBy(() -> new DiskCheck().run(volumes.working().get(0)))
                    .isInstanceOf(IOException.class);
        }

        assertWorking(2, "a", "b");
    }

    @Test
    void aDiskWithSeveralNamesIsUsedOnce() throws IOException {
        Files.createSymbolicLink(directory.resolve("link"), Files.createDirectory(directory.resolve("a")));

        assertWorking(1, "a", "link", "a", "a/../a");
        assertWorking(1, "link", "a");
    }

    @Test
    void aCopyOfADiskBesideTheOriginalIsRefused() throws IOException {
        open("a").close();
        Files.copy(
                find("a", "VERSION"),
                Files.createDirectories(directory.resolve("b/hdds")).resolve("VERSION"));

        assertThatThrownBy(() -> open("a", "b")).hasMessageContaining("copies of one disk");
    }

    @ParameterizedTest
    @ValueSource(strings = {"container.db", "VERSION"})
    void aDiskWithContainersThatHasLostAFileIsFailedAndLeftAsItIs(String name) throws IOException {
        try (Volumes volumes = open("a")) {
            Containers containers = Containers.load(volumes, Clock.SYSTEM);
            containers.getOrCreate(1, NODE, 2);
            containers.close();
        }
        Path lost = find("a", name);
        Files.move(lost, directory.resolve("lost"));

        try (Volumes volumes = open("a")) {
            assertThat(volumes.working()).isEmpty();
            assertThat(failures(volumes)).singleElement().asString().contains("has lost " + lost);
        }

        Files.move(directory.resolve("lost"), lost);
        assertWorking(1, "a");
    }
}
