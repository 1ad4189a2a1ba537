package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ozone.access.policy.ConditionKey;
import io.ozone.access.policy.IdentityPolicy;
import io.ozone.access.policy.TrustPolicy;
import io.ozone.common.settings.Settings;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Providers;
import io.ozone.s3.iam.Roles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.sts.StsClient;

/**
 * The value of each condition key, as AWS' guides to IAM and S3 give it. A cell holds if a Deny for its value applies.
 * A dash stands for an absent key, and a star for any text.
 */
@Tag("slow")
final class ConditionKeysTest extends IamGatewayTest {
    private static final String BY_CALLER = """
            KEY                   anonymous key         session     console     role        web
            aws:username          -         USER        USER        USER        -           -
            aws:userid            anonymous USER        USER        USER        AROA*:work  AROA*:work
            aws:PrincipalType     Anonymous User        User        User        AssumedRole AssumedRole
            aws:PrincipalArn      -         *:user/USER *:user/USER *:user/USER *:role/USER *:role/USER
            aws:PrincipalTag/team -         red         red         red         blue        blue
            aws:TokenIssueTime    -         -           2*Z         -           2*Z         2*Z
            aws:FederatedProvider -         -           -           -           -           *:oidc-provider/IDP
            IDP:sub               -         -           -           -           -           u-1
            aws:SourceIp          127.0.0.1 127.0.0.1   127.0.0.1   127.0.0.1   127.0.0.1   127.0.0.1
            aws:SecureTransport   false     false       false       false       false       false
            s3:TlsVersion         -         -           -           -           -           -
            aws:CurrentTime       2*Z       2*Z         2*Z         2*Z         2*Z         2*Z
            aws:EpochTime         *         *           *           *           *           *
            aws:UserAgent         aws-sdk*  aws-sdk*    aws-sdk*    Java*       aws-sdk*    aws-sdk*
            aws:SourceArn         -         -           -           -           -           -
            aws:SourceAccount     -         -           -           -           -           -
            iam:PolicyARN         -         -           -           -           -           -
            sts:RoleSessionName   -         -           -           -           -           -
            sts:ExternalId        -         -           -           -           -           -
            s3:authType           -         REST-HEADER REST-HEADER REST-HEADER REST-HEADER REST-HEADER
            s3:signatureversion   -         AWS4-*      AWS4-*      AWS4-*      AWS4-*      AWS4-*
            s3:signatureAge       -         *           *           *           *           *
            aws:PrincipalAccount          anonymous   10*         10*         10*         10*         10*
            aws:ResourceAccount           10*         10*         10*         10*         10*         10*
            s3:ResourceAccount            10*         10*         10*         10*         10*         10*
            aws:RequestedRegion           us-east-1   us-east-1   us-east-1   us-east-1   us-east-1   us-east-1
            aws:PrincipalIsAWSService     -           false       false       false       false       false
            aws:PrincipalServiceName      -           -           -           -           -           -
            aws:PrincipalServiceNamesList -           -           -           -           -           -
            aws:ViaAWSService             false       false       false       false       false       false
            aws:MultiFactorAuthPresent    -           -           false       -           false       false
            aws:SourceVpce                -           -           -           -           -           -
            s3:x-amz-object-ownership     -           -           -           -           -           -
            aws:RequestTag/team           -           -           -           -           -           -
            aws:TagKeys                   -           -           -           -           -           -
            sts:TransitiveTagKeys         -           -           -           -           -           -
            aws:ResourceTag/team          -           -           -           -           -           -
            iam:ResourceTag/team          -           -           -           -           -           -
            s3:LocationConstraint         -           -           -           -           -           -
            """;

