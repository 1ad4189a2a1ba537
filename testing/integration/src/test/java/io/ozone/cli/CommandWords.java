package io.ozone.cli;

import io.ozone.cli.main.OzoneCommand;
import io.ozone.common.error.OzoneException;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The commands and options that {@code --help} lists, each with the words before it: {@code ozone sh key put --help}.
 */
public final class CommandWords {
    private final Set<String> words = new TreeSet<>();

    private CommandWords() {}

    /**
     * Those of this build.
     *
     * @param daemons has the commands that run daemons as subcommands
     */
    public static Set<String> all(CommandLine daemons) {
        CommandWords found = new CommandWords();
        found.add("ozone", OzoneCommand.root());
        found.add("ozone", daemons);
        return found.words;
    }

    private void add(String path, Group group) {
        for (Word word : group.visible()) {
            word.names().forEach(name -> words.add(path + " " + name));
            String below = path + " " + word.name();
            Object target;
            try {
                target = word.target().get();
            } catch (OzoneException e) {
                // The words of daemons lead nowhere here.
                continue;
            }
            if (target instanceof Group inner) {
                add(below, inner);
            } else {
                add(below, new CommandLine(target));
            }
        }
    }

    private void add(String path, CommandLine command) {
        words.add(path);
        for (OptionSpec option : command.getCommandSpec().options()) {
            if (!option.hidden()) {
                for (String name : option.names()) {
                    words.add(path + " " + name);
                }
            }
        }
        command.getSubcommands().forEach((name, inner) -> add(path + " " + name, inner));
    }
}
