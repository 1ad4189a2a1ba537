package io.ozone.filesystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.client.BucketOptions;
import io.ozone.client.KeyInfo;
import io.ozone.client.KeyOutputStream;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.UploadOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.acl.AclText;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.om.AttributeChange;
import io.ozone.wire.om.BucketLayout;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.MultipartUploader;
import org.apache.hadoop.fs.PartHandle;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.Trash;
import org.apache.hadoop.fs.UploadHandle;
import org.apache.hadoop.fs.permission.FsAction;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.security.AccessControlException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bucket whose ACL gives everybody all rights, so that only modes refuse. */
@Tag("slow")
class EnforcedModesTest {
    private static final Path BUCKET = new Path("/volume/bucket");

    @TempDir
    static java.nio.file.Path directory;

    private static EmbeddedCluster cluster;
    private static OzoneClient admin;
    private static FileSystem alice;
    private static FileSystem bob;

    @BeforeAll
    static void start() throws IOException {
        cluster = EmbeddedCluster.at(directory)
                .ephemeralPorts()
                .datanodes(1)
                .withoutS3()
                .set("ozone.acl.enabled", "true")
                .set("hadoop.user.group.static.mapping.overrides", "alice=staff;bob=staff")
                .start();
        cluster.awaitWritable(Duration.ofMinutes(1));
        admin = cluster.client();
        admin.createVolume("volume", VolumeOptions.DEFAULT);
        admin.createBucket("volume", "bucket", BucketOptions.DEFAULT.withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED));
        admin.bucketAcl("volume", "bucket").add(AclText.parseAll("world::a,world::a[DEFAULT]"));
        keys(admin.user())
                .files()
                .attributes("")
                .change(AttributeChange.newBuilder()
                        .setEnforced(true)
                        .setMode(01777)
                        .build());
        alice = files("alice");
        bob = files("bob");
    }

    @AfterAll
    static void stop() throws IOException {
        alice.close();
        bob.close();
        admin.close();
        cluster.close();
    }

    @Test
    void othersReadAFileAndDoNotChangeIt() throws IOException {
        Path file = create(alice, "readable/file");
        Path own = create(bob, "own");
        bob.open(file).close();
        bob.access(file, FsAction.READ);
        assertDenied(
                () -> bob.append(file),
                () -> bob.truncate(file, 0),
                () -> bob.create(file),
                () -> bob.delete(file, false),
                () -> bob.rename(file, file.suffix("2")),
                () -> bob.rename(own, file.getParent()),
                () -> bob.concat(own, new Path[] {file}),
                () -> bob.mkdirs(file.suffix("2")),
                () -> bob.setPermission(file, mode(0666)),
                () -> bob.setOwner(file, "bob", null),
                () -> bob.setTimes(file, 1, -1),
                () -> bob.setXAttr(file, "user.a", null),
                () -> bob.access(file, FsAction.WRITE),
                () -> bob.access(file.getParent(), FsAction.WRITE),
                () -> keys("bob").delete("readable/file"),
                () -> keys("bob").put("readable/", ByteString.EMPTY, PutOptions.DEFAULT),
                () -> alice.setOwner(file, "bob", null),
                () -> alice.setOwner(file, null, "wheel"));
        alice.setOwner(file, null, "staff");
        alice.setPermission(file, mode(0660));
        bob.append(file).close();
    }

    @Test
    void aPrivateDirectoryHidesAllInItAlsoAfterItsLastKeyIsRenamed() throws IOException {
        keys("alice").put("private/first", ByteString.EMPTY, PutOptions.DEFAULT);
        Path file = new Path(BUCKET, "private/file");
        alice.setPermission(file.getParent(), mode(0700));
        keys("alice").rename("private/first", "private/file");
        assertDenied(
                () -> bob.open(file),
                () -> bob.getFileStatus(file),
                () -> bob.listStatus(file.getParent()),
                () -> keys("bob").list("", "", "", 0),
                () -> keys("bob").list("private/", "", "/", 0));
    }

    @Test
    void stickyAndForeignDirectoriesProtectTheirFiles() throws IOException {
        Path file = new Path(BUCKET, "sticky");
        try (FSDataOutputStream out = alice.create(file)) {
            assertDenied(() -> bob.create(file), () -> bob.delete(file, false));
        }
        Path shared = new Path(BUCKET, "shared");
        FileSystem.mkdirs(bob, shared, mode(0777));
        create(alice, "shared/hers/file");
        assertDenied(() -> bob.delete(file, false), () -> bob.delete(shared, true));
    }

    @Test
    void eachUserHasAPrivateTrash() throws IOException {
        assertThat(new Trash(alice, alice.getConf()).moveToTrash(create(alice, "hers/file")))
                .isTrue();
        assertThat(new Trash(bob, bob.getConf()).moveToTrash(create(bob, "his/file")))
                .isTrue();
        assertDenied(() -> bob.listStatus(alice.getTrashRoot(BUCKET)));
    }

    @Test
    void theTrashOfAClientThatSendsNoModesIsPrivate() {
        keys("carol").files().createDirectory(".Trash/carol/Current");

        assertDenied(() -> bob.listStatus(new Path(BUCKET, ".Trash/carol")));
    }

    @Test
    void whatAUserMayNotDeleteDoesNotGoToTheTrash() throws IOException {
        FileSystem.mkdirs(bob, new Path(BUCKET, "team"), mode(0777));
        Path file = create(alice, "team/alice/file");

        assertThatThrownBy(() -> new Trash(bob, bob.getConf()).moveToTrash(file.getParent()))
                .hasCauseInstanceOf(AccessControlException.class);
        assertThat(new Trash(alice, alice.getConf()).moveToTrash(file.getParent()))
                .isTrue();
    }

    @Test
    void theSharedTrashStaysWithTheSuperusers() throws IOException {
        Path trash = new Path(BUCKET, ".Trash");
        Path own = create(bob, "false-trash/file").getParent();
        try (FileSystem owner = files(admin.user())) {
            try {
                owner.setPermission(BUCKET, mode(0777));
                assertDenied(() -> bob.rename(trash, trash.suffix("2")), () -> bob.delete(trash, true));
                owner.delete(trash, true);
                assertDenied(() -> bob.rename(own, trash), () -> bob.mkdirs(new Path(trash, "dave")));
                owner.setPermission(BUCKET, mode(0755));

                new Trash(bob, bob.getConf()).moveToTrash(new Path(own, "file"));

                assertThat(owner.getFileStatus(trash).getOwner()).isEqualTo(admin.user());
                assertThat(owner.getFileStatus(trash).getPermission()).isEqualTo(mode(01777));
            } finally {
                owner.setPermission(BUCKET, mode(01777));
            }
        }
    }

    @Test
    void usersDeleteTheirOwnUnsyncedFilesInAStickyDirectory() throws IOException {
        Path top = new Path(BUCKET, "outer");
        FileSystem.mkdirs(alice, top, mode(0777));
        FileSystem.mkdirs(bob, new Path(top, "sticky"), mode(01777));
        FSDataOutputStream out = alice.create(new Path(top, "sticky/file"));

        assertThat(alice.delete(top, true)).isTrue();
        assertThatThrownBy(out::close).isInstanceOf(IOException.class);
    }

    @Test
    void anEmptyChangeChangesNothing() throws IOException {
        create(alice, "unchanged");
        KeyInfo before = keys("alice").head("unchanged");

        keys("bob").files().attributes("unchanged").change(AttributeChange.getDefaultInstance());

        assertThat(keys("alice").head("unchanged")).isEqualTo(before);
    }

    @Test
    void theDirectoriesThatARenameCreatesAreTheCallers() throws IOException {
        FileSystem.mkdirs(bob, new Path(BUCKET, "inbox"), mode(0777));
        create(alice, "inbox/file");

        keys("bob").rename("inbox/file", "archive/file");

        assertThat(bob.getFileStatus(new Path(BUCKET, "archive")).getOwner()).isEqualTo("bob");
    }

    @Test
    void onlyItsOwnerDeletesTheKeyOfADirectoryWithFiles() throws IOException {
        FileSystem.mkdirs(bob, new Path(BUCKET, "common"), mode(0777));
        create(alice, "common/hers/file");

        assertDenied(() -> keys("bob").delete("common/hers/"));
    }

    @Test
    void aPrivateBucketDoesNotHideTheTrashInOthers() throws IOException {
        admin.volumeAcl("volume").add(AclText.parseAll("world::rl"));
        admin.createBucket("volume", "another", BucketOptions.DEFAULT.withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED));
        admin.bucketAcl("volume", "another").add(AclText.parseAll("world::a"));
        admin.bucket("volume", "another")
                .files()
                .attributes("")
                .change(AttributeChange.newBuilder()
                        .setEnforced(true)
                        .setMode(0700)
                        .build());
        new Trash(bob, bob.getConf()).moveToTrash(create(bob, "discarded"));

        assertThat(bob.getTrashRoots(false)).hasSize(1);
    }

    @Test
    void aDirectoryKeepsItsOwnerWhenItsOnlyKeyIsRenamed() throws IOException {
        keys("alice").put("implicit/old", ByteString.EMPTY, PutOptions.DEFAULT);

        keys(admin.user()).rename("implicit/old", "implicit/new");

        assertThat(bob.getFileStatus(new Path(BUCKET, "implicit")).getOwner()).isEqualTo("alice");
    }

    @Test
    void noKeyReplacesADirectoryInWhichAFileIsBeingCreated() throws IOException {
        keys("alice").put("busy/key", ByteString.EMPTY, PutOptions.DEFAULT);
        try (FSDataOutputStream out = alice.create(new Path(BUCKET, "busy/file"))) {
            keys("alice").delete("busy/key");

            assertThatThrownBy(() -> keys("alice").put("busy", ByteString.EMPTY, PutOptions.DEFAULT))
                    .hasMessageContaining("is a directory");
        }
    }

    @Test
    void anUploadBelongsToItsOwner() {
        String id = keys("alice").createUpload("upload", UploadOptions.DEFAULT).id();

        assertDenied(
                () -> keys("bob").writePart("upload", id, 1, 1, out -> out.write(1)),
                () -> keys("bob").abortUpload("upload", id));
        keys("alice").abortUpload("upload", id);
    }

    @Test
    void anUploadedFileGetsItsMode() throws IOException {
        Path file = alice.makeQualified(new Path(BUCKET, "uploaded/file"));
        try (MultipartUploader uploader =
                alice.createMultipartUploader(BUCKET).permission(mode(0600)).build()) {
            UploadHandle upload = uploader.startUpload(file).join();
            PartHandle part = uploader.putPart(upload, 1, true, file, new ByteArrayInputStream(new byte[1]), 1)
                    .join();
            uploader.complete(upload, file, Map.of(1, part)).join();
            // A retried job commit repeats it.
            uploader.complete(upload, file, Map.of(1, part)).join();
        }

        assertThat(bob.getFileStatus(file).getPermission()).isEqualTo(mode(0600));
    }

    @Test
    void nobodyCreatesTheTrashOfAnotherUser() throws IOException {
        Path own = create(bob, "bait/file").getParent();

        assertDenied(
                () -> bob.mkdirs(new Path(BUCKET, ".Trash/dave/Current")),
                () -> bob.rename(own, new Path(BUCKET, ".Trash/dave")));
    }

    @Test
    void aFileThatIsBeingCreatedKeepsItsName() throws IOException {
        KeyOutputStream earlier = keys("bob").put("claimed", PutOptions.DEFAULT);
        try (FSDataOutputStream out = alice.create(new Path(BUCKET, "claimed"))) {
            assertDenied(() -> bob.mkdirs(new Path(BUCKET, "claimed/below")));
            assertThatThrownBy(earlier::close).hasMessageContaining("is not its owner alice");
        }
    }

    @Test
    void onlySuperusersDeleteTheBucket() {
        assertDenied(() -> bob.delete(BUCKET, false));
    }

    @Test
    void onlySuperusersChangeTheQuota() {
        assertDenied(() -> bob.setQuota(BUCKET, 1_000_000, 1L << 40));
    }

    @Test
    void usersAbortTheirOwnUploadsAlsoBehindAnotherUsersFile() throws IOException {
        Path shared = alice.makeQualified(new Path(BUCKET, "uploads"));
        FileSystem.mkdirs(alice, shared, mode(01777));
        keys("alice").createUpload("uploads/taken", UploadOptions.DEFAULT);
        keys("alice").createUpload("uploads/below/file", UploadOptions.DEFAULT);
        keys("bob").createUpload("uploads/his", UploadOptions.DEFAULT);
        create(bob, "uploads/taken");

        try (MultipartUploader uploader = alice.createMultipartUploader(shared).build()) {
            assertThat(uploader.abortUploadsUnderPath(shared).join()).isEqualTo(2);
        }
    }

    @Test
    void nobodyBecomesASuperuser() {
        assertDenied(
                () -> bob.setOwner(BUCKET, "bob", null),
                () -> keys("bob")
                        .files()
                        .attributes("")
                        .change(AttributeChange.newBuilder().setEnforced(false).build()));
    }

    @Test
    void aRewrittenFileKeepsItsAttributes() throws IOException {
        Path file = create(alice, "rewritten");
        alice.setPermission(file, mode(0600));
        alice.setXAttr(file, "user.a", null);
        keys(admin.user()).put("rewritten", ByteString.EMPTY, PutOptions.DEFAULT);
        assertThat(alice.listXAttrs(file)).containsExactly("user.a");
        assertDenied(() -> bob.open(file), () -> bob.listXAttrs(file));
    }

    private static void assertDenied(ThrowingCallable... calls) {
        for (int i = 0; i < calls.length; i++) {
            assertThatThrownBy(calls[i], "call %d", i)
                    .matches(failure -> failure instanceof AccessControlException
                            || (failure instanceof OzoneException known
                                    && known.code() == ErrorCode.PERMISSION_DENIED));
        }
    }

    private static FsPermission mode(int bits) {
        return new FsPermission((short) bits);
    }

    private static Path create(FileSystem user, String name) throws IOException {
        Path file = new Path(BUCKET, name);
        user.create(file).close();
        return file;
    }

    private static OzoneBucket keys(String user) {
        return admin.as(user).bucket("volume", "bucket");
    }

    private static FileSystem files(String user) throws IOException {
        Configuration configuration = new Configuration();
        configuration.set("ozone.client.user", user);
        configuration.setInt("fs.trash.interval", 10);
        return FileSystem.newInstance(URI.create("ofs://" + cluster.address("om.client")), configuration);
    }

    @Test
    void aMovedFileKeepsItsGroup() throws IOException {
        FileSystem.mkdirs(bob, new Path(BUCKET, "open"), mode(0777));
        alice.setPermission(create(alice, "open/secret"), mode(0640));
        bob.setOwner(create(bob, "staff/file").getParent(), null, "staff");
        keys("bob").rename("open/secret", "staff/secret");
        assertDenied(() -> bob.open(new Path(BUCKET, "staff/secret")));
    }
}
