package io.ozone.common.identity;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Groups the rows of identities into the <i>units</i> that a second site follows: a user with its keys and memberships,
 * a group, a role, a policy, or a provider. A unit has the name of its main row.
 */
@NullMarked
public final class FollowedNames {
    /** The prefix of the marks. A mark says that a unit came from another site. It outlives the unit's promotion. */
    public static final String MARKS = "followed/";

    /** A unit refers only to those of earlier kinds. */
    public static final List<String> KINDS = Collections.unmodifiableList(Arrays.asList(
            IdentityNames.policy(""),
            IdentityNames.provider(""),
            IdentityNames.group(""),
            IdentityNames.role(""),
            IdentityNames.user("")));

    private FollowedNames() {}

    public static String mark(String unit) {
        return MARKS + unit;
    }

    /** Empty = the row is a record of one cluster, such as a mark. */
    public static Optional<String> unitOf(String row) {
        if (KINDS.stream().anyMatch(row::startsWith)) {
            return Optional.of(row);
        }
        String kind = row.substring(0, row.indexOf('/') + 1);
        int end = row.indexOf('\0');
        if (kind.equals(IdentityNames.deletedRole(""))) {
            return Optional.of(IdentityNames.role(row.substring(kind.length())));
        }
        if (end < 0) {
            return Optional.empty();
        }
        if (kind.equals(IdentityNames.KEYS)) {
            return Optional.of(IdentityNames.user(row.substring(kind.length(), end)));
        }
        if (IdentityNames.member("", "").startsWith(kind)) {
            return Optional.of(IdentityNames.user(row.substring(end + 1)));
        }
        return IdentityNames.attachment("", "").startsWith(kind)
                ? Optional.of(row.substring(end + 1))
                : Optional.empty();
    }

    /** Whether a record keeps an import or {@code ozone apply} from bringing back what was deleted since. */
    public static boolean travels(String record) {
        return record.startsWith(IdentityNames.importedKey("")) || record.startsWith(IdentityNames.applied(""));
    }

    /** The row that says that a start of this cluster has made the unit's user an administrator. */
    public static Optional<String> firstAdministrator(String unit) {
        String users = IdentityNames.user("");
        return Optional.of(unit)
                .filter(name -> name.startsWith(users))
                .map(name -> IdentityNames.firstAdministrator(name.substring(users.length())));
    }
}
