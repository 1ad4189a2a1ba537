package io.ozone.integration.imports;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.integration.site.Journal;
import io.ozone.integration.site.Site;
import io.ozone.wire.om.ClaimKeyCommand;
import io.ozone.wire.om.MirrorWrite;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import java.util.HashMap;
import java.util.Map;

/** Follows who may copy, by the commands that OM has accepted. The command of any other copier must change nothing. */
final class Fencing {
    private final Site site;
    private final LocalBucket local;
    private final Journal journal;
    private final Map<String, Long> claims = new HashMap<>();

    Fencing(Site site, LocalBucket local, Journal journal) {
        this.site = site;
        this.local = local;
        this.journal = journal;
    }

    void clientHasChanged(String key) {
        claims.remove(key);
    }

    OmReply submit(OmCommand command) {
        if (command.hasMirror() && !isCurrent(command.getMirror())) {
            journal.add(command.getCommandCase() + " has an old "
                    + (command.getMirror().getClaim() == 0 ? "lease" : "claim"));
            Map<String, Versions> before = local.rows();
            // A refused command stores nothing.
            OmReply reply = site.om.submit(command);
            journal.check(() -> assertThat(local.rows())
                    .as("the rows after an outdated copier's command")
                    .isEqualTo(before));
            return reply;
        }
        OmReply reply = site.om.submit(command);
        if (command.hasClaimKey()) {
            ClaimKeyCommand claim = command.getClaimKey();
            switch (claim.getStep()) {
                case TAKE -> claims.put(claim.getKey(), claim.getClaim());
                case SETTLE, RELEASE ->
                    journal.check(() -> assertThat(claims.remove(claim.getKey(), claim.getClaim()))
                            .as("whether the holder of the claim of '%s' has ended it", claim.getKey())
                            .isTrue());
                default -> {}
            }
        }
        return reply;
    }

    private boolean isCurrent(MirrorWrite right) {
        return site.findMirror()
                .filter(row -> right.getClaim() == 0
                        ? row.getLease() == right.getLease()
                        : claims.getOrDefault(right.getClaimedKey(), 0L) == right.getClaim())
                .isPresent();
    }
}
