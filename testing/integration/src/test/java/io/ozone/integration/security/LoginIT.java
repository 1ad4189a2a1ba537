package io.ozone.integration.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.ozone.cli.Terminal;
import io.ozone.cli.main.OzoneCommand;
import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.RequestOrigin;
import io.ozone.client.TokenInfo;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.batch.CallBatches;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.login.DelegationToken;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.OmEndpoints;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.Logins;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Credentials;
import io.ozone.harness.Content;
import io.ozone.harness.Invocation;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Users;
import io.ozone.wire.BatchedCall;
import io.ozone.wire.CallBatch;
import io.ozone.wire.Caller;
import io.ozone.wire.om.CreateVolumeCommand;
import io.ozone.wire.om.GetReadOnlyQuery;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OzoneManagerGrpc;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Users of a secure cluster sign in with delegation tokens. */
@Timeout(300)
final class LoginIT {
    @TempDir
    static Path directory;

    private static EmbeddedCluster cluster;

    @BeforeAll
    static void start() {
        cluster = EmbeddedCluster.at(directory.resolve("cluster"))
                .ephemeralPorts()
                .set("ozone.cli.request.timeout", "2m")
                .datanodes(1)
                .withoutS3()
                .set("ozone.security.enabled", "true")
                .set("ozone.acl.enabled", "false")
                .start();
        cluster.awaitWritable(Duration.ofSeconds(60));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static DelegationToken token(String user, String renewer) {
        try (OzoneClient administrator = cluster.client()) {
            return administrator.createToken(user, renewer);
        }
    }

    /** The token carries all that a client or renewer needs. */
    @Test
    void theHolderOfATokenNeedsNoSettings() throws Exception {
        DelegationToken token = token("alice", "");
        Path file = Files.writeString(directory.resolve("alice.token"), token.text() + "\n");
        Settings settings = Settings.of(Map.of("ozone.security.token.file", file.toString()));
        byte[] data = Content.of(1, 100_000);

        try (OzoneClient alice = OzoneClient.connect(settings)) {
            assertThat(alice.createVolume("alice1", VolumeOptions.DEFAULT).owner())
                    .isEqualTo("alice");
            alice.createBucket("alice1", "b1", BucketOptions.DEFAULT);
            alice.bucket("alice1", "b1").put("k", ByteBuffer.wrap(data), PutOptions.DEFAULT);
            try (InputStream in = alice.bucket("alice1", "b1").get("k")) {
                assertThat(in.readAllBytes()).isEqualTo(data);
            }
            assertThat(alice.renewToken(token)).isLessThanOrEqualTo(token.maxMillis());
            assertThat(alice.user()).isEqualTo("alice");
        }
    }

    @Test
    void eachCallOfABatchIsMadeAsTheHolderOfTheToken() throws Exception {
        DelegationToken token = token("mona", "");
        CallBatch batch = CallBatches.encode(Stream.of("mona", "other")
                .map(user -> OmCommand.newBuilder()
                        .setCaller(Caller.newBuilder().setUser(user))
                        .setCreateVolume(CreateVolumeCommand.newBuilder().setVolume(user + "1")))
                .map(command -> BatchedCall.newBuilder()
                        .setRequest(command.build().toByteString())
                        .build())
                .toList());
        try (Channels channels = new Channels(Logins.with(token, List.of()));
                Channels anonymous =
                        new Channels(new Credentials(channels.credentials().trust()));
                OzoneClient administrator = cluster.client()) {
            String om = token.omAddresses().get(0);
            assertThatThrownBy(
                            OzoneManagerGrpc.newBlockingStub(anonymous.to(om)).submitBatch(batch)::next)
                    .hasMessageContaining("PERMISSION_DENIED");

            Map<Integer, String> errors = new HashMap<>();
            OzoneManagerGrpc.newBlockingStub(channels.to(om))
                    .submitBatch(batch)
                    .forEachRemaining(some -> some.getRepliesList()
                            .forEach(reply ->
                                    errors.put(reply.getCall(), reply.getError().getCode())));

            assertThat(errors).isEqualTo(Map.of(0, "", 1, "PERMISSION_DENIED"));
            assertThat(administrator.volume("mona1").owner()).isEqualTo("mona");
        }
    }

    @Test
    void theTokensOfADeletedUserStayCancelledForALaterUserOfThatName() {
        DelegationToken other = token("nora2", "nora");
        try (OzoneClient administrator = cluster.client();
                OzoneClient nora = OzoneClient.connect(Settings.defaults(), token("nora", ""))) {
            Iam iam = new Iam(administrator.identities(), Clock.SYSTEM);
            iam.change(rows -> Users.create(rows, "nora"));
            nora.createVolume("nora1", VolumeOptions.DEFAULT);

            iam.change(rows -> Users.delete(rows, "nora"));
            iam.change(rows -> Users.create(rows, "nora"));

            assertRefused(() -> nora.volume("nora1"), "was cancelled");
            assertThat(administrator.renewToken(other)).isPositive();
        }
    }

    @Test
    void revokingASecretNamesTheTokensThatRemain() {
        try (OzoneClient administrator = cluster.client()) {
            administrator.setS3Secret("olga", "secret", "");
            administrator.createToken("olga", "");
        }
        assertThat(Invocation.of(cluster.clientSettings(), "s3 revokesecret --user olga")
                        .err())
                .contains("ozone sh token cancel --user olga");
    }

    @Test
    void aCancelledTokenIsRefusedAtOnce() {
        DelegationToken token = token("bob", "");
        try (OzoneClient bob = OzoneClient.connect(Settings.defaults(), token)) {
            bob.createVolume("bob1", VolumeOptions.DEFAULT);
            bob.cancelToken(token);

            assertRefused(() -> bob.volume("bob1"), "was cancelled");
        }
        try (OzoneClient late = OzoneClient.connect(Settings.defaults(), token)) {
            assertRefused(() -> late.volume("bob1"), "was cancelled");
        }
    }

    @Test
    void aCallThatIsHeldOpenUntilItsTokenIsCancelledDoesNotRun() {
        DelegationToken token = token("lena", "");
        try (Channels channels = new Channels(Logins.with(token, OmEndpoints.named(Settings.defaults())));
                OzoneClient administrator = cluster.client()) {
            Channel om = channels.to(token.omAddresses().get(0));
            OmQuery query = OmQuery.newBuilder()
                    .setGetReadOnly(GetReadOnlyQuery.getDefaultInstance())
                    .build();
            OzoneManagerGrpc.newBlockingStub(om).query(query);
            // As a stream, the request is sent before the call is closed.
            ClientCall<OmQuery, OmAnswer> held = om.newCall(
                    OzoneManagerGrpc.getQueryMethod().toBuilder()
                            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                            .build(),
                    CallOptions.DEFAULT);
            CompletableFuture<Status> end = new CompletableFuture<>();
            held.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            end.complete(status);
                        }
                    },
                    new Metadata());
            held.request(2);
            held.sendMessage(query);
            OzoneManagerGrpc.newBlockingStub(om).query(query);

