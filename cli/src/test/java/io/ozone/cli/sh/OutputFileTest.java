package io.ozone.cli.sh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputFileTest {
    private static final OutputFile.Content NEW = out -> out.write(ByteBuffer.wrap(new byte[] {'n'}));

    @TempDir
    private Path directory;

    @Test
    void aSecretGoesThroughALinkIntoAFileThatOnlyItsOwnerReads() throws IOException {
        Path real = Files.writeString(directory.resolve("real"), "old");
        Path link = Files.createSymbolicLink(directory.resolve("link"), real);

        OutputFile.write(link, OutputFile.Mode.SECRET, NEW);

        assertThat(link).isSymbolicLink();
        assertThat(real).hasContent("n");
        assertThat(Files.getPosixFilePermissions(real)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aFailureLeavesTheOldContentBehindALink() throws IOException {
        Path real = Files.writeString(directory.resolve("real"), "old");
        Path link = Files.createSymbolicLink(directory.resolve("link"), real);

        assertThatThrownBy(() -> OutputFile.write(link, OutputFile.Mode.REPLACE, out -> {
                    NEW.writeTo(out);
                    throw new IOException("half way");
                }))
                .hasMessage("half way");

        assertThat(real).hasContent("old");
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("real", "link");
    }

    @Test
    void aLoopOfLinksIsRefused() throws IOException {
        Path loop = Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));

        assertThatThrownBy(() -> OutputFile.write(loop, OutputFile.Mode.REPLACE, NEW))
                .hasMessageContaining("a loop");
        assertThat(loop).isSymbolicLink();
    }
}
