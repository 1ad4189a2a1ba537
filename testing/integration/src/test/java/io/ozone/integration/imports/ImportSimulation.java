package io.ozone.integration.imports;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs seeds of the {@link Move}. */
final class ImportSimulation {
    private static final long FIRST = Long.getLong("import.simulation.first", 1);

    private static final int SEEDS = Integer.getInteger("import.simulation.seeds", 15);

    private static final int SOAK_SEEDS = 300;

    @TempDir
    private Path directory;

    @TestFactory
    Stream<DynamicTest> theImportKeepsItsPromises() {
        return tests(LongStream.range(FIRST, FIRST + SEEDS));
    }

    @Tag("soak")
    @TestFactory
    Stream<DynamicTest> theImportKeepsItsPromisesWithManySeeds() {
        int count = System.getProperty("import.simulation.seeds") == null ? SOAK_SEEDS : 0;
        return tests(LongStream.range(FIRST + SEEDS, FIRST + SEEDS + count));
    }

    @Test
    void aSeedGivesTheSameHistoryEachTime() throws IOException {
        assertThat(run(FIRST)).isEqualTo(run(FIRST));
    }

    private Stream<DynamicTest> tests(LongStream seeds) {
        return seeds.mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> run(seed)));
    }

    private List<String> run(long seed) throws IOException {
        Path stores = Files.createTempDirectory(directory, "seed");
        try {
            return Move.run(seed, stores);
        } finally {
            MoreFiles.deleteRecursively(stores, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }
}
