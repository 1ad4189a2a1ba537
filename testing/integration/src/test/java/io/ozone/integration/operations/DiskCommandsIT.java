package io.ozone.integration.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.harness.Invocation;
import io.ozone.harness.Repository;
import io.ozone.wire.Pipeline;
import io.ozone.wire.PipelineState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands of {@code docs/operating/disks.md}, as they are printed, with directories in place of the disks. */
@Tag("soak")
@Timeout(600)
final class DiskCommandsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    Path directory;

    private EmbeddedCluster cluster;
    private OzoneClient client;
    private OzoneBucket bucket;
    private Path first;
    private int keys;

    private void start(int datanodes) {
        cluster = EmbeddedCluster.at(directory.resolve("cluster"))
                .datanodes(datanodes)
                .ephemeralPorts()
                .withoutS3()
                .set("ozone.datanode.disk.check.interval", "300ms")
                .set("ozone.scm.pipeline.destroy.timeout", "5s")
                .set("hdds.scm.pipeline.missing.timeout", "10s")
                .start();
        cluster.awaitWritable(TIMEOUT);
        client = cluster.client();
        client.createVolume("v1", VolumeOptions.DEFAULT);
        client.createBucket("v1", "b1", BucketOptions.DEFAULT);
        bucket = client.bucket("v1", "b1");
        first = directory.resolve("cluster/datanode1/data");
        write();
    }

    @AfterEach
    void stop() {
        if (client != null) {
            client.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void theOnlyDiskOfOneOfThreeNodesIsReplacedAndGetsAllCopies() throws IOException {
        start(3);
        Invocation.output(cluster.clientSettings(), "admin pipeline close --all");
        leadNewPipeline();
        String host = " " + cluster.datanode(0).uuid();
        assertThat(run("retire", first, host).err()).contains("no working disk besides");
        Files.move(first, directory.resolve("old"));
        awaitFailure();
        write();
        // Late writes may have created directories there, which a new disk's mount would hide.
        Files.move(Files.createDirectories(first), directory.resolve("hidden"));

        succeed("replace", first, host, "is replaced");

        assertThat(Invocation.output(cluster.clientSettings(), "admin datanode list --nodes-with-failed-volumes"))
                .doesNotContain("HEALTHY");
        succeed("replace", first, host, "nothing is left to replace");
        restart();
        cluster.killDatanode(1);
        cluster.killDatanode(2);
        readAll();
    }

    @Test
    void singleReplicasMoveOffARetiredDiskAndAreGivenUpOnlyOnRequest() throws IOException {
        start(1);
        Path added = directory.resolve("added");
        succeed("add", added, " --dry-run", "would be");
        assertThat(added).doesNotExist();
        succeed("add", added, "", "is in use");
        succeed("retire", first, "", "is retired");
        assertThat(dataFiles(first)).isZero();
        write();
        restart();
        succeed("retire", first, "", "is retired already");
        readAll();
        Invocation.output(cluster.clientSettings(), "admin scm deletedBlocksTxn summary");

        cluster.killDatanode(0);
        Path old = Files.move(added, directory.resolve("old"));
        long files = dataFiles(old);
        cluster.startDatanode(0);
        awaitFailure();
        Invocation refused = run("replace", added, "");
        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.err()).contains("may hold the last copy of");
        assertThat(added).doesNotExist();
        Matcher option = Pattern.compile(" --accept-loss [0-9,]+").matcher(refused.err());
        assertThat(option.find()).as(refused.err()).isTrue();
        assertThat(run("replace", added, " --accept-loss 999999").err()).contains(option.group() + ",999999");
        succeed("replace", added, option.group(), "Keep the old disk");
        assertThat(dataFiles(old)).isEqualTo(files).isPositive();

        succeed("add", old, "", "restart the node");
        restart();
        readAll();
    }

    /** No replica on the failed disk then stops the pipeline, so its leader must give way by itself. */
    private void leadNewPipeline() {
        cluster.awaitWritable(TIMEOUT);
        String leader = cluster.datanode(0).uuid();
        Awaitility.await().atMost(TIMEOUT).ignoreExceptions().until(() -> {
            Pipeline open = cluster.pipelines().stream()
                    .filter(pipeline -> pipeline.getState() == PipelineState.PIPELINE_OPEN)
                    .findFirst()
                    .orElseThrow();
            for (int i = 1; i < cluster.datanodes(); i++) {
                if (cluster.datanode(i).uuid().equals(open.getLeader())) {
                    cluster.datanode(i).transferLeadership(open.getId(), leader);
                }
            }
            return open.getLeader().equals(leader);
        });
    }

    private Invocation run(String verb, Path disk, String more) throws IOException {
        String printed = Files.readAllLines(Repository.resolve("docs/operating/disks.md")).stream()
                .filter(line -> line.startsWith("ozone admin disk " + verb))
                .findFirst()
                .orElseThrow();
        return Invocation.of(
                cluster.clientSettings()
                        .with(
                                "hdds.datanode.hostname",
                                cluster.datanode(0).self().getHost()),
                printed.substring("ozone ".length(), printed.indexOf('/')) + disk + more + " --timeout 2m");
    }

    private void succeed(String verb, Path disk, String more, String result) throws IOException {
        Invocation done = run(verb, disk, more);
        assertThat(done.exitCode()).as(done.err()).isZero();
        assertThat(done.out()).contains(result);
    }

    private void awaitFailure() {
        Awaitility.await()
                .atMost(TIMEOUT)
                .until(() -> !cluster.datanode(0).failedDisks().isEmpty());
    }

    private void restart() {
        cluster.killDatanode(0);
        cluster.startDatanode(0);
        assertThat(cluster.datanode(0).diskWarnings()).isEmpty();
    }

    private static long dataFiles(Path disk) throws IOException {
        try (Stream<Path> files = Files.walk(disk)) {
            return files.filter(file -> file.toString().endsWith(".data")).count();
        }
    }

    private void write() {
        for (int i = 0; i < 5; i++, keys++) {
            bucket.put("key" + keys, ByteBuffer.wrap(content(keys)), PutOptions.DEFAULT);
        }
    }

    /** SCM learns of a restarted datanode's replicas a little later. */
    private void readAll() {
        Awaitility.await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            for (int i = 0; i < keys; i++) {
                try (InputStream in = bucket.get("key" + i)) {
                    assertThat(in.readAllBytes()).isEqualTo(content(i));
                }
            }
        });
    }

    private static byte[] content(int number) {
        byte[] bytes = new byte[100_000];
        new SplittableRandom(number).nextBytes(bytes);
        return bytes;
    }
}
