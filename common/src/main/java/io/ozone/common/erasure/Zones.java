package io.ozone.common.erasure;

import io.ozone.wire.ErasureCode;
import io.ozone.wire.Replication;
import java.util.Collection;
import org.jspecify.annotations.NullMarked;

/** A code survives the loss of one of three zones if no zone has more shards than the code has parity. */
@NullMarked
public final class Zones {
    public static final int COUNT = 3;

    private Zones() {}

    public static boolean canSurvive(ErasureCode code) {
        return COUNT * code.getParity() >= code.getData() + code.getParity();
    }

    /**
     * How many of these datanodes can have a shard of one block. A code that can't survive a zone may use all.
     *
     * @param inZones how many of them each zone has; empty = the cluster has no zones
     */
    public static long countSafe(ErasureCode code, long datanodes, Collection<Long> inZones) {
        return !canSurvive(code)
                ? datanodes
                : datanodes
                        - inZones.stream()
                                .mapToLong(count -> Math.max(0, count - code.getParity()))
                                .sum();
    }

    /** Whether each replica or shard gets one of these datanodes, as far as {@link #countSafe} allows. */
    public static boolean suffice(Replication replication, long datanodes, Collection<Long> inZones) {
        return replication.getFactor()
                <= (Schemes.isStriped(replication) ? countSafe(replication.getCode(), datanodes, inZones) : datanodes);
    }
}
