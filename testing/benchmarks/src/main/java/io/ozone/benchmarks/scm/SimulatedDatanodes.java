package io.ozone.benchmarks.scm;

import io.grpc.stub.StreamObserver;
import io.ozone.common.version.ClusterVersion;
import io.ozone.scm.service.DatanodeService;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.Replication;
import io.ozone.wire.ReplicationType;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.DatanodeCommand;
import io.ozone.wire.scm.Heartbeat;
import io.ozone.wire.scm.HeartbeatReply;
import io.ozone.wire.scm.NodeReport;
import io.ozone.wire.scm.PipelineReport;
import io.ozone.wire.scm.RegisterReply;
import io.ozone.wire.scm.RegisterRequest;
import io.ozone.wire.scm.VolumeReport;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Datanodes with closed containers of three replicas each. Which datanodes hold a container is computed, so that
 * millions of replicas take no memory here: in each run of as many containers as there are datanodes, replica r of
 * container i is at datanode i + offset(run, r).
 */
final class SimulatedDatanodes {
    static final int COPIES = 3;
    private static final Replication THREE = Replication.newBuilder()
            .setType(ReplicationType.RATIS)
            .setFactor(COPIES)
            .build();
    /** Pipelines that have written the containers, one after the other. */
    private static final int PIPELINES = 20_000;

    private final int count;
    private final int runs;
    private final List<String> uuids;
    private final List<String> pipelineIds = uuids("pipeline", PIPELINES);
    /** Pipelines of each datanode. */
    private final List<Map<String, Pipeline>> pipelines = new ArrayList<>();

    /** @param containers of each datanode */
    SimulatedDatanodes(int count, int containers) {
        this.count = count;
        this.runs = containers / COPIES;
        this.uuids = uuids("datanode", count);
        for (int i = 0; i < count; i++) {
            pipelines.add(new ConcurrentHashMap<>());
        }
    }

    int count() {
        return count;
    }

    /** Containers have the ids from 1 to this number. */
    long containers() {
        return (long) runs * count;
    }

    ContainerRow row(long id) {
        ContainerReport replica = report(id, 0);
        return ContainerRow.newBuilder()
                .setId(id)
                .setState(ContainerState.CONTAINER_CLOSED)
                .setReplication(THREE)
                .setOwner("om")
                .setCreatedMillis(1_790_000_000_000L + id * 1000)
                .setStateChangedMillis(1_790_000_900_000L + id * 1000)
                .setUsedBytes(replica.getUsedBytes())
                .setKeyCount(replica.getKeyCount())
                .setBcsid(replica.getBcsid())
                .setLogTerm(replica.getLogTerm())
                .build();
    }

    void register(int node, DatanodeService service, String clusterId) throws Exception {
        RegisterRequest request = RegisterRequest.newBuilder()
                .setVersions(ClusterVersion.report(ClusterVersion.LATEST))
                .setDatanode(datanode(node))
                .setClusterId(clusterId)
                .setNode(disks())
                .addAllContainers(reports(node))
                .build();
        // As it comes from the network, with strings of its own.
        RegisterRequest received = RegisterRequest.parseFrom(request.toByteArray());
        service.register(received, new Replies<RegisterReply>() {});
    }

    /** @param full whether all replicas are reported, or only the pipelines */
    Heartbeat heartbeat(int node, boolean full) {
        Heartbeat.Builder heartbeat = Heartbeat.newBuilder()
                .setActiveVersion(ClusterVersion.LATEST)
                .setDatanodeUuid(uuids.get(node))
                .setTerm(1);
        pipelines
                .get(node)
                .values()
                .forEach(pipeline -> heartbeat.addPipelines(PipelineReport.newBuilder()
                        .setPipelineId(pipeline.getId())
                        .setLeader(pipeline.getMembers(0).getUuid().equals(uuids.get(node)))
                        .setTerm(1)));
        if (full) {
            heartbeat.setFullContainerReport(true).addAllContainers(reports(node));
        }
        return heartbeat.build();
    }

    /** The reply comes later, from another thread, and may have commands. */
    void send(int node, Heartbeat heartbeat, DatanodeService service) {
        service.sendHeartbeat(heartbeat, new Replies<HeartbeatReply>() {
            @Override
            public void onNext(HeartbeatReply reply) {
                reply.getCommandsList().forEach(command -> obey(node, command));
            }
        });
    }

    private void obey(int node, DatanodeCommand command) {
        switch (command.getCommandCase()) {
            case CREATE_PIPELINE ->
                pipelines.get(node).put(command.getCreatePipeline().getId(), command.getCreatePipeline());
            case CLOSE_PIPELINE -> pipelines.get(node).remove(command.getClosePipeline());
            default -> throw new IllegalStateException("a healthy cluster needs no command " + command);
        }
    }

    private List<ContainerReport> reports(int node) {
        List<ContainerReport> reports = new ArrayList<>(COPIES * runs);
        for (int run = 0; run < runs; run++) {
            for (int replica = 0; replica < COPIES; replica++) {
                long id = (long) run * count + Math.floorMod(node - offset(run, replica), count) + 1;
                reports.add(report(id, replica));
            }
        }
        return reports;
    }

    /** Three different numbers below the number of datanodes. */
    private int offset(int run, int replica) {
        int first = Math.floorMod(run * 0x9E3779B9, count);
        int step = 1 + Math.floorMod(run * 0x85EBCA6B, (count - 1) / 2);
        return (first + replica * step) % count;
    }

    /** One in ten containers has a replica that is a copy. */
    private ContainerReport report(long id, int replica) {
        int pipeline = (int) (id * PIPELINES / (containers() + 1));
        ContainerReport.Builder report = ContainerReport.newBuilder()
                .setContainerId(id)
                .setState(ContainerState.CONTAINER_CLOSED)
                .setUsedBytes(5_000_000_000L + id % 100_000_000)
                .setKeyCount(100 + id % 5_000)
                .setBcsid(1_000 + id % 1_000_000)
                .setPipelineId(pipelineIds.get(pipeline))
                .setLogTerm(3)
                .setLogIndex(1_005 + id % 1_000_000);
        if (id % 10 == 0 && replica == 1) {
            report.setOrigin(uuids.get((int) (id % count)));
        }
        return report.build();
    }

    private Datanode datanode(int node) {
        return Datanode.newBuilder()
                .setUuid(uuids.get(node))
                .setHost("host" + node)
                .setDataPort(9859)
                .setReplicationPort(9886)
                .setRatisPort(9858)
                .setMergesReplicas(true)
                .build();
    }

    private static NodeReport disks() {
        NodeReport.Builder report = NodeReport.newBuilder();
        for (int disk = 0; disk < 12; disk++) {
            report.addVolumes(VolumeReport.newBuilder()
                    .setStorageId("disk" + disk)
                    .setPath("/data/" + disk)
                    .setCapacity(20L << 40)
                    .setRemaining(4L << 40));
        }
        return report.build();
    }

    private static List<String> uuids(String kind, int number) {
        return IntStream.range(0, number)
                .mapToObj(i -> UUID.nameUUIDFromBytes((kind + i).getBytes(StandardCharsets.UTF_8))
                        .toString())
                .toList();
    }

    private interface Replies<T> extends StreamObserver<T> {
        @Override
        default void onNext(T reply) {}

        @Override
        default void onError(Throwable failure) {
            throw new IllegalStateException("SCM refuses a datanode", failure);
        }

        @Override
        default void onCompleted() {}
    }
}
