package io.ozone.integration.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.access.BuiltInPolicy;
import io.ozone.client.OzoneClient;
import io.ozone.common.time.Clock;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.iam.IamClient;
import software.amazon.awssdk.services.iam.model.AccessKey;
import software.amazon.awssdk.services.iam.model.User;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;

/** Users, groups and roles in a real OM. */
@Backend.Only(Backend.CLUSTER)
// The tests set up the same administrator.
@Execution(ExecutionMode.SAME_THREAD)
final class IamIT extends Conformance {
    private static final AwsBasicCredentials ADMINISTRATOR = AwsBasicCredentials.create("iam-admin", "iam-secret");

    private IamClient administrator(SharedCluster cluster) {
        try (OzoneClient client = cluster.ozone()) {
            client.setS3Secret(ADMINISTRATOR.accessKeyId(), ADMINISTRATOR.secretAccessKey(), "");
            new Iam(client.identities(), Clock.SYSTEM)
                    .change(rows -> Grants.attach(
                            rows, Kind.USER, ADMINISTRATOR.accessKeyId(), BuiltInPolicy.ADMINISTRATOR.arn()));
        }
        return cluster.iam(ADMINISTRATOR);
    }

    private String allowing(String action) {
        return "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"%s\",\"Resource\":\"arn:aws:s3:::%s/*\"}}"
                .formatted(action, bucket);
    }

    @Test
    void aMemberOfAGroupReadsAndWritesOnlyThroughARoleUntilItsKeyIsDeleted(SharedCluster cluster) {
        try (IamClient iam = administrator(cluster)) {
            iam.createGroup(request -> request.groupName("readers"));
            iam.putGroupPolicy(request ->
                    request.groupName("readers").policyName("read").policyDocument(allowing("s3:GetObject")));
            iam.createUser(request -> request.userName("reader"));
            iam.addUserToGroup(request -> request.groupName("readers").userName("reader"));
            iam.createRole(
                    request -> request.roleName("writer")
                            .assumeRolePolicyDocument(
                                    "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"sts:AssumeRole\",\"Principal\":{\"AWS\":\"reader\"}}}"));
            iam.putRolePolicy(
                    request -> request.roleName("writer").policyName("write").policyDocument(allowing("s3:PutObject")));
            AccessKey key =
                    iam.createAccessKey(request -> request.userName("reader")).accessKey();
            assertThat(iam.listUsers().users())
                    .extracting(User::userName)
                    .contains("reader", SharedGateway.OWNER.accessKeyId());

            AwsBasicCredentials own = AwsBasicCredentials.create(key.accessKeyId(), key.secretAccessKey());
            try (S3Client reader = cluster.client(own);
                    S3Client writer = cluster.client(assumeWriter(cluster, own))) {
                assertThatThrownBy(() -> write(reader)).hasMessageContaining("Access Denied");
                write(writer);
                assertThat(reader.getObjectAsBytes(
                                        request -> request.bucket(bucket).key("k"))
                                .asUtf8String())
                        .isEqualTo("text");
                Awaitility.await()
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> iam.getAccessKeyLastUsed(request -> request.accessKeyId(key.accessKeyId()))
                                        .accessKeyLastUsed()
                                        .lastUsedDate()
                                != null);

                iam.deleteAccessKey(request -> request.userName("reader").accessKeyId(key.accessKeyId()));
                assertThatThrownBy(() -> write(reader)).hasMessageContaining("is not known");
                assertThatThrownBy(() -> write(writer)).hasMessageContaining("session has ended");
            }
        }
    }

    @Test
    void aDenyForABucketHoldsUnderTheNameOfItsLink(SharedCluster cluster) {
        String link = newName();
        write(s3);
        try (IamClient iam = administrator(cluster);
                OzoneClient client = cluster.ozone()) {
            client.linkBucket("s3v", bucket, "s3v", link);
            iam.createUser(request -> request.userName(link));
            iam.attachUserPolicy(request -> request.userName(link).policyArn(BuiltInPolicy.S3_READ_ONLY.arn()));
            AccessKey key =
                    iam.createAccessKey(request -> request.userName(link)).accessKey();
            try (S3Client user = cluster.client(AwsBasicCredentials.create(key.accessKeyId(), key.secretAccessKey()))) {
                user.getObjectAsBytes(request -> request.bucket(link).key("k"));
                iam.putUserPolicy(request -> request.userName(link)
                        .policyName("deny")
                        .policyDocument(allowing("s3:*").replace("Allow", "Deny")));
                assertThatThrownBy(() -> user.getObjectAsBytes(
                                request -> request.bucket(link).key("k")))
                        .hasMessageContaining("Access Denied");

                client.bucket("s3v", bucket).snapshots().create("first");
                iam.putUserPolicy(request -> request.userName(link)
                        .policyName("deny")
                        .policyDocument(
                                allowing("s3:*").replace("Allow", "Deny").replace("/*", "/.snapshot/*")));
                user.getObjectAsBytes(request -> request.bucket(link).key("k"));
                assertThatThrownBy(() -> user.getObjectAsBytes(
                                request -> request.bucket(link).key(".snapshot/first/k")))
                        .hasMessageContaining("Access Denied");
            }
        }
    }

    private void write(S3Client client) {
        client.putObject(request -> request.bucket(bucket).key("k"), RequestBody.fromString("text"));
    }

    private static AwsSessionCredentials assumeWriter(SharedCluster cluster, AwsBasicCredentials user) {
        try (StsClient sts = cluster.sts(user)) {
            Credentials issued = sts.assumeRole(
                            request -> request.roleArn(Kind.ROLE.arn("writer")).roleSessionName("job"))
                    .credentials();
            return AwsSessionCredentials.create(issued.accessKeyId(), issued.secretAccessKey(), issued.sessionToken());
        }
    }
}
