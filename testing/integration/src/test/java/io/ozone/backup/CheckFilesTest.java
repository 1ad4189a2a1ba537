package io.ozone.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.error.OzoneException;
import io.ozone.wire.backup.CheckProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CheckFilesTest {
    private static Map<Long, List<Long>> fill(CheckFiles files, int count) throws IOException {
        Map<Long, List<Long>> expected = new TreeMap<>();
        Random random = new Random(1);
        for (long id = 0; id < count; id++) {
            long container = 1 + random.nextInt(5);
            files.add(container, Fact.NEEDED, id);
            expected.computeIfAbsent(container, any -> new ArrayList<>()).add(id);
            if (files.isFull()) {
                files.commit();
            }
        }
        files.commit();
        return expected;
    }

    private static void merge(CheckFiles files, Map<Long, List<Long>> into) throws IOException {
        files.merge((container, facts) ->
                into.put(container, facts.getNeededList().stream().sorted().toList()));
    }

    @Test
    void theMergeGivesEachContainerOnceWithAllThatWasCommitted(@TempDir Path directory) throws IOException {
        CheckFiles killed = new CheckFiles(directory, 150);
        Map<Long, List<Long>> expected = fill(killed, 1000);
        killed.add(1, Fact.NEEDED, -1);

        CheckFiles files = new CheckFiles(directory, 150);
        files.startAt(files.findProgress().orElseThrow());
        Map<Long, List<Long>> merged = new LinkedHashMap<>();
        merge(files, merged);

        assertThat(files.progress().getRuns()).isGreaterThan(5);
        assertThat(merged).containsExactlyEntriesOf(expected);
    }

    @Test
    void theNumberOfRunsDoesNotDependOnTheNumberOfContainers(@TempDir Path directory) throws IOException {
        CheckFiles files = new CheckFiles(directory, 40_000);
        int count = 120_000;
        for (long id = 0; id < count; id++) {
            files.add(id % 2000, Fact.NEEDED, id);
            if (files.isFull()) {
                files.commit();
            }
        }

        assertThat(files.progress().getRuns()).isEqualTo(3);
        assertThat(Files.size(directory.resolve("run-0"))).isLessThan(10 * 40_000);
    }

    @Test
    void aRunThatIsCutOrChangedAnywhereNeverGivesAPartOfAContainer(@TempDir Path directory) throws IOException {
        CheckFiles files = new CheckFiles(directory, 7);
        Map<Long, List<Long>> expected = fill(files, 20);
        Path run = directory.resolve("run-1");
        byte[] intact = Files.readAllBytes(run);
        List<byte[]> damaged = new ArrayList<>(List.of(Files.readAllBytes(directory.resolve("run-0"))));
        for (int i = 0; i < intact.length; i++) {
            byte[] flipped = intact.clone();
            flipped[i] ^= 1;
            damaged.addAll(List.of(flipped, Arrays.copyOf(intact, i)));
        }

        for (byte[] content : damaged) {
            Files.write(run, content);
            Map<Long, List<Long>> merged = new TreeMap<>();
            assertThatThrownBy(() -> merge(files, merged)).isInstanceOf(OzoneException.class);
            assertThat(expected.entrySet()).containsAll(merged.entrySet());
        }
    }

    @Test
    void aDamagedProgressIsNone(@TempDir Path directory) throws IOException {
        CheckFiles files = new CheckFiles(directory, 1);
        files.startAt(CheckProgress.newBuilder().setRuns(7).setKeys(1).build());
        files.commit();
        byte[] stored = Files.readAllBytes(directory.resolve("progress"));
        stored[1] ^= 1;
        Files.write(directory.resolve("progress"), stored);

        assertThat(files.findProgress()).isEmpty();
    }
}
