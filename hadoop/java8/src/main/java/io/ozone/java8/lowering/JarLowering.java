package io.ozone.java8.lowering;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.Opcodes;

/**
 * Turns a jar into a multi-release jar. Java 17 and later load the classes as they were compiled, and earlier releases
 * load lowered copies. Fails if a lowered class needs a method that Java 8 lacks.
 */
public final class JarLowering {
    private static final String ORIGINALS = "META-INF/versions/17/";
    /** Fixed, so that the build is reproducible. */
    private static final LocalDateTime TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    private JarLowering() {}

    /** @param arguments the jar, and then the classes and members that the check leaves out */
    public static void main(String[] arguments) throws IOException {
        Path jar = Path.of(arguments[0]);
        Map<String, byte[]> files = read(jar);
        Map<String, byte[]> classes = new TreeMap<>(files);
        classes.entrySet().removeIf(file -> !isTooNew(file.getKey(), file.getValue()));
        classes.forEach((name, bytes) -> files.put(ORIGINALS + name, bytes));

        ClassLowering lowering = new ClassLowering(classes.values());
        classes.replaceAll((name, bytes) -> lowering.lower(bytes));
        files.putAll(classes);
        check(new Java8Api(files), classes, List.of(arguments).subList(1, arguments.length));

        files.put(
                JarFile.MANIFEST_NAME, "Manifest-Version: 1.0\nMulti-Release: true\n".getBytes(StandardCharsets.UTF_8));
        write(jar, files);
    }

    private static boolean isTooNew(String name, byte[] bytes) {
        return name.endsWith(".class")
                && !name.startsWith("META-INF/")
                && ByteBuffer.wrap(bytes).getShort(6) > Opcodes.V1_8;
    }

    private static void check(Java8Api api, Map<String, byte[]> classes, List<String> exempt) {
        List<String> problems = new ArrayList<>();
        classes.forEach(
                (name, bytes) -> api.missingIn(bytes).forEach(member -> problems.add(name + " uses " + member)));
        problems.removeIf(problem -> exempt.stream().anyMatch(problem::contains));
        if (!problems.isEmpty()) {
            throw new IllegalStateException(
                    "Java 8 lacks these members. Avoid them, or add replacements to the module hadoop/java8:\n"
                            + String.join("\n", problems));
        }
    }

    private static Map<String, byte[]> read(Path jar) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                files.put(entry.getName(), zip.getInputStream(entry).readAllBytes());
            }
        }
        return files;
    }

    private static void write(Path jar, Map<String, byte[]> files) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTimeLocal(TIME);
                zip.putNextEntry(entry);
                zip.write(file.getValue());
            }
        }
    }
}
