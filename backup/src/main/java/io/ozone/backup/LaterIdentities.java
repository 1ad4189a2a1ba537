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
 * The identities whose changes a restore undoes. Each is named once, and of those that were created later only users
 * are. So the list needs no limit, beyond which a revocation could hide.
 */
@NullMarked
final class LaterIdentities {
    private static final List<String> KINDS = List.of("user/", "group/", "role/", "policy/", "oidc-provider/", "key/");

    private final Map<String, String> lastChanges = new TreeMap<>();
    private final Set<String> createdLater = new HashSet<>();

    /** The log also has commands that OM refused, so some changes in the list never took effect. */
    void note(ChangeIdentitiesCommand command) {
        for (NamedIdentity written : command.getIdentitiesList()) {
            // A new user may be there to lock a native user out.
            if (isCreated(command, written)
                    && !written.getRow().hasUser()
                    && !lastChanges.containsKey(written.getName())) {
                createdLater.add(written.getName());
            }
            note(written.getName(), written.getRow().getKey().getInactive() ? "deactivation" : "change");
        }
        command.getRemovedIdentitiesList().forEach(name -> note(name, "deletion"));
    }

    private void note(String name, String change) {
        if (!createdLater.contains(name) && KINDS.stream().anyMatch(name::startsWith)) {
            // A later identity of the same name must not hide the deletion.
            lastChanges.merge(name, change, (earlier, later) -> earlier.equals("deletion") ? earlier : later);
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
