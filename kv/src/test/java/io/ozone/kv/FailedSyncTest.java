package io.ozone.kv;

import static io.ozone.kv.TestTables.COUNTS;
import static io.ozone.kv.TestTables.SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ozone.common.error.OzoneException;
import io.ozone.kv.buffer.ReplicatedStore;
import io.ozone.kv.buffer.ReplicatedStoreOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One sync fails and later ones succeed, which is how Linux reports a lost page. Needs {@code strace}, which injects
 * the error.
 */
@Tag("slow")
class FailedSyncTest {
    @TempDir
    Path folder;

    /** Flushes row after row and prints the durable position; after a failure it tries a few more times. */
    static final class Writer {
        private Writer() {}

        public static void main(String[] arguments) {
            ReplicatedStore store =
                    ReplicatedStore.open(Path.of(arguments[0]), SCHEMA, ReplicatedStoreOptions.defaults());
            int refused = 0;
            for (long i = 1; i < 100 && refused < 3; i++) {
                try {
                    Tx tx = store.begin();
                    tx.put(COUNTS, "last", i);
                    store.commit(tx, new Applied(1, i));
                    System.out.println(store.flush().index());
                } catch (OzoneException e) {
                    System.out.println("refused");
                    refused++;
                }
            }
            store.close();
        }
    }

    /**
     * @param sync number of the failing sync, counted for each thread: of a table's file, of the list of files, or of
     *     a directory
     */
    @ParameterizedTest
    @ValueSource(ints = {20, 21, 22})
    void aStoreWhoseSyncFailedTakesNothingMore(int sync) throws Exception {
        assumeTrue(isThere("strace"), "strace is not installed");
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(
                        "strace",
                        "-f",
                        "--seccomp-bpf",
                        "-o",
                        folder.resolve("trace").toString(),
                        "-e",
                        "trace=fsync,fdatasync",
                        "-e",
                        "inject=fsync,fdatasync:error=EIO:when=" + sync,
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Writer.class.getName(),
                        folder.resolve("db").toString())
                .redirectOutput(output.toFile())
                .redirectError(folder.resolve("errors").toFile())
                .start();
        assertThat(process.waitFor()).isZero();

        List<String> lines = Files.readAllLines(output, StandardCharsets.UTF_8).stream()
                .filter(line -> line.matches("\\d+|refused"))
                .toList();
        assertThat(lines).endsWith("refused", "refused", "refused").hasSizeLessThan(99);
        long flushed = lines.size() - 3;
        assertThat(lines.subList(0, (int) flushed)).doesNotContain("refused");
        try (ReplicatedStore store =
                ReplicatedStore.open(folder.resolve("db"), SCHEMA, ReplicatedStoreOptions.defaults())) {
            assertThat(store.applied().index()).isGreaterThanOrEqualTo(flushed);
            assertThat(store.reader().get(COUNTS, "last"))
                    .contains(store.applied().index());
        }
    }

    private static boolean isThere(String program) throws InterruptedException {
        try {
            return new ProcessBuilder(program, "-V")
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            return false;
        }
    }
}
