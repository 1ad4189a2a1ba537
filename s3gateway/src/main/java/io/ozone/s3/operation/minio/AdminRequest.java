package io.ozone.s3.operation.minio;

import io.ozone.access.policy.Json;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Parameter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The parameters and the decrypted body of an admin call. */
record AdminRequest(Exchange exchange, Identity caller, String body) {
    String parameter(String name) {
        return findParameter(name)
                .orElseThrow(() -> S3Error.INVALID_ARGUMENT.failure("The parameter %s is missing", name));
    }

    Optional<String> findParameter(String name) {
        return parameters(name).stream().findFirst();
    }

    List<String> parameters(String name) {
        return exchange.target().parameters().stream()
                .filter(parameter ->
                        parameter.name().equals(name) && !parameter.value().isEmpty())
                .map(Parameter::value)
                .toList();
    }

    /** A field of the JSON in the body; empty also for an empty text. */
    Optional<String> find(String name) {
        return value(name).map(Object::toString).filter(text -> !text.isEmpty());
    }

    String text(String name) {
        return find(name).orElseThrow(() -> S3Error.INVALID_ARGUMENT.failure("The field %s is missing", name));
    }

    List<String> list(String name) {
        return value(name).orElse(null) instanceof List<?> items
                ? items.stream().map(String::valueOf).toList()
                : List.of();
    }

    private Optional<Object> value(String name) {
        try {
            return Json.parse(body) instanceof Map<?, ?> fields
                    ? Optional.ofNullable(fields.get(name))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            // The parser's message could quote a secret.
            throw S3Error.INVALID_ARGUMENT.failure("The body is no JSON");
        }
    }

    static String time(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }
}
