package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.access.BuiltInPolicy;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Roles;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.sts.model.AssumeRoleRequest;

/**
 * Identity, bucket, session and trust policies together. The cases are those that the IAM User Guide explains under
 * "Policy evaluation logic", "Variables and tags", "Session policies" and "Role trust policies".
 */
@Tag("slow")
class PolicyEvaluationTest extends IamGatewayTest {
    private String toUser(String effect, String action, String resource) {
        return statement(effect, action, resource, "'Principal':{'AWS':'arn:aws:iam:::user/" + user + "'}");
    }

    /** A role with the user's name. */
    private void createRole(String principal, String condition) {
        String trust = policy("{'Effect':'Allow','Action':'sts:AssumeRole','Principal':{'AWS':'%s'},'Condition':{%s}}"
                .formatted(principal, condition));
        iam.createRole(request -> request.roleName(user).assumeRolePolicyDocument(trust));
    }

    private void giveRole(String... statements) {
        iam.putRolePolicy(request -> request.roleName(user).policyName("own").policyDocument(policy(statements)));
    }

    private AwsCredentials assume(AwsCredentials who, Consumer<AssumeRoleRequest.Builder> more) {
        return credentials(sts(who).assumeRole(request ->
                        more.accept(request.roleArn(Kind.ROLE.arn(user)).roleSessionName("job")))
                .credentials());
    }

    private AwsCredentials assume() {
        return assume(key, request -> {});
    }

    @Test
    void everythingIsDeniedByDefaultEvenWithAclsOff() {
        assertThat(reads(key, "file")).isFalse();
        assertThat(writes(key, "file")).isFalse();
        assertFails("AccessDenied", () -> s3(key).listBuckets());
        assertFails("AccessDenied", () -> s3(key).createBucket(request -> request.bucket(user)));
        assertFails("AccessDenied", () -> s3(key).listObjectsV2(request -> request.bucket(bucket)));
    }

    @ParameterizedTest
    @CsvSource({
        "-, -, false", "Allow, -, true", "-, Allow, true", "Allow, Allow, true",
        "Deny, -, false", "-, Deny, false", "Deny, Allow, false", "Allow, Deny, false"
    })
    void oneAllowOfEitherKindSufficesAndAnyDenyWins(String ofIdentity, String ofBucket, boolean allowed) {
        if (!ofIdentity.equals("-")) {
            give(statement(ofIdentity, "s3:GetObject", "BUCKET/*", ""));
        }
        if (!ofBucket.equals("-")) {
            setBucketPolicy(toUser(ofBucket, "s3:GetObject", "BUCKET/*"));
        }
        assertThat(reads(key, "file")).isEqualTo(allowed);
    }

    /** A user may do everything with its bucket, and nothing with a bucket whose name contains "log". */
    @Test
    void aDenyWithWildcardsOverridesAnAllowForTheSameName() {
        s3.createBucket(request -> request.bucket(bucket + "-logs"));
        give(allow("s3:ListAllMyBuckets", "*"), allow("s3:*", "BUCKET*"), deny("s3:*", "*log*"));
        assertThat(writes(key, "report")).isTrue();
        assertFails(
                "AccessDenied",
                () -> s3(key).putObject(
                                request -> request.bucket(bucket + "-logs").key("report"), RequestBody.empty()));
        assertThat(s3(key).listBuckets().buckets()).extracting(Bucket::name).contains(bucket, bucket + "-logs");
    }