            administrator.cancelToken(token);
            held.halfClose();

            assertThat(end.join().getDescription()).contains("was cancelled");
        }
    }

    /** Tokens never keep an OM from starting, and stay valid. */
    @Test
    void aTokenIsValidAfterARestartOfOm() {
        DelegationToken token = token("grace", "");
        cluster.killOm();
        cluster.startOm();
        try (OzoneClient grace = OzoneClient.connect(Settings.defaults(), token)) {
            assertThat(grace.createVolume("grace1", VolumeOptions.DEFAULT).owner())
                    .isEqualTo("grace");
        }
    }

    @Test
    void aTokenGetsNoOtherToken() {
        try (OzoneClient carol = OzoneClient.connect(Settings.defaults(), token("carol", ""))) {
            assertRefused(() -> carol.createToken("", ""), "can't be used to get another one");
        }
    }

    @Test
    void aTokenSetsAnS3SecretOnlyWhenItWasMadeForThat() {
        try (OzoneClient heidi = OzoneClient.connect(Settings.defaults(), token("heidi", ""))) {
            assertRefused(() -> heidi.setS3Secret("heidi", "outlives-the-token", "heidi"), "--allow-s3-secrets");
        }
        Path file = directory.resolve("heidi.token");
        ozone("sh token get --user heidi --allow-s3-secrets -t " + file, cluster.clientSettings());
        try (OzoneClient heidi = OzoneClient.connect(Settings.defaults(), DelegationToken.read(file))) {
            heidi.setS3Secret("heidi", "outlives-the-token", "heidi");
        }
    }

    @Test
    void anAdministratorListsAndCancelsTheTokensOfAUserWithoutTheirFiles() {
        List<DelegationToken> ivans = List.of(token("ivan", ""), token("ivan", "yarn"));
        DelegationToken judys = token("judy", "");
        assertThat(ozone("sh token list --user ivan", cluster.clientSettings()))
                .contains(ivans.get(0).id(), ivans.get(1).id())
                .doesNotContain(judys.id());
        try (OzoneClient judy = OzoneClient.connect(Settings.defaults(), judys);
                OzoneClient ivan = OzoneClient.connect(Settings.defaults(), ivans.get(1))) {
            assertThat(judy.listTokens("")).extracting(TokenInfo::id).containsExactly(judys.id());
            assertRefused(() -> judy.cancelTokens(List.of(ivans.get(0).id())), "may not cancel");
            assertThat(ivan.listTokens("ivan")).hasSize(2);

            assertThat(ozone("sh token cancel --user ivan", cluster.clientSettings()))
                    .contains("2 tokens are cancelled");

            assertRefused(() -> ivan.volume("any"), "was cancelled");
            assertThat(judy.listTokens("")).hasSize(1);
        }
        assertThat(ozone("sh token cancel --user ivan", cluster.clientSettings()))
                .contains("has no valid token");
        assertThat(ozone("sh token cancel --id " + judys.id(), cluster.clientSettings()))
                .contains("is cancelled");
    }

    @Test
    void onlyAGatewayNamesTheAddressOfItsCaller() {
        try (OzoneClient karl = OzoneClient.connect(Settings.defaults(), token("karl", ""))) {
            OzoneClient posing = karl.asGateway().madeFor(new RequestOrigin("192.0.2.1", "id", "PutObject"));
            assertRefused(() -> posing.createVolume("karl1", VolumeOptions.DEFAULT), "is no S3 gateway");
        }
    }

    @Test
    void usersActForThemselvesOnly() {
        try (OzoneClient dave = OzoneClient.connect(Settings.defaults(), token("dave", ""))) {
            assertRefused(() -> dave.as("root").createVolume("dave1", VolumeOptions.DEFAULT), "root");
        }
    }

    @Test
    void onlyTheRenewerRenews() {
        DelegationToken token = token("erin", "yarn");
        try (OzoneClient erin = OzoneClient.connect(Settings.defaults(), token);
                OzoneClient yarn = OzoneClient.connect(Settings.defaults(), token("yarn", ""))) {
            assertRefused(() -> erin.renewToken(token), "'yarn' may");
            assertThat(yarn.renewToken(token)).isPositive();
        }
    }

    @Test
    void theCommandLineGetsRenewsAndCancelsTokens() throws Exception {
        Path file = directory.resolve("frank.token");
        assertThat(ozone("sh token get --user frank -t " + file, cluster.clientSettings()))
                .contains("The token of frank is in " + file);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(ozone("sh token print --json -t " + file, Settings.defaults()))
                .contains("\"user\" : \"frank\"", "\"renewer\" : \"frank\"")
                .doesNotContain(Files.readString(file).strip());

        Settings frank = Settings.of(Map.of("ozone.security.token.file", file.toString()));
        assertThat(ozone("sh volume create frank1", frank)).contains("created");
        assertThat(ozone("sh volume info frank1", frank)).containsPattern("owner +: frank");
        assertThat(ozone("sh token renew -t " + file, Settings.defaults())).contains("valid until");
        assertThat(ozone("sh token cancel", frank)).contains("cancelled");
        assertThat(ozone("sh volume info frank1", frank)).contains("PERMISSION_DENIED", "was cancelled");
    }

    /** What a command prints. */
    private static String ozone(String line, Settings settings) {
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        settings.given().forEach((name, value) -> words.addAll(List.of("-D", name + "=" + value)));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        OzoneCommand.run(
                new Terminal(new ByteArrayInputStream(new byte[0]), print, print, false), words.toArray(String[]::new));
        return out.toString(StandardCharsets.UTF_8);
    }

    /** What can't get better is not tried again. A client that tries again gives up after two minutes. */
    private static void assertRefused(Runnable call, String reason) {
        long start = System.nanoTime();
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(
                        OzoneException.class,
                        failure -> assertThat(failure.code()).isEqualTo(ErrorCode.PERMISSION_DENIED))
                .hasMessageContaining(reason);
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofMinutes(1));
    }
}
