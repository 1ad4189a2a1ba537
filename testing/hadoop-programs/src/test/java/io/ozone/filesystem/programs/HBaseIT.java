package io.ozone.filesystem.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.Shape;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** HBase has its root directory and its WAL on ofs. Master, region server and ZooKeeper share one process. */
@Tag("soak")
class HBaseIT {
    private static final int ROWS_BETWEEN_KILLS = 500;

    /** {@code bin/hbase} gives these and a few more. */
    private static final List<String> OPTIONS = Stream.of(
                    "java.lang",
                    "java.lang.reflect",
                    "java.io",
                    "java.nio",
                    "java.util",
                    "java.util.concurrent",
                    "jdk.internal.misc",
                    "jdk.internal.ref",
                    "sun.nio.ch")
            .map(name -> "--add-opens=java.base/" + name + "=ALL-UNNAMED")
            .toList();

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"filesystem, FSHLogProvider", "asyncfs, AsyncFSWALProvider"})
    void acknowledgedRowsSurviveKillsOfADatanodeAndOfHBase(String provider, String providerClass) throws IOException {
        // With three datanodes, the killed datanode is certain to hold a replica of the WAL.
        try (ProcessCluster cluster = ProcessCluster.in(directory.resolve("hosts"))
                .shape(new Shape(1, 1, 3, 0))
                .start()) {
            writeSite(cluster, provider);
            long acknowledged;
            try (Program hbase = startHBase();
                    Program writer = client("write")) {
                awaitMoreRows(writer);
                assertThat(hbase.output()).contains(providerClass);
                Daemon datanode = cluster.daemon("dn1");
                datanode.kill();
                awaitMoreRows(writer);
                datanode.start();
                datanode.awaitUp();
                awaitMoreRows(writer);
                hbase.requireRunning();
                hbase.kill();
                writer.kill();
                acknowledged = rows("acknowledged", writer.output());
            }

            try (Program hbase = startHBase();
                    Program reader = client("read")) {
                // HBase may have stored the row whose reply did not arrive.
                assertThat(rows("read", reader.awaitSuccess())).isBetween(acknowledged, acknowledged + 1);
                assertThat(hbase.output()).contains("Recovered lease");
            }
        }
    }

    private void writeSite(ProcessCluster cluster, String provider) throws IOException {
        cluster.writeClientSite(directory);
        Map<String, String> site = new HashMap<>();
        site.put("hbase.rootdir", "ofs://" + cluster.daemon("om1").host().address() + "/volume/bucket/hbase");
        site.put("hbase.wal.provider", provider);
        site.put("hbase.tmp.dir", directory.resolve("hbase").toString());
        site.put("hbase.zookeeper.quorum", "127.0.0.1");
        site.put("hbase.zookeeper.property.clientPort", Integer.toString(Program.freePort()));
        site.put("hbase.master.hostname", "localhost");
        site.put("hbase.unsafe.regionserver.hostname", "localhost");
        for (String server : List.of("hbase.master", "hbase.regionserver")) {
            site.put(server + ".ipc.address", "127.0.0.1");
            site.put(server + ".port", "0");
            site.put(server + ".info.port", "-1");
        }
        Program.writeSite(directory.resolve("hbase-site.xml"), site);
    }

    private Program startHBase() {
        Program hbase = Program.startAt(directory, "hbase", OPTIONS, "org.apache.hadoop.hbase.master.HMaster", "start");
        hbase.awaitRunningWith("Master has completed initialization");
        return hbase;
    }

    private Program client(String action) {
        return Program.startAt(directory, "hbase", OPTIONS, "io.ozone.programs.NumberedRows", action);
    }

    private static void awaitMoreRows(Program writer) {
        long wanted = rows("acknowledged", writer.output()) + ROWS_BETWEEN_KILLS;
        writer.awaitRunningWith("acknowledged " + wanted + " rows");
    }

    private static long rows(String verb, String output) {
        return Pattern.compile(verb + " (\\d+) rows")
                .matcher(output)
                .results()
                .mapToLong(line -> Long.parseLong(line.group(1)))
                .max()
                .orElse(0);
    }
}
