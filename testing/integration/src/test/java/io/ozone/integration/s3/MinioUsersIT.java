package io.ozone.integration.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ozone.client.OzoneClient;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.harness.Invocation;
import io.ozone.harness.Repository;
import io.ozone.harness.process.Spawner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;

/** Imports the users of a MinIO server on loopback, and sends the same requests to both stores with each key. */
@Tag("soak")
@Timeout(900)
@EnabledIf(value = "isInstalled", disabledReason = "run 'testing/install-programs minio', and the same for mc")
final class MinioUsersIT {
    private static final Path MINIO = Repository.cache().resolve("minio/bin/minio");
    private static final Path MC = Repository.cache().resolve("mc/bin/mc");
    private static final AwsBasicCredentials ROOT = AwsBasicCredentials.create("chief", "chief-secret");
    private static final List<String> BUCKETS = List.of("photos", "web-logs");
    private static final List<String> OBJECTS = List.of("pub/a", "secret/a", "home/a");
    private static final String ALL = "{'Effect':'Allow','Action':['s3:*'],'Resource':['@*']}";
    private static final String TAGS = "<Tagging><TagSet><Tag><Key>a</Key><Value>b</Value></Tag></TagSet></Tagging>";
    private static final String VERSIONING =
            "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>";

    /** The users and their statements. An at sign stands for the prefix of S3's ARNs. */
    private static final Map<String, String> POLICIES = Map.ofEntries(
            Map.entry("star", allow("s3:*", "photos/*")),
            Map.entry("suffix", allow("s3:*", "*-logs")),
            Map.entry("start", allow("s3:*", "web*")),
            Map.entry("getter", allow("s3:Get*", "photos/*")),
            Map.entry("lister", allow("s3:ListBucket", "photos")),
            Map.entry("versions", allow("s3:GetObjectVersion", "photos/*")),
            Map.entry("purger", allow("s3:DeleteObjectVersion", "photos/*")),
            Map.entry("deleter", allow("s3:DeleteObject", "photos/*")),
            Map.entry("home", allow("s3:*", "photos/${aws:username}/*")),
            Map.entry("no-read", ALL + "," + deny("s3:GetObject", "photos/secret/*")),
            Map.entry("no-version", ALL + "," + deny("s3:GetObjectVersion", "photos/secret/*")),
            Map.entry("no-delete", ALL + "," + deny("s3:DeleteObject", "*")),
            Map.entry("no-purge", ALL + "," + deny("s3:DeleteObjectVersion", "*")),
            Map.entry("no-tags", ALL + "," + deny("s3:GetObjectTagging", "*")),
            Map.entry("no-bucket", ALL + "," + deny("s3:*", "photos/*")),
            Map.entry("no-folder", ALL + "," + deny("s3:*", "photos/secret/*")),
            Map.entry("prefix", when(allow("s3:ListBucket", "photos"), "StringLike", "s3:prefix", "pub/*")),
            Map.entry("top", when(allow("s3:ListBucket", "photos"), "StringEquals", "s3:prefix", "")),
            Map.entry("tls", ALL + "," + when(deny("s3:PutObject", "*"), "Bool", "aws:SecureTransport", "false")),
            Map.entry("near", when(allow("s3:GetObject", "*"), "IpAddress", "aws:SourceIp", "127.0.0.0/8")),
            Map.entry(
                    "kind", ALL + "," + when(deny("s3:PutObject", "*"), "StringEquals", "aws:principaltype", "User")));

    @TempDir
    Path directory;

    private final Map<String, AwsBasicCredentials> keys = new LinkedHashMap<>();
    private Process server;
    private String address;
    private int files;

    static boolean isInstalled() {
        return Files.isExecutable(MINIO) && Files.isExecutable(MC);
    }

    private static String allow(String action, String resource) {
        return "{'Effect':'Allow','Action':['" + action + "'],'Resource':['@" + resource + "']}";
    }

    private static String deny(String action, String resource) {
        return allow(action, resource).replace("Allow", "Deny");
    }

    private static String when(String statement, String operator, String key, String value) {
        return statement.substring(0, statement.length() - 1)
                + ",'Condition':{'%s':{'%s':['%s']}}}".formatted(operator, key, value);
    }

    @AfterEach
    void stopServer() throws InterruptedException {
        server.destroyForcibly().waitFor();
    }

