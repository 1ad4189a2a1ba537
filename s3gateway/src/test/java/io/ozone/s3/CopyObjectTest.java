package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.KeyInfo;
import io.ozone.s3.RawClient.Answer;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.ChecksumType;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.CopyObjectRequest;
import software.amazon.awssdk.services.s3.model.CopyObjectResult;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.MetadataDirective;
import software.amazon.awssdk.services.s3.model.ObjectCannedACL;
import software.amazon.awssdk.services.s3.model.StorageClass;
import software.amazon.awssdk.services.s3.model.TaggingDirective;

/** CopyObject. */
@Tag("slow")
class CopyObjectTest extends GatewayTest {
    private static final String HELLO_MD5 = "\"5d41402abc4b2a76b9719d911017c592\"";

    static List<String> oddKeys() {
        return TestGateway.oddKeys();
    }

    private CopyObjectResult copy(String from, String to) {
        return copy(from, to, request -> {});
    }

    private CopyObjectResult copy(String from, String to, Consumer<CopyObjectRequest.Builder> more) {
        return s3.copyObject(request -> more.accept(request.sourceBucket(bucket)
                        .sourceKey(from)
                        .destinationBucket(bucket)
                        .destinationKey(to)))
                .copyObjectResult();
    }

    private void putDescribed(String key) {
        s3.putObject(
                request -> request.bucket(bucket)
                        .key(key)
                        .contentType("text/html")
                        .cacheControl("no-store")
                        .metadata(Map.of("colour", "blue"))
                        .tagging("a=1&b=2")
                        .websiteRedirectLocation("/old"),
                RequestBody.fromString("hello"));
    }

    @Test
    void aCopyIsLikeItsSource() {
        putDescribed("source");
        CopyObjectResult result = copy("source", "copy");
        assertThat(result.eTag()).isEqualTo(HELLO_MD5);
        assertThat(result.lastModified())
                .isBetween(Instant.now().minusSeconds(60), Instant.now().plusSeconds(120));
        GetObjectResponse got = get("copy").response();
        assertThat(get("copy").asUtf8String()).isEqualTo("hello");
        assertThat(got.eTag()).isEqualTo(HELLO_MD5);
        assertThat(got.contentType()).isEqualTo("text/html");
        assertThat(got.cacheControl()).isEqualTo("no-store");
        assertThat(got.metadata()).isEqualTo(Map.of("colour", "blue"));
        assertThat(gateway.store.head(bucket, "copy").tags()).isEqualTo(Map.of("a", "1", "b", "2"));
        assertThat(got.websiteRedirectLocation()).isNull();
        assertThat(gateway.store.openWriters()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 1 << 20, (1 << 20) + 1, 7_000_000})
    void objectsOfAllSizesAreCopiedWhole(int size) {
        byte[] data = random(size);
        s3.putObject(request -> request.bucket(bucket).key("source"), RequestBody.fromBytes(data));
        String etag = copy("source", "copy").eTag();
        assertThat(get("copy").asByteArray()).isEqualTo(data);
        assertThat(etag).isEqualTo(get("source").response().eTag());
        assertThat(gateway.store.openWriters()).isZero();
    }

    @ParameterizedTest
    @MethodSource("oddKeys")
    void oddKeysAreCopiedLikeOthers(String key) {
        put(key, "hello");
        copy(key, "copy");
        copy("copy", key + "x");
        assertThat(get(key + "x").asUtf8String()).isEqualTo("hello");
    }

    @Test
    void theCopyIsKeptAsTheRequestSays() {
        s3.putObject(
                request -> request.bucket(bucket).key("source").storageClass(StorageClass.REDUCED_REDUNDANCY),
                RequestBody.fromString("hello"));
        copy("source", "plain");
        assertThat(gateway.store.head(bucket, "plain").replication().getFactor())
                .isEqualTo(3);
        copy("source", "same", request -> request.storageClass(StorageClass.REDUCED_REDUNDANCY));
        assertThat(gateway.store.head(bucket, "same").replication().getFactor()).isEqualTo(1);
    }

    @Test
    void anObjectCanBeChangedByACopyOverItself() {
        byte[] data = random(3_000_000);
        s3.putObject(request -> request.bucket(bucket).key("key").tagging("a=1"), RequestBody.fromBytes(data));
        copy(
                "key",
                "key",
                request -> request.metadataDirective(MetadataDirective.REPLACE).metadata(Map.of("colour", "red")));
        assertThat(get("key").asByteArray()).isEqualTo(data);
        assertThat(get("key").response().metadata()).isEqualTo(Map.of("colour", "red"));
        copy("key", "key", request -> request.storageClass(StorageClass.REDUCED_REDUNDANCY));
        assertThat(gateway.store.head(bucket, "key").replication().getFactor()).isEqualTo(1);
        copy("key", "key", request -> request.websiteRedirectLocation("/x"));
        copy("key", "key", request -> request.taggingDirective(TaggingDirective.REPLACE));
        assertThat(gateway.store.head(bucket, "key").tags()).isEmpty();
        copy("key", "key", request -> request.checksumAlgorithm(ChecksumAlgorithm.SHA256));
        assertThat(get("key").asByteArray()).isEqualTo(data);
        assertThat(get("key").response().metadata()).isEqualTo(Map.of("colour", "red"));
    }

