package io.ozone.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ozone.common.settings.Settings;
import io.ozone.common.tls.Pem;
import io.ozone.server.console.HttpConsole;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Consoles that serve HTTPS, with certificates that are replaced while they run. */
@Tag("slow")
class HttpsTest {
    private static final String PASSWORD = "changeit";
    private static final String ALIAS = "own";

    @TempDir
    Path directory;

    private final Metrics metrics = new Metrics();
    private Path file;

    @BeforeEach
    void create() throws Exception {
        file = directory.resolve("server.key");
        make(file, "RSA");
    }

    @AfterEach
    void close() {
        metrics.close();
    }

    @Test
    void aReplacedCertificateIsUsedWithoutARestartAndABrokenFileIsNot() throws Exception {
        try (HttpConsole console = console(HttpPolicy.HTTPS_ONLY)) {
            Certificate first = certificate(file);
            assertThat(get("https://" + console.address(), first)).isEqualTo("alive\n");

            Files.writeString(file, "half a file");
            assertThat(get("https://" + console.address(), first)).isEqualTo("alive\n");

            Path next = directory.resolve("next");
            make(next, "EC");
            Certificate second = certificate(next);
            Files.writeString(file, pem(next));
            assertThat(get("https://" + console.address(), second)).isEqualTo("alive\n");
            assertThatThrownBy(() -> get("https://" + console.address(), first))
                    .isInstanceOf(SSLHandshakeException.class);
        }
    }

    /** cert-manager writes keys in these forms by default, and the kubelet renews a Secret by replacing a link. */
    @Test
    void theDirectoryOfAKubernetesSecretIsServedAndRenewedWithTraditionalKeys() throws Exception {
        assumeTrue(run(directory, "command -v openssl"), "skipped without openssl");
        file = directory.resolve("secret");
        renewSecret("openssl genrsa 2048 | openssl rsa -traditional");
        try (HttpConsole console = console(HttpPolicy.HTTPS_ONLY)) {
            assertThat(get("https://" + console.address(), ofSecret())).isEqualTo("alive\n");
            for (String curve : List.of("prime256v1", "secp384r1", "secp521r1")) {
                renewSecret("openssl ecparam -genkey -name " + curve);
                assertThat(get("https://" + console.address(), ofSecret())).isEqualTo("alive\n");
            }
        }
    }

    private void renewSecret(String newKey) throws Exception {
        Path next = Files.createTempDirectory(directory, "secret");
        String certify = "openssl req -x509 -key tls.key -subj /CN=s3 -addext subjectAltName=IP:127.0.0.1 -out tls.crt";
        assertThat(run(next, newKey + " >tls.key && " + certify)).isTrue();
        assertThat(Files.readString(next.resolve("tls.key"))).containsPattern("BEGIN (RSA|EC) PRIVATE KEY");
        Files.deleteIfExists(file);
        Files.createSymbolicLink(file, next);
    }

    private Certificate ofSecret() throws Exception {
        return Pem.read(file.resolve("tls.crt")).certificates().get(0);
    }

    private static boolean run(Path where, String command) throws IOException, InterruptedException {
        Process shell = new ProcessBuilder("sh", "-c", command)
                .directory(where.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        return shell.waitFor() == 0;
    }

    @Test
    void bothKindsAreServedWhenBothAreWanted() throws Exception {
        try (HttpConsole console = console(HttpPolicy.HTTP_AND_HTTPS)) {
            assertThat(get("http://" + console.address(), certificate(file))).isEqualTo("alive\n");
        }
    }

    @Test
    void aKeyThatIsMissingOrCantBeReadIsNamed() throws Exception {
        Settings https = Settings.of(Map.of("ozone.http.policy", "HTTPS_ONLY"));
        assertThatThrownBy(() -> new HttpListeners(https)).hasMessageContaining("ssl.server.keystore.location");
        assertThatThrownBy(() -> new HttpListeners(https.with(ServerSettings.KEYSTORE, directory + "/none")))
                .hasMessageContaining("there is no such file");
        Files.writeString(file, pem(file).replace("PRIVATE KEY", "ENCRYPTED PRIVATE KEY"));
        assertThatThrownBy(() -> new HttpListeners(https.with(ServerSettings.KEYSTORE, file.toString())))
                .hasMessageContaining("openssl pkcs8");
        Files.writeString(file, "-----BEGIN PRIVATE KEY-----\nA\n-----END PRIVATE KEY-----\n");
        assertThatThrownBy(() -> new HttpListeners(https.with(ServerSettings.KEYSTORE, file.toString())))
                .hasMessageContaining(file + ": ");
    }

    @Test
    void aChainWithAWrongIssuerIsRefused() throws Exception {
        Path stranger = directory.resolve("stranger");
        make(stranger, "EC");
        Files.writeString(
                file, pem(file) + block("CERTIFICATE", certificate(stranger).getEncoded()));

        assertThatThrownBy(() -> console(HttpPolicy.HTTPS_ONLY).close())
                .hasMessageContaining("must be followed by that of its issuer CN=localhost,O=RSA");
    }

    private HttpConsole console(HttpPolicy policy) {
        Settings settings = Settings.of(Map.of(
                "ozone.http.policy", policy.name(),
                "ssl.server.keystore.location", file.toString(),
                "ssl.server.keystore.password", PASSWORD));
        return new HttpConsole("Test", settings, ServerSettings.ALL, metrics)
                .start("test.http-address", new InetSocketAddress("127.0.0.1", 0));
    }

    private static String get(String endpoint, Certificate trusted) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry(ALIAS, trusted);
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return HttpClient.newBuilder()
                .sslContext(context)
                .build()
                .send(
                        HttpRequest.newBuilder(URI.create(endpoint + "/health")).build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
    }

    /** Makes a key store with a key and a certificate that it has signed itself. */
    private static void make(Path store, String kind) throws IOException, InterruptedException {
        String command = Path.of(System.getProperty("java.home"), "bin", "keytool")
                + " -genkeypair -alias %s -keyalg %s -dname CN=localhost,O=%<s -ext san=ip:127.0.0.1 -storepass %s -keystore "
                        .formatted(ALIAS, kind, PASSWORD)
                + store;
        Process keytool = new ProcessBuilder(command.split(" "))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(keytool.waitFor()).isZero();
    }

    private static KeyStore open(Path store) throws Exception {
        return KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
    }

    private static Certificate certificate(Path store) throws Exception {
        return open(store).getCertificate(ALIAS);
    }

    private static String pem(Path store) throws Exception {
        KeyStore keys = open(store);
        return block("CERTIFICATE", keys.getCertificate(ALIAS).getEncoded())
                + block(
                        "PRIVATE KEY",
                        keys.getKey(ALIAS, PASSWORD.toCharArray()).getEncoded());
    }

    private static String block(String kind, byte[] content) {
        return "-----BEGIN " + kind + "-----\n"
                + Base64.getMimeEncoder().encodeToString(content)
                + "\n-----END " + kind + "-----\n";
    }
}
