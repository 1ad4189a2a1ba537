package io.ozone.scm.topology;

import io.ozone.wire.Datanode;
import io.ozone.wire.Replication;
import java.util.Collection;
import java.util.List;

/** Chooses datanodes for copies of containers. */
public interface Placement {
    /**
     * Up to {@code count} datanodes with room for {@code bytes}. Together with the existing copies they are spread over
     * racks, if there are such datanodes.
     */
    List<Datanode> choose(int count, Collection<Datanode> existing, Collection<String> excludedUuids, long bytes);

    /** Whether the copies lie on as many racks as they could. */
    default boolean isSpread(Collection<Datanode> copies, int factor) {
        return crowding(copies, factor) == 0;
    }

    /** How many of the copies would have to move for them to be spread. */
    long crowding(Collection<Datanode> copies, int factor);

    /** How many of these datanodes each zone has; empty = the racks are no zones. */
    default Collection<Long> countByZone(Collection<Datanode> datanodes) {
        return List.of();
    }

    /** Why copies are not spread, for an administrator. */
    String explain(Collection<Datanode> copies, int factor);

    /** The placement for containers of this replication. */
    default Placement of(Replication replication) {
        return this;
    }

    /** Whether the racks of these datanodes are known, or can't be found out now. */
    boolean isSettled(List<Datanode> datanodes);
}
