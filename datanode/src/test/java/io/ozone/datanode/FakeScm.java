package io.ozone.datanode;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.version.ClusterVersion;
import io.ozone.server.DaemonThreads;
import io.ozone.server.rpc.GrpcServer;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.DatanodeCommand;
import io.ozone.wire.scm.Heartbeat;
import io.ozone.wire.scm.HeartbeatReply;
import io.ozone.wire.scm.NodeReport;
import io.ozone.wire.scm.PipelineFailure;
import io.ozone.wire.scm.PipelineReport;
import io.ozone.wire.scm.RegisterReply;
import io.ozone.wire.scm.RegisterRequest;
import io.ozone.wire.scm.ScmDatanodesGrpc;
import io.ozone.wire.scm.VersionReply;
import io.ozone.wire.scm.VersionRequest;
import io.ozone.wire.scm.VolumeReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A fake SCM that sends commands and records datanodes' reports. It holds a heartbeat open until there is a command
 * or the datanode sends another one.
 */
final class FakeScm extends ScmDatanodesGrpc.ScmDatanodesImplBase implements AutoCloseable {
    /** Reasons by container. */
    final Map<Long, Long> copySteps = new ConcurrentHashMap<>();

    final Map<Long, String> failedCopies = new ConcurrentHashMap<>();

    static final String CLUSTER = "CID-6ba7b810-9dad-11d1-80b4-00c04fd430c8";

    private final GrpcServer server;
    private final ThreadPoolExecutor threads = DaemonThreads.pool("fake-scm", 4);
    private final Map<String, Seen> nodes = new ConcurrentHashMap<>();
    private volatile long term = 1;

    /** The reports of a datanode. Guarded by this object. */
    static final class Seen {
        Datanode self;
        NodeReport disks;
        final Map<Long, ContainerReport> containers = new HashMap<>();
        final Map<String, PipelineReport> pipelines = new HashMap<>();
        final Map<String, String> failures = new HashMap<>();
        final Set<Long> toClose = new HashSet<>();
        final Set<Long> deleted = new HashSet<>();
        final List<DatanodeCommand> commands = new ArrayList<>();
        final Map<Long, Long> reports = new HashMap<>();
        int registrations;
        int heartbeats;
        StreamObserver<HeartbeatReply> held;
        long heldNanos;
    }

