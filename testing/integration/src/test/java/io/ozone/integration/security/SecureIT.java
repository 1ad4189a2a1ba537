package io.ozone.integration.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.ozone.cli.Terminal;
import io.ozone.cli.main.OzoneCommand;
import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.cluster.LocalKeyPair;
import io.ozone.cluster.Ports;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Pem;
import io.ozone.common.tls.Role;
import io.ozone.common.tls.Trust;
import io.ozone.harness.Content;
import io.ozone.harness.LiveFiles;
import io.ozone.server.audit.AuditLog;
import io.ozone.server.security.JoinSecrets;
import io.ozone.server.security.OwnCertificate;
import io.ozone.server.security.ServerSecurity;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.datanode.DatanodeDataGrpc;
import io.ozone.wire.datanode.GetBlockRequest;
import io.ozone.wire.raft.KeyFilesRequest;
import io.ozone.wire.raft.LogFeedGrpc;
import io.ozone.wire.security.CertificateRow;
import io.ozone.wire.security.ListCertificatesRequest;
import io.ozone.wire.security.ScmSecurityGrpc;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.Reader;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** A secure cluster without Kerberos, whose certificates and keys last for seconds. */
@Timeout(300)
final class SecureIT {
    /** A block is written with one token, which takes seconds on a busy machine. */
    private static final Duration TOKEN_LIFETIME = Duration.ofSeconds(20);

    /** Directories as a release before 0.3 has left them, and as an operator shares them. */
    private static final List<String> OPEN_BEFORE = List.of(
            "om",
            "scm/scm.db",
            "scm/scm-ratis/other",
            "scm/other",
            "datanode1/data/hdds",
            "datanode1/data/lost+found",
            "datanode1/ratis/other",
            "datanode2/data",
            "datanode2/ratis",
            "datanode2/metadata");

    @TempDir
    static Path directory;

    private static EmbeddedCluster cluster;
    private static OzoneClient client;
    private static OzoneBucket bucket;

    @BeforeAll
    static void start() throws IOException {
        for (String name : OPEN_BEFORE) {
            for (Path path = Files.createDirectories(directory.resolve(name));
                    !path.equals(directory);
                    path = path.getParent()) {
                Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
            }
        }
        cluster = EmbeddedCluster.at(directory)
                .ephemeralPorts()
                .set("ozone.cli.request.timeout", "2m")
                .withRecon()
                .set("ozone.security.enabled", "true")
                .set("ozone.http.policy", "HTTPS_ONLY")
                .set("ozone.administrators", "ada")
                .set("ozone.security.refresh.interval", "500ms")
                .set("hdds.x509.default.duration", "45s")
                .set("hdds.secret.key.rotate.duration", "5s")
                .set("hdds.secret.key.expiry.duration", "60s")
                .set("ozone.manager.delegation.token.max-lifetime", "50s")
                .set("ozone.manager.delegation.token.renew-interval", "45s")
                .set("hdds.block.token.expiry.time", TOKEN_LIFETIME.toSeconds() + "s")
                .start();
        cluster.awaitWritable(Duration.ofSeconds(60));
        client = cluster.client();
        client.createVolume("v1", VolumeOptions.DEFAULT);
        client.createBucket("v1", "b1", BucketOptions.DEFAULT);
        bucket = client.bucket("v1", "b1");
    }

    @AfterAll
    static void stop() {
        client.close();
        cluster.close();
    }

    private static void putAndGet(int size) throws IOException {
        byte[] data = Content.of(size, size);
        bucket.put("size/" + size, ByteBuffer.wrap(data), PutOptions.DEFAULT);
        try (InputStream in = bucket.get("size/" + size)) {
            assertThat(in.readAllBytes()).isEqualTo(data);
        }
    }

