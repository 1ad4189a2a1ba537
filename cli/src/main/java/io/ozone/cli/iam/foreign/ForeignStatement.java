package io.ozone.cli.iam.foreign;

import io.ozone.cli.iam.foreign.Translation.Impossible;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A statement as another store has written it.
 *
 * @param otherActions whether it has NotAction
 * @param otherResources whether it has NotResource
 * @param conditions values by operator and key
 */
record ForeignStatement(
        boolean allows,
        List<String> actions,
        boolean otherActions,
        List<String> resources,
        boolean otherResources,
        SortedMap<String, SortedMap<String, List<String>>> conditions) {
    private static final Set<String> FIELDS =
            Set.of("Sid", "Effect", "Action", "NotAction", "Resource", "NotResource", "Condition");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}]*)}");

    static List<ForeignStatement> allOf(Node policy) {
        if (policy.get("Statement").items().isEmpty()) {
            throw new Impossible("the export has no statement for it");
        }
        return policy.get("Statement").items().stream()
                .map(ForeignStatement::of)
                .toList();
    }

    private static ForeignStatement of(Node statement) {
        for (String name : statement.fields().keySet()) {
            if (!FIELDS.contains(name)) {
                throw new Impossible("a statement has the unknown field " + name);
            }
        }
        String effect = statement.get("Effect").text();
        if (!effect.equals("Allow") && !effect.equals("Deny")) {
            throw new Impossible("a statement has the effect '" + effect + "'");
        }
        SortedMap<String, SortedMap<String, List<String>>> conditions = new TreeMap<>();
        statement.get("Condition").fields().forEach((operator, keys) -> {
            SortedMap<String, List<String>> values = new TreeMap<>();
            keys.fields().forEach((key, written) -> values.put(key, sorted(written)));
            conditions.put(operator, values);
        });
        boolean otherActions = isNegated(statement, "Action");
        boolean otherResources = isNegated(statement, "Resource");
        List<String> actions = sorted(statement.get(otherActions ? "NotAction" : "Action"));
        if (actions.isEmpty()) {
            throw new Impossible("a statement has no action");
        }
        return new ForeignStatement(
                effect.equals("Allow"),
                actions,
                otherActions,
                sorted(statement.get(otherResources ? "NotResource" : "Resource")),
                otherResources,
                conditions);
    }

    private static boolean isNegated(Node statement, String field) {
        boolean negated = !statement.get("Not" + field).items().isEmpty();
        if (negated && !statement.get(field).items().isEmpty()) {
            throw new Impossible("a statement has both " + field + " and Not" + field);
        }
        return negated;
    }

    /** MinIO writes its sets in another order each time, and a repeated import must find the same document. */
    private static List<String> sorted(Node list) {
        return list.texts().stream().sorted().distinct().toList();
    }

    boolean covers(String action) {
        return actions.stream().anyMatch(pattern -> matches(pattern, action)) != otherActions;
    }

    /** Matches with the wildcards * and ?, ignoring case, and without the backtracking of a regular expression. */
    static boolean matches(String pattern, String text) {
        int inPattern = 0;
        int star = -1;
        int resume = 0;
        for (int at = 0; at < text.length(); ) {
            if (pattern.startsWith("*", inPattern)) {
                star = inPattern++;
                resume = at;
            } else if (pattern.startsWith("?", inPattern) || pattern.regionMatches(true, inPattern, text, at, 1)) {
                inPattern++;
                at++;
            } else if (star >= 0) {
                inPattern = star + 1;
                at = ++resume;
            } else {
                return false;
            }
        }
        return pattern.substring(inPattern).chars().allMatch(rest -> rest == '*');
    }

    /** @throws Impossible for a condition key or a variable that has another value here, or none */
    void requireKnown(Predicate<String> key, Predicate<String> variable) {
        if (resources.isEmpty()) {
            throw new Impossible("a statement about S3 has no resource");
        }
        for (SortedMap<String, List<String>> keys : conditions.values()) {
            for (String name : keys.keySet()) {
                if (!key.test(name)) {
                    throw new Impossible("Ozone lacks the condition key " + name + ", or gives it other values");
                }
            }
        }
        Stream<String> values = conditions.values().stream()
                .flatMap(keys -> keys.values().stream())
                .flatMap(List::stream);
        for (String text : Stream.concat(resources.stream(), values).toList()) {
            Matcher found = VARIABLE.matcher(text);
            while (found.find()) {
                if (!variable.test(found.group(1))) {
                    throw new Impossible("Ozone lacks the variable " + found.group() + ", or gives it other values");
                }
            }
        }
    }

    ForeignStatement withResources(List<String> newResources) {
        return new ForeignStatement(allows, actions, otherActions, newResources, otherResources, conditions);
    }

    /** Adds a condition on a key that the statement does not use. */
    ForeignStatement onlyIf(String operator, String key, List<String> values) {
        SortedMap<String, List<String>> keys = new TreeMap<>(conditions.getOrDefault(operator, new TreeMap<>()));
        keys.put(key, values);
        SortedMap<String, SortedMap<String, List<String>>> all = new TreeMap<>(conditions);
        all.put(operator, keys);
        return new ForeignStatement(allows, actions, otherActions, resources, otherResources, all);
    }

    /** The same statement for these actions and resources. Excepting no resource means all resources. */
    Map<String, Object> with(List<String> newActions, List<String> newResources) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("Effect", allows ? "Allow" : "Deny");
        fields.put("Action", newActions);
        if (otherResources && newResources.isEmpty()) {
            fields.put("Resource", List.of("*"));
        } else {
            fields.put(otherResources ? "NotResource" : "Resource", newResources);
        }
        if (!conditions.isEmpty()) {
            fields.put("Condition", conditions);
        }
        return fields;
    }
}