    @Test
    void aCopyHasTheChecksumThatIsAskedForOrThatOfItsSource() {
        s3.putObject(
                request -> request.bucket(bucket).key("source").checksumAlgorithm(ChecksumAlgorithm.SHA1),
                RequestBody.fromString("hello"));
        CopyObjectResult same = copy("source", "same");
        assertThat(same.checksumSHA1()).isEqualTo("qvTGHdzF6KLavt4PO0gs2a6pQ00=");
        assertThat(same.checksumType()).isEqualTo(ChecksumType.FULL_OBJECT);
        CopyObjectResult other = copy("source", "other", request -> request.checksumAlgorithm(ChecksumAlgorithm.CRC32));
        assertThat(other.checksumCRC32()).isEqualTo("NhCmhg==");
        assertThat(other.checksumSHA1()).isNull();
        KeyInfo stored = gateway.store.head(bucket, "other");
        assertThat(stored.metadata())
                .isEqualTo(Map.of("content-type", "text/plain; charset=UTF-8", "x-amz-checksum-crc32", "NhCmhg=="));
    }

    @Test
    void aCopyOfWhatWasMadeOfPartsIsAnObjectInOnePiece() {
        byte[] data = random(100_000);
        String id = s3.createMultipartUpload(
                        request -> request.bucket(bucket).key("source").checksumAlgorithm(ChecksumAlgorithm.SHA256))
                .uploadId();
        CompletedPart part = CompletedParts.of(
                1,
                s3.uploadPart(
                        request -> request.bucket(bucket)
                                .key("source")
                                .uploadId(id)
                                .partNumber(1)
                                .checksumAlgorithm(ChecksumAlgorithm.SHA256),
                        RequestBody.fromBytes(data)));
        s3.completeMultipartUpload(
                request -> request.bucket(bucket).key("source").uploadId(id).multipartUpload(list -> list.parts(part)));
        s3.putObject(
                request -> request.bucket(bucket).key("plain").checksumAlgorithm(ChecksumAlgorithm.SHA256),
                RequestBody.fromBytes(data));

        CopyObjectResult copy = copy("source", "copy");

        KeyInfo plain = gateway.store.head(bucket, "plain");
        assertThat(copy.eTag()).isEqualTo('"' + plain.etag() + '"');
        assertThat(copy.checksumSHA256()).isEqualTo(plain.metadata().get("x-amz-checksum-sha256"));
        assertThat(gateway.store.head(bucket, "copy").parts()).isEmpty();
    }

    @Test
    void whatIsNotThereIsRefusedAndNothingIsCopied() {
        put("source", "hello");
        assertNotImplemented(() -> copy("source", "copy", request -> request.acl(ObjectCannedACL.AWS_EXEC_READ)));
        assertError(
                400,
                "InvalidArgument",
                () -> copy("source", "copy", request -> request.copySourceSSECustomerAlgorithm("AES256")));
        assertNotImplemented(() -> copy("source", "copy", request -> request.serverSideEncryption("aws:kms:dsse")));
        assertError(400, "InvalidStorageClass", () -> copy("source", "copy", request -> request.storageClass("NONE")));
        assertThat(gateway.store.has(bucket, "copy")).isFalse();
    }

    @Test
    void anUploadMaySayThatItReplacesMetadataAndTags() throws IOException {
        try (RawClient client = new RawClient(gateway.port())) {
            Map<String, String> headers = Map.of(
                    "x-amz-metadata-directive", "REPLACE", "x-amz-tagging-directive", "REPLACE", "content-length", "0");
            assertThat(client.head("PUT", "/" + bucket + "/key", "UNSIGNED-PAYLOAD", headers)
                            .answer("PUT")
                            .status())
                    .isEqualTo(200);
        }
        assertThat(gateway.store.has(bucket, "key")).isTrue();
    }

    @Test
    void headersOfACopyAreNoneOfAnObject() throws IOException {
        try (RawClient client = new RawClient(gateway.port())) {
            for (String header : List.of("x-amz-metadata-directive", "x-amz-copy-source-if-match")) {
                Answer answer = client.head(
                                "PUT",
                                "/" + bucket + "/key",
                                "UNSIGNED-PAYLOAD",
                                Map.of(header, "COPY", "content-length", "0"))
                        .answer("PUT");
                assertThat(answer.status()).isEqualTo(501);
            }
        }
        assertThat(gateway.store.has(bucket, "key")).isFalse();
    }

    @Test
    void aSourceThatCanNotBeReadToItsEndGivesNoCopy() {
        put("unreadable-small", "hello");
        s3.putObject(request -> request.bucket(bucket).key("unreadable-large"), RequestBody.fromBytes(random(3 << 20)));
        gateway.store.breakReadsOf("unreadable");
        try {
            assertError(500, "InternalError", () -> copy("unreadable-small", "copy"));
            assertError(500, "InternalError", () -> copy("unreadable-large", "copy"));
        } finally {
            gateway.store.breakReadsOf("");
        }
        assertThat(gateway.store.has(bucket, "copy")).isFalse();
        assertThat(gateway.store.openWriters()).isZero();
    }
}
