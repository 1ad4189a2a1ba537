package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.acl.AclText;
import io.ozone.common.acl.Right;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.identity.IdentityNames;
import io.ozone.om.security.AccessAuthorizer;
import io.ozone.om.security.AccessRequest;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Versions;
import io.ozone.wire.Block;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.AclChange;
import io.ozone.wire.om.AclEntry;
import io.ozone.wire.om.AclList;
import io.ozone.wire.om.AclObject;
import io.ozone.wire.om.AttributeChange;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.ChangeAclCommand;
import io.ozone.wire.om.ChangeIdentitiesCommand;
import io.ozone.wire.om.CreateBucketCommand;
import io.ozone.wire.om.CreateDirectoryCommand;
import io.ozone.wire.om.CreateVolumeCommand;
import io.ozone.wire.om.DeleteBucketCommand;
import io.ozone.wire.om.DeleteKeyCommand;
import io.ozone.wire.om.DeletePathCommand;
import io.ozone.wire.om.FileCreation;
import io.ozone.wire.om.GetAclQuery;
import io.ozone.wire.om.GetPathQuery;
import io.ozone.wire.om.IamUser;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.InfoBucketQuery;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.ListKeysQuery;
import io.ozone.wire.om.NamedIdentity;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OpenedKey;
import io.ozone.wire.om.ReadIdentitiesQuery;
import io.ozone.wire.om.RenamePathCommand;
import io.ozone.wire.om.RetentionMode;
import io.ozone.wire.om.SetAttributesCommand;
import io.ozone.wire.om.SetS3SecretCommand;
import io.ozone.wire.om.SetVolumePropertyCommand;
import io.ozone.wire.om.Versioning;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Alice owns the volume, which is older than the ACLs. Bob and Carol are users, and Root runs the OM. */
@Tag("slow")
class OmAclTest extends OneOmTest {
    private static final String TREE = "tree";

    private OmCaller bob;
    private OmCaller carol;
    private OmCaller root;

    /** Lets everybody read what is called "open", whatever ACLs say. */
    public static final class OnlyOpenKeys implements AccessAuthorizer {
        @Override
        public boolean allows(AccessRequest request) {
            return request.right() == Right.READ && request.name().equals("open");
        }
    }

