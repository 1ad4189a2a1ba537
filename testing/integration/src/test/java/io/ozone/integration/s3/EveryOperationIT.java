package io.ozone.integration.s3;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What holds for all operations alike. */
@Backend.Only(Backend.CLUSTER)
final class EveryOperationIT extends Conformance {
    private static final String EXPECTED_OWNER = "x-amz-expected-bucket-owner";

    @Test
    void aBucketThatIsNotThereIsNotFound() {
        for (EveryOperation operation : EveryOperation.values()) {
            RawClient.Answer answer = operation.send(raw, newName());
            assertThat(answer.status()).as("%s: %s", operation, answer.body()).isEqualTo(404);
            assertThat(answer.code()).as(operation.name()).isEqualTo(operation.explains() ? "NoSuchBucket" : "");
        }
    }

    @Test
    void aBucketOfSomebodyElseThanExpectedIsLeftAlone() {
        put("key", "content");
        for (EveryOperation operation : EveryOperation.values()) {
            RawClient.Answer answer = operation.send(raw, bucket, EXPECTED_OWNER, "stranger");
            assertThat(answer.status()).as("%s: %s", operation, answer.body()).isEqualTo(403);
            assertThat(answer.code()).as(operation.name()).isEqualTo(operation.explains() ? "AccessDenied" : "");
        }
        assertThat(keys()).containsExactly("key");
        assertThat(get("key")).isEqualTo("content");
    }

    @ParameterizedTest
    @EnumSource
    void aBucketOfTheExpectedOwnerIsServed(EveryOperation operation) {
        put("key", "content");
        RawClient.Answer answer = operation.send(raw, bucket, EXPECTED_OWNER, SharedGateway.OWNER.accessKeyId());
        assertThat(answer.status()).as(answer.body()).isNotIn(400, 403, 500, 501);
    }
}
