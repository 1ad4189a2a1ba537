package io.ozone.integration.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.OzoneClient;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.harness.Invocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import tools.jackson.databind.json.JsonMapper;

/** {@code ozone iam import} with exports as MinIO and AWS write them. Quotes in JSON are single ones here. */
final class IamImportIT {
    private static final AwsBasicCredentials OWNER = AwsBasicCredentials.create("owner", "owner-secret");
    private static final String ALL = policy("{'Effect':'Allow','Action':['s3:*'],'Resource':['arn:aws:s3:::*']}");
    private static final String READS =
            policy("{'Effect':'Allow','Action':['s3:GetObject'],'Resource':['arn:aws:s3:::data/*']}");
    private static final String STRANGE = policy("{'Effect':'Deny','Action':['s3:PutObject'],'Resource':['*'],"
            + "'Condition':{'StringEquals':{'aws:PrincipalType':['User']}}}");
    private static final String HOME =
            policy("{'Effect':'Allow','Action':['s3:*'],'Resource':['arn:aws:s3:::data/${aws:username}/*']}");

    /** Longer than Ozone's own secrets may be. */
    private static final String SECRET = "hidden é/+ ".repeat(30) + "end";

    @TempDir
    static Path directory;

    private static EmbeddedCluster cluster;
    private static RawClient s3;

    /** The entries of MinIO's zip file, without their outer braces. */
    private final Map<String, String> entries = new HashMap<>();

