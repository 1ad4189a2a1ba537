package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.access.BuiltInPolicy;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Kind;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.services.iam.IamClient;
import software.amazon.awssdk.services.iam.model.AccessKeyMetadata;
import software.amazon.awssdk.services.iam.model.StatusType;

/** Status, expiry and last use of access keys, and what users may do with their own. */
@Tag("slow")
class AccessKeysTest extends IamGatewayTest {
    private static final String UNKNOWN = "InvalidAccessKeyId";

    @BeforeEach
    void allowReading() {
        give(allow("s3:GetObject", "BUCKET/*"));
    }

    private void setStatus(IamClient client, StatusType status) {
        client.updateAccessKey(
                request -> request.userName(user).accessKeyId(key.accessKeyId()).status(status));
    }

    private AwsCredentials keyThatExpiresIn(Duration time) {
        AccessKeys.Created created =
                stored().run(rows -> AccessKeys.create(rows, user, rows.nowMillis() + time.toMillis()));
        return AwsBasicCredentials.create(created.key().getName(), created.secret());
    }

    @Test
    void anInactiveKeyAndItsSessionsSignNothing() {
        AwsCredentials other = newKey(user);
        AwsCredentials session = credentials(sts(key).getSessionToken().credentials());
        setStatus(iam, StatusType.INACTIVE);
        assertFails(UNKNOWN, () -> s3(key).listBuckets());
        assertFails("InvalidToken", () -> s3(session).listBuckets());
        assertThat(reads(other, "file")).isTrue();

        setStatus(iam, StatusType.ACTIVE);
        assertThat(reads(key, "file")).isTrue();
    }

    @Test
    void aChangeReachesAnotherGatewayWithinFiveSeconds() {
        S3Gateway other = closed(gateway.another());
        IamClient there = iam(key, URI.create("http://" + other.address()));
        there.getUser();
        iam.deleteAccessKey(request -> request.userName(user).accessKeyId(key.accessKeyId()));

        gateway.clock.move(Duration.ofSeconds(5));
        assertFails("InvalidClientTokenId", there::getUser);
    }

    /** The change bypasses this gateway, whose cache therefore still has the key. */
    @Test
    void aKeyThatWasDeactivatedAMomentAgoCreatesNoSuccessor() {
        iam(key).getUser();
        stored().change(rows -> AccessKeys.update(rows, user, key.accessKeyId(), row -> row.setInactive(true)));
        assertFails("InvalidClientTokenId", () -> iam(key).createAccessKey());
    }

    @Test
    void anAdministratorWhoWasDemotedAMomentAgoCannotPromoteItself() {
        String administrator = BuiltInPolicy.ADMINISTRATOR.arn();
        iam.attachUserPolicy(request -> request.userName(user).policyArn(administrator));
        iam(key).getUser();
        stored().change(rows -> Grants.detach(rows, Kind.USER, user, administrator));
        assertFails(
                "AccessDenied",
                () -> iam(key).attachUserPolicy(
                                request -> request.userName(user).policyArn(administrator)));
    }

    @Test
    void keysThatAUserCreatesRememberTheSecretWithWhichThatBegan() {
        gateway.store.addSecret(user, "secret", user);
        AwsCredentials child = credentials(iam(AwsBasicCredentials.create(user, "secret"))
                .createAccessKey()
                .accessKey());
        String grandchild = iam(child).createAccessKey().accessKey().accessKeyId();
        assertThat(stored().run(rows -> AccessKeys.get(rows, user, grandchild))
                        .getKey()
                        .getOrigin())
                .isEqualTo(user);
    }

    @Test
    void aFormerSecretGetsNothingThatOutlastsIt() {
        gateway.store.identities().replaceSecret(key.accessKeyId(), "new", key.secretAccessKey());
        AwsCredentials session = credentials(sts(key).getSessionToken().credentials());
        assertThat(reads(session, "file")).isTrue();
        assertFails("AccessDenied", () -> iam(key).createAccessKey());

        gateway.store.identities().replaceSecret(key.accessKeyId(), "new", "");
        gateway.clock.move(Duration.ofSeconds(5));
        assertFails("InvalidToken", () -> s3(session).listBuckets());
    }

