package io.ozone.client;

import io.ozone.common.error.ErrorCode;
import io.ozone.wire.om.LookupRange;

/** The bytes of a key that a lookup locates. What lies outside the key is ignored. */
public final class ReadRange {
    public static final ReadRange ALL = new ReadRange(LookupRange.newBuilder());

    private final LookupRange range;

    private ReadRange(LookupRange.Builder range) {
        this.range = range.build();
    }

    public static ReadRange of(long offset, long length) {
        if (offset < 0 || length < 1) {
            throw ErrorCode.INVALID_RANGE.failure("%d bytes from offset %d are not a range", length, offset);
        }
        return new ReadRange(LookupRange.newBuilder().setOffset(offset).setLength(length));
    }

    /** So many bytes at the key's end. */
    public static ReadRange last(long length) {
        return new ReadRange(of(0, length).range.toBuilder().setOffset(-length));
    }

    /** One part of a key that a multipart upload made; all bytes when the key has no such part. */
    public static ReadRange part(int number) {
        return new ReadRange(LookupRange.newBuilder().setPartNumber(number));
    }

    LookupRange toWire() {
        return range;
    }
}
