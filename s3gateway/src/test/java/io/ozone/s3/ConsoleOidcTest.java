package io.ozone.s3;

import static io.ozone.s3.LoopbackProvider.CLIENT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.util.Base64;
import com.nimbusds.jose.util.Base64URL;
import io.ozone.common.settings.Settings;
import io.ozone.s3.auth.Crypto;
import io.ozone.s3.iam.Providers;
import io.ozone.s3.iam.Roles;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Signing in to the console through a provider, with requests as a browser sends them. */
@Tag("slow")
class ConsoleOidcTest {
    private static final String SECRET = "s3cret:+ 1";

    private static LoopbackProvider provider;
    private static Map<String, String> settings;
    private static TestGateway gateway;

    private final ConsoleClient browser = new ConsoleClient(gateway.gateway);
    /** The last request to the token endpoint: its form, and its Authorization header. */
    private volatile Map<String, String> redeemed = Map.of();

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        provider = new LoopbackProvider();
        provider.discovery.put("authorization_endpoint", provider.issuer + "/login?tenant=a");
        provider.discovery.put("token_endpoint", provider.issuer + "/token");
        settings = Map.of(
                "ozone.s3g.console.oidc.issuer",
                provider.issuer,
                "ozone.s3g.console.oidc.client.id",
                CLIENT,
                "ozone.s3g.console.oidc.client.secret.file",
                Files.writeString(directory.resolve("secret"), SECRET + "\n").toString(),
                "ozone.s3g.console.oidc.roles",
                "missing,admins,staff");
        gateway = new TestGateway(settings);
        WebIdentityTest.change(gateway, rows -> {
            Providers.create(rows, provider.issuer, List.of(CLIENT, "program"));
            for (String group : List.of("admins", "staff")) {
                String condition =
                        "{'StringEquals':{'@:groups':'" + group + "'}," + "'IpAddress':{'aws:SourceIp':'127.0.0.0/8'}}";
                Roles.create(rows, group, WebIdentityTest.trustPolicy(provider, condition));
            }
        });
    }

    @AfterAll
    static void stop() {
        gateway.gateway.kill();
        gateway.s3.close();
        provider.close();
    }

    @Test
    void aUserGetsTheFirstRoleThatAdmitsTheToken() {
        assertThat(browser.get("session").body()).contains("oidc/start");
        Map<String, String> asked = begin("groups", List.of("staff", "admins"), "preferred_username", "Zoë Li");
        HttpResponse<String> back = browser.get(callback(asked) + "&next=//elsewhere");

        assertThat(asked)
                .containsEntry("tenant", "a")
                .containsEntry("scope", "openid profile email")
                .containsEntry("redirect_uri", browser.origin + "/console/oidc/callback")
                .containsEntry("code_challenge_method", "S256")
                .doesNotContainValue(redeemed.get("code_verifier"));
        byte[] hash =
                Crypto.digest("SHA-256").digest(redeemed.get("code_verifier").getBytes(UTF_8));
        assertThat(asked).containsEntry("code_challenge", Base64URL.encode(hash).toString());
        assertThat(redeemed).containsEntry("Authorization", "Basic " + Base64.encode("ozone:s3cret%3A%2B+1"));
        assertThat(back.headers().firstValue("Location")).hasValue("/console/");
        JsonNode user = signedIn(browser, back);
        assertThat(user.get("user").asString()).isEqualTo("Zo__Li");
        assertThat(user.get("role").asString()).isEqualTo("admins");
        assertThat(user.get("expires").asLong())
                .isLessThanOrEqualTo(
                        gateway.clock.millis() + Duration.ofHours(1).toMillis());
    }

    @Test
    void anotherGatewayFinishesTheSignInAsAPublicClient() {
        Map<String, String> asked = begin("groups", "staff");
        Map<String, String> own = new HashMap<>(settings);
        own.remove("ozone.s3g.console.oidc.client.secret.file");
        own.putAll(
                Map.of(S3Settings.HTTP_ADDRESS.name(), "127.0.0.1:0", S3Settings.ADMIN_ADDRESS.name(), "127.0.0.1:0"));
        S3Gateway second = S3Gateway.start(Settings.of(own), gateway.store, gateway.clock);
        try {
            // Behind a load balancer, the port in the cookie's name is the same for all gateways.
            ConsoleClient there = new ConsoleClient(second);
            String value = browser.headers.get("Cookie").split("=", 2)[1];
            there.headers.put(
                    "Cookie", "ozone-sign-in-" + URI.create(there.origin).getPort() + "=" + value);

            assertThat(signedIn(there, there.get(callback(asked))).get("role").asString())
                    .isEqualTo("staff");
            assertThat(redeemed).containsEntry("client_id", CLIENT).containsEntry("Authorization", "null");
        } finally {
            second.kill();
        }
    }

    @Test
    void anAnswerWorksOnlyInTheBrowserThatBeganItsSignIn() {
        Map<String, String> earlier = begin("groups", "staff");
        refused(new ConsoleClient(gateway.gateway).get(callback(earlier)), "has begun no sign-in");

        Map<String, String> asked = begin("groups", "staff");
        refused(browser.get(callback(earlier)), "belongs to another sign-in");
        refused(browser.get("oidc/callback?code=c"), "belongs to another sign-in");
        refused(browser.get(callback(asked) + "&iss=other"), "belongs to another sign-in");
        assertThat(redeemed).isEmpty();
    }

    @Test
    void aTokenForAnotherSignInOrClientIsRefused() {
        String reason = "not for this sign-in";
        refused(browser.get(callback(begin("groups", "staff", "nonce", "other"))), reason);
        refused(browser.get(callback(begin("groups", "staff", "nonce", null))), reason);
        refused(browser.get(callback(begin("groups", "staff", "aud", "program"))), reason);
        refused(browser.get(callback(begin("groups", "staff", "azp", "program"))), reason);
        refused(
                browser.get(callback(begin("groups", "staff", "aud", List.of(LoopbackProvider.CLIENT, "stranger")))),
                "also for [stranger]");
        refused(browser.get(callback(begin("groups", "staff", "exp", 1))), "expired");
        refused(browser.get(callback(begin("groups", "guests"))), "knows you as u-1, but no role admits you");
    }

    @Test
    void theProvidersRefusalIsShownAsText() {
        Map<String, String> asked = begin();
        refused(
                browser.get("oidc/callback?error=denied&error_description=%3Cb%3E&state=" + asked.get("state")),
                "denied &lt;b&gt;");
        provider.pages.put(
                "/realm/token", exchange -> LoopbackProvider.answer(exchange, 401, Map.of("error", "invalid_client")));
        refused(browser.get(callback(asked)), "invalid_client");
    }

    @Test
    void theSecretIsNotShownAndIncompleteSettingsAreRefused() {
        assertThat(ConsoleClient.send("GET", URI.create(browser.origin + "/conf"), Map.of(), "")
                        .body())
                .contains("ozone.s3g.console.oidc.client.id")
                .doesNotContain("s3cret");
        assertThatThrownBy(() -> new TestGateway(Map.of("ozone.s3g.console.oidc.issuer", provider.issuer)))
                .hasMessageContaining("ozone.s3g.console.oidc.roles must be set");
    }

    /** Returns what the console asks of the provider, which will issue a token with these changes. */
    private Map<String, String> begin(Object... changes) {
        HttpResponse<String> response = browser.get("oidc/start");
        String cookie = response.headers().firstValue("Set-Cookie").orElseThrow();
        assertThat(cookie).contains("HttpOnly", "SameSite=Lax");
        browser.headers.put("Cookie", cookie.split(";", 2)[0]);
        Map<String, String> asked =
                form(URI.create(response.headers().firstValue("Location").orElseThrow())
                        .getRawQuery());
        Object[] all = Stream.concat(Stream.of("nonce", asked.get("nonce")), Stream.of(changes))
                .toArray();
        provider.pages.put("/realm/token", exchange -> {
            String authorization = exchange.getRequestHeaders().getFirst("Authorization");
            redeemed = form(new String(exchange.getRequestBody().readAllBytes(), UTF_8) + "&Authorization="
                    + URLEncoder.encode(String.valueOf(authorization), UTF_8));
            LoopbackProvider.answer(
                    exchange, 200, Map.of("id_token", LoopbackProvider.sign(provider.claims(gateway.clock, all))));
        });
        return asked;
    }

    private static String callback(Map<String, String> asked) {
        return "oidc/callback?code=c&state=" + asked.get("state");
    }

    private static JsonNode signedIn(ConsoleClient client, HttpResponse<String> back) {
        assertThat(back.statusCode()).as(back.body()).isEqualTo(302);
        List<String> cookies = back.headers().allValues("Set-Cookie");
        assertThat(cookies.get(0)).startsWith("ozone-sign-in-").contains("Max-Age=0");
        client.headers.put("Cookie", cookies.get(1).split(";", 2)[0]);
        client.loadPage();
        return client.json("GET", "api?/?Action=GetConsoleUser");
    }

    private static void refused(HttpResponse<String> response, String reason) {
        assertThat(response.statusCode()).isIn(400, 403);
        assertThat(response.body()).contains(reason);
        assertThat(response.headers().allValues("Set-Cookie")).noneMatch(cookie -> cookie.contains("ozone-console"));
    }

    private static Map<String, String> form(String text) {
        return Stream.of(text.split("&"))
                .map(field -> field.split("=", 2))
                .collect(Collectors.toMap(field -> field[0], field -> URLDecoder.decode(field[1], UTF_8)));
    }
}