    /** Serial numbers of the certificates that the daemons have shown, by role. */
    private static Map<String, Set<String>> certificates(Channels channels) {
        return ScmSecurityGrpc.newBlockingStub(channels.to(cluster.address(Ports.SECURITY)))
                .listCertificates(ListCertificatesRequest.getDefaultInstance())
                .getCertificatesList()
                .stream()
                .collect(Collectors.groupingBy(
                        CertificateRow::getRole, Collectors.mapping(CertificateRow::getSerial, Collectors.toSet())));
    }

    @Test
    void whatIsPutComesBackWhileCertificatesAndKeysAreReplaced() throws Exception {
        try (Channels channels = new Channels(ClientCredentials.of(cluster.clientSettings()));
                InputStream slow = openLarge()) {
            Map<String, Set<String>> seen = new TreeMap<>();
            long deadline = System.nanoTime() + Duration.ofMinutes(2).toNanos();
            long expired = System.nanoTime() + TOKEN_LIFETIME.toNanos();
            for (int size = 0;
                    (!haveAllRenewed(seen) || System.nanoTime() < expired) && System.nanoTime() < deadline;
                    size += 99_999) {
                putAndGet(size % (5 << 20));
                certificates(channels)
                        .forEach((role, serials) -> seen.computeIfAbsent(role, key -> new TreeSet<>())
                                .addAll(serials));
            }
            assertThat(seen).matches(SecureIT::haveAllRenewed);
            // The token of its blocks has expired meanwhile.
            assertThat(slow.readAllBytes()).hasSize(12 << 20);
        }
    }

    private static InputStream openLarge() throws IOException {
        bucket.put("large", ByteBuffer.wrap(new byte[12 << 20]), PutOptions.DEFAULT);
        return bucket.get("large");
    }

    private static boolean haveAllRenewed(Map<String, Set<String>> seen) {
        return Stream.of("om", "scm", "datanode", "s3g")
                .allMatch(role ->
                        seen.getOrDefault(role, Set.of()).size() > (role.equals("datanode") ? cluster.datanodes() : 1));
    }

    /** The object goes to an OM, to three datanodes, between them, and through the S3 gateway; so does the secret. */
    @Test
    void nothingReadablePassesTheNetwork() throws Exception {
        String text = "The quick brown fox of " + System.nanoTime();
        String secret = "secret-" + System.nanoTime();
        try (Capture capture = Capture.start(directory.resolve("secure.pcap"), ports())) {
            client.setS3Secret("alice", secret, "alice");
            putAndGet("fox", text);
            getOverS3("alice", secret);
            assertThat(capture.content()).doesNotContain(text, secret);
        }
    }

    private static List<Integer> ports() throws IOException {
        Properties ports = new Properties();
        try (Reader reader = Files.newBufferedReader(directory.resolve("ports.properties"))) {
            ports.load(reader);
        }
        return Stream.concat(
                        ports.values().stream().map(port -> Integer.parseInt(port.toString())),
                        Stream.of(
                                cluster.s3Endpoint().getPort(),
                                cluster.datanode(0).self().getReplicationPort()))
                .toList();
    }

    private static void getOverS3(String accessId, String secret) throws Exception {
        try (S3Client s3 = SecureS3.client(cluster, accessId, secret)) {
            s3.createBucket(request -> request.bucket("bucket2"));
            s3.putObject(request -> request.bucket("bucket2").key("k"), RequestBody.fromString("fox " + secret));
            assertThat(s3.getObjectAsBytes(request -> request.bucket("bucket2").key("k"))
                            .asUtf8String())
                    .isEqualTo("fox " + secret);
        }
    }

