package io.ozone.common.login;

import com.google.protobuf.ByteString;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.peers.KnownPeers;
import io.ozone.common.time.Clock;
import io.ozone.wire.security.UserAccess;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * A user who has signed in to a cluster, or does so with the first call. Calls carry an access token that is valid for
 * an hour or less. When a third of that time is left, the next call has a new one fetched and goes on with the old one.
 * Nothing runs between calls, so there is nothing to close.
 *
 * <p>A refused login fails the call that needs it, and the next call tries again.
 */
public final class UserLogin {
    private static final int MOST_THREADS = 16;
    private static final long LEAST_BETWEEN_ATTEMPTS_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final ExecutorService THREADS = threads();

    private final Supplier<UserAccess> source;
    private final List<String> omAddresses;
    private final KnownPeers oms;
    private final String user;
    private final Clock clock;
    private volatile Held current;
    /** The latest attempt. Guarded by this, like its time. */
    private CompletableFuture<Held> attempt;

    private long attemptNanos;

    /** An access token, and when it came by both clocks: the monotonic one may stand still while a machine sleeps. */
    private record Held(UserAccess access, long sinceNanos, long sinceMillis) {
        boolean isOlderThan(double share, Clock clock) {
            long age =
                    Math.max(TimeUnit.NANOSECONDS.toMillis(clock.nanos() - sinceNanos), clock.millis() - sinceMillis);
            return age >= access.getLifetimeMillis() * share;
        }
    }

    /**
     * @param source signs in; may block, and throws {@link io.ozone.common.error.OzoneException}s
     * @param omAddresses host:port of the OMs that it asks
     * @param user null = known after the first login
     */
    public UserLogin(Supplier<UserAccess> source, List<String> omAddresses, String user, Clock clock) {
        this(source, KnownPeers.of(omAddresses), user, clock);
    }

    /** @param oms shared with the clients of this login, so that it also uses the OMs that they discover */
    public UserLogin(Supplier<UserAccess> source, KnownPeers oms, String user, Clock clock) {
        this.source = source;
        this.oms = oms;
        this.omAddresses = oms.addresses();
        this.user = user;
        this.clock = clock;
    }

    private static ExecutorService threads() {
        AtomicInteger number = new AtomicInteger();
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                MOST_THREADS, MOST_THREADS, 5, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
                    Thread thread = new Thread(task, "ozone-login-" + number.incrementAndGet());
                    thread.setDaemon(true);
                    return thread;
                });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** For the next call; complete already while there is a valid one. */
    public CompletableFuture<ByteString> accessToken() {
        Held held = current;
        if (held == null || held.isOlderThan(1, clock)) {
            return renew(false).thenApply(renewed -> renewed.access.getToken());
        }
        if (held.isOlderThan(2.0 / 3, clock)) {
            renew(true);
        }
        return CompletableFuture.completedFuture(held.access.getToken());
    }

    /** @param ahead there is a valid one, so a failed attempt is not repeated at once */
    private synchronized CompletableFuture<Held> renew(boolean ahead) {
        if (attempt != null) {
            boolean recent = clock.nanos() - attemptNanos < LEAST_BETWEEN_ATTEMPTS_NANOS;
            if (!attempt.isDone() || ahead && recent) {
                return attempt;
            }
        }
        attemptNanos = clock.nanos();
        attempt = CompletableFuture.supplyAsync(this::signIn, THREADS);
        return attempt;
    }

    private Held signIn() {
        long nanos = clock.nanos();
        long millis = clock.millis();
        Held renewed = new Held(source.get(), nanos, millis);
        current = renewed;
        return renewed;
    }

    /**
     * Signs in now unless that has happened.
     *
     * @throws io.ozone.common.error.OzoneException PERMISSION_DENIED when the login is refused
     */
    public UserAccess access() {
        Held held = current;
        try {
            return held != null ? held.access : renew(false).join().access;
        } catch (CompletionException e) {
            throw e.getCause() instanceof OzoneException known
                    ? known
                    : new OzoneException(ErrorCode.INTERNAL_ERROR, "The login has failed: " + e.getCause(), e);
        }
    }

    /** The user's short name, as OM knows it. Signs in when only OM can tell. */
    public String user() {
        return user != null ? user : access().getUser();
    }

    /** host:port of the OMs; for clients whose settings name none. */
    public List<String> omAddresses() {
        return omAddresses;
    }

    public KnownPeers oms() {
        return oms;
    }
}
