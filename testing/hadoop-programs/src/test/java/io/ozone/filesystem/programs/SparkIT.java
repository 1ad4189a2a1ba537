package io.ozone.filesystem.programs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Spark in one process, with a table of Parquet files. */
@Tag("soak")
class SparkIT {
    private static final long SALES = Long.getLong("programs.rows", 100_000);
    private static final int DAY = 3;

    /** {@code spark-submit} gives these and a few more. */
    static final List<String> OPTIONS = Stream.concat(
                    Stream.of("-Dspark.master=local[2]", "-Dspark.ui.enabled=false", "-Dspark.driver.host=127.0.0.1"),
                    Stream.of("java.lang", "java.lang.invoke", "java.net", "java.nio", "java.util", "sun.nio.ch")
                            .map(name -> "--add-opens=java.base/" + name + "=ALL-UNNAMED"))
            .toList();

    @Test
    void aPartitionedTableIsWholeThoughTheLeadingOmIsKilledWhileItIsWritten() {
        Program job = Program.start(
                "spark",
                OPTIONS,
                "io.ozone.programs.DailySales",
                "ofs://cluster1/volume/bucket/sales",
                Long.toString(SALES),
                Integer.toString(DAY));
        SharedCluster.restartLeaderDuring(job, "Finished task");

        long[] sales =
                LongStream.range(0, SALES).filter(sale -> sale % 7 == DAY).toArray();
        assertThat(job.awaitSuccess())
                .contains(sales.length + " sales, " + 3 * LongStream.of(sales).sum() + " cents");
    }
}
