package io.ozone.scm.service;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.version.ClusterVersion;
import io.ozone.scm.node.Changes;
import io.ozone.scm.node.CommandQueues;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.node.Processes;
import io.ozone.scm.topology.Racks;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.DatanodeCommand;
import io.ozone.wire.scm.Heartbeat;
import io.ozone.wire.scm.HeartbeatReply;
import io.ozone.wire.scm.RegisterReply;
import io.ozone.wire.scm.RegisterRequest;
import io.ozone.wire.scm.ScmDatanodesGrpc;
import io.ozone.wire.scm.VersionReply;
import io.ozone.wire.scm.VersionRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The gRPC service for datanodes: registration and heartbeats. A heartbeat is answered as soon as there is a command
 * for its datanode, at the latest after one interval; see {@link CommandQueues}.
 */
public final class DatanodeService extends ScmDatanodesGrpc.ScmDatanodesImplBase {
    /** Receives the reports of datanodes, with what they changed. */
    public interface Reports {
        void registered(String uuid, Changes changes);

        void heartbeat(Heartbeat heartbeat, Changes changes);
    }

    private static final Logger LOG = LoggerFactory.getLogger(DatanodeService.class);
    private static final Duration HEARTBEAT_SLACK = Duration.ofSeconds(10);

    private final String clusterId;
    private final String scmId;
    private final Duration interval;
    private final Nodes nodes;
    private final Function<String, Optional<Datanode>> recorded;
    private final Racks racks;
    private final CommandQueues commands;
    private final Reports reports;
    private final LongSupplier term;
    private final Finalization versions;

    /**
     * @param interval between two heartbeats of a datanode
     * @param recorded a datanode in the rows, by its UUID; also on a follower
     */
    public DatanodeService(
            String clusterId,
            String scmId,
            Duration interval,
            Nodes nodes,
            Function<String, Optional<Datanode>> recorded,
            Racks racks,
            CommandQueues commands,
            Reports reports,
            LongSupplier term,
            Finalization versions) {
        this.versions = versions;
        this.clusterId = clusterId;
        this.scmId = scmId;
        this.interval = interval;
        this.nodes = nodes;
        this.recorded = recorded;
        this.racks = racks;
        this.commands = commands;
        this.reports = reports;
        this.term = term;
    }

    @Override
    public void getVersion(VersionRequest request, StreamObserver<VersionReply> observer) {
        Rpc.reply(
                observer,
                VersionReply.newBuilder()
                        .setClusterId(clusterId)
                        .setScmId(scmId)
                        .build());
    }

    @Override
    public void register(RegisterRequest request, StreamObserver<RegisterReply> observer) {
        UnaryCalls.answer(observer, () -> {
            String uuid = request.getDatanode().getUuid();
            if (uuid.isEmpty() || request.getDatanode().getHost().isEmpty()) {
                throw ErrorCode.INVALID_ARGUMENT.failure("A datanode registers with its UUID and host");
            }
            if (!request.getClusterId().isEmpty() && !request.getClusterId().equals(clusterId)) {
                throw ErrorCode.WRONG_CLUSTER.failure(
                        "Datanode %s at %s belongs to cluster %s, this SCM to %s: correct its ozone.scm.names, or"
                                + " give it empty directories",
                        uuid, request.getDatanode().getHost(), request.getClusterId(), clusterId);
            }
            requireSupported(request);
            Changes changes = admit(uuid, request);
            racks.registered();
            versions.requireOldest();
            LOG.info(
                    "Datanode {} at {}:{} has registered with {} containers and {} pipelines",
                    uuid,
                    request.getDatanode().getHost(),
                    request.getDatanode().getDataPort(),
                    request.getContainersCount(),
                    request.getPipelinesCount());
            reports.registered(uuid, changes);
            return RegisterReply.newBuilder()
                    .setClusterId(clusterId)
                    .setHeartbeatMillis(interval.toMillis())
                    .build();
        });
    }

    private void requireSupported(RegisterRequest request) {
        int active = versions.version();
        if (ClusterVersion.supports(request.getVersions(), active)) {
            return;
        }
        String name = "datanode %s at %s"
                .formatted(
                        request.getDatanode().getUuid(), request.getDatanode().getHost());
        throw active < ClusterVersion.OLDEST
                ? ClusterVersion.tooOld(name + " runs an earlier release")
                : ErrorCode.CONFIGURATION.failure(
                        "The %s supports cluster version %s, but version %d is active: start it with SCM's release",
                        name, ClusterVersion.range(request.getVersions()), active);
    }

