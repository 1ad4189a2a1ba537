package io.ozone.server.console;

import io.ozone.common.time.Clock;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;

/** The challenges that a console has named for passes. Each is accepted once, and only for a short time. */
final class Challenges {
    static final Duration LIFETIME = Duration.ofMinutes(1);
    /** Anybody can ask for a challenge, so the oldest are dropped. */
    static final int MOST = 4096;

    private final Clock clock;
    private final SecureRandom random = new SecureRandom();
    /** The oldest is first. */
    private final Map<String, Long> drawnNanos = new LinkedHashMap<>();

    Challenges(Clock clock) {
        this.clock = clock;
    }

    synchronized String draw() {
        if (drawnNanos.size() == MOST) {
            drawnNanos.remove(drawnNanos.keySet().iterator().next());
        }
        byte[] bytes = new byte[16];
        random.nextBytes(bytes);
        String challenge = HexFormat.of().formatHex(bytes);
        drawnNanos.put(challenge, clock.nanos());
        return challenge;
    }

    synchronized boolean redeem(String challenge) {
        Long drawn = drawnNanos.remove(challenge);
        return drawn != null && clock.nanos() - drawn < LIFETIME.toNanos();
    }
}