    /** Key, value, method, path and headers. Without a path, the request is a PUT with the header of the key's name. */
    private static final String BY_REQUEST = """
            aws:Referer                page        GET  /file referer=page
            s3:prefix                  a/          GET  ?prefix=a%2F
            s3:prefix                  -           GET  ?max-keys=5
            s3:delimiter               /           GET  ?delimiter=%2F
            s3:max-keys                5           GET  ?max-keys=5
            s3:VersionId               null        GET  /file?versionId=null
            s3:ExistingObjectTag/a     b           GET  /tagged
            s3:RequestObjectTag/a      b           PUT  /new x-amz-tagging=a=b
            s3:RequestObjectTagKeys    a           PUT  /new x-amz-tagging=a=b
            s3:ObjectCreationOperation true        PUT  /new
            s3:ObjectCreationOperation false       POST /new?uploads
            s3:x-amz-copy-source       BUCKET/file PUT  /new x-amz-copy-source=/BUCKET/file
            s3:x-amz-copy-source       /BUCKET/file
            s3:object-lock-legal-hold  ON          PUT  /new x-amz-object-lock-legal-hold=ON
            s3:object-lock-mode        GOVERNANCE  PUT  /new LOCK
            s3:object-lock-retain-until-date        2999-01-01T00:00:00Z PUT /new LOCK
            s3:object-lock-remaining-retention-days 3?????               PUT /new LOCK
            s3:if-match                             abc
            s3:if-none-match                        *
            s3:x-amz-acl                            public-read
            s3:x-amz-grant-read                     id=alice
            s3:x-amz-grant-write                    id=alice
            s3:x-amz-grant-read-acp                 id=alice
            s3:x-amz-grant-write-acp                id=alice
            s3:x-amz-grant-full-control             id=alice
            s3:x-amz-metadata-directive             REPLACE
            s3:x-amz-storage-class                  STANDARD_IA
            s3:x-amz-content-sha256                 UNSIGNED-PAYLOAD
            s3:x-amz-website-redirect-location      /other
            s3:x-amz-server-side-encryption         AES256
            s3:x-amz-server-side-encryption-aws-kms-key-id     main
            s3:x-amz-server-side-encryption-customer-algorithm AES256
            """;

    private static final String LOCK =
            "x-amz-object-lock-mode=GOVERNANCE x-amz-object-lock-retain-until-date=2999-01-01T00:00:00Z";
    private static final String OPEN = statement("Allow", "s3:*", "BUCKET*", "'Principal':'*'");

    @Test
    void theTablesHaveEveryKey() {
        assertThat(rows(BY_CALLER + BY_REQUEST).stream().skip(1).map(row -> ConditionKey.of(row.get(0))))
                .contains(ConditionKey.values());
    }

    @Test
    void eachKindOfCallerHasItsValues() throws IOException {
        try (LoopbackProvider provider = new LoopbackProvider()) {
            Map<String, BooleanSupplier> reads = callers(provider);
            List<List<String>> table = rows(BY_CALLER.replace("USER", user).replace("IDP", provider.name));
            List<String> wrong = new ArrayList<>();
            for (int column = 1; column < table.get(0).size(); column++) {
                String caller = table.get(0).get(column);
                setBucketPolicy(OPEN);
                assertThat(reads.get(caller).getAsBoolean()).as(caller).isTrue();
                for (List<String> row : table.subList(1, table.size())) {
                    denyValue(row.get(0), row.get(column));
                    if (reads.get(caller).getAsBoolean()) {
                        wrong.add(row.get(0) + " of " + caller);
                    }
                }
            }
            assertThat(wrong).isEmpty();
        }
    }

    @Test
    void eachRequestHasItsValues() {
        s3.putObject(put -> put.bucket(bucket).key("tagged").tagging("a=b"), RequestBody.empty());
        assertThat(rows(BY_REQUEST.replace("LOCK", LOCK).replace("BUCKET", bucket)))
                .allSatisfy(row -> {
                    List<String> request = row.size() > 2
                            ? row.subList(2, row.size())
                            : List.of("PUT", "/new", row.get(0).substring("s3:".length()) + "=" + row.get(1));
                    Map<String, String> headers = request.stream()
                            .skip(2)
                            .map(header -> header.split("=", 2))
                            .collect(Collectors.toMap(header -> header[0], header -> header[1]));
                    URI uri = URI.create(gateway.endpoint() + "/" + bucket + request.get(1));
                    setBucketPolicy(OPEN);
                    assertThat(ConsoleClient.send(request.get(0), uri, headers, "")
                                    .statusCode())
                            .isNotEqualTo(403);
                    denyValue(row.get(0), row.get(1));
                    assertThat(ConsoleClient.send(request.get(0), uri, headers, "")
                                    .statusCode())
                            .isEqualTo(403);
                });
    }

    @Test
    void theSchemeInARequestLineMakesNoConnectionSecure() throws IOException {
        denyValue("aws:SecureTransport", "false");
        String host = gateway.endpoint().getAuthority();
        try (RawClient raw = new RawClient(gateway.port())) {
            raw.send("GET https://" + host + "/" + bucket + "/file HTTP/1.1\r\nHost: " + host + "\r\n\r\n");
            assertThat(raw.answer("GET").status()).isEqualTo(403);
        }
    }

