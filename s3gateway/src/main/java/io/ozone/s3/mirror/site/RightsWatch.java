package io.ozone.s3.mirror.site;

import io.ozone.common.snapshot.PortableRights;
import io.ozone.common.time.Clock;
import io.ozone.wire.om.PortableSettings;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Closes a mirror to its readers when its source has other rights. A round can take days, or fail to begin. */
final class RightsWatch {
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private final SiteSource source;
    private final SiteTarget target;
    private final Clock clock;
    private final AtomicLong comparedNanos;
    private volatile boolean differ;

    RightsWatch(SiteSource source, SiteTarget target, Clock clock) {
        this.source = source;
        this.target = target;
        this.clock = clock;
        this.comparedNanos = new AtomicLong(clock.nanos());
    }

    void compare() {
        compare(source.settings().getSettings(), target.portable().settings().getSettings());
    }

    void compare(PortableSettings wanted, PortableSettings own) {
        differ = !PortableRights.areEqual(wanted, own);
        if (differ) {
            target.portable().closeToReaders();
        }
    }

    /** For any thread, as often as it likes. */
    void compareIfDue() {
        long last = comparedNanos.get();
        long now = clock.nanos();
        if (now - last > INTERVAL.toNanos() && comparedNanos.compareAndSet(last, now)) {
            compare();
        }
    }

    /** The mirror has got the source's settings. */
    void forget() {
        differ = false;
    }

    boolean differ() {
        return differ;
    }
}
