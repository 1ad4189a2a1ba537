package io.ozone.cli;

import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Settings;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;

/** A command with its parsed options. */
public abstract class Action implements Callable<Integer> {
    @ArgGroup(validate = false, order = 1000, heading = "%nOptions of every command:%n")
    private CommonOptions common = new CommonOptions();

    private Terminal terminal;
    private boolean warned;

    /** Runs the command. {@link ErrorReport} turns an exception into one line and an exit code. */
    protected abstract void run() throws Exception;

    @Override
    public final Integer call() throws Exception {
        run();
        terminal.out().flush();
        return exitCode();
    }

    /** For a command whose result is also its exit code. */
    protected int exitCode() {
        return 0;
    }

    /** The settings from the site file and the options of the command line. */
    protected final Settings settings() {
        Settings settings = common.settings();
        if (!warned) {
            warned = true;
            SettingNames.warnings(settings).forEach(this::warn);
        }
        return settings;
    }

    protected final Terminal terminal() {
        return terminal;
    }

    /** Prints the command's result to standard output. */
    protected final Output output() {
        return new Output(terminal.out(), common.json());
    }

    /** For commands whose JSON has more fields than their text. */
    protected final boolean wantsJson() {
        return common.json();
    }

    /** Prints a remark to standard error, so that standard output has only the result. */
    protected final void note(String format, Object... values) {
        terminal.err().println(format.formatted(values));
    }

    /** Prints a warning to standard error. The command still succeeds. */
    protected final void warn(String warning) {
        note("Warning: %s", warning);
    }

    /** Prints a failure that does not end the command. */
    protected final void report(OzoneException error) {
        terminal.err().println(ErrorReport.text(error, common.json()));
    }

    public final void attach(Terminal other) {
        terminal = other;
    }
}
