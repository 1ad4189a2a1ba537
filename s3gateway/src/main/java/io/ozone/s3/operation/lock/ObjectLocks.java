package io.ozone.s3.operation.lock;

import io.ozone.access.action.Action;
import io.ozone.s3.access.AccessRequest;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.configuration.ObjectLockDocument;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.RequestTarget;
import io.ozone.s3.operation.listing.Listing;
import io.ozone.s3.operation.object.ObjectVersion;
import io.ozone.s3.xml.XmlElement;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.Retention;
import io.ozone.wire.om.RetentionMode;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.function.Predicate;
import org.eclipse.jetty.http.HttpFields;

/**
 * Reads retention and legal holds from requests, and writes them to responses. OM enforces the locks and checks that
 * dates lie in the future.
 */
public final class ObjectLocks {
    public static final String MODE = "x-amz-object-lock-mode";
    public static final String UNTIL = "x-amz-object-lock-retain-until-date";
    public static final String LEGAL_HOLD = "x-amz-object-lock-legal-hold";
    public static final String BYPASS = "x-amz-bypass-governance-retention";

    public static final String PUT_RETENTION = "s3:PutObjectRetention";
    public static final String PUT_LEGAL_HOLD = "s3:PutObjectLegalHold";

    private static final String RETENTION = "Retention";
    private static final String MODE_ELEMENT = "Mode";
    private static final String UNTIL_ELEMENT = "RetainUntilDate";
    private static final String HOLD = "LegalHold";
    private static final String STATUS = "Status";
    private static final int LAST_YEAR = 9999;

    private ObjectLocks() {}

    /** The lock for a new version, from the headers. */
    public static KeyLock requested(HttpFields headers) {
        KeyLock.Builder lock = KeyLock.newBuilder();
        String mode = headers.get(MODE);
        String until = headers.get(UNTIL);
        if ((mode == null) != (until == null)) {
            throw S3Error.INVALID_ARGUMENT.failure("%s and %s must both be supplied", UNTIL, MODE);
        }
        if (mode != null) {
            lock.setRetention(Retention.newBuilder()
                    .setMode(ObjectLockDocument.mode(mode.strip(), S3Error.INVALID_ARGUMENT))
                    .setUntilMillis(millis(until.strip(), S3Error.INVALID_ARGUMENT)));
        }
        String hold = headers.get(LEGAL_HOLD);
        if (hold != null) {
            lock.setLegalHold(isOn(hold.strip(), S3Error.INVALID_ARGUMENT));
        }
        return lock.build();
    }

    /** Whether a header is {@code true}; false when not sent. */
    public static boolean flag(Exchange exchange, String header) {
        String value = exchange.header(header);
        if (value == null || value.strip().equalsIgnoreCase("false")) {
            return false;
        }
        if (value.strip().equalsIgnoreCase("true")) {
            return true;
        }
        throw S3Error.INVALID_ARGUMENT.failure("%s is '%s'; it can be true or false", header, value);
    }

    public static boolean bypassesGovernance(Exchange exchange) {
        return flag(exchange, BYPASS);
    }

    /** Sets the response headers for a lock. @param permitted whether the caller has the permission for an action */
    public static void headers(Exchange exchange, KeyLock lock, Predicate<String> permitted) {
        if (lock.hasRetention() && permitted.test("s3:GetObjectRetention")) {
            exchange.setHeader(MODE, lock.getRetention().getMode().name());
            exchange.setHeader(UNTIL, Listing.time(lock.getRetention().getUntilMillis()));
        }
        if (lock.hasLegalHold() && permitted.test("s3:GetObjectLegalHold")) {
            exchange.setHeader(LEGAL_HOLD, status(lock));
        }
    }

    /** The lock of the requested version; the bucket must have object lock. */
    static KeyLock find(Exchange exchange, Identity caller) {
        RequestTarget target = exchange.target();
        if (!caller.store().bucket(target.bucket()).objectLock()) {
            throw S3Error.INVALID_REQUEST
                    .failure("Bucket is missing Object Lock Configuration")
                    .with("BucketName", target.bucket());
        }
        return ObjectVersion.head(exchange, caller).lock();
    }

