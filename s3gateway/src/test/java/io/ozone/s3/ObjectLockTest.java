package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.ObjectLockRetention;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;

/** Object locks over time, under policies, and on copies and uploads. */
@Tag("slow")
class ObjectLockTest extends GatewayTest {
    private final Instant tomorrow =
            Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(Duration.ofDays(1));
    private final Instant later = tomorrow.plus(Duration.ofDays(1));

    @BeforeEach
    void createBucket() {
        bucket = "locked-" + bucket;
        s3.createBucket(request -> request.bucket(bucket).objectLockEnabledForBucket(true));
    }

    private String put(Consumer<PutObjectRequest.Builder> more) {
        return s3.putObject(
                        request -> {
                            request.bucket(bucket).key("key");
                            more.accept(request);
                        },
                        RequestBody.fromString("hello"))
                .versionId();
    }

    private String put(ObjectLockMode mode, Instant until) {
        return put(request -> request.objectLockMode(mode).objectLockRetainUntilDate(until));
    }

    private void delete(String versionId) {
        s3.deleteObject(request -> request.bucket(bucket).key("key").versionId(versionId));
    }

    private void deleteBypassing(String versionId) {
        s3.deleteObject(request ->
                request.bucket(bucket).key("key").versionId(versionId).bypassGovernanceRetention(true));
    }

    private void retain(String versionId, ObjectLockRetentionMode mode, Instant until, boolean bypass) {
        s3.putObjectRetention(request -> request.bucket(bucket)
                .key("key")
                .versionId(versionId)
                .bypassGovernanceRetention(bypass ? true : null)
                .retention(retention -> retention.mode(mode).retainUntilDate(until)));
    }

    private ObjectLockRetention retention(String versionId) {
        return s3.getObjectRetention(
                        request -> request.bucket(bucket).key("key").versionId(versionId))
                .retention();
    }

    private void hold(String versionId, ObjectLockLegalHoldStatus status) {
        s3.putObjectLegalHold(request ->
                request.bucket(bucket).key("key").versionId(versionId).legalHold(hold -> hold.status(status)));
    }

    private static void denied(ThrowingCallable call) {
        assertError(403, "AccessDenied", call);
    }

    @Test
    void aVersionMayGoWhenItsTimeIsOver() {
        Instant soon = Instant.now().plusSeconds(300);
        String id = put(ObjectLockMode.COMPLIANCE, soon);
        denied(() -> delete(id));
        gateway.clock.move(Duration.ofSeconds(301));
        try {
            delete(id);
        } finally {
            gateway.clock.move(Duration.ofSeconds(-301));
        }
        s3.deleteBucket(request -> request.bucket(bucket));
    }

    @Test
    void aPolicyMayKeepFromLocksAndFromTheirBypass() {
        String version = put(ObjectLockMode.GOVERNANCE, later);
        deny("s3:BypassGovernanceRetention");
        denied(() -> deleteBypassing(version));
        denied(() -> retain(version, ObjectLockRetentionMode.GOVERNANCE, tomorrow, true));
        assertThat(s3.deleteObjects(request -> request.bucket(bucket)
                                .bypassGovernanceRetention(true)
                                .delete(delete ->
                                        delete.objects(one -> one.key("key").versionId(version))))
                        .errors())
                .singleElement()
                .satisfies(error -> assertThat(error.code()).isEqualTo("AccessDenied"));
        assertThat(retention(version).retainUntilDate()).isEqualTo(later);
        deny("s3:PutObjectRetention");
        denied(() -> put(ObjectLockMode.GOVERNANCE, later));
        denied(() -> retain(version, ObjectLockRetentionMode.GOVERNANCE, later.plusSeconds(1), false));
        deny("s3:PutObjectLegalHold");
        denied(() -> put(request -> request.objectLockLegalHoldStatus(ObjectLockLegalHoldStatus.ON)));
        denied(() -> hold(version, ObjectLockLegalHoldStatus.ON));
        put(request -> {});
        deleteBypassing(version);
    }

