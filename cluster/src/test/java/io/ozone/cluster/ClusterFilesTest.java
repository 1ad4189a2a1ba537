package io.ozone.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterFilesTest {
    @TempDir
    private Path directory;

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    @Test
    void thePortsFileOfAnotherProgramIsNotOverwritten() throws IOException {
        assertThatCode(() -> ClusterFiles.requireUsable(directory)).doesNotThrowAnyException();
        for (String own : new String[] {"", "om.client=9862\n"}) {
            write(ClusterFiles.PORTS, own);
            assertThatCode(() -> ClusterFiles.requireUsable(directory)).doesNotThrowAnyException();
        }

        write(ClusterFiles.PORTS, "web=8080\n");
        assertThatThrownBy(() -> ClusterFiles.requireUsable(directory))
                .hasMessageContaining("was not written by ozone local");
    }

    @Test
    void aLogAloneDoesNotProveThatTheDataIsOfTheLocalCluster() throws IOException {
        write("logs/ozone-local.log", "the start has failed");
        assertThatCode(() -> ClusterFiles.requireCluster(directory)).doesNotThrowAnyException();

        write("om/om.db/CURRENT", "of an OM that runs by itself");
        assertThatThrownBy(() -> ClusterFiles.requireCluster(directory))
                .hasMessageContaining("--format has deleted nothing");

        write(ClusterFiles.PORTS, "om.client=9862\n");
        assertThatCode(() -> ClusterFiles.requireCluster(directory)).doesNotThrowAnyException();
    }

    @Test
    void aSiteFileThatSomebodyHasWrittenOrEditedIsNotOverwritten() throws IOException {
        String own = Settings.defaults()
                .with("ozone.scm.block.client.address", "127.0.0.1:9863")
                .toSiteFile();

        assertThat(ClusterFiles.isOwnSiteFile(directory.resolve("missing"))).isTrue();
        assertThat(ClusterFiles.isOwnSiteFile(write("empty", ""))).isTrue();
        assertThat(ClusterFiles.isOwnSiteFile(write("own", own))).isTrue();
        assertThat(ClusterFiles.isOwnSiteFile(write("edited", own + "<!-- keep this -->\n")))
                .isFalse();
        assertThat(ClusterFiles.isOwnSiteFile(write("other", own.replace("scm.block.client", "om"))))
                .isFalse();
        assertThat(ClusterFiles.isOwnSiteFile(Files.createSymbolicLink(directory.resolve("link"), Path.of("own"))))
                .isFalse();
    }
}
