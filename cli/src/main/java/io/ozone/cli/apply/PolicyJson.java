package io.ozone.cli.apply;

import io.ozone.access.policy.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Compares policies by what they say, and not by their layout. */
final class PolicyJson {
    private PolicyJson() {}

    static String of(Value document) {
        return Json.write(document.plain());
    }

    static boolean areSame(String one, String other) {
        return tree(one).equals(tree(other));
    }

    /** With all scalars as text, as policies read them. */
    static Object tree(String document) {
        return withTexts(Json.parse(document));
    }

    private static Object withTexts(@Nullable Object json) {
        if (json instanceof List<?> list) {
            return list.stream().map(PolicyJson::withTexts).toList();
        }
        if (json instanceof Map<?, ?> map) {
            Map<Object, Object> texts = new LinkedHashMap<>();
            map.forEach((name, value) -> texts.put(name, withTexts(value)));
            return texts;
        }
        return json == null ? Map.of() : json.toString();
    }
}
