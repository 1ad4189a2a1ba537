package io.ozone.scm;

import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.CloseContainerCommand;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.CopyContainerCommand;
import io.ozone.wire.scm.DeleteReplicaCommand;
import io.ozone.wire.scm.DeletedBlocksTx;
import io.ozone.wire.scm.PipelineReport;
import io.ozone.wire.scm.VolumeReport;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** A simulated datanode: its replicas with their blocks, and its pipelines. */
final class SimulatedDatanode {
    /** A replica. {@code bcsid} counts its writes, {@code applied} all log entries applied to it. */
    static final class Replica {
        final String pipelineId;
        final Set<Long> blocks = new HashSet<>();
        /** Blocks that a transaction has deleted. */
        final Set<Long> deleted = new HashSet<>();
        /** Blocks whose shards could not be computed. */
        final Set<Long> lost = new TreeSet<>();

        ContainerState state = ContainerState.CONTAINER_OPEN;
        long bcsid;
        long logTerm;
        long applied;
        int index;
        boolean diskFailed;
        boolean leaving;
        /** Whether it was closed without the end of its log. */
        boolean incomplete;

        long usedBytes;
        /** Highest deletion transaction; all earlier ones of the container are applied, too. */
        long deletedTransaction;
        /** The pipeline member that wrote it; null = this datanode. */
        String origin;

        Replica(String pipelineId) {
            this.pipelineId = pipelineId;
        }

        boolean isWritable() {
            return state == ContainerState.CONTAINER_OPEN || state == ContainerState.CONTAINER_CLOSING;
        }

        @Override
        public String toString() {
            return state + " blocks " + blocks + ", BCSID " + bcsid + ", deletion " + deletedTransaction + ", origin "
                    + origin;
        }

        Replica copy(String source) {
            Replica copy = new Replica("");
            copy.blocks.addAll(blocks);
            copy.deleted.addAll(deleted);
            copy.state = state;
            copy.index = index;
            copy.incomplete = incomplete;
            copy.bcsid = bcsid;
            copy.applied = applied;
            copy.usedBytes = usedBytes;
            copy.deletedTransaction = deletedTransaction;
            copy.origin = origin == null ? source : origin;
            return copy;
        }

        /** Whether the transaction is applied; one before it may be missing. */
        boolean delete(DeletedBlocksTx transaction) {
            if (deletedTransaction < transaction.getPrevious()) {
                return false;
            }
            transaction.getLocalIdsList().forEach(blocks::remove);
            deleted.addAll(transaction.getLocalIdsList());
            deletedTransaction = Math.max(deletedTransaction, transaction.getId());
            return true;
        }

        /** Catches up from the pipeline's log, as Raft does for a restarted member. */
        void catchUp(Replica other) {
            if (other.applied >= applied && isWritable()) {
                blocks.clear();
                blocks.addAll(other.blocks);
                deleted.addAll(other.deleted);
                bcsid = other.bcsid;
                applied = other.applied;
                usedBytes = other.usedBytes;
                deletedTransaction = other.deletedTransaction;
                state = other.state;
            }
        }
    }

    Datanode identity;
    final Map<Long, Replica> replicas = new TreeMap<>();
    /** Replicas that it has deleted: how they ended is still in the logs of their pipelines. */
    final Map<Long, Replica> deletedReplicas = new TreeMap<>();

    final Set<String> pipelines = new TreeSet<>();
    final Map<Long, Boolean> unacknowledged = new HashMap<>();
    /** Ended pipelines whose logs it still applies. */
    final Set<String> unfinishedLogs = new TreeSet<>();
    /** Copies that it was told to make. */
    final Map<Long, CopyContainerCommand> copying = new TreeMap<>();

    /** What it reports as the progress of its copies. */
    long copyStep;

    long term;
    boolean alive = true;
    /** Whether its disk has no room for more containers. */
    boolean full;

    boolean registered;
    /** Whether SCM's replies to its heartbeats get lost. */
    boolean hearsNothing;
    /** Whether it fails to leave pipelines. */
    boolean keepsPipelines;

    /** A further disk that its heartbeats report; null = none. */
    VolumeReport otherDisk;

    /** Whether it leaves the deletions of replicas that it is told unfinished. */
    boolean slowToDelete;

    boolean slowToClose;

    boolean toldToDelete;

    /** The last command to delete a replica; null = there was none. */
    DeleteReplicaCommand lastDeletion;

    /** Of its disk; 0 = it reports none. */
    long capacity;

    /** The number of disks of that capacity. */
    int disks = 1;

    /** Whether its copies make no progress. */
    boolean stalled;

    SimulatedDatanode(int number) {
        identity = Datanode.newBuilder()
                .setUuid(new UUID(0, number).toString())
                .setHost("host" + number)
                .setDataPort(9859)
                .setReplicationPort(9886)
                .setRatisPort(9858)
                .setErasureCoding(true)
                .setMergesReplicas(true)
                .build();
    }

    long usedBytes() {
        return replicas.values().stream()
                .mapToLong(replica -> replica.usedBytes)
                .sum();
    }

    String uuid() {
        return identity.getUuid();
    }

    boolean isIn(List<Datanode> datanodes) {
        return datanodes.stream().anyMatch(datanode -> datanode.getUuid().equals(uuid()));
    }

    /** Loses all disks and returns as if it had just been installed, with the identity it had. */
    void wipe() {
        replicas.clear();
        deletedReplicas.clear();
        pipelines.clear();
        copying.clear();
        unacknowledged.clear();
        registered = false;
    }

    void closeAlone(CloseContainerCommand command) {
        Replica replica = replicas.get(command.getContainerId());
        if (replica == null) {
            return;
        }
        if (command.getForce() && replica.state == ContainerState.CONTAINER_QUASI_CLOSED) {
            replica.state = ContainerState.CONTAINER_CLOSED;
        } else if (!command.getForce() && replica.isWritable() && !pipelines.contains(replica.pipelineId)) {
            replica.state = ContainerState.CONTAINER_QUASI_CLOSED;
        }
    }

    ContainerReport report(long id) {
        Replica replica = replicas.get(id);
        return ContainerReport.newBuilder()
                .setContainerId(id)
                .setState(replica.state)
                .setPipelineId(replica.pipelineId)
                .setBcsid(replica.bcsid)
                .setLogTerm(replica.logTerm)
                .setDiskFailed(replica.diskFailed)
                .setLeaving(replica.leaving)
                .setIncomplete(replica.incomplete)
                .addAllLostBlocks(replica.lost)
                .setReplicaIndex(replica.index)
                .setUsedBytes(replica.usedBytes)
                .setKeyCount(replica.blocks.size())
                .setDeletedTransaction(replica.deletedTransaction)
                .setOrigin(replica.origin == null ? "" : replica.origin)
                .setDataChecksum(
                        replica.isWritable() || replica.state == ContainerState.CONTAINER_UNHEALTHY
                                ? 0
                                : 1
                                        + replica.blocks.stream()
                                                .mapToLong(block -> new SplittableRandom(block).nextLong())
                                                .sum())
                .build();
    }

    PipelineReport report(String pipelineId, boolean leads, long term) {
        return PipelineReport.newBuilder()
                .setPipelineId(pipelineId)
                .setLeader(leads)
                .setTerm(term)
                .build();
    }
}
