package io.ozone.recon.api;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * One question of the API.
 *
 * @param path below {@code /api/v1}; a part in braces is a parameter
 * @param answer gets the values of the parameters by name
 */
record Route<T>(
        String path,
        String summary,
        Class<T> type,
        Function<Map<String, String>, T> answer,
        List<Parameter<?>> parameters) {
    static <T> Route<T> of(
            String path,
            String summary,
            Class<T> type,
            Function<Map<String, String>, T> answer,
            Parameter<?>... parameters) {
        return new Route<>(path, summary, type, answer, List.of(parameters));
    }

    /** The parameters in a path of this route; empty for any other path. */
    Optional<Map<String, String>> match(String asked) {
        String[] own = path.split("/", -1);
        String[] parts = asked.split("/", -1);
        if (own.length != parts.length) {
            return Optional.empty();
        }
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < own.length; i++) {
            if (own[i].startsWith("{")) {
                values.put(own[i].substring(1, own[i].length() - 1), parts[i]);
            } else if (!own[i].equals(parts[i])) {
                return Optional.empty();
            }
        }
        return Optional.of(values);
    }
}
