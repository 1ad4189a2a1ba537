package io.ozone.scm;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.version.ClusterVersion;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.scm.CloseContainerCommand;
import io.ozone.wire.scm.CopyContainerCommand;
import io.ozone.wire.scm.CopyFailure;
import io.ozone.wire.scm.DatanodeCommand;
import io.ozone.wire.scm.DeleteReplicaCommand;
import io.ozone.wire.scm.DeletedBlocksTx;
import io.ozone.wire.scm.Heartbeat;
import io.ozone.wire.scm.PipelineReport;
import io.ozone.wire.scm.ReconcileContainerCommand;
import io.ozone.wire.scm.RegisterRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The simulated datanodes, with the guarantees of their pipelines' Raft groups. A write or close takes effect on all
 * live members, or on none without a majority. A restarted member catches up.
 */
final class SimulatedCluster {
    final List<SimulatedDatanode> datanodes = new ArrayList<>();
    private final Map<String, List<Datanode>> members = new HashMap<>();
    /** Pipeline to the member that leads while it lives; else the first one does. */
    private final Map<String, String> leaders = new HashMap<>();

    /** Pipelines whose members are each a group alone. */
    private final Set<String> striped = new HashSet<>();

    private long term = 1;

    SimulatedCluster(int count) {
        for (int i = 1; i <= count; i++) {
            datanodes.add(new SimulatedDatanode(i));
        }
    }

    /** The replicas of a container, for messages. */
    String describe(long container) {
        return datanodes.stream()
                .filter(node -> node.replicas.containsKey(container))
                .map(node -> node.identity.getHost()
                        + (node.alive ? ": " : " (dead): ")
                        + node.replicas.get(container).toString())
                .collect(Collectors.joining("; ", "[", "]"));
    }

    /** Writes a block through its pipeline; false when there is no majority. */
    boolean write(Pipeline pipeline, long container, long localId, long bytes) {
        List<SimulatedDatanode> living = majority(pipeline.getId());
        boolean open =
                (striped.contains(pipeline.getId()) ? living.size() == pipeline.getMembersCount() : !living.isEmpty())
                        && living.stream().allMatch(node -> isOpen(node, container));
        if (!open) {
            return false;
        }
        for (SimulatedDatanode node : living) {
            SimulatedDatanode.Replica replica = replica(node, pipeline.getId(), container);
            replica.blocks.add(localId);
            replica.bcsid++;
            replica.applied++;
            replica.usedBytes += bytes;
        }
        return true;
    }

    private SimulatedDatanode.Replica replica(SimulatedDatanode node, String pipelineId, long container) {
        return node.replicas.computeIfAbsent(container, id -> {
            SimulatedDatanode.Replica created = new SimulatedDatanode.Replica(pipelineId);
            created.index = striped.contains(pipelineId)
                    ? members.get(pipelineId).stream()
                                    .map(Datanode::getUuid)
                                    .toList()
                                    .indexOf(node.uuid())
                            + 1
                    : 0;
            return created;
        });
    }

    /** The members with which the datanode shares the pipeline's log now. */
    private List<SimulatedDatanode> group(SimulatedDatanode node, String pipelineId) {
        if (striped.contains(pipelineId)) {
            return node.pipelines.contains(pipelineId) ? List.of(node) : List.of();
        }
        return majority(pipelineId);
    }

    void die(SimulatedDatanode node) {
        node.alive = false;
        node.registered = false;
        node.copying.clear();
        term++;
    }

    void comeBack(SimulatedDatanode node) {
        node.alive = true;
        catchUp();
    }

