package io.ozone.om.security;

import java.util.List;

/**
 * A caller as it was resolved.
 *
 * @param groups empty when the system does not know the user
 * @param hasAccessKey whether it has signed in through IAM, whose managers can choose its name
 */
public record Subject(String user, List<String> groups, boolean hasAccessKey) {
    /** The name that the S3 gateway gives to callers without one. */
    private static final String ANONYMOUS = "anonymous";

    public Subject(String user, List<String> groups) {
        this(user, groups, false);
    }

    /** Whether the caller has no identity. */
    public boolean anonymous() {
        return user.isEmpty() || user.equals(ANONYMOUS);
    }

    @Override
    public String toString() {
        if (anonymous()) {
            return "A caller without a name";
        }
        return "User " + user + (groups.isEmpty() ? " (in no group)" : " (groups: " + String.join(", ", groups) + ")");
    }
}