    private static void putAndGet(String key, String text) throws IOException {
        bucket.put(key, ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)), PutOptions.DEFAULT);
        try (InputStream in = bucket.get(key)) {
            assertThat(in.readAllBytes()).asString(StandardCharsets.US_ASCII).isEqualTo(text);
        }
    }

    @Test
    void datanodesRefuseWhoHasNoTokenForTheBlock() {
        try (Channels channels = new Channels(ClientCredentials.of(cluster.clientSettings()))) {
            DatanodeDataGrpc.DatanodeDataBlockingStub stub = DatanodeDataGrpc.newBlockingStub(
                    channels.to(cluster.datanode(0).address()));
            GetBlockRequest.Builder request = GetBlockRequest.newBuilder()
                    .setBlock(Block.newBuilder()
                            .setId(BlockId.newBuilder().setContainerId(1).setLocalId(1)));
            assertThatThrownBy(() -> stub.getBlock(request.build()))
                    .satisfies(failure -> assertThat(Rpc.fromStatus(failure))
                            .hasMessageContaining("The request for block 1/1 has no token"));
            assertThatThrownBy(() -> stub.getBlock(
                            request.setToken(ByteString.copyFromUtf8("x")).build()))
                    .satisfies(failure ->
                            assertThat(Rpc.fromStatus(failure)).hasMessageContaining("The block token can't be read"));
        }
    }

    @ParameterizedTest
    @CsvSource({"om.ratis, om", "scm.ratis, scm", "datanode0.ratis, datanode"})
    void aRaftPortAnswersOnlyDaemonsOfItsOwnRole(String port, String own) throws Exception {
        // On a busy machine a certificate may have expired before it is shown.
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> answers(port, credentials(own)));

        assertThat(answers(port, new Credentials(credentials(own).trust())))
                .as("without a certificate")
                .isFalse();
        for (String other : List.of("om", "scm", "datanode", "s3g", "recon")) {
            assertThat(!other.equals(own) && answers(port, credentials(other)))
                    .as(other)
                    .isFalse();
        }
    }

    private static Credentials credentials(String role) throws Exception {
        Pem pem = Pem.parse(
                Files.readString(LiveFiles.find(directory, role + ".pem").get(0)));
        return new Credentials(pem, Trust.of(pem));
    }

    /** A server of HTTP/2 speaks first, once it has accepted the client. */
    private static boolean answers(String port, Credentials caller) throws Exception {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(
                Stream.ofNullable(caller.keyManager()).toArray(KeyManager[]::new),
                new TrustManager[] {caller.trustManager(Set.of(Role.values()))},
                null);
        InetSocketAddress address = Units.parseAddress(cluster.address(port), "", 0);
        try (SSLSocket socket =
                (SSLSocket) tls.getSocketFactory().createSocket(address.getHostString(), address.getPort())) {
            SSLParameters http2 = socket.getSSLParameters();
            http2.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(http2);
            socket.setSoTimeout(60_000);
            return socket.getInputStream().read() >= 0;
        } catch (SSLException | SocketException e) {
            return false;
        }
    }

    @Test
    void aNewLocalClusterGetsAKeyPairOfItsOwnAndKeepsIt(@TempDir Path data) throws Exception {
        String secret = LocalKeyPair.install(data, client, "new", null);
        assertThat(secret).hasSize(64);
        assertThat(mode(data.resolve(LocalKeyPair.FILE))).isEqualTo("rw-------");
        assertThat(LocalKeyPair.install(data, client, "new", null)).isEqualTo(secret);
    }

    @Test
    void anExistingLocalClusterKeepsThePublicKeyPairUntilAnotherIsGiven(@TempDir Path data) throws Exception {
        client.setS3Secret("old", LocalKeyPair.PUBLIC_SECRET, "old");
        assertThat(LocalKeyPair.install(data, client, "old", null)).isEqualTo(LocalKeyPair.PUBLIC_SECRET);
        assertThat(LocalKeyPair.install(data, client, "old", "given-once")).isEqualTo("given-once");
        assertThat(LocalKeyPair.install(data, client, "old", null)).isEqualTo("given-once");

        Files.delete(data.resolve(LocalKeyPair.FILE));
        LocalKeyPair.install(data, client, "old", null);
        try (S3Client s3 = SecureS3.client(cluster, "old", "given-once")) {
            assertThat(s3.listBuckets().sdkHttpResponse().isSuccessful()).isTrue();
        }
    }

    /** Runs a command with this standard input, and returns its output and errors. */
    private static String ozone(String line, String input, int exitCode) {
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        cluster.clientSettings().given().forEach((name, value) -> words.add("-D" + name + "=" + value));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        Terminal terminal =
                new Terminal(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), out, out, false);
        int code = OzoneCommand.run(terminal, words.toArray(String[]::new));
        String text = output.toString(StandardCharsets.UTF_8);
        assertThat(code).as(text).isEqualTo(exitCode);
        return text;
    }

    @Test
    void setsecretReadsTheSecretFromStandardInput() throws Exception {
        assertThat(ozone("s3 setsecret -u dave --secret -", "", 2)).contains("has 0 characters");
        ozone("s3 setsecret -u dave --secret -", "secret of dave\r\n", 0);
        try (S3Client s3 = SecureS3.client(cluster, "dave", "secret of dave")) {
            assertThat(s3.listBuckets().sdkHttpResponse().isSuccessful()).isTrue();
        }
    }

    @Test
    void anAdministratorRevokesAMemberByNameAndRotatesTheKeys(@TempDir Path data) throws Exception {
        Path file = Files.writeString(
                data.resolve("secret"),
                JoinSecrets.create(cluster.clientSettings(), Duration.ofSeconds(55), List.of("recon")));
        Settings settings = cluster.clientSettings().with("ozone.security.join.secret.file", file.toString());
        Pem member = ServerSecurity.join(settings, OwnCertificate.of(data, Role.RECON, "stolen"));
        ozone("admin cert revoke --name stolen", "", 2);
        assertThat(ozone("admin cert revoke --role recon --name stolen", "", 0))
                .contains(member.certificates().get(0).getSerialNumber().toString(16));
        assertThat(ozone("admin scm rotate --json", "", 0)).contains("keyId", "formerKeysExpire");
        putAndGet(1000);
    }

    @Test
    void everyConsoleShowsItsInsideToAdministratorsOnlyAndAuditsChanges() throws Exception {
        SecureConsoles consoles = new SecureConsoles(cluster);
        try (SecureConsoles.Audits audits = new SecureConsoles.Audits()) {
            for (String port : SecureConsoles.PORTS) {
                for (String uri : List.of("/conf", "/stacks", "/logLevel")) {
                    assertThat(consoles.get(port, uri, "").statusCode()).isEqualTo(401);
                }
                assertThat(consoles.daemonlog(port, "-setlevel @ io.ozone.some debug", cluster.clientSettings()))
                        .isEqualTo("Effective Level: DEBUG\n");
            }
            assertThat(audits.loggersWith(
                            "user=(om|scm) .* op=SET_LOG_LEVEL .log=io.ozone.some, level=debug. . ret=SUCCESS.*"))
                    .containsExactlyInAnyOrderElementsOf(AuditLog.LOGGERS);
        }

        String login = "anna:"
                + Files.readString(directory.resolve("recon/recon-password")).strip();
        String basic = "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
        assertThat(consoles.get("recon.http", "/conf", basic).statusCode()).isEqualTo(200);
    }

    @Test
    void aTokenOpensConsolesWhenItIsAnAdministrators() throws Exception {
        SecureConsoles consoles = new SecureConsoles(cluster);

        assertThat(consoles.daemonlog("datanode0.http", "-settings @", withTokenOf("ada")))
                .containsPattern("ozone.administrators +ada");
        assertThat(consoles.daemonlog("datanode0.http", "-stacks @", withTokenOf("bob")))
                .startsWith("PERMISSION_DENIED: ")
                .contains("is for administrators");
    }

    @Test
    void anAdministratorsTokenGetsNoJoinSecretAndNoKeys() throws IOException {
        Settings ada = cluster.clientSettings()
                .with("ozone.security.token.file", withTokenOf("ada").given().get("ozone.security.token.file"));

        assertThatThrownBy(() -> JoinSecrets.create(ada, Duration.ofSeconds(30)))
                .hasMessageContaining("outlive the token");
        try (Channels channels = new Channels(ClientCredentials.of(ada))) {
            for (String address : List.of(cluster.address("om.client"), cluster.address("scm.client"))) {
                assertThatThrownBy(() -> LogFeedGrpc.newBlockingStub(channels.to(address))
                                .getKeyFiles(KeyFilesRequest.getDefaultInstance()))
                        .hasMessageContaining("outlive the token");
            }
        }
    }

    private static Settings withTokenOf(String user) throws IOException {
        Path file = Files.writeString(
                directory.resolve(user + ".token"), client.createToken(user, "").text());
        return Settings.of(Map.of("ozone.security.token.file", file.toString()));
    }

    @Test
    void aPassIsForOneRequestToOneConsoleAndSignedByAnOmOrScm() throws Exception {
        SecureConsoles consoles = new SecureConsoles(cluster);
        Credentials scm = credentials("scm");

        String pass = consoles.pass("om.http", "/stacks", scm);
        assertThat(consoles.get("scm.http", "/stacks", pass).statusCode()).isEqualTo(403);
        assertThat(consoles.get("om.http", "/stacks", pass).statusCode()).isEqualTo(200);
        assertThat(consoles.get("om.http", "/stacks", pass).statusCode()).isEqualTo(403);
        assertThat(consoles.get("om.http", "/conf", consoles.pass("om.http", "/stacks", scm))
                        .body())
                .contains("made for another request");
        assertThat(consoles.get("om.http", "/conf", consoles.pass("om.http", "/conf", credentials("datanode")))
                        .body())
                .contains("not by an OM or SCM");
    }

    @Test
    void whoHasNothingToShowIsToldAtOnce() {
        Settings stranger =
                Settings.of(Map.of("ozone.security.enabled", "true", "ozone.om.address", cluster.address("om.client")));
        assertThatThrownBy(() -> OzoneClient.connect(stranger)).hasMessageContaining("has nothing to sign in with");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "om",
                "recon",
                "s3g",
                "datanode2/data",
                "datanode2/ratis",
                "datanode2/metadata",
                "datanode3/data",
                "datanode3/ratis",
                "datanode3/metadata"
            })
    void newAndExistingDirectoriesOfDaemonsArePrivate(String name) throws IOException {
        assertThat(mode(directory.resolve(name))).isEqualTo("rwx------");
    }

    @ParameterizedTest
    @ValueSource(strings = {"scm", "scm/scm-ratis", "datanode1/data", "datanode1/ratis"})
    void inASharedDirectoryOnlyTheDaemonsOwnDirectoriesArePrivate(String name) throws IOException {
        assertThat(mode(directory.resolve(name))).isEqualTo("rwxr-xr-x");
        try (Stream<Path> entries = Files.list(directory.resolve(name))) {
            assertThat(entries.filter(Files::isDirectory)).hasSizeGreaterThan(1).allSatisfy(entry -> {
                boolean shared = entry.getFileName().toString().matches("other|lost.found|scm-ratis");
                assertThat(mode(entry)).as("%s", entry).isEqualTo(shared ? "rwxr-xr-x" : "rwx------");
            });
        }
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void onlyTheOwnerReadsPrivateKeys() throws IOException {
        try (Stream<Path> files = LiveFiles.find(directory, "").stream()) {
            List<Path> secrets = files.filter(file -> file.toString().endsWith(".pem")
                            || file.getFileName().toString().equals("join-secret"))
                    .toList();
            assertThat(secrets).hasSizeGreaterThan(7);
            for (Path secret : secrets) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)))
                        .isEqualTo("rw-------");
            }
        }
    }
}
