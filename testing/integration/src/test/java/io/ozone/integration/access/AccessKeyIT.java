package io.ozone.integration.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.access.policy.Arns;
import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.acl.AclText;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.login.DelegationToken;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.time.Clock;
import io.ozone.harness.Invocation;
import io.ozone.s3.LoopbackProvider;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Providers;
import io.ozone.s3.iam.Roles;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.security.KeyLoginRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/** An access key signs in to a secure cluster natively. The user {@code boss} is an administrator and a proxy user. */
@Timeout(300)
final class AccessKeyIT {
    @TempDir
    static Path directory;

    private static EmbeddedCluster cluster;
    private static SecureEndpoints endpoints;
    private static OzoneClient administrator;

    @BeforeAll
    static void start() {
        cluster = SecureEndpoints.cluster(directory.resolve("cluster"))
                .set("ozone.administrators", "boss")
                .set("hadoop.proxyuser.boss.users", "*")
                .set("hadoop.proxyuser.boss.hosts", "*")
                .start();
        cluster.awaitWritable(Duration.ofSeconds(60));
        endpoints = SecureEndpoints.of(cluster);
        administrator = endpoints.administrator();
        administrator.createVolume("s3v", VolumeOptions.DEFAULT);
    }

    @AfterAll
    static void stop() {
        administrator.close();
        cluster.close();
    }

