package io.ozone.filesystem.programs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hadoop's tool that copies trees from one file system to another. */
@Tag("soak")
class DistCpIT {
    private static final String COPY = "ofs://cluster1/volume/bucket/copy";
    private static final String FIRST_FILE_IS_BEGUN = "RetriableFileCopyCommand: Copying";
    private static final List<String> FOLDERS = List.of("a", "a/b", "c", "with a space/d", "e");

    /** Of each file; the largest has more than one chunk. */
    private static final int[] LENGTHS = {0, 1, 4096, 65_537, 1 << 20, 5_000_000};

    @TempDir
    Path directory;

    @Test
    void aTreeComesBackAsItWasThoughTheLeadingOmIsKilledOnBothWays() throws IOException {
        Path tree = directory.resolve("tree");
        write(tree);
        Path back = directory.resolve("back");

        copyWhileTheLeaderDies(tree.toUri().toString(), COPY);
        copyWhileTheLeaderDies(COPY, back.toUri().toString());

        assertThat(digests(back)).isEqualTo(digests(tree)).hasSize(FOLDERS.size() * LENGTHS.length);
    }

    private static void copyWhileTheLeaderDies(String from, String to) {
        Program copy = Program.start("mapreduce", List.of(), "org.apache.hadoop.tools.DistCp", from, to);
        SharedCluster.restartLeaderDuring(copy, FIRST_FILE_IS_BEGUN);
        copy.awaitSuccess();
    }

    static void write(Path tree) throws IOException {
        Random random = new Random(1);
        for (String folder : FOLDERS) {
            Files.createDirectories(tree.resolve(folder));
            for (int length : LENGTHS) {
                byte[] content = new byte[length];
                random.nextBytes(content);
                Files.write(tree.resolve(folder).resolve("file of " + length), content);
            }
        }
    }

    /** Without the checksums that Hadoop stores beside local files. */
    static Map<String, Integer> digests(Path tree) throws IOException {
        Map<String, Integer> digests = new TreeMap<>();
        try (Stream<Path> files = Files.walk(tree)) {
            files.filter(file -> Files.isRegularFile(file) && !file.toString().endsWith(".crc"))
                    .forEach(file -> digests.put(tree.relativize(file).toString(), digest(file)));
        }
        return digests;
    }

    private static int digest(Path file) {
        try {
            return Arrays.hashCode(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
