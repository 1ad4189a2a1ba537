package io.ozone.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.harness.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleaseTest {
    @Test
    void aCloneWithoutTheCommitNamesTheNextStepAndCachesNothing(@TempDir Path cache) {
        assertThatThrownBy(() -> new Release("0.0", "0123456789abcdef", 2).distribution(cache))
                .hasMessageContaining("git fetch --unshallow");
        assertThat(cache).isEmptyDirectory();
    }

    /** The first row of the table is this build. */
    @Test
    void upgradesAreTestedFromThePreviousReleaseOfTheManual() throws IOException {
        List<String> rows = Files.readAllLines(Repository.resolve("docs/reference/versions.md")).stream()
                .filter(line -> line.matches("\\| \\d+\\.\\d+ .*"))
                .toList();
        String version =
                Files.readString(Repository.resolve("pom.xml")).replaceFirst("(?s).*?\n  <version>(.*?)<.*", "$1");
        assertThat(rows.get(0))
                .startsWith("| " + version.substring(0, version.lastIndexOf('.')) + " |")
                .contains("`" + version + "`");
        assertThat(rows.get(1))
                .startsWith("| %s | `%s` |".formatted(Release.PREVIOUS.version(), Release.PREVIOUS.commit()))
                .endsWith(" " + Release.PREVIOUS.clusterVersion() + " |");
    }
}
