package io.ozone.cli.status;

import io.ozone.cli.DurationText;
import io.ozone.cli.LocalNode;
import io.ozone.cli.Output;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Channels;
import io.ozone.server.status.ClusterStatus;
import io.ozone.server.status.ClusterWatch;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        description = {
            "Show whether the cluster is fine, how many more failures it survives, and what to do about each problem.",
            "",
            "The command asks the daemons themselves, so it also works while a majority is down. The exit code is 0"
                    + " without problems, 1 for a warning or a risk, and 2 for an outage or lost data."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ozone status", "  ozone status --watch", "  ozone status --json | jq .survivesFailures"})
public final class StatusCommand extends WatchAction {
    private static final String CLEAR_SCREEN = "\033[H\033[2J";

    @Option(
            names = {"-w", "--watch"},
            arity = "0..1",
            fallbackValue = "5s",
            paramLabel = "INTERVAL",
            converter = DurationText.class,
            description = "Show the status again and again (default interval: ${FALLBACK-VALUE}). With --json, each"
                    + " status is one line.")
    private @Nullable Duration interval;

    private int exitCode;

    @Override
    void run(ClusterWatch cluster, Channels channels) throws InterruptedException {
        show(cluster.status());
        Duration pause = interval;
        while (pause != null && !terminal().isOutputClosed()) {
            TimeUnit.MILLISECONDS.sleep(pause.toMillis());
            show(cluster.status());
        }
    }

    private void show(ClusterStatus status) {
        if (!LocalNode.namesCluster(settings())
                && status.nodes().stream().allMatch(node -> node.state().equals("down"))) {
            throw ErrorCode.CONFIGURATION.failure(
                    "The settings name no cluster, and no local cluster answers. On a node, run this command as the"
                            + " node's user or as root. Elsewhere, name the settings with --config");
        }
        exitCode = status.severity()
                .map(severity -> switch (severity) {
                    case DATA_LOSS, OUTAGE -> 2;
                    case AT_RISK, WARNING -> 1;
                })
                .orElse(0);
        if (wantsJson()) {
            Output.json(terminal().out(), interval != null).record(status.fields());
            return;
        }
        if (interval != null) {
            terminal().out().printVerbatim(terminal().interactive() ? CLEAR_SCREEN : System.lineSeparator());
        }
        new StatusText(status, terminal().out(), output()).print();
    }

    @Override
    protected int exitCode() {
        return exitCode;
    }
}