    /** A user who may write below {@code in/}, in a bucket with the user's name. */
    private static AwsBasicCredentials writer(String name) {
        administrator.createBucket("s3v", name, BucketOptions.DEFAULT.withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED));
        AwsBasicCredentials key = endpoints.createUser(name);
        Invocation.output(cluster.clientSettings(), "iam grant write " + name + "/in/ --user " + name);
        return key;
    }

    private static void put(OzoneClient client, String bucket, String key) {
        client.bucket("s3v", bucket).put(key, ByteString.copyFromUtf8("text"), PutOptions.DEFAULT);
    }

    private static void assertDenied(String text, ThrowingCallable call) {
        assertThatThrownBy(call)
                .hasMessageContaining(text)
                .isInstanceOfSatisfying(
                        OzoneException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.PERMISSION_DENIED));
    }

    @Test
    void theShellNeedsOnlyAnEndpointAndAKey() throws IOException {
        Settings settings = endpoints.settingsOf(writer("shell"));
        Path file = Files.writeString(directory.resolve("file"), "some text");

        Invocation.output(settings, "sh key put s3v/shell/in/file " + file);
        assertThat(Invocation.output(settings, "sh key cat s3v/shell/in/file")).isEqualTo("some text");
        assertThat(Invocation.output(settings, "sh key list s3v/shell/in/")).contains("in/file");
        assertThat(Invocation.of(settings, "sh key cat s3v/shell/out/file").err())
                .contains("shell is not allowed s3:GetObject on arn:aws:s3:::shell/out/file");
    }

    @Test
    void thePolicyOfAKeyLimitsItsCallsItsTokensAndItsSuccessor() throws IOException {
        AwsBasicCredentials key = writer("limited");
        Path policy = Files.writeString(
                directory.resolve("limit.json"),
                SecureEndpoints.policy(
                        List.of("{'Effect':'Allow','Action':'s3:*','Resource':'arn:aws:s3:::limited/in/a*'}")));
        Invocation.output(cluster.clientSettings(), "iam key policy " + key.accessKeyId() + " " + policy);

        try (OzoneClient client = endpoints.connect(key);
                OzoneClient task = OzoneClient.connect(Settings.defaults(), client.createToken("", ""))) {
            for (OzoneClient caller : List.of(client, task)) {
                put(caller, "limited", "in/a");
                assertDenied("s3:PutObject", () -> put(caller, "limited", "in/b"));
            }
        }
        String successor = Invocation.output(cluster.clientSettings(), "iam key rotate -e " + key.accessKeyId())
                .split("'", 3)[1];
        assertThat(Invocation.output(cluster.clientSettings(), "iam key policy " + successor))
                .contains("limited/in/a*");
    }

    @Test
    void theVariablesOfAwsChangeNoIdentityWithoutAnEndpoint() {
        AwsBasicCredentials key = writer("variables");
        Map<String, String> variables = new HashMap<>(
                Map.of("AWS_ACCESS_KEY_ID", key.accessKeyId(), "AWS_SECRET_ACCESS_KEY", key.secretAccessKey()));
        assertThat(ClientCredentials.of(cluster.clientSettings(), variables).login())
                .isEmpty();

        variables.put("OZONE_S3_ENDPOINT", endpoints.s3().toString());
        assertThat(ClientCredentials.of(cluster.clientSettings(), variables)
                        .login()
                        .orElseThrow()
                        .user())
                .isEqualTo("variables");
        Settings ofNode = cluster.clientSettings()
                .with("ozone.client.s3.endpoint", endpoints.s3().toString())
                .with("ozone.client.s3.access.key", key.accessKeyId())
                .with("ozone.client.s3.secret.key", key.secretAccessKey());
        assertThat(ClientCredentials.ofMember(ofNode).login()).isEmpty();

        variables.put("AWS_SECRET_ACCESS_KEY", "wrong");
        assertDenied("check the secret", () -> ClientCredentials.of(cluster.clientSettings(), variables));
    }

    @ParameterizedTest
    @ValueSource(strings = {"deleted", "inactive", "replaced"})
    void aKeyThatEndsEndsItsClientsAndTheirTokens(String how) {
        AwsBasicCredentials key = writer(how);
        try (OzoneClient client = endpoints.connect(key)) {
            DelegationToken token = client.createToken("", "yarn");
            try (OzoneClient task = OzoneClient.connect(Settings.defaults(), token)) {
                put(task, how, "in/file");
                assertDenied("s3:PutObject", () -> put(task, how, "out/file"));
                assertThat(task.renewToken(token)).isPositive();

                endpoints.iam().change(rows -> {
                    switch (how) {
                        case "deleted" -> AccessKeys.delete(rows, how, key.accessKeyId());
                        case "inactive" ->
                            AccessKeys.update(rows, how, key.accessKeyId(), row -> row.setInactive(true));
                        default -> AccessKeys.replaceSecret(rows, how, key.accessKeyId(), "another-secret");
                    }
                });

                assertDenied(
                        "The sign-in has ended", () -> client.bucket("s3v", how).head("in/file"));
                assertDenied("The sign-in has ended", () -> put(task, how, "in/file"));
                assertDenied("The sign-in has ended", () -> task.renewToken(token));
                assertDenied("The sign-in has ended", () -> client.createToken("", ""));
            }
        }
    }

    @Test
    void aKeyWithAnAdministratorsNameIsNoAdministratorAndNoProxyUser() {
        AwsBasicCredentials key = endpoints.createUser("boss");
        Invocation.output(cluster.clientSettings(), "iam policy attach AdministratorAccess --user boss");
        administrator.createVolume("private", VolumeOptions.DEFAULT.withOwner("boss"));
        administrator.createBucket("private", "data", BucketOptions.DEFAULT.withOwner("boss"));
        DelegationToken ofAdministrator = administrator.createToken("boss", "boss");

        try (OzoneClient client = endpoints.connect(key);
                OzoneClient task = OzoneClient.connect(Settings.defaults(), client.createToken("", ""))) {
            for (OzoneClient boss : List.of(client, task)) {
                assertDenied("An access key", () -> boss.createVolume("more", VolumeOptions.DEFAULT));
                assertDenied("An access key", () -> boss.setReadOnly(true));
                assertDenied("", () -> boss.setS3Secret("boss", "known", ""));
                assertDenied("An access key", () -> boss.identities().principal("user/boss"));
                assertDenied(
                        "reaches only the buckets of S3",
                        () -> boss.bucket("private", "data").list("", "", "", 0));
                assertDenied("An access key", () -> boss.linkBucket("private", "data", "s3v", "stolen"));
                assertDenied("may not act for users", () -> boss.as("alice").volume("s3v"));
                assertDenied("An access key", () -> boss.asGateway().encryptionKey("sts"));
                assertDenied("S3 gateways", () -> boss.access().logIn(KeyLoginRequest.getDefaultInstance()));
                assertDenied("", () -> boss.createToken("alice", ""));
                assertDenied("may not renew", () -> boss.renewToken(ofAdministrator));
                assertDenied("may not cancel", () -> boss.cancelToken(ofAdministrator));
                assertDenied("is for users", () -> boss.listTokens(""));
            }
            assertDenied("can't be used to get another", () -> task.createToken("", ""));
        }
        Settings withKey = Settings.of(Stream.of(cluster.clientSettings(), endpoints.settingsOf(key))
                .flatMap(settings -> settings.given().entrySet().stream())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
        assertThat(Invocation.of(withKey, "admin datanode list").err()).contains("An access key works only at OM");
    }

    @Test
    void aWebIdentitySignsInUntilItsRoleIsDeleted() throws Exception {
        administrator.createBucket("s3v", "homes", BucketOptions.DEFAULT);
        try (LoopbackProvider provider = new LoopbackProvider()) {
            endpoints.iam().change(rows -> {
                Providers.create(rows, provider.issuer, List.of(LoopbackProvider.CLIENT));
                Roles.create(
                        rows,
                        "pod",
                        SecureEndpoints.policy(List.of(
                                "{'Effect':'Allow','Action':'sts:AssumeRoleWithWebIdentity','Principal':{'Federated':'"
                                        + Arns.provider(provider.name) + "'}}")));
            });
            endpoints.setPolicy(
                    Kind.ROLE,
                    "pod",
                    List.of("{'Effect':'Allow','Action':'s3:*','Resource':'arn:aws:s3:::homes/${" + provider.name
                            + ":sub}/*'}"));
            Path token = Files.writeString(
                    directory.resolve("token"), LoopbackProvider.sign(provider.claims(Clock.SYSTEM)) + "\n");
            Map<String, String> variables = new HashMap<>(Map.of(
                    "OZONE_S3_ENDPOINT", endpoints.s3().toString(),
                    "AWS_WEB_IDENTITY_TOKEN_FILE", token.toString(),
                    "AWS_ROLE_ARN", Arns.withAccount(Arns.role("pod"))));
            assertThatThrownBy(() -> ClientCredentials.of(Settings.defaults(), variables))
                    .hasMessageContaining("AWS_CA_BUNDLE");

            variables.put(
                    "AWS_CA_BUNDLE",
                    Files.write(directory.resolve("root.crt"), endpoints.root().getEncoded())
                            .toString());
            try (OzoneClient pod =
                    OzoneClient.connect(Settings.defaults(), ClientCredentials.of(Settings.defaults(), variables))) {
                put(pod, "homes", "u-1/file");
                assertDenied("s3:PutObject", () -> put(pod, "homes", "u-2/file"));

                endpoints.iam().change(rows -> Grants.deleteInline(rows, Kind.ROLE, "pod", "test"));
                endpoints.iam().change(rows -> Roles.delete(rows, "pod"));
                assertDenied("was deleted", () -> put(pod, "homes", "u-1/file"));
            }
        }
    }

    @Test
    void aKeyBypassesNeitherEncryptionNorTheConditionsOfAPolicy() {
        AwsBasicCredentials key = writer("guarded");
        endpoints.setPolicy(
                Kind.USER,
                "guarded",
                List.of(
                        "{'Effect':'Allow','Action':'s3:PutEncryptionConfiguration','Resource':'*'}",
                        "{'Effect':'Deny','Action':'s3:*','Resource':'arn:aws:s3:::guarded/in/far','Condition':{'IpAddress':{'aws:SourceIp':'127.0.0.0/8'}}}",
                        "{'Effect':'Deny','Action':'s3:*','Resource':'arn:aws:s3:::guarded/in/rest','Condition':{'StringEquals':{'s3:authType':'OZONE-RPC'}}}"));
        try (OzoneClient client = endpoints.connect(key);
                S3Client s3 = endpoints.s3Client(key)) {
            assertDenied("s3:PutObject", () -> put(client, "guarded", "in/far"));
            assertDenied("s3:PutObject", () -> put(client, "guarded", "in/rest"));
            assertDenied(
                    "Only S3 gateways set",
                    () -> client.bucket("s3v", "guarded")
                            .put(
                                    "in/public",
                                    ByteString.EMPTY,
                                    PutOptions.DEFAULT.withMetadata(Map.of("ozone-acl", "READ all"))));

            s3.putBucketEncryption(r -> r.bucket("guarded")
                    .serverSideEncryptionConfiguration(c -> c.rules(rule -> rule.applyServerSideEncryptionByDefault(
                            d -> d.sseAlgorithm(ServerSideEncryption.AES256)))));
            assertDenied("Only S3 gateways encrypt", () -> put(client, "guarded", "in/plain"));
        }
    }

    @Test
    void theNativeRightToCreateReplacesNothingThroughS3() {
        AwsBasicCredentials key = writer("dropbox");
        administrator.bucketAcl("s3v", "dropbox").add(AclText.parseAll("user:dropbox:c"));
        try (S3Client s3 = endpoints.s3Client(key)) {
            s3.putObject(r -> r.bucket("dropbox").key("new"), RequestBody.fromString("text"));
            assertThatThrownBy(() -> s3.putObject(r -> r.bucket("dropbox").key("new"), RequestBody.empty()))
                    .isInstanceOf(S3Exception.class);
            assertThatThrownBy(() ->
                            s3.putObject(r -> r.bucket("dropbox").key("open").acl("public-read"), RequestBody.empty()))
                    .hasMessageContaining("s3:PutObjectAcl");
        }
    }

    @Test
    void unifyListsTheChangesAndNeedsTheirDigest() {
        Settings settings = cluster.clientSettings();
        Invocation.output(settings, "iam unify --new-buckets --undo");
        AwsCredentials key = writer("legacy");
        Invocation.output(settings, "iam unify --new-buckets");
        put(administrator, "legacy", "file");
        administrator.keyAcl("s3v", "legacy", "file").add(AclText.parseAll("user:legacy:r"));

        try (OzoneClient client = endpoints.connect(key)) {
            String plan = Invocation.output(settings, "iam unify legacy");
            assertThat(plan)
                    .contains(
                            "user legacy (S3 or access key) gains at 'file'",
                            "by the ACL entry user:legacy:r",
                            "user legacy (Kerberos or token) gains at 'in/*'");
            String confirmed =
                    plan.substring(plan.indexOf("iam unify legacy --confirm")).strip();
            assertDenied("s3:GetObject", () -> client.bucket("s3v", "legacy").head("file"));

            administrator.bucketAcl("s3v", "legacy").add(AclText.parseAll("world::l"));
            assertThat(Invocation.of(settings, confirmed).err()).contains("does not have the digest");
            administrator.bucketAcl("s3v", "legacy").remove(AclText.parseAll("world::l"));
            Invocation.output(settings, confirmed);
            client.bucket("s3v", "legacy").head("file");

            String back = Invocation.output(settings, "iam unify legacy --undo");
            assertThat(back).contains("user legacy (S3 or access key) loses at 'file'");
            Invocation.output(
                    settings,
                    back.substring(back.indexOf("iam unify legacy --undo --confirm"))
                            .strip());
            assertDenied("s3:GetObject", () -> client.bucket("s3v", "legacy").head("file"));
        }
    }
}
