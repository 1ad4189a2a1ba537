package io.ozone.cli.main;

import static io.ozone.cli.Word.absent;
import static io.ozone.cli.Word.word;

import io.ozone.cli.Action;
import io.ozone.cli.ErrorReport;
import io.ozone.cli.GenConf;
import io.ozone.cli.Group;
import io.ozone.cli.Terminal;
import io.ozone.cli.VersionCommand;
import io.ozone.cli.Word;
import io.ozone.cli.admin.AdminCommands;
import io.ozone.cli.apply.ApplyCommand;
import io.ozone.cli.apply.ExportCommand;
import io.ozone.cli.console.DaemonLogCommand;
import io.ozone.cli.debug.DebugCommands;
import io.ozone.cli.freon.FreonCommand;
import io.ozone.cli.group.GetConf;
import io.ozone.cli.iam.IamCommands;
import io.ozone.cli.mirror.MirrorCommands;
import io.ozone.cli.s3.S3Commands;
import io.ozone.cli.status.StatusCommand;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.text.EscapingStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;

/**
 * Entry point of every command except those that run daemons.
 *
 * <p>This class resolves the words in front of a command's own arguments, and picocli parses only the rest. So the JVM
 * loads only the command that runs. Options may stand anywhere; those in front of a word are passed to the command.
 */
public final class OzoneCommand {
    /** Options in front of a word whose value is the next argument. */
    private static final Set<String> OPTIONS_WITH_VALUE =
            Set.of("-conf", "--conf", "--config", "-D", "--db", "--scm", "-id", "--service-id", "--om-service-id");

    private final Terminal terminal;

    private OzoneCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    public static void main(String[] arguments) {
        // Scripts parse the output, so numbers have the same format in every locale.
        Locale.setDefault(Locale.ROOT);
        // Some libraries log through java.util.logging. Their failures also arrive as the error of the call.
        Logger.getLogger("").setLevel(Level.OFF);
        // Log lines go there.
        System.setErr(new EscapingStream(System.err));
        System.exit(run(Terminal.system(), arguments));
    }

    /** Runs one command line in this process and gives its exit code. Lost output fails every command. */
    public static int run(Terminal terminal, String... arguments) {
        OzoneCommand command = new OzoneCommand(terminal);
        int exitCode = command.execute(arguments);
        int ofOutput = terminal.lostOutput()
                .map(failure -> command.failed(failure, arguments))
                .orElse(0);
        return exitCode != 0 ? exitCode : ofOutput;
    }

    public static Group root() {
        return new Group("Ozone, a distributed object store.")
                .add(word("local", "Run a complete cluster in one process", OzoneCommand::launched))
                .add(word("node", "Run one machine of a cluster in one process", OzoneCommand::launched))
                .add(word("status", "Show whether the cluster is fine, and what to do", StatusCommand::new))
                .add(word("sh shell", "Work with volumes, buckets and keys", ShellCommands::group))
                .add(word(
                        "fs",
                        "Work with files and directories, using the commands of 'hadoop fs'",
                        OzoneCommand::launched))
                .add(word("s3", "Manage S3 secrets and encryption keys", S3Commands::group))
                .add(word("iam", "Manage the users, keys, groups, roles and policies of S3", IamCommands::group))
                .add(word("apply", "Make buckets, users and policies match a file", ApplyCommand::new))
                .add(word("export", "Print buckets, users and policies as such a file", ExportCommand::new))
                .add(word(
                        "admin",
                        "Inspect and manage nodes, OM, SCM, safe mode, pipelines, datanodes and containers",
                        AdminCommands::group))
                .add(word("mirror", "Copy buckets from another S3 store", MirrorCommands::group))
                .add(word("backup", "Back up OM and SCM, and fetch keys from a backup", OzoneCommand::launched))
                .add(word("freon", "Generate load and measure performance", FreonCommand::group))
                .add(word("debug", "Inspect RocksDB stores and Raft logs on disk", DebugCommands::group))
                .add(word("daemonlog", "Show or change the log levels of a running daemon", DaemonLogCommand::new))
                .add(word("getconf", "Show the values of settings", GetConf::new))
                .add(word("genconf", "Write a minimal ozone-site.xml", GenConf::new))
                .add(word("version", "Show the version", VersionCommand::new))
                .add(word("completion", "Print a tab-completion script for bash or zsh", Completion::new))
                .add(word("om", "Run an Ozone Manager (OM), which stores the namespace", OzoneCommand::launched))
                .add(word(
                        "scm",
                        "Run a Storage Container Manager (SCM), which manages the datanodes",
                        OzoneCommand::launched))
                .add(word("datanode", "Run a datanode, which stores the data", OzoneCommand::launched))
                .add(word("s3g", "Run an S3 gateway", OzoneCommand::launched))
                .add(word(
                        "recon",
                        "Run Recon, a web interface that shows problems and space usage",
                        OzoneCommand::launched))
                .add(new Word(List.of("warm-up"), "", WarmUp::new))
                .add(absent("httpfs csi tenant vapor repair insight ratis classpath envvars dtutil"
                        + " checknative auditparser"))
                .example("ozone local                                   start a cluster for trying Ozone")
                .example("ozone sh volume create vol1")
                .example("ozone sh key put vol1/bucket1/key1 file.bin")
                .example("ozone status")
                .example("ozone --daemon start|stop|status om           manage a daemon in the background");
    }

