package io.ozone.filesystem.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.Shape;
import io.ozone.harness.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints what an hsync of 1 KB costs in Ozone and in HDFS. Each system has three datanodes, as separate processes
 * on the same disk. Only errors and wrong data fail the test.
 *
 * <p>For the longest run, use {@code testing/run SyncFiguresIT -Dsyncs.long=1000000}.
 */
@Tag("soak")
class SyncFiguresIT {
    private static final String WARM_UP = System.getProperty("syncs.warmup", "60000");
    private static final String ROUND = System.getProperty("syncs.round", "24000");
    private static final String LONG_RUN = System.getProperty("syncs.long", "250000");

    private static final String SERVERS = "org.apache.hadoop.hdfs.server.";

    /** HDFS and the client get the compiler, collector and heap of Ozone's daemons. */
    private static final List<String> OPTIONS =
            List.of("-XX:TieredStopAtLevel=4", "-XX:-UseSerialGC", "-XX:+UseG1GC", "-Xmx1g");

    private final List<Program> daemons = new ArrayList<>();

    @TempDir
    Path directory;

    @Test
    void syncsAreMeasuredBesideHdfs() throws IOException {
        Path site = directory.resolve("site");
        try (ProcessCluster cluster = ProcessCluster.in(directory.resolve("hosts"))
                .shape(new Shape(1, 1, 3, 0))
                .jvm(JavaCommand.production())
                .defaultTiming()
                .start()) {
            cluster.writeClientSite(site);
            String hdfs = startHdfs(site);

            String output = Program.startAt(
                            site,
                            "hdfs",
                            OPTIONS,
                            "io.ozone.programs.SyncFigures",
                            "ofs:///volume/bucket",
                            hdfs + "/figures",
                            WARM_UP,
                            ROUND,
                            LONG_RUN)
                    .awaitSuccess(Duration.ofHours(8));

            System.out.println(output);
            assertThat(output).contains("synced / written at once");
            daemons.forEach(Program::requireRunning);
        } finally {
            daemons.forEach(Program::kill);
        }
    }

    /** Returns the URI. Each datanode stores its blocks in its own temporary directory. */
    private String startHdfs(Path site) throws IOException {
        // The daemons need these directories, and the published jar lacks them.
        for (String pages : List.of("hdfs", "datanode", "static")) {
            Files.createDirectories(site.resolve("webapps").resolve(pages));
        }
        String address = "127.0.0.1:" + Program.freePort();
        Program.writeSite(
                site.resolve("hdfs-site.xml"),
                Map.of(
                        "fs.defaultFS", "hdfs://" + address,
                        "dfs.namenode.name.dir",
                                directory.resolve("names").toUri().toString(),
                        "dfs.namenode.replication.min", "3",
                        "dfs.namenode.redundancy.considerLoad", "false",
                        "dfs.namenode.http-address", "127.0.0.1:0",
                        "dfs.datanode.address", "127.0.0.1:0",
                        "dfs.datanode.ipc.address", "127.0.0.1:0",
                        "dfs.datanode.http.address", "127.0.0.1:0"));
        Program.startAt(site, "hdfs", List.of(), SERVERS + "namenode.NameNode", "-format")
                .awaitSuccess();
        daemons.add(Program.startAt(site, "hdfs", OPTIONS, SERVERS + "namenode.NameNode"));
        daemons.get(0).awaitRunningWith("NameNode RPC up");
        for (int i = 0; i < 3; i++) {
            daemons.add(Program.startAt(site, "hdfs", OPTIONS, SERVERS + "datanode.DataNode"));
        }
        daemons.stream().skip(1).forEach(datanode -> datanode.awaitRunningWith("Successfully sent block report"));
        return "hdfs://" + address;
    }
}
