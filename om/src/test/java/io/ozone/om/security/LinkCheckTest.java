package io.ozone.om.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.acl.AclText;
import io.ozone.common.version.ClusterVersion;
import io.ozone.om.Commands;
import io.ozone.om.HeldLog;
import io.ozone.om.Replica;
import io.ozone.om.background.LinkRecording;
import io.ozone.om.background.Proposals;
import io.ozone.om.state.LinkRecords;
import io.ozone.om.state.OmTables;
import io.ozone.wire.Caller;
import io.ozone.wire.om.AclChange;
import io.ozone.wire.om.AclObject;
import io.ozone.wire.om.BucketAccess;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.ChangeAclCommand;
import io.ozone.wire.om.GetBucketAccessQuery;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.SetBucketPropertyCommand;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each volume has its owner's name, and one bucket or link. The volume of the administrator has the names of S3. A link
 * is either created now, or is from before cluster version 4.
 */
class LinkCheckTest {
    private static final String B = "bucket";
    private static final String S3 = "admin";

    private Replica replica;
    private ServedOm om;

    @BeforeEach
    void open(@TempDir Path directory) {
        replica = new Replica(directory.resolve("om.db"));
        om = new ServedOm(replica, "admin", "admin=;alice=;bob=staff;carol=;dave=", S3, Runnable::run);
        for (String user : List.of("admin", "alice", "bob")) {
            replica.must(Commands.of(Commands.volume(user).setOwner(user)));
            setAcl(AclObject.VOLUME_ACL, user, "", "world::c");
        }
        create("alice", "alice");
    }