    private static Object launched() {
        throw ErrorCode.INVALID_ARGUMENT.failure("this command is started with bin/ozone of a distribution");
    }

    private int execute(String... arguments) {
        List<String> path = new ArrayList<>(List.of("ozone"));
        List<String> options = new ArrayList<>();
        Object target = root();
        int i = 0;
        while (i < arguments.length && target instanceof Group group) {
            String argument = arguments[i++];
            if (argument.equals("--version") || argument.equals("-V")) {
                return command(new VersionCommand(), List.of("ozone", "version"), options);
            }
            if (argument.startsWith("-")) {
                options.add(argument);
                if (OPTIONS_WITH_VALUE.contains(argument) && i < arguments.length) {
                    options.add(arguments[i++]);
                }
                continue;
            }
            if (argument.equals("help")) {
                options.add("--help");
                continue;
            }
            Optional<Word> word = group.find(argument);
            if (word.isEmpty() && path.size() == 1) {
                // Users often omit "sh", as in "ozone volume list".
                word = ShellCommands.group().find(argument);
                word.ifPresent(found -> path.add("sh"));
            }
            if (word.isEmpty()) {
                return failed(unknown(group, String.join(" ", path), argument), arguments);
            }
            path.add(word.get().name());
            try {
                target = word.get().target().get();
            } catch (OzoneException e) {
                return failed(e, arguments);
            }
            if (target instanceof Group inner && !options.contains("--help") && !options.contains("-h")) {
                Optional<Word> implied = inner.defaultFor(List.of(arguments).subList(i, arguments.length));
                if (implied.isPresent()) {
                    path.add(implied.get().name());
                    target = implied.get().target().get();
                }
            }
        }
        if (target instanceof Group group) {
            return groupHelp(group, String.join(" ", path), options, arguments);
        }
        options.addAll(List.of(arguments).subList(i, arguments.length));
        return command(target, path, options);
    }

    private int groupHelp(Group group, String path, List<String> options, String... arguments) {
        boolean requested = path.equals("ozone") || options.contains("-h") || options.contains("--help");
        if (!requested && ErrorReport.wantsJson(arguments)) {
            return failed(
                    ErrorCode.INVALID_ARGUMENT.failure("'%s' needs a command; '%s --help' lists them", path, path),
                    arguments);
        }
        group.printHelp(path, requested ? terminal.out() : terminal.err());
        terminal.out().flush();
        return requested ? 0 : ErrorCode.INVALID_ARGUMENT.exitCode();
    }

    private int failed(OzoneException error, String... arguments) {
        terminal.err().println(ErrorReport.text(error, ErrorReport.wantsJson(arguments)));
        return error.code().exitCode();
    }

    private static OzoneException unknown(Group group, String path, String typed) {
        String hint = (path.equals("ozone") ? withOmittedGroup(typed) : Optional.<String>empty())
                .or(() -> group.nearest(typed))
                .map(name -> "did you mean '" + path + " " + name + "'?")
                .orElse("'" + path + " --help' lists the commands");
        return ErrorCode.INVALID_ARGUMENT.failure("'%s' is not a command of '%s'; %s", typed, path, hint);
    }

    /** Finds a subcommand of {@code ozone admin} or {@code ozone s3} that was typed without its group. */
    private static Optional<String> withOmittedGroup(String typed) {
        return AdminCommands.group()
                .find(typed)
                .map(word -> "admin " + typed)
                .or(() -> S3Commands.group().find(typed).map(word -> "s3 " + typed));
    }

    private int command(Object target, List<String> path, List<String> arguments) {
        CommandLine line = new CommandLine(target);
        line.setCommandName(String.join(" ", path));
        line.getCommandSpec().versionProvider(() -> new String[] {VersionCommand.line()});
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setUsageHelpAutoWidth(true);
        line.getCommandSpec().usageMessage().abbreviateSynopsis(true);
        line.setOut(terminal.out().writer());
        line.setErr(terminal.err().writer());
        ErrorReport report = new ErrorReport();
        line.setExecutionExceptionHandler(report);
        line.setParameterExceptionHandler(report);
        if (target instanceof Action action) {
            action.attach(terminal);
        }
        return line.execute(arguments.toArray(String[]::new));
    }
}