    /**
     * Changes the lock of the requested version, if the caller has the permission for this lock.
     *
     * @param action that the caller needs permission for
     */
    static void change(BucketAuthorizer authorizer, Exchange exchange, Identity caller, String action, KeyLock lock) {
        RequestTarget target = exchange.target();
        AccessRequest request = AccessRequest.of(
                        action, target.bucket(), target.key(), target.parameter(ObjectVersion.PARAMETER, ""))
                .withLock(lock);
        authorizer.require(exchange, caller, request);
        boolean bypassGovernance = bypassesGovernance(exchange);
        if (bypassGovernance) {
            authorizer.require(exchange, caller, request.withAction(Action.BYPASS_GOVERNANCE));
        }
        exchange.throttle().admit();
        caller.store()
                .basedOn(ObjectVersion.authorizedGeneration(exchange))
                .setLock(target.bucket(), target.key(), ObjectVersion.named(target), lock, bypassGovernance);
    }

    static S3Exception missing() {
        return S3Error.NO_SUCH_OBJECT_LOCK_CONFIGURATION.failure(
                "The specified object does not have a ObjectLock configuration");
    }

    /** An empty one takes the retention away. @throws S3Exception MalformedXML */
    static KeyLock retention(ByteBuffer document) {
        XmlElement root = XmlElement.read(document, RETENTION).holding(MODE_ELEMENT, UNTIL_ELEMENT);
        Retention.Builder retention = Retention.newBuilder();
        if (!root.children().isEmpty()) {
            retention
                    .setMode(ObjectLockDocument.mode(root.needed(MODE_ELEMENT), S3Error.MALFORMED_XML))
                    .setUntilMillis(millis(root.needed(UNTIL_ELEMENT).strip(), S3Error.MALFORMED_XML));
        }
        return KeyLock.newBuilder().setRetention(retention).build();
    }

    static byte[] document(Retention retention) {
        return XmlElement.of(
                        RETENTION,
                        XmlElement.of(MODE_ELEMENT, retention.getMode().name()),
                        XmlElement.of(UNTIL_ELEMENT, Listing.time(retention.getUntilMillis())))
                .toDocument();
    }

    /** @throws S3Exception MalformedXML */
    static KeyLock legalHold(ByteBuffer document) {
        String status = XmlElement.read(document, HOLD).holding(STATUS).needed(STATUS);
        return KeyLock.newBuilder()
                .setLegalHold(isOn(status, S3Error.MALFORMED_XML))
                .build();
    }

    static byte[] legalHold(KeyLock lock) {
        return XmlElement.of(HOLD, XmlElement.of(STATUS, status(lock))).toDocument();
    }

    static boolean isRetained(KeyLock lock) {
        return lock.getRetention().getMode() != RetentionMode.RETENTION_MODE_UNSPECIFIED;
    }

    private static String status(KeyLock lock) {
        return lock.getLegalHold() ? "ON" : "OFF";
    }

    private static boolean isOn(String status, S3Error otherwise) {
        return switch (status) {
            case "ON" -> true;
            case "OFF" -> false;
            default -> throw otherwise.failure("Legal Hold must be either of 'ON' or 'OFF'; it is '%s'", status);
        };
    }

    private static long millis(String date, S3Error otherwise) {
        try {
            OffsetDateTime time = OffsetDateTime.parse(date);
            if (time.getYear() <= LAST_YEAR) {
                return time.toInstant().toEpochMilli();
            }
        } catch (DateTimeException e) {
            throw otherwise.failure(
                    e, "The retain until date must be provided in ISO 8601 format; it is '" + date + "'");
        }
        throw otherwise.failure("The retain until date '%s' lies behind the year %d", date, LAST_YEAR);
    }
}
