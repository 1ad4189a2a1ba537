package io.ozone.integration.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.DeletedObject;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Error;

final class ObjectRetentionIT extends Locked {
    private void retain(String version, String mode, Instant until, boolean bypass) {
        s3.putObjectRetention(r -> r.bucket(bucket)
                .key("key")
                .versionId(version)
                .bypassGovernanceRetention(bypass ? true : null)
                .retention(x -> x.mode(mode).retainUntilDate(until)));
    }

    @Test
    void aVersionSaysHowItIsRetained() {
        String version = putRetained("COMPLIANCE", tomorrow);
        HeadObjectResponse head = s3.headObject(r -> r.bucket(bucket).key("key").versionId(version));
        assertThat(head.objectLockModeAsString()).isEqualTo("COMPLIANCE");
        assertThat(head.objectLockRetainUntilDate()).isEqualTo(tomorrow);
        assertThat(retention(version).retainUntilDate()).isEqualTo(tomorrow);
        String newer = putRetained(null, null);
        refuses(404, "NoSuchObjectLockConfiguration", () -> retention(newer));
        refuses(404, "NoSuchObjectLockConfiguration", () -> retention(null));
        assertThat(s3.getObjectAsBytes(r -> r.bucket(bucket).key("key").versionId(version))
                        .response()
                        .objectLockModeAsString())
                .isEqualTo("COMPLIANCE");
        assertThat(s3.headObject(r -> r.bucket(bucket).key("key")).objectLockMode())
                .isNull();
        s3.putObject(
                r -> r.bucket(bucket)
                        .key("key")
                        .objectLockMode("COMPLIANCE")
                        .objectLockRetainUntilDate(later)
                        .objectLockLegalHoldStatus("ON"),
                text("x"));
        head = s3.headObject(r -> r.bucket(bucket).key("key"));
        assertThat(head.objectLockRetainUntilDate()).isEqualTo(later);
        assertThat(head.objectLockLegalHoldStatusAsString()).isEqualTo("ON");
    }

    @Test
    void aRetainedVersionStaysUnderAMarker() {
        String version = putRetained("COMPLIANCE", tomorrow);
        refuses(403, "AccessDenied", () -> delete(version));
        String marker = s3.deleteObject(r -> r.bucket(bucket).key("key")).versionId();
        refuses(404, "NoSuchKey", () -> get("key"));
        refuses(405, "MethodNotAllowed", () -> retention(marker));
        refuses(403, "AccessDenied", () -> delete(version));
        refuses(404, "NoSuchKey", () -> retention(null));
        refuses(
                405,
                "MethodNotAllowed",
                () -> s3.putObjectLegalHold(
                        r -> r.bucket(bucket).key("key").versionId(marker).legalHold(h -> h.status("ON"))));
        refuses(409, "BucketNotEmpty", () -> s3.deleteBucket(r -> r.bucket(bucket)));
        delete(marker);
        assertThat(retention(null).retainUntilDate()).isEqualTo(tomorrow);
        assertThat(get("key")).isEqualTo("content");
        refuses(409, "BucketNotEmpty", () -> s3.deleteBucket(r -> r.bucket(bucket)));
    }

    @Test
    void governanceGivesWayToWhoSaysSo() {
        String version = putRetained("GOVERNANCE", later);
        refuses(403, "AccessDenied", () -> delete(version));
        refuses(403, "AccessDenied", () -> retain(version, "GOVERNANCE", tomorrow, false));
        refuses(403, "AccessDenied", () -> retain(version, "COMPLIANCE", later, false));
        retain(version, "GOVERNANCE", later.plusSeconds(1), false);
        assertThat(retention(version).retainUntilDate()).isEqualTo(later.plusSeconds(1));
        retain(version, "GOVERNANCE", tomorrow, true);
        assertThat(retention(version).retainUntilDate()).isEqualTo(tomorrow);
        refuses(403, "AccessDenied", () -> retain(version, null, null, false));
        retain(version, null, null, true);
        refuses(404, "NoSuchObjectLockConfiguration", () -> retention(version));
        retain(version, "GOVERNANCE", tomorrow, false);
        deleteBypassing(version);
        refuses(404, "NoSuchVersion", () -> retention(version));
    }

    @Test
    void complianceGivesWayToNobody() {
        String version = putRetained("COMPLIANCE", tomorrow);
        refuses(403, "AccessDenied", () -> deleteBypassing(version));
        refuses(403, "AccessDenied", () -> retain(version, "COMPLIANCE", tomorrow.minusSeconds(1), true));
        refuses(403, "AccessDenied", () -> retain(version, "GOVERNANCE", later, true));
        retain(version, "COMPLIANCE", later, false);
        assertThat(retention(version).retainUntilDate()).isEqualTo(later);
        refuses(403, "AccessDenied", () -> retain(version, null, null, true));
        assertThat(retention(version).modeAsString()).isEqualTo("COMPLIANCE");
    }

