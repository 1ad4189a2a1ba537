package io.ozone.om.security;

import static io.ozone.om.security.ServedOm.statement;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.om.Commands;
import io.ozone.om.Replica;
import io.ozone.wire.Caller;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.FileCreation;
import io.ozone.wire.om.GetPathQuery;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.UnifyCommand;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ann has an access key, and works in the directories of a unified bucket. */
class DirectoryRightsTest {
    private static final String V = "s3v";
    private static final String B = "tree";
    private static final String ALL = "GetObject PutObject DeleteObject GetObjectTagging PutObjectTagging";

    private final Queue<Runnable> log = new ArrayDeque<>();
    private Replica replica;
    private ServedOm om;
    private boolean holdsLog;

    @BeforeEach
    void open(@TempDir Path directory) {
        replica = new Replica(directory);
        om = new ServedOm(replica, "admin", "admin=;ann=;ben=", V, apply -> {
            if (holdsLog) {
                log.add(apply);
            } else {
                apply.run();
            }
        });
        replica.must(OmCommand.newBuilder()
                .setUnify(UnifyCommand.newBuilder().setUnified(true))
                .build());
        replica.must(Commands.of(Commands.volume(V).setOwner("admin")));
        replica.must(
                Commands.of(Commands.bucket(V, B).setOwner("admin").setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
        replica.put(V, B, "team/a/one", 1);
    }

    @AfterEach
    void close() {
        om.close();
        replica.close();
    }

    private Origin ann(String... more) {
        return om.signIn(
                "ann",
                V,
                Stream.concat(Stream.of(statement("Allow", ALL, B + "/team/*")), Stream.of(more))
                        .toList());
    }

    private static void assertDenied(CompletableFuture<?> call, String text) {
        assertThatThrownBy(call::join).hasMessageContaining(text);
    }

    @Test
    void aDenyBelowADirectoryStopsItsRenameAndItsDeletion() {
        Origin ann = ann(statement("Deny", "GetObject DeleteObject", B + "/*.key"));
        om.submit("ann", ann, Commands.renamePath(V, B, "team/a", "team/b")).join();
        replica.put(V, B, "team/b/deep/host.key", 1);

        assertDenied(
                om.submit("ann", ann, Commands.renamePath(V, B, "team/b", "team/c")),
                "ann is not allowed s3:GetObject on arn:aws:s3:::tree/team/b/deep/host.key");
        assertDenied(
                om.submit("ann", ann, Commands.deletePath(V, B, "team/b")),
                "s3:DeleteObject on arn:aws:s3:::tree/team/b/deep/host.key");
    }

    @Test
    void aDenyAtTheTargetCountsForEachNameThatArrives() {
        Origin ann = ann(statement("Deny", "PutObject", B + "/team/b/one"));

        assertDenied(
                om.submit("ann", ann, Commands.renamePath(V, B, "team/a", "team/b")),
                "s3:PutObject on arn:aws:s3:::tree/team/b/one");
    }

    @Test
    void aFileThatIsCreatedDuringTheCheckIsCheckedToo() {
        Origin ann = ann(statement("Deny", "GetObject", B + "/team/a/secret"));
        holdsLog = true;
        CompletableFuture<OmReply> created = om.submit(
                "admin",
                ServedOm.NATIVE,
                Commands.of(Commands.open(V, B, "team/a/secret").setCommit(Commands.commit(V, B, "team/a/secret", 0))));
        CompletableFuture<OmReply> renamed = om.submit("ann", ann, Commands.renamePath(V, B, "team/a", "team/b"));
        while (!log.isEmpty()) {
            log.remove().run();
        }

        created.join();
        assertDenied(renamed, "team/a/secret");
    }

    @Test
    void aFileThatIsStillBeingWrittenCountsAsWell() {
        Origin ann = ann(statement("Deny", "GetObject", B + "/team/a/secret"));
        replica.must(Commands.of(Commands.open(V, B, "team/a/secret")
                .setFile(FileCreation.newBuilder().setLease(7))));

        assertDenied(om.submit("ann", ann, Commands.renamePath(V, B, "team/a", "team/b")), "team/a/secret");
    }

    @Test
    void aCommitIsCheckedUnderTheCurrentNameOfItsFile() {
        Origin ann = ann();
        long session = om.submit(
                        "ann",
                        ann,
                        Commands.of(Commands.open(V, B, "team/a/new")
                                .setNoData(true)
                                .setFile(FileCreation.newBuilder().setLease(7))))
                .join()
                .getOpenedKey()
                .getSession();
        replica.must(Commands.renamePath(V, B, "team/a", "elsewhere"));

        assertDenied(
                om.submit("ann", ann, Commands.of(Commands.commit(V, B, "team/a/new", session))),
                "s3:PutObject on arn:aws:s3:::tree/elsewhere/new");
    }

    @Test
    void aDirectoryAboveAGrantShowsOnlyThatItExists() {
        Origin ann = om.signIn("ann", V, List.of(statement("Allow", ALL, B + "/team/a/*")));
        replica.put(V, B, "other/file", 1);

        Key team = om.query(ann, status("ann", "team")).join().getKey().getKey();
        assertThat(team.getDirectoryId()).isPositive();
        assertThat(team.getOwner()).isEmpty();
        assertDenied(om.query(ann, status("ann", "other")), "is not allowed");
        assertDenied(om.query(ann, status("ann", "absent")), "is not allowed");
        assertDenied(om.query(ann, status("ann", "team/a/absent")), "There is no file");
    }

    @ParameterizedTest
    @ValueSource(strings = {".Trash/ann/Current/", ".Trash/ann/Current/s3v/tree/"})
    void theTrashNeedsNoFurtherGrantAndEscapesNoDeny(String trash) {
        Origin ann = ann();
        Origin ben = om.signIn(
                "ben", V, List.of(statement("Allow", ALL, B + "/*"), statement("Deny", "GetObject", B + "/team/*")));
        OmCommand.Builder mkdir = OmCommand.newBuilder();
        mkdir.getCreateDirectoryBuilder().setVolume(V).setBucket(B).setPath(trash + "team");
        om.submit("ann", ann, mkdir.build()).join();
        om.submit("ann", ann, Commands.renamePath(V, B, "team/a", trash + "team/a"))
                .join();

        om.query(ann, status("ann", trash + "team/a/one")).join();
        assertDenied(om.query(ben, status("ben", trash + "team/a/one")), "is not allowed");
        assertDenied(om.submit("ben", ben, Commands.renamePath(V, B, ".Trash/ann", "bens")), "is not allowed");
        Origin colleague = om.signIn("ben", V, List.of(statement("Allow", ALL, B + "/team/*")));
        assertDenied(om.query(colleague, status("ben", trash + "team/a/one")), "is not allowed");
    }

    private static OmQuery status(String user, String path) {
        return OmQuery.newBuilder()
                .setCaller(Caller.newBuilder().setUser(user))
                .setGetPath(GetPathQuery.newBuilder().setVolume(V).setBucket(B).setPath(path))
                .build();
    }
}
