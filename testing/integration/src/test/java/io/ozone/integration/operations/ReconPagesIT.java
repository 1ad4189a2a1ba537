package io.ozone.integration.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.common.storage.Space;
import io.ozone.common.time.Clock;
import io.ozone.harness.Invocation;
import io.ozone.harness.LiveFiles;
import io.ozone.harness.cluster.BlockSpace;
import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.cluster.Groups;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.ReconClient;
import io.ozone.harness.cluster.Role;
import io.ozone.harness.cluster.Shape;
import io.ozone.harness.network.Network;
import io.ozone.integration.blocks.BlockNemesis;
import io.ozone.recon.watch.CapacityHistory;
import io.ozone.wire.Replication;
import io.ozone.wire.ReplicationType;
import io.ozone.wire.om.BucketLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import tools.jackson.databind.json.JsonMapper;

/**
 * An operator is paged, and opens Recon in a browser. Pictures of all pages stay in {@code target/proof/recon}.
 */
@Timeout(900)
@ResourceLock(Network.INTERFACES)
final class ReconPagesIT {
    private static final String RAISE_QUOTA = "sh bucket setquota /sales/reports --space-quota 6.0MB";
    private static final String ODD_NAME = "<img src=x onerror=alert(1)> 数据 #1&a=100%?";

    /** The address of each page, and something that it shows in the end. */
    private static final List<Map.Entry<String, String>> PAGES = List.of(
            Map.entry("overview", "Free space"),
            Map.entry("datanodes", "1 failed"),
            Map.entry("containers", "backup"),
            Map.entry("container?id=1", "only-copy"),
            Map.entry("pipelines", "leads"),
            Map.entry("volumes", "sales"),
            Map.entry("buckets", "2.8 MB of 3 MB"),
            Map.entry("usage?path=/sales/tables", "Keys by size"),
            Map.entry("capacity", LocalDate.now(ZoneOffset.UTC).minusDays(3).toString()),
            Map.entry("writes", "Open uploads"),
            Map.entry("deletions", "SCM: parked"),
            Map.entry("groups", "unreachable"));

    @TempDir
    Path directory;

    @Test
    void theOverviewShowsFourFaultsInTheOrderOfDamageWithTheirNextSteps() throws Exception {
        try (Browser browser = new Browser();
                ProcessCluster cluster = start();
                Groups groups = new Groups(cluster);
                BlockSpace space = new BlockSpace(groups);
                OzoneClient client = cluster.client()) {
            Daemon recon = cluster.all(Role.RECON).get(0);
            String home = "http://" + recon.host().address() + ":9888/";
            ReconClient api = new ReconClient(recon.host().address() + ":9888");
            fill(client);
            api.await("/clusterState", "/keys", 10);
            Space now = space(api);
            recon.kill();
            writeHistory(recon.host().data().resolve("metadata/recon.db"), now);
            groups.awaitWhole(Role.OM);
            groups.transfer(Role.OM);
            recon.start();
            recon.awaitUp();
            api.await("/clusterState", "/keys", 10);

            Path disk = diskOfTheOnlyCopy(space);
            Daemon datanode =
                    cluster.daemon(directory.relativize(disk).getName(0).toString());
            BlockNemesis.breakDisk(disk);
            groups.awaitWhole(Role.OM);
            Daemon leader = groups.awaitLeader(Role.OM);
            Daemon follower = cluster.all(Role.OM).stream()
                    .filter(om -> om != leader)
                    .findFirst()
                    .orElseThrow();
            follower.pause();
            put(client, "reports", "december.pdf", 970 << 10);

            browser.open(home);
            browser.sees(
                    "data loss",
                    "1 container without",
                    "1 key affected",
                    "Next: ",
                    "backup",
                    "at risk",
                    "A disk of datanode " + datanode.host().address(),
                    "Next: If the disk can return, mount it",
                    "at risk",
                    "OM " + follower.host().name() + " lags by",
                    "Next: Stop no other OM",
                    "warning",
                    "Bucket /sales/reports has used 94 %",
                    "Next: ",
                    "ozone " + RAISE_QUOTA);
            browser.at(By.cssSelector(".problems a"), link -> link.sendKeys(Keys.ENTER));
            browser.sees("Container 1", "/sales/scratch/only-copy");
            walkIntoTheTreemap(browser);
            for (String page : List.of("overview", "buckets", "usage?path=/sales/tables")) {
                browser.open(home + "#/" + page);
                browser.sees("Only in snapshots", page.equals("buckets") ? "3 MB in 1" : "3 MB");
            }
            lookAtAllPages(browser, home);
            assertThat(browser.errors()).isEmpty();

            // With new disks, also for its Raft logs, the datanode forgets the container. Recon must not.
            follower.resume();
            datanode.kill();
            Daemon.delete(disk);
            Daemon.delete(datanode.host().data().resolve("metadata/ratis"));
            // The operator gives up each disk and log by deleting its file.
            try (Stream<Path> files = Files.walk(datanode.host().data().resolve("metadata"))) {
                files.filter(file -> Files.isRegularFile(file)
                                && file.getParent()
                                        .getParent()
                                        .getFileName()
                                        .toString()
                                        .startsWith("datanode-"))
                        .toList()
                        .forEach(Daemon::delete);
            }
            datanode.start();
            browser.open(home);
            browser.sees("data loss", "1 container vanished: 1 key affected", "Next: ", "backup");
            browser.at(By.cssSelector(".problems a"), WebElement::click);
            browser.sees("Container 1", "vanished", "/sales/scratch/only-copy");
            put(client, "scratch", "only-copy", 5000);
            Invocation.output(cluster.settings(), RAISE_QUOTA);
            api.awaitProblems();

            cluster.all(Role.SCM).get(0).kill();
            browser.open(home);
            browser.sees("outage", "No SCM leads", "ozone --daemon start scm", "no current view of datanodes");
            recon.kill();
            browser.sees("Recon does not answer");
        }
    }

