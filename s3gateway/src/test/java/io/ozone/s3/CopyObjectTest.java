package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CopyObjectResult;

/** Copies leave no writer open, and parse any name. {@code CopyObjectIT} is the contract. */
@Tag("slow")
class CopyObjectTest extends GatewayTest {
    static List<String> oddKeys() {
        return TestGateway.oddKeys();
    }

    private CopyObjectResult copy(String from, String to) {
        return s3.copyObject(request -> request.sourceBucket(bucket)
                        .sourceKey(from)
                        .destinationBucket(bucket)
                        .destinationKey(to))
                .copyObjectResult();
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