    @BeforeAll
    static void start() {
        cluster = EmbeddedCluster.at(directory.resolve("cluster"))
                .ephemeralPorts()
                .datanodes(1)
                .set("ozone.cli.request.timeout", "2m")
                .set("ozone.administrators", "boss")
                .set("ozone.s3g.secret.cache.time", "0s")
                .set("ozone.om.server.list.max.size", "7")
                .start();
        cluster.awaitWritable(Duration.ofSeconds(60));
        try (OzoneClient client = cluster.client()) {
            client.setS3Secret(OWNER.accessKeyId(), OWNER.secretAccessKey(), "");
        }
        s3 = new RawClient(cluster.s3Endpoint());
        s3.sendAs(OWNER, "PUT", "/data", "");
        s3.sendAs(OWNER, "PUT", "/data/file", "text");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void keysKeepTheirPairsPoliciesStatusAndExpiry() throws IOException {
        user("ann", "readwrite");
        user("odd name!", "readwrite");
        add("users", "off", "{'secretKey':'" + SECRET + "','status':'disabled'}");
        add("user_mappings", "off", "{'policy':'readwrite'}");
        account("narrow", "ann", READS, "'status':'on','expiration':'2999-01-01T00:00:00Z'");
        account("lost-policy", "ann", "null", "'status':'on'");
        account("only-admin", "ann", policy("{'Effect':'Allow','Action':['admin:*']}"), "'status':'on'");
        account("old", "ann", ALL, "'status':'on','expiration':'2020-01-01T00:00:00Z'");
        account("of-off", "off", ALL, "'status':'on'");
        account("of-root", "root", ALL, "'status':'on'");
        add(
                "svcaccts",
                "of-ldap",
                "{'parent':'ann','secretKey':'" + SECRET + "','status':'on','claims':{'ldapUser':'a'}}");
        add("stsuser_mappings", "uid=eve", "{'policy':'readwrite'}");

        String planned = importMinio("--dry-run").out();
        assertThat(iam("user list")).doesNotContain("ann");
        Invocation done = importMinio("");
        assertThat(done.out()).isEqualTo(planned.replace("Would import", "Imported"));
        assertThat(done.out())
                .contains("skipped   key of-root", "skipped   key of-ldap", "skipped   user uid=eve")
                .contains("inactive  key lost-policy", "key old: it expired", "the root user");
        assertThat(done.exitCode()).isEqualTo(5);

        assertThat(Stream.of("ann", "odd name!").map(IamImportIT::access)).containsOnly("read write");
        assertThat(access("narrow")).isEqualTo("read");
        assertThat(Stream.of("off", "of-off", "lost-policy", "only-admin", "old", "of-root", "of-ldap"))
                .allMatch(id -> access(id).isEmpty());
        AwsBasicCredentials ann = AwsBasicCredentials.create("ann", SECRET);
        assertThat(Stream.of("private", "public-read"))
                .map(acl ->
                        s3.sendAs(ann, "PUT", "/data/new", "", "x-amz-acl", acl).status())
                .containsExactly(200, 403);
        assertThat(iam("key list ann")).contains("2999-01-01");
        assertThat(iam("explain ann iam:DeleteAccessKey arn:aws:iam:::user/ann"))
                .contains("no-self-service");
    }

    @Test
    void aPolicyThatCannotBeRepresentedOrIsMissingStopsItsHoldersEvenAfterEnabling() throws IOException {
        add("policies", "strange", STRANGE);
        user("direct", "readwrite,strange");
        user("missing", "readwrite,unknown");
        user("member", "readwrite");
        user("paused", "readwrite");
        add("groups", "odd", "{'status':'enabled','members':['member']}");
        add("group_mappings", "odd", "{'policy':'strange'}");
        add("groups", "stopped", "{'status':'disabled','members':['paused']}");
        List<String> many = IntStream.range(0, 11).mapToObj(i -> "many" + i).toList();
        many.forEach(name -> add("policies", name, ALL));
        user("crowded", String.join(",", many));

        assertThat(importMinio("").out()).contains("denying   policy strange: Ozone lacks the condition key");
        for (String user : List.of("direct", "missing", "member", "paused", "crowded")) {
            assertThat(iam("key list " + user)).contains("inactive");
            iam("key enable " + user);
            assertThat(access(user)).as(user).isEmpty();
        }
    }

    @Test
    void aNameThatMeansSomeoneHereGivesNothingAndTakesNothing() throws IOException {
        String named = "{'Statement':{'Effect':'Allow','Principal':{'AWS':'named'},'Action':'s3:GetObject',"
                + "'Resource':'arn:aws:s3:::data/*'}}";
        assertThat(s3.sendAs(OWNER, "PUT", "/data?policy", named.replace('\'', '"'))
                        .status())
                .isLessThan(300);
        Invocation.output(cluster.clientSettings(), "sh bucket addacl s3v/data -a group:staff:a[DEFAULT]");
        iam("group create admins");
        iam("policy attach AdministratorAccess --group admins");
        add("policies", "reads", READS);
        add("policies", "home", HOME);
        List.of("owner", "boss", "anonymous", "named", "worker", "joiner").forEach(name -> user(name, "reads"));
        user("a:b", "home");
        account("of-owner", "owner", ALL, "'status':'on'");
        add("groups", "staff", "{'status':'enabled','members':['worker']}");
        add("groups", "admins", "{'status':'enabled','members':['joiner']}");
        String before = iam("user info owner");

        assertThat(importMinio("").out())
                .contains("skipped   key owner", "renamed   group admins: it is named minio-admins")
                .contains(Stream.of("of-owner", "boss", "anonymous", "named", "worker", "a:b")
                        .map(id -> "inactive  key " + id + ":")
                        .toList());
        assertThat(access("joiner")).isEqualTo("read");
        assertThat(iam("user info owner")).isEqualTo(before);
        assertThat(s3.sendAs(OWNER, "GET", "/data/file", "").status()).isEqualTo(200);
    }

    @Test
    void aRepeatedImportUndoesNoDecisionOfAnAdministrator() throws IOException {
        user("again", "readwrite");
        account("stolen", "again", ALL, "'status':'on'");
        assertThat(importMinio("").exitCode()).isZero();
        assertThat(importMinio("").out()).contains("users 0, groups 0, policies 0, keys 0");

        iam("key revoke stolen");
        iam("key disable again");
        assertThat(importMinio("").out()).contains("skipped   key stolen");
        assertThat(access("stolen") + access("again")).isEmpty();
        importMinio("--restore-deleted");
        assertThat(access("stolen")).isEqualTo("read write");

        iam("policy attach AdministratorAccess --user again");
        account("later", "again", ALL, "'status':'on'");
        entries.compute("users", (_, users) -> users.replace("hidden", "changed"));
        assertThat(JsonMapper.shared()
                        .readTree(importMinio("--json").out())
                        .get("findings")
                        .valueStream())
                .map(finding -> finding.get("outcome").asString() + " "
                        + finding.get("subject").asString())
                .contains("differs user again", "differs key again", "inactive key later");
    }

    @Test
    void awsUsersGetTheirPermissionsForS3WithinTheirBoundaries() throws IOException {
        String admin = "'AttachedManagedPolicies':[{'PolicyArn':'arn:aws:iam::aws:policy/AdministratorAccess'}]";
        String boundary = "'PermissionsBoundary':{'PermissionsBoundaryArn':'arn:aws:iam::1:policy/%s'}";
        String managed = "{'Arn':'%s','PolicyVersionList':[{'IsDefaultVersion':false,'Document':" + ALL
                + "},{'IsDefaultVersion':true,'Document':%s}]}";
        String details = "{'UserDetailList':["
                + "{'UserName':'full'," + admin + "},"
                + "{'UserName':'grouped','GroupList':['readers']},"
                + "{'UserName':'bounded'," + admin + "," + boundary.formatted("reads") + "},"
                + "{'UserName':'unclear'," + admin + "," + boundary.formatted("absent") + "}],"
                + "'GroupDetailList':[{'GroupName':'readers','GroupPolicyList':[{'PolicyName':'r','PolicyDocument':"
                + READS + "}]}],'Policies':[" + managed.formatted("arn:aws:iam::1:policy/reads", READS) + ","
                + managed.formatted(
                        "arn:aws:iam::aws:policy/AdministratorAccess",
                        policy("{'Effect':'Allow','Action':'*','Resource':'*'}"))
                + "]}";
        Path account = Files.writeString(directory.resolve("account.json"), details.replace('\'', '"'));
        List<String> ids =
                Stream.of("0", "1", "2", "3").map("AKIAIOSFODNN7EXAMPL"::concat).toList();
        List<String> users = List.of("full", "grouped", "bounded", "unclear");
        Path keys = Files.writeString(
                directory.resolve("keys.csv"),
                IntStream.range(0, ids.size())
                        .mapToObj(i -> users.get(i) + "," + ids.get(i) + "," + SECRET + "\r\n")
                        .collect(Collectors.joining("", "\uFEFFUser name,Access key ID,Secret access key\r\n", "")));

        assertThat(run(account + " --keys " + keys).out()).contains("inactive  key " + ids.get(3));
        assertThat(ids.stream().map(IamImportIT::access)).containsExactly("read write", "read", "read", "");
        assertThat(iam("explain full iam:CreateUser arn:aws:iam:::user/x")).contains("No policy allows it");
    }

    private static String policy(String statement) {
        return "{'Version':'2012-10-17','Statement':[" + statement + "]}";
    }

    private void add(String entry, String name, String value) {
        entries.merge(entry, "'" + name + "':" + value, (first, next) -> first + "," + next);
    }

    private void user(String name, String policies) {
        add("users", name, "{'secretKey':'" + SECRET + "','status':'enabled'}");
        add("user_mappings", name, "{'policy':'" + policies + "'}");
    }

    private void account(String id, String parent, String policy, String more) {
        add(
                "svcaccts",
                id,
                "{'parent':'%s','secretKey':'%s','claims':{'sa-policy':'embedded-policy'},'sessionPolicy':%s,%s}"
                        .formatted(parent, SECRET, policy, more));
    }

    private Invocation importMinio(String options) throws IOException {
        Map<String, String> all = new HashMap<>(entries);
        all.merge("policies", "'readwrite':" + ALL, (first, next) -> first + "," + next);
        Path file = directory.resolve("export.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (String entry :
                    "policies users groups svcaccts user_mappings group_mappings stsuser_mappings".split(" ")) {
                zip.putNextEntry(new ZipEntry("iam-assets/" + entry + ".json"));
                zip.write(("{" + all.getOrDefault(entry, "") + "}")
                        .replace('\'', '"')
                        .getBytes(UTF_8));
            }
        }
        return run(file + " " + options);
    }

    private static Invocation run(String arguments) {
        Invocation done = Invocation.of(cluster.clientSettings(), "iam import " + arguments);
        assertThat(done.err()).isEmpty();
        assertThat(done.out()).doesNotContain("hidden");
        return done;
    }

    private static String iam(String line) {
        return Invocation.output(cluster.clientSettings(), "iam " + line);
    }

    private static String access(String id) {
        AwsBasicCredentials key = AwsBasicCredentials.create(id, SECRET);
        return ((s3.sendAs(key, "GET", "/data/file", "").status() == 200 ? "read" : "")
                        + (s3.sendAs(key, "PUT", "/data/new", "").status() == 200 ? " write" : ""))
                .strip();
    }
}
