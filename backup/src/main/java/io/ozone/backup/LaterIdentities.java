package io.ozone.backup;

import io.ozone.wire.om.ChangeIdentitiesCommand;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.NamedIdentity;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * The identities that a restore brings back in an earlier state. Each is named once, and those that were created later
 * are left out. So the list needs no limit, beyond which a revocation could hide.
 */
@NullMarked
final class LaterIdentities {
    private static final List<String> KINDS = List.of("user/", "group/", "role/", "policy/", "oidc-provider/", "key/");

    private final Map<String, String> lastChanges = new TreeMap<>();
    private final Set<String> createdLater = new HashSet<>();

    /** The log also has commands that OM refused, so some changes in the list never took effect. */
    void note(ChangeIdentitiesCommand command) {
        for (NamedIdentity written : command.getIdentitiesList()) {
            if (isCreated(command, written) && !lastChanges.containsKey(written.getName())) {
                createdLater.add(written.getName());
            }
            note(written.getName(), written.getRow().getKey().getInactive() ? "deactivation" : "change");
        }
        command.getRemovedIdentitiesList().forEach(name -> note(name, "deletion"));
    }

    private void note(String name, String change) {
        if (!createdLater.contains(name) && KINDS.stream().anyMatch(name::startsWith)) {
            lastChanges.put(name, change);
        }
    }

    private static boolean isCreated(ChangeIdentitiesCommand command, NamedIdentity written) {
        IdentityRow row = written.getRow();
        return (row.hasKey() && row.getName().equals(command.getAccessId()))
                || command.getReadList().stream()
                        .anyMatch(read -> read.getName().equals(written.getName()) && read.getRevision() == 0);
    }

    /** Such as "the deletion of key/bob/AKIA…". */
    List<String> changes() {
        return lastChanges.entrySet().stream()
                .map(last -> "the " + last.getValue() + " of " + last.getKey().replace('\0', '/'))
                .toList();
    }
}
