package io.ozone.filesystem.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.cluster.EmbeddedCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same programs on a cluster in one process, as {@code ozone local} starts it. */
@Tag("soak")
class EmbeddedClusterIT {
    private static final String ROWS = "20000";

    @TempDir
    Path directory;

    @Test
    void rowsAreSortedTreesCopiedAndTablesStored() throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.at(directory.resolve("cluster"))
                .ephemeralPorts()
                .datanodes(1)
                .withoutS3()
                .start()) {
            cluster.awaitWritable(Duration.ofSeconds(60));
            String top = "ofs://" + cluster.address("om.client") + "/volume/bucket/";

            run("mapreduce", "org.apache.hadoop.examples.terasort.TeraGen", ROWS, top + "rows");
            run("mapreduce", "org.apache.hadoop.examples.terasort.TeraSort", top + "rows", top + "sorted");
            run("mapreduce", "org.apache.hadoop.examples.terasort.TeraValidate", top + "sorted", top + "report");
            try (var client = cluster.client();
                    var report = client.bucket("volume", "bucket").get("report/part-r-00000")) {
                assertThat(new String(report.readAllBytes(), StandardCharsets.UTF_8))
                        .startsWith("checksum\t")
                        .hasLineCount(1);
            }

            Path tree = directory.resolve("tree");
            Path back = directory.resolve("back");
            DistCpIT.write(tree);
            run("mapreduce", "org.apache.hadoop.tools.DistCp", tree.toUri().toString(), top + "copy");
            run(
                    "mapreduce",
                    "org.apache.hadoop.tools.DistCp",
                    top + "copy",
                    back.toUri().toString());
            assertThat(DistCpIT.digests(back)).isEqualTo(DistCpIT.digests(tree));

            assertThat(run("spark", "io.ozone.programs.DailySales", top + "sales", "70", "3"))
                    .contains("10 sales, 1035 cents");
        }
    }

    private String run(String build, String mainClass, String... arguments) throws IOException {
        Path site = Files.createDirectories(directory.resolve("site"));
        List<String> options = build.equals("spark") ? SparkIT.OPTIONS : List.of();
        return Program.startAt(site, build, options, mainClass, arguments).awaitSuccess();
    }
}
