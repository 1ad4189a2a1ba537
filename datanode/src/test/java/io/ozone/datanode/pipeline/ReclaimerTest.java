package io.ozone.datanode.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.ByteString;
import io.ozone.datanode.background.Reclaimer;
import io.ozone.datanode.container.BlockChanges;
import io.ozone.datanode.container.BlockDeletion;
import io.ozone.datanode.container.ChunkChanges;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.FreeSpace;
import io.ozone.datanode.container.IncomingReplica;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.wire.Checksum;
import io.ozone.wire.datanode.AppliedIndex;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.DeleteBlocksEntry;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.ReclaimRow;
import io.ozone.wire.datanode.WriteChunk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Only a hole turns the random bytes of these blocks into zeros. */
@Tag("slow")
class ReclaimerTest extends OneMemberPipeline {
    private static final int PAGE = 4096;

    private long transaction;

    @Test
    void paddingKeepsNoPage() throws IOException {
        write(LARGE + 1);
        write(SMALL + 1);
        write(SMALL + 2);

        delete(LARGE);
        delete(SMALL + 1);
        assertIntact(SMALL, LARGE + 1, SMALL + 2);
        delete(SMALL);
        delete(SMALL + 2);
        assertIntact(LARGE + 1);
        assertThat(pagesWithData()).isEqualTo(LARGE / PAGE + 1);
    }

    @Test
    void theFreedLastPageOfAnOpenReplicaTakesMoreChunks() throws IOException {
        delete(SMALL);
        write(100);
        delete(LARGE);
        assertIntact(100);

        delete(100);
        assertThat(pagesWithData()).isZero();
    }

    @Test
    void aLargeChunkBehindTheClosingEntryIsFreed() throws IOException {
        pipelines.writes().close(id, 1).join();
        long before = pagesWithData();
        long position = container().writes().allocateBlocks(LARGE);
        container()
                .writes()
                .writeInOrder(position, data(LARGE).asReadOnlyByteBuffer())
                .join();
        WriteChunk late = WriteChunk.newBuilder()
                .setBlock(block(7))
                .setExtent(Extent.newBuilder().setPosition(position).setLength(LARGE))
                .build();
        long index = pipelines.writes().close(id, 1).join();
        ChunkChanges.addChunks(
                container(),
                List.of(late),
                id,
                index,
                AppliedIndex.newBuilder().setIndex(index).build());

        reclaim(container().volume());

        assertThat(pagesWithData()).isEqualTo(before);
        assertIntact(SMALL, LARGE);
    }

    @Test
    void theExtentsOfAReplacedReplicaAreNotFreedInItsSuccessor() throws Exception {
        pipelines.remove(id);
        Container old = container();
        BlockChanges.deleteAsPeer(old, List.of((long) LARGE));
        // The reclaimer takes the lock of a damaged replica while it reads the rows.
        old.damage("a test says so");
        FutureTask<Boolean> run = new FutureTask<>(() -> {
            reclaim(old.volume());
            return true;
        });
        synchronized (old) {
            Thread thread = new Thread(run);
            thread.start();
            await().until(() -> thread.getState() == Thread.State.BLOCKED);
            replace(old);
        }
        run.get();

        assertIntact(SMALL);
    }

    @Test
    void theDeletionOfAReplacedReplicaSparesItsSuccessor() throws IOException {
        pipelines.remove(id);
        Container old = container();
        replace(old);

        containers.delete(old);

        assertIntact(SMALL);
    }

    @Test
    void theLastPageThatAnEarlierReleaseHasKeptIsFreed() throws IOException {
        write(100);
        delete(LARGE);
        delete(SMALL);
        container().writes().write(LARGE - 10, data(10).asReadOnlyByteBuffer());

        FreeSpace.reclaimPadding(container());

        assertThat(pagesWithData()).isOne();
        assertIntact(100);
    }

    /** An earlier release could store the fragments of a replaced replica in its successor. */
    @Test
    void aFragmentThatNamesLiveBytesIsNotFreed() throws IOException {
        write(LARGE + 1);
        Extent live = container().block(block(LARGE + 1), 0).getChunks(0).getExtent();
        long end = live.getPosition() + live.getLength();
        Extent fragment = Extent.newBuilder()
                .setPosition(end / PAGE * PAGE)
                .setLength(end % PAGE)
                .build();
        var batch = container().volume().store().batch();
        batch.put(VolumeTables.FRAGMENTS, RowKey.of(1, fragment.getPosition()), fragment);
        container().volume().store().write(batch);

        FreeSpace.reclaimPadding(container());

        assertIntact(LARGE + 1);
    }

    /** After a restart, a closed replica has the rows of entries that the pipeline has not applied again. */
    @Test
    void aDeletedChunkWaitsForItsEntryEvenIfThePipelineIsBehind() {
        pipelines.writes().close(id, 1).join();
        BlockRow row = container().block(block(LARGE), 0);

        BlockChanges.delete(container(), new BlockDeletion(List.of((long) LARGE), 1, 0), id, 0, null);

        assertThat(container()
                        .volume()
                        .store()
                        .get(
                                VolumeTables.RECLAIM,
                                RowKey.of(1, row.getChunks(0).getExtent().getPosition())))
                .hasValueSatisfying(queued -> assertThat(queued.getIndex()).isEqualTo(row.getBcsid()));
    }

