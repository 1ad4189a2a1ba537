package io.ozone.cluster;

import io.ozone.cli.ErrorReport;
import io.ozone.common.error.CheckedOutput;
import io.ozone.common.error.OzoneException;
import java.security.Security;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Entry point of every command that runs daemons. {@code bin/ozone} starts each daemon through a class of its own,
 * such as {@link OzoneManagerStarter}, so that {@code jps} tells them apart.
 */
@Command(
        name = "ozone",
        description = "Run Ozone's daemons.",
        subcommands = {
            LocalCommand.class,
            RunNode.class,
            RunScm.class,
            RunOm.class,
            RunDatanode.class,
            RunS3Gateway.class,
            RunRecon.class,
            RunBackup.class,
            CommandLine.HelpCommand.class
        },
        synopsisSubcommandLabel = "COMMAND")
public final class Main {
    private Main() {}

    public static void main(String[] arguments) {
        // Formats of names, headers and numbers must not depend on the host's locale.
        Locale.setDefault(Locale.ROOT);
        spareThreads();
        forgetAddressesSoon();
        System.setOut(CheckedOutput.standard());
        CommandLine commandLine = commandLine();
        int exitCode = commandLine.execute(arguments);
        commandLine.getOut().flush();
        Optional<OzoneException> lost = CheckedOutput.failureOf(System.out);
        lost.ifPresent(failure -> System.err.println(ErrorReport.line(failure)));
        System.exit(exitCode == 0 && lost.isPresent() ? lost.get().code().exitCode() : exitCode);
    }

    static CommandLine commandLine() {
        ErrorReport report = new ErrorReport();
        return new CommandLine(new Main())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionExceptionHandler(report)
                .setParameterExceptionHandler(
                        (failure, arguments) -> report.handleParseException(withRightCommand(failure), arguments));
    }

    /** Daemons have no subcommands. Names the command that does what "ozone om stop" or "ozone om roles" means. */
    private static ParameterException withRightCommand(ParameterException failure) {
        String daemon = failure.getCommandLine().getCommandName();
        if (!(failure instanceof UnmatchedArgumentException unmatched)
                || unmatched.isUnknownOption()
                || !(failure.getCommandLine().getCommand() instanceof DaemonCommand)) {
            return failure;
        }
        String word = unmatched.getUnmatched().get(0);
        String next;
        if (List.of("start", "stop", "status").contains(word)) {
            next = "use 'ozone --daemon %s %s'".formatted(word, daemon);
        } else if (List.of("om", "scm", "datanode").contains(daemon)) {
            next = "'ozone admin %s --help' lists the commands for a running cluster".formatted(daemon);
        } else {
            return failure;
        }
        return new ParameterException(
                failure.getCommandLine(),
                "'ozone %s' runs the daemon and has no action '%s'; %s".formatted(daemon, word, next));
    }

    /** Runs one daemon; {@code arguments} are what follows its name. */
    static void daemon(String name, String... arguments) {
        main(Stream.concat(Stream.of(name), Stream.of(arguments)).toArray(String[]::new));
    }

    /**
     * Hosts keep their names and get new addresses, and a container's name resolves only once it runs. The JVM would
     * remember an address for 30 s, and the lack of one for 10 s. gRPC has a cache of its own, which reads the system
     * property.
     */
    private static void forgetAddressesSoon() {
        String known = "networkaddress.cache.ttl";
        if (Security.getProperty(known) == null && System.getProperty("sun.net.inetaddr.ttl") == null) {
            Security.setProperty(known, "2");
            Security.setProperty("networkaddress.cache.negative.ttl", "1");
            System.getProperties().putIfAbsent(known, "2");
        }
    }

    /**
     * On one or two processors, the common pool would have a single thread, and {@link
     * java.util.concurrent.CompletableFuture} would start a new thread for every asynchronous step that
     * Ratis takes: several for each write.
     */
    private static void spareThreads() {
        String parallelism = "java.util.concurrent.ForkJoinPool.common.parallelism";
        if (System.getProperty(parallelism) == null && Runtime.getRuntime().availableProcessors() <= 2) {
            System.setProperty(parallelism, "2");
        }
    }
}
