package io.ozone.common.kerberos;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ietf.jgss.GSSException;

/**
 * Says in plain words why Kerberos refused something, and what to do. The JDK's exceptions have the protocol's error
 * number (RFC 4120, 7.5.9) only in their text.
 */
final class Refusals {
    private static final Pattern ERROR_NUMBER = Pattern.compile("\\((\\d{1,3})\\)");
    private static final int NONE = -1;

    private Refusals() {}

    static OzoneException ofLogin(TicketSource source, Exception cause) {
        if (source instanceof TicketSource.Keytab keytab) {
            try {
                KeytabFile.check(keytab.file(), keytab.principal());
            } catch (OzoneException e) {
                return e;
            }
            return refusal(
                    keytab.principal() + " can't log in",
                    cause,
                    "its key in " + keytab.file()
                            + " is not the one that the KDC has. Export it again with ktadd, which "
                            + "makes all older copies of the key invalid");
        }
        return refusal("The ticket of " + source.principal() + " can't be renewed; call `kinit`", cause, text(cause));
    }

    static OzoneException ofTicketCache(Optional<Path> cache, Exception cause) {
        return new OzoneException(
                ErrorCode.PERMISSION_DENIED,
                "There is no valid Kerberos ticket"
                        + cache.map(file -> " in " + file).orElse("")
                        + ". Get one with `kinit`. Java reads only caches "
                        + "that are files (KRB5CCNAME, else /tmp/krb5cc_UID); `klist` names yours",
                cause);
    }

    static OzoneException ofConnect(String client, String service, Exception cause) {
        return refusal(client + " gets no ticket for " + service, cause, text(cause));
    }

    static OzoneException ofAccept(String service, Path keytab, Exception cause) {
        return refusal(
                service + " refused a login",
                cause,
                "the client's ticket is for another service, or for another version of the key than " + keytab
                        + " has. Log in again at the client; if that does not help, export the keytab again with ktadd");
    }

    /** @param wrongKey the reason when a key does not fit */
    private static OzoneException refusal(String what, Exception cause, String wrongKey) {
        if (isUnreachable(cause)) {
            return new OzoneException(
                    ErrorCode.UNREACHABLE,
                    what + ": the Kerberos server (KDC) does not answer. Check the network, and the realm's kdc in "
                            + System.getProperty("java.security.krb5.conf", "/etc/krb5.conf"),
                    cause);
        }
        return new OzoneException(ErrorCode.PERMISSION_DENIED, what + ": " + reason(cause, wrongKey), cause);
    }

    private static String reason(Exception cause, String wrongKey) {
        String text = text(cause);
        if (text.contains("Checksum failed") || text.contains("Cannot find key")) {
            return wrongKey;
        }
        if (cause instanceof GSSException refusal && refusal.getMajor() == GSSException.BAD_BINDINGS) {
            return "it was made for another request: something between client and service has changed the request";
        }
        if (text.contains("Failed to find any Kerberos tgt")) {
            return "its own ticket has expired. Log in again, as with `kinit`";
        }
        return switch (errorNumber(cause)) {
            case 6 -> "the KDC does not know this principal";
            case 7 -> "the KDC does not know this service. Compare the host's name with the server's principal";
            case 1, 18 -> "the KDC says that the account has expired or is locked";
            case 24, 31, 44 -> wrongKey;
            case 32 -> "the ticket has expired. Get a new one with `kinit`";
            case 33, 37 ->
                "the clocks of two machines differ by more than krb5.conf allows (clockskew, by default five "
                        + "minutes). Synchronise them with NTP; this one says "
                        + Instant.now().truncatedTo(ChronoUnit.SECONDS);
            case 34 -> "the client has sent the same token twice; each login needs a new one";
            default -> text;
        };
    }

    private static boolean isUnreachable(Exception failure) {
        return causes(failure)
                .anyMatch(cause -> cause instanceof TimeoutException
                        || cause instanceof InterruptedException
                        || cause instanceof SocketException
                        || cause instanceof SocketTimeoutException
                        || cause instanceof UnknownHostException
                        || text(cause).contains("Cannot locate KDC"));
    }

    private static int errorNumber(Exception failure) {
        return causes(failure)
                .map(cause -> ERROR_NUMBER.matcher(text(cause)))
                .filter(Matcher::find)
                .map(found -> Integer.parseInt(found.group(1)))
                .findFirst()
                .orElse(NONE);
    }

    private static String text(Throwable failure) {
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause);
    }
}
