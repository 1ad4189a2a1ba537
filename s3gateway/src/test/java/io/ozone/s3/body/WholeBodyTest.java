package io.ozone.s3.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.s3.error.S3Exception;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WholeBodyTest {
    private static final int LIMIT = 1 << 20;

    @Test
    void bodiesThatGrowInTurnsKeepTheirOwnBytes() {
        Random random = new Random(1);
        for (int round = 0; round < 20; round++) {
            int length = random.nextInt(LIMIT + 1);
            byte[][] sent = new byte[2][length];
            WholeBody[] bodies = {WholeBody.pooled(length, LIMIT), WholeBody.pooled(-1, LIMIT)};
            random.nextBytes(sent[0]);
            random.nextBytes(sent[1]);
            int[] taken = new int[2];

            while (taken[0] + taken[1] < 2 * length) {
                int next = random.nextInt(2);
                int count = Math.min(random.nextInt(50_000), length - taken[next]);
                bodies[next].accept(ByteBuffer.wrap(sent[next], taken[next], count));
                taken[next] += count;
                assertThat(bodies[next].bufferedBytes()).isLessThanOrEqualTo(4L * taken[next]);
            }

            for (int i = 0; i < 2; i++) {
                assertThat(bodies[i].bytes().mismatch(ByteBuffer.wrap(sent[i]))).isEqualTo(-1);
                bodies[i].clear();
                assertThat(bodies[i].bufferedBytes()).isZero();
            }
        }
    }

    @Test
    void moreThanTheLimitIsRefused() {
        WholeBody body = WholeBody.onHeap(-1, LIMIT);
        body.accept(ByteBuffer.allocate(LIMIT));

        assertThatThrownBy(() -> body.accept(ByteBuffer.allocate(1)))
                .isInstanceOfSatisfying(
                        S3Exception.class, e -> assertThat(e.code()).isEqualTo("EntityTooLarge"));
    }

    @Test
    void aDocumentTakesNothingFromThePool() {
        WholeBody body = WholeBody.onHeap(LIMIT, LIMIT);
        body.accept(ByteBuffer.allocate(LIMIT));

        assertThat(body.bytes().isDirect()).isFalse();
    }
}
