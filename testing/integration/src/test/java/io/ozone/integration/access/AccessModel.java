package io.ozone.integration.access;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The manual's rules of access for one bucket, written without the product's code. A rule is about a prefix, or about
 * the names that end with {@link #SECRET}.
 */
final class AccessModel {
    static final String SECRET = "secret";
    /** As the holder of a rule: all callers. For a native entry: all with a name. */
    static final String ALL = "*";

    static final String GROUP = "team";
    static final String OWNER = "owner";
    /** Where modes are enforced, only Ann may enter this directory. */
    static final String PRIVATE = "b/";

    enum Act {
        READ("s3:GetObject", 'r'),
        LIST("s3:ListBucket", 'l'),
        CREATE("s3:PutObject", 'c'),
        OVERWRITE("s3:PutObject", 'w'),
        DELETE("s3:DeleteObject", 'd');

        final String action;
        final char letter;

        Act(String action, char letter) {
            this.action = action;
            this.letter = letter;
        }
    }

    /**
     * @param name null = anonymous
     * @param withKey otherwise the caller has a token that an administrator has made
     * @param sessionPrefix null = no session policy
     */
    record Caller(String name, boolean withKey, String sessionPrefix) {
        boolean is(String holder) {
            return holder.equals(name) || (holder.equals(GROUP) && "ann".equals(name));
        }
    }

    /** @param inBucketPolicy otherwise in a policy of the holder */
    record Statement(boolean inBucketPolicy, boolean allows, String holder, Act act, String names) {
        boolean applies(Caller caller, Act asked, String name) {
            return (holder.equals(ALL) || caller.is(holder))
                    && act.action.equals(asked.action)
                    && (names.equals(SECRET) ? name.endsWith(SECRET) : name.startsWith(names));
        }
    }

    /** A native entry, or a grant of an S3 ACL. @param name a prefix that is empty or ends with a slash, or a key */
    record Entry(String holder, Act act, String name) {
        boolean covers(Act asked, String other) {
            return act == asked && (name.isEmpty() || name.endsWith("/") ? other.startsWith(name) : other.equals(name));
        }
    }

    final List<Statement> statements = new ArrayList<>();
    final List<Entry> entries = new ArrayList<>();
    final List<Entry> s3Grants = new ArrayList<>();
    boolean unified;
    boolean enforcesModes;
    boolean ignoresPublicAcls;

    boolean allows(Caller caller, Act act, String name, boolean throughS3) {
        return !isDenied(caller, act, name) && isGranted(caller, act, name) && modesAllow(caller, name, throughS3);
    }

    /** @param names of the directory and of all in it, without the directory's path */
    boolean allowsRename(Caller caller, String from, String to, List<String> names) {
        boolean byNativeRight =
                !caller.withKey && hasEntry(caller, Act.DELETE, from) && hasEntry(caller, Act.CREATE, to);
        return modesAllow(caller, from, false)
                && modesAllow(caller, to, false)
                && names.stream()
                        .allMatch(name -> Stream.of(Act.READ, Act.DELETE, Act.CREATE)
                                .allMatch(act -> {
                                    String whole = (act == Act.CREATE ? to : from) + name;
                                    return !isDenied(caller, act, whole)
                                            && (byNativeRight || isGranted(caller, act, whole));
                                }));
    }

    private boolean isDenied(Caller caller, Act act, String name) {
        return (caller.withKey || unified)
                && ((caller.sessionPrefix != null && !name.startsWith(caller.sessionPrefix))
                        || statements.stream().anyMatch(one -> !one.allows && one.applies(caller, act, name)));
    }

    private boolean isGranted(Caller caller, Act act, String name) {
        boolean byS3 = OWNER.equals(caller.name)
                || statements.stream().anyMatch(one -> one.allows && one.applies(caller, act, name))
                || s3Grants.stream()
                        .anyMatch(grant -> grant.covers(act, name)
                                && (grant.holder.equals(ALL) ? !ignoresPublicAcls : caller.is(grant.holder)));
        return ((caller.withKey || unified) && byS3) || ((!caller.withKey || unified) && hasEntry(caller, act, name));
    }

    private boolean hasEntry(Caller caller, Act act, String name) {
        return (!caller.withKey && OWNER.equals(caller.name))
                || entries.stream()
                        .anyMatch(entry -> entry.covers(act, name)
                                && switch (entry.holder) {
                                    case ALL -> caller.name != null && !(unified && ignoresPublicAcls);
                                    // The operating system does not know the groups of IAM.
                                    case GROUP -> unified && caller.is(GROUP);
                                    default -> caller.is(entry.holder);
                                });
    }

    private boolean modesAllow(Caller caller, String name, boolean throughS3) {
        return !enforcesModes
                || (throughS3 && !unified)
                || !name.startsWith(PRIVATE)
                || caller.is("ann")
                || caller.is(OWNER);
    }

    @Override
    public String toString() {
        return "unified=%s modes=%s ignoresPublicAcls=%s %s entries=%s S3 ACLs=%s"
                .formatted(unified, enforcesModes, ignoresPublicAcls, statements, entries, s3Grants);
    }
}
