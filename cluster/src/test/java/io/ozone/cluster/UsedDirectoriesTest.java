package io.ozone.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsedDirectoriesTest {
    @TempDir
    Path root;

    private String mount = "/disk1";

    private UsedDirectories used() {
        return new UsedDirectories(root.resolve("records"), path -> Optional.of(mount));
    }

    @Test
    void aDirectoryMayBeMissingOnlyBeforeItsFirstUse() throws IOException {
        Path data = root.resolve("data");
        used().requirePresent(List.of(data));
        used().remember(List.of(Files.createDirectory(data)));

        Files.delete(data);
        assertThatThrownBy(() -> used().requirePresent(List.of(data))).hasMessageContaining("mkdir -p " + data);

        Files.createDirectory(data);
        used().requirePresent(List.of(data));
    }

    @Test
    void anEmptyMountPointIsNoEmptyDiskEvenAfterAStartWithoutThatDisk() {
        used().remember(List.of(root));

        mount = "/";
        used().remember(List.of(root));
        assertThatThrownBy(() -> used().requirePresent(List.of(root))).hasMessageContaining("not mounted at /disk1");

        mount = "/disk1";
        used().requirePresent(List.of(root));
    }

    @Test
    void onlyADirectoryDirectlyBelowItsMountedDiskIsCreatedAgain() throws IOException {
        mount = root.toRealPath().toString();
        Path direct = Files.createDirectory(root.resolve("ozone"));
        Path deeper = Files.createDirectories(root.resolve("parent/ozone"));
        used().remember(List.of(direct, deeper));
        Files.delete(direct);
        Files.delete(deeper);

        mount = "/";
        assertThatThrownBy(() -> used().requirePresent(List.of(direct))).hasMessageContaining("not mounted");
        assertThat(direct).doesNotExist();

        mount = root.toRealPath().toString();
        assertThatThrownBy(() -> used().requirePresent(List.of(deeper))).hasMessageContaining("are missing");
        used().requirePresent(List.of(direct));
        assertThat(direct).isEmptyDirectory();
    }

    @Test
    void aDirectoryIsNotCreatedOnAnotherDiskAtTheSameMountPoint() throws IOException {
        Path point = root.toRealPath().resolve("disk1");
        Path other = root.toRealPath().resolve("disk2");
        mount = other.toString();
        used().remember(List.of(Files.createDirectories(other.resolve("else"))));
        mount = point.toString();
        List<Path> data = List.of(Files.createDirectories(point.resolve("ozone")));
        used().remember(data);

        Files.move(point, root.resolve("away"));
        Files.createDirectory(point);
        assertThatThrownBy(() -> used().requirePresent(data)).hasMessageContaining("are missing");

        Files.delete(point);
        Files.move(other, point);
        assertThatThrownBy(() -> used().requirePresent(data)).hasMessageContaining("are missing");
    }

    @Test
    void aMissingDirectoryIsNotCreatedAsTheParentOfAnother() throws IOException {
        Path data = Files.createDirectory(root.resolve("data"));
        List<Path> below = List.of(data.resolve("recon/db"), data.resolve("s3g"));
        used().remember(List.of(data));
        used().requirePresent(below);

        Files.delete(data);
        assertThatThrownBy(() -> used().requirePresent(below)).hasMessageEndingWith("mkdir -p " + data);

        mount = "/";
        assertThatThrownBy(() -> used().requirePresent(below)).hasMessageContaining("not mounted at /disk1");
    }
}
