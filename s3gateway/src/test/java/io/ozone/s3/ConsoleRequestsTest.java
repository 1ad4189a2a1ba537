package io.ozone.s3;

import static io.ozone.s3.ConsoleClient.object;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.s3.auth.AssumedRole;
import io.ozone.s3.auth.SessionTokens;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Roles;
import io.ozone.s3.iam.Users;
import io.ozone.s3.keys.KeyRing;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.core.sync.RequestBody;
import tools.jackson.databind.JsonNode;

/** What a signed-in browser can read and change through the console. */
@Tag("slow")
final class ConsoleRequestsTest extends GatewayTest {
    private static final String LIST_BUCKETS = "api?/?Action=ListUsableBuckets&delimiter=/";
    private static final Map<String, String> CHANGES = Map.of(
            "PutBucketQuota", "&Bytes=1&Keys=1",
            "PutBucketReplication", "&Replication=1",
            "PutSnapshotSchedule", "&Hourly=1&Daily=1&Weekly=1&Monthly=1",
            "CreateSnapshot", "&Snapshot=s",
            "DeleteSnapshot", "&Snapshot=s",
            "RestoreSnapshot", "&Snapshot=s");

    private static int users;

    private final Iam iam = new Iam(gateway.store.identities(), gateway.clock);
    private final ConsoleClient owner = new ConsoleClient(gateway.gateway);

    @BeforeEach
    void signIn() {
        owner.signIn(TestGateway.ACCESS_ID, TestGateway.SECRET);
    }

    @Test
    void aGatewayThatCantCountTheDatanodesOffersAllCodes() {
        JsonNode info = owner.json("GET", "api?/" + bucket + "?Action=GetBucketInfo&Offers=true");

        assertThat(info.has("datanodes")).isFalse();
        assertThat(info.get("offers").toString()).contains("EC/rs-10-4-1024k", "survives 4 lost datanodes");
    }

    @Test
    void theConsoleSeesTheErasureCodeThatARestoreMustKeep() {
        owner.send("PUT", "s3?/striped", "");
        owner.headers.put("x-amz-storage-class", "STANDARD_IA");
        owner.headers.put("x-amz-meta-storage-config", "rs-6-3");
        assertThat(owner.send("PUT", "s3?/striped/key", "text").statusCode()).isEqualTo(200);
        owner.headers.keySet().removeIf(name -> name.startsWith("x-amz-"));

        assertThat(owner.send("HEAD", "s3?/striped/key", "").headers().firstValue("X-Ozone-Erasure-Code"))
                .hasValue("rs-6-3-1024k");
        assertThat(gateway.s3
                        .headObject(request -> request.bucket("striped").key("key"))
                        .sdkHttpResponse()
                        .firstMatchingHeader("X-Ozone-Erasure-Code"))
                .isEmpty();
    }

    @Test
    @Timeout(60)
    void aRequestThatFailsWithAJavaErrorIsAnswered() {
        owner.send("PUT", "s3?" + object(bucket, "key"), "text");
        gateway.store.beforeNextLookup(() -> {
            throw new NoClassDefFoundError("of a jar that was replaced");
        });

        HttpResponse<String> response = owner.get("s3?" + object(bucket, "key"));

        assertThat(response.statusCode()).isEqualTo(500);
        assertThat(response.body()).contains("InternalError", "its log has request");
    }

    @Test
    void oddKeysReachTheirOwnObjects() {
        List<String> keys = TestGateway.oddKeys();
        keys.forEach(key -> owner.send("PUT", "s3?" + object(bucket, key), "of " + key));
        assertThat(names(s3.listObjectsV2(request -> request.bucket(bucket).encodingType("url"))))
                .containsExactlyInAnyOrderElementsOf(keys);
        for (String key : keys) {
            assertThat(owner.get("s3?" + object(bucket, key)).body()).isEqualTo("of " + key);
            if (!key.equals("..")) {
                URI link = URI.create(share(owner, key, 60).get("url").asString());
                assertThat(link.getRawPath().split("/")).doesNotContain(".", "..");
                assertThat(fetch(link).body()).isEqualTo("of " + key);
            }
            assertThat(owner.send("DELETE", "s3?" + object(bucket, key), "").statusCode())
                    .isEqualTo(204);
        }
        assertThat(s3.listObjectsV2(request -> request.bucket(bucket)).contents())
                .isEmpty();
    }

