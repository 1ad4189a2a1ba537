package io.ozone.cluster;

import io.ozone.backup.Steps;
import io.ozone.cli.Terminal;
import io.ozone.cli.sh.transfer.Progress;
import io.ozone.common.text.PrintableText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows the steps of a backup or a restore on standard error, each with a progress bar on a terminal. */
final class ShownSteps implements Steps, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ShownSteps.class);
    private static final int PERCENT = 100;

    private final Terminal terminal;
    private Progress bar = Progress.SILENT;
    private String step = "";
    private long shown;

    ShownSteps(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public synchronized void warn(String warning) {
        LOG.warn(PrintableText.of(warning));
        bar.clear();
        terminal.err().println("Warning: " + warning);
    }

    @Override
    public synchronized void progress(String name, long done, long total) {
        if (!name.equals(step)) {
            close();
            step = name;
            bar = Progress.ofMany(name, PERCENT, "%", 1, terminal, false);
        }
        long percent = total <= 0 ? 0 : Math.min(PERCENT, done * PERCENT / total);
        bar.add(Math.max(0, percent - shown));
        shown = Math.max(shown, percent);
    }

    @Override
    public synchronized void close() {
        bar.close();
        bar = Progress.SILENT;
        step = "";
        shown = 0;
    }
}
