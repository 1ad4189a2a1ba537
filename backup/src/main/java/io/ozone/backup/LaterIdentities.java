package io.ozone.backup;

import io.ozone.wire.om.ChangeIdentitiesCommand;
import io.ozone.wire.om.NamedIdentity;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * The identities whose changes a restore undoes. Each is named once. Keys that were created later are left out,
 * because every user can create any number. So the list needs no limit, beyond which a revocation could hide.
 */
@NullMarked
final class LaterIdentities {
    private static final List<String> KINDS = List.of("user/", "group/", "role/", "policy/", "oidc-provider/", "key/");

    /** A later change, as of a new identity with the same name, must not hide one that ranks higher. */
    private static final List<String> RANKS = List.of("deletion", "revocation");

    private final Map<String, String> lastChanges = new TreeMap<>();
    private final Set<String> createdLater = new HashSet<>();

    /** The log also has commands that OM refused, so some changes in the list never took effect. */
    void note(ChangeIdentitiesCommand command) {
        for (NamedIdentity written : command.getIdentitiesList()) {
            if (written.getRow().hasKey() && written.getRow().getName().equals(command.getAccessId())) {
                createdLater.add(written.getName());
            }
            note(written.getName(), written.getRow().getKey().getInactive() ? "deactivation" : "change");
        }
        String removal = command.getRemoveDescendants() ? "revocation" : "deletion";
        command.getRemovedIdentitiesList().forEach(name -> note(name, removal));
    }

    private void note(String name, String change) {
        if (!createdLater.contains(name) && KINDS.stream().anyMatch(name::startsWith)) {
            lastChanges.merge(
                    name, change, (earlier, later) -> RANKS.indexOf(earlier) > RANKS.indexOf(later) ? earlier : later);
        }
    }

    /** Such as "the deletion of key/bob/AKIA…". */
    List<String> changes() {
        return lastChanges.entrySet().stream()
                .map(last -> "the " + last.getValue() + " of " + last.getKey().replace('\0', '/'))
                .toList();
    }
}
