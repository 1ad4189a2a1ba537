package io.ozone.om.security;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** A check needs the caller's groups, which are being looked up. The call is repeated when they are known. */
@NullMarked
public final class GroupsPending extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient CompletableFuture<?> lookup;

    GroupsPending(CompletableFuture<?> lookup) {
        super("The groups of the caller are not known yet", null, false, false);
        this.lookup = lookup;
    }

    public CompletableFuture<?> lookup() {
        return lookup;
    }
}