    @Test
    void thePoliciesOfAllGroupsCount() {
        give(allow("s3:PutObject", "BUCKET/*"));
        for (String group : List.of(user + "-a", user + "-b")) {
            iam.createGroup(request -> request.groupName(group));
            iam.addUserToGroup(request -> request.groupName(group).userName(user));
        }
        iam.attachGroupPolicy(request -> request.groupName(user + "-a").policyArn(BuiltInPolicy.S3_READ_ONLY.arn()));
        iam.putGroupPolicy(request ->
                request.groupName(user + "-b").policyName("p").policyDocument(policy(deny("s3:Put*", "BUCKET/file"))));
        assertThat(List.of(reads(key, "file"), writes(key, "file"), writes(key, "other")))
                .containsExactly(true, false, true);

        iam.removeUserFromGroup(request -> request.groupName(user + "-a").userName(user));
        assertThat(reads(key, "file")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "S3_READ_ONLY, true, false, false, false", "S3_READ_WRITE, true, true, false, false",
                "S3_FULL, true, true, true, false",
        "ADMINISTRATOR, true, true, true, true", "IAM_FULL, false, false, false, true",
                "IAM_READ_ONLY, false, false, false, false"
    })
    void builtInPoliciesAllowWhatTheirNamesSay(
            BuiltInPolicy policy, boolean read, boolean write, boolean buckets, boolean users) {
        iam.attachUserPolicy(request -> request.userName(user).policyArn(policy.arn()));
        assertThat(reads(key, "file")).isEqualTo(read);
        assertThat(writes(key, "file")).isEqualTo(write);
        assertThat(isAllowed(() -> s3(key).createBucket(request -> request.bucket(user))))
                .isEqualTo(buckets);
        assertThat(isAllowed(() -> iam(key).createUser(request -> request.userName(newName()))))
                .isEqualTo(users);
    }

    @Test
    void aPatternForAllBucketsMatchesNoUser() {
        give(allow("*", "arn:aws:s3:::*"));
        assertThat(writes(key, "file")).isTrue();
        assertFails("AccessDenied", () -> iam(key).createAccessKey(request -> request.userName("alice")));
    }

    @Test
    void notActionWithDenyLeavesOnlyTheNamedActions() {
        give(allow("*", "*"), "{'Effect':'Deny','NotAction':'s3:Get*','Resource':'*'}");
        assertThat(List.of(reads(key, "file"), writes(key, "file"))).containsExactly(true, false);
        assertFails("AccessDenied", () -> iam(key).listUsers());
    }

    @Test
    void notResourceWithDenyLeavesOnlyTheNamedResources() {
        give(
                allow("s3:*", "*"),
                "{'Effect':'Deny','Action':'s3:*','NotResource':'arn:aws:s3:::BUCKET/${aws:username}/*'}");
        assertThat(List.of(writes(key, user + "/a"), writes(key, "alice/a"))).containsExactly(true, false);
    }

    @Test
    void oneGroupPolicyGivesEachUserAHomeDirectory() {
        give(
                statement(
                        "Allow",
                        "s3:ListBucket",
                        "BUCKET",
                        "'Condition':{'StringLike':{'s3:prefix':'${aws:username}/*'}}"),
                allow("s3:*Object", "BUCKET/${aws:username}/*"));
        assertThat(List.of(writes(key, user + "/a"), writes(key, "alice/a"))).containsExactly(true, false);
        assertThat(s3(key).listObjectsV2(request -> request.bucket(bucket).prefix(user + "/"))
                        .contents())
                .hasSize(1);
        assertFails("AccessDenied", () -> s3(key).listObjectsV2(request -> request.bucket(bucket)));
    }

    @Test
    void aTagIsAVariableThatMatchesNothingWhenAbsentUnlessItHasADefault() {
        give(
                allow("s3:PutObject", "BUCKET/a/${aws:PrincipalTag/team}*"),
                allow("s3:PutObject", "BUCKET/b/${aws:PrincipalTag/team, `all`}"));
        assertThat(List.of(writes(key, "a/"), writes(key, "b/all"))).containsExactly(false, true);

        iam.tagUser(
                request -> request.userName(user).tags(tag -> tag.key("Team").value("red")));
        assertThat(List.of(writes(key, "a/red"), writes(key, "b/red"), writes(key, "b/all")))
                .containsExactly(true, true, false);
    }

    @Test
    void aConditionLimitsWhichPoliciesAUserMayAttach() {
        String readOnly = BuiltInPolicy.S3_READ_ONLY.arn();
        give(statement(
                "Allow",
                "iam:AttachUserPolicy",
                "arn:aws:iam::*:user/${aws:username}",
                "'Condition':{'ArnEquals':{'iam:PolicyARN':'" + readOnly + "'}}"));
        assertFails(
                "AccessDenied",
                () -> iam(key).attachUserPolicy(
                                request -> request.userName(user).policyArn(BuiltInPolicy.ADMINISTRATOR.arn())));
        assertFails(
                "AccessDenied",
                () -> iam(key).attachUserPolicy(
                                request -> request.userName("alice").policyArn(readOnly)));
        iam(key).attachUserPolicy(request -> request.userName(user).policyArn(readOnly));
        assertThat(reads(key, "file")).isTrue();
    }

