package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.time.Clock;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.SignOuts;
import io.ozone.wire.om.SignedOutSession;
import io.ozone.wire.om.SignedOutSessions;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SignOutsTest {
    @Test
    void aFullRowRevivesNoSessionAndSparesLaterOnes() {
        Iam iam = new Iam(new MemoryIdentities(), Clock.SYSTEM);
        Random random = new Random(1);
        List<SignedOutSession> sessions = IntStream.range(0, 1000)
                .mapToObj(i -> session("ASIA" + i, 1 + random.nextInt(500)))
                .toList();

        sessions.forEach(session -> iam.change(rows -> SignOuts.add(rows, "bob", session)));

        SignedOutSessions ended = iam.run(rows -> SignOuts.of(rows, "bob"));
        assertThat(ended.getSessionsList()).hasSize(100);
        assertThat(sessions).allMatch(session -> SignOuts.includes(ended, session));
        assertThat(SignOuts.includes(ended, session("open", 490))).isFalse();
    }

    private static SignedOutSession session(String accessId, long expiresMillis) {
        return SignedOutSession.newBuilder()
                .setAccessId(accessId)
                .setExpiresMillis(expiresMillis)
                .build();
    }
}
