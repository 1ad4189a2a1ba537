package io.ozone.s3.auth;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.SignOuts;
import io.ozone.s3.store.ObjectStore;
import io.ozone.s3.store.RecentAnswers;
import io.ozone.server.DaemonThreads;
import io.ozone.wire.om.SignedOutSession;
import io.ozone.wire.om.SignedOutSessions;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends sessions of the console at all gateways, through {@link SignOuts}. */
@NullMarked
final class EndedSessions {
    private static final Logger LOG = LoggerFactory.getLogger(EndedSessions.class);
    private static final int MAX_WAITING_OF_OWNER = 10;
    private static final int MAX_OWNERS = 10_000;
    private static final int MAX_ENDED_HERE = 100_000;

    private final ObjectStore store;
    private final Clock clock;
    private final RecentAnswers<SignedOutSessions> stored;

    private final Multiset<String> waiting = ConcurrentHashMultiset.create();

    /** Its thread ends when it is idle. */
    private final ThreadPoolExecutor sender = DaemonThreads.pool("s3g-sign-outs", 1);

    /** By access id. These stay ended at this gateway even when OM could not store that. */
    private final Cache<String, CompletableFuture<Boolean>> endedHere =
            Caffeine.newBuilder().maximumSize(MAX_ENDED_HERE).build();

    EndedSessions(ObjectStore store, Duration keepTime, Clock clock) {
        this.store = store;
        this.clock = clock;
        this.stored = new RecentAnswers<>(MAX_OWNERS, keepTime, clock, this::load);
    }

    /** Does not wait for OM, which may be unreachable for minutes. A repeated call costs OM nothing. */
    SignedOut end(Session session) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        CompletableFuture<Boolean> earlier = endedHere.asMap().putIfAbsent(session.accessId(), result);
        if (earlier == null) {
            enqueue(session, result);
        }
        return new SignedOut(
                session.role() == null
                        ? session.user()
                        : Kind.ROLE.arn(session.role().name()),
                session.parentId(),
                session.name(),
                earlier != null,
                earlier == null ? result : earlier);
    }

    /** One user who keeps signing in and out must not delay the others. */
    private void enqueue(Session session, CompletableFuture<Boolean> result) {
        String owner = owner(session);
        var unused = result.whenComplete((done, failure) -> waiting.remove(owner));
        if (waiting.add(owner, 1) < MAX_WAITING_OF_OWNER) {
            unused = result.completeAsync(() -> send(session), sender);
        } else {
            result.complete(false);
        }
    }

    private boolean send(Session session) {
        try {
            new Iam(store.identities(), clock).change(rows -> SignOuts.add(rows, owner(session), entry(session)));
            forget(session);
            return true;
        } catch (OzoneException | S3Exception e) {
            LOG.warn("A session of the console has ended only at this gateway: {}", e.getMessage());
            return false;
        }
    }

    void forget(Session session) {
        stored.forget(owner(session));
    }

    /** @throws S3Exception InvalidToken */
    void requireOpen(Session session) {
        if (endedHere.getIfPresent(session.accessId()) != null
                || SignOuts.includes(stored.get(owner(session)), entry(session))) {
            throw S3Error.INVALID_TOKEN.failure("The session has ended: its user has signed out");
        }
    }

    private SignedOutSessions load(String owner) {
        return new Iam(store.identities(), clock).run(rows -> SignOuts.of(rows, owner));
    }

    private static String owner(Session session) {
        AssumedRole role = session.role();
        if (role == null) {
            return Kind.USER.row(session.user());
        }
        // The name of a session is neither unique nor stable.
        return role.provider() + " " + role.subject();
    }

    private static SignedOutSession entry(Session session) {
        return SignedOutSession.newBuilder()
                .setAccessId(session.accessId())
                .setExpiresMillis(session.expiresMillis())
                .build();
    }
}
