package io.ozone.om.state;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** A call needs something that is being looked up, such as its caller's groups. It is repeated when that is known. */
@NullMarked
public final class LookupPending extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient CompletableFuture<?> lookup;

    public LookupPending(String message, CompletableFuture<?> lookup) {
        super(message, null, false, false);
        this.lookup = lookup;
    }

    public CompletableFuture<?> lookup() {
        return lookup;
    }
}
