package io.ozone.scm.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RackTableTest {
    private static final List<String> BLANKS = List.of(" ", "\t", "  ", " \t ");
    private static final List<String> NOTHING = List.of("", "   ", "# host9 /rack9", "\t# a remark");

    /** Whatever the order, the white space and the remarks: a table means the racks that it was written from. */
    @Test
    void everyTableMeansWhatItWasWrittenFrom() throws IOException {
        for (long seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            Map<String, String> racks = new HashMap<>();
            for (int i = random.nextInt(50); i > 0; i--) {
                String host = random.nextBoolean() ? "host" + i + ".example.com" : "10.0.0." + i;
                racks.put(host, "/rack" + random.nextInt(5) + (random.nextBoolean() ? "" : "/row" + i));
            }
            assertThat(RackTable.parse(lines(random, racks)))
                    .as("seed %d", seed)
                    .isEqualTo(racks);
        }
    }

    /** Any line of a good table that loses or gains a word, or the slash of its rack, makes the table unusable. */
    @Test
    void oneBadLineIsNamedAndMakesTheTableUnusable() {
        for (long seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            List<String> lines = lines(random, Map.of("host1", "/rack1", "host2", "/rack2", "host3", "/rack1"));
            int at = random.nextInt(lines.size() + 1);
            lines.add(
                    at,
                    List.of("host4", "host4 rack1", "host4 /rack1 /rack2", "host4 /", "host4 //a")
                            .get((int) seed % 5));
            assertThatThrownBy(() -> RackTable.parse(lines))
                    .as("seed %d", seed)
                    .hasMessageStartingWith("line " + (at + 1) + ": ");
        }
    }

    @Test
    void twoRacksForOneHostAreRefused() {
        assertThatThrownBy(() -> RackTable.parse(List.of("host1 /rack1", "HOST1 /rack2")))
                .hasMessage("line 2: HOST1 is in /rack1 by an earlier line");
    }

    @Test
    void hostsAreFoundByNameAndByAddress(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("racks"), "Host1 /a\n127.0.0.1 /b\n");
        assertThat(new RackTable(file).lookUp(List.of("host1", "localhost", "127.0.0.2")))
                .isEqualTo(Map.of("host1", "/a", "localhost", "/b"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aTableSavedOnWindowsKeepsItsFirstLine(Charset charset, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("racks"), "\uFEFF127.0.0.1\t/a\r\n127.0.0.2 /b\r\n", charset);

        assertThat(new RackTable(file).lookUp(List.of("127.0.0.1", "127.0.0.2")))
                .isEqualTo(Map.of("127.0.0.1", "/a", "127.0.0.2", "/b"));
    }

    private static List<String> lines(Random random, Map<String, String> racks) {
        List<String> lines = new ArrayList<>();
        racks.forEach((host, rack) -> lines.add(any(random, BLANKS).repeat(random.nextInt(2))
                + host
                + any(random, BLANKS)
                + rack
                + (random.nextBoolean() ? "" : "/")
                + (random.nextBoolean() ? "" : any(random, BLANKS) + "# by the door")));
        for (int i = random.nextInt(5); i > 0; i--) {
            lines.add(any(random, NOTHING));
        }
        Collections.shuffle(lines, random);
        return lines;
    }

    private static String any(Random random, List<String> some) {
        return some.get(random.nextInt(some.size()));
    }
}
