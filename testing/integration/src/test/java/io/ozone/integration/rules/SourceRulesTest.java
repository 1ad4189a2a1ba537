package io.ozone.integration.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.harness.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Habits of the source that no compiler checks. */
class SourceRulesTest {
    private static final Path REPOSITORY = Repository.resolve("");
    private static final Pattern VAGUE_NAME = Pattern.compile(".*(Impl|Utils?|Helper)\\.java");
    private static final Pattern SWALLOWED = Pattern.compile("catch \\([^)]* (ignored|ignore|expected)\\)");
    private static final Pattern SLEEP = Pattern.compile("Thread\\.sleep|TimeUnit\\.[A-Z]+\\.sleep");

    private static final Pattern CASE_OF_THE_LOCALE = Pattern.compile("to(Lower|Upper)Case(\\(\\)|;|\\))");
    private static final Pattern DIGITS_OF_THE_LOCALE =
            Pattern.compile("\\.formatted\\(|(String\\.format|\\.printf)\\((?!\\s*Locale\\.)");

    private static final int COLUMNS = 120;
    private static final Pattern COMMENT = Pattern.compile("^\\s*(//|/\\*|\\*)|[;{}] // ");
    private static final Pattern TABLE_OR_LINK =
            Pattern.compile("^\\s*(\\||([-*] )?(\\[[^]]*]\\([^)]*\\)|\\[[^]]*]: \\S+|<?https?://\\S+)\\.?$)");

    /** Each has a term of the field in its place; within a longer word, such as "bookkeeper", it is another word. */
    private static final List<String> PRIVATE_WORDS =
            List.of("door", "gatekeeper", "patience", "wish", "keeper", "rooms");

