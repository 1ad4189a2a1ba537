package io.ozone.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.cli.main.OzoneCommand;
import io.ozone.common.error.CheckedOutput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LostOutputTest {
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @ParameterizedTest
    @ValueSource(strings = {"version", "version --json", "--help", "sh key cat --help"})
    void aFullDiskFailsEveryCommand(String line) throws IOException {
        try (OutputStream full = Files.newOutputStream(Path.of("/dev/full"))) {
            assertThat(run(full, line)).isEqualTo(1);
        }
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("IO_ERROR", "the output is incomplete");
    }

    @ParameterizedTest
    @ValueSource(strings = {"version", "--help"})
    void aClosedPipeFailsNoCommand(String line) throws IOException {
        Pipe pipe = Pipe.open();
        pipe.source().close();
        try (OutputStream closed = Channels.newOutputStream(pipe.sink())) {
            assertThat(run(closed, line)).isZero();
        }
        assertThat(err.size()).isZero();
    }

    private int run(OutputStream out, String line) {
        PrintStream errors = new PrintStream(err, true, StandardCharsets.UTF_8);
        return OzoneCommand.run(
                new Terminal(InputStream.nullInputStream(), new CheckedOutput(out), errors, false), line.split(" "));
    }
}
