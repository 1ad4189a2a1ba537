package io.ozone.server.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ozone.common.kerberos.Kdc;
import io.ozone.common.kerberos.KerberosClient;
import io.ozone.common.kerberos.KerberosLogin;
import io.ozone.common.settings.Settings;
import io.ozone.server.Metrics;
import io.ozone.server.console.ConsoleResponse;
import io.ozone.server.console.HttpConsole;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsoleLoginsTest {
    private static final String SERVICE = "HTTP/localhost@" + Kdc.REALM;
    private static final String ALICE = "alice@" + Kdc.REALM;
    private static final String ADDRESS = "ozone.om.http-address";

    @TempDir
    static Path directory;

    private static Kdc kdc;
    private static Path keytab;
    private static Metrics metrics;
    private static HttpConsole console;

    private final HttpClient client = HttpClient.newHttpClient();

    @BeforeAll
    static void start() {
        kdc = Kdc.start(directory);
        keytab = kdc.keytab("all", SERVICE, ALICE);
        metrics = new Metrics();
        console = console(settings("KERBEROS"));
    }

    @AfterAll
    static void close() {
        if (kdc != null) {
            console.close();
            metrics.close();
            kdc.close();
        }
    }

    @Test
    void onlyUsersWithATicketSeeTheConsole() throws Exception {
        HttpResponse<String> refusal = get(console, "/", "");
        KerberosClient login = KerberosLogin.fromKeytab(ALICE, keytab).connect(SERVICE);
        String token = "Negotiate " + Base64.getEncoder().encodeToString(login.token());
        HttpResponse<String> page = get(console, "/", token);

        assertThat(refusal.statusCode()).isEqualTo(401);
        assertThat(refusal.headers().firstValue("WWW-Authenticate")).contains("Negotiate");
        assertThat(refusal.body()).contains("needs a Kerberos login. Call `kinit`");
        assertThat(page.statusCode()).isEqualTo(200);
        String reply = page.headers().firstValue("WWW-Authenticate").orElseThrow();
        login.finish(Base64.getDecoder().decode(reply.substring("Negotiate ".length())));
        assertThat(get(console, "/", token).body()).contains("sent the same token twice");
        assertThat(get(console, "/", "Negotiate ?").statusCode()).isEqualTo(400);
    }

    @Test
    void aPageLearnsWhoHasLoggedIn() throws Exception {
        console.route("/who", query -> ConsoleResponse.text(query.principal().orElseThrow()));
        byte[] token = KerberosLogin.fromKeytab(ALICE, keytab).connect(SERVICE).token();

        assertThat(get(console, "/who", "Negotiate " + Base64.getEncoder().encodeToString(token))
                        .body())
                .isEqualTo(ALICE);
    }

    @Test
    void inASecureClusterATicketMustBeAnAdministratorsToSeeTheStacks() throws Exception {
        Settings secure = settings("kerberos")
                .with("ozone.security.enabled", "true")
                .with("hadoop.security.auth_to_local", "RULE:[1:$1]");
        try (HttpConsole ofAlice = console(secure.with("ozone.administrators", "alice"));
                HttpConsole ofBob = console(secure.with("ozone.administrators", "bob"))) {
            assertThat(get(ofAlice, "/stacks", loginOfAlice()).statusCode()).isEqualTo(200);
            assertThat(get(ofBob, "/stacks", loginOfAlice()).statusCode()).isEqualTo(403);
            assertThat(get(ofBob, "/", loginOfAlice()).statusCode()).isEqualTo(200);

            assertThat(get(ofBob, "/stacks", "Ozone-Pass").body()).contains("Send a pass");
            assertThat(get(ofBob, "/", "Ozone-Pass").body()).contains("needs a Kerberos login");
            assertThat(get(console, "/stacks", "Ozone-Pass").body()).contains("needs a Kerberos login");
        }
    }

    private static String loginOfAlice() {
        byte[] token = KerberosLogin.fromKeytab(ALICE, keytab).connect(SERVICE).token();
        return "Negotiate " + Base64.getEncoder().encodeToString(token);
    }

    @Test
    void probesNeedNoTicket() throws Exception {
        assertThat(get(console, "/health", "").statusCode()).isEqualTo(200);
        assertThat(get(console, "/ready", "").statusCode()).isEqualTo(200);
        assertThat(get(console, "/prom", "").statusCode()).isEqualTo(401);
    }

    /** As another implementation of the protocol. */
    @Test
    void curlLogsIn() throws Exception {
        assumeTrue(run("curl", "-V").contains("SPNEGO"), "skipped, for curl with SPNEGO is not installed");
        Path cache = kdc.ticketCache("alice", keytab, ALICE);
        String url = "http://localhost:" + console.address().replaceFirst(".*:", "") + "/stacks";

        assertThat(run("curl", "-s", "--negotiate", "-u", ":", url)).contains("needs a Kerberos login");
        assertThat(run("env", "KRB5CCNAME=" + cache, "curl", "-s", "--negotiate", "-u", ":", url))
                .contains("\"main\"");
    }

    @Test
    void aConsoleIsOpenUnlessItsSettingsSayOtherwise() throws Exception {
        try (HttpConsole open = console(settings("simple").with("ozone.security.http.kerberos.enabled", "true"));
                HttpConsole closed = console(Settings.of(Map.of(
                        "ozone.security.http.kerberos.enabled",
                        "true",
                        "ozone.om.http.auth.kerberos.principal",
                        SERVICE,
                        "ozone.om.http.auth.kerberos.keytab",
                        keytab.toString())))) {
            assertThat(get(open, "/", "").statusCode()).isEqualTo(200);
            assertThat(get(closed, "/", "").statusCode()).isEqualTo(401);
        }
        assertThatThrownBy(() -> console(settings("kerberos").with("ozone.om.http.auth.kerberos.keytab", "/none")))
                .hasMessageContaining("The keytab of " + SERVICE + " can't be read");
    }

    private static Settings settings(String type) {
        return Settings.of(Map.of(
                "ozone.om.http.auth.type", type,
                "ozone.om.http.auth.kerberos.principal", SERVICE,
                "ozone.om.http.auth.kerberos.keytab", keytab.toString()));
    }

    private static HttpConsole console(Settings settings) {
        return new HttpConsole("Test", settings, List.of(), metrics)
                .start(ADDRESS, new InetSocketAddress("127.0.0.1", 0));
    }

    private HttpResponse<String> get(HttpConsole from, String path, String authorization) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + from.address() + path));
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static String run(String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(kdc.environment());
        Process process = builder.start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
