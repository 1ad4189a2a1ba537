package io.ozone.s3;

import static io.ozone.s3.TestGateway.ACCESS_ID;
import static io.ozone.s3.TestGateway.SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Users;
import io.ozone.server.audit.AuditLog;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.services.sts.StsClient;

/** Signing in to the console, and what a cookie is good for. */
@Tag("slow")
final class ConsoleSessionsTest {
    private final TestGateway gateway = new TestGateway(Map.of("ozone.s3g.console.session.duration", "1h"));
    private final ConsoleClient browser = new ConsoleClient(gateway.gateway);

    @AfterEach
    void stop() {
        gateway.close();
    }

    @Test
    void aSessionWorksAtEveryGatewayUntilItExpires() {
        assertThat(browser.get("s3?/").body()).contains("InvalidToken");
        assertThat(browser.json("GET", "session").get("signedIn").asBoolean()).isFalse();

        assertThat(browser.signIn(ACCESS_ID, SECRET)
                        .headers()
                        .firstValue("Set-Cookie")
                        .orElseThrow())
                .startsWith("ozone-console-" + URI.create(browser.origin).getPort() + "=")
                .contains("; Path=/console;", "; HttpOnly", "; SameSite=Strict")
                .doesNotContain("; Secure");
        assertThat(browser.json("GET", "session").get("signedIn").asBoolean()).isTrue();
        try (S3Gateway second = gateway.another()) {
            ConsoleClient there = new ConsoleClient(second);
            there.useToken(browser.token());
            assertThat(there.get("s3?/").body()).contains("<ID>alice</ID>");
        }

        gateway.clock.move(Duration.ofHours(1));
        assertThat(browser.get("s3?/").body()).contains("ExpiredToken");
    }

    @Test
    void theCookieIsSecureBehindAProxyWithTls() {
        browser.headers.put("X-Forwarded-Proto", "https");
        browser.headers.put("Origin", browser.origin.replace("http:", "https:"));
        assertThat(browser.signIn(ACCESS_ID, SECRET)
                        .headers()
                        .firstValue("Set-Cookie")
                        .orElseThrow())
                .startsWith("__Host-")
                .contains("; Path=/;")
                .doesNotContain("Domain=")
                .endsWith("; Secure");
        assertThat(browser.get("s3?/").statusCode()).isEqualTo(200);

        for (URI elsewhere : List.of(gateway.endpoint().resolve("/"), URI.create(browser.origin + "/s3?/"))) {
            assertThat(ConsoleClient.send("GET", elsewhere, browser.headers, "").statusCode())
                    .isIn(403, 404);
        }
        browser.headers.put("Cookie", browser.headers.get("Cookie").replace("__Host-", "__Secure-"));
        assertThat(browser.get("s3?/").body()).contains("InvalidToken");
    }

    @Test
    void twoCookiesAreAnErrorAndSigningOutEndsBoth() {
        gateway.store.addSecret("AKIDOTHER", "other-secret", "olga");
        ConsoleClient other = new ConsoleClient(gateway.gateway);
        other.signIn("AKIDOTHER", "other-secret");
        browser.signIn(ACCESS_ID, SECRET);
        String own = browser.headers.get("Cookie");

        browser.headers.put("Cookie", other.headers.get("Cookie") + "; " + own);
        for (String path : List.of("session", "s3?/", "api?/?Action=GetConsoleUser")) {
            assertThat(browser.get(path).body()).contains("DuplicateSessionCookie");
        }
        assertThat(browser.send("DELETE", "session", "").statusCode()).isEqualTo(200);

        browser.headers.put("Cookie", own);
        assertThat(browser.get("s3?/").body()).contains("InvalidToken");
        assertThat(other.get("s3?/").body()).contains("InvalidToken");
    }

    @Test
    void aPageDoesNotActForAUserWhoSignsInLater() {
        gateway.store.addSecret("AKIDOTHER", "other-secret", "olga");
        browser.signIn("AKIDOTHER", "other-secret");
        String firstPage = browser.headers.get("X-Ozone-Console");
        browser.signIn(ACCESS_ID, SECRET);

        browser.headers.put("X-Ozone-Console", firstPage);
        assertThat(browser.send("PUT", "s3?/mistaken", "").body()).contains("SessionChanged");
        assertThat(browser.get("api?/?Action=GetConsoleUser").body()).contains("SessionChanged");
        assertThat(gateway.s3.listBuckets().buckets()).isEmpty();

        browser.loadPage();
        assertThat(browser.send("PUT", "s3?/meant", "").statusCode()).isEqualTo(200);
    }

    @Test
    void signingOutEndsTheSessionAlsoForACopyOfTheCookie() {
        browser.signIn(ACCESS_ID, SECRET);
        assertThat(browser.send("DELETE", "session", "")
                        .headers()
                        .firstValue("Set-Cookie")
                        .orElseThrow())
                .contains("Max-Age=0");
        assertThat(browser.get("s3?/").body()).contains("InvalidToken");
    }

