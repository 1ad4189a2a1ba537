package io.ozone.common.text;

import java.util.Locale;

/**
 * What every status says about a member of a Raft group that the settings do not list.
 *
 * @param service "OM" or "SCM"
 * @param id the member's id in its group
 */
public record UnlistedMember(String service, String id, String raftAddress) {
    public String problem() {
        return "The " + service + " at " + raftAddress
                + " is not in the settings, but still counts for its group's majority";
    }

    public String nextStep() {
        return "If it is gone for good, run 'ozone admin " + service.toLowerCase(Locale.ROOT)
                + " decommission --nodeid " + id + "'. Otherwise list it again";
    }

    public String warning() {
        return problem() + ". " + nextStep();
    }

    public String problemAsLeader() {
        return "The " + service + " at " + raftAddress
                + " leads its group, but is not in the settings, so calls can't find it";
    }

    public String nextStepAsLeader() {
        return "List it in the settings or in --peers, and restart. Keep a running member listed until it is removed";
    }
}