    void obey(SimulatedDatanode node, DatanodeCommand command) {
        switch (command.getCommandCase()) {
            case CREATE_PIPELINE -> {
                if (Schemes.isStriped(command.getCreatePipeline().getReplication())) {
                    striped.add(command.getCreatePipeline().getId());
                }
                members.put(
                        command.getCreatePipeline().getId(),
                        command.getCreatePipeline().getMembersList());
                node.pipelines.add(command.getCreatePipeline().getId());
                catchUp();
            }
            case CLOSE_PIPELINE ->
                node.pipelines.removeIf(id -> !node.keepsPipelines && id.equals(command.getClosePipeline()));
            case CLOSE_CONTAINER -> close(node, command.getCloseContainer());
            case DELETE_BLOCKS ->
                command.getDeleteBlocks().getTransactionsList().forEach(transaction -> delete(node, transaction));
            case COPY_CONTAINER -> {
                if (!node.replicas.containsKey(command.getCopyContainer().getContainerId())) {
                    node.copying.put(command.getCopyContainer().getContainerId(), command.getCopyContainer());
                }
            }
            case RECONCILE_CONTAINER -> reconcile(node, command.getReconcileContainer());
            case TRANSFER_LEADERSHIP ->
                leaders.put(
                        command.getTransferLeadership().getPipelineId(),
                        command.getTransferLeadership().getDatanodeUuid());
            case CANCEL_COPY -> node.copying.remove(command.getCancelCopy());
            case DELETE_REPLICA -> delete(node, command.getDeleteReplica());
            case DELETE_CONTAINER -> node.replicas.remove(command.getDeleteContainer());
            default -> throw new IllegalStateException("unexpected " + command);
        }
    }

    /** The replica of a live datanode that takes no more writes. */
    private Optional<SimulatedDatanode.Replica> ended(Datanode datanode, long container) {
        return datanodes.stream()
                .filter(node -> node.alive && node.isIn(List.of(datanode)))
                .findAny()
                .map(node -> node.replicas.get(container))
                .filter(replica -> !replica.isWritable());
    }

    /** Merges as a datanode does. Damaged replicas stay damaged. */
    private void reconcile(SimulatedDatanode node, ReconcileContainerCommand command) {
        SimulatedDatanode.Replica own = node.replicas.get(command.getContainerId());
        List<SimulatedDatanode.Replica> peers = command.getPeersList().stream()
                .flatMap(peer -> ended(peer, command.getContainerId()).stream())
                .toList();
        if (own == null || own.isWritable() || node.stalled) {
            return;
        }
        Predicate<List<SimulatedDatanode.Replica>> suffice = some -> some.stream()
                        .anyMatch(peer -> peer.index == own.index)
                || own.index > 0
                        && some.stream().map(peer -> peer.index).distinct().count()
                                >= command.getCode().getData();
        for (SimulatedDatanode.Replica peer : peers) {
            peer.blocks.stream()
                    .filter(block -> suffice.test(peers.stream()
                            .filter(one -> one.blocks.contains(block))
                            .toList()))
                    .forEach(own.blocks::add);
            own.deleted.addAll(peer.deleted);
            own.deletedTransaction = Math.max(own.deletedTransaction, peer.deletedTransaction);
        }
        own.blocks.removeAll(own.deleted);
        if (suffice.test(peers)) {
            peers.forEach(peer -> own.bcsid = Math.max(own.bcsid, peer.bcsid));
            if (own.state == ContainerState.CONTAINER_QUASI_CLOSED && own.bcsid >= command.getBcsid()) {
                own.state = ContainerState.CONTAINER_CLOSED;
            }
        }
    }

    RegisterRequest registration(SimulatedDatanode node, String clusterId) {
        RegisterRequest.Builder request = RegisterRequest.newBuilder()
                .setVersions(ClusterVersion.report(ClusterVersion.LATEST))
                .setDatanode(node.identity)
                .setClusterId(clusterId);
        if (node.full) {
            request.getNodeBuilder().addVolumesBuilder().setCapacity(1000).setReserve(20);
        }
        node.replicas.keySet().forEach(id -> request.addContainers(node.report(id)));
        request.setHighestLocalId(node.replicas.values().stream()
                .flatMap(replica -> replica.blocks.stream())
                .reduce(0L, Math::max));
        return request.addAllPipelines(pipelineReports(node)).build();
    }