    @Test
    void signingOutReachesOtherGatewaysAndSparesOtherSessions() {
        gateway.clock.stopNanos();
        browser.signIn(ACCESS_ID, SECRET);
        try (S3Gateway second = gateway.another()) {
            ConsoleClient phone = new ConsoleClient(second);
            phone.signIn(ACCESS_ID, SECRET);
            ConsoleClient thief = new ConsoleClient(second);
            thief.useToken(browser.token());
            assertThat(thief.get("s3?/").statusCode()).isEqualTo(200);

            assertThat(browser.json("DELETE", "session").get("everywhere").asBoolean())
                    .isTrue();

            thief.headers.put("Content-Type", "application/x-www-form-urlencoded");
            assertThat(thief.send("POST", "s3?/", "Version=2010-05-08&Action=CreateAccessKey")
                            .body())
                    .contains("has signed out");
            gateway.clock.move(Duration.ofSeconds(3));
            assertThat(thief.get("s3?/").body()).contains("has signed out");
            assertThat(phone.get("s3?/").statusCode()).isEqualTo(200);
            synchronized (gateway.store.identities()) {
                assertThat(browser.json("DELETE", "session").get("everywhere").asBoolean())
                        .as("a repetition needs no OM")
                        .isTrue();
            }
        }
    }

    @Test
    @Timeout(120)
    void signingOutDoesNotWaitForAnOmThatHangs() {
        browser.signIn(ACCESS_ID, SECRET);
        gateway.clock.move(Duration.ofMinutes(10));

        // Every call of the identities in memory needs their monitor.
        synchronized (gateway.store.identities()) {
            assertThat(browser.json("DELETE", "session").get("everywhere").asBoolean())
                    .isFalse();
            assertThat(browser.get("s3?/").body()).contains("has signed out");
        }
    }

    @Test
    void deactivatingTheKeyEndsTheSession() {
        Iam iam = new Iam(gateway.store.identities(), gateway.clock);
        iam.change(rows -> Users.create(rows, "bob"));
        AccessKeys.Created key = iam.run(rows -> AccessKeys.create(rows, "bob", 0));
        browser.signIn(key.key().getName(), key.secret());
        browser.headers.put("Content-Type", "application/x-www-form-urlencoded");

        String form = "Version=2010-05-08&Action=UpdateAccessKey&Status=Inactive&AccessKeyId="
                + key.key().getName();
        assertThat(browser.send("POST", "s3?/", form).statusCode()).isEqualTo(200);

        assertThat(browser.get("api?/?Action=GetConsoleUser").body()).contains("InvalidClientTokenId");
        assertThat(browser.signIn(key.key().getName(), key.secret()).statusCode())
                .isEqualTo(403);
    }

    @Test
    void onlyConsoleTokensWorkAsCookiesAndOnlyOnTheConsolePort() {
        browser.signIn(ACCESS_ID, SECRET);
        assertThat(ConsoleClient.send("GET", gateway.endpoint().resolve("/"), browser.headers, "")
                        .statusCode())
                .isEqualTo(403);

        try (StsClient sts = gateway.sts(AwsBasicCredentials.create(ACCESS_ID, SECRET))) {
            browser.useToken(sts.getSessionToken().credentials().sessionToken());
        }
        // Without an id, the token reaches the gateway's own check.
        browser.headers.remove("X-Ozone-Console");
        assertThat(browser.get("s3?/").body()).contains("InvalidToken");
    }

    @Test
    void pagesOfOtherOriginsChangeNothing() {
        browser.signIn(ACCESS_ID, SECRET);
        Map<String, String> own = Map.copyOf(browser.headers);
        List<Runnable> forgeries = List.of(
                () -> browser.headers.remove("X-Ozone-Console"),
                () -> browser.headers.remove("Origin"),
                () -> browser.headers.put("Origin", "null"),
                () -> browser.headers.put("Origin", gateway.endpoint().toString()),
                () -> browser.headers.put("Sec-Fetch-Site", "same-site"));
        for (Runnable forgery : forgeries) {
            browser.headers.putAll(own);
            forgery.run();
            assertThat(browser.send("PUT", "s3?/forged", "").statusCode()).isEqualTo(403);
            assertThat(browser.send("DELETE", "session", "").statusCode()).isEqualTo(403);
            assertThat(browser.signIn(ACCESS_ID, SECRET).statusCode()).isEqualTo(403);
        }
        assertThat(browser.get("s3?/").statusCode())
                .as("a read from the same site")
                .isEqualTo(403);
        assertThat(gateway.s3.listBuckets().buckets()).isEmpty();
    }

