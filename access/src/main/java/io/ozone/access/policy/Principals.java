package io.ozone.access.policy;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The principals of a statement.
 *
 * @param everybody also anonymous callers and services
 * @param services by the names that S3 has for them
 * @param others whether it is a NotPrincipal
 */
record Principals(boolean everybody, Set<String> users, Set<String> services, boolean others) {
    /** For identity policies, which apply to their holder. */
    static final Principals ANYBODY = new Principals(true, Set.of(), Set.of(), false);

    private static final String ALL = "*";
    private static final String SERVICE = "Service";
    /** Each user is an account of its own: its root, or a user whose account is not named. */
    private static final Pattern ARN = Pattern.compile("arn:aws:iam::(?:\\*?:user/(.+)|([^:/]+):root)");

    private static final Pattern ROLE = Pattern.compile("arn:aws:iam:::role/(?:[!-~&&[^*?]]+/)?[\\w+=,.@-]+");
    private static final Pattern PROVIDER = Pattern.compile(Arns.provider("") + "[^\\s*?]+");
    private static final Pattern NAME = Pattern.compile("[^\\s*?\\p{Cntrl}]+");

    /** @throws MalformedPolicy */
    static Principals read(Object value, boolean others) {
        Set<String> users = new HashSet<>();
        Set<String> services = new HashSet<>();
        if (ALL.equals(value)) {
            users.add(ALL);
        } else {
            for (Map.Entry<String, Object> entry :
                    Fields.object(value, "Principal").entrySet()) {
                List<String> names = Fields.texts(entry.getValue(), "Principal");
                switch (entry.getKey()) {
                    case "AWS", "CanonicalUser" -> names.forEach(text -> users.add(user(text)));
                    case SERVICE -> names.forEach(text -> services.add(service(text)));
                    default -> throw invalid(entry.getKey());
                }
            }
        }
        boolean everybody = users.remove(ALL);
        return new Principals(everybody, Set.copyOf(users), Set.copyOf(services), others);
    }

    /** Users, all users whose own policies allow it, and providers of web identities. */
    static Principals ofTrust(Object value) {
        if (ALL.equals(value)) {
            return ANYBODY;
        }
        Set<String> users = new HashSet<>();
        Set<String> providers = new HashSet<>();
        Fields.object(value, "Principal").forEach((kind, names) -> {
            for (String written : Fields.texts(names, "Principal")) {
                String text = Arns.local(written);
                if (kind.equals("AWS")) {
                    users.add(user(text));
                } else if (kind.equals("Federated") && PROVIDER.matcher(text).matches()) {
                    providers.add(text);
                } else {
                    throw invalid(text);
                }
            }
        });
        boolean everybody = users.remove(ALL);
        return new Principals(everybody, Set.copyOf(users), Set.copyOf(providers), false);
    }

    /** The log delivery service is the only one here. */
    private static String service(String text) {
        if (!text.equals(Question.LOGGING_SERVICE)) {
            throw invalid(text);
        }
        return text;
    }

    private static String user(String written) {
        String text = written.equals(Arns.ACCOUNT) ? Arns.ROOT : Arns.local(written);
        if (text.equals(ALL) || text.equals(Arns.ROOT) || ROLE.matcher(text).matches()) {
            return text;
        }
        String name = text;
        if (text.startsWith("arn:")) {
            Matcher arn = ARN.matcher(text);
            if (!arn.matches()) {
                throw invalid(text);
            }
            name = arn.group(1) == null ? arn.group(2) : arn.group(1);
        }
        if (!NAME.matcher(name).matches()) {
            throw invalid(text);
        }
        return name;
    }

    private static RuntimeException invalid(String text) {
        return MalformedPolicy.failure("Invalid principal in policy: '%s'", text)
                .about(text);
    }

    /** @param allows an Allow admits a web identity only if it names the provider */
    boolean hold(Question question, boolean allows) {
        boolean federated = question.service() != null && !question.service().equals(Question.LOGGING_SERVICE);
        // An Allow for the account leaves the decision to the policies of its users.
        boolean deniesAccount = !allows && !others && question.user() != null && users.contains(Arns.ROOT);
        return ((everybody && !(allows && federated))
                        || deniesAccount
                        || name(question.user(), question.service())
                        || nameByPath(question))
                != others;
    }

    private boolean name(String user, String service) {
        return service == null ? user != null && users.contains(user) : services.contains(service);
    }

    /** A user or role with a path is named with it, or by its name alone. */
    private boolean nameByPath(Question question) {
        return question.service() == null
                && question.user() != null
                && !question.user().equals(Arns.ROOT)
                && users.stream().anyMatch(user -> user.contains("/"))
                && question.values(ConditionKey.PRINCIPAL_ARN, "").stream()
                        .anyMatch(arn -> users.contains(
                                arn.startsWith(Arns.user(""))
                                        ? arn.substring(Arns.user("").length())
                                        : arn));
    }

    /** Whether the principals are public. */
    boolean areOpen() {
        return others || everybody;
    }
}
