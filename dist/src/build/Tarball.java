import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;

/**
 * Packs the distribution so that no byte depends on the time, the user or the umask of the build.
 *
 * <p>{@code lib/.stamp} names the archives of loaded classes, which the JVM accepts only with jars of the same time and
 * size. A build may give the jars in its directory new times, so the stamp there is a time. In the tarball their time
 * is fixed, and the stamp is that time and a digest of the jars.
 */
final class Tarball {
    private static final Pattern LEFT_OUT =
            Pattern.compile("(logs|ozone-data|share/cache)(/.*)?|\\.in-use|lib/\\.stamp");
    private static final Pattern EXECUTABLE = Pattern.compile("(bin|sbin|lib/native)/.*");
    private static final Pattern BUILT_JAR = Pattern.compile(".*/(ozone-.*|rocksdbjni|bouncycastle)\\.jar");

    private final TarArchiveOutputStream tar;
    private final String root;
    private final Instant time;

    private Tarball(TarArchiveOutputStream tar, String root, Instant time) {
        this.tar = tar;
        this.root = root;
        this.time = time;
    }

    /** Takes the distribution, the name of the tarball's directory, and the time of all files. */
    public static void main(String[] arguments) throws IOException, NoSuchAlgorithmException {
        Path home = Path.of(arguments[0]);
        Path file = home.resolveSibling(arguments[1] + ".tar.gz");
        GzipParameters gzip = new GzipParameters();
        // Most of the content is compressed already, so higher levels only slow each build down.
        gzip.setCompressionLevel(2);
        gzip.setBufferSize(1 << 16);
        try (var tar = new TarArchiveOutputStream(new GzipCompressorOutputStream(Files.newOutputStream(file), gzip))) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            new Tarball(tar, arguments[1], Instant.parse(arguments[2])).addAll(home);
        }
    }

    private void addAll(Path home) throws IOException, NoSuchAlgorithmException {
        MessageDigest jars = MessageDigest.getInstance("SHA-256");
        for (String name : names(home)) {
            Path file = home.resolve(name);
            if (Files.isDirectory(file)) {
                add(name.isEmpty() ? "" : name + "/", new byte[0]);
                continue;
            }
            byte[] content = BUILT_JAR.matcher(name).matches() ? normalized(file) : Files.readAllBytes(file);
            add(name, content);
            if (name.endsWith(".jar")) {
                jars.update(name.getBytes(StandardCharsets.UTF_8));
                jars.update(content);
            }
        }
        add("lib/.stamp", (time + " " + HexFormat.of().formatHex(jars.digest())).getBytes(StandardCharsets.UTF_8));
    }

    private static List<String> names(Path home) throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            return files.map(file -> home.relativize(file).toString())
                    .filter(LEFT_OUT.asMatchPredicate().negate())
                    .sorted()
                    .toList();
        }
    }

    private void add(String name, byte[] content) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(root + "/" + name);
        entry.setMode(entry.isDirectory() || EXECUTABLE.matcher(name).matches() ? 0755 : 0644);
        entry.setModTime(time.toEpochMilli());
        entry.setSize(content.length);
        tar.putArchiveEntry(entry);
        tar.write(content);
        tar.closeArchiveEntry();
    }

    /** Maven's jars record the umask, and Ant's jars the time. */
    private byte[] normalized(Path jar) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipFile in = ZipFile.builder().setPath(jar).get();
                ZipArchiveOutputStream out = new ZipArchiveOutputStream(bytes)) {
            for (ZipArchiveEntry entry : Collections.list(in.getEntries())) {
                ZipArchiveEntry copy = new ZipArchiveEntry(entry.getName());
                copy.setTime(time.toEpochMilli());
                copy.setMethod(entry.getMethod());
                copy.setCrc(entry.getCrc());
                copy.setSize(entry.getSize());
                copy.setCompressedSize(entry.getCompressedSize());
                out.addRawArchiveEntry(copy, in.getRawInputStream(entry));
            }
        }
        return bytes.toByteArray();
    }
}
