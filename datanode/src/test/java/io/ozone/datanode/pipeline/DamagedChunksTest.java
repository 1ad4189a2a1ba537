package io.ozone.datanode.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Provenance;
import io.ozone.datanode.container.ReplicaState;
import io.ozone.datanode.container.RowCounts;
import io.ozone.wire.BlockId;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.WriteRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The other replicas may be damaged in a later block, which then depends on this replica. */
@Tag("slow")
class DamagedChunksTest extends OneMemberPipeline {
    private static final BlockId OTHER =
            block(SMALL).toBuilder().setContainerId(2).build();

    @Test
    void aChunkThatIsDamagedAtTheReplayCostsNoLaterBlock() throws IOException {
        kill();
        damageFirstChunk();
        replay();

        assertOnlyFirstBlockIsDamaged();
    }

    @Test
    void aRepetitionOfTheDamagedChunkRepairsIt() throws IOException {
        kill();
        damageFirstChunk();
        replay();

        write(LARGE);
        pipelines.remove(id);

        assertFinishedWithAllBlocks();
    }

    @Test
    void aBlockWithADamagedChunkIsNotAcknowledged() throws IOException {
        long length = Files.size(dataFile);
        write(block(1), 0, LARGE, false);
        kill();
        truncate(length);
        replay();

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> write(block(1), LARGE, SMALL, true)).hasMessageContaining("write another block");
        }
    }

    @Test
    void aKillBeforeTheMarkDoesNotHideTheDamage() throws IOException {
        kill();
        damageFirstChunk();
        replay();
        write(LARGE + 1);
        pipelines.snapshot(id);
        container().volume().store().flush();
        kill();
        replay();

        assertOnlyFirstBlockIsDamaged();
        assertThat(read(block(LARGE + 1))).isEqualTo(data(LARGE + 1));
    }

    @Test
    void aTornLastWriteLeavesNoDamageWhenItsLogIsFinished() throws IOException {
        long length = Files.size(dataFile);
        long bcsid = container().stats().getBcsid();
        write(LARGE + 1);
        restartWithoutApplying();
        truncate(length);

        pipelines.remove(id);
        kill();
        start("a");

        assertThat(container().state()).isEqualTo(ReplicaState.QUASI_CLOSED);
        assertThat(container().stats().getBcsid()).isEqualTo(bcsid);
        assertThat(container().stats().getBlockCount()).isEqualTo(2);
        assertThat(RowCounts.recount(container()))
                .as("the statistics differ from the rows")
                .isFalse();
    }

    @Test
    void aRepeatedCloseDoesNotCallASalvagedReplicaComplete() {
        pipelines.writes().close(id, 1).join();
        container().damage("it has lost rows");
        container().change(ReplicaState.Event.SALVAGE, Provenance.WITHOUT_LOG);

        pipelines.writes().close(id, 1).join();

        assertThat(container().state()).isEqualTo(ReplicaState.QUASI_CLOSED);
        assertThat(container().provenance().incomplete()).isTrue();
    }

    @Test
    void aReplayedCloseDoesNotHideTheDamage() throws IOException {
        byte[] open = Files.readAllBytes(descriptor());
        pipelines.writes().close(id, 1).join();
        kill();
        Files.write(descriptor(), open);
        damageFirstChunk();
        replay();

        assertOnlyFirstBlockIsDamaged();
    }

    @Test
    void aLogIsFinishedBeyondADamagedChunk() throws IOException {
        write(OTHER, SMALL);
        restartWithoutApplying();
        damageFirstChunk();

        pipelines.remove(id);

        assertThat(container().provenance().incomplete()).isTrue();
        assertThat(container().hasOrDeleted(LARGE)).isFalse();
        assertThat(container().stats().getBcsid()).isZero();
        assertThat(read(block(SMALL))).isEqualTo(data(SMALL));
        assertThat(logNames()).containsExactly("damaged-" + id);
        assertThat(containers.get(2).state()).isEqualTo(ReplicaState.QUASI_CLOSED);
        assertThat(containers.get(2).provenance().incomplete()).isFalse();
        assertThat(read(OTHER)).isEqualTo(data(SMALL));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostChunkWithoutChecksumsGetsNoNewRowAndKeepsTheLog(boolean rowsFlushed) throws IOException {
        long length = Files.size(dataFile);
        writeWithoutChecksums();
        write(SMALL + 1);
        if (rowsFlushed) {
            container().volume().store().flush();
        }
        kill();
        truncate(length);
        replay();
        Throwable unused = catchThrowable(() -> pipelines.snapshot(id));
        pipelines.remove(id);

        assertThat(container().hasOrDeleted(LARGE + 1)).isEqualTo(rowsFlushed);
        assertThat(logNames()).containsExactly("damaged-" + id);
    }

    @Test
    void aLostChunkWithoutChecksumsIsNotFilledWithZerosAndCostsNoOtherContainer() throws IOException {
        long length = Files.size(dataFile);
        write(block(LARGE + 2), 0, LARGE, false);
        writeWithoutChecksums();
        container().volume().store().flush();
        write(OTHER, SMALL);
        restartWithoutApplying();
        truncate(length);

        pipelines.remove(id);

        assertThat(dataFile).hasSize(length);
        assertThat(container().isUnhealthy()).isTrue();
        assertThat(read(OTHER)).isEqualTo(data(SMALL));
        assertThat(logNames()).containsExactly("damaged-" + id);
    }

    @Test
    void aKillJustAfterTheMarkHidesNoBlock() throws IOException {
        container().damage("a test says so");
        kill();
        start("a");

        assertThat(read(block(SMALL))).isEqualTo(data(SMALL));
    }

    private void truncate(long length) throws IOException {
        try (FileChannel file = FileChannel.open(dataFile, StandardOpenOption.WRITE)) {
            file.truncate(length);
        }
    }

    private void writeWithoutChecksums() {
        WriteRequest request = WriteRequest.newBuilder()
                .setPipelineId(id)
                .setBlock(block(LARGE + 1))
                .setChecksum(Checksums.compute(
                        ChecksumType.CHECKSUM_NONE, 16 << 10, data(LARGE + 1).asReadOnlyByteBuffer()))
                .setEndOfBlock(true)
                .build();
        pipelines.writes().write(request, SharedBuffer.wrap(data(LARGE + 1))).join();
    }

    private Path descriptor() {
        return dataFile.resolveSibling("1.container");
    }

    private void damageFirstChunk() throws IOException {
        Files.write(dataFile, new byte[10], StandardOpenOption.WRITE);
    }

    private void replay() {
        failed.clear();
        start("a");
        await().until(() -> pipelines.leads(id) && !failed.isEmpty());
    }

    private void assertOnlyFirstBlockIsDamaged() throws IOException {
        pipelines.writes().close(id, 1).join();
        kill();
        start("a");
        assertThat(container().isUnhealthy()).isTrue();
        assertThat(read(block(SMALL))).isEqualTo(data(SMALL));
        assertThatThrownBy(() -> read(block(LARGE)))
                .isInstanceOfSatisfying(
                        OzoneException.class, e -> assertThat(e.code().name()).isEqualTo("CHECKSUM_MISMATCH"));
    }

    private ByteString read(BlockId block) throws IOException {
        Container container = containers.get(block.getContainerId());
        ChunkRow chunk = container.block(block, 0).getChunks(0);
        ByteBuffer bytes = container
                .data()
                .read(
                        chunk.getExtent().getPosition(),
                        Math.toIntExact(chunk.getExtent().getLength()));
        Checksums.verify(chunk.getChecksum(), bytes, "the block");
        return ByteString.copyFrom(bytes);
    }
}