    @Test
    void aCrashBringsBackNoBlockWhoseBytesAreFreed() throws IOException {
        pipelines.remove(id);
        deleteWithoutFlush(LARGE);

        reclaim(container().volume());
        kill();
        start("a");

        assertThat(pagesWithData()).isLessThan(LARGE / PAGE);
        assertThat(container().volume().store().get(VolumeTables.BLOCKS, RowKey.of(1, LARGE)))
                .isEmpty();
    }

    /** Without its directory, the store fails a flush and then refuses all writes, as on a full disk. */
    @Test
    void aStoreThatCannotBeFlushedFreesExactlyTheDurableDeletions() throws IOException {
        write(LARGE + 1);
        write(LARGE + 2);
        pipelines.remove(id);
        Volume volume = container().volume();
        deleteWithoutFlush(LARGE);
        deleteWithoutFlush(LARGE + 2);
        var orphan = volume.store().batch();
        orphan.put(VolumeTables.RECLAIM, RowKey.of(2, 0), ReclaimRow.getDefaultInstance());
        volume.store().write(orphan);
        volume.store().flush();
        deleteWithoutFlush(LARGE + 1);
        long before = pagesWithData();
        Path store;
        try (Stream<Path> files = Files.walk(directory.resolve("a"))) {
            store = files.filter(file -> file.endsWith("container.db"))
                    .findAny()
                    .orElseThrow();
        }
        Path away = Files.move(store, directory.resolve("away"));
        assertThatThrownBy(volume.store()::flush).hasMessageContaining("flushing");
        assertThatThrownBy(volume.store()::requireWritable).hasMessageContaining("writing");

        new Reclaimer(containers, pipelines, 1).run(volume);
        kill();
        Files.move(away, store);
        start("a");

        assertIntact(SMALL, LARGE + 1);
        assertThat(before - pagesWithData()).isGreaterThanOrEqualTo(2 * (LARGE / PAGE));
    }

    @Test
    void aRunStopsAtItsLimit() throws IOException {
        pipelines.remove(id);
        deleteWithoutFlush(LARGE);
        deleteWithoutFlush(SMALL);

        new Reclaimer(containers, pipelines, 1).run(container().volume());

        assertThat(pagesWithData()).isBetween(1L, 3L);
    }

    @Test
    void aHangingLogDiskHoldsUpNoRun() throws Exception {
        deleteWithoutFlush(LARGE);
        pipelines.snapshot(id);
        FutureTask<Long> run = new FutureTask<>(() -> {
            reclaim(container().volume());
            return pagesWithData();
        });

        // A write to the log's disk holds this lock.
        synchronized (pipelines.stateMachine(id).snapshot()) {
            new Thread(run).start();
            await().atMost(Duration.ofSeconds(20)).until(run::isDone);
        }

        assertThat(run.get()).isLessThan(LARGE / PAGE);
    }

    @Test
    void aFileThatCannotBeChangedIsReportedOnceAndFreedLater() throws IOException {
        write(LARGE + 1);
        deleteWithoutFlush(LARGE);
        deleteWithoutFlush(LARGE + 1);
        pipelines.snapshot(id);
        Path away = Files.move(dataFile, directory.resolve("away"));
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.list = new CopyOnWriteArrayList<>();
        events.start();
        Logger logger = (Logger) LoggerFactory.getLogger(Reclaimer.class);
        logger.addAppender(events);
        try {
            reclaim(container().volume());
        } finally {
            logger.detachAppender(events);
        }
        assertThat(events.list)
                .filteredOn(event -> event.getFormattedMessage().contains(dataFile.toString()))
                .hasSize(1);

        Files.move(away, dataFile);
        reclaim(container().volume());
        assertThat(pagesWithData()).isLessThan(LARGE / PAGE);
    }

    private void deleteWithoutFlush(long length) {
        BlockChanges.delete(container(), new BlockDeletion(List.of(length), ++transaction, 0), id, 0, null);
    }

    private void replace(Container old) {
        containers.delete(old);
        try (IncomingReplica copy = containers.receive(1, 0)) {
            copy.begin(old.describe());
            ChunkRow chunk =
                    copy.addChunk(0, Checksum.getDefaultInstance(), data(SMALL).asReadOnlyByteBuffer());
            copy.addBlock(
                    SMALL,
                    BlockRow.newBuilder().setLength(SMALL).addChunks(chunk).build());
            copy.finish();
        }
    }

    private void delete(int length) throws IOException {
        DeleteBlocksEntry entry = DeleteBlocksEntry.newBuilder()
                .setContainerId(1)
                .setTransactionId(++transaction)
                .addLocalIds(length)
                .build();
        pipelines.writes().delete(id, entry).join();
        reclaim(container().volume());
    }

    private void reclaim(Volume volume) throws IOException {
        new Reclaimer(containers, pipelines, 100).run(volume);
    }

    private void assertIntact(int... lengths) throws IOException {
        for (int length : lengths) {
            Extent extent = container().block(block(length), 0).getChunks(0).getExtent();
            assertThat(ByteString.copyFrom(container().data().read(extent.getPosition(), length)))
                    .isEqualTo(data(length));
        }
    }

    private long pagesWithData() throws IOException {
        byte[] bytes = Files.readAllBytes(dataFile);
        return IntStream.range(0, bytes.length)
                .filter(i -> bytes[i] != 0)
                .map(i -> i / PAGE)
                .distinct()
                .count();
    }
}
