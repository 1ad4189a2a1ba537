package io.ozone.om.rewrite;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.erasure.Zones;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.RewriteConditions;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Says whether the cluster's datanodes suffice for copies with some replication. */
@NullMarked
public final class Targets {
    private Targets() {}

    /** Why no conversion may begin, even if the datanodes that are away return. */
    public static Optional<String> findRefusal(Replication target, RewriteConditions cluster) {
        List<Long> inZones = cluster.getExpectedInZonesList();
        if (!inZones.isEmpty() && Schemes.isStriped(target) && !Zones.canSurvive(target.getCode())) {
            return Optional.of(
                    Schemes.name(target)
                            + " can't survive the loss of a zone. Choose a code with at least half as much parity as data, such as rs-4-2");
        }
        return Zones.suffice(target, cluster.getExpectedDatanodes(), inZones)
                ? Optional.empty()
                : Optional.of(
                        "%s needs %d datanodes with free space%s, and the cluster has %s. Add datanodes, or choose another replication"
                                .formatted(
                                        Schemes.name(target),
                                        target.getFactor(),
                                        bound(target, inZones),
                                        count(cluster.getExpectedDatanodes(), inZones)));
    }

    public static boolean isWritable(Replication target, RewriteConditions cluster) {
        return Zones.suffice(target, cluster.getWritableDatanodes(), cluster.getWritableInZonesList());
    }

    /** Why no copy can be written now. */
    public static Optional<String> findObstacle(Replication target, RewriteConditions cluster) {
        List<Long> inZones = cluster.getWritableInZonesList();
        return isWritable(target, cluster)
                ? Optional.empty()
                : Optional.of(
                        "%s needs %d datanodes that take writes and are not nearly full%s, and has %s. Start those that are away, free space, or add datanodes"
                                .formatted(
                                        Schemes.name(target),
                                        target.getFactor(),
                                        bound(target, inZones),
                                        count(cluster.getWritableDatanodes(), inZones)));
    }

    private static String bound(Replication target, List<Long> inZones) {
        return inZones.isEmpty() || !Schemes.isStriped(target)
                ? ""
                : ", at most " + target.getCode().getParity() + " of them in one zone";
    }

    private static String count(int datanodes, List<Long> inZones) {
        return datanodes + (inZones.isEmpty() ? "" : " in zones of " + inZones);
    }
}
