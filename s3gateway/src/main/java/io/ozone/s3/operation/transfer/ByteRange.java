package io.ozone.s3.operation.transfer;

import io.ozone.client.ReadRange;
import io.ozone.s3.error.S3Error;
import java.util.Optional;

/** A range of an object's bytes. @param length above 0, unless the object or its part is empty */
public record ByteRange(long offset, long length) {
    private static final String UNIT = "bytes=";
    private static final long ABSENT = -1;
    private static final long INVALID = -2;

    /**
     * @param header null = not sent
     * @return null when the whole object is meant: no header, another unit, several ranges, or one that is
     *     not well-formed, all of which HTTP lets a server pass over; or the end of an empty object, which RFC 9110
     *     14.1.2 has satisfied, though no Content-Range can say so
     * @throws io.ozone.s3.error.S3Exception InvalidRange when no byte of the object lies in it
     */
    public static ByteRange parse(String header, long objectLength) {
        return ends(header)
                .map(ends -> within(ends.first(), ends.last(), header, objectLength))
                .orElse(null);
    }

    /** Covers what {@link #parse} returns for an object of any length. */
    public static ReadRange wanted(String header) {
        return ends(header).map(Ends::wanted).orElse(ReadRange.ALL);
    }

    private record Ends(long first, long last) {
        ReadRange wanted() {
            return first == ABSENT
                    ? ReadRange.last(Math.max(1, last))
                    : ReadRange.of(first, last == ABSENT || last == Long.MAX_VALUE ? Long.MAX_VALUE : last - first + 1);
        }
    }

    private static Optional<Ends> ends(String header) {
        if (header == null || !header.regionMatches(true, 0, UNIT, 0, UNIT.length()) || header.indexOf(',') >= 0) {
            return Optional.empty();
        }
        String range = header.substring(UNIT.length()).strip();
        int dash = range.indexOf('-');
        if (dash < 0) {
            return Optional.empty();
        }
        long first = number(range.substring(0, dash).strip());
        long last = number(range.substring(dash + 1).strip());
        boolean valid = first != INVALID && last != INVALID && (last == ABSENT ? first != ABSENT : first <= last);
        return valid ? Optional.of(new Ends(first, last)) : Optional.empty();
    }

    private static ByteRange within(long first, long last, String header, long objectLength) {
        if (first == ABSENT) {
            return suffix(header, last, objectLength);
        }
        if (first >= objectLength) {
            throw unsatisfiable(header, objectLength);
        }
        long end = last == ABSENT ? objectLength - 1 : Math.min(last, objectLength - 1);
        return new ByteRange(first, end - first + 1);
    }

    /** Value of the Content-Range header. */
    public String contentRange(long objectLength) {
        return "bytes " + offset + '-' + (offset + length - 1) + '/' + objectLength;
    }

    private static ByteRange suffix(String header, long count, long objectLength) {
        if (count == 0) {
            throw unsatisfiable(header, objectLength);
        }
        long length = Math.min(count, objectLength);
        return length == 0 ? null : new ByteRange(objectLength - length, length);
    }

    private static RuntimeException unsatisfiable(String header, long objectLength) {
        return S3Error.INVALID_RANGE
                .failure("The range '%s' holds no byte of the object, which has %d", header, objectLength)
                .with("RangeRequested", header)
                .with("ActualObjectSize", objectLength);
    }

    private static long number(String text) {
        if (text.isEmpty()) {
            return ABSENT;
        }
        long value = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < '0' || c > '9') {
                return INVALID;
            }
            int digit = c - '0';
            value = value > (Long.MAX_VALUE - digit) / 10 ? Long.MAX_VALUE : value * 10 + digit;
        }
        return value;
    }
}
