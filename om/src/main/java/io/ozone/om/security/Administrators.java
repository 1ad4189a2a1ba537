package io.ozone.om.security;

import java.util.List;
import java.util.Set;

/** Users by name or by a group. {@code *} among the names stands for all users. */
public final class Administrators {
    private static final String ALL = "*";

    private final Set<String> users;
    private final Set<String> groups;

    public Administrators(List<String> users, List<String> groups) {
        this.users = Set.copyOf(users);
        this.groups = Set.copyOf(groups);
    }

    boolean name(String user) {
        return users.contains(user);
    }

    boolean nameGroup(String group) {
        return groups.contains(group);
    }

    boolean include(Subject subject) {
        return !subject.anonymous()
                && (users.contains(ALL)
                        || users.contains(subject.user())
                        || subject.groups().stream().anyMatch(groups::contains));
    }
}
