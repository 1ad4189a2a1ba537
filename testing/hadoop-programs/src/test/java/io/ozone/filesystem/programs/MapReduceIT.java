package io.ozone.filesystem.programs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hadoop's benchmark jobs in one process: they write rows, sort them, and check the order. */
@Tag("soak")
class MapReduceIT {
    private static final String JOBS = "org.apache.hadoop.examples.terasort.";
    private static final String TOP = "ofs://cluster1/volume/bucket/tera/";

    /** A row has 100 bytes. */
    private static final String ROWS = System.getProperty("programs.rows", "100000");

    /** Three are left then, one for each file of rows. */
    private static final String FIRST_TASK_IS_DONE = "_m_000000_0' done.";

    @Test
    void allRowsAreSortedThoughTheLeadingOmIsKilledMeanwhile() throws IOException {
        job("TeraGen", "-Dmapreduce.job.maps=4", ROWS, TOP + "rows").awaitSuccess();

        Program sort = job("TeraSort", TOP + "rows", TOP + "sorted");
        SharedCluster.restartLeaderDuring(sort, FIRST_TASK_IS_DONE);
        sort.awaitSuccess();

        job("TeraValidate", TOP + "sorted", TOP + "report").awaitSuccess();
        job("TeraChecksum", TOP + "rows", TOP + "checksum").awaitSuccess();
        // Each fault in the order would be a line here, beside the checksum of all rows.
        assertThat(SharedCluster.read("tera/report/part-r-00000"))
                .isEqualTo("checksum\t" + SharedCluster.read("tera/checksum/part-r-00000"));
    }

    private static Program job(String name, String... arguments) {
        return Program.start("mapreduce", List.of(), JOBS + name, arguments);
    }
}
