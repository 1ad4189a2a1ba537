package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.StorageClass;

/** Multipart uploads as Amazon's own client makes them, over real HTTP. */
class MultipartTest extends MultipartUploads {
    @Test
    void anObjectIsMadeOfItsParts() {
        byte[] first = random(FIVE_MIB);
        byte[] second = random(FIVE_MIB + 17);
        byte[] third = random(99);
        String id = s3.createMultipartUpload(request -> request.bucket(bucket)
                        .key("key")
                        .contentType("text/x-test")
                        .cacheControl("no-store")
                        .metadata(Map.of("colour", "blue")))
                .uploadId();
        CompletedPart three = part("key", id, 3, third);
        CompletedPart one = part("key", id, 1, first);
        part("key", id, 2, random(FIVE_MIB + 3));
        CompletedPart two = part("key", id, 2, second);
        assertThat(gateway.store.has(bucket, "key")).isFalse();

        CompleteMultipartUploadResponse completed = complete("key", id, one, two, three);

        assertThat(completed.bucket()).isEqualTo(bucket);
        assertThat(completed.key()).isEqualTo("key");
        assertThat(completed.location()).isEqualTo(gateway.endpoint() + "/" + bucket + "/key");
        assertThat(completed.eTag()).isEqualTo(etagOf(first, second, third));
        ResponseBytes<GetObjectResponse> got = get("key");
        assertThat(got.asByteArray()).isEqualTo(joined(first, second, third));
        assertThat(got.response().eTag()).isEqualTo(completed.eTag());
        assertThat(got.response().contentType()).isEqualTo("text/x-test");
        assertThat(got.response().cacheControl()).isEqualTo("no-store");
        assertThat(got.response().metadata()).containsEntry("colour", "blue");
        assertThat(got.response().partsCount()).isNull();
        assertThat(s3.listMultipartUploads(request -> request.bucket(bucket)).uploads())
                .isEmpty();
        assertThat(gateway.store.openWriters()).isZero();
    }

    @ParameterizedTest
    @MethodSource("oddKeys")
    void oddKeysAreUploadedLikeOthers(String key) {
        String id = create(key);
        assertThat(s3.listMultipartUploads(request -> request.bucket(bucket).encodingType(EncodingType.URL))
                        .uploads())
                .extracting(MultipartUpload::key)
                .containsExactly(key);
        CompletedPart part = part(key, id, 1, "hello".getBytes(StandardCharsets.US_ASCII));
        assertThat(s3.listParts(request -> request.bucket(bucket).key(key).uploadId(id))
                        .parts())
                .hasSize(1);
        complete(key, id, part);
        assertThat(get(key).asUtf8String()).isEqualTo("hello");
    }

    @Test
    void theLastOfSeveralUploadsWins() {
        String early = create("key");
        String late = create("key");
        CompletedPart one = part("key", early, 1, random(10));
        CompletedPart other = part("key", late, 1, random(20));
        complete("key", late, other);
        complete("key", early, one);
        assertThat(get("key").asByteArray()).isEqualTo(random(10));
    }

    @Test
    void storageClassesAreThoseOfTheUpload() {
        String id = s3.createMultipartUpload(
                        request -> request.bucket(bucket).key("key").storageClass(StorageClass.REDUCED_REDUNDANCY))
                .uploadId();
        assertThat(s3.listMultipartUploads(request -> request.bucket(bucket)).uploads())
                .extracting(MultipartUpload::storageClassAsString)
                .containsExactly("REDUCED_REDUNDANCY");
        complete("key", id, part("key", id, 1, random(10)));
        assertThat(gateway.store.head(bucket, "key").replication().getFactor()).isEqualTo(1);
        assertError(
                400,
                "InvalidStorageClass",
                () -> s3.createMultipartUpload(
                        request -> request.bucket(bucket).key("key").storageClass("NONE")));
        assertError(400, "KeyTooLongError", () -> create("x".repeat(1025)));
    }

    @Test
    void damagedPartsAreNotStored() {
        String id = create("key");
        assertError(
                400,
                "BadDigest",
                () -> s3.uploadPart(
                        request -> request.bucket(bucket)
                                .key("key")
                                .uploadId(id)
                                .partNumber(1)
                                .contentMD5("1B2M2Y8AsgTpgAmY7PhCfg=="),
                        RequestBody.fromString("hello")));
        assertError(
                400,
                "BadDigest",
                () -> s3.uploadPart(
                        request -> request.bucket(bucket)
                                .key("key")
                                .uploadId(id)
                                .partNumber(1)
                                .checksumCRC32("AAAAAA=="),
                        RequestBody.fromBytes(random(3_000_000))));
        assertThat(s3.listParts(request -> request.bucket(bucket).key("key").uploadId(id))
                        .parts())
                .isEmpty();
        assertThat(gateway.store.openWriters()).isZero();
    }
}
