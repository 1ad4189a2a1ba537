package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.om.background.GroupTime;
import io.ozone.om.background.OpenKeyCleanup;
import io.ozone.om.background.Proposals;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.Caller;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.CheckFileQuery;
import io.ozone.wire.om.DeletePathCommand;
import io.ozone.wire.om.FileCreation;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.OpenedKey;
import io.ozone.wire.om.RenamePathCommand;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commands whose basis has changed before they reach the leader. */
@Tag("slow")
class StaleWritesTest extends OneOmTest {
    private static final String TREE = "tree";

    @Test
    void anEarlierPutOrUploadDoesNotReplaceASyncedFileButALaterPutDoes() {
        submit(Commands.of(Commands.bucket(V, TREE).setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
        long put = client.open(OmCaller.opening(V, TREE, "file")).getSession();
        String upload = submit(Commands.of(Commands.upload(V, TREE, "file"))).getUploadId();
        writePart(TREE, "file", upload, 0);
        // This is all that a client of a release before 0.3 sends.
        long file = client.open(OmCaller.opening(V, TREE, "file")
                        .setFile(FileCreation.newBuilder().setReplace(true)))
                .getSession();
        submit(Commands.sync(V, TREE, "file", file));

        assertConflict(Commands.of(Commands.commit(V, TREE, "file", put)).toBuilder());
        submit(Commands.of(Commands.commit(V, TREE, "file", file)));
        assertConflict(completion(TREE, "file", upload));

        assertThat(client.put(V, TREE, "file", 5).getLength()).isEqualTo(5);
    }

    @Test
    void aRenamedKeyIsReplacedByAnEarlierWriterOfAKeyButNotOfAFile() {
        submit(Commands.of(Commands.bucket(V, TREE).setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
        client.put(V, TREE, "from", 5);
        long put = submit(Commands.of(OmCaller.opening(V, TREE, "to")))
                .getOpenedKey()
                .getSession();
        OmCommand.Builder closing = beginFile("to");

        submit(Commands.rename(V, TREE, "from", "to"));

        assertConflict(closing);
        assertThat(submit(Commands.of(Commands.commit(V, TREE, "to", put)))
                        .getKey()
                        .getLength())
                .isZero();
    }

    @Test
    void aRenamedFileIsReplacedByNoEarlierWriter() {
        submit(Commands.of(Commands.bucket(V, TREE).setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
        client.submit(beginFile("from"));
        long put = submit(Commands.of(OmCaller.opening(V, TREE, "to")))
                .getOpenedKey()
                .getSession();

        submit(Commands.rename(V, TREE, "from", "to"));

        assertConflict(Commands.of(Commands.commit(V, TREE, "to", put)).toBuilder());
    }

    @Test
    void aWriterOfAnEarlierReleaseBeginsWithItsCheckOfTheFile() {
        submit(Commands.of(Commands.bucket(V, TREE).setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
        FileCreation file = FileCreation.newBuilder().setReplace(true).build();
        Caller old = client.prepared(OmCommand.newBuilder()).getCaller();
        OmQuery.Builder check = OmQuery.newBuilder()
                .setCheckFile(CheckFileQuery.newBuilder()
                        .setVolume(V)
                        .setBucket(TREE)
                        .setPath("file")
                        .setFile(file));
        OmCommand.Builder closing = OmCommand.newBuilder()
                .setCreateKey(
                        OmCaller.opening(V, TREE, "file").setFile(file).setCommit(Commands.commit(V, TREE, "file", 0)));

        client.queryAs(old, check);
        client.put(V, TREE, "file", 5);
        OmCommand refused = client.prepared(closing);
        assertThatThrownBy(() -> client.send(refused)).hasMessageContaining("began later");
        assertThatThrownBy(() -> client.send(refused), "the repeated call").hasMessageContaining("began later");

        // Two writers of one client can't be told apart, and neither may fail for that.
        client.queryAs(old, check);
        client.queryAs(old, check);
        client.submit(closing);
        client.submit(closing);
    }

    @Test
    void aWriterOutlastsAnImplicitDirectoryUnlessThatWasDeletedOrRenamed() {
        submit(Commands.of(Commands.bucket(V, TREE).setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
        client.put(V, TREE, "top/inbox/a", 5);
        OmCommand.Builder closing = beginFile("top/inbox/file");
        submit(Commands.rename(V, TREE, "top/inbox/a", "top/inbox/b"));
        client.submit(closing);

        closing = beginFile("top/inbox/deleted");
        client.submit(OmCommand.newBuilder()
                .setDeletePath(DeletePathCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(TREE)
                        .setPath("top/inbox")
                        .setRecursive(true)));
        client.put(V, TREE, "top/inbox/a", 5);
        assertThat(client.refused(closing)).isEqualTo(ErrorCode.SESSION_NOT_FOUND);

        closing = beginFile("top/inbox/renamed");
        renamePath("top", "moved");
        client.put(V, TREE, "top/inbox/a", 5);
        assertThat(client.refused(closing)).isEqualTo(ErrorCode.SESSION_NOT_FOUND);

        // An older directory takes the place of one that vanished with its last key.
        closing = beginFile("top/inbox/b");
        submit(Commands.rename(V, TREE, "top/inbox/a", "elsewhere"));
        renamePath("moved", "top");
        assertThat(client.refused(closing)).isEqualTo(ErrorCode.SESSION_NOT_FOUND);
    }

    @Test
    void amongWritersOfKeysTheLastCommitTakesEffect() {
        submit(Commands.of(Commands.bucket(V, TREE).setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
        for (String bucket : new String[] {B, TREE}) {
            OpenedKey earlier = client.open(OmCaller.opening(V, bucket, "key"));
            client.put(V, bucket, "key", 1);

            assertThat(client.commit(V, bucket, "key", earlier, 2).getLength()).isEqualTo(2);
        }
    }

    @Test
    void aChangeAppliesOnlyToTheGenerationThatItWasBasedOn() {
        long read = client.put(V, B, "key", 1).getUpdateId();
        long current = client.put(V, B, "key", 2).getUpdateId();
        OmCommand tagging = Commands.tag(V, B, "key", Commands.pair("a", "1"));

        assertConflict(tagging.toBuilder().setBaseGeneration(read));
        assertConflict(tagging.toBuilder().setBaseGeneration(-1));
        assertConflict(
                Commands.annotate(V, B, "key", "", "acl", "public").toBuilder().setBaseGeneration(read));

        OmCommand call = client.prepared(tagging.toBuilder().setBaseGeneration(current));
        OmReply first = client.send(call);
        assertThat(client.send(call)).as("the reply to a repeated call").isEqualTo(first);
    }

    @Test
    void anUploadWithAPartOfItsOwnKeyReplacesOnlyThatGeneration() {
        long read = client.put(V, B, "key", 1).getUpdateId();
        String first = submit(Commands.of(Commands.upload(V, B, "key"))).getUploadId();
        String second = submit(Commands.of(Commands.upload(V, B, "key"))).getUploadId();
        writePart(B, "key", first, read);
        writePart(B, "key", second, read);

        client.submit(completion(B, "key", first));

        assertConflict(completion(B, "key", second));
        assertThat(client.submit(completion(B, "key", first)).getKey().getUploadId())
                .isEqualTo(first);
    }

    @Test
    void aSessionThatContinuesWhileTheCleanupRunsStays() throws InterruptedException {
        client.open(OmCaller.opening(V, B, "idle"));
        OpenedKey slow = client.open(OmCaller.opening(V, B, "slow"));
        long limit = lastActivity(slow) + 1;
        Meddler log = new Meddler(om.node());
        log.before = () -> Awaitility.await().until(() -> {
            submit(Commands.allocate(V, B, "slow", slow.getSession(), Commands.block(1, 0)));
            return lastActivity(slow) >= limit;
        });
        Clock stopped = new Clock() {
            @Override
            public long millis() {
                return limit;
            }

            @Override
            public long nanos() {
                return 0;
            }
        };

        new OpenKeyCleanup(
                        new Proposals(log),
                        NoDatanodes.recovery(log),
                        new GroupTime(stopped, () -> true),
                        Duration.ZERO,
                        1,
                        cleanupRuns())
                .run();

        assertThat(log.submitted).hasSize(1);
        assertThat(client.commit(V, B, "slow", slow, 1).getLength()).isEqualTo(1);
    }

    /** Returns the command that closes the file. */
    private OmCommand.Builder beginFile(String path) {
        FileCreation.Builder file = FileCreation.newBuilder().setReplace(true);
        OmAnswer begun = client.queryAs(
                client.prepared(OmCommand.newBuilder()).getCaller(),
                OmQuery.newBuilder()
                        .setCheckFile(CheckFileQuery.newBuilder()
                                .setVolume(V)
                                .setBucket(TREE)
                                .setPath(path)
                                .setFile(file)));
        file.setDirectoryId(begun.getKey().getKey().getDirectoryId()).setWriterOrder(begun.getWriterOrder());
        return OmCommand.newBuilder()
                .setCreateKey(
                        OmCaller.opening(V, TREE, path).setFile(file).setCommit(Commands.commit(V, TREE, path, 0)));
    }

    private void renamePath(String from, String to) {
        client.submit(OmCommand.newBuilder()
                .setRenamePath(RenamePathCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(TREE)
                        .setFromPath(from)
                        .setToPath(to)));
    }

    private void writePart(String bucket, String key, String upload, long baseGeneration) {
        long session = client.submit(Commands.of(Commands.openPart(V, bucket, key, upload, 1)).toBuilder()
                        .setBaseGeneration(baseGeneration))
                .getOpenedKey()
                .getSession();
        submit(Commands.of(Commands.commit(V, bucket, key, session).setEtag(Commands.md5(1))));
    }

    private static OmCommand.Builder completion(String bucket, String key, String upload) {
        return Commands.of(Commands.complete(V, bucket, key, upload, Commands.part(1, Commands.md5(1)))).toBuilder();
    }

    private OmReply submit(OmCommand command) {
        return client.submit(command.toBuilder());
    }

    private void assertConflict(OmCommand.Builder command) {
        assertThat(client.refused(command)).isEqualTo(ErrorCode.ATOMIC_WRITE_CONFLICT);
    }

    private long lastActivity(OpenedKey slow) {
        return om.node()
                .store()
                .reader()
                .get(OmTables.OPEN_KEYS, Rows.openKey(V, B, "slow", slow.getSession()))
                .orElseThrow()
                .getModifiedMillis();
    }
}