    private ProcessCluster start() {
        return ProcessCluster.in(directory)
                .shape(new Shape(3, 1, 3, 0, 1))
                .with("ozone.datanode.disk.check.interval", "1s")
                .with("ozone.recon.refresh.interval", "1s")
                .with("ozone.scm.pipeline.owner.container.count", "1")
                .withOwn(host -> Map.of(
                        "hdds.datanode.dir",
                        host.data().resolve("disk1") + "," + host.data().resolve("disk2")))
                .start();
    }

    private static void fill(OzoneClient client) throws IOException {
        client.createVolume("sales", VolumeOptions.DEFAULT);
        client.createBucket(
                "sales",
                "scratch",
                BucketOptions.DEFAULT.withReplication(Replication.newBuilder()
                        .setType(ReplicationType.RATIS)
                        .setFactor(1)
                        .build()));
        client.createBucket("sales", "reports", BucketOptions.DEFAULT.withSpaceQuota(3 << 20));
        client.createBucket("sales", "tables", BucketOptions.DEFAULT.withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED));
        put(client, "scratch", "only-copy", 5000);
        put(client, "tables", ODD_NAME + "/inside", 1 << 20);
        for (int month = 1; month <= 8; month++) {
            put(client, "tables", "month=" + month + "/part-0.parquet", month * month * 10_000);
        }
        put(client, "tables", "dropped", 1 << 20);
        client.bucket("sales", "tables").snapshots().create("monday");
        client.bucket("sales", "tables").delete("dropped");
    }

    private static Space space(ReconClient api) {
        return JsonMapper.shared().treeToValue(api.get("/capacity").get("now"), Space.class);
    }

    /** Ten days at a pace that fills the disks in a hundred more. */
    private static void writeHistory(Path store, Space now) {
        AtomicLong hoursAgo = new AtomicLong();
        long start = System.currentTimeMillis();
        Clock past = new Clock() {
            @Override
            public long millis() {
                return start - Duration.ofHours(hoursAgo.get()).toMillis();
            }

            @Override
            public long nanos() {
                return System.nanoTime();
            }
        };
        try (CapacityHistory history = new CapacityHistory(store, past)) {
            while (hoursAgo.addAndGet(12) <= 240) {
                long less = hoursAgo.get() * now.remaining() / 2400;
                history.record(
                        new Space(now.capacity() + less, now.used(), now.remaining() + less, now.otherUsed() - less));
            }
        }
    }

    private static void put(OzoneClient client, String bucket, String key, int bytes) throws IOException {
        client.bucket("sales", bucket).put(key, ByteBuffer.allocate(bytes), PutOptions.DEFAULT);
    }

    /** The container is open, as those are that a failing disk takes by surprise. */
    private Path diskOfTheOnlyCopy(BlockSpace space) throws IOException {
        Awaitility.await("SCM knows the copy")
                .atMost(Duration.ofMinutes(1))
                .until(() -> space.containers().get(0).getReplicasCount() == 1);
        Path descriptor = LiveFiles.find(directory, ".container").stream()
                .filter(file -> file.endsWith("1.container"))
                .findFirst()
                .orElseThrow();
        return directory.resolve(directory.relativize(descriptor).subpath(0, 3));
    }

    private static void walkIntoTheTreemap(Browser browser) {
        browser.at(By.linkText("Usage"), WebElement::click);
        for (String largest : List.of("sales/", "tables/", ODD_NAME + "/")) {
            browser.sees("Usage", largest);
            browser.at(By.cssSelector(".treemap a"), WebElement::click);
        }
        browser.sees(ODD_NAME, "inside");
    }

    private static void lookAtAllPages(Browser browser, String home) throws IOException {
        for (int width : List.of(1280, 800, 375)) {
            browser.screen(width, width == 800 ? "dark" : "light");
            for (Map.Entry<String, String> page : PAGES) {
                String name = page.getKey().replaceFirst("\\?.*", "");
                browser.open(home + "#/" + page.getKey());
                browser.sees(name.substring(1), "Namespace as of", "Blocks as of", page.getValue());
                browser.photograph(Path.of("target", "proof", "recon", name + "-" + width + ".png"));
                assertThat(browser.scrollsSideways())
                        .as("%s at %d", name, width)
                        .isFalse();
            }
        }
    }
}
