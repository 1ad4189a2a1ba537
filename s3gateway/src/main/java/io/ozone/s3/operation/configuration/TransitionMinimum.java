package io.ozone.s3.operation.configuration;

import com.google.protobuf.ByteString;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.operation.HeaderRules;
import io.ozone.wire.om.BucketConfiguration;
import org.jspecify.annotations.NullMarked;

/**
 * The header with a lifecycle's default for the smallest object that moves. Its two values mean the same for
 * STANDARD_IA, but Terraform waits until it reads back what it has sent. The value is stored as a comment at the end of
 * the document, which every release and every client skips.
 */
@NullMarked
final class TransitionMinimum {
    private static final String DEFAULT = "all_storage_classes_128K";
    private static final String VARIES = "varies_by_storage_class";
    private static final ByteString COMMENT = ByteString.copyFromUtf8("<!--" + VARIES + "-->");

    private TransitionMinimum() {}

    /** Returns the lifecycle with the request's value. */
    static BucketConfiguration add(Exchange exchange, BucketConfiguration lifecycle) {
        String value = exchange.header(HeaderRules.TRANSITION_MINIMUM);
        if (value == null || value.equals(DEFAULT)) {
            return lifecycle;
        }
        if (!value.equals(VARIES)) {
            throw S3Error.INVALID_REQUEST.failure(
                    "%s is '%s'; it can be %s or %s", HeaderRules.TRANSITION_MINIMUM, value, DEFAULT, VARIES);
        }
        return lifecycle.toBuilder()
                .setDocument(lifecycle.getDocument().concat(COMMENT))
                .build();
    }

    static void announce(Exchange exchange, ByteString document) {
        exchange.setHeader(HeaderRules.TRANSITION_MINIMUM, document.endsWith(COMMENT) ? VARIES : DEFAULT);
    }
}
