package io.ozone.datanode.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.common.block.Segments;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.datanode.scan.Scrubber;
import io.ozone.datanode.volume.ClientDelay;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.SpaceGuard;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.datanode.volume.Volumes;
import io.ozone.kv.Cursor;
import io.ozone.kv.rocks.Batch;
import io.ozone.kv.rocks.Store;
import io.ozone.wire.BlockId;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.ContainerState;
import io.ozone.wire.datanode.AppliedIndex;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.ReclaimRow;
import io.ozone.wire.datanode.WriteChunk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlockChangesTest {
    private static final String PIPELINE = "5c1a5a0e-93a7-4ac2-9c5e-111111111111";
    private static final String NODE = "5c1a5a0e-93a7-4ac2-9c5e-222222222222";
    private static final String CLUSTER = "CID-5c1a5a0e-93a7-4ac2-9c5e-333333333333";

    @TempDir
    Path directory;

    private Volumes volumes;
    private Containers containers;
    private Container container;
    private long index;

    @BeforeEach
    void open() {
        volumes = Volumes.open(
                List.of(directory), CLUSTER, NODE, new SpaceGuard(0, 0, 0, 0), Clock.SYSTEM, new Random(1));
        containers = Containers.load(volumes, Clock.SYSTEM);
        container = containers.getOrCreate(1, PIPELINE, 0);
    }

    @AfterEach
    void close() {
        containers.close();
        volumes.close();
    }

    private void reopen() {
        close();
        open();
    }

    private WriteChunk chunk(long local, long offset, String text, boolean end) {
        ByteString data = ByteString.copyFromUtf8(text);
        return WriteChunk.newBuilder()
                .setBlock(BlockId.newBuilder().setContainerId(1).setLocalId(local))
                .setOffset(offset)
                .setExtent(Extent.newBuilder()
                        .setPosition(container.writes().allocate(data.size()))
                        .setLength(data.size()))
                .setChecksum(Checksums.compute(ChecksumType.CHECKSUM_CRC32C, 1024, data.asReadOnlyByteBuffer()))
                .setEndOfBlock(end)
                .build();
    }

    private long add(WriteChunk chunk) {
        return ChunkChanges.addChunk(
                container,
                chunk,
                PIPELINE,
                AppliedIndex.newBuilder().setTerm(1).setIndex(++index).build());
    }

    private BlockRow row(long local) {
        return container.block(
                BlockId.newBuilder().setContainerId(1).setLocalId(local).build(), 0);
    }

    private List<ReclaimRow> toReclaim() {
        List<ReclaimRow> found = new ArrayList<>();
        try (Cursor<RowKey, ReclaimRow> rows = container.volume().store().scan(VolumeTables.RECLAIM, null, null)) {
            while (rows.next()) {
                found.add(rows.value());
            }
        }
        return found;
    }

    private static void is(Throwable failure, ErrorCode code) {
        assertThat(((OzoneException) failure).code()).isEqualTo(code);
    }

    @Test
    void aBlockIsReadableOnceItsLastChunkIsApplied() {
        add(chunk(1, 0, "one", false));
        assertThatThrownBy(() -> row(1)).satisfies(e -> is(e, ErrorCode.BLOCK_NOT_COMMITTED));
        long committed = add(chunk(1, 3, "two", true));
        assertThat(row(1).getLength()).isEqualTo(6);
        assertThat(row(1).getBcsid()).isEqualTo(committed);
        assertThat(row(1).getChunksList()).hasSize(2);
        assertThat(container.stats().getUsedBytes()).isEqualTo(6);
        assertThat(container.stats().getBlockCount()).isEqualTo(1);
        assertThat(container.stats().getEnd()).isEqualTo(6);
        assertThatThrownBy(() -> container.block(
                        BlockId.newBuilder().setContainerId(1).setLocalId(2).build(), 0))
                .satisfies(e -> is(e, ErrorCode.BLOCK_NOT_FOUND));
        assertThatThrownBy(() -> container.block(
                        BlockId.newBuilder().setContainerId(1).setLocalId(2).build(), 99))
                .satisfies(e -> is(e, ErrorCode.BLOCK_NOT_COMMITTED));
    }

    @Test
    void aBlockThatIsBeingCommittedIsNeverCalledMissing() throws Exception {
        int blocks = 3000;
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            for (int block = 1; block <= blocks; block++) {
                add(chunk(block, 0, "one", true));
            }
        });
        for (int block = 1; block <= blocks; block++) {
            BlockId id =
                    BlockId.newBuilder().setContainerId(1).setLocalId(block).build();
            while (true) {
                try {
                    assertThat(container.block(id, block).getBcsid()).isEqualTo(block);
                    break;
                } catch (OzoneException e) {
                    is(e, ErrorCode.BLOCK_NOT_COMMITTED);
                    assertThat(writer.isCompletedExceptionally()).isFalse();
                }
            }
        }
        writer.get();
    }

    @Test
    void anOpenBlockGoesOnAfterARestart() {
        add(chunk(1, 0, "one", false));
        add(chunk(1, 3, "two", false));
        reopen();
        add(chunk(1, 6, "three", true));
        assertThat(row(1).getLength()).isEqualTo(11);
        assertThat(row(1).getChunksList()).hasSize(3);
        reopen();
        assertThat(row(1).getChunksList()).hasSize(3);
        assertThat(container.writes().allocate(1)).isGreaterThanOrEqualTo(11);
    }

    @Test
    void aChunkSentAgainChangesNothing() {
        WriteChunk first = chunk(1, 0, "one", false);
        add(first);
        add(chunk(1, 0, "one", false));
        long committed = add(chunk(1, 3, "two", true));
        BlockRow before = row(1);
        assertThat(add(chunk(1, 3, "two", true))).isEqualTo(committed);
        assertThat(add(chunk(1, 0, "one", false))).isEqualTo(committed);
        assertThat(row(1)).isEqualTo(before);
        assertThat(container.stats().getUsedBytes()).isEqualTo(6);
        assertThat(container.stats().getBlockCount()).isEqualTo(1);
        assertThat(container.stats().getDeletedBytes()).isEqualTo(9);
        assertThat(toReclaim()).as("the space of what came again").hasSize(3);
    }

    @Test
    void whatDoesNotFitIsRefusedAndLeavesTheBlockAsItWas() {
        assertThatThrownBy(() -> add(chunk(1, 5, "gap", false))).satisfies(e -> is(e, ErrorCode.INVALID_STATE));
        add(chunk(1, 0, "one", true));
        assertThatThrownBy(() -> add(chunk(1, 0, "two", true)))
                .satisfies(e -> is(e, ErrorCode.BLOCK_ALREADY_COMMITTED));
        assertThatThrownBy(() -> add(chunk(1, 3, "more", true)))
                .satisfies(e -> is(e, ErrorCode.BLOCK_ALREADY_COMMITTED));
        assertThat(row(1).getLength()).isEqualTo(3);
        assertThat(container
                        .volume()
                        .store()
                        .get(VolumeTables.APPLIED, PIPELINE)
                        .orElseThrow()
                        .getIndex())
                .as("refused entries count as applied")
                .isEqualTo(index);
        assertThat(toReclaim()).as("the space of what was refused").hasSize(3);
    }

    @Test
    void deletedExtentsAreNotedAndDeletingTwiceDoesNoHarm() {
        add(chunk(1, 0, "one", true));
        add(chunk(2, 0, "second", true));
        add(chunk(3, 0, "open", false));
        for (int i = 0; i < 2; i++) {
            BlockChanges.delete(container, new BlockDeletion(List.of(1L, 3L, 99L), 0, 0), PIPELINE, 50, null);
            assertThat(container.stats().getBlockCount()).isEqualTo(1);
            assertThat(container.stats().getUsedBytes()).isEqualTo(6);
            assertThat(toReclaim()).extracting(ReclaimRow::getIndex).containsExactly(1L, 50L);
        }
        assertThatThrownBy(() -> row(1)).satisfies(e -> is(e, ErrorCode.BLOCK_NOT_FOUND));
        assertThat(row(2).getLength()).isEqualTo(6);
    }

    @Test
    void deletionsAreAppliedInOrder() {
        add(chunk(1, 0, "one", true));
        add(chunk(2, 0, "second", true));
        assertThat(delete(new BlockDeletion(List.of(2L), 12, 11))).isFalse();
        assertThat(container.stats().getBlockCount()).isEqualTo(2);
        assertThat(container.stats().getDeletedTransaction()).isZero();
        assertThat(delete(new BlockDeletion(List.of(1L), 11, 0))).isTrue();
        assertThat(delete(new BlockDeletion(List.of(2L), 12, 11))).isTrue();
        assertThat(delete(new BlockDeletion(List.of(1L), 11, 0))).as("again").isTrue();
        assertThat(container.stats().getBlockCount()).isZero();
        assertThat(container.report().getDeletedTransaction()).isEqualTo(12);
    }

    private boolean delete(BlockDeletion deletion) {
        return BlockChanges.delete(container, deletion, PIPELINE, 50, null);
    }

    @Test
    void aMissingBlockIsRestoredUnlessItIsDeleted() throws Exception {
        add(chunk(1, 0, "one", true));
        add(chunk(2, 0, "second", true));
        BlockRow missing = row(2);
        assertThat(BlockChanges.restore(container, 3, missing))
                .as("in an open container")
                .isFalse();
        container.writes().write(0, java.nio.ByteBuffer.wrap(new byte[9]));
        container.change(ReplicaState.Event.CLOSE);
        assertThat(BlockChanges.restore(container, 2, missing)).as("it is here").isFalse();
        delete(new BlockDeletion(List.of(2L), 11, 0));
        reopen();
        assertThat(BlockChanges.restore(container, 2, missing))
                .as("after its deletion")
                .isFalse();

        assertThat(BlockChanges.restore(container, 3, missing)).isTrue();
        reopen();
        assertThat(row(3)).isEqualTo(missing);
        assertThat(container.stats().getUsedBytes()).isEqualTo(9);
        assertThat(container.report().getDataChecksum())
                .isEqualTo(ContentChecksum.ofRows(container.volume(), container.id())
                        .getDataChecksum());
        containers.delete(containers.get(1));
        assertThat(BlockChanges.restore(container, 4, missing))
                .as("in a deleted replica")
                .isFalse();
    }

    /** Another member may have committed it, and must not take this for a deletion. */
    @Test
    void anUncommittedBlockThatACloseDropsIsNotRememberedAsDeleted() {
        add(chunk(1, 0, "one", false));
        container.change(ReplicaState.Event.QUASI_CLOSE);
        assertThat(container.deletedBlocks().list(0, 10)).isEmpty();
    }

    /** The second writer gives the id up, and Ozone Manager has it deleted as unused. */
    @Test
    void aBlockThatASecondWriterRanIntoIsNotDeleted() {
        add(chunk(1, 0, "one", true));
        assertThatThrownBy(() -> add(chunk(1, 0, "two", true)))
                .satisfies(e -> is(e, ErrorCode.BLOCK_ALREADY_COMMITTED));
        delete(new BlockDeletion(List.of(1L), 11, 0));
        assertThat(row(1).getLength()).isEqualTo(3);
    }

    @Test
    void withoutChecksumsNoChunkPassesForARepeatedOne() {
        add(chunk(1, 0, "one", true).toBuilder().clearChecksum().build());
        assertThatThrownBy(() ->
                        add(chunk(1, 0, "two", true).toBuilder().clearChecksum().build()))
                .satisfies(e -> is(e, ErrorCode.BLOCK_ALREADY_COMMITTED));
    }

    @Test
    void aRetryWithoutChecksumsLeavesTheBlockDeletable() {
        add(chunk(1, 0, "one", true).toBuilder().clearChecksum().build());
        assertThatThrownBy(() ->
                        add(chunk(1, 0, "one", true).toBuilder().clearChecksum().build()))
                .isInstanceOf(OzoneException.class);
        delete(new BlockDeletion(List.of(1L), 11, 0));
        assertThat(container.stats().getBlockCount()).isZero();
    }

    /** The leader that acknowledged the block has stored it under a higher index than the deposed one. */
    @Test
    void aClosedReplicaServesABlockThatItStoredUnderAnotherIndex() {
        long committed = add(chunk(1, 0, "one", true));
        container.change(ReplicaState.Event.CLOSE);
        assertThat(container
                        .block(
                                BlockId.newBuilder()
                                        .setContainerId(1)
                                        .setLocalId(1)
                                        .build(),
                                committed + 5)
                        .getLength())
                .isEqualTo(3);
    }

    @Test
    void aReplicaWithFewerRowsThanItCountsIsDamaged() {
        add(chunk(1, 0, "one", true));
        add(chunk(2, 0, "two", true));
        container.change(ReplicaState.Event.CLOSE);
        Batch batch = container.volume().store().batch();
        batch.delete(VolumeTables.BLOCKS, RowKey.of(1, 2));
        container.volume().store().write(batch);
        RowCounts.recount(container);
        assertThat(container.report().getState()).isEqualTo(ContainerState.CONTAINER_UNHEALTHY);
        assertThat(container.report().getKeyCount()).isOne();
        assertThat(container.report().getBcsid()).isZero();
    }

    @Test
    void aClosedContainerTakesNoChunks() {
        add(chunk(1, 0, "one", true));
        add(chunk(2, 0, "never ended", false));
        assertThat(container.change(ReplicaState.Event.CLOSE)).isTrue();
        assertThat(container.change(ReplicaState.Event.CLOSE)).isFalse();
        assertThat(container.stats().getUsedBytes()).isEqualTo(3);
        assertThat(toReclaim())
                .singleElement()
                .satisfies(row -> assertThat(row.getExtent().getLength()).isEqualTo("never ended".length()));
        assertThatThrownBy(() -> add(chunk(3, 0, "late", true))).satisfies(e -> is(e, ErrorCode.CONTAINER_NOT_OPEN));
        assertThat(container.stats().getBlockCount()).isEqualTo(1);
    }

    @Test
    void aClosedContainerWhoseFileIsCutOffIsUnhealthy() throws Exception {
        WriteChunk chunk = chunk(1, 0, "one", true);
        container.writes().write(chunk.getExtent().getPosition(), java.nio.ByteBuffer.wrap(new byte[3]));
        add(chunk);
        container.change(ReplicaState.Event.CLOSE);
        reopen();
        assertThat(container.state()).isEqualTo(ReplicaState.CLOSED);
        try (var file =
                java.nio.channels.FileChannel.open(container.data().path(), java.nio.file.StandardOpenOption.WRITE)) {
            file.truncate(2);
        }
        reopen();
        assertThat(container.state().reported()).isEqualTo(ContainerState.CONTAINER_UNHEALTHY);
        assertThatThrownBy(() -> add(chunk(2, 0, "two", true))).satisfies(e -> is(e, ErrorCode.CONTAINER_UNHEALTHY));
        // A damaged replica serves the blocks that it has. It can't tell that others do not exist.
        assertThat(row(1).getLength()).isEqualTo(3);
        assertThatThrownBy(() -> row(2)).satisfies(e -> is(e, ErrorCode.CONTAINER_UNHEALTHY));
    }

    /** The log has the chunk after the close, so its bytes were not written. */
    @Test
    void aChunkThatCameTooLateDoesNotMakeAClosedContainerLookCutOff() throws Exception {
        WriteChunk chunk = chunk(1, 0, "one", true);
        container.writes().write(chunk.getExtent().getPosition(), java.nio.ByteBuffer.wrap(new byte[3]));
        add(chunk);
        WriteChunk late = chunk(2, 0, "late", true);
        container.change(ReplicaState.Event.CLOSE);
        assertThatThrownBy(() -> add(late)).satisfies(e -> is(e, ErrorCode.CONTAINER_NOT_OPEN));
        reopen();
        assertThat(container.state()).isEqualTo(ReplicaState.CLOSED);
        assertThat(row(1).getLength()).isEqualTo(3);
        assertThat(container.stats().getDeletedBytes()).isZero();
    }

    @Test
    void aChunkThatMeetsAnErrorOfTheStoreKeepsItsBytesAndStaysUnapplied() {
        Store store = container.volume().store();
        DamagedRows.put(container.volume(), VolumeTables.BLOCKS, 1, 1);
        WriteChunk chunk = chunk(1, 0, "one", true);

        assertThatThrownBy(() -> add(chunk)).satisfies(e -> is(e, ErrorCode.CORRUPT));

        assertThat(toReclaim()).isEmpty();
        assertThat(store.get(VolumeTables.APPLIED, PIPELINE)).isEmpty();
    }

    @Test
    void aDeletionTakesTheLaterSegmentsOfEachOfItsBlocks() {
        long cannotGrow = Segments.FIRST_LATER_ID - 1;
        List.of(3L, 5L, 9L, cannotGrow).forEach(block -> add(chunk(block, 0, "one", true)));
        add(chunk(Segments.id(3, 1), 0, "later", true).toBuilder()
                .setSegmentStart(3)
                .build());

        BlockChanges.delete(container, new BlockDeletion(List.of(cannotGrow), 1, 0), PIPELINE, index, null);
        BlockChanges.delete(container, new BlockDeletion(List.of(9L, 3L, 5L), 2, 1), PIPELINE, index, null);

        assertThat(container.row(Segments.id(3, 1))).isEmpty();
        assertThat(toReclaim()).hasSize(5);
    }

    @Test
    void aRangeIsFreedOnlyWhenEachOfItsExtentsIsQueued() throws IOException {
        List.of(1L, 2L, 3L).forEach(block -> add(chunk(block, 0, "one", true)));
        BlockChanges.deleteAsPeer(container, List.of(1L, 2L, 3L));
        List<ReclaimRow> queued = toReclaim();

        for (int stale = 0; stale < queued.size(); stale++) {
            List<ReclaimRow> rows = new ArrayList<>(queued);
            rows.set(stale, rows.get(stale).toBuilder().setIndex(index + 1).build());
            assertThat(FreeSpace.reclaim(container, rows)).isFalse();
        }

        assertThat(FreeSpace.reclaim(container, queued)).isTrue();
        assertThat(toReclaim()).isEmpty();
    }

    @Test
    void aFirstSegmentMayNotOverlapALaterOneThatCameBeforeItAlsoAfterARestart() {
        add(chunk(1, 0, "one", true));
        add(chunk(Segments.id(5, 1), 0, "later", true).toBuilder()
                .setSegmentStart(2)
                .build());
        for (int start = 0; start < 2; start++) {
            add(chunk(2 + start, 0, "other", true));
            assertThatThrownBy(() -> add(chunk(5, 0, "first", true))).hasMessageContaining("overlap");
            reopen();
        }
    }

    @Test
    void aMergeAddsNoSegmentThatOverlapsCommittedBytes() {
        add(chunk(1, 0, "one", true));
        container.change(ReplicaState.Event.CLOSE);
        BlockRow.Builder second = row(1).toBuilder();

        assertThat(BlockChanges.restore(
                        container, Segments.id(1, 1), second.setStart(2).build()))
                .isFalse();
        assertThat(BlockChanges.restore(
                        container, Segments.id(1, 1), second.setStart(3).build()))
                .isTrue();
    }

    @Test
    void aDeletionThatMeetsAnErrorOfTheStoreFreesEverythingWhenItIsRepeated() {
        add(chunk(1, 0, "one", false));
        DamagedRows.put(container.volume(), VolumeTables.BLOCKS, 1, 2);
        assertThatThrownBy(() ->
                        BlockChanges.delete(container, new BlockDeletion(List.of(1L, 2L), 0, 0), PIPELINE, 2, null))
                .satisfies(e -> is(e, ErrorCode.CORRUPT));

        BlockChanges.delete(container, new BlockDeletion(List.of(1L), 0, 0), PIPELINE, 2, null);

        assertThat(toReclaim()).hasSize(1);
    }

    @Test
    void aCreationThatMeetsAnErrorOfTheStoreLeavesNoReplica() {
        DamagedRows.put(container.volume(), VolumeTables.OPEN_CHUNKS, 2, 1, 0);

        assertThatThrownBy(() -> containers.getOrCreate(2, PIPELINE, 0)).satisfies(e -> is(e, ErrorCode.CORRUPT));

        assertThat(Descriptor.pathIn(ReplicaFiles.directory(container.volume(), 2), 2))
                .doesNotExist();
        assertThat(volumes.working())
                .as("disks that the next creation may choose")
                .isEmpty();
    }

    @Test
    void aScanReportsAReplicaWithADamagedRow() throws IOException {
        add(chunk(1, 0, "one", true));
        container.writes().write(0, ByteString.copyFromUtf8("one").asReadOnlyByteBuffer());
        container.change(ReplicaState.Event.CLOSE);
        DamagedRows.put(container.volume(), VolumeTables.BLOCKS, 1, 2);
        Duration day = Duration.ofDays(1);
        Scrubber.Schedule schedule = new Scrubber.Schedule(Duration.ofMillis(10), day, day, 0, 0, false);

        try (Scrubber scrubber =
                Scrubber.start(containers, volumes.working(), schedule, new ClientDelay(Clock.SYSTEM), Clock.SYSTEM)) {
            Awaitility.await().until(() -> scrubber.damaged() == 1);
        }
        assertThat(container.isUnhealthy()).isTrue();
    }

    /** A chunk that is in memory passes for a client's retry when its entry is applied again, and is then freed. */
    @Test
    void aWriteThatTheStoreRefusesLeavesTheOpenBlockAsItWas() throws IOException {
        WriteChunk first = chunk(1, 0, "one", false);
        add(first);
        DamagedRows.refuseWrites(container.volume());

        for (boolean last : List.of(false, true)) {
            WriteChunk second = chunk(1, 3, "two", last);
            assertThatThrownBy(() -> add(second)).satisfies(e -> is(e, ErrorCode.CORRUPT));
            assertThat(container.hasOpenChunk(second)).isFalse();
            assertThat(container.hasOpenChunk(first)).isTrue();
        }
        volumes.abandon();
    }
}