    /** Of locks that come with an object, and of those that come later. */
    @Test
    void aPolicyMaySayWhichLocks() {
        String version = put(request -> {});
        deny("s3:PutObjectRetention", "\"NumericGreaterThan\": {\"s3:object-lock-remaining-retention-days\": \"30\"}");
        Instant month = later(30);
        Instant more = later(31);
        denied(() -> retain(version, ObjectLockRetentionMode.GOVERNANCE, more, false));
        denied(() -> put(ObjectLockMode.GOVERNANCE, more));
        retain(version, ObjectLockRetentionMode.GOVERNANCE, month, false);
        put(ObjectLockMode.GOVERNANCE, month);
        deny("s3:PutObjectRetention", "\"StringEquals\": {\"s3:object-lock-mode\": \"COMPLIANCE\"}");
        denied(() -> retain(version, ObjectLockRetentionMode.COMPLIANCE, month, false));
        denied(() -> put(ObjectLockMode.COMPLIANCE, month));
        retain(version, ObjectLockRetentionMode.GOVERNANCE, more, false);
        deny(
                "s3:BypassGovernanceRetention",
                "\"DateLessThan\": {\"s3:object-lock-retain-until-date\": \"" + month + "\"}");
        denied(() -> retain(version, ObjectLockRetentionMode.GOVERNANCE, later(29), true));
        retain(version, ObjectLockRetentionMode.GOVERNANCE, month, true);
        deny("s3:PutObjectLegalHold", "\"StringEquals\": {\"s3:object-lock-legal-hold\": \"OFF\"}");
        hold(version, ObjectLockLegalHoldStatus.ON);
        denied(() -> hold(version, ObjectLockLegalHoldStatus.OFF));
    }

    private static Instant later(int days) {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(Duration.ofDays(days));
    }

    private void deny(String action) {
        deny(action, "");
    }

    private void deny(String action, String condition) {
        s3.putBucketPolicy(request -> request.bucket(bucket).policy("""
                        {"Statement": {"Effect": "Deny", "Principal": "*", "Action": "%s",
                            "Resource": "arn:aws:s3:::%s/*", "Condition": {%s}}}""".formatted(action, bucket, condition)));
    }

    @Test
    void copiesAndUploadsAreLockedAsTheySay() {
        put(ObjectLockMode.COMPLIANCE, later);
        String copied = s3.copyObject(request -> request.sourceBucket(bucket)
                        .sourceKey("key")
                        .destinationBucket(bucket)
                        .destinationKey("copy"))
                .versionId();
        HeadObjectResponse copy =
                s3.headObject(request -> request.bucket(bucket).key("copy").versionId(copied));
        assertThat(copy.objectLockMode()).isNull();
        s3.copyObject(request -> request.sourceBucket(bucket)
                .sourceKey("key")
                .destinationBucket(bucket)
                .destinationKey("copy")
                .objectLockMode(ObjectLockMode.GOVERNANCE)
                .objectLockRetainUntilDate(tomorrow));
        copy = s3.headObject(request -> request.bucket(bucket).key("copy"));
        assertThat(copy.objectLockMode()).isEqualTo(ObjectLockMode.GOVERNANCE);
        assertThat(copy.objectLockRetainUntilDate()).isEqualTo(tomorrow);

        String upload = s3.createMultipartUpload(request -> request.bucket(bucket)
                        .key("upload")
                        .objectLockMode(ObjectLockMode.COMPLIANCE)
                        .objectLockRetainUntilDate(tomorrow)
                        .objectLockLegalHoldStatus(ObjectLockLegalHoldStatus.OFF))
                .uploadId();
        CompletedPart part = CompletedParts.of(
                1,
                s3.uploadPart(
                        request -> request.bucket(bucket)
                                .key("upload")
                                .uploadId(upload)
                                .partNumber(1),
                        RequestBody.fromString("hello")));
        s3.completeMultipartUpload(request ->
                request.bucket(bucket).key("upload").uploadId(upload).multipartUpload(parts -> parts.parts(part)));
        HeadObjectResponse whole =
                s3.headObject(request -> request.bucket(bucket).key("upload"));
        assertThat(whole.objectLockMode()).isEqualTo(ObjectLockMode.COMPLIANCE);
        assertThat(whole.objectLockRetainUntilDate()).isEqualTo(tomorrow);
        assertThat(whole.objectLockLegalHoldStatus()).isEqualTo(ObjectLockLegalHoldStatus.OFF);
    }
}
