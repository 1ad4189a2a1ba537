package io.ozone.cli.freon;

import io.ozone.cli.Action;
import io.ozone.cli.DurationText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Option;

/** A command that runs one workload and reports on it. */
abstract class LoadAction extends Action {
    @Option(
            names = "--fail-at-end",
            hidden = true,
            description = "This option has no effect, because a run always continues after failures. It is accepted for"
                    + " existing scripts.")
    private boolean failAtEnd;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            converter = DurationText.class,
            description = "Stop after this time, such as 30s. The default of -n then does not apply.")
    private Duration duration;

    @Option(
            names = "--warmup",
            paramLabel = "TIME",
            defaultValue = "0s",
            converter = DurationText.class,
            description = "Exclude this time at the start of the run from the results (default: none).")
    private Duration warmUp;

    /** The workload with its options. */
    abstract Workload workload() throws Exception;

    abstract int threads();

    /** Operations; null = not given. */
    abstract Long count();

    long defaultCount() {
        return 1000;
    }

    @Override
    protected void run() throws Exception {
        long count = count() != null ? count() : duration != null ? Long.MAX_VALUE : defaultCount();
        LoadPlan plan = new LoadPlan(threads(), count, duration, warmUp);
        LoadResult result;
        try (Workload workload = workload()) {
            workload.setUp();
            result = new LoadRun(workload, plan, System::nanoTime).run(this::showProgress);
        }
        if (terminal().interactive()) {
            terminal().err().println();
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("threads", plan.threads());
        fields.putAll(result.fields());
        output().record(fields);
        if (result.failures() > 0) {
            note("%d operations failed; the first one said:", result.failures());
            if (result.firstFailure() instanceof Error first) {
                throw first;
            }
            throw (Exception) result.firstFailure();
        }
    }

    private void showProgress(LoadResult soFar) {
        if (terminal().interactive()) {
            terminal().err().printVerbatim("\r" + soFar.line() + "    ");
            terminal().err().flush();
        }
    }
}
