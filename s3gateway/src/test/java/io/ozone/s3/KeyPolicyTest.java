package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.access.BuiltInPolicy;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;

/** The user is an administrator, so only the policy of its key can refuse a request. */
final class KeyPolicyTest extends IamGatewayTest {
    private static final String READS = allow("s3:GetObject", "BUCKET/*");

    @BeforeEach
    void makeAdministrator() {
        stored().change(rows -> Grants.attach(rows, Kind.USER, user, BuiltInPolicy.ADMINISTRATOR.arn()));
    }

    private AwsCredentials keyWith(String... statements) {
        return stored().run(rows -> {
            AccessKeys.Created created = AccessKeys.create(rows, user, 0);
            AccessKeys.setPolicy(rows, user, created.key().getName(), policy(statements));
            return AwsBasicCredentials.create(created.key().getName(), created.secret());
        });
    }

    private AwsCredentials assume(AwsCredentials caller, String role) {
        return credentials(sts(caller)
                .assumeRole(
                        request -> request.roleArn("arn:aws:iam:::role/" + role).roleSessionName("job"))
                .credentials());
    }

    @Test
    void itLimitsOneKeyAndGrantsNothing() {
        AwsCredentials limited = keyWith(READS);
        assertThat(reads(limited, "file")).isTrue();
        assertThat(writes(limited, "file")).isFalse();
        assertThat(isAllowed(() -> s3(limited).listBuckets())).isFalse();
        assertThat(writes(key, "file")).isTrue();

        iam.detachUserPolicy(request -> request.userName(user).policyArn(BuiltInPolicy.ADMINISTRATOR.arn()));
        assertThat(reads(limited, "file")).isFalse();
    }

    @Test
    void itLimitsTheKeysSessions() {
        AwsCredentials session =
                credentials(sts(keyWith(READS)).getSessionToken().credentials());
        assertThat(reads(session, "file")).isTrue();
        assertThat(writes(session, "file")).isFalse();
    }

    @Test
    void aRoleNeedsItsPermissionAndStaysWithinIt() {
        String role = newName();
        iam.createRole(request -> request.roleName(role)
                .assumeRolePolicyDocument(policy("{'Effect':'Allow','Principal':'*','Action':'sts:AssumeRole'}")));
        iam.attachRolePolicy(request -> request.roleName(role).policyArn(BuiltInPolicy.S3_FULL.arn()));

        assertFails("AccessDenied", () -> assume(keyWith(READS), role));
        AwsCredentials session = assume(keyWith(READS, allow("sts:AssumeRole", "*")), role);
        assertThat(reads(session, "file")).isTrue();
        assertThat(writes(session, "file")).isFalse();
    }

    @Test
    void theKeyMakesNoOtherKeyEvenIfItsPolicyAllowsThat() {
        assertFails("AccessDenied", () -> iam(keyWith(READS)).listAccessKeys());

        AwsCredentials wide = keyWith(allow("*", "*"), deny("s3:PutObject", "*"));
        assertThat(iam(wide).listAccessKeys().accessKeyMetadata()).hasSize(3);
        assertFails("AccessDenied", () -> iam(wide).createAccessKey());
        assertFails("AccessDenied", () -> iam(wide).createUser(request -> request.userName(newName())));
    }

    @Test
    void inTheConsoleTheKeyIsLimitedAndNoAdministrator() {
        AwsCredentials limited = keyWith(READS);
        ConsoleClient console = new ConsoleClient(gateway.gateway);
        console.signIn(limited.accessKeyId(), limited.secretAccessKey());
        String file = "s3?" + ConsoleClient.object(bucket, "file");

        assertThat(console.get(file).statusCode()).isEqualTo(200);
        assertThat(console.send("PUT", file, "new").statusCode()).isEqualTo(403);
        assertThat(console.get("api?/?Action=GetConsoleUser").body()).contains("\"administrator\":false");
    }
}
