package io.ozone.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.cli.Terminal;
import io.ozone.cli.main.OzoneCommand;
import io.ozone.common.settings.Settings;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** One command of {@code ozone}, run in this process. */
public record Invocation(int exitCode, String out, String err) {
    public static Invocation of(Settings settings, String line) {
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        settings.given().forEach((name, value) -> words.addAll(List.of("-D", name + "=" + value)));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                InputStream.nullInputStream(),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                false);
        int exitCode = OzoneCommand.run(terminal, words.toArray(String[]::new));
        return new Invocation(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }

    /** The output of a command that must succeed. */
    public static String output(Settings settings, String line) {
        Invocation done = of(settings, line);
        assertThat(done.exitCode).as("%s: %s", line, done.err).isZero();
        return done.out;
    }
}
