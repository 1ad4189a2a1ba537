package io.ozone.backup;

import io.ozone.common.settings.Settings;
import io.ozone.wire.backup.CheckProgressOrBuilder;
import io.ozone.wire.raft.Epoch;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether the rows of a checkpoint are all that refer to the cluster's blocks.
 *
 * <p>OM refuses orphans that were found in another group or incarnation. An outdated copy of OM's directories has the
 * same group and incarnation, and answers reads. A check may fetch its rows there, and continue at the real group.
 * Only the epoch tells them apart: the current group has each epoch in its log before SCM accepts that epoch.
 */
final class OrphanProof {
    private OrphanProof() {}

    /**
     * Why a block that these rows lack may still be needed.
     *
     * @param own the epoch in the checkpoint
     * @param current the epochs that SCM has accepted by now, one for each OM service
     */
    static Optional<String> findDoubt(Settings settings, CheckProgressOrBuilder check, Epoch own, List<Epoch> current) {
        if (current.size() > 1
                || settings.text("ozone.om.service.ids")
                        .filter(ids -> ids.contains(","))
                        .isPresent()) {
            return Optional.of("several OM services share the cluster, and the check reads only one");
        }
        if (!check.getCheckpoint().getGroupId().equals(check.getSubject().getGroupId())) {
            return Optional.of("OM was restored or replaced during the check");
        }
        boolean isCurrent = !current.isEmpty()
                && mayShareHistory(own, current.getFirst())
                && mayShareHistory(own, check.getWitnessed())
                && own.getNumber() >= check.getWitnessed().getNumber();
        return isCurrent ? Optional.empty() : Optional.of("SCM does not know this OM group as the current one");
    }

    private static boolean mayShareHistory(Epoch one, Epoch other) {
        return one.getIncarnation() == other.getIncarnation()
                && (one.getNumber() != other.getNumber() || one.getNonce() == other.getNonce());
    }
}
