package io.ozone.datanode.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.FreePort;
import io.ozone.datanode.background.Reclaimer;
import io.ozone.datanode.container.BlockChanges;
import io.ozone.datanode.container.BlockDeletion;
import io.ozone.datanode.container.Provenance;
import io.ozone.datanode.container.ReplicaState;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.Cursor;
import io.ozone.kv.rocks.Batch;
import io.ozone.kv.rocks.Store;
import io.ozone.wire.BlockId;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.datanode.AppliedIndex;
import io.ozone.wire.datanode.DeleteBlocksEntry;
import io.ozone.wire.scm.VolumeReport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import org.apache.ratis.util.FileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of a log whose files, replicas or disks are damaged or away. */
@Tag("slow")
class PipelineLogsTest extends OneMemberPipeline {
    @Test
    void aDataFileThatCannotBeOpenedForAWhileCostsNoBlock() throws IOException {
        restartWithoutApplying();

        pipelines.remove(id);

        assertFinishedWithAllBlocks();
    }

    @Test
    void anErrorOfTheDiskInAnUnappliedChunkCostsNoBlock() throws Exception {
        kill();
        load("a");
        Path away = Files.move(dataFile, directory.resolve("data file"));
        createFailingFile(dataFile);
        // The handle for reads stays on the failing file, while syncs open the real one.
        assertThatThrownBy(() -> container().data().read(0, 1)).isExactlyInstanceOf(IOException.class);
        Files.move(away, dataFile, StandardCopyOption.REPLACE_EXISTING);

        startRaft();
        await().until(() -> !failed.isEmpty() || container().isUnhealthy());
        pipelines.remove(id);

        assertThat(logNames()).containsExactly("waiting-" + id);
        kill();
        start("a");
        assertFinishedWithAllBlocks();
    }

    /** A named pipe can be opened, and fails each access at a position with the exception of a disk's error. */
    private static void createFailingFile(Path file) throws Exception {
        assertThat(new ProcessBuilder("mkfifo", file.toString()).start().waitFor())
                .isZero();
    }

    @Test
    void anErrorOfTheDiskInALogDoesNotStopTheStart() throws IOException {
        kill();
        Path segment = segment();
        Path away = Files.move(segment, directory.resolve("segment"));
        // A directory can be opened, and its read fails like that of a bad sector.
        Files.createDirectory(segment);

        start("a");

        assertThat(container().state().isOffline()).isTrue();
        kill();
        Path waiting = log().resolveSibling("waiting-" + id);
        Files.move(away, waiting.resolve(log().relativize(segment)), StandardCopyOption.REPLACE_EXISTING);
        start("a");
        assertFinishedWithAllBlocks();
    }

    @Test
    void aLogFileThatCannotBeOpenedForAWhileCostsNoBlock() throws IOException {
        restartWithoutApplying();
        Path segment = segment();
        Path away = Files.move(segment, directory.resolve("segment"));
        Files.createSymbolicLink(segment, directory.resolve("nowhere"));

        assertThatThrownBy(() -> pipelines.remove(id)).hasMessageContaining(segment.toString());
        Files.delete(segment);
        Files.move(away, segment);
        pipelines.remove(id);

        assertFinishedWithAllBlocks();
    }

