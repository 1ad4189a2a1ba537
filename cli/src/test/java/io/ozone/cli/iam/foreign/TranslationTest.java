package io.ozone.cli.iam.foreign;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.access.Rights;
import io.ozone.access.policy.ConditionKey;
import io.ozone.access.policy.IdentityPolicy;
import io.ozone.access.policy.Question;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** MinioUsersIT checks the expectations for MinIO against a real server. */
final class TranslationTest {
    private static final String ALL = "{'Effect':'Allow','Action':'s3:*','Resource':'*'}";

    private record Asked(String user, String action, String resource) implements Question {
        @Override
        public List<String> values(ConditionKey key, String name) {
            return key == ConditionKey.USERNAME ? List.of(user) : List.of();
        }
    }

    private static Translation translate(String store, String statements) {
        Node policy = Node.parse(("{'Statement':[" + statements + "]}").replace('\'', '"'), "policy");
        return store.equals("minio") ? MinioPolicies.translate(policy) : AwsPolicies.translate(policy);
    }

    private static boolean allows(Translation policy, String action, String resource) {
        assertThat(policy.problem()).isEmpty();
        return !policy.document().isEmpty()
                && IdentityPolicy.parse(policy.document()).allows(new Asked("ann", action, resource));
    }

    /** A Deny stands beside an Allow of everything. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            minio | Allow | Action    | s3:*                   | b/*    | s3:ListBucket          | b      | true
            minio | Allow | Action    | s3:*                   | b/x*   | s3:ListBucket          | b      | false
            minio | Allow | Action    | s3:*                   | *-logs | s3:ListBucket          | a-logs | false
            minio | Allow | Action    | s3:*                   | *      | s3:PutObjectAcl        | b/k    | false
            minio | Allow | Action    | s3:*                   | *      | s3:ListAllMyBuckets    | *      | true
            minio | Allow | Action    | s3:GetObject           | b/*    | s3:GetObjectVersion    | b/k    | true
            minio | Allow | Action    | s3:DeleteObjectVersion | b/*    | s3:DeleteObjectVersion | b/k    | false
            minio | Allow | Action    | s3:GetObject | b/${aws:username}/* | s3:GetObject       | b/ann/k | true
            minio | Allow | NotAction | s3:PutObject           | *      | s3:GetObject           | b/k    | true
            minio | Allow | NotAction | s3:PutObject           | *      | ozone:PutBucketQuota   | b      | false
            minio | Deny  | Action    | s3:GetObject           | b/*    | s3:GetObjectVersion    | b/k    | false
            minio | Deny  | Action    | s3:GetObjectVersion    | b/*    | s3:GetObject           | b/k    | false
            minio | Deny  | Action    | s3:DeleteObject        | b/*    | s3:DeleteObjectVersion | b/k    | false
            minio | Deny  | Action    | s3:DeleteObjectVersion | b/*    | s3:DeleteObjectVersion | b/k    | false
            minio | Deny  | Action    | s3:DeleteObjectVersion | b/*    | s3:DeleteObject        | b/k    | true
            minio | Deny  | Action    | s3:*                   | b/*    | s3:DeleteBucket        | b      | false
            minio | Deny  | Action    | s3:*                   | b/k    | s3:PutObject           | b/k/   | false
            minio | Deny  | Action    | admin:*                | *      | s3:GetObject           | b/k    | true
            aws   | Allow | Action    | *                      | *      | s3:PutBucketAcl        | b      | true
            aws   | Allow | Action    | *                      | *      | ozone:PutBucketQuota   | b      | false
            aws   | Allow | NotAction | iam:*                  | *      | ozone:PutBucketQuota   | b      | false
            aws   | Allow | Action    | s3:Get*                | b/*    | s3:GetObject           | b/k    | true
            aws   | Deny  | NotAction | s3:GetObject           | *      | s3:PutObject           | b/k    | false
            aws   | Deny  | NotAction | s3:GetObject           | *      | s3:GetObject           | b/k    | true
            """)
    void aStatementCoversTheSameRequestsAsAtTheSource(
            String store,
            String effect,
            String field,
            String named,
            String pattern,
            String action,
            String resource,
            boolean allowed) {
        String statement =
                "{'Effect':'%s','%s':'%s','Resource':'arn:aws:s3:::%s'}".formatted(effect, field, named, pattern);
        Translation policy = translate(store, effect.equals("Deny") ? ALL + "," + statement : statement);
        assertThat(allows(policy, action, resource)).as(policy.document()).isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            minio | s3:*        | *   | {'StringEquals':{'aws:principaltype':'User'}} | aws:principaltype
            minio | s3:*        | *   | {'Null':{'aws:Referer':'false'}}              | Null
            minio | s3:*        | arn:aws:s3:::b/${jwt:sub}/*      | {}               | ${jwt:sub}
            minio | s3:*        | arn:aws:s3:::b?*                 | {}               | b?*
            aws   | s3:*        | *   | {'StringEquals':{'aws:userid':'AIDA1'}}       | aws:userid
            aws   | s3:*        | *   | {'StringEquals':{'aws:RequestedRegion':'x'}}  | aws:RequestedRegion
            aws   | s3:*        | *   | {'Strange':{'s3:prefix':'x'}}                 | Strange
            aws   | kms:Decrypt | *                                | {}               | KMS
            aws   | *           | arn:aws:kms:eu-west-1:1:key/1    | {}               | KMS
            """)
    void aDenyThatWouldMeanSomethingElseMakesThePolicyDenyEverything(
            String store, String action, String resource, String condition, String problem) {
        Translation policy = translate(
                store,
                ALL
                        + ",{'Effect':'Deny','Action':'%s','Resource':'%s','Condition':%s}"
                                .formatted(action, resource, condition));
        assertThat(policy.problem()).contains(problem);
        assertThat(policy.document()).isEqualTo(Rights.DENIES_ALL);
    }

    @Test
    void permissionsForOtherServicesAreDroppedAndNamed() {
        Translation ofAws = translate("aws", "{'Effect':'Allow','Action':['iam:*','ec2:Run*'],'Resource':'*'}");
        assertThat(ofAws).isEqualTo(new Translation("", List.of("ec2:*", "iam:*"), ""));
        Translation ofMinio = translate("minio", "{'Effect':'Allow','Action':['admin:*']}");
        assertThat(ofMinio).isEqualTo(new Translation("", List.of("admin:*"), ""));
    }

    @Test
    void aStatementForEachOfManyBucketsFitsIntoOnePolicy() {
        String statements = IntStream.range(0, 100)
                .mapToObj("{'Effect':'Allow','Action':'s3:*','Resource':'arn:aws:s3:::b%d/*'}"::formatted)
                .collect(Collectors.joining(","));
        assertThat(allows(translate("minio", statements), "s3:GetObject", "b99/k"))
                .isTrue();
    }
}
