package io.ozone.integration.group;

import static io.ozone.integration.group.OtherGroup.LONGEST_WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.ozone.client.BucketOptions;
import io.ozone.client.OmGroups;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.acl.AclText;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.Settings;
import io.ozone.harness.Invocation;
import io.ozone.harness.cluster.ReconClient;
import io.ozone.om.OmServer;
import io.ozone.om.home.Homes;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.GroupRowsRequest;
import io.ozone.wire.om.OmGroupsGrpc;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OzoneManagerGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** No group judges or answers by rows that another group has now. */
@Timeout(300)
final class GroupGuardsIT {
    private static final String V = "volume";
    private static final String B = "bucket";

    @TempDir
    Path directory;

    private EmbeddedCluster cluster;
    private OtherGroup second;
    private OzoneClient client;

    private void start(UnaryOperator<EmbeddedCluster.Builder> more) {
        cluster = more.apply(EmbeddedCluster.at(directory)
                        .ephemeralPorts()
                        .withoutS3()
                        .datanodes(1))
                .start();
        cluster.awaitWritable(LONGEST_WAIT);
        client = cluster.client();
        client.createVolume(V, VolumeOptions.DEFAULT);
        client.createBucket(V, B, BucketOptions.DEFAULT);
        second = new OtherGroup(cluster, "second");
        OtherGroup.move(client, V, B, "second");
    }

    @AfterEach
    void stop() {
        client.close();
        second.close();
        cluster.close();
    }

    @Test
    void theRootJudgesALinkByThePolicyOfItsBucketInAnotherGroup() {
        start(builder -> builder.set("ozone.acl.enabled", "true"));
        client.createVolume("s3v", VolumeOptions.DEFAULT);
        client.volumeAcl("s3v").add(AclText.parseAll("world::a"));
        client.volumeAcl(V).add(AclText.parseAll("world::r"));
        client.bucketAcl(V, B).add(AclText.parseAll("world::a"));
        client.access().setUnified(V, B, true);
        client.putBucketConfiguration(
                V,
                B,
                BucketConfiguration.newBuilder()
                        .setKind(BucketConfigurationKind.POLICY)
                        .setDocument(ByteString.copyFromUtf8("""
                                {"Version": "2012-10-17", "Statement": [{"Effect": "Deny", "Principal": {"AWS": "ann"},
                                  "Action": "ozone:PutNativeAcl", "Resource": "arn:aws:s3:::bucket"}]}"""))
                        .build());

        assertThat(links("ann")).isFalse();
        assertThat(links("cid")).isTrue();
        client.bucketAcl(V, B).remove(AclText.parseAll("world::a"));
        assertThat(links("dan")).isFalse();
    }

    private boolean links(String user) {
        try (OzoneClient own = OzoneClient.connect(
                cluster.clientSettings(), List.of(cluster.om().address()), user)) {
            own.linkBucket(V, B, "s3v", "link-of-" + user);
            return true;
        } catch (OzoneException e) {
            assertThat(e).hasMessageContaining("needs 'write_acl'");
            return false;
        }
    }

    @Test
    void anOldCopyOfAGroupAnswersNobodyAndCannotTakeOver() throws IOException {
        start(UnaryOperator.identity());
        client.bucket(V, B).put("key", ByteString.EMPTY, PutOptions.DEFAULT);
        OmQuery.Builder lookup =
                OmQuery.newBuilder().setRoute(client.omGroups().find(V, B).getRoute());
        lookup.getCallerBuilder().setUser(System.getProperty("user.name"));
        lookup.getLookupKeyBuilder().setVolume(V).setBucket(B).setKey("key");
        GroupRowsRequest.Builder rows = GroupRowsRequest.newBuilder();
        rows.getToBuilder()
                .setClusterId(cluster.scm().clusterId())
                .setFamily(Homes.stateOf(cluster.om().node().store().reader()).getFamily())
                .setGroup("second");
        Path state = directory.resolve("second");
        second.close();
        copy(state, directory.resolve("copy"));
        second.start();
        OtherGroup.move(client, V, B, OmGroups.ROOT);
        second.close();
        Files.move(state, directory.resolve("original"));
        Files.move(directory.resolve("copy"), state);

        assertThatThrownBy(() -> OmServer.takeOver(second.settings())).hasMessageContaining("one of several OM groups");
        second.start();

        await().atMost(LONGEST_WAIT).until(() -> second.om().node().isRefused());
        try (Channels channels = new Channels()) {
            var channel = channels.to(second.om().address());
            assertThatThrownBy(() -> OzoneManagerGrpc.newBlockingStub(channel).query(lookup.build()))
                    .hasMessageContaining("newer state");
            assertThatThrownBy(() -> OmGroupsGrpc.newBlockingStub(channel).readGroupRows(rows.build()))
                    .hasMessageContaining("newer state");
        }
    }

    @Test
    void theToolsSeeAllGroups() {
        start(EmbeddedCluster.Builder::withRecon);
        client.bucket(V, B).put("a/key", ByteString.copyFromUtf8("content"), PutOptions.DEFAULT);
        Settings settings = cluster.clientSettings();
        ReconClient recon = new ReconClient(cluster.address("recon.http"));

        for (String group : List.of("root", "second")) {
            assertThat(Invocation.output(settings, "admin bucket move volume/bucket " + group))
                    .contains("is in group " + group);
            await().atMost(LONGEST_WAIT).untilAsserted(() -> {
                assertThat(recon.get("/containers/1/keys").toString()).contains("a/key");
                assertThat(recon.get("/namespace/usage?path=/").get("size").asLong())
                        .isEqualTo(7);
                assertThat(recon.get("/namespace/usage?path=/volume/bucket/a")
                                .get("size")
                                .asLong())
                        .isEqualTo(7);
                assertThat(recon.get("/groups").toString()).contains("'second' OM");
            });
        }
        assertThat(Invocation.output(settings, "admin om group list"))
                .containsPattern("second +1 +\\d+ .*" + second.om().address());
        assertThat(Invocation.output(settings, "admin upgrade status"))
                .contains(second.om().address());
        assertThat(Invocation.output(settings, "admin rewrite pause")).contains("In OM group second");
        assertThat(Invocation.of(settings, "status").out()).contains("'second' OM leader");
        assertThat(Invocation.of(settings, "admin bucket where volume/other").err())
                .contains("There is no bucket");

        second.close();
        Invocation status = Invocation.of(settings, "status");
        assertThat(status.out()).contains("No 'second' OM leads");
        assertThat(status.exitCode()).isEqualTo(2);
        assertThat(Invocation.output(settings, "admin bucket where volume/bucket"))
                .contains("is in group second");
        await().atMost(LONGEST_WAIT)
                .untilAsserted(
                        () -> assertThat(recon.send("/api/v1/containers/1/keys").body())
                                .contains("In OM group second"));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
