import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes what the distribution says about its libraries: NOTICE, their license texts, and a CycloneDX SBOM. */
final class Libraries {
    private static final Pattern LEGAL_FILE = Pattern.compile("(?i)(?!.*\\.class$).*(licen[cs]e|notice|copying)[^/]*");
    private static final Pattern OWN_LICENSE = Pattern.compile("(?i)(.*/)?licen[cs]e(\\.txt|\\.md)?");
    private static final Pattern APACHE = Pattern.compile("(?i).*apache.*2.*");
    private static final String NOTICE = """
            Ozone is licensed under the Apache License 2.0; see LICENSE.

            This distribution bundles the libraries below, in lib/ and in the jar for Hadoop in share/ozone/lib/.
            Each library is under its own license. Where a library offers several licenses, all are listed.
            The license texts and copyright notices are in licenses/, and those of a Java runtime in runtime/legal/.
            """;

    private record Library(String group, String artifact, String version, String url, List<String> licenses) {
        static Library parse(String line) {
            List<String> fields = List.of(line.split("\\|"));
            return new Library(
                    fields.get(0), fields.get(1), fields.get(2), fields.get(3), fields.subList(4, fields.size()));
        }

        String name() {
            return artifact + "-" + version;
        }

        Path jarIn(Path repository) {
            return repository.resolve(Path.of(group.replace('.', '/'), artifact, version, name() + ".jar"));
        }
    }

    /** Takes the distribution, its version, the list of libraries, Maven's local repository and the added texts. */
    public static void main(String[] arguments) throws IOException {
        Path home = Path.of(arguments[0]);
        List<Library> libraries = Files.readAllLines(Path.of(arguments[2])).stream()
                .sorted()
                .distinct()
                .map(Library::parse)
                .toList();
        List<String> missing = new ArrayList<>();
        for (Library library : libraries) {
            Path added = Path.of(arguments[4], library.group() + ".txt");
            if (!copyTexts(library, library.jarIn(Path.of(arguments[3])), added, home)) {
                missing.add("%s %s has no license text; put it into %s"
                        .formatted(library.name(), library.licenses(), added));
            }
        }
        if (!missing.isEmpty()) {
            missing.forEach(System.err::println);
            System.exit(1);
        }
        Files.writeString(home.resolve("NOTICE"), notice(libraries));
        Files.writeString(home.resolve("share/ozone/sbom.cdx.json"), sbom(arguments[1], libraries));
    }

    /** Returns whether the library's own license is among the texts. */
    private static boolean copyTexts(Library library, Path jar, Path added, Path home) throws IOException {
        Path directory = Files.createDirectories(home.resolve("licenses").resolve(library.name()));
        boolean licensed = false;
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (LEGAL_FILE.matcher(entry.getName()).matches()) {
                    String name = entry.getName().replace("META-INF/", "").replace('/', '-');
                    Files.copy(zip.getInputStream(entry), directory.resolve(name));
                    licensed |= OWN_LICENSE.matcher(entry.getName()).matches();
                }
            }
        }
        // Unlike the MIT and BSD licenses, this text names no copyright holder, so one copy fits all libraries.
        if (library.licenses().stream().anyMatch(APACHE.asMatchPredicate())) {
            Files.copy(home.resolve("LICENSE"), directory.resolve("Apache-2.0.txt"));
            licensed = true;
        }
        if (Files.exists(added)) {
            Files.copy(added, directory.resolve(added.getFileName()));
            licensed = true;
        }
        return licensed;
    }

    private static String notice(List<Library> libraries) {
        StringBuilder text = new StringBuilder(NOTICE);
        for (Library library : libraries) {
            text.append("\n%s:%s:%s\n".formatted(library.group(), library.artifact(), library.version()));
            library.licenses().forEach(license -> text.append(license.indent(4)));
            text.append(library.url().indent(4));
        }
        return text.toString();
    }

    /** The SBOM has neither a time nor a serial number, so that builds are equal. */
    private static String sbom(String version, List<Library> libraries) {
        ObjectNode sbom = JsonMapper.shared().createObjectNode();
        sbom.put("bomFormat", "CycloneDX").put("specVersion", "1.6").put("version", 1);
        Library ozone = new Library("io.ozone", "ozone", version, "", List.of("Apache-2.0"));
        describe(ozone, sbom.putObject("metadata").putObject("component").put("type", "application"));
        ArrayNode components = sbom.putArray("components");
        libraries.forEach(library -> describe(library, components.addObject().put("type", "library")));
        return sbom.toPrettyString() + "\n";
    }

    private static void describe(Library library, ObjectNode component) {
        component.put("group", library.group()).put("name", library.artifact()).put("version", library.version());
        component.put("purl", "pkg:maven/%s/%s@%s".formatted(library.group(), library.artifact(), library.version()));
        ArrayNode licenses = component.putArray("licenses");
        for (String name : library.licenses()) {
            ObjectNode license = licenses.addObject().putObject("license");
            if (APACHE.matcher(name).matches()) {
                license.put("id", "Apache-2.0");
            } else {
                license.put("name", name);
            }
        }
    }
}