    @Test
    void noKeyGainsAPermissionAndOnlyKnownOnesAreLost() throws Exception {
        RawClient minio = startMinio();
        createIdentities();
        Path export = directory.resolve("export.zip");
        mc("admin", "cluster", "iam", "export", "old", "--output", export.toString());

        try (EmbeddedCluster cluster = EmbeddedCluster.at(directory.resolve("cluster"))
                        .ephemeralPorts()
                        .datanodes(1)
                        .set("ozone.cli.request.timeout", "2m")
                        .start();
                OzoneClient client = cluster.client()) {
            cluster.awaitWritable(Duration.ofSeconds(120));
            client.setS3Secret(ROOT.accessKeyId(), ROOT.secretAccessKey(), "");
            Invocation done = Invocation.of(cluster.clientSettings(), "iam import " + export);
            assertThat(done.out())
                    .as(done.err())
                    .contains("inactive  key kind:", "inactive  key paused:", "skipped   key of-root:")
                    .doesNotContain("-secret");

            Set<String> atSource = allowed(minio);
            Set<String> here = allowed(new RawClient(cluster.s3Endpoint()));
            assertThat(atSource).hasSizeGreaterThan(500);
            assertThat(without(here, atSource)).as("gained").isEmpty();
            assertThat(without(atSource, here).stream().filter(lost -> !isKnownLoss(lost)))
                    .as("lost")
                    .isEmpty();

            mc("admin", "cluster", "iam", "export", "old", "--output", export + "2");
            assertThat(Invocation.of(cluster.clientSettings(), "iam import " + export + "2")
                            .out())
                    .contains("users 0, groups 0, policies 0, keys 0")
                    .doesNotContain("differs");
            address = cluster.s3Endpoint().getAuthority();
            mc("alias", "set", "new", "http://" + address, "jürgen", "jürgen-secret", "--api", "s3v4");
            mc("cat", "new/photos/pub/a");
        }
    }

    /** Without s3:ListAllMyBuckets, MinIO lists the usable buckets. It also pretends to set a private ACL. */
    private static boolean isKnownLoss(String request) {
        return request.endsWith(" GET /")
                || request.endsWith("?acl x-amz-acl:private")
                || request.startsWith("kind ")
                || request.startsWith("of-root ");
    }

    private static Set<String> without(Set<String> all, Set<String> others) {
        Set<String> rest = new TreeSet<>(all);
        rest.removeAll(others);
        return rest;
    }

    private void createIdentities() throws Exception {
        for (Map.Entry<String, String> policy : POLICIES.entrySet()) {
            mc("admin", "policy", "create", "old", policy.getKey(), file(policy.getValue()));
            user(policy.getKey(), policy.getKey());
        }
        for (String builtIn : List.of("readonly", "writeonly", "readwrite", "consoleAdmin", "diagnostics")) {
            user(builtIn, builtIn);
        }
        user("odd name/#:!", "readonly");
        user("jürgen", "readonly");
        keys.remove("jürgen");
        user("member", "lister");
        user("paused", "readonly");
        user("gone", "readwrite");
        mc("admin", "group", "add", "old", "team", "member");
        mc("admin", "policy", "attach", "old", "no-read", "--group", "team");
        mc("admin", "group", "add", "old", "off", "paused");
        mc("admin", "policy", "attach", "old", "readwrite", "--group", "off");
        mc("admin", "group", "disable", "old", "off");

        account("inherits", "member");
        account("of-home", "home");
        account("narrow", "readwrite", "--policy", file(allow("s3:*", "photos/pub/*")));
        account("wide", "readonly", "--policy", file(ALL));
        account("denying", "readwrite", "--policy", file(POLICIES.get("no-read")));
        account("admin-only", "readwrite", "--policy", file("{'Effect':'Allow','Action':['admin:ServerInfo']}"));
        account(
                "expiring",
                "readonly",
                "--expiry",
                LocalDate.now(ZoneOffset.UTC).plusDays(9).toString());
        account("of-root", ROOT.accessKeyId());
        account("stopped", "readwrite");
        mc("admin", "user", "svcacct", "disable", "old", "stopped");
        mc("admin", "user", "disable", "old", "gone");
    }

    private void user(String name, String policy) throws Exception {
        keys.put(name, AwsBasicCredentials.create(name, name + "-secret"));
        mc("admin", "user", "add", "old", name, name + "-secret");
        mc("admin", "policy", "attach", "old", policy, "--user", name);
    }

    private void account(String id, String parent, String... options) throws Exception {
        keys.put(id, AwsBasicCredentials.create(id, id + "-secret"));
        mc(Stream.concat(
                        Stream.of("admin", "user", "svcacct", "add", "old", parent),
                        Stream.concat(
                                Stream.of("--access-key", id, "--secret-key", id + "-secret"), Stream.of(options)))
                .toArray(String[]::new));
    }

