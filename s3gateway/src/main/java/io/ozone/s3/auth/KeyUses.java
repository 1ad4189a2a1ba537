package io.ozone.s3.auth;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.s3.store.ObjectStore;
import io.ozone.server.DaemonThreads;
import io.ozone.wire.om.IdentityRow;
import java.time.Duration;
import java.util.concurrent.ThreadPoolExecutor;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells OM at most once an hour that a key is in use. No request waits for that. */
@NullMarked
final class KeyUses {
    private static final Logger LOG = LoggerFactory.getLogger(KeyUses.class);
    private static final long PRECISION_MILLIS = Duration.ofHours(1).toMillis();
    private static final Duration RETRY_AFTER = Duration.ofMinutes(5);
    private static final int MAX_WAITING = 10_000;
    /** Its thread ends when it is idle. */
    private static final ThreadPoolExecutor SENDER = DaemonThreads.pool("s3g-key-uses", 1);

    private final Clock clock;
    private final Cache<String, Boolean> tried;

    KeyUses(Clock clock) {
        this.clock = clock;
        this.tried = Caffeine.newBuilder()
                .expireAfterWrite(RETRY_AFTER)
                .ticker(clock::nanos)
                .build();
    }

    void record(IdentityRow key, ObjectStore store) {
        boolean due = key.hasKey() && clock.millis() - key.getKey().getLastUsedMillis() >= PRECISION_MILLIS;
        if (due && SENDER.getQueue().size() < MAX_WAITING && tried.asMap().putIfAbsent(key.getName(), true) == null) {
            SENDER.execute(() -> send(key.getName(), store));
        }
    }

    private static void send(String accessId, ObjectStore store) {
        try {
            store.identities().recordUse(accessId);
        } catch (OzoneException e) {
            LOG.debug("The use of the access key {} is not recorded: {}", accessId, e.getMessage());
        }
    }
}
