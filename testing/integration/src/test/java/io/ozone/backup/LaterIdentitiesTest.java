package io.ozone.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.identity.IdentityNames;
import io.ozone.wire.om.ChangeIdentitiesCommand;
import io.ozone.wire.om.IamAccessKey;
import io.ozone.wire.om.IamUser;
import io.ozone.wire.om.IdentityRevision;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.NamedIdentity;
import org.junit.jupiter.api.Test;

class LaterIdentitiesTest {
    private final LaterIdentities later = new LaterIdentities();

    @Test
    void keysThatWereCreatedLaterHideNoRevocation() {
        for (int i = 0; i < 200; i++) {
            later.note(key("AKIA" + i, false).setAccessId("AKIA" + i).build());
            later.note(removal(IdentityNames.key("bob", "AKIA" + i)));
        }
        ChangeIdentitiesCommand.Builder lockOut = creation(IdentityNames.user("locked-out")).toBuilder();
        lockOut.getIdentitiesBuilder(0).getRowBuilder().setUser(IamUser.getDefaultInstance());
        later.note(lockOut.build());
        later.note(key("paused", true).build());
        later.note(removal(IdentityNames.key("bob", "stolen")));
        ChangeIdentitiesCommand leaked = removal(IdentityNames.key("bob", "leaked"));
        later.note(leaked.toBuilder().setRemoveDescendants(true).build());
        later.note(leaked);
        later.note(removal(IdentityNames.role("job")));
        later.note(creation(IdentityNames.role("job")));
        later.note(removal(IdentityNames.member("readers", "bob")));

        assertThat(later.changes())
                .containsExactly(
                        "the revocation of key/bob/leaked",
                        "the deactivation of key/bob/paused",
                        "the deletion of key/bob/stolen",
                        "the deletion of role/job",
                        "the change of user/locked-out");
    }

    private static ChangeIdentitiesCommand.Builder key(String accessId, boolean inactive) {
        IdentityRow.Builder row = IdentityRow.newBuilder()
                .setName(accessId)
                .setKey(IamAccessKey.newBuilder().setInactive(inactive));
        return ChangeIdentitiesCommand.newBuilder()
                .addIdentities(NamedIdentity.newBuilder()
                        .setName(IdentityNames.key("bob", accessId))
                        .setRow(row));
    }

    private static ChangeIdentitiesCommand creation(String name) {
        return ChangeIdentitiesCommand.newBuilder()
                .addRead(IdentityRevision.newBuilder().setName(name))
                .addIdentities(NamedIdentity.newBuilder().setName(name))
                .build();
    }

    private static ChangeIdentitiesCommand removal(String name) {
        return ChangeIdentitiesCommand.newBuilder().addRemovedIdentities(name).build();
    }
}