    Heartbeat heartbeat(SimulatedDatanode node) {
        Heartbeat.Builder heartbeat = Heartbeat.newBuilder().setActiveVersion(ClusterVersion.LATEST);
        if (!node.stalled) {
            List.copyOf(node.copying.values()).forEach(copy -> copy(node, copy, heartbeat));
        }
        node.copying
                .keySet()
                .forEach(id ->
                        heartbeat.addCopyProgressBuilder().setContainerId(id).setStep(node.copyStep));
        for (int disk = 0; node.capacity > 0 && disk < node.disks; disk++) {
            heartbeat
                    .getNodeBuilder()
                    .addVolumesBuilder()
                    .setCapacity(node.capacity)
                    .setRemaining(node.capacity - node.usedBytes() / node.disks);
        }
        if (node.otherDisk != null) {
            heartbeat.getNodeBuilder().addVolumes(node.otherDisk);
        }
        heartbeat
                .setDatanodeUuid(node.uuid())
                .setTerm(node.term)
                .addAllCopying(node.copying.keySet())
                .setFullContainerReport(true)
                .addAllPipelines(pipelineReports(node))
                .addAllDeletedTransactions(node.unacknowledged.keySet());
        node.replicas.keySet().forEach(id -> heartbeat.addContainers(node.report(id)));
        node.unfinishedLogs.forEach(id -> heartbeat.addFailedPipelinesBuilder().setPipelineId(id));
        node.unacknowledged.clear();
        return heartbeat.build();
    }

    /** Makes a copy from the first source that has the whole container. */
    private void copy(SimulatedDatanode target, CopyContainerCommand command, Heartbeat.Builder heartbeat) {
        long id = command.getContainerId();
        target.copying.remove(id);
        if (command.getShardsCount() > 0 && compute(target, command)) {
            return;
        }
        Optional<SimulatedDatanode> source = datanodes.stream()
                .filter(node -> node.alive && node.isIn(command.getSourcesList()))
                .filter(node -> node.replicas.containsKey(id))
                .filter(node -> node.replicas.get(id).index == command.getReplicaIndex())
                .filter(node -> !node.replicas.get(id).isWritable()
                        && node.replicas.get(id).state != ContainerState.CONTAINER_UNHEALTHY
                        && node.replicas.get(id).bcsid >= command.getBcsid())
                .findFirst();
        source.ifPresentOrElse(
                node -> target.replicas.put(id, node.replicas.get(id).copy(node.uuid())),
                () -> heartbeat.addFailedCopies(
                        CopyFailure.newBuilder().setContainerId(id).setReason("no source answers")));
    }

    private void delete(SimulatedDatanode node, DeleteReplicaCommand command) {
        SimulatedDatanode.Replica replica = node.replicas.get(command.getContainerId());
        node.lastDeletion = command;
        node.toldToDelete |= command.getSurvivorsCount() > 0;
        if (replica != null && !node.slowToDelete && isKeptElsewhere(replica, command)) {
            node.deletedReplicas.put(command.getContainerId(), node.replicas.remove(command.getContainerId()));
        }
    }

    private boolean isKeptElsewhere(SimulatedDatanode.Replica replica, DeleteReplicaCommand command) {
        if (command.getSurvivorsCount() == 0) {
            return !command.getOnlyIfEmpty() || replica.blocks.isEmpty();
        }
        return !replica.isWritable()
                && command.getSurvivorsList().stream()
                        .allMatch(source -> ended(source.getDatanode(), command.getContainerId())
                                .filter(survivor -> survivor.state == ContainerState.CONTAINER_CLOSED)
                                .filter(survivor -> replica.blocks.stream()
                                        .allMatch(block ->
                                                survivor.blocks.contains(block) || survivor.deleted.contains(block)))
                                .isPresent());
    }

    private List<PipelineReport> pipelineReports(SimulatedDatanode node) {
        return node.pipelines.stream()
                .map(id -> node.report(id, leads(node, id), term))
                .toList();
    }

    boolean leads(SimulatedDatanode node, String pipelineId) {
        return group(node, pipelineId).stream()
                .min(Comparator.comparing(member -> !member.uuid().equals(leaders.get(pipelineId))))
                .filter(node::equals)
                .isPresent();
    }

