package io.ozone.scm.health;

import io.ozone.common.erasure.Schemes;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A replica as its datanode last reported it, with the state of that datanode. */
public record Replica(Datanode datanode, ContainerReport report, NodeHealth health, OperationalState service) {
    public String uuid() {
        return datanode.getUuid();
    }

    /** Of an erasure-coded container; else 0. */
    public int index() {
        return report.getReplicaIndex();
    }

    ContainerState state() {
        return report.getState();
    }

    /** Whether the replica can be read: its datanode is not dead. */
    public boolean isReachable() {
        return health != NodeHealth.DEAD;
    }

    /** Whether its datanode is not dead, and has its disk. */
    public boolean isOnline() {
        return isReachable() && !report.getDiskFailed();
    }

    /** Whether the datanode is in service and will stay. */
    public boolean serves() {
        return isReachable() && service == OperationalState.IN_SERVICE;
    }

    /** Whether the datanode is in maintenance, or about to be. It may be silent and will return. */
    public boolean rests() {
        return service == OperationalState.ENTERING_MAINTENANCE || service == OperationalState.IN_MAINTENANCE;
    }

    /** Whether the datanode is in service or in maintenance, so that its replica can count as a copy. */
    public boolean stays() {
        return serves() || rests();
    }

    /** The pipeline member from whose log the replica was made. */
    public String origin() {
        return report.getOrigin().isEmpty() ? uuid() : report.getOrigin();
    }

    /** The same for replicas with the same blocks; 0 = not known. */
    long digest() {
        return report.getDataChecksum();
    }

    /** Whether it can be read and has blocks, damaged or not, or knows of lost ones. */
    public boolean hasBlocks() {
        return isOnline() && (report.getKeyCount() > 0 || report.getLostBlocksCount() > 0);
    }

    public boolean isDamaged() {
        return state() == ContainerState.CONTAINER_UNHEALTHY;
    }

    public boolean isWritable() {
        return state() == ContainerState.CONTAINER_OPEN || state() == ContainerState.CONTAINER_CLOSING;
    }

    /** Whether a shard's replica is not closed yet, and needs no other replica to become whole. */
    public boolean isClosing() {
        return isWritable() || (state() == ContainerState.CONTAINER_QUASI_CLOSED && !report.getIncomplete());
    }

    /** In ascending order. */
    public static Set<Integer> indexes(List<Replica> replicas) {
        return replicas.stream()
                .map(Replica::index)
                .filter(index -> index > 0)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Copies, or different indexes with an erasure code. */
    public static long count(Replication replication, Stream<Replica> replicas) {
        Stream<Integer> indexes = replicas.map(Replica::index);
        return (Schemes.isStriped(replication) ? indexes.distinct() : indexes).count();
    }

    /** The latest deletion transaction that a reachable replica has applied; 0 = none. */
    public static long lastDeletion(List<Replica> replicas) {
        return replicas.stream()
                .filter(Replica::isReachable)
                .mapToLong(replica -> replica.report.getDeletedTransaction())
                .max()
                .orElse(0);
    }

    /** Host name, and what is special about datanode and replica. */
    String describe() {
        String more = !isReachable() ? " (dead)" : service == OperationalState.IN_SERVICE ? "" : " (" + service + ")";
        return datanode.getHost() + ":" + datanode.getDataPort() + more;
    }
}
