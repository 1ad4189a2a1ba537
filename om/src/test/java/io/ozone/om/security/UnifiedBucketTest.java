package io.ozone.om.security;

import static io.ozone.om.security.ServedOm.NATIVE;
import static io.ozone.om.security.ServedOm.statement;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.common.acl.AclText;
import io.ozone.common.acl.GatewayMetadata;
import io.ozone.om.Commands;
import io.ozone.om.Replica;
import io.ozone.om.owner.KeyMetadata;
import io.ozone.om.state.LinkRecords;
import io.ozone.om.tree.PathEntry;
import io.ozone.wire.Block;
import io.ozone.wire.Caller;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.AccessChange;
import io.ozone.wire.om.AclChange;
import io.ozone.wire.om.AclObject;
import io.ozone.wire.om.AttributeChange;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.CreateBucketCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.Versioning;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where the rules of S3 meet native calls. Olga owns the bucket, Ann has an access key, and Bob a native sign-in. */
@NullUnmarked
class UnifiedBucketTest {
    private static final String V = "s3v";
    private static final String B = "tree";
    private static final String PUBLIC = "READ all";

    private Replica replica;
    private ServedOm om;

    @BeforeEach
    void open(@TempDir Path directory) {
        replica = new Replica(directory);
        om = new ServedOm(replica, "admin", "admin=;olga=;ann=;bob=", V, Runnable::run);
        unify("", true);
        replica.must(Commands.of(Commands.volume(V).setOwner("admin")));
        replica.must(Commands.of(Commands.bucket(V, B).setOwner("olga").setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
    }

    @AfterEach
    void close() {
        om.close();
        replica.close();
    }

    @Test
    void aGuestsAclDoesNotPassToChangedContent() {
        putThroughS3("ann", B, "log");

        om.submit("olga", NATIVE, truncation("log")).join();

        assertThat(KeyMetadata.value(key("log"), GatewayMetadata.ACL)).isEmpty();
    }

    @Test
    void aKeyPublishesNothingThroughAnotherUsersAcl() {
        putThroughS3("olga", B, "tmp/log");
        Origin ann = ann(
                statement("Allow", "GetObject* PutObject PutObjectTagging DeleteObject", B + "/*"),
                statement("Deny", "PutObjectAcl", B + "/reports/*"));

        assertDenied(om.submit("ann", ann, truncation("tmp/log")), "s3:PutObjectAcl on arn:aws:s3:::tree/tmp/log");
        assertDenied(
                om.submit("ann", ann, Commands.renamePath(V, B, "tmp", "reports")),
                "s3:PutObjectAcl on arn:aws:s3:::tree/reports/log");
        om.submit("ann", ann, Commands.renamePath(V, B, "tmp", "done")).join();
    }

    @Test
    void aLongNameIsRefusedBeforeAnyPatternReadsIt() {
        OmQuery.Builder lookup = query("ann");
        lookup.getLookupKeyBuilder().setVolume(V).setBucket(B).setKey("a".repeat(5_000));

        assertDenied(om.query(ann(), lookup.build()), "A name has at most 1024 bytes");
    }

    @Test
    void aListingShowsNoTagsThatADenyCovers() {
        replica.put(V, B, "secret/plan", 1);
        replica.must(Commands.tag(V, B, "secret/plan", Commands.pair("buyer", "acme")));
        give(V, B, "user:bob:l,user:bob:l[DEFAULT]");
        OmQuery.Builder list = query("bob");
        list.getListKeysBuilder()
                .setVolume(V)
                .setBucket(B)
                .setPrefix("secret/p")
                .setLimit(1);
        denyBob("PutObject");
        assertThat(om.query(NATIVE, list.build()).join().toString()).contains("acme");

        denyBob("GetObjectTagging");

        assertThat(om.query(NATIVE, list.build()).join().toString())
                .contains("secret/plan")
                .doesNotContain("acme");
    }

    @Test
    void aDeniedUserCanNeitherTakeTheBucketNorRestoreIt() {
        replica.must(Commands.snapshot(V, B, "then"));
        give(V, B, "user:bob:a");
        denyBob("*");
        OmCommand.Builder take = OmCommand.newBuilder();
        take.getSetBucketPropertyBuilder().setVolume(V).setBucket(B).setOwner("bob");

        assertDenied(om.submit("bob", NATIVE, take.build()), "s3:PutBucketPolicy");
        replica.must(take.build());
        assertDenied(om.submit("bob", NATIVE, Commands.restore(V, B, "then", "")), "s3:PutObject");
    }

    @Test
    void aDenyFollowsAFileWhoseNameTheTrashHadAlready() {
        String trashed = ".Trash/olga/Current/s3v/tree/secret1799000000000/plan";
        replica.put(V, B, trashed, 1);
        Origin ann = ann(statement("Allow", "GetObject", B + "/*"), statement("Deny", "GetObject", B + "/secret/*"));

        assertDenied(om.query(ann, lookup("ann", trashed)), "is not allowed");
    }

    @Test
    void onlyTheLikelyOriginalOfANameInTheTrashGrants() {
        Origin ann = ann(statement("Allow", "GetObject", B + "/mine/*"), statement("Allow", "GetObject", B + "/s3v/*"));
        for (String path : List.of("other/x/mine/file", "s3v/tree/other/file")) {
            replica.put(V, B, ".Trash/ann/Current/" + path, 1);

            assertDenied(om.query(ann, lookup("ann", ".Trash/ann/Current/" + path)), "is not allowed");
        }
    }

    @Test
    void anEntryThatThePublicAccessBlockVoidsCreatesNoLink() {
        give(V, "", "world::c");
        give(V, B, "world::a");
        configure(BucketConfigurationKind.PUBLIC_ACCESS_BLOCK, "<IgnorePublicAcls>true</IgnorePublicAcls>");

        assertDenied(om.submit("bob", NATIVE, link("mine", V, B)), "needs 'write_acl'");
    }

    @Test
    void aKeyDeletesNoBucketBehindALink() {
        replica.must(Commands.of(Commands.volume("other").setOwner("admin")));
        replica.must(Commands.of(Commands.bucket("other", "real").setOwner("olga")));
        om.submit("admin", NATIVE, link("named", "other", "real")).join();
        Origin ann = ann(statement("Allow", "*", "named"));

        assertDenied(om.submit("ann", ann, Commands.deleteBucket("other", "real")), "only through a link");
    }

    @Test
    void aKeyWithAnAdministratorsNameTakesNoLinkThatWaitsForItsBucket() {
        om.submit("admin", NATIVE, link("reports", V, "later")).join();
        Origin namesake = om.signIn("admin", V, List.of(statement("Allow", "CreateBucket", "later")));

        om.submit(
                        "admin",
                        namesake,
                        Commands.of(
                                CreateBucketCommand.newBuilder().setVolume(V).setBucket("later")))
                .join();

        assertThat(LinkRecords.exposes(replica.reader(), replica.bucket(V, "reports")))
                .isFalse();
    }

    @Test
    void aKeyGetsNothingFromTheNameOfAGroupOfAdministrators() {
        replica.put(V, B, "file", 1);
        give(V, B, "group:admins:a[DEFAULT]");

        assertDenied(om.query(om.signIn("ann", V, List.of(), "admins"), lookup("ann", "file")), "is not allowed");
    }

    @Test
    void aKeyWithoutDefaultRightsObeysModesInItsOwnBucket() {
        replica.put(V, B, "private", 1);
        change("private", AttributeChange.newBuilder().setMode(0600));
        change("", AttributeChange.newBuilder().setEnforced(true));
        Origin olga = om.signIn("olga", V, List.of(statement("Allow", "GetObject", B + "/*")));

        assertDenied(om.query(olga, lookup("olga", "private")), "private");
    }

    @Test
    void underModesNoPolicyLetsAGuestConfigureTheBucket() {
        change("", AttributeChange.newBuilder().setEnforced(true));
        OmCommand expiry = Commands.configure(
                V, B, "", Commands.lifecycle(Commands.rule("all", "").setExpirationDays(1)));

        assertDenied(
                om.submit(NATIVE, expiry.toBuilder().setCaller(gateway("ann")).build()), "enforces modes");
        assertDenied(om.submit("ann", ann(statement("Allow", "*", B)), Commands.deleteBucket(V, B)), "enforces modes");
    }

    @Test
    void underModesAWriterKeepsTheDirectoryOfAnObjectThatBelongsToTheBucketsOwner() {
        change("", AttributeChange.newBuilder().setEnforced(true));

        putThroughS3("ann", B, "out/part", Commands.pair(GatewayMetadata.OWNER, "olga"));

        assertThat(List.of(key("out"), key("out/part")))
                .extracting(Key::getOwner)
                .containsOnly("ann");
        assertThat(key("out/part").getStoredByOwner()).isFalse();
    }

    @Test
    void underModesOnlyAnOwnerOpensTheBucketWithALink() {
        give(V, "", "world::c");
        give(V, B, "user:bob:a");
        om.submit("bob", NATIVE, link("before", V, B)).join();
        change("", AttributeChange.newBuilder().setEnforced(true));

        assertDenied(om.submit("bob", NATIVE, link("mine", V, B)), "needs 'write_acl'");
    }

    @Test
    void underModesADeletionThatWouldBypassALockIsNoConfiguration() {
        change("", AttributeChange.newBuilder().setEnforced(true));
        putThroughS3("ann", B, "out/part");
        OmCommand.Builder delete = Commands.delete(V, B, "out/part").toBuilder().setCaller(gateway("ann"));
        delete.getDeleteKeyBuilder().setBypassGovernance(true);

        om.submit(NATIVE, delete.build()).join();

        assertThat(PathEntry.find(replica.reader(), replica.bucket(V, B), "out/part"))
                .isNull();
    }

    @Test
    void anEarlierGatewayGetsNoRulesOfAUnifiedBucket() {
        OmQuery.Builder rules = query("gateway");
        rules.getCallerBuilder().setGateway(true);
        rules.getGetBucketAccessBuilder().setVolume(V).setBucket(B);

        assertDenied(om.query(NATIVE, rules.build()), "Upgrade this gateway");
        unify(B, false);
        om.query(NATIVE, rules.build()).join();
    }

    @Test
    void thePlanNamesWhoGainsAnOlderVersion() {
        replica.must(Commands.of(Commands.bucket(V, "flat").setOwner("olga")));
        unify("flat", false);
        replica.must(Commands.versioning(V, "flat", Versioning.ENABLED));
        putThroughS3("olga", "flat", "report");
        replica.must(Commands.delete(V, "flat", "report"));
        OmQuery.Builder plan = query("admin");
        plan.getPlanUnificationBuilder().setVolume(V).setBucket("flat");

        assertThat(om.query(NATIVE, plan.build()).join().getUnification().getChangesList())
                .filteredOn(change -> change.getGain() && change.getName().equals("report"))
                .extracting(AccessChange::getAction)
                .contains("s3:GetObjectVersion")
                .doesNotContain("s3:GetObject");
    }

    private Origin ann(String... statements) {
        return om.signIn("ann", V, List.of(statements));
    }

    private void unify(String bucket, boolean unified) {
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getUnifyBuilder().setVolume(V).setBucket(bucket).setUnified(unified);
        replica.must(command.build());
    }

    private void change(String path, AttributeChange.Builder change) {
        OmCommand.Builder set = OmCommand.newBuilder();
        set.getSetAttributesBuilder().setVolume(V).setBucket(B).setPath(path).setChange(change);
        replica.must(set.build());
    }

    private static Caller gateway(String user) {
        return Caller.newBuilder().setUser(user).setGateway(true).build();
    }

    private void putThroughS3(String user, String bucket, String name) {
        putThroughS3(user, bucket, name, Commands.pair(GatewayMetadata.ACL, PUBLIC));
    }

    private void putThroughS3(String user, String bucket, String name, KeyValue metadata) {
        Block block = replica.block(5);
        var create = Commands.open(V, bucket, name, block).setOwner(user).addMetadata(metadata);
        Caller gateway = gateway(user);
        long session = replica.must(
                        Commands.of(create).toBuilder().setCaller(gateway).build())
                .getOpenedKey()
                .getSession();
        replica.must(Commands.of(Commands.commit(V, bucket, name, session, block)).toBuilder()
                .setCaller(gateway)
                .build());
    }

    private Key key(String name) {
        return PathEntry.require(replica.reader(), replica.bucket(V, B), name).key();
    }

    private void give(String volume, String bucket, String entries) {
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getChangeAclBuilder()
                .setObject(bucket.isEmpty() ? AclObject.VOLUME_ACL : AclObject.BUCKET_ACL)
                .setVolume(volume)
                .setBucket(bucket)
                .setChange(AclChange.SET_ACL)
                .addAllAcls(AclText.parseAll(entries));
        replica.must(command.build());
    }

    private void denyBob(String action) {
        configure(
                BucketConfigurationKind.POLICY,
                ServedOm.policy(
                        List.of("{'Effect': 'Deny', 'Principal': {'AWS': 'arn:aws:iam:::user/bob'}, 'Action': 's3:"
                                + action + "', 'Resource': ['arn:aws:s3:::tree', 'arn:aws:s3:::tree/secret/*']}")));
    }

    private void configure(BucketConfigurationKind kind, String document) {
        replica.must(Commands.configure(
                V,
                B,
                "olga",
                BucketConfiguration.newBuilder()
                        .setKind(kind)
                        .setDocument(ByteString.copyFromUtf8(document))
                        .build()));
    }

    private static OmCommand link(String name, String volume, String bucket) {
        return Commands.of(Commands.bucket(V, name)
                .clearLayout()
                .clearOwner()
                .setSource(BucketName.newBuilder().setVolume(volume).setBucket(bucket)));
    }

    private static OmCommand truncation(String path) {
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getTruncateFileBuilder().setVolume(V).setBucket(B).setPath(path).setLength(1);
        return command.build();
    }

    private static OmQuery.Builder query(String user) {
        return OmQuery.newBuilder().setCaller(Caller.newBuilder().setUser(user));
    }

    private static OmQuery lookup(String user, String name) {
        OmQuery.Builder query = query(user);
        query.getLookupKeyBuilder().setVolume(V).setBucket(B).setKey(name).setHead(true);
        return query.build();
    }

    private static void assertDenied(CompletableFuture<?> call, String text) {
        assertThatThrownBy(call::join).hasMessageContaining(text);
    }
}