    @Test
    void aUserCannotDeleteASecretThatAnAdministratorHasSetUnderAnotherName() {
        gateway.store.addSecret(user + "-job", "secret", user);
        assertFails("AccessDenied", () -> iam(key).deleteAccessKey(request -> request.accessKeyId(user + "-job")));
    }

    @Test
    void aNewKeyInheritsAnExpiryThatWasSetAMomentAgo() {
        iam(key).getUser();
        long expiry = gateway.clock.millis() + Duration.ofHours(1).toMillis();
        stored().change(rows -> AccessKeys.update(rows, user, key.accessKeyId(), row -> row.setExpiresMillis(expiry)));
        String created = iam(key).createAccessKey().accessKey().accessKeyId();
        assertThat(stored().run(rows -> AccessKeys.get(rows, user, created))
                        .getKey()
                        .getExpiresMillis())
                .isEqualTo(expiry);
    }

    @Test
    void anExpiringKeyCannotBeTurnedIntoALastingOne() {
        AwsCredentials expiring = keyThatExpiresIn(Duration.ofMinutes(2));
        AwsCredentials child = credentials(iam(expiring).createAccessKey().accessKey());
        AwsCredentials session = credentials(sts(expiring).getSessionToken().credentials());
        assertThat(reads(child, "file")).isTrue();

        gateway.clock.move(Duration.ofMinutes(2));
        assertFails(UNKNOWN, () -> s3(expiring).listBuckets());
        assertFails(UNKNOWN, () -> s3(child).listBuckets());
        assertFails("InvalidToken", () -> s3(session).listBuckets());
    }

    @Test
    void theUseOfAKeyIsRecordedOnlyForValidSignatures() {
        AwsCredentials unused = newKey(user);
        assertFails(
                "SignatureDoesNotMatch",
                () -> s3(AwsBasicCredentials.create(unused.accessKeyId(), "wrong"))
                        .listBuckets());
        reads(key, "file");

        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> lastUse(key) != null);
        assertThat(lastUse(unused)).isNull();
    }

    private Instant lastUse(AwsCredentials of) {
        return iam.getAccessKeyLastUsed(request -> request.accessKeyId(of.accessKeyId()))
                .accessKeyLastUsed()
                .lastUsedDate();
    }

    @Test
    void aUserRotatesItsOwnKeyWithoutAnyPolicy() {
        IamClient own = iam(credentials(iam(key).createAccessKey().accessKey()));
        assertThat(own.getUser().user().userName()).isEqualTo(user);
        setStatus(own, StatusType.INACTIVE);
        assertFails(UNKNOWN, () -> s3(key).listBuckets());
        assertFails("AccessDenied", () -> setStatus(own, StatusType.ACTIVE));

        own.deleteAccessKey(request -> request.accessKeyId(key.accessKeyId()));
        assertThat(own.listAccessKeys().accessKeyMetadata())
                .extracting(AccessKeyMetadata::status)
                .containsExactly(StatusType.ACTIVE);
    }

    @Test
    void aUserDoesNothingElseWithoutAPolicy() {
        IamClient own = iam(key);
        assertFails("AccessDenied", () -> own.createAccessKey(request -> request.userName("alice")));
        assertFails(
                "AccessDenied",
                () -> own.attachUserPolicy(
                        request -> request.userName(user).policyArn(BuiltInPolicy.ADMINISTRATOR.arn())));
        assertFails("AccessDenied", own::listUsers);
        assertFails("NoSuchEntity", () -> own.deleteAccessKey(request -> request.accessKeyId(TestGateway.ACCESS_ID)));
        assertThatThrownBy(() -> own.getAccessKeyLastUsed(request -> request.accessKeyId(TestGateway.ACCESS_ID)))
                .hasMessageContaining("Access Denied")
                .hasMessageNotContaining("alice");
    }

    @Test
    void aDenyOrASessionTakesSelfServiceAway() {
        assertFails(
                "AccessDenied",
                () -> iam(credentials(sts(key).getSessionToken().credentials())).createAccessKey());
        give(deny("iam:CreateAccessKey", "*"));
        assertFails("AccessDenied", () -> iam(key).createAccessKey());
    }

    @Test
    void theNumberOfKeysIsLimited() {
        IntStream.range(1, 10).forEach(i -> newKey(user));
        assertFails("LimitExceeded", () -> newKey(user));
    }
}
