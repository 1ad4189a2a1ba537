package io.ozone.datanode.volume;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MountTableTest {
    @Test
    void aListedDiskIsMissingUntilItIsMounted(@TempDir Path root) throws IOException {
        MountTable table = new MountTable(root.resolve("fstab"), root.resolve("mounts"));
        Path data = Path.of("/disk 1/ozone");
        Path link = Files.createSymbolicLink(root.resolve("link"), data);
        assertThat(table.findUnmounted(List.of(data))).isEmpty();

        Files.writeString(table.expected(), "a / xfs rw\n#b /old xfs rw\n\nc\t/disk\\0401/ xfs nofail 0 0\n");
        Files.writeString(table.mounted(), "");
        assertThat(table.findUnmounted(List.of(data))).isPresent();
        assertThat(table.findUnmounted(List.of(link))).isPresent();
        assertThat(table.findUnmounted(List.of(Path.of("/old"), Path.of("/disk 10"))))
                .isEmpty();

        Files.writeString(table.mounted(), "c /disk\\0401 xfs rw 0 0\n");
        assertThat(table.findUnmounted(List.of(data, link))).isEmpty();
    }

    @Test
    void onlyADeeperMountStandsInForAListedOne(@TempDir Path root) throws IOException {
        MountTable table = new MountTable(
                Files.writeString(root.resolve("fstab"), "a /disks xfs rw\nb /disks/1/inner xfs rw\n"),
                Files.writeString(root.resolve("mounts"), "c /disks/1 xfs rw\n"));

        assertThat(table.findUnmounted(List.of(Path.of("/disks/1/ozone")))).isEmpty();
        assertThat(table.findUnmounted(List.of(Path.of("/disks/10/ozone")))).isPresent();
        assertThat(table.findUnmounted(List.of(Path.of("/disks/1/inner/ozone"))))
                .isPresent();
    }

    /** The link shows whether the share was read, which would hang if its server were dead. */
    @ParameterizedTest
    @ValueSource(strings = {"nfs", "nfs4", "cifs", "fuse.sshfs", "autofs"})
    void aMountThatMayHangIsReadOnlyOnTheWayToTheDirectory(String type, @TempDir Path temporary) throws IOException {
        Path root = temporary.toRealPath();
        Path share = Files.createDirectory(root.resolve("share"));
        Path link = Files.createSymbolicLink(share.resolve("link"), root.resolve("disk"));
        List<Path> data = List.of(root.resolve("disk/ozone"));
        MountTable table = new MountTable(
                Files.writeString(root.resolve("fstab"), "a " + link + " xfs rw\n"),
                Files.writeString(root.resolve("mounts"), "b " + share + " ext4 rw\n"));
        assertThat(table.findUnmounted(data)).isPresent();

        Files.writeString(table.mounted(), "b " + share + " " + type + " rw\n");
        assertThat(table.findUnmounted(data)).isEmpty();
        assertThat(table.findUnmounted(List.of(link.resolve("ozone")))).isPresent();
    }
}