    @Test
    void owningABucketOrObjectGivesNothingToAUserWithoutDefaultRights() {
        give(allow("s3:*", "*"));
        s3(key).createBucket(request -> request.bucket(user).acl("private"));
        s3(key).putBucketAcl(request ->
                request.bucket(user).grantFullControl("id=" + user).grantRead("id=carol"));
        assertThat(writes(key, "plain")).isTrue();
        s3(key).putObject(
                        request -> request.bucket(bucket).key("shared").acl("bucket-owner-read"), RequestBody.empty());

        s3.putObject(
                request -> request.bucket(user).key("given").acl("bucket-owner-full-control"), RequestBody.empty());

        iam.deleteUserPolicy(request -> request.userName(user).policyName("own"));
        assertFails(
                "AccessDenied",
                () -> s3(key).getObjectAsBytes(request -> request.bucket(user).key("given")));
        assertThat(List.of(reads(key, "plain"), reads(key, "shared"))).containsOnly(false);
        assertFails(
                "AccessDenied",
                () -> s3(key).putObjectAcl(
                                request -> request.bucket(bucket).key("plain").acl("public-read")));
        assertFails("AccessDenied", () -> s3(key).listObjectsV2(request -> request.bucket(user)));
        assertFails("AccessDenied", () -> s3(key).deleteBucketPolicy(request -> request.bucket(user)));
    }

    @Test
    void aUserOfAnEarlierReleaseKeepsItsRightsUntilADenyTakesThem() {
        user = newName();
        gateway.store.addSecret(user, "secret", user);
        key = AwsBasicCredentials.create(user, "secret");
        assertThat(iam.listAccessKeys(request -> request.userName(user)).accessKeyMetadata())
                .hasSize(1);
        s3(key).createBucket(request -> request.bucket(user));
        assertThat(writes(key, "file")).isTrue();
        assertFails("AccessDenied", () -> iam(key).listUsers());

        give(deny("s3:*", "*"));
        assertThat(reads(key, "file")).isFalse();
        assertFails("AccessDenied", () -> s3(key).deleteBucket(request -> request.bucket(user)));
        assertFails("AccessDenied", () -> s3(key).createBucket(request -> request.bucket(user + "-2")));
    }

    @Test
    void anAdministratorCanRemoveABucketPolicyThatLocksEverybodyOut() {
        give(allow("s3:*", "*"));
        s3(key).createBucket(request -> request.bucket(user));
        s3(key).putBucketPolicy(request ->
                request.bucket(user).policy(policy(statement("Deny", "s3:*", user, "'Principal':'*'"))));
        assertFails("AccessDenied", () -> s3(key).deleteBucketPolicy(request -> request.bucket(user)));
        assertFails("AccessDenied", () -> s3.listObjectsV2(request -> request.bucket(user)));
        s3.deleteBucketPolicy(request -> request.bucket(user));
    }

    @Test
    void aSessionHasThePermissionsOfItsRoleAndNoneOfItsUser() {
        give(allow("s3:PutObject", "*"));
        createRole(user, "");
        giveRole(allow("s3:GetObject", "BUCKET/*"), allow("s3:PutObject", "BUCKET/${aws:username}*"));
        AwsCredentials session = assume();
        assertThat(List.of(reads(session, "file"), writes(session, user))).containsExactly(true, false);
        assertThat(sts(session).getCallerIdentity().arn())
                .isEqualTo("arn:aws:sts::100000000000:assumed-role/" + user + "/job");
        assertFails("AccessDenied", () -> iam(session).createAccessKey(request -> request.userName(user)));
    }

    @Test
    void aSessionPolicyLimitsGrantsToTheRoleAndAddsNothing() {
        createRole(user, "");
        giveRole(allow("s3:PutObject", "BUCKET/role-*"));
        setBucketPolicy(statement(
                "Allow", "s3:PutObject", "BUCKET/bucket-*", "'Principal':{'AWS':'" + Kind.ROLE.arn(user) + "'}"));
        AwsCredentials session = assume(key, request -> request.policy(policy(allow("s3:PutObject", "BUCKET/*-yes"))));
        assertThat(List.of("role-yes", "bucket-yes", "role-no", "bucket-no", "other-yes"))
                .filteredOn(name -> writes(session, name))
                .containsExactly("role-yes", "bucket-yes");
    }