    @Test
    void failedSignInsMustWaitLongerEachTimeAndLockNobodyElseOut() {
        gateway.clock.stopNanos();
        gateway.store.addSecret("AKIDOTHER", "other-secret", "olga");
        for (int i = 0; i < 5; i++) {
            assertThat(browser.signIn(ACCESS_ID, "guess").statusCode()).isEqualTo(403);
        }
        assertThat(browser.signIn(ACCESS_ID, SECRET).statusCode()).isEqualTo(429);
        assertThat(browser.signIn("AKIDOTHER", "other-secret").statusCode()).isEqualTo(200);

        gateway.clock.move(Duration.ofSeconds(2));
        assertThat(browser.signIn(ACCESS_ID, "guess").statusCode()).isEqualTo(403);
        gateway.clock.move(Duration.ofSeconds(2));
        assertThat(browser.signIn(ACCESS_ID, SECRET).statusCode()).isEqualTo(429);
        gateway.clock.move(Duration.ofSeconds(2));
        assertThat(browser.signIn(ACCESS_ID, SECRET).statusCode()).isEqualTo(200);
    }

    @Test
    void signInsAndRequestsAreAuditedWithoutSecrets() {
        List<String> lines = new CopyOnWriteArrayList<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                lines.add(event.getFormattedMessage());
            }
        };
        Logger logger = (Logger) LoggerFactory.getLogger(AuditLog.S3_GATEWAY);
        Level before = logger.getLevel();
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(Level.INFO);
        try {
            String unknownKey = browser.signIn(SECRET, ACCESS_ID).body();
            assertThat(browser.signIn(ACCESS_ID, "guess").body()).isEqualTo(unknownKey);
            browser.signIn(ACCESS_ID, SECRET);
            browser.send("PUT", "s3?/audited", "");
            browser.send("POST", "api?/audited?Action=CreateSnapshot&Snapshot=monday", "");

            Awaitility.await()
                    .untilAsserted(() -> assertThat(lines)
                            .anyMatch(line -> line.matches(".*CONSOLE_SIGN_IN.*AKIDTEST.*FAILURE.*"))
                            .anyMatch(line -> line.matches(".*alice.*CONSOLE_SIGN_IN.*SUCCESS.*"))
                            .anyMatch(line -> line.matches(".*alice.*CREATE_BUCKET.*audited.*SUCCESS.*"))
                            .anyMatch(line -> line.matches(".*alice.*CREATE_SNAPSHOT.*audited.*monday.*"))
                            .noneMatch(line -> line.contains(SECRET) || line.contains(browser.token())));
        } finally {
            logger.detachAppender(appender);
            logger.setLevel(before);
        }
    }

    @Test
    void aSignInThatIsNotUtf8IsABadRequest() throws IOException {
        assertThat(signInAsLatin1("Connection: close\r\nContent-Length: 3\r\n\r\n{é}"))
                .startsWith("HTTP/1.1 400")
                .contains("InvalidRequest");
    }

    @Test
    void aRefusalBeforeTheBodyAnnouncesTheEndOfTheConnection() throws IOException {
        assertThat(signInAsLatin1("Content-Length: 100000\r\n\r\n"))
                .startsWith("HTTP/1.1 400")
                .contains("Connection: close");
    }

    /** Returns all that arrives until the connection ends. @param rest more headers, and the body */
    private String signInAsLatin1(String rest) throws IOException {
        URI console = URI.create(browser.origin);
        StringBuilder head =
                new StringBuilder("POST /console/session HTTP/1.1\r\nHost: " + console.getAuthority() + "\r\n");
        browser.headers.forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
        try (Socket socket = new Socket(console.getHost(), console.getPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write((head + rest).getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** The gateway reads a form in one thread, and there are more such senders than the console port has threads. */
    @Test
    void stalledRequestsDoNotStarveTheHealthChecks() throws IOException {
        browser.signIn(ACCESS_ID, SECRET);
        URI console = URI.create(browser.origin);
        StringBuilder head =
                new StringBuilder("POST /console/s3?/ HTTP/1.1\r\nHost: " + console.getAuthority() + "\r\n");
        browser.headers.forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
        head.append("Content-Type: application/x-www-form-urlencoded\r\nContent-Length: 9\r\n");
        head.append("Expect: 100-continue\r\n\r\n");
        List<Socket> stalled = new ArrayList<>();
        try {
            for (int i = 0; i < 40; i++) {
                Socket socket = new Socket(console.getHost(), console.getPort());
                stalled.add(socket);
                socket.setSoTimeout(20_000);
                socket.getOutputStream().write(head.toString().getBytes(StandardCharsets.US_ASCII));
                assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 100");
            }
            HttpResponse<String> health = ConsoleClient.send("GET", console.resolve("/health"), Map.of(), "");
            assertThat(health.body()).isEqualTo("alive\n");
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }
}