    @Test
    void storedContentIsAnAttachmentInASandboxUnlessItIsARasterImage() {
        for (String type :
                List.of("text/html", "image/svg+xml", "application/pdf", "image/png, text/html", "image/png")) {
            s3.putObject(
                    request -> request.bucket(bucket)
                            .key("dir/a\"b")
                            .contentType(type)
                            .contentDisposition("inline")
                            .cacheControl("public, max-age=999"),
                    RequestBody.fromString("<script>alert(1)</script>"));
            for (String override :
                    List.of("", "?response-content-type=text/html&response-content-disposition=inline")) {
                HttpHeaders headers =
                        owner.get("s3?" + object(bucket, "dir/a\"b") + override).headers();
                boolean image = type.equals("image/png") && override.isEmpty();
                assertThat(headers.allValues("Content-Type"))
                        .containsExactly(image ? type : "application/octet-stream");
                assertThat(headers.allValues("Content-Disposition"))
                        .containsExactly((image ? "inline" : "attachment") + "; filename*=UTF-8''a%22b");
                assertThat(headers.allValues("Content-Security-Policy"))
                        .singleElement()
                        .asString()
                        .startsWith("sandbox;");
                assertThat(headers.allValues("X-Content-Type-Options")).containsExactly("nosniff");
                assertThat(headers.allValues("Cache-Control")).containsExactly("no-store");
            }
        }
        assertThat(owner.get("").headers().firstValue("Content-Security-Policy").orElseThrow())
                .contains("default-src 'none'", "script-src 'self';", "frame-ancestors 'none'");
    }

    @Test
    void theCorsRulesOfABucketDoNotOpenTheConsole() {
        s3.putBucketCors(request -> request.bucket(bucket)
                .corsConfiguration(cors -> cors.corsRules(rule -> rule.allowedOrigins("http://*")
                        .allowedMethods("GET", "PUT")
                        .allowedHeaders("*"))));
        put("key", "private");
        owner.headers.put("Origin", "http://other.example");
        owner.headers.put("Access-Control-Request-Method", "PUT");
        for (String method : List.of("GET", "OPTIONS")) {
            assertThat(owner.send(method, "s3?" + object(bucket, "key"), "")
                            .headers()
                            .map()
                            .keySet())
                    .noneMatch(name -> name.startsWith("access-control"));
        }
    }

    @Test
    void eachCallNeedsItsOwnActionOnItsOwnBucket() {
        put("key", "private");
        ConsoleClient ofS3 = userWith(allow("s3:List*", "*"));
        for (String read : List.of("GetBucketInfo", "ListSnapshots")) {
            assertThat(ofS3.get("api?/" + bucket + "?Action=" + read).statusCode())
                    .isEqualTo(403);
        }
        assertThat(ofS3.json("GET", LIST_BUCKETS + "&Prefix=" + bucket).findValues("info"))
                .isEmpty();
        assertThat(ofS3.send("POST", "api?/" + bucket + "/key?Action=CreateShareLink&Seconds=1", "")
                        .statusCode())
                .isEqualTo(403);

        gateway.store.addSecret("AKIDDEFAULT", "secret", "with-default-rights");
        ConsoleClient stranger = new ConsoleClient(gateway.gateway);
        stranger.signIn("AKIDDEFAULT", "secret");
        for (ConsoleClient client : List.of(ofS3, stranger, userWith(allow("ozone:*", "arn:aws:s3:::other")))) {
            assertThat(allowedChanges(client)).isEmpty();
            assertThat(client.get("api?/?Action=GetClusterState").statusCode()).isEqualTo(403);
        }
        for (String action : CHANGES.keySet()) {
            assertThat(allowedChanges(userWith(allow("ozone:" + action, "arn:aws:s3:::" + bucket))))
                    .containsExactly(action);
        }
        s3.putBucketPolicy(request -> request.bucket(bucket)
                .policy("{\"Statement\":{\"Effect\":\"Allow\",\"Principal\":\"*\",\"NotAction\":\"s3:Delete*\","
                        + "\"Resource\":\"arn:aws:s3:::" + bucket + "\"}}"));
        assertThat(allowedChanges(stranger)).isEmpty();
        assertThat(allowedChanges(owner)).containsExactly("PutBucketQuota");
        s3.deleteBucketPolicy(request -> request.bucket(bucket));
        assertThat(owner.get("api?/" + bucket + "?Action=DeleteSnapshot&Snapshot=s")
                        .body())
                .as("a change by GET")
                .contains("DeleteSnapshot&apos; is not implemented");
    }

