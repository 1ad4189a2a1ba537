package io.ozone.access;

import io.ozone.access.action.Permission;
import io.ozone.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Grants on a bucket or an object. Stored as text with one grant a line: the permission, a blank, the grantee.
 */
public record Acl(List<Grant> grants) {
    private static final int MAX_GRANTS = 100;

    /** Receives a grant. @param user empty for groups */
    public record Grantee(Kind kind, String user) {
        /** All callers, authenticated callers, the log delivery service, or one user. */
        public enum Kind {
            ALL("http://acs.amazonaws.com/groups/global/AllUsers"),
            KNOWN("http://acs.amazonaws.com/groups/global/AuthenticatedUsers"),
            LOGS("http://acs.amazonaws.com/groups/s3/LogDelivery"),
            USER("");

            private final String uri;

            Kind(String uri) {
                this.uri = uri;
            }

            /** Empty for users. */
            public String uri() {
                return uri;
            }
        }

        public static final Grantee ALL = new Grantee(Kind.ALL, "");
        public static final Grantee KNOWN = new Grantee(Kind.KNOWN, "");
        public static final Grantee LOGS = new Grantee(Kind.LOGS, "");

        public static Grantee user(String name) {
            if (name.isBlank() || name.chars().anyMatch(c -> c < ' ')) {
                throw ErrorCode.INVALID_ARGUMENT.failure("Invalid id: '%s' is no user", name);
            }
            return new Grantee(Kind.USER, name);
        }

        /** @throws io.ozone.common.error.OzoneException INVALID_ARGUMENT */
        public static Grantee group(String uri) {
            return Stream.of(ALL, KNOWN, LOGS)
                    .filter(group -> group.kind.uri.equals(uri))
                    .findFirst()
                    .orElseThrow(() -> ErrorCode.INVALID_ARGUMENT.failure("Invalid group uri: '%s'", uri));
        }

        /** @param caller null = anonymous */
        boolean holds(@Nullable String caller) {
            return switch (kind) {
                case ALL -> true;
                case KNOWN -> caller != null;
                case USER -> user.equals(caller);
                case LOGS -> false;
            };
        }

        public boolean isPublic() {
            return kind == Kind.ALL || kind == Kind.KNOWN;
        }
    }

    public record Grant(Grantee grantee, Permission permission) {
        private boolean holds(Permission wanted) {
            return permission == wanted || permission == Permission.FULL_CONTROL;
        }
    }

    public Acl {
        if (grants.size() > MAX_GRANTS) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "An ACL may have %d grants; there are %d", MAX_GRANTS, grants.size());
        }
        grants = List.copyOf(grants);
    }

    /** The default: full control for the owner alone. */
    public static Acl ownersOnly(String owner) {
        return new Acl(List.of(new Grant(Grantee.user(owner), Permission.FULL_CONTROL)));
    }

    public Acl with(Grantee grantee, Permission permission) {
        List<Grant> more = new ArrayList<>(grants);
        more.add(new Grant(grantee, permission));
        return new Acl(more);
    }

    /** @throws IllegalArgumentException when the text is no ACL */
    public static Acl parse(String text) {
        return new Acl(text.lines().map(Acl::line).toList());
    }

    private static Grant line(String line) {
        int blank = line.indexOf(' ');
        Permission permission = Permission.valueOf(line.substring(0, Math.max(0, blank)));
        String grantee = line.substring(blank + 1);
        return new Grant(
                switch (grantee) {
                    case "all" -> Grantee.ALL;
                    case "known" -> Grantee.KNOWN;
                    case "logs" -> Grantee.LOGS;
                    default -> {
                        if (!grantee.startsWith("user:")) {
                            throw new IllegalArgumentException("'" + line + "' is no grant");
                        }
                        yield new Grantee(Grantee.Kind.USER, grantee.substring("user:".length()));
                    }
                },
                permission);
    }

    public String text() {
        return grants.stream()
                .map(grant -> grant.permission() + " "
                        + switch (grant.grantee().kind()) {
                            case ALL -> "all";
                            case KNOWN -> "known";
                            case LOGS -> "logs";
                            case USER -> "user:" + grant.grantee().user();
                        })
                .collect(Collectors.joining("\n"));
    }

    public boolean grantsOthersThan(String owner) {
        return grants.stream().anyMatch(grant -> !grant.grantee().equals(Grantee.user(owner)));
    }

    /** Whether a group of callers has a grant. */
    public boolean isPublic() {
        return grants.stream().anyMatch(grant -> grant.grantee().isPublic());
    }

    /** Whether the log delivery service has WRITE and READ_ACP. */
    boolean takesLogs() {
        return Stream.of(Permission.WRITE, Permission.READ_ACP)
                .allMatch(wanted ->
                        grants.stream().anyMatch(grant -> grant.grantee().equals(Grantee.LOGS) && grant.holds(wanted)));
    }

    /**
     * @param user null = anonymous
     * @param ignorePublic whether grants to groups are void
     */
    boolean grants(@Nullable String user, Permission wanted, boolean ignorePublic) {
        return grants.stream()
                .filter(grant -> grant.holds(wanted))
                .map(Grant::grantee)
                .anyMatch(grantee -> grantee.holds(user) && !(ignorePublic && grantee.isPublic()));
    }
}