    private String file(String statements) throws IOException {
        String policy = "{'Version':'2012-10-17','Statement':[" + statements + "]}";
        return Files.writeString(
                        directory.resolve("policy" + ++files),
                        policy.replace('\'', '"').replace("@", "arn:aws:s3:::"))
                .toString();
    }

    /** The requests that succeed, each with its key. */
    private Set<String> allowed(RawClient store) {
        for (String bucket : BUCKETS) {
            assertThat(store.sendAs(ROOT, "PUT", "/" + bucket, "").status()).isEqualTo(200);
            assertThat(store.sendAs(ROOT, "PUT", "/" + bucket + "?versioning", VERSIONING)
                            .status())
                    .isEqualTo(200);
        }
        Set<String> allowed = new TreeSet<>();
        keys.forEach((name, key) -> {
            Requests requests = (method, target, body, headers) -> {
                RawClient.Answer answer = store.sendAs(key, method, target, body, headers);
                if (answer.status() < 300) {
                    allowed.add(name + " " + method + " " + target.replaceAll("versionId=.*", "versionId")
                            + (headers.length == 0 ? "" : " " + String.join(":", headers)));
                }
            };
            requests.send("GET", "/", "");
            requests.send("PUT", "/web-new", "");
            store.sendAs(ROOT, "PUT", "/web-new", "");
            requests.send("DELETE", "/web-new", "");
            store.sendAs(ROOT, "DELETE", "/web-new", "");
            for (String bucket : BUCKETS) {
                sendForBucket(requests, "/" + bucket);
                OBJECTS.forEach(object -> sendForObject(store, requests, "/" + bucket + "/" + object));
            }
        });
        return allowed;
    }

    private interface Requests {
        void send(String method, String target, String body, String... headers);
    }

    private static void sendForBucket(Requests requests, String bucket) {
        for (String query : List.of(
                "", "?prefix=", "?prefix=pub/", "?prefix=secret/", "?versions", "?uploads", "?versioning", "?acl")) {
            requests.send("GET", bucket + query, "");
        }
        requests.send("PUT", bucket + "?versioning", VERSIONING);
        requests.send("PUT", bucket + "?acl", "", "x-amz-acl", "authenticated-read");
        requests.send("DELETE", bucket + "?policy", "");
    }

    private static void sendForObject(RawClient store, Requests requests, String object) {
        String version =
                "versionId=" + store.sendAs(ROOT, "PUT", object, "text").header("x-amz-version-id");
        for (String query : List.of("", "?" + version, "?tagging", "?tagging&" + version)) {
            requests.send("GET", object + query, "");
        }
        requests.send("PUT", object + "?tagging", TAGS);
        requests.send("PUT", object + "?acl", "", "x-amz-acl", "public-read");
        requests.send("PUT", object + "?acl", "", "x-amz-acl", "private");
        requests.send("PUT", object, "new", "x-amz-acl", "private");
        requests.send("PUT", object, "new");
        requests.send("DELETE", object, "");
        requests.send("DELETE", object + "?" + version, "");
        store.sendAs(ROOT, "PUT", object, "text");
    }

    private RawClient startMinio() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            address = "127.0.0.1:" + free.getLocalPort();
        }
        server = Spawner.start(
                List.of(
                        MINIO.toString(),
                        "server",
                        "--address",
                        address,
                        directory.resolve("minio").toString()),
                Map.of(
                        "HOME", directory.toString(),
                        "MINIO_ROOT_USER", ROOT.accessKeyId(),
                        "MINIO_ROOT_PASSWORD", ROOT.secretAccessKey(),
                        "MINIO_UPDATE", "off",
                        "MINIO_BROWSER", "off"),
                directory.resolve("minio.log"));
        RawClient minio = new RawClient(URI.create("http://" + address));
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(() -> minio.sendAs(ROOT, "GET", "/", "").status() == 200);
        return minio;
    }

    private void mc(String... words) throws Exception {
        List<String> command = new ArrayList<>(List.of(MC.toString()));
        command.addAll(List.of(words));
        Path log = directory.resolve("mc" + ++files + ".log");
        String host = "http://" + ROOT.accessKeyId() + ":" + ROOT.secretAccessKey() + "@" + address;
        int exitCode = Spawner.start(command, Map.of("HOME", directory.toString(), "MC_HOST_old", host), log)
                .waitFor();
        assertThat(exitCode).as("%s: %s", command, Files.readString(log)).isZero();
    }
}