    @Test
    void aLogDirectoryThatIsAwayForAWhileCostsNoBlock() throws IOException {
        restartWithoutApplying();
        Path current = segment().getParent();
        Path away = Files.move(current, directory.resolve("current"));

        assertThatThrownBy(() -> pipelines.remove(id)).hasMessageContaining(current.toString());
        assertThat(container().state()).isEqualTo(ReplicaState.OPEN);
        Files.move(away, current);
        pipelines.remove(id);

        assertFinishedWithAllBlocks();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAcknowledgedEntryThatIsDamagedKeepsTheLogAndProvesNothing(boolean inLog) throws IOException {
        restartWithoutApplying();
        if (inLog) {
            byte[] content = Files.readAllBytes(segment());
            content[SMALL / 2] ^= 1;
            Files.write(segment(), content);
        } else {
            container().writes().write(10, ByteBuffer.allocate(10));
        }

        pipelines.remove(id);

        assertThat(container().provenance().incomplete()).isTrue();
        assertThat(logNames()).containsExactly("damaged-" + id);
        assertThatThrownBy(() -> pipelines.create(pipeline)).hasMessageContaining("was a member");
    }

    @ParameterizedTest
    @ValueSource(strings = {"b", "wrong"})
    void aLogWaitsForItsDisk(String remaining) throws IOException {
        kill();
        load("a", "b");
        volumes.abandon();
        start(remaining);
        pipelines.remove(id);
        assertThat(logNames()).containsExactly("waiting-" + id);

        kill();
        start("a", "b");

        assertFinishedWithAllBlocks();
    }

    @Test
    void aDiskThatHasFailedGetsAllSkippedEntriesWhenItWorksAgain() throws IOException {
        pipelines
                .writes()
                .delete(
                        id,
                        DeleteBlocksEntry.newBuilder()
                                .setContainerId(1)
                                .setTransactionId(1)
                                .addLocalIds(7)
                                .build())
                .join();
        restartWithoutApplying();
        container().volume().fail("it does not answer");
        pipelines.remove(id);
        container().volume().store().flush();

        kill();
        start("a");

        assertFinishedWithAllBlocks();
    }

    @Test
    void aMemberWithoutItsLogNeitherVotesNorClosesUntilTheLogReturns() throws IOException {
        kill();
        Path log = directory.resolve("raft").resolve(id);
        Path away = Files.move(log, directory.resolve("log"));
        start("a");

        assertThat(container().state().reported()).isEqualTo(ContainerState.CONTAINER_UNHEALTHY);
        assertThatThrownBy(() -> pipelines.create(pipeline)).hasMessageContaining("was a member");
        assertThat(volumes.report().getVolumesList())
                .filteredOn(VolumeReport::getFailed)
                .singleElement()
                .satisfies(report -> assertThat(report.getReason()).contains(id));

        kill();
        Files.move(away, log);
        start("a");
        pipelines.remove(id);
        assertFinishedWithAllBlocks();
    }

    @Test
    void aMemberWhoseLogFilesAreGoneLeavesThePipeline() throws IOException {
        kill();
        Files.delete(segment());

        start("a");

        assertThat(pipelines.contains(id)).isFalse();
        assertThat(container().provenance().incomplete()).isTrue();
    }

    @Test
    void anOpenReplicaThatLacksRowsOfTheSnapshotIsUnhealthy() throws IOException {
        pipelines.snapshot(id);
        Batch batch = container().volume().store().batch();
        batch.delete(VolumeTables.STATS, 1L);
        container().volume().store().write(batch);
        container().volume().store().flush();
        kill();

        start("a");

        assertThat(container().state().reported()).isEqualTo(ContainerState.CONTAINER_UNHEALTHY);
    }

    @Test
    void aCloseThroughRaftRecordsItsEntry() {
        long index = pipelines.writes().close(id, 1).join();

        assertThat(container().report().getLogTerm()).isEqualTo(1);
        assertThat(container().report().getLogIndex()).isEqualTo(index);
    }

    /** The entry may be that of a deposed leader, after which the other members have written more blocks. */
    @Test
    void aCloseThatRaftHasNotAppliedOnlyQuasiCloses() throws IOException {
        Path descriptor = dataFile.resolveSibling("1.container");
        byte[] open = Files.readAllBytes(descriptor);
        pipelines.writes().close(id, 1).join();
        Files.write(descriptor, open);
        restartWithoutApplying();

        pipelines.remove(id);

        assertFinishedWithAllBlocks();
    }

    @Test
    void aPipelineWhoseLogCouldNotBeCreatedCanBeRemoved() throws IOException {
        String other = UUID.randomUUID().toString();
        Files.writeString(directory.resolve("raft").resolve(other), "a file in the place of the log");
        assertThatThrownBy(
                        () -> pipelines.create(pipeline.toBuilder().setId(other).build()))
                .isInstanceOf(OzoneException.class);

        pipelines.remove(other);

        assertThat(pipelines.unfinished()).isEmpty();
    }

    @Test
    void theLogOfAPipelineThatNeverHadALeaderIsDeleted() throws IOException {
        Datanode absent = pipeline.getMembers(0).toBuilder()
                .setUuid(UUID.randomUUID().toString())
                .setRatisPort(FreePort.on("127.0.0.1"))
                .build();
        String other = UUID.randomUUID().toString();
        pipelines.create(pipeline.toBuilder().setId(other).addMembers(absent).build());

        pipelines.remove(other);

        assertThat(logNames()).containsExactly(id);
        assertThat(failed).isEmpty();
    }

    /** Kills the datanode, and moves a file or directory out of its sight. */
    private void hide(Path path) throws IOException {
        kill();
        Files.move(path, directory.resolve("hidden"));
    }

    private void restartWith(Path hidden) throws IOException {
        kill();
        Files.move(directory.resolve("hidden"), hidden);
        start("a");
    }

    private Path log() {
        return directory.resolve("raft").resolve(id);
    }

    /** Release 0.2 does not keep a replica's record of its last chunk. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void chunksThatAnEarlierReleaseHasAppliedAfterARollbackAreNotFreedByAReplay(boolean committed) {
        Store store = container().volume().store();
        AppliedIndex left =
                store.get(VolumeTables.APPLIED, VolumeTables.lastChunkOf(1)).orElseThrow();
        write(block(7_000), 0, 7_000, committed);
        Batch batch = store.batch();
        batch.put(VolumeTables.APPLIED, VolumeTables.lastChunkOf(1), left);
        store.write(batch);
        store.flush();
        kill();

        start("a");
        await().until(() -> pipelines.leads(id));
        write(8_000);

        try (Cursor<?, ?> freed = container().volume().store().scan(VolumeTables.RECLAIM, null, null)) {
            assertThat(freed.next()).isFalse();
        }
    }

    @Test
    void repairNeitherSealsNorErasesAReplicaThatAwaitsItsLog() throws IOException {
        hide(log());
        start("a");

        container().scanned(1);
        container().change(ReplicaState.Event.REPAIR);
        assertThat(container().isUnhealthy()).isTrue();
        assertThat(container().report().getDiskFailed()).isTrue();
        assertThat(BlockChanges.delete(container(), new BlockDeletion(List.of(7L), 1, 0), id, 0, null))
                .isFalse();
        containers.delete(containers.get(1));
        assertThatThrownBy(() -> containers.receive(1, 0)).hasMessageContaining("another replica");

        restartWith(log());
        pipelines.remove(id);
        assertFinishedWithAllBlocks();
    }

    @Test
    void anOfflineReplicaKeepsItsEntriesWhileItsLogIsNotFinished() throws IOException {
        pipelines.snapshot(id);
        await().until(() -> pipelines.ties().unneededIndex(id) >= pipelines.appliedIndex(id));
        container().change(ReplicaState.Event.LOSE_LOG);
        pipelines.close();
        assertThat(pipelines.ties().cut(container())).isFalse();
    }

    @Test
    void aReplicaThatWasCutNeverWaitsForItsLogAgain() {
        pipelines.writes().close(id, 1).join();
        await().until(() -> pipelines.ties().cut(container()));
        container().damage("a chunk has rotted");
        pipelines.close();

        assertThat(pipelines.ties().cut(container())).isTrue();
    }

    @Test
    void aDamagedReplicaKeepsTheEntriesThatItsRunningPipelineHasNotApplied() throws IOException {
        pipelines.snapshot(id);
        await().until(() -> pipelines.ties().unneededIndex(id) >= pipelines.appliedIndex(id));
        containers.close();
        assertThatThrownBy(() -> write(SMALL + 1)).isInstanceOf(CompletionException.class);
        container().damage("its file can't be written");

        assertThat(pipelines.ties().cut(container())).isFalse();
        assertThat(pipelines.unfinished()).as("Raft still runs").isEmpty();
    }

    @Test
    void aReplicaWithoutItsDescriptorKeepsItsEntriesUntilItsLogIsSetAside() throws IOException {
        Path descriptor = dataFile.resolveSibling("1.container");
        hide(descriptor);
        start("a");
        await().until(() -> pipelines.leads(id));
        LogTies ties = pipelines.ties();
        assertThat(ties.cut(container())).isFalse();

        pipelines.remove(id);
        assertThat(ties.cut(container())).isTrue();
        failed.clear();
        restartWith(descriptor);
        assertFinishedWithAllBlocks();
    }

    /** The entry of the second container makes the volume record the skipped entries as applied. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDescriptorThatIsUnreadableForOneStartCostsNoBlock(boolean removedMeanwhile) throws IOException {
        write(block(SMALL).toBuilder().setContainerId(2).build(), SMALL);
        Path descriptor = dataFile.resolveSibling("1.container");
        hide(descriptor);
        start("a");
        await().until(() -> pipelines.leads(id));
        container().volume().store().flush();
        Throwable unused = catchThrowable(() -> pipelines.snapshot(id));
        if (removedMeanwhile) {
            pipelines.remove(id);
        }

        restartWith(descriptor);
        pipelines.remove(id);

        assertFinishedWithAllBlocks();
        assertThat(containers.get(2).stats().getBlockCount()).isEqualTo(1);
        assertThat(containers.get(2).stats().getDeletedBytes()).isZero();
    }

    @Test
    void aWrongLogDirectoryAtTheFirstStartWithAnInventoryCostsNoBlock() throws IOException {
        hide(log());
        FileUtils.deleteFully(directory.resolve("pipelines"));
        start("a");
        container().change(ReplicaState.Event.QUASI_CLOSE, Provenance.WITHOUT_LOG);
        assertThat(logs().missing()).containsExactly(id);

        restartWith(log());
        pipelines.remove(id);

        assertFinishedWithAllBlocks();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLogThatWasGivenUpIsKeptWhenItTurnsUpWithBlocksThatItsReplicaLacks(boolean snapshot) throws IOException {
        hide(log());
        Files.delete(directory.resolve("pipelines").resolve(id));
        start("a");
        container().change(ReplicaState.Event.QUASI_CLOSE, Provenance.WITHOUT_LOG);

        restartWith(log());
        if (snapshot) {
            await().until(() -> pipelines.leads(id));
            Throwable unused = catchThrowable(() -> pipelines.snapshot(id));
        }
        pipelines.remove(id);

        assertThat(logNames()).containsExactly("damaged-" + id);
        assertThat(failed).anyMatch(reason -> reason.contains("the log is kept"));
    }

    @Test
    void aLogLosesItsNameBeforeItsFilesAndTheNextStartDeletesTheRest() throws IOException {
        Path rest = directory.resolve("raft").resolve("deleted-" + UUID.randomUUID());
        Files.createDirectories(rest.resolve("current"));
        kill();

        start("a");
        assertThat(logNames()).containsExactly(id);

        kill();
        logs().end(id, log(), LogFinisher.Outcome.APPLIED);
        assertThat(logNames()).isEmpty();
        start("a");
    }

    @Test
    void aLogThatWaitsForADiskKeepsWhatItCouldNotApplyToAnother() throws IOException {
        kill();
        start("a", "b");
        await().until(() -> pipelines.leads(id));
        long other = 1;
        do {
            write(BlockId.newBuilder().setContainerId(++other).setLocalId(1).build(), 10);
        } while (containers.get(other).volume() == container().volume());
        restartWithoutApplying();
        container().writes().write(10, ByteBuffer.allocate(10));
        pipelines.remove(id);
        assertThat(logNames()).containsExactly("waiting-" + id);
        kill();
        start("a", "b");
        assertThat(container().hasOrDeleted(SMALL) || !logNames().isEmpty())
                .as("the small block is in the replica (%s), or the log is kept (%s)", container(), logNames())
                .isTrue();
    }

    /** An empty chunk does not move the end of its replica's data, and neither does one that was overtaken. */
    @Test
    void aSkippedChunkIsAppliedLaterAlsoWhenItLiesBeforeTheEndOfTheData() throws IOException {
        write(block(100), 0, 100, false);
        pipelines.snapshot(id);
        write(block(100), 100, 0, true);
        write(block(SMALL).toBuilder().setContainerId(2).build(), SMALL);
        Path descriptor = dataFile.resolveSibling("1.container");
        hide(descriptor);
        start("a");
        pipelines.remove(id);

        restartWith(descriptor);

        assertFinishedWithAllBlocks();
        assertThat(container().block(block(100), 0).getLength()).isEqualTo(100);
    }

    /** A restart verifies the large chunks in the log, also those of deleted blocks. */
    @Test
    void noSpaceIsFreedInAnOpenReplicaWhileItsLogCannotBeFinished() throws IOException {
        write(LARGE + 1);
        write(SMALL + 1);
        pipelines
                .writes()
                .delete(
                        id,
                        DeleteBlocksEntry.newBuilder()
                                .setContainerId(1)
                                .setTransactionId(1)
                                .addLocalIds(LARGE + 1)
                                .build())
                .join();
        write(block(SMALL).toBuilder().setContainerId(2).build(), SMALL);
        restartWithoutApplying();
        Path other = containers.get(2).data().path();
        Files.move(other, directory.resolve("hidden"));
        assertThatThrownBy(() -> pipelines.remove(id)).hasMessageContaining(other.toString());

        for (Volume volume : volumes.working()) {
            new Reclaimer(containers, pipelines, 10).run(volume);
        }

        restartWith(other);
        pipelines.remove(id);
        assertThat(container().hasOrDeleted(SMALL + 1)).isTrue();
        assertFinishedWithAllBlocks();
    }

    @Test
    void aReplicaThatCannotBeWrittenWaitsWithItsLogAndHoldsUpNoOther() throws Exception {
        Path broken =
                Files.createDirectory(dataFile.getParent().resolveSibling("2")).resolve("2.data");
        createFailingFile(broken);
        BlockId block = block(SMALL).toBuilder().setContainerId(2).build();
        assertThatThrownBy(() -> write(block, SMALL)).isNotNull();

        pipelines.remove(id);

        assertThat(container().state()).isEqualTo(ReplicaState.QUASI_CLOSED);
        assertThat(container().provenance().incomplete()).isFalse();
        assertThat(containers.get(2).state().isOffline()).isTrue();
        assertThat(logNames()).containsExactly("waiting-" + id);
        kill();
        Files.delete(broken);
        Files.createFile(broken);
        start("a");
        assertFinishedWithAllBlocks();
        assertThat(containers.get(2).block(block, 0).getLength()).isEqualTo(SMALL);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLogWhoseSnapshotFileCannotBeReadIsKeptAndReportedLikeAMissingOne(boolean givenUp) throws IOException {
        kill();
        byte[] intact = Files.readAllBytes(AppliedFile.pathIn(log()));
        Files.writeString(AppliedFile.pathIn(log()), "x");

        start("a");

        Path record = directory.resolve("pipelines").resolve(id);
        assertThat(container().state().isOffline()).isTrue();
        assertThat(logNames()).containsExactly("waiting-" + id);
        assertThatThrownBy(() -> pipelines.create(pipeline)).hasMessageContaining("was a member");
        assertThat(volumes.report().getVolumesList())
                .filteredOn(VolumeReport::getFailed)
                .singleElement()
                .satisfies(report -> assertThat(report.getReason()).contains("waiting-" + id, record.toString()));
        kill();
        if (givenUp) {
            Files.delete(record);
            start("a");
            assertThat(container().state().isOffline()).isFalse();
            assertThat(logNames()).containsExactly("damaged-" + id);
        } else {
            Files.write(AppliedFile.pathIn(log().resolveSibling("waiting-" + id)), intact);
            start("a");
            assertFinishedWithAllBlocks();
        }
    }
}
