package io.ozone.common.kerberos;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.LoginException;
import org.ietf.jgss.ChannelBinding;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One principal's login. A service logs in at its first {@link #connect}; from then on a timer renews the ticket ahead
 * of its end. The tickets are in a Subject of their own: other logins of the process neither see nor end them. There is
 * nothing to close; a login that nobody refers to any more is no longer renewed.
 */
public final class KerberosLogin {
    private static final Logger LOG = LoggerFactory.getLogger(KerberosLogin.class);

    /** A ticket is renewed after four fifths of its life. */
    private static final double RENEWED_AFTER = 0.8;

    private static final long MOST_BETWEEN_ATTEMPTS_MILLIS = 60_000;
    private static final long LEAST_BETWEEN_ATTEMPTS_MILLIS = 500;

    private static final ScheduledThreadPoolExecutor TIMER =
            new ScheduledThreadPoolExecutor(1, KdcCalls.threads("kerberos-renewal"));

    /** Empty for a Subject that the program renews by itself. */
    private final Optional<TicketSource> source;

    private final String principal;
    private volatile Subject subject;
    /** The latest, which may still be running; null before the first. Guarded by this. */
    private Future<?> attempt;
    /** Only the timer's thread uses it. */
    private boolean isFailing;

    private KerberosLogin(TicketSource source) {
        this.source = Optional.of(source);
        this.principal = source.principal();
    }

    private KerberosLogin(Subject subject, String principal) {
        this.source = Optional.empty();
        this.principal = principal;
        this.subject = subject;
    }

    /**
     * The login of a service. It does not ask the KDC before the first {@link #connect}, so a service that only accepts
     * logins needs none.
     *
     * @param principal such as {@code om/_HOST@REALM}, where {@code _HOST} stands for this machine's name
     * @throws OzoneException CONFIGURATION when the keytab has no key of it
     */
    public static KerberosLogin fromKeytab(String principal, Path keytab) {
        String name = ServicePrincipal.ofThisMachine(principal);
        KeytabFile.check(keytab, name);
        return new KerberosLogin(new TicketSource.Keytab(name, keytab.toAbsolutePath()));
    }

    /**
     * The user's login. Programs that have logged in by themselves, such as those of Hadoop and Spark, call this within
     * their Subject: its tickets count then, and the program renews them. Else it is the ticket that {@code kinit} got.
     *
     * @throws OzoneException PERMISSION_DENIED when there is no valid ticket
     */
    public static KerberosLogin fromTicketCache() {
        Optional<Subject> surrounding = Subjects.current();
        Optional<KerberosTicket> ticket = surrounding.flatMap(Subjects::ticketGrantingTicket);
        return ticket.isPresent()
                ? new KerberosLogin(surrounding.get(), ticket.get().getClient().getName())
                : fromTicketCache(Optional.empty());
    }

    /** @param cache empty = the user's usual one */
    static KerberosLogin fromTicketCache(Optional<Path> cache) {
        try {
            return new KerberosLogin(TicketSource.Cache.open(cache));
        } catch (LoginException e) {
            throw Refusals.ofTicketCache(cache, e);
        }
    }

    /** Such as {@code om/host.example@REALM} or {@code alice@REALM}. */
    public String principal() {
        return principal;
    }

    /**
     * Begins an exchange with a service.
     *
     * @param service a principal such as {@code om/host.example@REALM}, or {@code om/host.example}, which is in the
     *     default realm
     * @throws OzoneException with the reason when there is no ticket for it: UNREACHABLE when the KDC does not answer,
     *     else PERMISSION_DENIED
     */
    public KerberosClient connect(String service) {
        return connect(service, (ChannelBinding) null);
    }

    /**
     * As the other method, with a token that is valid beside this request only. A server in between can't pass it on
     * with a request of its own.
     */
    public KerberosClient connect(String service, byte[] request) {
        return connect(service, new ChannelBinding(request));
    }

    private KerberosClient connect(String service, ChannelBinding binding) {
        Subject current = subject();
        try {
            return KdcCalls.await(
                    KdcCalls.start(() -> KerberosClient.start(current, service, binding)), KdcCalls.LIMIT_MILLIS);
        } catch (Exception e) {
            throw Refusals.ofConnect(principal, service, e);
        }
    }

    /** The file with a service's keys. */
    Path keytab() {
        return source.filter(TicketSource.Keytab.class::isInstance)
                .map(from -> ((TicketSource.Keytab) from).file())
                .orElseThrow(() -> ErrorCode.CONFIGURATION.failure(
                        "%s is logged in without a keytab, which a service needs to accept logins", principal));
    }

    private Subject subject() {
        if (source.isPresent() && !isValid(subject)) {
            renew(source.get());
        }
        return subject;
    }

    /** Waits for the attempt that is running, if there is one. */
    private void renew(TicketSource from) {
        Future<?> current;
        synchronized (this) {
            if (attempt == null || attempt.isDone()) {
                attempt = KdcCalls.start(() -> {
                    logIn(from);
                    return null;
                });
            }
            current = attempt;
        }
        try {
            KdcCalls.await(current, KdcCalls.LIMIT_MILLIS);
        } catch (Exception e) {
            throw Refusals.ofLogin(from, e);
        }
    }

    private void logIn(TicketSource from) throws LoginException {
        boolean isFirst = subject == null;
        try {
            subject = from.login(Optional.ofNullable(subject));
        } catch (LoginException e) {
            // A krb5.conf that is repaired counts without a restart.
            JaasLogin.refreshAfter(e);
            throw e;
        }
        if (isFirst) {
            scheduleRenewal(new WeakReference<>(this), untilRenewal());
        }
    }

    private static boolean isValid(Subject subject) {
        return subject != null
                && Subjects.ticketGrantingTicket(subject)
                        .filter(KerberosTicket::isCurrent)
                        .isPresent();
    }

    private long untilRenewal() {
        KerberosTicket ticket = Subjects.ticketGrantingTicket(subject).orElseThrow();
        long left = ticket.getEndTime().getTime() - System.currentTimeMillis();
        return left <= 0
                ? MOST_BETWEEN_ATTEMPTS_MILLIS
                : Math.max(LEAST_BETWEEN_ATTEMPTS_MILLIS, (long) (left * RENEWED_AFTER));
    }

    private static void scheduleRenewal(WeakReference<KerberosLogin> reference, long delayMillis) {
        TIMER.schedule(
                () -> {
                    KerberosLogin login = reference.get();
                    if (login != null) {
                        scheduleRenewal(reference, login.renewAhead());
                    }
                },
                delayMillis,
                TimeUnit.MILLISECONDS);
    }

    /** @return milliseconds until the next attempt */
    private long renewAhead() {
        try {
            renew(source.orElseThrow());
            isFailing = false;
            return untilRenewal();
        } catch (OzoneException e) {
            if (!isFailing) {
                LOG.warn("The Kerberos login of {} is tried again: {}", principal, e.getMessage());
            }
            isFailing = true;
            return Math.min(MOST_BETWEEN_ATTEMPTS_MILLIS, untilRenewal());
        }
    }
}
