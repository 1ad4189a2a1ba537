package io.ozone.om.query;

import io.ozone.common.error.ErrorCode;
import io.ozone.om.state.Refusal;

/** The page size of lists. */
record Pages(int maxSize) {
    /** A page ends after so many bytes, because rows with metadata or ACLs can be long. */
    static final int MAX_BYTES = 4 << 20;

    /** @param requested by the client; 0 = the maximum */
    int size(int requested) {
        if (requested < 0) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT, "The limit of a list must not be negative, but is " + requested);
        }
        return requested == 0 ? maxSize : Math.min(requested, maxSize);
    }
}
