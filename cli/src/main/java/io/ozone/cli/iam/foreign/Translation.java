package io.ozone.cli.iam.foreign;

import io.ozone.access.Rights;
import io.ozone.access.policy.Json;
import io.ozone.common.error.OzoneException;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.iam.Policies;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;

/**
 * A policy of another store in Ozone's terms. It names only actions of S3, and allows no more than at the source.
 *
 * @param document empty = the policy says nothing about S3
 * @param dropped the actions of other services that the policy allowed
 * @param problem why the policy can't be represented; empty = it can. The document then denies everything
 */
record Translation(String document, List<String> dropped, String problem) {
    /** Part of a policy has no equal here. The message says which. */
    static final class Impossible extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Impossible(String reason) {
            super(reason);
        }
    }

    static Translation impossible(String problem) {
        return new Translation(Rights.DENIES_ALL, List.of(), problem);
    }

    /** @param translator returns the statements, and collects the dropped actions */
    static Translation of(
            Node policy,
            String version,
            BiFunction<List<ForeignStatement>, Set<String>, List<Map<String, Object>>> translator) {
        Set<String> dropped = new TreeSet<>();
        try {
            List<Map<String, Object>> statements = translator.apply(ForeignStatement.allOf(policy), dropped);
            if (statements.isEmpty()) {
                return new Translation("", List.copyOf(dropped), "");
            }
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("Version", version);
            fields.put("Statement", statements);
            String document = Json.write(fields);
            Policies.check(document);
            return new Translation(document, List.copyOf(dropped), "");
        } catch (Impossible | S3Exception | OzoneException e) {
            return impossible(String.valueOf(e.getMessage()));
        }
    }

    /** Whether the policy would mean something else for a user with another name. */
    boolean usesUserName() {
        String text = document.toLowerCase(Locale.ROOT);
        return text.contains("aws:username") || text.contains("aws:userid");
    }
}