    private void switchAclsOn(Map<String, String> more) {
        client.submit(OmCommand.newBuilder()
                .setCreateBucket(CreateBucketCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(TREE)
                        .setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
        client.put(V, B, "old", 10);
        settings = settings.with(OmSettings.ACL_ENABLED, true)
                .with(
                        OmSettings.USER_GROUPS,
                        "alice=;bob=staff,eng;carol=eng;" + System.getProperty("user.name") + "=");
        for (Map.Entry<String, String> setting : more.entrySet()) {
            settings = settings.with(setting.getKey(), setting.getValue());
        }
        restartAfter(om::close);
        bob = new OmCaller(om.address(), "bob");
        carol = new OmCaller(om.address(), "carol");
        root = new OmCaller(om.address(), System.getProperty("user.name"));
    }

    @AfterEach
    void disconnect() {
        bob.close();
        carol.close();
        root.close();
    }

    private static OmCommand.Builder change(AclObject object, String bucket, String name, AclChange how, String acls) {
        return OmCommand.newBuilder()
                .setChangeAcl(ChangeAclCommand.newBuilder()
                        .setObject(object)
                        .setVolume(V)
                        .setBucket(bucket)
                        .setName(name)
                        .setChange(how)
                        .addAllAcls(AclText.parseAll(acls)));
    }

    private void give(AclObject object, String bucket, String name, String acls) {
        client.submit(change(object, bucket, name, AclChange.ADD_ACL, acls));
    }

    private static OmQuery.Builder lookup(String bucket, String key) {
        return OmQuery.newBuilder().setLookupKey(OmCaller.looking(V, bucket, key));
    }

    private static OmQuery.Builder list(String bucket, String prefix) {
        return OmQuery.newBuilder()
                .setListKeys(ListKeysQuery.newBuilder()
                        .setVolume(V)
                        .setBucket(bucket)
                        .setPrefix(prefix));
    }

    private static OmCommand.Builder creation(String bucket, String key) {
        return OmCommand.newBuilder().setCreateKey(OmCaller.opening(V, bucket, key));
    }

    private static OmCommand.Builder deletion(String key) {
        return OmCommand.newBuilder()
                .setDeleteKey(
                        DeleteKeyCommand.newBuilder().setVolume(V).setBucket(B).setKey(key));
    }

    private AclList acls(AclObject object, String bucket, String name) {
        return client.query(OmQuery.newBuilder()
                        .setGetAcl(GetAclQuery.newBuilder()
                                .setObject(object)
                                .setVolume(V)
                                .setBucket(bucket)
                                .setName(name)))
                .getAcls();
    }

    private static List<String> texts(List<AclEntry> entries) {
        return entries.stream().map(AclText::format).toList();
    }

    @Test
    void whatIsOlderThanAclsIsForOwnersAndAdministrators() {
        switchAclsOn(Map.of());
        assertThat(client.lookup(V, B, "old").getKey().getLength()).isEqualTo(10);
        assertThat(root.lookup(V, B, "old").getKey().getLength()).isEqualTo(10);
        assertThat(bob.refused(lookup(B, "old"))).isEqualTo(ErrorCode.PERMISSION_DENIED);
        assertThat(bob.refused(list(B, ""))).isEqualTo(ErrorCode.PERMISSION_DENIED);
        assertThat(bob.refused(creation(B, "new"))).isEqualTo(ErrorCode.PERMISSION_DENIED);
    }

    @Test
    void aRefusalSaysWhoLacksWhatAndWhatToDo() {
        switchAclsOn(Map.of());
        assertThatThrownBy(() -> bob.query(lookup(B, "old")))
                .isInstanceOf(OzoneException.class)
                .hasMessageContaining("User bob (groups: staff, eng) has no right 'read' on key vol1/bucket1/old")
                .hasMessageContaining("ozone sh key addacl /vol1/bucket1/old -a user:bob:r");
        give(AclObject.KEY_ACL, B, "old", "user:bob:r[ACCESS]");
        assertThat(bob.lookup(V, B, "old").getKey().getLength()).isEqualTo(10);
    }

    @Test
    void aSnapshotNeedsTheRightsOfThenAndOfNow() {
        switchAclsOn(Map.of());
        client.submit(Commands.snapshot(V, B, "private").toBuilder());
        give(AclObject.KEY_ACL, B, "old", "user:bob:r");
        give(AclObject.BUCKET_ACL, B, "", "user:bob:l,user:carol:r[DEFAULT]");
        client.submit(Commands.snapshot(V, B, "shared").toBuilder());

        assertThat(bob.refused(lookup(B, ".snapshot/private/old"))).isEqualTo(ErrorCode.PERMISSION_DENIED);
        assertThat(bob.lookup(V, B, ".snapshot/shared/old").getKey().getLength())
                .isEqualTo(10);

        client.submit(change(AclObject.KEY_ACL, B, "old", AclChange.REMOVE_ACL, "user:bob:r"));
        assertThat(bob.refused(lookup(B, ".snapshot/shared/old"))).isEqualTo(ErrorCode.PERMISSION_DENIED);

        client.submit(deletion("old"));
        assertThat(bob.refused(lookup(B, ".snapshot/shared/old"))).isEqualTo(ErrorCode.PERMISSION_DENIED);
        assertThat(carol.lookup(V, B, ".snapshot/shared/old").getKey().getLength())
                .isEqualTo(10);
    }

    @Test
    void sharingTheBlocksOfAKeyNeedsTheRightToReadIt() {
        switchAclsOn(Map.of());
        give(AclObject.BUCKET_ACL, B, "", "user:bob:c");

        assertThat(bob.refused(copyOfOld())).isEqualTo(ErrorCode.PERMISSION_DENIED);

        give(AclObject.KEY_ACL, B, "old", "user:bob:r");
        assertThat(bob.submit(copyOfOld()).getKey().getLength()).isEqualTo(10);
    }

    private OmCommand.Builder copyOfOld() {
        return Commands.of(Commands.copy(V, B, "old", client.lookup(V, B, "old").getKey(), "mine")).toBuilder();
    }

    @Test
    void aModeThatHidesAFileInSnapshotsOutlivesTheFile() {
        switchAclsOn(Map.of());
        give(AclObject.BUCKET_ACL, TREE, "", "world::a,world::a[DEFAULT]");
        setAttributes("", AttributeChange.newBuilder().setMode(0777).setEnforced(true));
        carol.put(V, TREE, "file", 5);
        client.submit(Commands.snapshot(V, TREE, "s").toBuilder());
        bob.query(lookup(TREE, ".snapshot/s/file"));

        setAttributes("file", AttributeChange.newBuilder().setMode(0600));
        assertThat(bob.refused(lookup(TREE, ".snapshot/s/file"))).isEqualTo(ErrorCode.PERMISSION_DENIED);
        carol.submit(Commands.delete(V, TREE, "file").toBuilder());
        assertThat(bob.refused(lookup(TREE, ".snapshot/s/file"))).isEqualTo(ErrorCode.PERMISSION_DENIED);
        bob.put(V, TREE, "file", 1);

        assertThat(bob.refused(lookup(TREE, ".snapshot/s/file"))).isEqualTo(ErrorCode.PERMISSION_DENIED);
        assertThat(carol.lookup(V, TREE, ".snapshot/s/file").getKey().getLength())
                .isEqualTo(5);
        assertThat(client.lookup(V, TREE, ".snapshot/s/file").getKey().getLength())
                .isEqualTo(5);
    }

    private void setAttributes(String path, AttributeChange.Builder change) {
        client.submit(OmCommand.newBuilder()
                .setSetAttributes(SetAttributesCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(TREE)
                        .setPath(path)
                        .setChange(change)));
    }

    @Test
    void anotherDirectoryOfTheSameNameGivesNoRightToASnapshot() {
        switchAclsOn(Map.of());
        client.put(V, TREE, "staff/pay", 5);
        give(AclObject.PREFIX_ACL, TREE, "staff/", "user:bob:r[DEFAULT]");
        client.submit(Commands.snapshot(V, TREE, "s").toBuilder());
        bob.query(lookup(TREE, ".snapshot/s/staff/pay"));

        client.submit(OmCommand.newBuilder()
                .setDeletePath(DeletePathCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(TREE)
                        .setPath("staff")
                        .setRecursive(true)));
        client.put(V, TREE, "staff/other", 1);
        give(AclObject.PREFIX_ACL, TREE, "staff/", "user:bob:r[DEFAULT]");

        assertThat(bob.refused(lookup(TREE, ".snapshot/s/staff/pay"))).isEqualTo(ErrorCode.PERMISSION_DENIED);
    }

    @Test
    void groupsHaveRights() {
        switchAclsOn(Map.of());
        give(AclObject.KEY_ACL, B, "old", "group:staff:r");
        bob.query(lookup(B, "old"));
        assertThat(carol.refused(lookup(B, "old"))).isEqualTo(ErrorCode.PERMISSION_DENIED);
        give(AclObject.KEY_ACL, B, "old", "world::r");
        carol.query(lookup(B, "old"));
    }

    @Test
    void aBucketsDefaultEntriesCountForItsKeys() {
        switchAclsOn(Map.of());
        give(AclObject.BUCKET_ACL, B, "", "user:bob:lc,group:eng:r[DEFAULT]");
        client.put(V, B, "dir/new", 1);
        carol.query(lookup(B, "old"));
        carol.query(lookup(B, "dir/new"));
        assertThat(texts(acls(AclObject.KEY_ACL, B, "dir/new").getInheritedList()))
                .containsExactly("group:eng:r[DEFAULT]");
        assertThat(carol.refused(list(B, "dir/"))).isEqualTo(ErrorCode.PERMISSION_DENIED);
        assertThat(bob.query(list(B, "dir/")).getKeys().getKeysCount()).isEqualTo(1);
        bob.put(V, B, "dir/bobs", 1);
        assertThat(bob.refused(creation(B, "old"))).isEqualTo(ErrorCode.PERMISSION_DENIED);

        client.submit(change(AclObject.BUCKET_ACL, B, "", AclChange.REMOVE_ACL, "group:eng:a[DEFAULT]"));
        assertThat(carol.refused(lookup(B, "dir/new"))).isEqualTo(ErrorCode.PERMISSION_DENIED);
    }

    @Test
    void aVolumesDefaultEntriesCountForAllInIt() {
        switchAclsOn(Map.of());
        give(AclObject.VOLUME_ACL, "", "", "user:bob:rl[DEFAULT]");
        bob.query(lookup(B, "old"));
        bob.query(list(TREE, ""));
        bob.query(OmQuery.newBuilder()
                .setInfoBucket(InfoBucketQuery.newBuilder().setVolume(V).setBucket(B)));
        assertThat(bob.refused(OmCommand.newBuilder()
                        .setCreateBucket(
                                CreateBucketCommand.newBuilder().setVolume(V).setBucket("bobs"))))
                .isEqualTo(ErrorCode.PERMISSION_DENIED);
    }

    @Test
    void prefixesHaveEntriesOfTheirOwn() {
        switchAclsOn(Map.of());
        client.put(V, B, "logs/2024/a", 1);
        give(AclObject.PREFIX_ACL, B, "logs/", "user:bob:cl,user:bob:r[DEFAULT]");
        bob.query(lookup(B, "logs/2024/a"));
        bob.put(V, B, "logs/b", 1);
        bob.query(list(B, "logs/20"));
        assertThat(bob.refused(lookup(B, "old"))).isEqualTo(ErrorCode.PERMISSION_DENIED);
        assertThat(bob.refused(creation(B, "new"))).isEqualTo(ErrorCode.PERMISSION_DENIED);
        assertThat(om.node().store().reader().contains(OmTables.PREFIXES, "/vol1/bucket1/logs/"))
                .isTrue();

        for (String key : List.of("logs/2024/a", "logs/b", "old")) {
            client.submit(deletion(key));
        }
        client.submit(OmCommand.newBuilder()
                .setDeleteBucket(DeleteBucketCommand.newBuilder().setVolume(V).setBucket(B)));
        assertThat(om.node().store().reader().contains(OmTables.PREFIXES, "/vol1/bucket1/logs/"))
                .isFalse();
    }

    @Test
    void directoriesHaveEntriesOfTheirOwn() {
        switchAclsOn(Map.of());
        client.submit(OmCommand.newBuilder()
                .setCreateDirectory(CreateDirectoryCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(TREE)
                        .setPath("home/bob")));
        client.put(V, TREE, "home/secret", 1);
        give(AclObject.PREFIX_ACL, TREE, "home/bob/", "user:bob:a,user:bob:a[DEFAULT]");
        bob.put(V, TREE, "home/bob/deep/below/file", 1);
        bob.query(lookup(TREE, "home/bob/deep/below/file"));
        assertThat(bob.refused(creation(TREE, "home/other"))).isEqualTo(ErrorCode.PERMISSION_DENIED);
        assertThat(bob.refused(lookup(TREE, "home/secret"))).isEqualTo(ErrorCode.PERMISSION_DENIED);
        // Only who could list or create there learns that there is nothing.
        assertThat(bob.refused(path("home/bob/nothing"))).isEqualTo(ErrorCode.KEY_NOT_FOUND);
        assertThat(bob.refused(path("home/nothing"))).isEqualTo(ErrorCode.PERMISSION_DENIED);
    }

    private static OmQuery.Builder path(String path) {
        return OmQuery.newBuilder()
                .setGetPath(
                        GetPathQuery.newBuilder().setVolume(V).setBucket(TREE).setPath(path));
    }

    @Test
    void onlyAdministratorsChangeIdentitiesAndAUserOfIamCannotGiveItselfASecret() {
        switchAclsOn(Map.of());
        OmCommand.Builder createBob = OmCommand.newBuilder()
                .setChangeIdentities(ChangeIdentitiesCommand.newBuilder()
                        .addIdentities(NamedIdentity.newBuilder()
                                .setName(IdentityNames.user("bob"))
                                .setRow(IdentityRow.newBuilder()
                                        .setName("bob")
                                        .setUser(IamUser.getDefaultInstance()))));
        assertThat(bob.refused(createBob.clone())).isEqualTo(ErrorCode.PERMISSION_DENIED);
        root.submit(createBob);

        assertThat(bob.refused(secretOf("bob"))).isEqualTo(ErrorCode.PERMISSION_DENIED);
        carol.submit(secretOf("carol"));
        assertThat(carol.refused(OmQuery.newBuilder()
                        .setReadIdentities(ReadIdentitiesQuery.newBuilder().setPrefix(""))))
                .isEqualTo(ErrorCode.PERMISSION_DENIED);
    }

    private static OmCommand.Builder secretOf(String user) {
        return OmCommand.newBuilder()
                .setSetS3Secret(
                        SetS3SecretCommand.newBuilder().setAccessId(user).setSecret("s"));
    }

    @Test
    void aNameKeepsItsEntriesWithAnotherValue() {
        switchAclsOn(Map.of());
        give(AclObject.KEY_ACL, B, "old", "user:bob:rw");
        bob.put(V, B, "old", 20);
        assertThat(texts(acls(AclObject.KEY_ACL, B, "old").getAclsList())).containsExactly("user:bob:rw[ACCESS]");
        assertThat(bob.refused(deletion("old"))).isEqualTo(ErrorCode.PERMISSION_DENIED);
        assertThat(bob.refused(change(AclObject.KEY_ACL, B, "old", AclChange.SET_ACL, "user:bob:a")))
                .isEqualTo(ErrorCode.PERMISSION_DENIED);
    }

    @Test
    void othersCantTakePartInAWrite() {
        switchAclsOn(Map.of());
        give(AclObject.BUCKET_ACL, B, "", "user:bob:c");
        OpenedKey opened = client.open(OmCaller.opening(V, B, "new"));
        assertThatThrownBy(() -> bob.commit(V, B, "new", opened, 1)).hasMessageContaining("'write'");
        client.commit(V, B, "new", opened, 1);
    }

    @Test
    void aWriterWhoMayOnlyCreateCommitsANewKeyButReplacesNone() {
        switchAclsOn(Map.of());
        give(AclObject.BUCKET_ACL, B, "", "user:bob:c");
        OpenedKey late = bob.open(OmCaller.opening(V, B, "report"));
        client.put(V, B, "report", 7);

        assertThatThrownBy(() -> bob.commit(V, B, "report", late, 1)).hasMessageContaining("'write'");
        assertThat(client.lookup(V, B, "report").getKey().getLength()).isEqualTo(7);
        bob.submit(Commands.abort(V, B, "report", late.getSession()).toBuilder());
        bob.submit(Commands.abort(V, B, "report", late.getSession()).toBuilder());
    }

    @Test
    void aPartCantBeWrittenAsAFileWhoseSyncWouldReplaceAKey() {
        switchAclsOn(Map.of());
        give(AclObject.BUCKET_ACL, TREE, "", "user:bob:c");
        String upload = bob.submit(Commands.of(Commands.upload(V, TREE, "report")).toBuilder())
                .getUploadId();

        assertThatThrownBy(() -> {
                    OpenedKey part = bob.open(OmCaller.opening(V, TREE, "report")
                            .setUploadId(upload)
                            .setPartNumber(1)
                            .setFile(FileCreation.getDefaultInstance()));
                    client.put(V, TREE, "report", 7);
                    bob.submit(Commands.sync(V, TREE, "report", part.getSession()).toBuilder());
                })
                .hasMessageContaining("Part 1 can't be written as a file");
    }

    @Test
    void aWriteOfARenamedFileNeedsTheRightOnItsNewName() {
        switchAclsOn(Map.of());
        client.put(V, TREE, "shared/", 0);
        give(AclObject.PREFIX_ACL, TREE, "shared/", "user:bob:w[DEFAULT]");
        OpenedKey log = client.open(OmCaller.opening(V, TREE, "shared/log").setFile(FileCreation.getDefaultInstance()));
        Block written = log.getBlocks(0).getBlock().toBuilder().setLength(7).build();
        client.submit(Commands.sync(V, TREE, "shared/log", log.getSession(), written).toBuilder());
        client.submit(Commands.rename(V, TREE, "shared/log", "private").toBuilder());
        OmCommand abort = Commands.abort(V, TREE, "shared/log", log.getSession());

        assertThatThrownBy(() -> bob.commit(V, TREE, "shared/log", log, 0))
                .hasMessageContaining("'write' on key vol1/" + TREE + "/private");
        assertThat(bob.refused(abort.toBuilder())).isEqualTo(ErrorCode.PERMISSION_DENIED);
        assertThat(client.lookup(V, TREE, "private").getKey().getLength()).isEqualTo(7);
    }

    @Test
    void aWriterWithoutTheRightToWriteFinishesItsOwnRenamedFile() {
        switchAclsOn(Map.of());
        give(AclObject.BUCKET_ACL, TREE, "", "user:bob:c,user:bob:d[DEFAULT]");
        OpenedKey log = bob.open(OmCaller.opening(V, TREE, "log").setFile(FileCreation.getDefaultInstance()));
        bob.submit(Commands.sync(V, TREE, "log", log.getSession()).toBuilder());
        bob.submit(Commands.rename(V, TREE, "log", "rolled").toBuilder());

        bob.commit(V, TREE, "log", log, 7);

        assertThat(client.lookup(V, TREE, "rolled").getKey().getLength()).isEqualTo(7);
    }

    @Test
    void aTreeHasNoPrefixWithAnEmptyNameEvenForItsOwner() {
        switchAclsOn(Map.of());
        client.put(V, TREE, "dir/file", 1);
        for (String name : List.of("/", "dir//", "/dir/", "dir/./")) {
            assertThat(client.refused(change(AclObject.PREFIX_ACL, TREE, name, AclChange.ADD_ACL, "world::r")))
                    .isEqualTo(ErrorCode.INVALID_KEY_NAME);
        }
    }

    @Test
    void deletingTheNewestVersionBringsNoRevokedEntryBack() {
        switchAclsOn(Map.of());
        client.submit(Commands.versioning(V, B, Versioning.ENABLED).toBuilder());
        give(AclObject.KEY_ACL, B, "old", "user:bob:a");
        String second = Versions.id(client.put(V, B, "old", 2));
        client.submit(change(AclObject.KEY_ACL, B, "old", AclChange.SET_ACL, "user:bob:d"));

        bob.submit(Commands.deleteVersion(V, B, "old", second).toBuilder());
        assertThat(texts(acls(AclObject.KEY_ACL, B, "old").getAclsList())).containsExactly("user:bob:d[ACCESS]");

        String marker = bob.submit(deletion("old")).getDeletedKey().getVersionId();
        client.submit(Commands.deleteVersion(V, B, "old", marker).toBuilder());
        assertThat(acls(AclObject.KEY_ACL, B, "old").getAclsList()).isEmpty();
    }

    @Test
    void aRenameReplacesAFileAndItsEntriesOnlyForWhoCouldDeleteAndCreateIt() {
        switchAclsOn(Map.of());
        client.put(V, TREE, "report", 7);
        client.put(V, TREE, "bobs/file", 1);
        give(AclObject.PREFIX_ACL, TREE, "bobs/", "user:bob:a,user:bob:a[DEFAULT]");
        OmCommand.Builder rename = OmCommand.newBuilder()
                .setRenamePath(RenamePathCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(TREE)
                        .setFromPath("bobs/file")
                        .setToPath("report")
                        .setReplace(true));

        give(AclObject.KEY_ACL, TREE, "report", "user:bob:w");
        assertThatThrownBy(() -> bob.submit(rename)).hasMessageContaining("'delete'");
        give(AclObject.KEY_ACL, TREE, "report", "user:bob:d");
        assertThatThrownBy(() -> bob.submit(rename)).hasMessageContaining("'create'");
        give(AclObject.BUCKET_ACL, TREE, "", "user:bob:c");
        bob.submit(rename);
    }

    @Test
    void locksNeedMoreThanTheRightsOnTheKey() {
        switchAclsOn(Map.of());
        client.submit(Commands.of(
                Commands.bucket(V, "locked").addConfigurations(Commands.objectLock(RetentionMode.GOVERNANCE, 1)))
                .toBuilder());
        String version = Versions.id(client.put(V, "locked", "key", 1));
        give(AclObject.BUCKET_ACL, "locked", "", "user:bob:c,user:bob:wd[DEFAULT]");
        KeyLock forEver = Commands.retained(RetentionMode.COMPLIANCE, 253_402_000_000_000L);
        OmCommand.Builder bypass = Commands.deleteVersion(V, "locked", "key", version).toBuilder();
        bypass.getDeleteKeyBuilder().setBypassGovernance(true);

        for (OmCommand command : List.of(
                Commands.of(Commands.lock(V, "locked", "key", "", forEver)),
                Commands.of(OmCaller.opening(V, "locked", "new").setLock(forEver)),
                Commands.of(Commands.upload(V, "locked", "new").setLock(forEver)),
                bypass.build())) {
            assertThatThrownBy(() -> bob.submit(command.toBuilder())).hasMessageContaining("'write_acl' on bucket");
        }
        give(AclObject.BUCKET_ACL, "locked", "", "user:bob:y");
        bob.submit(bypass);
    }

    @Test
    void onlyGatewaysSetTheAclOfS3ButAKeyThatIsWrittenAgainMayKeepIt() {
        switchAclsOn(Map.of());
        KeyValue acl = Commands.pair("ozone-acl", "public");
        OmCommand.Builder opening = Commands.of(OmCaller.opening(V, B, "old").addMetadata(acl)).toBuilder();
        assertThat(client.refused(opening)).isEqualTo(ErrorCode.PERMISSION_DENIED);
        assertThat(client.refused(Commands.of(Commands.upload(V, B, "old").addMetadata(acl)).toBuilder()))
                .isEqualTo(ErrorCode.PERMISSION_DENIED);

        root.submit(Commands.annotate(V, B, "old", "", acl.getKey(), acl.getValue()).toBuilder());

        client.submit(opening);
    }

    @Test
    void aRepeatedCallGetsItsReplyAfterTheRightIsGone() {
        switchAclsOn(Map.of());
        give(AclObject.KEY_ACL, B, "old", "user:bob:d");
        OmCommand deletion = bob.prepared(deletion("old"));
        assertThat(bob.send(deletion)).isEqualTo(bob.send(deletion));
        assertThat(bob.refused(deletion("old"))).isEqualTo(ErrorCode.PERMISSION_DENIED);
    }

    @Test
    void entriesAreAddedRemovedAndReplaced() {
        switchAclsOn(Map.of());
        give(AclObject.BUCKET_ACL, B, "", "user:bob:r,user:bob:l,user:bob:w[DEFAULT]");
        assertThat(texts(acls(AclObject.BUCKET_ACL, B, "").getAclsList()))
                .containsExactly("user:bob:rl[ACCESS]", "user:bob:w[DEFAULT]");
        client.submit(change(AclObject.BUCKET_ACL, B, "", AclChange.REMOVE_ACL, "user:bob:r,user:bob:a[DEFAULT]"));
        assertThat(texts(acls(AclObject.BUCKET_ACL, B, "").getAclsList())).containsExactly("user:bob:l[ACCESS]");
        client.submit(change(AclObject.BUCKET_ACL, B, "", AclChange.SET_ACL, "world::a"));
        assertThat(texts(acls(AclObject.BUCKET_ACL, B, "").getAclsList())).containsExactly("world::a[ACCESS]");
        assertThat(client.refused(change(AclObject.PREFIX_ACL, B, "no-slash", AclChange.SET_ACL, "world::a")))
                .isEqualTo(ErrorCode.INVALID_ARGUMENT);
    }

    @Test
    void administratorsAreNamedBySettings() {
        switchAclsOn(Map.of("ozone.administrators", "bob", "ozone.readonly.administrators.groups", "eng"));
        bob.submit(OmCommand.newBuilder()
                .setCreateVolume(CreateVolumeCommand.newBuilder().setVolume("vol2")));
        carol.query(lookup(B, "old"));
        assertThat(carol.refused(deletion("old"))).isEqualTo(ErrorCode.PERMISSION_DENIED);
        assertThat(client.refused(OmCommand.newBuilder()
                        .setCreateVolume(CreateVolumeCommand.newBuilder().setVolume("vol3"))))
                .isEqualTo(ErrorCode.PERMISSION_DENIED);
    }

    @Test
    void aNewOwnerNeedsNoEntries() {
        switchAclsOn(Map.of());
        root.submit(OmCommand.newBuilder()
                .setSetVolumeProperty(
                        SetVolumePropertyCommand.newBuilder().setVolume(V).setOwner("bob")));
        bob.query(lookup(B, "old"));
    }

    @Test
    void anotherAuthorizerDecides() {
        switchAclsOn(Map.of("ozone.acl.authorizer.class", OnlyOpenKeys.class.getName()));
        give(AclObject.KEY_ACL, B, "old", "user:bob:a");
        client.put(V, B, "open", 1);
        bob.query(lookup(B, "open"));
        assertThatThrownBy(() -> bob.query(lookup(B, "old"))).hasMessageContaining(OnlyOpenKeys.class.getName());
        assertThatThrownBy(() -> OmServer.start(settings.with("ozone.acl.authorizer.class", "org.example.Missing")))
                .hasMessageContaining("org.example.Missing");
    }
}