    @Test
    void anIpv6ClientHasItsAddress() throws IOException {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.getAllByName("::1")[0]) != null, "needs IPv6");
        denyValue("aws:SourceIp", "::1/128");
        Settings settings = Settings.defaults()
                .with(S3Settings.HTTP_ADDRESS, "[::1]:0")
                .with(S3Settings.ADMIN_ADDRESS, "127.0.0.1:0");
        try (S3Gateway other = S3Gateway.start(settings, gateway.store, gateway.clock)) {
            URI file = URI.create("http://" + other.address() + "/" + bucket + "/file");
            assertThat(ConsoleClient.send("GET", file, Map.of(), "").statusCode())
                    .isEqualTo(403);
        }
    }

    @Test
    void aGrantToTheAnonymousIdIsPublic() {
        setBucketPolicy(statement(
                "Allow",
                "s3:GetObject",
                "BUCKET/*",
                "'Principal':'*','Condition':{'StringEquals':{'aws:userid':'anonymous'}}"));
        assertThat(s3.getBucketPolicyStatus(get -> get.bucket(bucket))
                        .policyStatus()
                        .isPublic())
                .isTrue();
    }

    @Test
    void aDenyThatCanNeverApplyIsRefused() {
        assertThat(rows("""
                s3:*         sts:RoleSessionName     work
                s3:GetObject s3:prefix               secret/*
                s3:GetObject s3:ObjectCreationOperation true
                s3:GetObject aws:SourceAccount       alice
                s3:*         aws:PrincipalType       Role
                s3:*         s3:authType             QUERY*
                s3:*         s3:TlsVersion           TLSv1.2
                s3:PutObject s3:ExistingObjectTag/a  b
                s3:GetObject s3:RequestObjectTag/a   b
                s3:*         aws:PrincipalArn        arn:aws:sts:::assumed-role/staff/*
                s3:*         https://example.com:sub u-1
                """)).allSatisfy(row -> {
            String condition = "'Condition':{'StringLike':{'%s':'%s'}}".formatted(row.get(1), row.get(2));
            assertFails(
                    "MalformedPolicy",
                    () -> setBucketPolicy(statement("Deny", row.get(0), "BUCKET/*", "'Principal':'*'," + condition)));
            assertFails("MalformedPolicyDocument", () -> give(statement("Deny", row.get(0), "*", condition)));
        });
    }

    @ParameterizedTest
    @CsvSource({
        "false, s3:*, StringLike, aws:SourceArn, *",
        "false, s3:*, Null, aws:SourceArn, false",
        "false, s3:*, StringEquals, aws:PrincipalType, Anonymous",
        "false, iam:CreateUser, StringLike, s3:prefix, *",
        "true, s3:*, Null, aws:SourceArn, true",
        "true, s3:*, StringNotLike, aws:SourceArn, *",
        "true, s3:*, StringLikeIfExists, aws:SourceArn, *",
        "true, s3:*, ForAllValues:StringLike, aws:SourceArn, *",
        "true, s3:*, Null, aws:PrincipalType, false",
        "true, s3:*, ForAnyValue:StringNotEquals, aws:PrincipalType, Role",
        "true, s3:*, StringEqualsIgnoreCase, aws:PrincipalType, user",
        "true, s3:*, StringEquals, aws:PrincipalType, ${aws:PrincipalTag/type}",
        "true, s3:*, NumericLessThan, s3:TlsVersion, 1.2",
        "true, *:Delete*, StringLike, iam:PolicyARN, *"
    })
    void anIdentityPolicyTakesTheDeniesThatCanApply(
            boolean taken, String action, String operator, String name, String value) {
        String deny = statement("Deny", action, "*", "'Condition':{'%s':{'%s':'%s'}}".formatted(operator, name, value));
        // Stored policies are only parsed.
        IdentityPolicy parsed = IdentityPolicy.parse(policy(deny));
        assertTaken(taken, parsed::requireSupported);
    }

    @ParameterizedTest
    @CsvSource({
        "false, sts:*, s3:prefix",
        "false, sts:*, aws:SourceAccount",
        "false, sts:AssumeRoleWithWebIdentity, aws:username",
        "true, sts:*, aws:username",
        "true, sts:AssumeRole, sts:ExternalId",
        "true, sts:*, example.com:https://example.com/groups"
    })
    void aTrustPolicyTakesTheDeniesThatCanApply(boolean taken, String action, String name) {
        String trust = policy("{'Effect':'Deny','Principal':'*','Action':'%s','Condition':{'StringLike':{'%s':'*'}}}"
                .formatted(action, name));
        TrustPolicy.parse(trust);
        assertTaken(taken, () -> stored().change(rows -> Roles.create(rows, user, trust)));
    }

    @ParameterizedTest
    @CsvSource({
        "false, data/*, s3:prefix, aws:username",
        "false, data, s3:ExistingObjectTag/a, aws:username",
        "false, *, s3:ExistingObjectTag/a, s3:prefix",
        "true, data, s3:prefix, s3:delimiter",
        "true, data*, s3:ExistingObjectTag/a, s3:RequestObjectTag/a",
        "true, data/file, s3:ExistingObjectTag/a, aws:username",
        "true, ${aws:PrincipalTag/home}, s3:prefix, aws:username",
        "true, ${aws:username}, s3:ExistingObjectTag/a, aws:username"
    })
    void oneActionMustFitTheResourcesAndAllConditions(boolean taken, String resource, String first, String second) {
        String condition = "'Condition':{'StringLike':{'%s':'*','%s':'*'}}".formatted(first, second);
        assertTaken(
                taken, IdentityPolicy.parse(policy(statement("Deny", "s3:*", resource, condition)))::requireSupported);
    }

    private static void assertTaken(boolean taken, Runnable check) {
        if (taken) {
            check.run();
        } else {
            assertThatThrownBy(check::run).hasMessageContaining("can never apply");
        }
    }

    private Map<String, BooleanSupplier> callers(LoopbackProvider provider) {
        stored().change(rows -> {
            Providers.create(rows, provider.issuer, List.of(LoopbackProvider.CLIENT));
            Roles.create(
                    rows,
                    user,
                    policy("{'Effect':'Allow','Action':'sts:*','Principal':{'AWS':'*','Federated':'%s'}}"
                            .formatted(Kind.PROVIDER.arn(provider.name))));
        });
        iam.tagUser(request -> request.userName(user).tags(List.of(team("red"))));
        iam.tagRole(request -> request.roleName(user).tags(List.of(team("blue"))));
        String role = Kind.ROLE.arn(user);
        String token = LoopbackProvider.sign(provider.claims(gateway.clock));
        StsClient sts = sts(key);
        ConsoleClient console = new ConsoleClient(gateway.gateway);
        console.signIn(key.accessKeyId(), key.secretAccessKey());
        return Map.of(
                "anonymous", reader(AnonymousCredentialsProvider.create().resolveCredentials()),
                "key", reader(key),
                "session", reader(credentials(sts.getSessionToken().credentials())),
                "console", () -> console.get("s3?/" + bucket + "/file").statusCode() == 200,
                "role",
                        reader(credentials(
                                sts.assumeRole(request -> request.roleArn(role).roleSessionName("work"))
                                        .credentials())),
                "web",
                        reader(credentials(sts.assumeRoleWithWebIdentity(request -> request.roleArn(role)
                                        .roleSessionName("work")
                                        .webIdentityToken(token))
                                .credentials())));
    }

    private static software.amazon.awssdk.services.iam.model.Tag team(String name) {
        return software.amazon.awssdk.services.iam.model.Tag.builder()
                .key("team")
                .value(name)
                .build();
    }

    private BooleanSupplier reader(AwsCredentials credentials) {
        S3Client client = s3(credentials);
        return () -> isAllowed(
                () -> client.getObjectAsBytes(get -> get.bucket(bucket).key("file")));
    }

    private void denyValue(String name, String value) {
        String operator = name.equals("aws:SourceIp") ? "IpAddress" : "ForAnyValue:StringLike";
        String condition = value.equals("-")
                ? "{'Null':{'%s':'true'}}".formatted(name)
                : "{'%s':{'%s':'%s'}}".formatted(operator, name, value);
        setBucketPolicy(OPEN, statement("Deny", "s3:*", "BUCKET*", "'Principal':'*','Condition':" + condition));
    }

    private static List<List<String>> rows(String table) {
        return table.lines().map(line -> List.of(line.split(" +"))).toList();
    }
}
