package io.ozone.integration.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.harness.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual has no broken link, no long page and no page that readers can't find. */
class ManualTest {
    private static final Path REPOSITORY = Repository.resolve("");
    private static final Path CHANGELOG = REPOSITORY.resolve("CHANGELOG.md");
    private static final Path VERSIONS = REPOSITORY.resolve("docs/reference/versions.md");
    private static final Path TARBALL = REPOSITORY.resolve("dist/src/main");

    /** The build copies these from the root of the repository to the root of the tarball. */
    private static final Set<String> COPIED =
            Set.of("docs", "LICENSE", "ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md");

    private static final int MAX_LINES = 250;
    private static final Pattern NAMED_PAGE = Pattern.compile("(?<![\\w/-])docs/[\\w/.-]+\\.md(#[\\w-]+)?");

    private final Map<Path, Set<String>> anchors = new HashMap<>();

    @Test
    void everyLinkAndAnchorResolves() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : pages(REPOSITORY)) {
            for (String link : new MarkdownPage(page).links()) {
                if (!resolves(target(page, link), link)) {
                    broken.add(REPOSITORY.relativize(page) + ": " + link);
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void onlyGeneratedPagesHaveMoreThan250Lines() throws IOException {
        List<Path> generated =
                Stream.of(GeneratedPage.values()).map(GeneratedPage::file).toList();
        List<String> tooLong = new ArrayList<>();
        for (Path page : pages(REPOSITORY)) {
            int lines = Files.readAllLines(page).size();
            if (lines > MAX_LINES && !generated.contains(page)) {
                tooLong.add(REPOSITORY.relativize(page) + ": " + lines + " lines");
            }
        }
        assertThat(tooLong).isEmpty();
    }

    @Test
    void theIndexLinksEveryPage() throws IOException {
        Path index = REPOSITORY.resolve("docs/README.md");
        List<Path> unlisted = new ArrayList<>(pages(index.getParent()));
        unlisted.add(CHANGELOG);
        unlisted.remove(index);
        new MarkdownPage(index).links().forEach(link -> unlisted.remove(target(index, link)));

        assertThat(unlisted).as("pages that docs/README.md does not link").isEmpty();
    }

    @Test
    void theChangelogHasASectionForEachVersion() throws IOException {
        assertThat(found("(?m)^## (\\S+)", CHANGELOG)).isNotEmpty().isEqualTo(found("(?m)^\\| (\\d\\S+)", VERSIONS));
    }

    @Test
    void onlyTheTableOfVersionsNamesTheCommitsOfReleases() throws IOException {
        String commits = "(" + String.join("|", found("`(\\p{XDigit}{7})\\p{XDigit}*`", VERSIONS)) + ")";
        for (Path page : pages(REPOSITORY)) {
            if (!page.equals(VERSIONS)) {
                assertThat(found(commits, page)).as("commits in %s", page).isEmpty();
            }
        }
    }

    private static List<String> found(String pattern, Path page) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(page))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void everyPageThatCodeScriptsAndAlertsNameExists() throws IOException {
        List<Path> files = new ArrayList<>(SourceRulesTest.files(REPOSITORY, ""));
        files.addAll(SourceRulesTest.files(REPOSITORY.resolve(".ci"), ""));
        List<String> missing = new ArrayList<>();
        for (Path file : files) {
            if (!isSource(REPOSITORY.relativize(file))) {
                continue;
            }
            // This charset accepts any bytes, and some resources are binary.
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            if (!text.contains("docs/")) {
                continue;
            }
            for (String name : NAMED_PAGE
                    .matcher(text)
                    .results()
                    .map(match -> match.group())
                    .toList()) {
                if (!resolves(REPOSITORY.resolve(name.split("#", -1)[0]), name)) {
                    missing.add(REPOSITORY.relativize(file) + ": " + name);
                }
            }
        }
        assertThat(missing).isEmpty();
    }

    /** Leaves out what a checkout may also hold, such as the data and the logs of {@code ozone local}. */
    private static boolean isSource(Path file) {
        return file.toString().contains("/src/")
                || file.startsWith(".ci")
                || file.startsWith("testing")
                || file.endsWith("pom.xml")
                || file.toString().equals("ozone");
    }

    private static List<Path> pages(Path directory) throws IOException {
        return SourceRulesTest.files(directory, ".md");
    }

    private static Path target(Path page, String link) {
        String path = link.split("#", -1)[0];
        Path target = path.isEmpty() ? page : page.resolveSibling(path).normalize();
        if (!page.startsWith(TARBALL)) {
            return target;
        }
        // A link that leaves the tarball has no target, even if the repository has such a file.
        Path inTarball = TARBALL.relativize(target);
        return COPIED.contains(inTarball.getName(0).toString())
                ? REPOSITORY.resolve(inTarball)
                : TARBALL.resolve(inTarball.toString().replace("..", "outside"));
    }

    private boolean resolves(Path target, String link) throws IOException {
        int hash = link.indexOf('#');
        if (hash < 0 || !target.toString().endsWith(".md") || !Files.exists(target)) {
            return Files.exists(target);
        }
        if (!anchors.containsKey(target)) {
            anchors.put(target, new MarkdownPage(target).anchors());
        }
        return anchors.get(target).contains(link.substring(hash + 1));
    }
}
