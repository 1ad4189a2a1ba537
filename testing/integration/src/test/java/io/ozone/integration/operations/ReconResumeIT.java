package io.ozone.integration.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.rpc.Channels;
import io.ozone.common.time.Clock;
import io.ozone.raft.storage.StoreFiles;
import io.ozone.recon.copy.NamespaceCopy;
import io.ozone.recon.copy.OmFeed;
import io.ozone.recon.copy.WriteLoad;
import io.ozone.wire.raft.Updates;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Recon is stopped during its first copy. The tests act when the copy looks at its clock, after each read. */
@NullMarked
@Timeout(300)
final class ReconResumeIT {
    private static final int KEYS = 100;
    private static final FileTime MARK = FileTime.fromMillis(1_000_000);

    private static EmbeddedCluster cluster;
    private static OzoneClient client;
    private static Channels channels;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = EmbeddedCluster.at(directory)
                .ephemeralPorts()
                .withoutS3()
                .datanodes(1)
                .set("ozone.om.client.rpc.timeout", "2m")
                .set("ozone.om.ratis.segment.size", "4KB")
                .set("ozone.om.ratis.log.purge.preservation.log.num", "0")
                .start();
        cluster.awaitWritable(Duration.ofSeconds(60));
        client = cluster.client();
        client.createVolume("v1", VolumeOptions.DEFAULT);
        channels = new Channels();
    }

    @AfterAll
    static void stop() {
        channels.close();
        client.close();
        cluster.close();
    }

    @Test
    void aKilledDownloadKeepsItsFilesButUsesNoneOfAnotherIdentity(@TempDir Path home) throws IOException {
        writeAndPurge("before");
        Path received = home.resolve("om-copy.tmp/new");
        // CURRENT follows the table files.
        try (NamespaceCopy killed = copy(home, new WriteLoad(Clock.SYSTEM), () -> {
            if (Files.exists(received.resolve("CURRENT"))) {
                throw new ThreadKilled();
            }
        })) {
            assertThatThrownBy(killed::step).isInstanceOf(ThreadKilled.class);
        }
        List<Path> tables = tablesIn(received);
        assertThat(tables).hasSizeGreaterThan(1);
        for (Path table : tables) {
            Files.setLastModifiedTime(table, MARK);
        }
        Path replaced = tables.getFirst();
        Files.write(Path.of(replaced.toString().replaceAll("@\\w+$", "@1")), new byte[(int) Files.size(replaced)]);
        Files.delete(replaced);

        AtomicBoolean checked = new AtomicBoolean();
        try (NamespaceCopy resumed = copy(home, new WriteLoad(Clock.SYSTEM), () -> {
            if (Files.exists(replaced) && !checked.getAndSet(true)) {
                assertThat(tables)
                        .filteredOn(table -> table.toFile().lastModified() != MARK.toMillis())
                        .as("the files that were fetched again")
                        .containsExactly(replaced);
            }
        })) {
            awaitKeys(resumed, "before");
        }
        assertThat(checked).isTrue();
        assertThat(home.resolve("om-copy.tmp")).doesNotExist();
    }

    @Test
    void entriesThatWaitAfterTheDownloadOutlastARestart(@TempDir Path home) {
        stopWithBacklog(home, "during");

        WriteLoad applied = new WriteLoad(Clock.SYSTEM);
        try (NamespaceCopy resumed = copy(home, applied, () -> {})) {
            awaitKeys(resumed, "during");
        }

        assertThat(applied.top(1))
                .as("entries of the log")
                .extracting(top -> top.getValue())
                .contains((long) KEYS);
    }

    /** The files are as another cluster at OM's address leaves them, when its log has the same term and index. */
    @Test
    void waitingEntriesOfAnotherClusterAreNotApplied(@TempDir Path home) throws IOException {
        stopWithBacklog(home, "foreign");
        List<Path> backlog = StoreFiles.children(home.resolve("om-copy.backlog"));
        assertThat(backlog).isNotEmpty();
        for (Path file : backlog) {
            Updates updates = Updates.parseFrom(Files.readAllBytes(file));
            Files.write(
                    file, updates.toBuilder().setClusterId("another").build().toByteArray());
        }

        WriteLoad applied = new WriteLoad(Clock.SYSTEM);
        try (NamespaceCopy resumed = copy(home, applied, () -> {})) {
            awaitKeys(resumed, "foreign");
        }

        assertThat(applied.top(1))
                .as("entries of the log")
                .noneMatch(top -> top.getKey().path().equals("/v1/foreign"));
    }

    /** The bucket is written during the download, and then purged from OM's log. */
    private static void stopWithBacklog(Path home, String bucket) {
        writeAndPurge("before-" + bucket);
        AtomicBoolean written = new AtomicBoolean();
        try (NamespaceCopy stopped = copy(home, new WriteLoad(Clock.SYSTEM), () -> {
            if (Files.exists(home.resolve("om-copy.tmp/new")) && !written.getAndSet(true)) {
                write(bucket);
            }
        })) {
            stopped.step();
        }
        cluster.om().node().snapshot();
    }

    /** No handler of the copy catches it, so the files stay as a kill leaves them. */
    private static final class ThreadKilled extends Error {}

    /** A minute passes between two looks at the clock. */
    private static NamespaceCopy copy(Path home, WriteLoad load, Runnable onLook) {
        Clock clock = new Clock() {
            private long nanos;

            @Override
            public long millis() {
                return System.currentTimeMillis();
            }

            @Override
            public long nanos() {
                onLook.run();
                nanos += Duration.ofMinutes(1).toNanos();
                return nanos;
            }
        };
        return new NamespaceCopy(home, new OmFeed(channels, List.of(cluster.om().address())), load, clock);
    }

    private static List<Path> tablesIn(Path directory) throws IOException {
        return StoreFiles.children(directory).stream()
                .filter(file -> file.toString().contains(".sst"))
                .toList();
    }

    private static void awaitKeys(NamespaceCopy copy, String bucket) {
        await().atMost(Duration.ofMinutes(1)).pollInSameThread().until(() -> {
            copy.step();
            return ReconIT.tryRead(
                            copy,
                            view -> view.directory("/v1/" + bucket)
                                    .filter(found -> found.amount().getCount() == KEYS)
                                    .isPresent())
                    .orElse(false);
        });
    }

    private static void writeAndPurge(String bucket) {
        write(bucket);
        cluster.om().node().snapshot();
    }

    private static void write(String bucket) {
        client.createBucket("v1", bucket, BucketOptions.DEFAULT);
        for (int i = 0; i < KEYS; i++) {
            client.bucket("v1", bucket).put("key" + i, ByteBuffer.allocate(0), PutOptions.DEFAULT);
        }
    }
}
