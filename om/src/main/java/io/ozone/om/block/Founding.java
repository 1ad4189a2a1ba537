package io.ozone.om.block;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.scm.OmClaim;
import io.ozone.wire.scm.OmClaimReply;
import java.util.Optional;

/**
 * Asks SCM whether OMs without a log may found a group. They can't tell by themselves whether they are new, or whether
 * an OM that is down has the namespace. The question records nothing, so an interrupted founding can be repeated.
 */
public final class Founding {
    private static final int ATTEMPTS = 4;

    private final OmClaim claim;
    private final int size;
    private final ScmCalls scm;

    /** @param size number of members of the new group */
    public Founding(OmClaim claim, int size, ScmCalls scm) {
        this.claim = claim;
        this.size = size;
        this.scm = scm;
    }

    /** A JVM that has just started can miss one deadline on a busy host, which is no reason to report a wait. */
    private OmClaimReply ask() {
        for (int attempt = 1; ; attempt++) {
            try {
                return scm.claim(claim);
            } catch (OzoneException e) {
                if (attempt == ATTEMPTS || e.code().retry() == ErrorCode.Retry.NEVER) {
                    throw e;
                }
            }
        }
    }

    /**
     * @param running members that answer and have no log, this OM included
     * @return what the OMs must wait for; empty = they may found the group
     * @throws OzoneException CONFIGURATION when the service exists and has no other OM to wait for
     */
    public Optional<String> obstacle(int running) {
        OmClaimReply reply;
        try {
            reply = ask();
        } catch (OzoneException e) {
            if (e.code().retry() == ErrorCode.Retry.NEVER) {
                throw e;
            }
            return Optional.of("SCM, which knows whether the service exists already: " + e.getMessage());
        }
        String refusal = reply.getRefusal();
        if (!refusal.isEmpty()) {
            String advice = refusal + ". Start an OM that has the namespace, or correct this OM's directories. If the"
                    + " namespace is lost, restore a backup. 'ozone om --take-over' gives it up for an empty one";
            if (size == 1) {
                throw ErrorCode.CONFIGURATION.failure("This OM has no namespace, but %s", advice);
            }
            return Optional.of(
                    "an OM with the service's log, which takes up to a minute after a restore. If this lasts: "
                            + advice);
        }
        // The absent OM may have served under another service id, or before SCM recorded services.
        if (running < size && reply.getClusterInUse()) {
            return Optional.of(
                    "all %d OMs of its group to start: the cluster is in use, and an absent OM may have a namespace"
                            .formatted(size));
        }
        return Optional.empty();
    }
}
