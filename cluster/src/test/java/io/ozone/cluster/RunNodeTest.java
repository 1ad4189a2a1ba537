package io.ozone.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class RunNodeTest {
    @Test
    void theDiskWithTheMetadataIsAlwaysChecked(@TempDir Path root) throws IOException {
        Path one = root.resolve("one");
        Path two = root.resolve("two");
        RunNode node = CommandLine.populateCommand(new RunNode(), "--peers=a", "--data-dir=" + one + "," + two);
        assertThat(node.awaitedDirectories(Settings.defaults())).containsExactly(one, two);

        Files.createFile(Files.createDirectories(two.resolve("metadata/scm")).resolve("file"));
        assertThat(node.awaitedDirectories(Settings.defaults())).containsExactly(two);
        assertThat(node.requiredDirectories(Settings.defaults())).containsExactly(two);
    }
}
