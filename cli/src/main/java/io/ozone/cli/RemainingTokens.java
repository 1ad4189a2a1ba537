package io.ozone.cli;

import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Tells an operator who locks a user out that the user still has delegation tokens. */
@NullMarked
public final class RemainingTokens {
    private RemainingTokens() {}

    /** Empty = there is none. */
    public static Optional<String> warning(OzoneClient client, String user) {
        String text = "Delegation tokens of %1$s %2$s. 'ozone sh token cancel --user %1$s' cancels them.";
        try {
            return client.listTokens(user).stream().findAny().map(any -> text.formatted(user, "stay valid"));
        } catch (OzoneException e) {
            // A cluster without security has no tokens.
            return e.code() == ErrorCode.NOT_IMPLEMENTED
                    ? Optional.empty()
                    : Optional.of(text.formatted(user, "may remain (" + e.getMessage() + ")"));
        }
    }
}
