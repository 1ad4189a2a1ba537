package io.ozone.s3.mirror;

import org.jspecify.annotations.Nullable;

/** Another attempt would not copy this version either, so the newer versions of its key don't wait for it. */
public final class NotCopied extends RuntimeException {
    private static final long serialVersionUID = 1;

    public NotCopied(String reason, @Nullable Throwable cause) {
        super(reason, cause);
    }
}