    private Changes admit(String uuid, RegisterRequest request) {
        Processes processes = nodes.processes(uuid);
        try {
            synchronized (processes) {
                processes.admit(
                        request, recorded.apply(uuid), interval.multipliedBy(2).plus(HEARTBEAT_SLACK));
                commands.reset(uuid);
                return nodes.register(request.toBuilder()
                        .setDatanode(racks.locate(request.getDatanode()))
                        .build());
            }
        } finally {
            if (processes.isProbing()) {
                answerHeldHeartbeat(uuid);
            }
        }
    }

    /** Commands that this drops are sent again, as after every registration. */
    private void answerHeldHeartbeat(String uuid) {
        CommandQueues.Waiter nobody = dropped -> {};
        commands.await(uuid, nobody);
        commands.release(uuid, nobody);
    }

    @Override
    public StreamObserver<RegisterRequest> registerInPages(StreamObserver<RegisterReply> observer) {
        return new PagedCall<>(RegisterRequest.getDefaultInstance(), observer, this::register);
    }

    @Override
    public StreamObserver<Heartbeat> sendHeartbeatInPages(StreamObserver<HeartbeatReply> observer) {
        CompletableFuture<Void> cancelled = whenCancelled(observer);
        return new PagedCall<>(
                Heartbeat.getDefaultInstance(), observer, (whole, replies) -> hold(whole, replies, cancelled));
    }

    @Override
    public void sendHeartbeat(Heartbeat heartbeat, StreamObserver<HeartbeatReply> observer) {
        hold(heartbeat, observer, whenCancelled(observer));
    }

    /** gRPC takes the handler only when the call begins. */
    private static CompletableFuture<Void> whenCancelled(StreamObserver<HeartbeatReply> observer) {
        CompletableFuture<Void> cancelled = new CompletableFuture<>();
        if (observer instanceof ServerCallStreamObserver<HeartbeatReply> call) {
            call.setOnCancelHandler(() -> cancelled.complete(null));
        }
        return cancelled;
    }

    private void hold(Heartbeat heartbeat, StreamObserver<HeartbeatReply> observer, CompletableFuture<Void> cancelled) {
        String uuid = heartbeat.getDatanodeUuid();
        try {
            Processes processes = nodes.processes(uuid);
            Changes changes;
            synchronized (processes) {
                changes = processes.heard(heartbeat.getProcess())
                        ? nodes.heartbeat(heartbeat).orElse(null)
                        : null;
            }
            if (changes == null) {
                Rpc.reply(
                        observer,
                        HeartbeatReply.newBuilder().setRegisterAgain(true).build());
                return;
            }
            reports.heartbeat(heartbeat, changes);
            HeldHeartbeat held = new HeldHeartbeat(observer, processes, heartbeat.getProcess());
            var unused = cancelled.thenRun(() -> commands.release(uuid, held));
            commands.await(uuid, held);
            if (processes.isProbing() || heartbeat.getActiveVersion() < versions.version()) {
                answerHeldHeartbeat(uuid);
            }
        } catch (RuntimeException e) {
            Rpc.fail(observer, e);
        }
    }

    /** Answered once, by the first of these: a command, the end of the interval, the next heartbeat. */
    private final class HeldHeartbeat implements CommandQueues.Waiter {
        private final StreamObserver<HeartbeatReply> observer;
        private final Processes processes;
        private final long process;
        private final AtomicBoolean answered = new AtomicBoolean();

        HeldHeartbeat(StreamObserver<HeartbeatReply> observer, Processes processes, long process) {
            this.processes = processes;
            this.process = process;
            this.observer = observer;
        }

        @Override
        public void answer(List<DatanodeCommand> commands) {
            if (!answered.compareAndSet(false, true)) {
                return;
            }
            // Another process may have become the holder while this heartbeat was held.
            boolean holder = processes.isHolder(process);
            try {
                Rpc.reply(
                        observer,
                        HeartbeatReply.newBuilder()
                                .setRegisterAgain(!holder || processes.isProbing())
                                .setTerm(term.getAsLong())
                                .setActiveVersion(versions.version())
                                .addAllCommands(holder ? commands : List.of())
                                .build());
            } catch (RuntimeException e) {
                // The datanode has disconnected. Its commands are sent again with a later heartbeat.
                LOG.debug("A heartbeat could not be answered", e);
            }
        }
    }
}
