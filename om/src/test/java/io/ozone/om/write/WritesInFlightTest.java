package io.ozone.om.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.om.Commands;
import io.ozone.om.HeldLog;
import io.ozone.om.NoDatanodes;
import io.ozone.om.Replica;
import io.ozone.om.security.KeptAcls;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.TreeReader;
import io.ozone.wire.Caller;
import io.ozone.wire.om.AttributeChange;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.DeletePathCommand;
import io.ozone.wire.om.FileCreation;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RenamePathCommand;
import io.ozone.wire.om.SetAttributesCommand;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A writer commits while other commands are in the log and not applied yet. */
class WritesInFlightTest {
    private static final String V = "vol1";
    private static final String B = "tree";
    private static final String PART = "job/out/part-0";

    private final Queue<Runnable> inFlight = new ArrayDeque<>();
    private Replica replica;
    private StaleWrites writes;

    @BeforeEach
    void open(@TempDir Path directory) {
        replica = new Replica(directory);
        HeldLog log = new HeldLog(replica, inFlight::add);
        writes = new StaleWrites(log, NoDatanodes.recovery(log), Runnable::run);
        replica.must(Commands.of(Commands.volume(V)));
        replica.must(Commands.of(Commands.bucket(V, B).setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
        replica.put(V, B, "job/out/", 0);
    }

    @AfterEach
    void close() {
        assertThat(replica.violations()).isEmpty();
        replica.close();
    }

    @Test
    void aWriterWhoseDirectoryIsGoneDoesNotReplaceAFileThatARenameBrings() {
        OmCommand stale = beginFile(PART);
        replica.put(V, B, "tmp/part-0", 7);
        replica.must(delete("job/out"));

        assertRefusedBehind(stale, rename("tmp", "job/out"));
        assertThat(lengthOfPart()).isEqualTo(7);
    }

    @Test
    void aWriterWaitsForTheDeletionAndTheRenameOfADirectoryFarAbove() {
        OmCommand stale = beginFile(PART);
        replica.put(V, B, "tmp/out/part-0", 7);

        assertRefusedBehind(stale, delete("job"), rename("tmp", "job"));
        assertThat(lengthOfPart()).isEqualTo(7);
    }

    @Test
    void aWriterWaitsForARenameOverItsEmptyDirectory() {
        OmCommand stale = beginFile(PART);
        replica.put(V, B, "tmp/part-0", 7);

        assertRefusedBehind(stale, rename("tmp", "job/out"));
        assertThat(lengthOfPart()).isEqualTo(7);
    }

    @Test
    void anEarlierPutDoesNotReplaceAFileThatARenameOfItsDirectoryBrings() {
        long put = replica.open(V, B, PART);
        replica.put(V, B, "tmp/", 0);
        var file = submitted(beginFile("tmp/part-0"));
        applyAll();

        assertRefusedBehind(Commands.of(Commands.commit(V, B, PART, put)), rename("tmp", "job/out"));
        assertThat(find(PART).orElseThrow().getObjectId())
                .isEqualTo(file.join().getKey().getObjectId());
    }

    @Test
    void aWriterDoesNotFillANameThatWasVacatedAfterItBegan() {
        for (OmCommand vacating : List.of(
                delete(PART),
                rename(PART, "one"),
                Commands.rename(V, B, PART, "two"),
                Commands.delete(V, B, PART),
                Commands.deleteAll(V, B, List.of(PART)))) {
            replica.put(V, B, PART, 7);

            assertRefusedBehind(beginFile(PART), vacating);
            assertThat(find(PART)).isEmpty();
        }
    }

    @Test
    void aNewLeaderKnowsTheVacatedNamesAndLetsLaterWritersAndPutsFillThem() {
        replica.put(V, B, PART, 7);
        OmCommand stale = beginFile(PART);
        long put = replica.open(V, B, PART);
        var deletion = submitted(delete(PART));
        applyAll();
        HeldLog log = new HeldLog(replica, inFlight::add);
        writes = new StaleWrites(log, NoDatanodes.recovery(log), Runnable::run);

        assertRefusedBehind(stale);
        var results =
                List.of(deletion, submitted(Commands.of(Commands.commit(V, B, PART, put))), submitted(beginFile(PART)));
        applyAll();
        assertThat(results).allMatch(reply -> reply.join().getError().isEmpty());
    }

    @Test
    void writersInOneDirectoryDoNotWaitForEachOtherOrForItsOtherFiles() {
        replica.put(V, B, "job/out/old", 7);

        var results = List.of(
                submitted(beginFile(PART)), submitted(delete("job/out/old")), submitted(beginFile("job/out/part-1")));

        assertThat(inFlight).hasSameSizeAs(results);
    }

    @Test
    void aChangeOfOneGenerationWaitsForEveryRemovalOfItsKeyAlsoWithoutDirectories() {
        replica.must(Commands.of(Commands.bucket(V, "flat").setLayout(BucketLayout.OBJECT_STORE)));
        for (OmCommand removal : List.of(
                Commands.deleteAll(V, "flat", List.of("first", "key")), Commands.rename(V, "flat", "key", "moved"))) {
            replica.put(V, "flat", "key", 7);
            long read = replica.reader()
                    .get(OmTables.KEYS, Rows.key(V, "flat", "key"))
                    .orElseThrow()
                    .getUpdateId();
            OmCommand rewrite =
                    Commands.of(Commands.open(V, "flat", "key").setCommit(Commands.commit(V, "flat", "key", 0)));

            assertRefusedBehind(rewrite.toBuilder().setBaseGeneration(read).build(), removal);
        }
    }

    private void assertRefusedBehind(OmCommand stale, OmCommand... earlier) {
        var replies = List.of(earlier).stream().map(this::submitted).toList();
        CompletableFuture<OmReply> refused = submitted(stale);
        applyAll();
        assertThat(replies).allMatch(reply -> reply.join().getError().isEmpty());
        assertThat(refused).isCompletedExceptionally();
    }

    private void applyAll() {
        while (!inFlight.isEmpty()) {
            inFlight.remove().run();
        }
    }

    private Optional<Key> find(String name) {
        return new TreeReader(replica.reader()).get(OmTables.KEYS, Rows.key(V, B, name));
    }

    @Test
    void aChangeOfTheOwnerDoesNotBringBackARevokedGrant() {
        replica.must(bucketAcl("READ all"));
        OmCommand.Builder giving = OmCommand.newBuilder();
        giving.getSetBucketPropertyBuilder().setVolume(V).setBucket(B).setOwner("successor");

        var results = List.of(submitted(bucketAcl("READ user:dave")), submitted(giving.build()));
        applyAll();

        assertThat(results).allMatch(reply -> reply.join().getError().isEmpty());
        var acl = replica.reader()
                .get(OmTables.BUCKET_CONFIGURATIONS, Rows.bucketConfiguration(V, B, BucketConfigurationKind.ACL));
        assertThat(acl.orElseThrow().getDocument().toStringUtf8()).isEqualTo("READ user:dave");
    }

    @Test
    void neitherAFirstSyncNorALaterCommitBringsBackAnAclWhoseRevocationIsInFlight() {
        for (boolean synced : List.of(false, true)) {
            replica.put(V, B, PART, 7);
            Caller host =
                    Caller.newBuilder().setUser(replica.bucket(V, B).getOwner()).build();
            replica.must(Commands.annotate(V, B, PART, "", "ozone-acl", "READ all").toBuilder()
                    .setCaller(host)
                    .build());
            var opening = beginFile(PART).getCreateKey().toBuilder()
                    .clearCommit()
                    .addMetadata(Commands.pair("ozone-acl", "READ all"));
            long session = replica.must(Commands.of(opening)).getOpenedKey().getSession();
            OmCommand sync = Commands.sync(V, B, PART, session);
            if (synced) {
                replica.must(sync);
            }
            OmCommand storing = synced ? Commands.of(Commands.commit(V, B, PART, session)) : sync;
            Runnable check = () -> KeptAcls.requireInForce(replica.reader(), storing);
            check.run();

            var revoked = submitted(Commands.annotate(V, B, PART, "", "ozone-acl", "").toBuilder()
                    .setBaseGeneration(find(PART).orElseThrow().getUpdateId())
                    .build());
            var stored = writes.submit(storing, check);
            applyAll();

            assertThat(revoked.join().getError()).isEmpty();
            assertThatThrownBy(stored::join).hasMessageContaining("S3 ACL");
        }
    }

    private OmCommand bucketAcl(String grants) {
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getPutBucketConfigurationBuilder()
                .setVolume(V)
                .setBucket(B)
                .setUser(replica.bucket(V, B).getOwner())
                .getConfigurationBuilder()
                .setKind(BucketConfigurationKind.ACL)
                .setDocument(ByteString.copyFromUtf8(grants));
        return command.build();
    }

    private long lengthOfPart() {
        return find(PART).orElseThrow().getLength();
    }

    /** The command that closes an empty file which is created now. */
    private OmCommand beginFile(String path) {
        String parent = path.substring(0, path.lastIndexOf('/') + 1);
        return Commands.of(Commands.open(V, B, path)
                .setFile(FileCreation.newBuilder()
                        .setReplace(true)
                        .setDirectoryId(find(parent).orElseThrow().getDirectoryId())
                        .setWriterOrder(writes.orders().nextWriterOrder()))
                .setCommit(Commands.commit(V, B, path, 0)));
    }

    private static OmCommand rename(String from, String to) {
        return OmCommand.newBuilder()
                .setRenamePath(RenamePathCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(B)
                        .setFromPath(from)
                        .setToPath(to)
                        .setReplace(true)
                        .setRecordRename(true))
                .build();
    }

    private static OmCommand delete(String path) {
        return OmCommand.newBuilder()
                .setDeletePath(DeletePathCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(B)
                        .setPath(path)
                        .setRecursive(true))
                .build();
    }

    private CompletableFuture<OmReply> submitted(OmCommand command) {
        return writes.submit(command, () -> {});
    }

    @Test
    void whereModesCountRightsAreCheckedAfterAnEarlierCommandHasCreatedTheNameOrADirectoryAbove() {
        replica.must(OmCommand.newBuilder()
                .setSetAttributes(SetAttributesCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(B)
                        .setChange(AttributeChange.newBuilder().setEnforced(true)))
                .build());
        Map.of("same", "same", "new/one", "new/two", "marker/", "marker/key").forEach((first, second) -> {
            OmCommand later = Commands.of(Commands.commit(V, B, second, replica.open(V, B, second)));
            var earlier = submitted(Commands.of(Commands.commit(V, B, first, replica.open(V, B, first))));
            var checked = writes.submit(later, () -> assertThat(find(first)).isPresent());
            applyAll();

            assertThat(List.of(earlier, checked))
                    .allMatch(reply -> reply.join().getError().isEmpty());
        });
    }
}