    /** The store in memory answers NotImplemented to the changes that were allowed. */
    private List<String> allowedChanges(ConsoleClient client) {
        return CHANGES.keySet().stream()
                .filter(action -> client.send("POST", "api?/" + bucket + "?Action=" + action + CHANGES.get(action), "")
                                .statusCode()
                        != 403)
                .toList();
    }

    @Test
    void aUserSeesOnlyTheBucketsAndFoldersThatItMayUse() {
        s3.createBucket(request -> request.bucket("shared-by-policy"));
        ConsoleClient client = userWith("""
                {"Effect": "Allow", "Action": "s3:ListBucket", "Resource": "arn:aws:s3:::%s",
                 "Condition": {"StringLike": {"s3:prefix": "home/${aws:username}/*"}}}""".formatted(bucket));
        String name = "user-" + users;
        s3.putBucketPolicy(request -> request.bucket("shared-by-policy").policy("""
                {"Statement": [
                  {"Effect": "Allow", "Principal": {"AWS": "arn:aws:iam:::user/%s"}, "Action": "s3:PutObject",
                   "Resource": "arn:aws:s3:::shared-by-policy/*"},
                  {"Effect": "Allow", "Principal": {"AWS": "arn:aws:iam:::user/other"}, "Action": "s3:ListBucket",
                   "Resource": "arn:aws:s3:::shared-by-policy", "Condition": {"StringLike": {"s3:prefix": "merger/*"}}}]}
                """.formatted(name)));
        s3.createBucket(request -> request.bucket("unrelated"));

        assertThat(client.json("GET", LIST_BUCKETS).findValuesAsString("name"))
                .containsExactly(bucket, "shared-by-policy");
        assertThat(client.get("api?/" + bucket + "?Action=ListUsableFolders").body())
                .isEqualTo("{\"folders\":[\"home/" + name + "/\"]}");
        assertThat(client.get("api?/shared-by-policy?Action=ListUsableFolders").body())
                .isEqualTo("{\"folders\":[]}");
        assertThat(client.get("s3?/").statusCode()).isEqualTo(403);
        assertThat(client.get("s3?/" + bucket).statusCode()).isEqualTo(403);
        assertThat(userWith(allow("s3:ListAllMyBuckets", "*"))
                        .json("GET", LIST_BUCKETS)
                        .findValuesAsString("name"))
                .contains("unrelated");
    }

    @Test
    void aShareLinkEndsWithItsKeyAndWithThePermission() {
        put("key", "shared");
        long keyExpires = (gateway.clock.millis() / 1000 + 3600) * 1000;
        ConsoleClient client = userWith(allow("s3:GetObject", "*"), keyExpires);
        JsonNode link = share(client, "key", 86_400);
        URI url = URI.create(link.get("url").asString());
        assertThat(link.get("expires").asLong()).isEqualTo(keyExpires);
        assertThat(url.getQuery()).doesNotContain("Token");
        assertThat(fetch(url).body()).isEqualTo("shared");

        iam.change(rows -> Grants.deleteInline(rows, Kind.USER, "user-" + users, "policy"));
        gateway.clock.move(Duration.ofSeconds(5));
        assertThat(fetch(url).statusCode()).isEqualTo(403);
    }

