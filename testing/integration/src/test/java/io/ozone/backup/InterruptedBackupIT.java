package io.ozone.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Uninterruptibles;
import com.google.protobuf.ByteString;
import io.ozone.common.settings.Settings;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Cursor;
import io.ozone.om.OmRestore;
import io.ozone.om.state.OmTables;
import io.ozone.raft.state.OfflineReplica;
import io.ozone.wire.backup.StoredFile;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.raft.CheckpointFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a backup and a restore save of an attempt that was cut off. Each test has its own backup of one cluster. */
@NullUnmarked
@Timeout(120)
final class InterruptedBackupIT {
    private static final Predicate<String> MANIFEST = call -> call.matches("put om/\\d+/checkpoint.*");
    private static final Predicate<String> RECEIPT_DELETION = call -> call.matches("delete .*receipt.*");
    private static BackedUpCluster cluster;

    @TempDir
    Path directory;

    private WatchedDestination destination;
    private Archive archive;

    @BeforeAll
    static void start(@TempDir Path home) {
        cluster = new BackedUpCluster(home);
        cluster.put("first");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void openArchive() {
        destination = new WatchedDestination(directory.resolve("backup"));
        // The id of a backup comes from its key, so each test has its own hold.
        archive = new Archive(destination, BackedUpCluster.KEY + directory);
    }

    private void backUp(boolean full) throws InterruptedException {
        try (Backup backup = new Backup(cluster.settings, archive, Steps.QUIET)) {
            backup.update(full);
        }
    }

    private void backUpUntil(Predicate<String> fails, boolean full) {
        destination.fails = fails;
        assertThatThrownBy(() -> backUp(full)).hasMessageContaining("cut off");
        destination.fails = call -> false;
    }

    private List<StoredFile> lastFiles() {
        return archive.findLastManifest(archive.histories(Group.OM).getLast())
                .orElseThrow()
                .getValue()
                .getFilesList();
    }

    private static List<String> piecesOf(List<StoredFile> files) {
        return files.stream().flatMap(file -> file.getPiecesList().stream()).toList();
    }

    private static List<String> keysOf(OfflineReplica<?, ?> om) {
        List<String> keys = new ArrayList<>();
        try (om;
                Cursor<String, ?> rows = om.store().reader().scan(OmTables.KEYS, null, null)) {
            while (rows.next()) {
                keys.add(rows.key().substring(rows.key().lastIndexOf('/') + 1));
            }
        }
        return keys;
    }

    private List<String> replay(long untilMillis) throws IOException {
        return keysOf(new Replay(archive, Group.OM, untilMillis, false, Steps.QUIET)
                .into(directory.resolve("replayed"), OmRestore::open)
                .replica());
    }

    @Test
    void theNextAttemptStoresOnlyTheTableFilesThatHaveChanged() throws Exception {
        backUpUntil(MANIFEST, false);
        List<StoredFile> stored = List.copyOf(
                Receipts.read(archive, archive.list(Group.OM)).files().values());
        cluster.put("between-attempts");

        backUp(false);

        List<Long> identities = stored.stream().map(StoredFile::getIdentity).toList();
        assertThat(lastFiles())
                .filteredOn(file -> identities.contains(file.getIdentity()))
                .isNotEmpty()
                .isSubsetOf(stored);
        assertThat(archive.list(Group.OM).receipts()).isEmpty();
        assertThat(archive.list(Group.OM).pieces()).hasSameElementsAs(piecesOf(lastFiles()));
        assertThat(replay(Replay.NEWEST)).contains("first", "between-attempts");
    }

    @Test
    void piecesAreStoredAndFetchedByAllThreadsAtOnce() throws Exception {
        for (String verb : List.of("put", "get")) {
            CountDownLatch together = new CountDownLatch(Parallel.THREADS);
            destination.fails = call -> {
                if (!call.startsWith(verb + " om/pieces/")) {
                    return false;
                }
                together.countDown();
                return !Uninterruptibles.awaitUninterruptibly(together, BackedUpCluster.TIMEOUT);
            };
            if (verb.equals("put")) {
                backUp(false);
            } else {
                assertThat(replay(Replay.NEWEST)).contains("first");
            }
            assertThat(together.getCount()).isZero();
        }
    }

    @Test
    void aFileIsStoredAgainIfItsReceiptOrItsPieceIsLost() throws Exception {
        backUpUntil(MANIFEST, false);
        List<String> receipts = archive.list(Group.OM).receipts();
        archive.delete(archive.readReceipt(receipts.get(0)).getPieces(0));
        destination.put(receipts.get(1), new byte[100]);

        backUp(false);

        assertThat(Verification.of(archive, Steps.QUIET).problems()).isEmpty();
        assertThat(archive.list(Group.OM).receipts()).isEmpty();
    }

    @Test
    void aFullCheckpointContinuesButTakesNoOldPieceFromAReceipt() throws Exception {
        destination.fails = RECEIPT_DELETION;
        backUp(false);
        List<String> old = piecesOf(lastFiles());
        destination.calls.clear();
        backUpUntil(MANIFEST, true);
        List<String> interrupted = destination.pieces("put");

        backUp(true);

        assertThat(piecesOf(lastFiles())).doesNotContainAnyElementsOf(old).containsAnyElementsOf(interrupted);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCheckpointTakesNoDamagedPieceFromAReceipt(boolean full) throws Exception {
        backUpUntil(MANIFEST, false);
        destination.pieces("put").forEach(piece -> destination.put(piece, new byte[100]));

        backUp(full);

        assertThat(Verification.of(archive, Steps.QUIET).problems()).isEmpty();
    }

    /** OM drops a checkpoint that nobody reads for minutes. */
    @Test
    void theCheckpointIsTakenAfterTheReceiptsAreVerified() throws Exception {
        // The first table files of a new store are compacted at once.
        backUp(false);
        backUpUntil(MANIFEST, true);
        AtomicLong indexAtReading = new AtomicLong();
        destination.fails = call -> {
            if (call.startsWith("get om/pieces/") && !call.contains("receipt") && indexAtReading.compareAndSet(0, 1)) {
                cluster.put("first");
                indexAtReading.set(cluster.daemons.om().node().store().applied().index());
            }
            return false;
        };

        backUp(true);

        assertThat(indexAtReading).hasValueGreaterThan(1);
        assertThat(archive.histories(Group.OM).getLast().checkpoints().getLast().index())
                .isGreaterThanOrEqualTo(indexAtReading.get());
    }

    @Test
    void aDestinationThatRefusesDeletesStillGetsCheckpoints() {
        for (int count = 1; count <= 2; count++) {
            destination.fails = call -> call.startsWith("delete");
            // Only the expiry may fail.
            var _ = catchThrowable(() -> backUp(true));

            for (Group group : Group.values()) {
                assertThat(archive.histories(group).getLast().checkpoints()).hasSize(count);
            }
        }
    }

    @Test
    void receiptsThatCannotBeDeletedBringNoDamageBackAfterAFullCheckpoint() throws Exception {
        // The first table files of a new store are compacted at once.
        backUp(false);
        destination.fails = RECEIPT_DELETION;
        backUp(true);
        List<String> damaged = piecesOf(lastFiles());
        damaged.forEach(piece -> destination.put(piece, new byte[100]));
        List<String> stuck = archive.list(Group.OM).receipts();
        destination.fails = call -> stuck.stream().anyMatch(receipt -> call.equals("delete " + receipt));
        backUp(true);
        destination.calls.clear();

        Settings alwaysDue = cluster.settings.with(BackupSettings.CHECKPOINT_INTERVAL, "0s");
        try (Backup backup = new Backup(alwaysDue, archive, Steps.QUIET)) {
            backup.update(false);
        }

        assertThat(destination.calls).anyMatch(MANIFEST);
        assertThat(piecesOf(lastFiles())).doesNotContainAnyElementsOf(damaged);
    }

    /** The earlier release ignores receipts, and may be deleting their pieces. */
    @Test
    void receiptsAreNeitherUsedNorWrittenBeforeAnUpgradeIsFinalized(@TempDir Path home) throws Exception {
        try (BackedUpCluster earlier = new BackedUpCluster(home, ClusterVersion.BACKUPS);
                ClusterCalls calls = new ClusterCalls(earlier.settings)) {
            StoredFile.Builder receipt = StoredFile.newBuilder().addPieces(Archive.pieceName(Group.OM, "0".repeat(32)));
            archive.write(receipt.getPieces(0), ByteString.EMPTY);
            for (CheckpointFile file : LiveCheckpoint.take(calls, Group.OM).files()) {
                archive.write(
                        Archive.receiptName(Group.OM),
                        receipt.setIdentity(file.getIdentity()).build().toByteString());
            }
            destination.calls.clear();

            try (Backup backup = new Backup(earlier.settings, archive, Steps.QUIET)) {
                backup.update(false);
            }

            assertThat(piecesOf(lastFiles())).doesNotContain(receipt.getPieces(0));
            assertThat(destination.calls).noneMatch(call -> call.matches("put .*receipt.*"));
        }
    }

    /** A successor deletes the receipts when it has written its manifest, which the stalled process has not listed. */
    @Test
    void aProcessThatStallsBeforeItReadsTheReceiptsDeletesNoPiece() {
        AtomicBoolean failed = new AtomicBoolean();
        backUpUntil(
                call -> {
                    if (failed.get() && call.startsWith("get") && call.contains("receipt")) {
                        destination.delete(call.substring("get ".length()));
                    }
                    return MANIFEST.test(call) && failed.compareAndSet(false, true);
                },
                false);

        assertThat(archive.list(Group.OM).receipts()).isEmpty();
        assertThat(destination.pieces("delete")).isEmpty();
    }

    @Test
    void noManifestIsWrittenForPiecesThatWereDeletedMeanwhile() {
        Steps deleting = new Steps() {
            @Override
            public void warn(String warning) {}

            @Override
            public void progress(String step, long done, long total) {
                if (done == total) {
                    archive.delete(destination.pieces("put").getFirst());
                }
            }
        };
        assertThatThrownBy(() -> {
                    try (Backup backup = new Backup(cluster.settings, archive, deleting)) {
                        backup.update(false);
                    }
                })
                .hasMessageContaining("were deleted while");
        assertThat(destination.calls).noneMatch(MANIFEST);
    }

    @Test
    void anAttemptGivesItsSpaceUpWhenTheLogDoesNotFit() {
        backUpUntil(MANIFEST, false);
        assertThat(archive.list(Group.OM).pieces()).isNotEmpty();

        backUpUntil(call -> call.startsWith("put"), false);

        assertThat(archive.list(Group.OM).pieces()).isEmpty();
    }

    @Test
    void aRestoreFetchesOnlyWhatItLacksOrCannotVerify() throws Exception {
        backUp(false);
        List<StoredFile> files = lastFiles();
        Settings settings = cluster.settings.with(
                "ozone.metadata.dirs", directory.resolve("om").toString());
        Restore restore = new Restore(settings, archive, false, Steps.QUIET);
        StoredFile last = files.stream()
                .filter(file -> file.getPiecesCount() > 0)
                .toList()
                .getLast();
        destination.fails = call -> call.equals("get " + last.getPieces(0));
        assertThatThrownBy(() -> restore.om(Replay.NEWEST)).hasMessageContaining("cut off");
        Path store = directory.resolve("om/om.db");
        Path zeroed = store.resolve(files.get(0).getName());
        Files.write(zeroed, new byte[(int) Files.size(zeroed) + 10]);
        Files.writeString(store.resolve("999999.log"), "of another store");
        destination.fails = call -> false;
        destination.calls.clear();

        restore.om(Replay.NEWEST);

        assertThat(destination.pieces("get")).hasSameElementsAs(piecesOf(List.of(files.get(0), last)));
        assertThat(store.resolve("999999.log")).doesNotExist();
        assertThat(keysOf(OmRestore.open(store))).contains("first");
        assertThatThrownBy(() -> restore.om(Replay.NEWEST)).hasMessageContaining("needs empty directories");
        assertThatThrownBy(() -> restore.stagedOm(Replay.NEWEST)).hasMessageContaining("needs empty directories");
    }

    @Test
    void aReplayContinuesAtItsLastFlushUnlessItMustStopEarlier() throws Exception {
        backUp(false);
        long checkpointMillis =
                archive.histories(Group.OM).getLast().checkpoints().getLast().millis();
        await().until(() -> System.currentTimeMillis() > checkpointMillis);
        cluster.put("in-the-log");
        backUp(false);

        replayUntilTheLogIsApplied();
        destination.calls.clear();
        assertThat(replay(Replay.NEWEST)).contains("first", "in-the-log");
        assertThat(destination.pieces("get")).isEmpty();

        replayUntilTheLogIsApplied();
        assertThat(replay(checkpointMillis)).contains("first").doesNotContain("in-the-log");

        replayUntilTheLogIsApplied();
        Files.delete(directory.resolve("replayed/CURRENT"));
        assertThat(replay(Replay.NEWEST)).contains("first", "in-the-log");
    }

    @Test
    void aReplayFromAnOlderCopyOfTheBackupKeepsNoLaterEntry() throws Exception {
        backUp(false);
        List<History.SegmentName> older = archive.histories(Group.OM).getLast().segments();
        cluster.put("after-the-copy");
        backUp(false);
        replayUntilTheLogIsApplied();
        archive.histories(Group.OM).getLast().segments().stream()
                .filter(segment -> !older.contains(segment))
                .forEach(archive::delete);

        assertThat(replay(Replay.NEWEST)).contains("first").doesNotContain("after-the-copy");
    }

    private void replayUntilTheLogIsApplied() {
        AtomicReference<OfflineReplica<OmCommand, OmReply>> om = new AtomicReference<>();
        Steps killing = new Steps() {
            @Override
            public void warn(String warning) {}

            @Override
            public void progress(String step, long done, long total) {
                if (step.equals("Applying the log") && done == total) {
                    om.get().store().flush();
                    throw new IllegalStateException("killed");
                }
            }
        };
        assertThatThrownBy(() -> new Replay(archive, Group.OM, Replay.NEWEST, false, killing)
                        .into(directory.resolve("replayed"), store -> {
                            om.set(OmRestore.open(store));
                            return om.get();
                        }))
                .hasMessage("killed");
    }
}
