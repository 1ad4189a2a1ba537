package io.ozone.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeDirectoriesTest {
    @TempDir
    Path root;

    private NodeDirectories on(String... disks) {
        return NodeDirectories.of(Stream.of(disks).map(root::resolve).toList(), Optional.empty());
    }

    private void create(String path) throws IOException {
        Files.createFile(Files.createDirectories(root.resolve(path)).resolve("file"));
    }

    @Test
    void aNodeIsEmptyUntilADaemonHasStoredSomething() throws Exception {
        create("one/lost+found");
        Files.createFile(Files.createDirectories(root.resolve("one/metadata/scm/current"))
                .resolve("VERSION.tmp"));
        Files.createFile(root.resolve("one/metadata/.ozone-disk"));
        NodeDirectories directories = on("one", "two");
        directories.lock().close();
        NodeFiles.writeSettings(directories, Settings.defaults());
        assertThat(directories.isEmpty()).isTrue();

        create("one/metadata/ca");
        assertThat(directories.isEmpty()).isFalse();
    }

    @Test
    void aDiskThatIsNotMountedIsNamedBeforeAnyDaemonStarts() throws IOException {
        create("one/hdds");
        String uuid = "6ba7b810-9dad-11d1-80b4-00c04fd430c9";
        Path disks = Files.createDirectories(root.resolve("one/metadata/datanode-" + uuid + "/disks"));
        Files.writeString(root.resolve("one/metadata/datanode.id"), "uuid: " + uuid + "\n");
        Files.writeString(disks.resolve("DS-2"), root.resolve("used") + "\n");

        assertThat(on("one", "used", "new").warnings(disk -> Optional.of(disk.endsWith("one") ? "/disk1" : "/")))
                .satisfiesExactly(
                        used -> assertThat(used).contains("starts without the disk " + root.resolve("used")),
                        fresh -> assertThat(fresh).contains("no disk mounted for " + root.resolve("new")));
        assertThat(on("one", "new").warnings(disk -> Optional.of("/"))).isEmpty();
    }

    @Test
    void aNodeIsNewUntilOneStartHasEnded() throws Exception {
        NodeDirectories directories = on("one");
        directories.lock().close();
        assertThat(directories.beginStart()).isTrue();
        assertThat(directories.isEmpty()).isTrue();
        create("one/metadata/scm");
        assertThat(directories.beginStart()).isTrue();

        directories.endStart();

        assertThat(directories.beginStart()).isFalse();
    }

    @Test
    void theMetadataIsFoundOnAnyDisk() throws IOException {
        create("one/metadata/scm");
        assertThat(on("new", "one").metadata()).isEqualTo(root.resolve("one/metadata"));

        create("new/metadata/scm");
        assertThatThrownBy(() -> on("new", "one")).hasMessageContaining("one directory of metadata");
    }

    @Test
    void aNewPlaceForTheMetadataDoesNotHideTheOldOne() throws IOException {
        create("one/metadata/scm");

        assertThatThrownBy(() -> NodeDirectories.of(List.of(root.resolve("one")), Optional.of(root.resolve("ssd"))))
                .hasMessageContaining("one directory of metadata");
    }

    @Test
    void blocksWithoutTheirMetadataKeepTheNodeFromStarting() throws IOException {
        create("two/hdds/CID-1");

        assertThatThrownBy(() -> on("one", "two")).hasMessageContaining("Mount the disk with the metadata");
    }

    @Test
    void aDirectoryThatCantBeReadIsNotEmpty() throws IOException {
        create("one");
        Files.createFile(root.resolve("one/metadata"));

        assertThatThrownBy(() -> on("one")).hasMessageContaining("can't use");
    }

    @Test
    void anAddressOnLoopbackIsNotOpenedToAllWithoutAWord() {
        Settings given =
                Settings.of(Map.of("ozone.s3g.http-address", "127.0.0.1:9878", "ozone.om.http-address", ":80"));

        assertThatThrownBy(() -> NodeSettings.withDefaults(given, Peers.of(List.of("a"))))
                .hasMessageContaining("ozone.s3g.http-address names a host");
    }

    @Test
    void settingsThatNameOtherDirectoriesAreRefused() {
        Peers peers = Peers.of(List.of("a"));

        assertThatThrownBy(() -> NodeSettings.withDefaults(Settings.of(Map.of("ozone.om.db.dirs", "/om")), peers))
                .hasMessageContaining("ozone.om.db.dirs");
        assertThatThrownBy(() -> NodeSettings.of(
                        Settings.of(Map.of("ozone.metadata.dirs", "/old")), peers, "a", on("one"), Optional.empty()))
                .hasMessageContaining("ozone.metadata.dirs is set to '/old'");
    }
}
