package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.settings.Settings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.StorageClass;

/** Objects as Amazon's own client puts and gets them, over real HTTP. */
class S3ObjectsTest extends GatewayTest {
    static List<String> oddKeys() {
        return TestGateway.oddKeys();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 1024, 65_536, 131_072, 131_073, 1_048_576, 1_048_577, 7_000_000})
    void objectsOfAllSizesComeBackWhole(int size) {
        byte[] data = random(size);
        for (boolean chunked : new boolean[] {true, false}) {
            try (S3Client client = gateway.client(TestGateway.ACCESS_ID, TestGateway.SECRET, chunked)) {
                client.putObject(request -> request.bucket(bucket).key("size"), RequestBody.fromBytes(data));
            }
            assertThat(get("size").asByteArray()).isEqualTo(data);
        }
        assertThat(gateway.store.openWriters()).isZero();
    }

    @ParameterizedTest
    @MethodSource("oddKeys")
    void oddKeysAreKeysLikeOthers(String key) {
        put(key, "hello");
        assertThat(get(key).asUtf8String()).isEqualTo("hello");
        assertThat(gateway.store.has(bucket, key)).isTrue();
        assertThat(s3.headObject(request -> request.bucket(bucket).key(key)).contentLength())
                .isEqualTo(5);
        assertThat(names(s3.listObjectsV2(request -> request.bucket(bucket)))).containsExactly(key);
        assertThat(s3.listObjects(request -> request.bucket(bucket).prefix(key)).contents())
                .extracting(S3Object::key)
                .containsExactly(key);
        s3.deleteObject(request -> request.bucket(bucket).key(key));
        assertThat(gateway.store.has(bucket, key)).isFalse();
    }

    @ParameterizedTest
    @MethodSource("oddKeys")
    void oddKeysCanBeDeletedInALot(String key) {
        put(key, "hello");
        DeleteObjectsResponse deleted = delete(List.of(key), false);
        assertThat(deleted.hasErrors()).isFalse();
        assertThat(gateway.store.has(bucket, key)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "'deflate, gzip', 'deflate, gzip'",
        "'deflate,gzip', 'deflate,gzip'",
        "'gzip, aws-chunked', gzip",
        "'aws-chunked,gzip', gzip",
        "aws-chunked,"
    })
    void howABodyTravelsIsNoContentEncoding(String sent, String kept) {
        s3.putObject(
                request -> request.bucket(bucket).key("key").contentEncoding(sent), RequestBody.fromString("hello"));
        assertThat(get("key").response().contentEncoding()).isEqualTo(kept);
    }

    @Test
    void aWrongChecksumStoresNothing() {
        assertError(
                400,
                "BadDigest",
                () -> s3.putObject(
                        request -> request.bucket(bucket)
                                .key("key")
                                .checksumSHA256("AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA="),
                        RequestBody.fromString("hello")));
        assertError(
                400,
                "BadDigest",
                () -> s3.putObject(
                        request -> request.bucket(bucket).key("key").checksumCRC32("AAAAAA=="),
                        RequestBody.fromBytes(random(5_000_000))));
        assertError(
                400,
                "BadDigest",
                () -> s3.putObject(
                        request -> request.bucket(bucket).key("key").contentMD5("1B2M2Y8AsgTpgAmY7PhCfg=="),
                        RequestBody.fromString("hello")));
        assertError(
                400,
                "InvalidDigest",
                () -> s3.putObject(
                        request -> request.bucket(bucket).key("key").contentMD5("AAAA"),
                        RequestBody.fromString("hello")));
        assertThat(gateway.store.has(bucket, "key")).isFalse();
        assertThat(gateway.store.openWriters()).isZero();
    }

    @Test
    void storageClassesAreNumbersOfCopies() {
        s3.putObject(
                request -> request.bucket(bucket).key("key").storageClass(StorageClass.REDUCED_REDUNDANCY),
                RequestBody.fromString("hello"));
        assertThat(gateway.store.head(bucket, "key").replication().getFactor()).isEqualTo(1);
        assertThat(get("key").response().storageClass()).isEqualTo(StorageClass.REDUCED_REDUNDANCY);
        assertError(
                501,
                "NotImplemented",
                () -> s3.putObject(
                        request -> request.bucket(bucket).key("key").storageClass(StorageClass.GLACIER),
                        RequestBody.fromString("x")));
        assertError(
                400,
                "InvalidStorageClass",
                () -> s3.putObject(
                        request -> request.bucket(bucket).key("key").storageClass("NONE"),
                        RequestBody.fromString("x")));
    }

    @Test
    void whereThePageOfAnObjectLeadsToIsKept() {
        String longest = "https://example.com/" + "x".repeat(2028);
        for (String location : List.of("/other", "http://example.com/%C3%BC", longest)) {
            s3.putObject(
                    request -> request.bucket(bucket).key("key").websiteRedirectLocation(location),
                    RequestBody.fromString("x"));
            assertThat(gateway.store.head(bucket, "key").metadata())
                    .containsEntry("x-amz-website-redirect-location", location);
        }
        assertThat(get("key").response().websiteRedirectLocation()).isEqualTo(longest);
        assertThat(s3.headObject(request -> request.bucket(bucket).key("key")).websiteRedirectLocation())
                .isEqualTo(longest);
        put("key", "hello");
        assertThat(get("key").response().websiteRedirectLocation()).isNull();
        for (String location : List.of("other", "ftp://example.com/", longest + "x")) {
            assertError(
                    400,
                    "InvalidRedirectLocation",
                    () -> s3.putObject(
                            request -> request.bucket(bucket).key("key").websiteRedirectLocation(location),
                            RequestBody.fromString("x")));
        }
        assertThat(get("key").asUtf8String()).isEqualTo("hello");
    }

    @Test
    void aNewSecretWorksAtOnceAndTheOldOneDoesNot() {
        gateway.store.addSecret("AKIDCAROL", "first", "carol");
        try (S3Client first = gateway.client("AKIDCAROL", "first", true);
                S3Client second = gateway.client("AKIDCAROL", "second", true)) {
            first.listBuckets();
            gateway.store.addSecret("AKIDCAROL", "second", "carol");
            gateway.clock.move(Duration.ofSeconds(2));
            second.listBuckets();
            assertError(403, "SignatureDoesNotMatch", () -> first.listBuckets());
        } finally {
            gateway.clock.move(Duration.ofSeconds(-2));
        }
    }

    @Test
    void aPortThatIsTakenIsNamed() {
        assertThatThrownBy(() -> S3Gateway.start(
                        Settings.defaults()
                                .with(S3Settings.HTTP_ADDRESS, gateway.gateway.address())
                                .with(S3Settings.ADMIN_ADDRESS, "off"),
                        new MemoryObjectStore(gateway.clock),
                        gateway.clock))
                .hasMessageContaining("ozone.s3g.http-address");
    }
}
