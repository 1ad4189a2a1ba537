package io.ozone.integration.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/** Clients send some headers with every request. Only those that would change the result are refused. */
final class HarmlessHeadersIT extends Conformance {
    private static final AwsRequestOverrideConfiguration FIXED = AwsRequestOverrideConfiguration.builder()
            .putHeader("x-amz-acl", "bucket-owner-full-control")
            .putHeader("x-amz-meta-mode", "33184")
            .putHeader("x-amz-metadata-directive", "REPLACE")
            .putHeader("x-amz-tagging", "a=1")
            .putHeader("x-amz-checksum-mode", "ENABLED")
            .build();

    @Test
    void allRequestsOfAnObjectMayHaveTheSameHeaders() {
        String id = s3.createMultipartUpload(r -> r.bucket(bucket).key("key").overrideConfiguration(FIXED))
                .uploadId();
        String etag = s3.uploadPart(
                        r -> r.bucket(bucket)
                                .key("key")
                                .uploadId(id)
                                .partNumber(1)
                                .overrideConfiguration(FIXED),
                        text("x"))
                .eTag();
        CompletedPart part = CompletedPart.builder().partNumber(1).eTag(etag).build();
        s3.completeMultipartUpload(r -> r.bucket(bucket)
                .key("key")
                .uploadId(id)
                .multipartUpload(upload -> upload.parts(part))
                .overrideConfiguration(FIXED));

        assertThat(s3.headObject(r -> r.bucket(bucket).key("key").overrideConfiguration(FIXED))
                        .metadata())
                .isEqualTo(Map.of("mode", "33184"));
        s3.deleteObject(r -> r.bucket(bucket).key("key").overrideConfiguration(FIXED));
        assertThat(s3.listObjectsV2(r -> r.bucket(bucket).overrideConfiguration(FIXED))
                        .contents())
                .isEmpty();
    }

    @Test
    void anIgnoredHeaderSatisfiesNoCondition() {
        putAll("key");
        s3.putBucketPolicy(r -> r.bucket(bucket).policy("""
                {"Statement": {"Effect": "Deny", "Principal": {"AWS": "stranger"}, "Action": "s3:*",
                 "Resource": "arn:aws:s3:::%s/*",
                 "Condition": {"StringNotEquals": {"s3:x-amz-acl": "bucket-owner-full-control"}}}}""".formatted(bucket)));

        other.putObject(r -> r.bucket(bucket).key("new").overrideConfiguration(FIXED), text("x"));
        refuses(403, () -> other.deleteObject(r -> r.bucket(bucket).key("key").overrideConfiguration(FIXED)));
    }

    @Test
    void onlyAChecksumOfTheWholeObjectIsWhatAPutMakesAnyway() {
        s3.putObject(
                r -> r.bucket(bucket)
                        .key("key")
                        .overrideConfiguration(o -> o.putHeader("x-amz-checksum-type", "FULL_OBJECT")),
                text("x"));
        refuses(
                501,
                () -> s3.putObject(
                        r -> r.bucket(bucket)
                                .key("key")
                                .overrideConfiguration(o -> o.putHeader("x-amz-checksum-type", "COMPOSITE")),
                        text("y")));

        assertThat(get("key")).isEqualTo("x");
    }
}
