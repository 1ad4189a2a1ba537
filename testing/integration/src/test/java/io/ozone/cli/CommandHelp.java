package io.ozone.cli;

import io.ozone.cli.main.OzoneCommand;
import io.ozone.common.error.OzoneException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/** Collects the text that {@code --help} prints for each visible command, independently of the terminal. */
public final class CommandHelp {
    private static final int COLUMNS = 100;

    private final Map<String, String> texts = new LinkedHashMap<>();
    private final CommandLine daemons;

    private CommandHelp(CommandLine daemons) {
        this.daemons = daemons;
    }

    /**
     * Returns the help by command, such as {@code ozone sh key put}. A group comes before its commands.
     *
     * @param daemons has the commands that run daemons as subcommands
     */
    public static Map<String, String> all(CommandLine daemons) {
        CommandHelp help = new CommandHelp(daemons);
        help.add("ozone", OzoneCommand.root());
        return help.texts;
    }

    private void add(String path, Group group) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        group.printHelp(path, new PrintStream(text, true, StandardCharsets.UTF_8));
        texts.put(path, text.toString(StandardCharsets.UTF_8));
        for (Word word : group.visible()) {
            add(path + " " + word.name(), word);
        }
    }

    private void add(String path, Word word) {
        Object target;
        try {
            target = word.target().get();
        } catch (OzoneException e) {
            // bin/ozone starts another program for this word: a daemon, or Hadoop's shell, which has its own help.
            CommandLine daemon = daemons.getSubcommands().get(word.name());
            texts.put(path, daemon != null ? usage(daemon) : word.summary() + ".");
            if (daemon != null) {
                daemon.getSubcommands().values().stream()
                        .distinct()
                        .forEach(inner -> texts.put(path + " " + inner.getCommandName(), usage(inner)));
            }
            return;
        }
        if (target instanceof Group group) {
            add(path, group);
        } else {
            CommandLine command = new CommandLine(target).setCommandName(path);
            command.getCommandSpec().usageMessage().abbreviateSynopsis(true);
            texts.put(path, usage(command));
        }
    }

    private static String usage(CommandLine command) {
        return command.setUsageHelpWidth(COLUMNS).getUsageMessage(Ansi.OFF);
    }
}