    @ParameterizedTest
    @CsvSource({
        "USER, -, true",
        "USER, Deny, false",
        "arn:aws:iam:::root, -, false",
        "arn:aws:iam:::root, Allow, true",
        "carol, Allow, false"
    })
    void theTrustPolicyMustNameTheUserOrLeaveItToTheUsersPolicies(String principal, String own, boolean allowed) {
        createRole(principal.replace("USER", Kind.USER.arn(user)), "");
        if (!own.equals("-")) {
            give(statement(own, "sts:AssumeRole", Kind.ROLE.arn(user), ""));
        }
        assertThat(isAllowed(this::assume)).isEqualTo(allowed);
        assertThat(isAllowed(() -> assume(key, request -> request.roleArn("arn:aws:iam::123456789012:role/" + user))))
                .isEqualTo(allowed);
    }

    @Test
    void aRoleHasConditionsAndALongestSession() {
        createRole(user, "'StringEquals':{'sts:ExternalId':'word'}");
        assertFails("AccessDenied", this::assume);
        assume(key, request -> request.externalId("word"));
        assertFails(
                "ValidationError",
                () -> assume(key, request -> request.externalId("word").durationSeconds(3601)));
        assertFails("AccessDenied", () -> assume(key, request -> request.roleArn("arn:aws:iam:::role/missing")));
    }

    @Test
    void aSessionEndsWithItsRoleEvenWhenAnotherGetsItsName() {
        createRole(user, "");
        AwsCredentials session = assume();
        iam.deleteRole(request -> request.roleName(user));
        createRole(user, "");
        giveRole(allow("s3:*", "*"));
        assertFails("InvalidToken", () -> s3(session).listBuckets());
    }

    @Test
    void aDeletedRoleDoesNotTurnIntoTheOwnPermissionsOfAUserWithDefaultRights() {
        assertThat(reads(assume(ALICE, request -> {}), "file")).isTrue();
        stored().change(rows ->
                Roles.create(rows, user, policy("{'Effect':'Allow','Action':'sts:*','Principal':'*'}")));
        assertThat(reads(assume(ALICE, request -> {}), "file")).isFalse();

        iam.deleteRole(request -> request.roleName(user));
        assertFails("AccessDenied", () -> assume(ALICE, request -> {}));
    }

    @Test
    void creatingWithTagsNeedsThePermissionToTag() {
        give(allow("iam:CreateUser", "*"));
        assertFails(
                "AccessDenied",
                () -> iam(key).createUser(request ->
                        request.userName(newName()).tags(tag -> tag.key("team").value("finance"))));
        iam(key).createUser(request -> request.userName(newName()));
    }

    @Test
    void aDenyForOlderTokensRevokesARolesSessions() {
        createRole(user, "");
        AwsCredentials old = assume();
        gateway.clock.move(Duration.ofSeconds(2));
        String before = "'Condition':{'DateLessThan':{'aws:TokenIssueTime':'"
                + Instant.ofEpochMilli(gateway.clock.millis()) + "'}}";
        giveRole(allow("s3:*", "*"), statement("Deny", "*", "*", before));
        assertThat(List.of(reads(old, "file"), reads(assume(), "file"))).containsExactly(false, true);
    }

    @Test
    void aPermissionThatIsRevokedDuringAnUploadStopsIt() throws IOException {
        give(allow("s3:PutObject", "BUCKET/*"));
        try (RawClient client = new RawClient(gateway.port())) {
            client.signing(key.accessKeyId(), "s3")
                    .head(
                            "PUT",
                            "/" + bucket + "/file",
                            "UNSIGNED-PAYLOAD",
                            Map.of("content-length", "3", "expect", "100-continue"),
                            key.secretAccessKey());
            assertThat(client.answer("PUT").status()).isEqualTo(100);
            give(deny("s3:*", "*"));
            assertThat(client.send("new").answer("PUT").status()).isEqualTo(403);
        }
        assertThat(get("file").asUtf8String()).isEqualTo("text");
    }
}
