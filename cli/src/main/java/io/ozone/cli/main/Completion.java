package io.ozone.cli.main;

import io.ozone.cli.Action;
import io.ozone.cli.Group;
import io.ozone.cli.Word;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/** Prints the completion script, which works in bash and zsh. */
@Command(
        description = {
            "Print a script that makes the Tab key complete commands and options.",
            "",
            "The distribution contains this script as share/bash-completion/completions/ozone."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  source <(ozone completion bash)", "  source <(ozone completion zsh)"})
public final class Completion extends Action {
    /** Removed from picocli's script, so that the shell offers files where no option fits. */
    private static final String NO_FILES = "type compopt &>/dev/null && compopt +o default";

    @Parameters(paramLabel = "SHELL", completionCandidates = Shells.class, description = "The shell: bash or zsh.")
    private String shell;

    static final class Shells extends ArrayList<String> {
        private static final long serialVersionUID = 1;

        Shells() {
            super(List.of("bash", "zsh"));
        }
    }

    /** Writes the script into a file, for the distribution. */
    public static void main(String[] arguments) throws IOException {
        Path file = Path.of(arguments[0]);
        Files.createDirectories(file.getParent());
        Files.writeString(file, script());
    }

    @Override
    protected void run() {
        if (!new Shells().contains(shell)) {
            throw ErrorCode.INVALID_ARGUMENT.failure("there is no completion for '%s'; use bash or zsh", shell);
        }
        terminal().out().printVerbatim(script());
    }

    private static String script() {
        return AutoComplete.bash("ozone", tree(OzoneCommand.root())).replace(NO_FILES, "");
    }

    private static CommandLine tree(Object target) {
        if (!(target instanceof Group group)) {
            return new CommandLine(target);
        }
        CommandLine line = new CommandLine(CommandSpec.create());
        for (Word word : group.visible()) {
            line.addSubcommand(word.name(), tree(target(word)), aliases(word));
        }
        return line;
    }

    private static String[] aliases(Word word) {
        return word.names().stream().skip(1).toArray(String[]::new);
    }

    private static Object target(Word word) {
        try {
            return word.target().get();
        } catch (OzoneException e) {
            // The launcher runs daemons and knows their options.
            return CommandSpec.create();
        }
    }
}