    @AfterEach
    void close() {
        om.close();
        replica.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSourceCanBeReplacedOnlyByABucketOfItsOwner(boolean now) {
        create("bob", "bob");
        link("admin", "bob", S3, now);
        assertLeadsTo("bob");
        delete("bob");
        create("bob", "bob");
        assertLeadsTo("bob");

        delete("bob");
        create("bob", "carol");
        assertRefused();
        delete("bob");
        link("bob", "alice", "bob", now);
        assertRefused();
    }

    @Test
    void aBucketThatIsPlantedForTheExpectedOwnerDoesNotCount() {
        create("bob", "bob");
        link("admin", "bob", S3, true);
        delete("bob");
        om.submit(
                        "carol",
                        ServedOm.NATIVE,
                        Commands.of(Commands.bucket("bob", B).setOwner("bob")))
                .join();

        assertRefused();
    }

    @Test
    void aLinkForS3NeedsTheRightToGrantAccess() {
        setAcl(AclObject.BUCKET_ACL, "alice", B, "user:bob:rwlcdx");
        assertThatThrownBy(() -> link("bob", "alice", S3, true))
                .hasMessageContaining("needs 'write_acl' on alice/bucket");

        setAcl(AclObject.BUCKET_ACL, "alice", B, "group:staff:y");
        link("bob", "alice", S3, true);
        assertLeadsTo("alice");
    }

    @Test
    void aLinkCountsOnlyWhileItLeadsToTheRecordedBucket() {
        create("bob", "bob");
        link("bob", "bob", S3, true);
        delete("bob");
        link("bob", "alice", "bob", true);

        assertRefused();
    }

    @Test
    void nobodyCreatesALinkInAnotherUsersName() {
        assertThatThrownBy(om.submit("bob", ServedOm.NATIVE, linking("alice", "alice", "bob"))::join)
                .hasMessageContaining("for another user");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDanglingLinkDoesNotCatchAnotherUsersBucket(boolean now) {
        link("carol", "bob", S3, now);
        create("bob", "bob");

        assertRefused();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAdministratorsChainOutlastsChangesOfOwners(boolean now) {
        link("admin", "alice", "bob", now);
        link("admin", "bob", S3, now);
        replica.must(giving("alice", "carol"));
        assertLeadsTo("alice");

        recordEarlierLinks();
        replica.must(giving(S3, "dave"));
        assertLeadsTo("alice");
    }

    @Test
    void theRecordOfAnEarlierLinkSaysWhatItsCreatorMayDoThen() {
        link("bob", "alice", S3, false);
        assertRefused();
        setAcl(AclObject.BUCKET_ACL, "alice", B, "user:bob:y");
        assertLeadsTo("alice");
        setAcl(AclObject.BUCKET_ACL, "alice", B, "user:bob:r");

        recordEarlierLinks();
        setAcl(AclObject.BUCKET_ACL, "alice", B, "user:bob:y");
        assertRefused();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bob", "admin"})
    void nobodyCanHideWhoCreatedAnEarlierLink(String user) {
        link("bob", "alice", S3, false);

        assertThatThrownBy(om.submit(user, ServedOm.NATIVE, giving(S3, "alice"))::join)
                .hasMessageContaining("create it again");
    }

    @Test
    void aChangedEarlierLinkStaysRefused() {
        link("bob", "alice", S3, false);
        replica.must(giving(S3, "alice"));
        assertRefused();
        recordEarlierLinks();
        assertRefused();
    }

    @Test
    void anInsertedEarlierLinkStaysRefused() {
        link("admin", "bob", S3, false);
        // Bob could name Alice as the owner of his link.
        link("alice", "alice", "bob", false);
        assertRefused();
        recordEarlierLinks();
        assertRefused();
    }

    @Test
    void aDeletedLinkLeavesNoRecord() {
        link("admin", "alice", S3, true);
        assertThat(LinkRecords.of(replica.reader(), replica.bucket("alice", B))).hasSize(1);
        delete(S3);

        assertThat(replica.rows(OmTables.LINKS)).isEmpty();
    }

    private void recordEarlierLinks() {
        LinkRecording task = new LinkRecording(
                new Proposals(new HeldLog(replica, Runnable::run)), om.authorizer, () -> ClusterVersion.LATEST);
        assertThatCode(task::run).doesNotThrowAnyException();
        assertThat(replica.bucket(S3, B).hasTarget()).isTrue();
    }

    private void create(String volume, String user) {
        om.submit(user, ServedOm.NATIVE, Commands.of(Commands.bucket(volume, B).setOwner(user)))
                .join();
    }

    private void delete(String volume) {
        replica.must(Commands.deleteBucket(volume, B));
    }

    private void link(String user, String source, String volume, boolean now) {
        if (now) {
            om.submit(user, ServedOm.NATIVE, linking(user, source, volume)).join();
        } else {
            replica.must(linking(user, source, volume));
        }
    }

    private static OmCommand linking(String owner, String source, String volume) {
        return Commands.of(Commands.bucket(volume, B)
                .clearLayout()
                .setOwner(owner)
                .setSource(BucketName.newBuilder().setVolume(source).setBucket(B)));
    }

    private static OmCommand giving(String volume, String owner) {
        return OmCommand.newBuilder()
                .setSetBucketProperty(SetBucketPropertyCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(B)
                        .setOwner(owner))
                .build();
    }

    private void setAcl(AclObject object, String volume, String bucket, String entries) {
        replica.must(OmCommand.newBuilder()
                .setChangeAcl(ChangeAclCommand.newBuilder()
                        .setObject(object)
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setChange(AclChange.SET_ACL)
                        .addAllAcls(AclText.parseAll(entries)))
                .build());
    }

    private BucketAccess resolve() {
        return om.query(
                        ServedOm.NATIVE,
                        OmQuery.newBuilder()
                                .setCaller(
                                        Caller.newBuilder().setUser("gateway").setGateway(true))
                                .setGetBucketAccess(GetBucketAccessQuery.newBuilder()
                                        .setKnowsUnified(true)
                                        .setVolume(S3)
                                        .setBucket(B))
                                .build())
                .join()
                .getBucketAccess();
    }

    private void assertLeadsTo(String volume) {
        assertThat(resolve().getBucketId()).isEqualTo(replica.bucket(volume, B).getObjectId());
    }

    private void assertRefused() {
        assertThatThrownBy(this::resolve).hasMessageContaining("leads S3 clients to no bucket");
    }
}
