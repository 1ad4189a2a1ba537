package io.ozone.integration.operations;

import io.ozone.harness.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The commands that the operating pages print, each on one line and without its comment. */
final class PrintedCommands {
    private static final String TESTS = "testing/integration/src/test/java/io/ozone/integration/operations/";

    /** These run the commands that need another cluster, a failure first, or a machine with more programs. */
    private static final List<String> SCENARIOS = List.of(
            TESTS + "NodeTasksIT.java",
            TESTS + "OperationsGuideIT.java",
            "testing/packages/check-daemons",
            "testing/packages/check-docker",
            "testing/packages/check-kubernetes",
            "testing/packages/check-nodes",
            "testing/packages/check-reproducible",
            "testing/packages/check-systemd");

    private PrintedCommands() {}

    /** Those that no scenario has as a whole line or a whole string, in the order of the pages. */
    static List<String> withoutScenario() throws IOException {
        StringBuilder scenarios = new StringBuilder();
        for (String file : SCENARIOS) {
            scenarios.append(readJoined(Repository.resolve(file)));
        }
        List<String> commands = new ArrayList<>();
        try (Stream<Path> pages = Files.list(Repository.resolve("docs/operating"))) {
            for (Path page : pages.sorted().toList()) {
                commands.addAll(commands(readJoined(page)));
            }
        }
        return commands.stream()
                .distinct()
                .filter(line -> !Pattern.compile("(?m)(^ *|['\"])" + Pattern.quote(line) + "($|['\"])")
                        .matcher(scenarios)
                        .find())
                .toList();
    }

    private static String readJoined(Path file) throws IOException {
        return Files.readString(file).replaceAll("\\\\\n +", "");
    }

    /** A block that is not typed into a shell names its language, such as "text", or is a script file. */
    private static List<String> commands(String page) {
        List<String> commands = new ArrayList<>();
        String[] parts = page.split("```", -1);
        for (int i = 1; i < parts.length; i += 2) {
            if (parts[i].matches("(?s)(sh|bash|shell)?\n(?!#!).*")) {
                parts[i].lines()
                        .skip(1)
                        .map(line -> line.replaceFirst("(^| +)# .*", "").strip())
                        .filter(line -> !line.isEmpty())
                        .forEach(commands::add);
            }
        }
        return commands;
    }
}
