package io.ozone.access.policy;

import io.ozone.access.policy.BucketPolicy.Verdict;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The statements of a policy. Unknown elements are refused. */
final class Rules {
    private static final Set<String> NAMES = Set.of("Version", "Id", "Statement");
    private static final String WITH_VARIABLES = "2012-10-17";
    private static final String WITHOUT_VARIABLES = "2008-10-17";
    private static final int MAX_CACHED_ACTIONS = 16;

    /** Makes a statement of its fields. */
    interface Reader {
        /** @param variables whether the policy version has variables such as ${aws:username} */
        Statement read(Map<String, Object> fields, boolean variables);
    }

    private final List<Statement> statements;
    /** Matching actions is most of the work of a decision, and requests ask for few different ones. */
    private final Map<String, List<Statement>> byAction = new ConcurrentHashMap<>(2);

    private Rules(List<Statement> statements) {
        this.statements = statements;
    }

    /** @throws MalformedPolicy */
    static Rules parse(ByteBuffer document, Reader reader) {
        Map<String, Object> fields = json(document);
        for (String name : fields.keySet()) {
            if (!NAMES.contains(name)) {
                throw MalformedPolicy.failure("Unknown field %s", name).about(name);
            }
        }
        if (fields.containsKey("Id")) {
            Fields.text(fields.get("Id"), "Id");
        }
        return new Rules(statements(fields, hasVariables(fields), reader));
    }

    private List<Statement> covering(String action) {
        List<Statement> found = byAction.get(action);
        if (found == null) {
            found = statements.stream()
                    .filter(statement -> statement.covers(action))
                    .toList();
            if (byAction.size() >= MAX_CACHED_ACTIONS) {
                byAction.clear();
            }
            byAction.put(action, found);
        }
        return found;
    }

    private static Map<String, Object> json(ByteBuffer document) {
        try {
            Object json = Json.parse(document);
            if (json instanceof Map<?, ?>) {
                return Fields.object(json, "A policy");
            }
        } catch (CharacterCodingException e) {
            throw MalformedPolicy.failure(e, "Policies must be valid JSON: this is not UTF-8");
        } catch (IllegalArgumentException e) {
            throw MalformedPolicy.failure(e, "Policies must be valid JSON: " + e.getMessage());
        }
        throw MalformedPolicy.failure("Policies must be valid JSON and the first byte must be '{'");
    }

    private static boolean hasVariables(Map<String, Object> fields) {
        if (!fields.containsKey("Version")) {
            return false;
        }
        String version = Fields.text(fields.get("Version"), "Version");
        if (!version.equals(WITH_VARIABLES) && !version.equals(WITHOUT_VARIABLES)) {
            throw MalformedPolicy.failure(
                    "The policy must contain a valid version string: %s or %s, not '%s'",
                    WITH_VARIABLES, WITHOUT_VARIABLES, version);
        }
        return version.equals(WITH_VARIABLES);
    }

    private static List<Statement> statements(Map<String, Object> fields, boolean variables, Reader reader) {
        Object written = fields.get("Statement");
        List<?> list = written instanceof List<?> several ? several : written == null ? List.of() : List.of(written);
        if (list.isEmpty()) {
            throw MalformedPolicy.failure("Missing required field Statement");
        }
        List<Statement> statements = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        for (Object one : list) {
            Map<String, Object> statement = Fields.object(one, "A statement");
            if (statement.containsKey("Sid")) {
                String id = Fields.text(statement.get("Sid"), "Sid");
                if (!id.isEmpty() && !ids.add(id)) {
                    throw MalformedPolicy.failure(
                            "Statement IDs (SID) in a single policy must be unique: '%s' is there twice", id);
                }
            }
            statements.add(reader.read(statement, variables));
        }
        return List.copyOf(statements);
    }

    /** A Deny statement overrides every Allow. */
    Verdict decide(Question question) {
        boolean allowed = false;
        for (Statement statement : covering(question.action())) {
            // After one Allow, further ones are skipped, since evaluating their conditions can be slow.
            if ((!statement.allows() || !allowed) && statement.appliesTo(question)) {
                if (!statement.allows()) {
                    return Verdict.DENIED;
                }
                allowed = true;
            }
        }
        return allowed ? Verdict.ALLOWED : Verdict.OPEN;
    }

    Stream<NamePattern> patterns(Question question) {
        String bucket = question.resource().split("/", 2)[0] + "/";
        return statements.stream().flatMap(statement -> statement.patterns(bucket, question));
    }

    List<String> prefixes(Question question) {
        return statements.stream()
                .flatMap(statement -> statement.prefixes(question))
                .toList();
    }

    /** The Sid, or else the number from 1, of the first statement with this effect that applies. */
    Optional<String> applying(Question question, boolean allows) {
        for (int i = 0; i < statements.size(); i++) {
            Statement statement = statements.get(i);
            if (statement.allows() == allows && statement.isAbout(question)) {
                return Optional.of(statement.id().isEmpty() ? Integer.toString(i + 1) : "'" + statement.id() + "'");
            }
        }
        return Optional.empty();
    }

    Rules only(Predicate<Statement> kept) {
        return new Rules(statements.stream().filter(kept).toList());
    }

    List<Statement> statements() {
        return statements;
    }

    boolean allowOthers() {
        return statements.stream().anyMatch(Statement::allowsOthers);
    }

    boolean isPublic() {
        return statements.stream().anyMatch(Statement::isPublic);
    }
}
