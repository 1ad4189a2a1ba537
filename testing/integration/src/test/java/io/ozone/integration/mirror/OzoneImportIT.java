package io.ozone.integration.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ozone.client.OzoneBucket;
import io.ozone.client.PartInfo;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.tls.Role;
import io.ozone.harness.Invocation;
import io.ozone.integration.security.SecureS3;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.ChangeMirrorCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.MirrorRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/** The cluster imports its own buckets through S3. */
final class OzoneImportIT extends ImportContract {
    @Override
    String startSource(Path directory) throws Exception {
        source = SecureS3.client(cluster, USER, SECRET);
        String chain =
                Files.readString(ClientCredentials.file(cluster.directory().resolve("s3g"), Role.S3_GATEWAY));
        String end = "-----END CERTIFICATE-----";
        String root = chain.substring(
                chain.lastIndexOf("-----BEGIN CERTIFICATE-----"), chain.lastIndexOf(end) + end.length());
        return cluster.s3Endpoint() + " --ca-file " + Files.writeString(directory.resolve("root.pem"), root);
    }

    @Test
    void anEncryptedObjectContinuesInItsUpload() {
        source.createBucket(request -> request.bucket("slow"));
        source.putBucketEncryption(request -> request.bucket("slow")
                .serverSideEncryptionConfiguration(all -> all.rules(rule ->
                        rule.applyServerSideEncryptionByDefault(to -> to.sseAlgorithm(ServerSideEncryption.AES256)))));
        putInParts("slow", "key", PART_BYTES, 5 * PART_BYTES);
        mirror("create old/slow --name slow-new --owner admin --bandwidth 1MB");
        OzoneBucket copy = client.bucket("s3v", "slow-new");
        await().atMost(LONGEST_WAIT)
                .pollInSameThread()
                .until(() -> !partsIn(copy).isEmpty());
        mirror("pause slow-new");
        String upload = copy.listUploads("", "", "", "", 0).uploads().getFirst().uploadId();

        mirror("resume slow-new --bandwidth 0");
        mirror("promote slow-new");

        assertThat(cluster.om().node().store().reader().get(OmTables.KEYS, Rows.key("s3v", "slow-new", "key")))
                .map(Key::getUploadId)
                .contains(upload);
        assertEqual("slow", "slow-new");
        assertThat(copy.head("key").isEncrypted()).isTrue();
    }

    private static List<PartInfo> partsIn(OzoneBucket bucket) {
        return bucket.listUploads("", "", "", "", 0).uploads().stream()
                .flatMap(upload -> bucket.listParts(upload.key(), upload.uploadId(), 0, 0).parts().stream())
                .toList();
    }

    private void putWithCustomerKey(String content) {
        source.putObject(
                request -> request.bucket("losses")
                        .key("customer")
                        .sseCustomerAlgorithm("AES256")
                        .sseCustomerKey(Base64.getEncoder().encodeToString(new byte[32]))
                        .sseCustomerKeyMD5("cLyPS3KoaSFGi/joRB3OUQ=="),
                RequestBody.fromString(content));
    }

    private static String proposedPromotion(Invocation status) {
        return status.out()
                .substring(status.out().indexOf("promote losses-new"))
                .strip();
    }

    @Test
    void whatCannotBeCopiedIsNamedAndBlocksThePromotionUntilItIsAccepted() {
        source.createBucket(request -> request.bucket("losses"));
        put("losses", "readable", 1);
        putWithCustomerKey("secret");
        source.putBucketPolicy(request -> request.bucket("losses").policy(policy("losses", "source")));

        Invocation created = tryMirror("create old/losses --name losses-new --owner admin --wait");
        target.putBucketPolicy(request -> request.bucket("losses-new").policy(policy("losses-new", "own")));
        Invocation promoted = tryMirror("promote losses-new");

        assertThat(List.of(created, promoted)).allSatisfy(done -> {
            assertThat(done.exitCode()).isOne();
            assertThat(done.out()).contains("customer: The source refuses it", "policy: it is about");
        });
        putWithCustomerKey("written after the losses were shown");
        Invocation outdated = tryMirror(proposedPromotion(created));
        assertThat(outdated.exitCode()).isOne();
        mirror(proposedPromotion(outdated));
        assertThat(BucketContent.of(target, "losses-new"))
                .singleElement()
                .asString()
                .contains("readable");
        assertThat(target.getBucketPolicy(request -> request.bucket("losses-new"))
                        .policy())
                .isEqualTo(policy("losses-new", "own"));
    }

    private static String policy(String bucket, String id) {
        return """
                {"Version": "2012-10-17", "Statement": [{"Sid": "%s", "Effect": "Allow", "Action": "s3:GetObject",
                  "Principal": {"AWS": "admin"}, "Resource": "arn:aws:s3:::%s/*"}]}""".formatted(id, bucket);
    }

    @Test
    void anOlderVersionThatBecomesReadableGetsItsPlaceInTheLastPass() {
        source.createBucket(request -> request.bucket("late"));
        source.putBucketVersioning(
                request -> request.bucket("late").versioningConfiguration(to -> to.status("Enabled")));
        String older = put("late", "key", 1);
        put("late", "key", 2);
        source.putBucketPolicy(request -> request.bucket("late").policy("""
                {"Version": "2012-10-17", "Statement": [{"Effect": "Deny", "Action": "s3:GetObjectVersion",
                  "Principal": "*", "Resource": "arn:aws:s3:::late/*",
                  "Condition": {"StringEquals": {"s3:versionid": "%s"}}}]}""".formatted(older)));
        assertThat(tryMirror("create old/late --name late-new --owner admin --wait")
                        .out())
                .contains(older + "): The source answers 403");
        assertThat(BucketContent.of(target, "late-new")).hasSize(1);

        source.deleteBucketPolicy(request -> request.bucket("late"));
        mirror("promote late-new");

        assertEqual("late", "late-new");
    }

    @Test
    void aSecureClusterReadsThroughToAnEncryptedObject() {
        source.createBucket(request -> request.bucket("through"));
        String copy = follow("through");
        mirror("pause " + copy);
        source.putObject(
                request -> request.bucket("through").key("key").serverSideEncryption(ServerSideEncryption.AES256),
                RequestBody.fromString("text"));
        client.mirrors("s3v")
                .change(
                        copy,
                        ChangeMirrorCommand.newBuilder()
                                .setRequest(MirrorRequest.newBuilder().setKind(MirrorPass.Kind.LAST))
                                .setReadThrough(true));

        assertEqual("through", copy);
        mirror("resume " + copy);
        await().atMost(LONGEST_WAIT)
                .until(() -> client.mirrors("s3v").find(copy).isEmpty());
        assertThat(client.bucket("s3v", copy).head("key").isEncrypted()).isTrue();
    }

    @Test
    void onlyGatewaysGetTheSecretOfARemote() {
        assertThat(mirror("remote list --json")).contains("old").doesNotContain(SECRET);
        assertThatThrownBy(() -> client.mirrors("s3v").remote("old")).hasMessageContaining("for S3 gateways only");
    }
}
