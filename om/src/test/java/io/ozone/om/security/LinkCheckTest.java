package io.ozone.om.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.benmanes.caffeine.cache.Ticker;
import io.ozone.common.acl.AclText;
import io.ozone.om.Commands;
import io.ozone.om.Replica;
import io.ozone.wire.Caller;
import io.ozone.wire.om.AclChange;
import io.ozone.wire.om.AclObject;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.ChangeAclCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.SetBucketPropertyCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each volume has its owner's name, and one bucket or link. Links of releases before 0.4 have no recorded origin. */
class LinkCheckTest {
    private static final String B = "bucket";
    private static final String S3 = "admin";

    private final UserGroups groups =
            new UserGroups("", Duration.ofHours(1), user -> List.of("staff"), Ticker.systemTicker());
    private AccessOptions options = withAdministrator("admin");
    private Authorizer recorder = Authorizer.withAcls(options);
    private Replica om;

    @BeforeEach
    void open(@TempDir Path directory) {
        om = new Replica(directory.resolve("om.db"));
        for (String user : List.of("admin", "alice", "bob")) {
            om.must(Commands.of(Commands.volume(user).setOwner(user)));
        }
        create("alice", "alice");
    }

    @AfterEach
    void close() {
        om.close();
        groups.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSourceCanBeReplacedOnlyByABucketOfItsOwner(boolean recorded) {
        create("bob", "bob");
        link("admin", "bob", S3, recorded);
        assertLeadsTo("bob");
        delete("bob");
        create("bob", "bob");
        assertLeadsTo("bob");
        delete("bob");
        create("bob", "carol");
        assertRefused();
        delete("bob");
        link("bob", "alice", "bob", recorded);
        assertRefused();
        for (String owner : List.of("alice", "admin")) {
            om.must(giving("bob", owner));
            assertRefused();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aUsersLinkWorksOnlyWhileTheUserMayGrantAccess(boolean recorded) {
        link("bob", "alice", S3, recorded);
        setAcl(AclObject.BUCKET_ACL, "alice", B, "user:bob:rwlcdx");
        assertRefused();
        setAcl(AclObject.BUCKET_ACL, "alice", B, "group:staff:y");
        assertLeadsTo("alice");
        setAcl(AclObject.BUCKET_ACL, "alice", B, "user:bob:r");
        assertRefused();
        om.must(giving("alice", "bob"));
        assertLeadsTo("alice");
        om.must(giving("alice", "carol"));
        assertRefused();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDanglingLinkDoesNotCatchAnotherUsersBucket(boolean recorded) {
        setAcl(AclObject.VOLUME_ACL, S3, "", "user:carol:c");
        link("carol", "bob", S3, recorded);
        create("bob", "bob");
        assertRefused();
        om.must(giving(S3, "bob"));
        assertRefused();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAdministratorsChainOutlastsChangesOfOwners(boolean recorded) {
        link("admin", "alice", "bob", recorded);
        link("admin", "bob", S3, recorded);
        om.must(giving("alice", "carol"));
        assertLeadsTo("alice");
        om.must(giving(S3, "dave"));
        if (recorded) {
            assertLeadsTo("alice");
        } else {
            assertRefused();
        }
    }

    @Test
    void onlyAnAdministratorsLinkFromATimeWithoutAclsOutlastsItsCreatorsRights() {
        recorder = Authorizer.withoutAcls(List.of("admin", "*"));
        options = withAdministrator("successor");
        link("admin", "alice", S3, true);
        assertLeadsTo("alice");
        delete(S3);
        link("bob", "alice", S3, true);
        assertRefused();
    }

    @Test
    void aLinkOutlastsItsAdministrator() {
        link("admin", "alice", S3, true);
        options = withAdministrator("successor");
        assertLeadsTo("alice");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bob", "admin"})
    void nobodyCanHideWhoCreatedAnEarlierLink(String user) {
        link("bob", "alice", S3, false);
        assertThatThrownBy(() -> Authorizer.withAcls(options)
                        .checkRights(new Subject(user, List.of()), om.reader(), giving(S3, "alice")))
                .hasMessageContaining("create it again");
    }

    @Test
    void aChangedEarlierLinkStaysRefused() {
        setAcl(AclObject.VOLUME_ACL, S3, "", "user:bob:c");
        link("bob", "alice", S3, false);
        om.must(giving(S3, "alice"));
        assertRefused();
        setAcl(AclObject.VOLUME_ACL, S3, "", "user:bob:l");
        assertRefused();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anInsertedEarlierLinkStaysRefused(boolean linkedAgain) {
        link("admin", "bob", S3, false);
        // Bob could name Alice as the owner of his link.
        link("alice", "alice", "bob", false);
        assertRefused();
        if (linkedAgain) {
            delete(S3);
            link("admin", "bob", S3, true);
        } else {
            OmCommand.Builder giving = OmCommand.newBuilder();
            giving.getSetVolumePropertyBuilder().setVolume("bob").setOwner("alice");
            om.must(giving.build());
        }
        assertRefused();
    }

    private AccessOptions withAdministrator(String user) {
        Administrators named = new Administrators(List.of(user), List.of());
        return new AccessOptions(new NativeAuthorizer(), groups, named, named, true);
    }

    private void create(String volume, String owner) {
        om.must(Commands.of(Commands.bucket(volume, B).setOwner(owner)));
    }

    private void delete(String volume) {
        om.must(Commands.deleteBucket(volume, B));
    }

    private void link(String user, String source, String volume, boolean recorded) {
        OmCommand.Builder command = OmCommand.newBuilder()
                .setCaller(Caller.newBuilder().setUser(user))
                .setCreateBucket(Commands.bucket(volume, B)
                        .setOwner(user)
                        .setSource(BucketName.newBuilder().setVolume(source).setBucket(B)));
        if (recorded) {
            om.must(recorder.recordOrigin(om.reader(), command.build()).join());
        } else {
            om.must(command.build());
        }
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
        om.must(OmCommand.newBuilder()
                .setChangeAcl(ChangeAclCommand.newBuilder()
                        .setObject(object)
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setChange(AclChange.SET_ACL)
                        .addAllAcls(AclText.parseAll(entries)))
                .build());
    }

    private long resolve() {
        return new LinkCheck(options, om.reader(), S3, B).requireExposed().join();
    }

    private void assertLeadsTo(String volume) {
        assertThat(resolve()).isEqualTo(om.bucket(volume, B).getObjectId());
    }

    private void assertRefused() {
        assertThatThrownBy(this::resolve).hasMessageContaining("leads S3 clients to no bucket");
    }
}
