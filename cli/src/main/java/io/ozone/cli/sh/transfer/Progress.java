package io.ozone.cli.sh.transfer;

import io.ozone.cli.CliSettings;
import io.ozone.cli.Terminal;
import io.ozone.common.settings.Settings;
import io.ozone.common.text.PrintableText;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;

/** The progress bar of a transfer. Small transfers and output that is not a terminal have none. */
public interface Progress extends AutoCloseable {
    void add(long bytes);

    /** For work whose size becomes known while it runs. */
    default void resize(long total) {}

    /** Sets a short text behind the bar. */
    default void detail(String text) {}

    /** Clears the bar's line for a message. The bar is drawn again below it. */
    default void clear() {}

    @Override
    void close();

    /** For one of several transfers that share the bar. Closing the part keeps the bar. */
    default Progress part() {
        return new Progress() {
            @Override
            public void add(long bytes) {
                Progress.this.add(bytes);
            }

            @Override
            public void close() {}
        };
    }

    Progress SILENT = new Progress() {
        @Override
        public void add(long bytes) {}

        @Override
        public void close() {}
    };

    /** @param total bytes; 0 = unknown */
    static Progress of(String what, long total, Terminal terminal, Settings settings, boolean unwanted) {
        long minimum = (long) settings.get(CliSettings.PROGRESS_MINIMUM) << 20;
        if (unwanted || !terminal.interactive() || total > 0 && total < minimum) {
            return SILENT;
        }
        return bar(what, total, " MB", 1 << 20, terminal);
    }

    /**
     * The progress of many files or keys. It is shown for any size, since many small files take long.
     *
     * @param total 0 = unknown
     */
    static Progress ofMany(String what, long total, String unit, long unitSize, Terminal terminal, boolean unwanted) {
        return unwanted || !terminal.interactive() ? SILENT : bar(what, total, unit, unitSize, terminal);
    }

    private static Progress bar(String what, long total, String unit, long unitSize, Terminal terminal) {
        ProgressBar bar = new ProgressBarBuilder()
                .setTaskName(PrintableText.of(what))
                .setInitialMax(total > 0 ? total : -1)
                .setUnit(unit, unitSize)
                .setStyle(ProgressBarStyle.ASCII)
                // The bar moves the cursor, so it writes bytes.
                .setConsumer(
                        new ConsoleProgressBarConsumer(new PrintStream(terminal.err(), true, StandardCharsets.UTF_8)))
                .showSpeed()
                .build();
        return new Progress() {
            private boolean closed;

            @Override
            public void add(long bytes) {
                bar.stepBy(bytes);
            }

            @Override
            public void resize(long total) {
                bar.maxHint(total);
            }

            @Override
            public void clear() {
                terminal.err().printVerbatim("\r\033[K");
            }

            @Override
            public void detail(String text) {
                bar.setExtraMessage(" " + PrintableText.of(text));
            }

            @Override
            public void close() {
                if (!closed) {
                    closed = true;
                    bar.close();
                }
            }
        };
    }
}