    /** The live members that have the pipeline, in order; empty when they are no majority. */
    private List<SimulatedDatanode> majority(String pipelineId) {
        List<Datanode> all = members.getOrDefault(pipelineId, List.of());
        List<SimulatedDatanode> living = datanodes.stream()
                .filter(node -> node.alive && node.pipelines.contains(pipelineId) && node.isIn(all))
                .toList();
        return living.size() > all.size() / 2 ? living : List.of();
    }

    private void close(SimulatedDatanode node, CloseContainerCommand command) {
        if (node.slowToClose) {
            return;
        }

        List<SimulatedDatanode> living = group(node, command.getPipelineId());
        if (striped.contains(command.getPipelineId())
                && !living.isEmpty()
                && !node.deletedReplicas.containsKey(command.getContainerId())) {
            replica(node, command.getPipelineId(), command.getContainerId());
        }
        if (!living.contains(node)) {
            node.closeAlone(command);
            return;
        }
        for (SimulatedDatanode member : living) {
            SimulatedDatanode.Replica replica = member.replicas.get(command.getContainerId());
            if (replica != null && replica.isWritable()) {
                replica.state = ContainerState.CONTAINER_CLOSED;
            }
        }
    }

    private void delete(SimulatedDatanode node, DeletedBlocksTx transaction) {
        SimulatedDatanode.Replica replica = node.replicas.get(transaction.getContainerId());
        boolean throughLog = replica != null && replica.isWritable() && node.pipelines.contains(replica.pipelineId);
        if (throughLog && !leads(node, replica.pipelineId)) {
            return;
        }
        for (SimulatedDatanode member : throughLog ? group(node, replica.pipelineId) : List.of(node)) {
            SimulatedDatanode.Replica one = member.replicas.get(transaction.getContainerId());
            boolean done = true;
            if (one != null) {
                done = one.delete(transaction);
                one.applied += throughLog ? 1 : 0;
            }
            if (done) {
                member.unacknowledged.put(transaction.getId(), true);
            }
        }
    }

    /** A restarted member may complete a majority with members that have waited for one. */
    private void catchUp() {
        datanodes.stream().filter(node -> node.alive).forEach(this::catchUp);
    }

    private void catchUp(SimulatedDatanode node) {
        for (String pipelineId : node.pipelines) {
            for (SimulatedDatanode other : group(node, pipelineId)) {
                Map<Long, SimulatedDatanode.Replica> logged = new HashMap<>(other.deletedReplicas);
                logged.putAll(other.replicas);
                logged.forEach((id, theirs) -> {
                    boolean lacks = other != node && !node.deletedReplicas.containsKey(id);
                    if (lacks && theirs.pipelineId.equals(pipelineId)) {
                        node.replicas
                                .computeIfAbsent(id, key -> new SimulatedDatanode.Replica(pipelineId))
                                .catchUp(theirs);
                    }
                });
            }
        }
    }

    private static boolean isOpen(SimulatedDatanode node, long container) {
        SimulatedDatanode.Replica replica = node.replicas.get(container);
        return replica == null || replica.state == ContainerState.CONTAINER_OPEN;
    }

    /** Returns whether there were enough indexes. */
    private boolean compute(SimulatedDatanode target, CopyContainerCommand command) {
        List<SimulatedDatanode.Replica> sources = command.getShardsList().stream()
                .flatMap(shard -> datanodes.stream()
                        .filter(node -> node.alive && node.isIn(List.of(shard.getDatanode())))
                        .map(node -> node.replicas.get(command.getContainerId()))
                        .filter(replica -> replica != null
                                && replica.index == shard.getReplicaIndex()
                                && replica.state == ContainerState.CONTAINER_CLOSED))
                .toList();
        if (sources.stream().map(replica -> replica.index).distinct().count()
                < command.getCode().getData()) {
            return false;
        }
        SimulatedDatanode.Replica computed = sources.get(0).copy("");
        computed.index = command.getReplicaIndex();
        target.replicas.put(command.getContainerId(), computed);
        return true;
    }
}
