package io.ozone.cli;

import io.ozone.common.settings.UnknownNames;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A command with subcommands. */
public final class Group {
    private static final List<String> HELP = List.of("help", "-h", "--help");

    private final String summary;
    private final List<Word> words = new ArrayList<>();
    private final List<String> examples = new ArrayList<>();
    private Optional<Word> defaultWord = Optional.empty();

    public Group(String summary) {
        this.summary = summary;
    }

    public Group add(Word word) {
        words.add(word);
        return this;
    }

    public Group add(List<Word> more) {
        words.addAll(more);
        return this;
    }

    /** Adds the subcommand that also runs when the user names none. */
    public Group addDefault(Word word) {
        defaultWord = Optional.of(word);
        return add(word);
    }

    /** The default subcommand, if the arguments after the group's name are only options for it. */
    public Optional<Word> defaultFor(List<String> arguments) {
        return defaultWord.filter(
                word -> (arguments.isEmpty() || arguments.getFirst().startsWith("-"))
                        && arguments.stream()
                                .noneMatch(argument -> HELP.contains(argument)
                                        || find(argument).isPresent()));
    }

    public Group example(String example) {
        examples.add(example);
        return this;
    }

    /** The subcommands that the help lists. */
    public List<Word> visible() {
        return words.stream().filter(Word::visible).toList();
    }

    public Optional<Word> find(String name) {
        return words.stream().filter(word -> word.names().contains(name)).findFirst();
    }

    /** The subcommand that the user may have meant. */
    public Optional<String> nearest(String typed) {
        return words.stream()
                .flatMap(word -> word.names().stream())
                .filter(name -> UnknownNames.distance(typed, name) <= Math.max(1, typed.length() / 3)
                        || typed.length() > 2 && name.startsWith(typed))
                .min(Comparator.comparingInt(name -> UnknownNames.distance(typed, name)));
    }

    public void printHelp(String path, PrintStream out) {
        out.printf("Usage: %s COMMAND [OPTIONS]%n%n%s%n%nCommands:%n", path, summary);
        int width = words.stream()
                .filter(Word::visible)
                .mapToInt(word -> label(word).length())
                .max()
                .orElse(0);
        words.stream()
                .filter(Word::visible)
                .forEach(word -> out.printf("  %-" + width + "s  %s%n", label(word), word.summary()));
        if (!examples.isEmpty()) {
            out.printf("%nExamples:%n");
            examples.forEach(example -> out.printf("  %s%n", example));
        }
        out.printf("%n'%s COMMAND --help' shows the options of a command.%n", path);
    }

    private static String label(Word word) {
        return String.join(", ", word.names());
    }
}
