package io.ozone.s3.auth;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Rows;
import io.ozone.s3.iam.SignOuts;
import io.ozone.s3.store.ObjectStore;
import io.ozone.s3.store.RecentAnswers;
import io.ozone.wire.om.SignedOutSession;
import io.ozone.wire.om.SignedOutSessions;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Ends sessions of the console at all gateways, through {@link SignOuts}. */
@NullMarked
final class EndedSessions {
    private static final int MAX_OWNERS = 10_000;
    private static final int MAX_ENDED_HERE = 100_000;

    private final ObjectStore store;
    private final Clock clock;
    private final RecentAnswers<SignedOutSessions> stored;

    /** By access id. These stay ended at this gateway even when OM could not store that. */
    private final Cache<String, Boolean> endedHere =
            Caffeine.newBuilder().maximumSize(MAX_ENDED_HERE).build();

    EndedSessions(ObjectStore store, Duration keepTime, Clock clock) {
        this.store = store;
        this.clock = clock;
        this.stored = new RecentAnswers<>(MAX_OWNERS, keepTime, clock, this::load);
    }

    /** @throws OzoneException when the session has ended only at this gateway */
    void end(Session session) {
        endedHere.put(session.accessId(), true);
        new Iam(store.identities(), clock).change(rows -> SignOuts.add(rows, owner(session), entry(session)));
        stored.forget(owner(session));
    }

    /** @throws io.ozone.s3.error.S3Exception InvalidToken */
    void requireOpen(Session session) {
        requireOpen(session, stored.get(owner(session)));
    }

    /** Reads past the cache. The transaction is stored only while the session stays open. */
    void requireOpen(Session session, Rows rows) {
        requireOpen(session, SignOuts.of(rows, owner(session)));
    }

    private void requireOpen(Session session, SignedOutSessions ended) {
        if (endedHere.getIfPresent(session.accessId()) != null || SignOuts.includes(ended, entry(session))) {
            throw S3Error.INVALID_TOKEN.failure("The session has ended: its user has signed out");
        }
    }

    private SignedOutSessions load(String owner) {
        try {
            return new Iam(store.identities(), clock).run(rows -> SignOuts.of(rows, owner));
        } catch (OzoneException e) {
            if (Iam.isUnavailable(e)) {
                return SignedOutSessions.getDefaultInstance();
            }
            throw e;
        }
    }

    private static String owner(Session session) {
        return session.role() == null
                ? Kind.USER.row(session.user())
                : Kind.ROLE.row(session.role().name()) + "/" + session.name();
    }

    private static SignedOutSession entry(Session session) {
        return SignedOutSession.newBuilder()
                .setAccessId(session.accessId())
                .setExpiresMillis(session.expiresMillis())
                .build();
    }
}