    private static final long HOLD_MILLIS = 500;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("fake-scm-timer"));

    FakeScm() {
        server = GrpcServer.open("fake SCM", "127.0.0.1", 0, threads, List.of(this), List.of());
        timer.scheduleWithFixedDelay(this::releaseOld, 50, 50, TimeUnit.MILLISECONDS);
    }

    String address() {
        return server.address();
    }

    Seen node(String uuid) {
        return nodes.computeIfAbsent(uuid, key -> new Seen());
    }

    void setTerm(long value) {
        term = value;
    }

    void send(String uuid, DatanodeCommand command) {
        Seen seen = node(uuid);
        synchronized (seen) {
            seen.commands.add(command);
            answerHeld(seen);
        }
    }

    /** Commands would be lost in the reply to a stopped datanode whose call is not yet cancelled. */
    void dropHeartbeat(String uuid) {
        Seen seen = node(uuid);
        synchronized (seen) {
            seen.held = null;
        }
    }

    Optional<ContainerReport> container(String uuid, long id) {
        Seen seen = node(uuid);
        synchronized (seen) {
            return Optional.ofNullable(seen.containers.get(id));
        }
    }

    /** How often heartbeats have reported the replica. */
    long reports(String uuid, long id) {
        Seen seen = node(uuid);
        synchronized (seen) {
            return seen.reports.getOrDefault(id, 0L);
        }
    }

    Optional<PipelineReport> pipeline(String uuid, String id) {
        Seen seen = node(uuid);
        synchronized (seen) {
            return Optional.ofNullable(seen.pipelines.get(id));
        }
    }

    /** The reasons of the failed volumes in the datanode's last registration. */
    List<String> failedDisks(String uuid) {
        Seen seen = node(uuid);
        synchronized (seen) {
            return seen.disks.getVolumesList().stream()
                    .filter(VolumeReport::getFailed)
                    .map(VolumeReport::getReason)
                    .toList();
        }
    }

    Set<Long> deleted(String uuid) {
        Seen seen = node(uuid);
        synchronized (seen) {
            return Set.copyOf(seen.deleted);
        }
    }

    Set<Long> toClose(String uuid) {
        Seen seen = node(uuid);
        synchronized (seen) {
            return Set.copyOf(seen.toClose);
        }
    }

    Map<String, String> failures(String uuid) {
        Seen seen = node(uuid);
        synchronized (seen) {
            return Map.copyOf(seen.failures);
        }
    }

    private void releaseOld() {
        for (Seen seen : nodes.values()) {
            synchronized (seen) {
                if (System.nanoTime() - seen.heldNanos > TimeUnit.MILLISECONDS.toNanos(HOLD_MILLIS)) {
                    answerHeld(seen);
                }
            }
        }
    }

    private void answerHeld(Seen seen) {
        if (seen.held != null) {
            StreamObserver<HeartbeatReply> held = seen.held;
            seen.held = null;
            answer(seen, held);
        }
    }

    private void answer(Seen seen, StreamObserver<HeartbeatReply> observer) {
        if (((ServerCallStreamObserver<HeartbeatReply>) observer).isCancelled()) {
            return;
        }
        HeartbeatReply reply = HeartbeatReply.newBuilder()
                .setTerm(term)
                .setActiveVersion(ClusterVersion.LATEST)
                .addAllCommands(seen.commands)
                .build();
        seen.commands.clear();
        Rpc.reply(observer, reply);
    }

    @Override
    public void getVersion(VersionRequest request, StreamObserver<VersionReply> observer) {
        Rpc.reply(observer, VersionReply.newBuilder().setClusterId(CLUSTER).build());
    }

    @Override
    public StreamObserver<RegisterRequest> registerInPages(StreamObserver<RegisterReply> observer) {
        RegisterRequest.Builder whole = RegisterRequest.newBuilder();
        return new StreamObserver<>() {
            @Override
            public void onNext(RegisterRequest page) {
                whole.mergeFrom(page);
            }

            @Override
            public void onError(Throwable failure) {}

            @Override
            public void onCompleted() {
                register(whole.build(), observer);
            }
        };
    }

    @Override
    public void register(RegisterRequest request, StreamObserver<RegisterReply> observer) {
        Seen seen = node(request.getDatanode().getUuid());
        synchronized (seen) {
            seen.self = request.getDatanode();
            seen.disks = request.getNode();
            seen.registrations++;
            seen.held = null;
            seen.containers.clear();
            request.getContainersList().forEach(report -> seen.containers.put(report.getContainerId(), report));
            seen.pipelines.clear();
            request.getPipelinesList().forEach(report -> seen.pipelines.put(report.getPipelineId(), report));
        }
        Rpc.reply(
                observer,
                RegisterReply.newBuilder()
                        .setClusterId(CLUSTER)
                        .setHeartbeatMillis(500)
                        .build());
    }

    @Override
    public void sendHeartbeat(Heartbeat heartbeat, StreamObserver<HeartbeatReply> observer) {
        heartbeat.getCopyProgressList().forEach(copy -> copySteps.put(copy.getContainerId(), copy.getStep()));
        heartbeat.getFailedCopiesList().forEach(copy -> failedCopies.put(copy.getContainerId(), copy.getReason()));
        Seen seen = node(heartbeat.getDatanodeUuid());
        synchronized (seen) {
            seen.heartbeats++;
            heartbeat.getContainersList().forEach(report -> seen.containers.put(report.getContainerId(), report));
            heartbeat.getContainersList().forEach(report -> seen.reports.merge(report.getContainerId(), 1L, Long::sum));
            heartbeat.getGoneContainersList().forEach(seen.containers::remove);
            seen.pipelines.clear();
            heartbeat.getPipelinesList().forEach(report -> seen.pipelines.put(report.getPipelineId(), report));
            seen.toClose.clear();
            seen.toClose.addAll(heartbeat.getCloseContainersList());
            seen.deleted.addAll(heartbeat.getDeletedTransactionsList());
            for (PipelineFailure failure : heartbeat.getFailedPipelinesList()) {
                seen.failures.put(failure.getPipelineId(), failure.getReason());
            }
            answerHeld(seen);
            if (seen.commands.isEmpty()) {
                ((ServerCallStreamObserver<HeartbeatReply>) observer).setOnCancelHandler(() -> {});
                seen.held = observer;
                seen.heldNanos = System.nanoTime();
            } else {
                answer(seen, observer);
            }
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        server.kill();
        threads.shutdownNow();
    }
}
