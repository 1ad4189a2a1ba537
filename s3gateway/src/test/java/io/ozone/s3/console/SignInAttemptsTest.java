package io.ozone.s3.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.time.Clock;
import org.junit.jupiter.api.Test;

final class SignInAttemptsTest {
    private final SignInAttempts attempts = new SignInAttempts(new Clock() {
        @Override
        public long millis() {
            return 0;
        }

        @Override
        public long nanos() {
            return 0;
        }
    });

    @Test
    void unfinishedAttemptsCountAndOnlyForTheirOwnAddress() {
        for (int i = 0; i < SignInAttempts.FREE_FOR_KEY; i++) {
            assertThat(attempts.begin("guesser", "key")).isZero();
        }
        assertThat(attempts.begin("guesser", "key")).isPositive();
        assertThat(attempts.begin("owner", "key")).isZero();
    }

    @Test
    void anAddressThatTriesManyKeysIsDelayedButNotRefused() {
        for (int i = 0; i < 100; i++) {
            assertThat(attempts.begin("proxy", "key-" + i)).isZero();
            attempts.failed("proxy");
        }
        assertThat(attempts.delay("proxy")).isPositive();
        assertThat(attempts.delay("other")).isZero();
    }
}
