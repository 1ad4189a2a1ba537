package io.ozone.backup;

import com.google.common.base.Splitter;
import io.ozone.common.settings.Settings;
import io.ozone.om.home.Homes;
import io.ozone.wire.backup.CheckProgressOrBuilder;
import io.ozone.wire.raft.Epoch;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
     * @param services the service id of each OM group
     * @param own the epoch in the checkpoint of each OM group
     * @param current the epochs that SCM has accepted by now, one for each OM service
     */
    static Optional<String> findDoubt(
            Settings settings,
            Set<String> services,
            CheckProgressOrBuilder check,
            List<Epoch> own,
            List<Epoch> current) {
        List<String> named = Splitter.on(',')
                .trimResults()
                .splitToList(settings.text("ozone.om.service.ids").orElse(""));
        if (current.size() > own.size() || (named.size() > 1 && !services.containsAll(named))) {
            return Optional.of("several OM services share the cluster, and the check reads only one");
        }
        if (!check.getCheckpointsOrThrow(Homes.ROOT)
                .getGroupId()
                .equals(check.getSubject().getGroupId())) {
            return Optional.of("OM was restored or replaced during the check");
        }
        boolean areCurrent = own.stream().map(Epoch::getIncarnation).distinct().count() == own.size()
                && own.stream().allMatch(epoch -> isCurrent(epoch, check.getWitnessedList(), current));
        return areCurrent ? Optional.empty() : Optional.of("SCM does not know this OM group as the current one");
    }

    private static boolean isCurrent(Epoch own, List<Epoch> witnessed, List<Epoch> current) {
        return current.stream().anyMatch(epoch -> mayShareHistory(own, epoch))
                && witnessed.stream()
                        .anyMatch(epoch -> mayShareHistory(own, epoch) && own.getNumber() >= epoch.getNumber());
    }

    private static boolean mayShareHistory(Epoch one, Epoch other) {
        return one.getIncarnation() == other.getIncarnation()
                && (one.getNumber() != other.getNumber() || one.getNonce() == other.getNonce());
    }
}
