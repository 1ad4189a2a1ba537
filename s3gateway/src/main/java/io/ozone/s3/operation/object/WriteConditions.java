package io.ozone.s3.operation.object;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Exchange;
import io.ozone.wire.om.Condition;
import org.eclipse.jetty.http.HttpDateTime;

/**
 * Conditions on the object that a request replaces or deletes. OM checks them atomically with the change.
 */
public final class WriteConditions {
    public static final String IF_MATCH = "if-match";
    public static final String IF_NONE_MATCH = "if-none-match";
    static final String IF_MATCH_TIME = "x-amz-if-match-last-modified-time";
    static final String IF_MATCH_SIZE = "x-amz-if-match-size";

    private static final String ANY = "*";
    private static final int UNREADABLE = -1;

    private WriteConditions() {}

    /** Conditions on the current object, which the new one will replace. */
    public static Condition toStore(Exchange exchange) {
        Condition.Builder condition = Condition.newBuilder();
        String match = exchange.headerList(IF_MATCH);
        if (match != null) {
            match(condition, "If-Match", match);
        }
        String noneMatch = exchange.headerList(IF_NONE_MATCH);
        if (noneMatch != null) {
            String etag = one("If-None-Match", noneMatch);
            if (etag.equals(ANY)) {
                condition.setAbsent(true);
            } else {
                condition.setNotEtag(etag);
            }
        }
        // Comparing an ETag needs read permission, which the object's own ACL or tags may have granted.
        return looksInside(condition.build())
                ? basedOn(condition.build(), ObjectVersion.authorizedGeneration(exchange))
                : condition.build();
    }

    /** Adds that the write replaces no object, if its caller may only create one. Call it after the authorization. */
    public static Condition permitted(Exchange exchange, Condition condition) {
        return exchange.basis().mayReplace()
                ? condition
                : condition.toBuilder().setAbsent(true).build();
    }

    public static Condition toDelete(Exchange exchange) {
        return toDelete(
                "If-Match",
                exchange.headerList(IF_MATCH),
                IF_MATCH_TIME,
                exchange.header(IF_MATCH_TIME),
                IF_MATCH_SIZE,
                exchange.header(IF_MATCH_SIZE));
    }

    /** From an entry of a DeleteObjects request; null = not sent. */
    static Condition toDelete(String etag, String time, String size) {
        return toDelete("ETag", etag, "LastModifiedTime", time, "Size", size);
    }

    /**
     * Adds that the object still is as the request has read it.
     *
     * @param generation negative = the object did not exist; 0 = the request has not read it
     */
    static Condition basedOn(Condition condition, long generation) {
        if (generation == 0) {
            return condition;
        }
        if (generation > 0 && condition.getUpdateId() != 0 && condition.getUpdateId() != generation) {
            throw S3Error.OPERATION_ABORTED.failure(
                    "The object was overwritten while access to it was checked; try again");
        }
        return (generation < 0
                        ? condition.toBuilder().setAbsent(true)
                        : condition.toBuilder().setUpdateId(generation))
                .build();
    }

    /**
     * Turns the failure of a condition that only {@link #basedOn} added into a conflict. A client that sent no such
     * condition does not expect 412.
     *
     * @param clientRequiresAbsent whether the request itself has {@code If-None-Match: *}
     */
    static OzoneException explain(OzoneException failure, String key, boolean clientRequiresAbsent) {
        return failure.code() == ErrorCode.KEY_ALREADY_EXISTS && !clientRequiresAbsent ? conflict(key) : failure;
    }

    static OzoneException conflict(String key) {
        return ErrorCode.ATOMIC_WRITE_CONFLICT.failure(
                "Key %s was written or deleted after this request had read it, so nothing was changed. Repeat the request",
                key);
    }

    /** Whether the result reveals more of the object than its existence. */
    public static boolean looksInside(Condition condition) {
        return !condition.getEtag().isEmpty()
                || !condition.getNotEtag().isEmpty()
                || condition.hasModifiedSeconds()
                || condition.hasSize();
    }

    private static Condition toDelete(
            String etagName, String etag, String timeName, String time, String sizeName, String size) {
        Condition.Builder condition = Condition.newBuilder();
        if (etag != null) {
            match(condition, etagName, etag);
        }
        if (time != null) {
            condition.setModifiedSeconds(seconds(timeName, time));
        }
        if (size != null) {
            condition.setSize(bytes(sizeName, size));
        }
        return condition.build();
    }

    private static void match(Condition.Builder condition, String name, String value) {
        String etag = one(name, value);
        if (etag.equals(ANY)) {
            condition.setExists(true);
        } else {
            condition.setEtag(etag);
        }
    }

    private static String one(String name, String value) {
        String etag = ReadConditions.unquoted(value);
        if (etag.isEmpty() || etag.indexOf(',') >= 0) {
            throw S3Error.INVALID_ARGUMENT.failure(
                    "%s: %s can't be used to store or delete; one ETag or * can", name, value);
        }
        return etag;
    }

    private static long seconds(String name, String value) {
        long millis = HttpDateTime.parseToEpoch(value.strip());
        if (millis == UNREADABLE) {
            throw S3Error.INVALID_ARGUMENT.failure(
                    "%s is '%s'; it must be like 'Thu, 01 Jan 2026 00:00:00 GMT'", name, value);
        }
        return Math.floorDiv(millis, 1000);
    }

    private static long bytes(String name, String value) {
        try {
            long bytes = Long.parseLong(value.strip());
            if (bytes >= 0) {
                return bytes;
            }
        } catch (NumberFormatException e) {
            throw S3Error.INVALID_ARGUMENT.failure(e, name + " is '" + value + "'; it must be a number of bytes");
        }
        throw S3Error.INVALID_ARGUMENT.failure("%s is '%s'; it must be a number of bytes", name, value);
    }
}
