package io.ozone.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.cli.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LauncherTest {
    @TempDir
    Path directory;

    private Path home;

    @BeforeEach
    void install() throws IOException {
        home = directory.resolve("my ozone");
        script(home.resolve("bin/ozone"));
    }

    @Test
    void aDistributionIsCalledByThePathFromWhereOneIs() {
        assertThat(Launcher.find(home, home, "/usr/bin").command()).isEqualTo("bin/ozone");
        assertThat(Launcher.find(home, home.resolve("bin"), "").command()).isEqualTo("./ozone");
    }

    @Test
    void aPathWithBlanksIsPutOnTheSearchPathOnce() {
        Launcher launcher = Launcher.find(home, directory, "");
        assertThat(launcher.command()).isEqualTo("ozone");
        assertThat(launcher.before()).containsExactly("export PATH='" + home + "/bin':\"$PATH\"");
        assertThat(Launcher.find(home, home, "").before()).isEmpty();
    }

    @Test
    void aSourceTreeIsCalledByItsOwnScript() throws IOException {
        Path built = directory.resolve("dist/target/ozone");
        script(built.resolve("bin/ozone"));
        script(directory.resolve("ozone"));
        assertThat(Launcher.find(built, directory, "").command()).isEqualTo("./ozone");
    }

    @Test
    void theNameAloneDoesWhenItIsTheFirstOnThePath() throws IOException {
        Path other = script(directory.resolve("other/ozone")).getParent();
        Path links = Files.createDirectories(directory.resolve("links"));
        Files.createSymbolicLink(links.resolve("ozone"), home.resolve("bin/ozone"));
        assertThat(Launcher.find(home, home, links + ":" + other).command()).isEqualTo("ozone");
        assertThat(Launcher.find(home, home, other + ":" + links).command()).isEqualTo("bin/ozone");
    }

    @Test
    void whatAShellWouldChangeIsQuoted() {
        assertThat(ShellWords.quote("/data/ozone-1")).isEqualTo("/data/ozone-1");
        assertThat(ShellWords.quote("it's $HOME")).isEqualTo("'it'\\''s $HOME'");
        assertThat(ShellWords.quote("~/x")).isEqualTo("'~/x'");
        assertThat(ShellWords.quote("")).isEqualTo("''");
        assertThat(Launcher.word(Path.of("/a/-b/c"), Path.of("/a"))).isEqualTo("./-b/c");
    }

    private static Path script(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return file;
    }
}