    private static final Pattern PRIVATE_WORD =
            Pattern.compile("(?<![A-Za-z])(%s)(e?s)?(?![a-z])|(%s)(e?s)?(?![a-z])|(?<![A-Z])(%s)(E?S)?(?![A-Z])"
                    .formatted(
                            privateWords(word -> word),
                            privateWords(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1)),
                            privateWords(word -> word.toUpperCase(Locale.ROOT))));

    /**
     * Names of the released Java API stay. So do messages that {@code apply} puts into replies: these are replicated
     * rows, which must be the same on members of two releases.
     */
    private static final Pattern RELEASED = Pattern.compile("\\bPIPELINE_PATIENCE\\b|(through|as at) the S3 door");

    @Test
    void theRulesSeeEveryModuleOfTheBuild() throws IOException {
        List<Path> built = Pattern.compile("<module>(.*)</module>")
                .matcher(read(REPOSITORY.resolve("pom.xml")))
                .results()
                .map(module -> REPOSITORY.resolve(module.group(1)))
                .toList();

        assertThat(modules()).containsExactlyInAnyOrderElementsOf(built);
    }

    /** NullAway checks only marked packages. The listed packages hold code that is older than this check. */
    @Test
    void newPackagesAreNullMarked() throws IOException {
        Path older = REPOSITORY.resolve("testing/integration/src/test/resources/unmarked-packages.txt");

        assertThat(sources("src/main/java"))
                .filteredOn(file ->
                        file.endsWith("package-info.java") && !read(file).contains("@NullMarked"))
                .map(file -> read(file).replaceAll("(?s).*\\npackage (\\S+);.*", "$1"))
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(older));
    }

    @Test
    void everyPackageSaysWhatLivesInIt() throws IOException {
        List<Path> silent = sources("src/main/java").stream()
                .map(Path::getParent)
                .distinct()
                .filter(directory -> !Files.exists(directory.resolve("package-info.java")))
                .toList();

        assertThat(silent).isEmpty();
    }

    @Test
    void namesSayWhatAThingIs() throws IOException {
        assertThat(sources("src"))
                .noneMatch(file ->
                        VAGUE_NAME.matcher(file.getFileName().toString()).matches());
    }

    /** A pattern that begins with a word is many times faster than one that begins with a boundary. */
    @ParameterizedTest
    @ValueSource(strings = {"TODO", "FIXME", "XXX"})
    void nothingIsLeftBehind(String word) throws IOException {
        assertThat(matching("src", Pattern.compile(word + "(?<=\\b" + word + ")\\b")))
                .isEmpty();
    }

    @Test
    void noFailureIsSwallowed() throws IOException {
        assertThat(matching("src", SWALLOWED)).isEmpty();
    }

    @Test
    void testsWaitForConditionsAndNotForTime() throws IOException {
        assertThat(matching("src/test", SLEEP)).isEmpty();
    }

    /** Chromium cancels its requests when a network interface of the host changes. */
    @Test
    void noBrowserRunsBesideATestThatChangesTheNetwork() throws IOException {
        Pattern users =
                Pattern.compile("new (Browser|ConsoleUser)[(]|import .*[.](NamespaceNetwork|Machines|NamedHosts);");

        assertThat(matching("src/test", users))
                .filteredOn(file -> file.toString().endsWith("IT.java"))
                .isNotEmpty()
                .allMatch(file -> read(file).contains("@ResourceLock(Network.INTERFACES)"));
    }

    /** In Turkish the lower case of I has no dot, and in Arabic 12 is written with other digits. */
    @Test
    void textIsTheSameInEveryLocale() throws IOException {
        assertThat(matching("src/main", CASE_OF_THE_LOCALE)).isEmpty();
        // These run in the JVMs of other programs; ours set the locale themselves.
        assertThat(matching("src/main", DIGITS_OF_THE_LOCALE))
                .noneMatch(file ->
                        file.startsWith(REPOSITORY.resolve("common")) || file.startsWith(REPOSITORY.resolve("client")));
    }

    @Test
    void commentsAndProseHaveAtMost120Columns() throws IOException {
        List<String> wide = new ArrayList<>();
        for (Path file : sources("src")) {
            wide.addAll(lines(
                    file,
                    Files.readAllLines(file),
                    line -> isWide(line) && COMMENT.matcher(line).find()));
        }
        for (Path file : files(REPOSITORY, ".md")) {
            wide.addAll(lines(
                    file,
                    withoutCode(Files.readAllLines(file)),
                    line -> isWide(line) && !TABLE_OR_LINK.matcher(line).find()));
        }
        assertThat(wide).isEmpty();
    }

    @Test
    void namesCommentsAndMessagesUseTheWordsOfTheField() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path module : modules()) {
            for (String type : List.of(".java", ".proto")) {
                for (Path file : files(module.resolve("src/main"), type)) {
                    found.addAll(lines(file, Files.readAllLines(file), SourceRulesTest::hasPrivateWord));
                }
            }
        }
        assertThat(found).isEmpty();
    }

    private static String privateWords(UnaryOperator<String> spelling) {
        return PRIVATE_WORDS.stream().map(spelling).collect(Collectors.joining("|"));
    }

    /** The pattern is too slow for every line. */
    private static boolean hasPrivateWord(String line) {
        return PRIVATE_WORDS.stream().anyMatch(line.toLowerCase(Locale.ROOT)::contains)
                && PRIVATE_WORD.matcher(RELEASED.matcher(line).replaceAll("")).find();
    }

    private static boolean isWide(String line) {
        return line.codePointCount(0, line.length()) > COLUMNS;
    }

    /** Code blocks become empty lines, so that the others keep their numbers. */
    static List<String> withoutCode(List<String> lines) {
        List<String> prose = new ArrayList<>();
        boolean code = false;
        for (String line : lines) {
            boolean fence = line.strip().startsWith("```");
            prose.add(code || fence ? "" : line);
            code ^= fence;
        }
        return prose;
    }

    /** Those that match, each as file, number and text. */
    private static List<String> lines(Path file, List<String> lines, Predicate<String> matches) {
        return IntStream.range(0, lines.size())
                .filter(i -> matches.test(lines.get(i)))
                .mapToObj(i -> REPOSITORY.relativize(file) + ":" + (i + 1) + ": "
                        + lines.get(i).strip())
                .toList();
    }

    private static List<Path> matching(String folder, Pattern pattern) throws IOException {
        return sources(folder).stream()
                .filter(file -> !file.endsWith("SourceRulesTest.java"))
                .filter(file -> pattern.matcher(read(file)).find())
                .toList();
    }

    private static List<Path> sources(String folder) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (Path module : modules()) {
            sources.addAll(files(module.resolve(folder), ".java"));
        }
        return sources;
    }

    private static List<Path> modules() throws IOException {
        return files(REPOSITORY, "pom.xml").stream()
                .filter(file -> file.endsWith("pom.xml"))
                .map(Path::getParent)
                .filter(module -> !module.equals(REPOSITORY)
                        && !REPOSITORY.relativize(module).toString().contains("src"))
                .sorted()
                .toList();
    }

    /** Without what the build makes, and what is hidden; none when there is no such folder. */
    static List<Path> files(Path folder, String ending) throws IOException {
        List<Path> files = new ArrayList<>();
        if (Files.isDirectory(folder)) {
            Files.walkFileTree(folder, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                    String name = directory.getFileName().toString();
                    return !directory.equals(folder) && (name.equals("target") || name.startsWith("."))
                            ? FileVisitResult.SKIP_SUBTREE
                            : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    if (file.toString().endsWith(ending)) {
                        files.add(file);
                    }
                    return FileVisitResult.CONTINUE;
                }
            });
        }
        return files;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
