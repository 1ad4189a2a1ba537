package io.ozone.integration.group;

import static io.ozone.integration.group.OtherGroup.LONGEST_WAIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.ozone.client.BucketChange;
import io.ozone.client.BucketInfo;
import io.ozone.client.BucketOptions;
import io.ozone.client.KeyOutputStream;
import io.ozone.client.OmGroups;
import io.ozone.client.OpenFilePage;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VersionPage;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Rpc;
import io.ozone.om.OmServer;
import io.ozone.om.state.Quotas;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.OmGroup;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OzoneManagerGrpc;
import io.ozone.wire.om.Versioning;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What users and administrators see of a root with two further groups. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
final class OmGroupsIT {
    private static final String V = "volume";
    private static final BucketOptions FLAT = BucketOptions.DEFAULT.withLayout(BucketLayout.OBJECT_STORE);
    private static final BucketOptions TREE = BucketOptions.DEFAULT.withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED);

    private EmbeddedCluster cluster;
    private OtherGroup second;
    private OtherGroup third;
    private OzoneClient client;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = EmbeddedCluster.at(directory)
                .ephemeralPorts()
                .withoutS3()
                .datanodes(1)
                .start();
        cluster.awaitWritable(LONGEST_WAIT);
        client = cluster.client();
        client.createVolume(V, VolumeOptions.DEFAULT);
        client.createBucket(V, "full", FLAT);
        IntStream.range(0, 100).forEach(key -> put(client.bucket(V, "full"), "key" + key, ""));
        second = new OtherGroup(cluster, "second");
        third = new OtherGroup(cluster, "third");
    }

    @AfterAll
    void stop() {
        client.close();
        second.close();
        third.close();
        cluster.close();
    }

    private OzoneBucket create(String name, BucketOptions options) {
        client.createBucket(V, name, options);
        move(name, OmGroups.ROOT);
        return client.bucket(V, name);
    }

    private void move(String bucket, String group) {
        OtherGroup.move(client, V, bucket, group);
    }

    private static void put(OzoneBucket bucket, String key, String content) {
        bucket.put(key, ByteString.copyFromUtf8(content), PutOptions.DEFAULT);
    }

    private static String get(OzoneBucket bucket, String key) throws IOException {
        try (InputStream in = bucket.get(key)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private static void assertFails(ErrorCode code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        OzoneException.class,
                        e -> assertThat(e.code()).as(e.getMessage()).isEqualTo(code));
    }

    @Test
    void eachWriteAppliesOnceAndInOrderWhileItsBucketVisitsAllGroups() throws Exception {
        OzoneBucket bucket = create("busy", FLAT);
        client.setBucket(V, "busy", BucketChange.NONE.withVersioning(Versioning.ENABLED));
        AtomicInteger written = new AtomicInteger();
        AtomicBoolean stops = new AtomicBoolean();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            while (!stops.get()) {
                String etag = Integer.toString(written.get());
                bucket.put("key", ByteString.copyFromUtf8(etag), PutOptions.DEFAULT.withEtag(etag));
                assertThat(bucket.head("key").etag()).isEqualTo(etag);
                written.incrementAndGet();
            }
        });

        for (String group : List.of("second", "third", OmGroups.ROOT, "third")) {
            int before = written.get();
            move("busy", group);
            await().atMost(LONGEST_WAIT).until(() -> written.get() > before + 20 || writer.isDone());
        }
        stops.set(true);
        writer.join();

        List<String> etags = new ArrayList<>();
        for (VersionPage page = bucket.listVersions("", "", "", "", 0);
                ;
                page = bucket.listVersions("", page.nextKey(), page.nextVersionId(), "", 0)) {
            page.versions().forEach(version -> etags.add(version.key().etag()));
            if (!page.truncated()) {
                break;
            }
        }
        assertThat(etags.reversed())
                .isEqualTo(IntStream.range(0, written.get())
                        .mapToObj(Integer::toString)
                        .toList());
    }

    /** A group gets buckets from its first report on. */
    @Test
    void aNewBucketLeavesARootWithMoreKeys() {
        AtomicInteger names = new AtomicInteger();
        await().atMost(LONGEST_WAIT).until(() -> {
            String name = "placed" + names.incrementAndGet();
            client.createBucket(V, name, FLAT);
            return !OtherGroup.awaitEnd(client, V, name).getRoute().getGroup().equals(OmGroups.ROOT);
        });
    }

    @Test
    void snapshotsAndOpenFilesMoveWithTheirBucket() throws IOException {
        OzoneBucket bucket = create("tree", TREE);
        put(bucket, "a/old", "before");
        bucket.snapshots().create("monday");
        put(bucket, "a/old", "after");
        try (KeyOutputStream log = bucket.files().create("a/b/log", PutOptions.DEFAULT, true, true)) {
            log.write("one ".getBytes(UTF_8));
            log.sync();

            move("tree", "second");

            List<String> open = new ArrayList<>();
            for (OpenFilePage page = client.listOpenFiles("/volume/tree/", "", 0);
                    ;
                    page = client.listOpenFiles("/volume/tree/", page.next(), 0)) {
                page.files().forEach(file -> open.add(file.path()));
                if (page.next().isEmpty()) {
                    break;
                }
            }
            assertThat(open).containsExactly("/volume/tree/a/b/log");
            bucket.files().rename("a", "c", false);
            log.write("two".getBytes(UTF_8));
        }

        assertThat(get(bucket, "c/b/log")).isEqualTo("one two");
        assertThat(get(bucket, "c/old")).isEqualTo("after");
        assertThat(get(bucket, ".snapshot/monday/a/old")).isEqualTo("before");
    }

    @Test
    void theRootListsCountsAndForgetsTheBucketsOfOtherGroups() {
        client.createVolume("counted", VolumeOptions.DEFAULT);
        client.createBucket("counted", "bucket", FLAT);
        OtherGroup.move(client, "counted", "bucket", "second");
        OzoneBucket bucket = client.bucket("counted", "bucket");
        put(bucket, "key", "content");
        client.setBucket("counted", "bucket", BucketChange.NONE.withOwner("ann"));

        assertThat(client.listBuckets("counted", "", "", 0).items())
                .extracting(BucketInfo::owner, BucketInfo::usedNamespace)
                .containsExactly(Tuple.tuple("ann", 1L));
        assertFails(ErrorCode.BUCKET_ALREADY_EXISTS, () -> client.createBucket("counted", "bucket", FLAT));
        assertFails(ErrorCode.BUCKET_NOT_EMPTY, () -> client.deleteBucket("counted", "bucket"));
        assertFails(ErrorCode.VOLUME_NOT_EMPTY, () -> client.deleteVolume("counted"));

        bucket.delete("key");
        client.deleteBucket("counted", "bucket");
        assertFails(ErrorCode.BUCKET_NOT_FOUND, () -> bucket.head("key"));
        client.createBucket("counted", "bucket", FLAT);
        put(bucket, "again", "content");
        OtherGroup.move(client, "counted", "bucket", "second");
        bucket.delete("again");
        client.deleteBucket("counted", "bucket");
        client.deleteVolume("counted");
    }

    @Test
    void aLinkLeadsToAnotherGroupAndStaysInTheRoot() throws IOException {
        put(create("linked", FLAT), "key", "content");
        move("linked", "third");
        client.linkBucket(V, "linked", V, "link");
        OzoneBucket link = client.bucket(V, "link");

        put(link, "other", "by the link");

        assertThat(get(link, "key")).isEqualTo("content");
        assertThat(get(client.bucket(V, "linked"), "other")).isEqualTo("by the link");
        assertFails(ErrorCode.INVALID_ARGUMENT, () -> client.omGroups().move(V, "link", "second", false));
        client.deleteBucket(V, "link");
        assertFails(ErrorCode.BUCKET_NOT_FOUND, () -> link.head("key"));
    }

    @Test
    void aNameThatWasALinkNeverLeadsToTheOldBucket() {
        OzoneBucket first = create("first", FLAT);
        move("first", "third");
        client.linkBucket(V, "first", V, "current");
        OzoneBucket current = client.bucket(V, "current");
        put(current, "early", "");

        try (OzoneClient other = cluster.client()) {
            other.deleteBucket(V, "current");
            other.createBucket(V, "current", FLAT);
        }
        put(current, "late", "");

        assertFails(ErrorCode.KEY_NOT_FOUND, () -> first.head("late"));
    }

    @Test
    void anOwnersQuotaCountsTheBucketsOfAllGroups() {
        OzoneBucket near = create("near", FLAT.withOwner("ben"));
        OzoneBucket far = create("far", FLAT.withOwner("ben"));
        move("far", "second");
        client.ownerQuotas().set("ben", null, 2L);
        put(near, "one", "");
        put(far, "two", "");

        await().atMost(LONGEST_WAIT)
                .until(() -> Stream.of(cluster.om(), second.om())
                        .allMatch(om -> Quotas.ofOwner(om.node().store().reader(), "ben")
                                .filter(quota -> quota.getUsedNamespace() == 2)
                                .isPresent()));

        assertFails(ErrorCode.QUOTA_EXCEEDED, () -> put(near, "three", ""));
        assertFails(ErrorCode.QUOTA_EXCEEDED, () -> put(far, "three", ""));
    }

    @Test
    void theSwitchForWritesHoldsInEachGroup() {
        OzoneBucket bucket = create("switched", FLAT);
        move("switched", "third");

        client.setReadOnly(true);
        try {
            assertFails(ErrorCode.READ_ONLY, () -> put(bucket, "key", ""));
        } finally {
            client.setReadOnly(false);
        }
        put(bucket, "key", "");
    }

    @Test
    void aStoppedGroupAffectsOnlyItsBucketsAndAMoveToItWaits() throws IOException {
        OzoneBucket staying = create("staying", FLAT);
        OzoneBucket waiting = create("waiting", FLAT);
        OzoneBucket cancelled = create("cancelled", FLAT);
        third.close();
        try {
            client.omGroups().move(V, "waiting", "third", false);
            client.omGroups().move(V, "cancelled", "third", false);
            move("staying", "second");
            client.omGroups().cancelMove(V, "cancelled");
            client.createBucket(V, "brief", FLAT);
            client.deleteBucket(V, "brief");
            Stream.of(staying, waiting, cancelled).forEach(bucket -> put(bucket, "key", "content"));
        } finally {
            third.start();
        }

        assertThat(OtherGroup.awaitEnd(client, V, "waiting").getRoute().getGroup())
                .isEqualTo("third");
        assertThat(OtherGroup.awaitEnd(client, V, "cancelled").getFailure()).contains("cancelled");
        for (OzoneBucket bucket : List.of(staying, waiting, cancelled)) {
            assertThat(get(bucket, "key")).isEqualTo("content");
        }
    }

    @Test
    void aClientWithoutRoutesIsToldToUpgradeUntilTheBucketReturns() {
        put(create("old", FLAT), "key", "");
        OmQuery.Builder lookup = OmQuery.newBuilder();
        lookup.getCallerBuilder().setUser("ann");
        lookup.getLookupKeyBuilder().setVolume(V).setBucket("old").setKey("key");
        try (Channels channels = new Channels()) {
            var root = OzoneManagerGrpc.newBlockingStub(channels.to(cluster.om().address()));
            assertThat(root.query(lookup.build()).hasKey()).isTrue();
            assertFails(ErrorCode.INVALID_STATE, () -> client.omGroups().move(V, "old", "second", false));
            client.omGroups().move(V, "old", "second", true);
            OtherGroup.awaitEnd(client, V, "old");

            assertThatThrownBy(() -> root.query(lookup.build()))
                    .satisfies(e -> assertThat(Rpc.fromStatus(e)).hasMessageContaining("Upgrade it"));

            move("old", OmGroups.ROOT);
            assertThat(root.query(lookup.build()).hasKey()).isTrue();
        }
    }

    @Test
    void whatWouldMixTwoNamespacesIsRefused() {
        for (String name : List.of("third", "fourth")) {
            for (OmServer om : List.of(cluster.om(), second.om())) {
                assertFails(ErrorCode.INVALID_STATE, () -> client.omGroups().add(name, List.of(om.address())));
            }
        }
        client.omGroups().add("second", List.of(second.om().address()));
        assertThat(client.omGroups().list()).extracting(OmGroup::getName).containsExactly("second", "third");
        try (OzoneClient misled = OzoneClient.connect(
                cluster.clientSettings(), List.of(second.om().address()), "ann")) {
            assertFails(ErrorCode.CONFIGURATION, () -> misled.createVolume("other", VolumeOptions.DEFAULT));
        }
    }
}
