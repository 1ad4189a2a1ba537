package io.ozone.s3.console;

import io.ozone.s3.auth.Identity;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Api;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Level;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Operation;
import java.io.IOException;
import java.util.Map;
import java.util.Set;

/**
 * A call for which S3 has no operation: {@code /console/api?/bucket?Action=NAME}, answered with JSON. It passes through
 * the gateway's handler like every other operation, and so is audited, measured and limited.
 *
 * @param check decides whether a signed-in caller may make the call
 */
record ConsoleAction(Match match, Check check, Work work) implements Operation {
    interface Check {
        /** @throws io.ozone.s3.error.S3Exception AccessDenied */
        void require(Exchange exchange, Identity caller);
    }

    interface Work {
        Map<String, ?> run(Exchange exchange, Identity caller) throws IOException;
    }

    /** For calls that tell callers only about themselves and their own input. */
    static final Check SIGNED_IN = (exchange, caller) -> {};

    static Match match(String method, Level level, String name, String... parameters) {
        return new Match(name, method, Api.CONSOLE, level, "Action", Set.of(parameters), Set.of());
    }

    @Override
    public void serve(Exchange exchange, Identity caller) throws IOException {
        check.require(exchange, caller);
        exchange.throttle().admit();
        exchange.answer(Replies.JSON, Replies.bytes(work.run(exchange, caller)));
    }

    /** @throws io.ozone.s3.error.S3Exception ValidationError */
    static String text(Exchange exchange, String name) {
        String value = exchange.target().parameter(name, "");
        if (value.isEmpty()) {
            throw S3Error.VALIDATION_ERROR.failure("The parameter %s is missing", name);
        }
        return value;
    }

    /** @throws io.ozone.s3.error.S3Exception ValidationError */
    static long number(Exchange exchange, String name, long min, long max) {
        String text = text(exchange, name);
        long value = text.matches("[0-9]{1,18}") ? Long.parseLong(text) : -1;
        if (value < min || value > max) {
            throw S3Error.VALIDATION_ERROR.failure("%s is '%s'; use a number from %d to %d", name, text, min, max);
        }
        return value;
    }
}