    @Test
    void aPolicyCanKeepFromTheBypass() {
        String version = putRetained("GOVERNANCE", tomorrow);
        s3.putBucketPolicy(r -> r.bucket(bucket).policy("""
                {"Statement": {"Effect": "Deny", "Principal": "*", "Action": "s3:BypassGovernanceRetention",
                    "Resource": "arn:aws:s3:::%s/*"}}""".formatted(bucket)));
        refuses(403, "AccessDenied", () -> deleteBypassing(version));
        s3.deleteBucketPolicy(r -> r.bucket(bucket));
        deleteBypassing(version);
    }

    @Test
    void aRetentionHasAModeAndADateToCome() {
        refuses(
                400,
                "InvalidArgument",
                () -> putRetained("COMPLIANCE", Instant.now().minusSeconds(60)));
        refuses(400, "InvalidArgument", () -> putRetained("FOREVER", tomorrow));
        refuses(
                400,
                "InvalidArgument",
                () -> s3.putObject(r -> r.bucket(bucket).key("key").objectLockMode("COMPLIANCE"), text("x")));
        String version = putRetained(null, null);
        refuses(
                400,
                "InvalidArgument",
                () -> retain(version, "COMPLIANCE", Instant.now().minusSeconds(60), false));
        refuses(400, "MalformedXML", () -> retain(version, "FOREVER", tomorrow, false));
        refuses(404, "NoSuchObjectLockConfiguration", () -> retention(version));
        refuses(400, "InvalidArgument", () -> putRetained("governance", tomorrow));
        refuses(
                400,
                "InvalidArgument",
                () -> s3.putObject(r -> r.bucket(bucket).key("key").objectLockRetainUntilDate(tomorrow), text("x")));
        refuses(
                400,
                "InvalidArgument",
                () -> s3.putObject(r -> r.bucket(bucket).key("key").objectLockLegalHoldStatus("on"), text("x")));
        assertThat(s3.listObjectVersions(r -> r.bucket(bucket)).versions()).hasSize(1);
        String withOffset = "<Retention><Mode>COMPLIANCE</Mode>"
                + "<RetainUntilDate>2099-01-01T02:00:00+02:00</RetainUntilDate></Retention>";
        assertThat(raw.send("PUT", "/" + bucket + "/key?retention", withOffset).status())
                .isEqualTo(200);
        assertThat(retention(null).retainUntilDate()).isEqualTo("2099-01-01T00:00:00Z");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "no xml",
                "<Retention><Mode>COMPLIANCE</Mode></Retention>",
                "<Retention><Mode>COMPLIANCE</Mode><RetainUntilDate>tomorrow</RetainUntilDate></Retention>",
                "<LegalHold><Status>ON</Status></LegalHold>",
                "<Retention><RetainUntilDate>2099-01-01T00:00:00Z</RetainUntilDate></Retention>",
                "<Retention><Other>x</Other></Retention>"
            })
    void aRetentionComesInADocument(String body) {
        putRetained(null, null);
        assertRefused(400, "MalformedXML", raw.send("PUT", "/" + bucket + "/key?retention", body));
        refuses(404, "NoSuchObjectLockConfiguration", () -> retention(null));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whereThereIsNoLockThereIsNoRetention(boolean versioned) {
        bucket = versioned ? newVersionedBucket() : newBucket();
        put("key", "x");
        assertThat(refuses(400, "InvalidRequest", () -> retention(null)))
                .hasMessageContaining("Bucket is missing Object Lock Configuration");
        refuses(400, "InvalidRequest", () -> retain(null, "GOVERNANCE", tomorrow, false));
        refuses(400, "InvalidRequest", () -> putRetained("GOVERNANCE", tomorrow));
        refuses(
                400,
                "InvalidRequest",
                () -> s3.createMultipartUpload(r -> r.bucket(bucket).key("key").objectLockLegalHoldStatus("ON")));
        deleteBypassing("null");
    }

    @Test
    void manyAreDeletedButForThoseThatAreLocked() {
        String free = putRetained(null, null);
        String governed = putRetained("GOVERNANCE", tomorrow);
        String kept = putRetained("COMPLIANCE", tomorrow);
        DeleteObjectsResponse first = deleteAll(false, free, governed, kept);
        assertThat(first.deleted()).extracting(DeletedObject::versionId).containsExactly(free);
        assertThat(first.errors()).extracting(S3Error::versionId).containsExactlyInAnyOrder(governed, kept);
        assertThat(first.errors()).extracting(S3Error::code).containsOnly("AccessDenied");
        DeleteObjectsResponse second = deleteAll(true, governed, kept);
        assertThat(second.deleted()).extracting(DeletedObject::versionId).containsExactly(governed);
        assertThat(second.errors()).extracting(S3Error::versionId).containsExactly(kept);
    }

    private DeleteObjectsResponse deleteAll(boolean bypass, String... ids) {
        List<ObjectIdentifier> objects = List.of(ids).stream()
                .map(id -> ObjectIdentifier.builder().key("key").versionId(id).build())
                .toList();
        return s3.deleteObjects(r ->
                r.bucket(bucket).bypassGovernanceRetention(bypass ? true : null).delete(list -> list.objects(objects)));
    }
}
