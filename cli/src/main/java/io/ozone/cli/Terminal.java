package io.ozone.cli;

import io.ozone.common.error.CheckedOutput;
import io.ozone.common.error.OzoneException;
import io.ozone.common.text.EscapingStream;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The streams of a command. All text that a command prints passes them, and has its control characters escaped. */
public final class Terminal {
    /** Set by {@code bin/ozone}: the JVM can't tell whether standard error alone is a terminal. */
    private static final String INTERACTIVE = "ozone.terminal";

    private final InputStream in;
    private final PrintStream givenOut;
    private final EscapingStream out;
    private final EscapingStream err;
    private final boolean interactive;

    /** @param interactive whether {@code err} is a terminal, so that progress may be shown there */
    public Terminal(InputStream in, PrintStream out, PrintStream err, boolean interactive) {
        this.in = in;
        this.givenOut = out;
        this.out = new EscapingStream(out);
        this.err = new EscapingStream(err);
        this.interactive = interactive;
    }

    /** The streams of this process. Text is UTF-8, like the names of keys. */
    public static Terminal system() {
        return new Terminal(
                System.in, CheckedOutput.standard(), utf8(FileDescriptor.err), Boolean.getBoolean(INTERACTIVE));
    }

    public InputStream in() {
        return in;
    }

    public EscapingStream out() {
        return out;
    }

    public EscapingStream err() {
        return err;
    }

    public boolean interactive() {
        return interactive;
    }

    /** Whether nobody reads the standard output any more, as behind a closed pipe. */
    public boolean isOutputClosed() {
        return givenOut.checkError();
    }

    /** The error to report when a part of the standard output could not be written. */
    public Optional<OzoneException> lostOutput() {
        return CheckedOutput.failureOf(givenOut);
    }

    private static PrintStream utf8(FileDescriptor descriptor) {
        OutputStream buffered = new BufferedOutputStream(new FileOutputStream(descriptor), 64 << 10);
        return new PrintStream(buffered, true, StandardCharsets.UTF_8);
    }
}