    @Test
    void theShareLinkOfARoleEndsWithTheSessionAndItsTokenIsNoCookie() {
        put("key", "shared");
        String trust = """
                {"Statement": {"Effect": "Allow", "Principal": {"AWS": "*"}, "Action": "sts:AssumeRole"}}""";
        String id = iam.run(rows -> Roles.create(rows, "readers", trust)).getId();
        iam.change(rows -> Grants.putInline(rows, Kind.ROLE, "readers", "policy", policy(allow("s3:GetObject", "*"))));
        SessionTokens.Issued session = new SessionTokens(new KeyRing(gateway.store, gateway.clock), gateway.clock)
                .issueForWebIdentity(
                        new AssumedRole("readers", id, 0, "", Map.of()), Duration.ofHours(1), "dana", "", true);
        ConsoleClient client = new ConsoleClient(gateway.gateway);
        client.useToken(session.token());

        JsonNode link = share(client, "key", 86_400);
        URI url = URI.create(link.get("url").asString());
        assertThat(link.get("expires").asLong()).isEqualTo(session.expires().toEpochMilli());
        assertThat(fetch(url).body()).isEqualTo("shared");
        client.useToken(URLDecoder.decode(
                url.getRawQuery().replaceFirst(".*Security-Token=([^&]+).*", "$1"), StandardCharsets.UTF_8));
        client.headers.remove("X-Ozone-Console");
        assertThat(client.get("s3?" + object(bucket, "key")).body()).contains("InvalidToken");
    }

    @Test
    void theClusterStateHasTheTrafficAndSaysThatThereIsNoRecon() {
        ConsoleClient operator = userWith(allow("ozone:GetClusterState", "*"));
        put("key", "x".repeat(1_000_000));
        gateway.clock.move(Duration.ofSeconds(5));
        Awaitility.await().untilAsserted(() -> {
            JsonNode state = operator.json("GET", "api?/?Action=GetClusterState");
            assertThat(state.at("/recon/configured").asBoolean()).isFalse();
            assertThat(state.get("traffic").values())
                    .anyMatch(point -> point.get("received").asLong() >= 1_000_000
                            && point.get("p99Millis").asDouble() > 0);
        });
    }

    private JsonNode share(ConsoleClient client, String key, int seconds) {
        return client.json("POST", "api?" + object(bucket, key) + "?Action=CreateShareLink&Seconds=" + seconds);
    }

    private static HttpResponse<String> fetch(URI link) {
        return ConsoleClient.send("GET", link, Map.of(), "");
    }

    @Test
    void aQueryIsForTheConsoleAndNeverForIam() {
        ConsoleClient user = userWith(allow("iam:*", "*"));
        assertThat(user.send("POST", "api?/?Action=ValidatePolicy", policy(allow("s3:*", "*")))
                        .statusCode())
                .isEqualTo(200);
        user.get("s3?/?Action=CreateUser&Version=2010-05-08&UserName=linked");
        assertThat(iam.run(rows -> rows.find(Kind.USER, "linked")).isEmpty()).isTrue();
    }

    private ConsoleClient userWith(String statement) {
        return userWith(statement, 0);
    }

    private ConsoleClient userWith(String statement, long keyExpiresMillis) {
        String name = "user-" + ++users;
        iam.change(rows -> Users.create(rows, name));
        iam.change(rows -> Grants.putInline(rows, Kind.USER, name, "policy", policy(statement)));
        AccessKeys.Created key = iam.run(rows -> AccessKeys.create(rows, name, keyExpiresMillis));
        ConsoleClient client = new ConsoleClient(gateway.gateway);
        assertThat(client.signIn(key.key().getName(), key.secret()).statusCode())
                .isEqualTo(200);
        return client;
    }

    private static String policy(String statement) {
        return "{\"Version\": \"2012-10-17\", \"Statement\": " + statement + "}";
    }

    private static String allow(String action, String resource) {
        return "{\"Effect\": \"Allow\", \"Action\": \"%s\", \"Resource\": \"%s\"}".formatted(action, resource);
    }
}
