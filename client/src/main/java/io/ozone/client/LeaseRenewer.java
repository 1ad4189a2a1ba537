package io.ozone.client;

import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.RenewLeasesQuery;
import io.ozone.wire.om.RenewedLeases;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells OM that this client still writes its open files. Thread-safe. */
@NullMarked
final class LeaseRenewer {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseRenewer.class);
    private static final int RENEWALS_IN_PERIOD = 4;
    private static final int MAX_CHECKED_WRITERS = 1_000;

    private final Map<Long, OmCalls> held = new ConcurrentHashMap<>();
    private final Map<Long, KeySession> watched = new ConcurrentHashMap<>();

    /** The groups whose answers are awaited. */
    private final Set<String> renewing = ConcurrentHashMap.newKeySet();
    /** 0 = OM has not told it yet. */
    private volatile long periodMillis;

    private @Nullable Thread thread;

    /** Returns a new lease, which is renewed until it is released. */
    long acquire(OmCalls om) {
        if (periodMillis == 0) {
            renew(om, OmGroups.ROOT);
        }
        return hold(om);
    }

    private synchronized long hold(OmCalls om) {
        long lease = UUID.randomUUID().getLeastSignificantBits();
        held.put(lease, om);
        if (thread == null) {
            thread = start(this::run);
        }
        return lease;
    }

    /** Tells the session when it seems to have lost its file. */
    void watch(long lease, KeySession session) {
        watched.put(lease, session);
        session.onEnd(() -> release(lease));
    }

    void release(long lease) {
        held.remove(lease);
        watched.remove(lease);
    }

    synchronized void close() {
        held.clear();
        if (thread != null) {
            thread.interrupt();
        }
    }

    private void run() {
        do {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(periodMillis) / RENEWALS_IN_PERIOD);
            held.values().stream().findAny().ifPresent(this::renewEverywhere);
        } while (isNeeded());
    }

    private synchronized boolean isNeeded() {
        if (held.isEmpty() || Thread.currentThread().isInterrupted()) {
            thread = null;
        }
        return thread != null;
    }

    /** An idle writer does not notice that its bucket has moved. No silent group may delay the others. */
    private void renewEverywhere(OmCalls om) {
        List<String> groups = new ArrayList<>(om.otherGroups());
        if (groups.isEmpty()) {
            tryRenew(om, OmGroups.ROOT);
            return;
        }
        groups.add(OmGroups.ROOT);
        groups.stream().filter(renewing::add).forEach(group -> start(() -> tryRenew(om, group)));
    }

    private static Thread start(Runnable work) {
        Thread started = new Thread(work, "ozone-leases");
        started.setDaemon(true);
        started.start();
        return started;
    }

    private void tryRenew(OmCalls om, String group) {
        try {
            renew(om, group);
        } catch (RuntimeException e) {
            LOG.debug("The leases of open files were not renewed", e);
        } finally {
            renewing.remove(group);
        }
    }

    private void renew(OmCalls om, String group) {
        RenewLeasesQuery.Builder query = RenewLeasesQuery.newBuilder().addAllLeases(held.keySet());
        List<KeySession> sessions = new ArrayList<>(watched.values());
        // OM checks only so many, so they take turns.
        Collections.shuffle(sessions);
        sessions.stream()
                .flatMap(session -> session.asGrowingWriter().stream())
                .limit(MAX_CHECKED_WRITERS)
                .forEach(query::addGrowing);
        RenewedLeases renewed = om.queryGroup(group, OmQuery.newBuilder().setRenewLeases(query), false)
                .getLeases();
        periodMillis = renewed.getPeriodMillis();
        renewed.getDoubtfulList().stream()
                .map(watched::get)
                .filter(Objects::nonNull)
                .forEach(KeySession::stopGrowing);
    }
}
