package io.ozone.cli.console;

import io.ozone.cli.Action;
import io.ozone.cli.DurationText;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that calls the consoles of all daemons, or of the named hosts. */
@NullMarked
abstract class ConsolesAction extends Action {
    @Parameters(
            paramLabel = "HOST",
            description = "Call only the daemons of these hosts (default: all). HOST:PORT names a single console.")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = DurationText.class,
            description = "Wait at most this long in each step (default: 1m).")
    private Duration timeout = Duration.ofMinutes(1);

    abstract void run(ConsoleCalls calls, ClusterConsoles.Found found) throws IOException, InterruptedException;

    @Override
    protected final void run() throws IOException, InterruptedException {
        try (ConsoleCalls calls = new ConsoleCalls(settings(), timeout)) {
            run(calls, ClusterConsoles.find(settings(), calls, hosts));
        }
    }

    /** The gaps of the search, and the named hosts at which nothing listens. */
    final List<String> gaps(ClusterConsoles.Found found, ConsoleCalls.Answers<?> answers) {
        List<DaemonConsole> existing = Stream.concat(
                        answers.values().keySet().stream(), answers.failures().keySet().stream())
                .toList();
        Stream<String> silent = hosts.stream()
                .map(host -> ClusterConsoles.parse(host).getHostString())
                .filter(host -> existing.stream().noneMatch(console -> host.equalsIgnoreCase(console.host())))
                .map(host -> "No daemon answers on " + host + "; check the name, or give a console as HOST:PORT");
        return Stream.concat(found.gaps().stream(), silent).toList();
    }
}
