package io.ozone.scm;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.VirtualClock;
import io.ozone.kv.Cursor;
import io.ozone.kv.Table;
import io.ozone.scm.state.ScmTables;
import io.ozone.server.Metrics;
import io.ozone.server.PeriodicTasks;
import io.ozone.server.VersionFile;
import io.ozone.server.VersionFile.NodeType;
import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Pipeline;
import io.ozone.wire.Replication;
import io.ozone.wire.ReplicationType;
import io.ozone.wire.scm.AdoptContainersReply;
import io.ozone.wire.scm.AdoptContainersRequest;
import io.ozone.wire.scm.AllocateBlocksReply;
import io.ozone.wire.scm.AllocateBlocksRequest;
import io.ozone.wire.scm.BalancerOptions;
import io.ozone.wire.scm.BalancerRequest;
import io.ozone.wire.scm.BalancerStatus;
import io.ozone.wire.scm.ChangePipelinesReply;
import io.ozone.wire.scm.ChangePipelinesRequest;
import io.ozone.wire.scm.ContainerFinding;
import io.ozone.wire.scm.ContainerLocation;
import io.ozone.wire.scm.ContainerReportReply;
import io.ozone.wire.scm.ContainerReportRequest;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.CreatePipelineReply;
import io.ozone.wire.scm.CreatePipelineRequest;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.DeleteBlocksReply;
import io.ozone.wire.scm.DeleteBlocksRequest;
import io.ozone.wire.scm.DeletedBlocksTx;
import io.ozone.wire.scm.DeletionStage;
import io.ozone.wire.scm.DeletionSummaryReply;
import io.ozone.wire.scm.DeletionSummaryRequest;
import io.ozone.wire.scm.Departure;
import io.ozone.wire.scm.DepartureReply;
import io.ozone.wire.scm.DepartureRequest;
import io.ozone.wire.scm.ExitSafeModeRequest;
import io.ozone.wire.scm.HeartbeatReply;
import io.ozone.wire.scm.InspectContainersReply;
import io.ozone.wire.scm.InspectContainersRequest;
import io.ozone.wire.scm.ListDatanodesReply;
import io.ozone.wire.scm.ListDatanodesRequest;
import io.ozone.wire.scm.LocateContainersReply;
import io.ozone.wire.scm.LocateContainersRequest;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.PipelineRow;
import io.ozone.wire.scm.RegisterReply;
import io.ozone.wire.scm.ReplicationManagerReply;
import io.ozone.wire.scm.ReplicationManagerRequest;
import io.ozone.wire.scm.SafeModeRequest;
import io.ozone.wire.scm.SafeModeStatus;
import io.ozone.wire.scm.SetOperationalStateReply;
import io.ozone.wire.scm.SetOperationalStateRequest;
import io.ozone.wire.scm.SuppressContainersReply;
import io.ozone.wire.scm.SuppressContainersRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** All of SCM except its sockets and its Raft group, in virtual time, on the thread of the test. */
final class SimulatedScm implements AutoCloseable {
    final VirtualClock clock = new VirtualClock();
    final SimulatedCluster cluster;
    final DirectLog log;
    private final Settings settings;
    private final Random random;
    private final VersionFile version = VersionFile.create(1, VersionFile.newClusterId(), NodeType.SCM, 0);
    private BooleanSupplier repliesGetLost = () -> false;
    private Metrics metrics;
    private PeriodicTasks tasks;
    private ScmComponents components;
    private long term;

    SimulatedScm(Path directory, Settings settings, int datanodes, Random random) {
        this.settings = settings;
        this.random = random;
        this.cluster = new SimulatedCluster(datanodes);
        this.log = new DirectLog(directory, clock);
        start();
    }

    void loseReplies(BooleanSupplier when) {
        repliesGetLost = when;
    }

    SimulatedDatanode datanode(int index) {
        return cluster.datanodes.get(index);
    }

    void run() {
        tasks.runDue();
    }

    /** Live datanodes send a heartbeat every second for this long. */
    void live(Duration time) {
        for (long second = 0; second < time.toSeconds(); second++) {
            cluster.datanodes.stream().filter(node -> node.alive).forEach(this::beat);
            clock.advance(Duration.ofSeconds(1));
            run();
        }
    }

    /** Kills SCM and restarts it on the same disk. */
    void restart() {
        tasks.close();
        metrics.close();
        log.killAndReopen();
        start();
    }

    void restore(int backup) {
        log.restore(backup);
        restart();
    }

    AdoptContainersReply adopt(AdoptContainersRequest.Builder request) {
        return call(observer -> components.adminService.adoptContainers(request.build(), observer));
    }

    void register(SimulatedDatanode node) {
        SimulatedScm.<RegisterReply>call(observer ->
                components.datanodeService.register(cluster.registration(node, version.clusterId()), observer));
        node.registered = true;
    }

    void beat(SimulatedDatanode node) {
        if (!node.registered) {
            register(node);
        }
        components.datanodeService.sendHeartbeat(
                cluster.heartbeat(node), new Recorder<>(reply -> obey(node, reply), new AtomicReference<>()));
        run();
    }

    /** @throws OzoneException the service's error */
    List<BlockLocation> allocate(int factor, int count) {
        return allocate(AllocateBlocksRequest.newBuilder().setCount(count).setReplication(replication(factor)));
    }

    List<BlockLocation> allocate(AllocateBlocksRequest.Builder request) {
        return SimulatedScm.<AllocateBlocksReply>call(observer -> components.blockService.allocateBlocks(
                        request.setOwner("om").build(), observer))
                .getBlocksList();
    }

    /** Asks again for some seconds while a pipeline is made, as clients do. */
    BlockLocation awaitBlock(Replication replication, String... excludedDatanodes) {
        for (int second = 0; ; second++) {
            try {
                return allocate(AllocateBlocksRequest.newBuilder()
                                .setCount(1)
                                .setReplication(replication)
                                .addAllExcludeDatanodes(List.of(excludedDatanodes)))
                        .get(0);
            } catch (OzoneException e) {
                if (second == 10) {
                    throw e;
                }
                live(Duration.ofSeconds(1));
            }
        }
    }

    BalancerStatus balancer(ReplicationManagerRequest.Action action, BalancerOptions.Builder options) {
        return call(observer -> components.adminService.controlBalancer(
                BalancerRequest.newBuilder()
                        .setAction(action)
                        .setOptions(options)
                        .build(),
                observer));
    }

    ContainerLocation locate(long container) {
        return SimulatedScm.<LocateContainersReply>call(observer -> components.blockService.locateContainers(
                        LocateContainersRequest.newBuilder()
                                .addContainerIds(container)
                                .build(),
                        observer))
                .getContainers(0);
    }

    void delete(Collection<BlockId> blocks, Long... lengths) {
        SimulatedScm.<DeleteBlocksReply>call(observer -> components.blockService.deleteBlocks(
                DeleteBlocksRequest.newBuilder()
                        .addAllBlocks(blocks)
                        .addAllLengths(List.of(lengths))
                        .build(),
                observer));
        run();
    }

    ScmComponents components() {
        return components;
    }

    String clusterId() {
        return version.clusterId();
    }

    /** By name. */
    Map<String, DeletionStage> deletionStages() {
        return SimulatedScm.<DeletionSummaryReply>call(observer ->
                        components.adminService.getDeletions(DeletionSummaryRequest.getDefaultInstance(), observer))
                .getStagesList()
                .stream()
                .collect(Collectors.toMap(DeletionStage::getName, Function.identity()));
    }

    SafeModeStatus safeMode() {
        return call(observer -> components.adminService.getSafeMode(SafeModeRequest.getDefaultInstance(), observer));
    }

    void exitSafeMode() {
        SimulatedScm.<SafeModeStatus>call(
                observer -> components.adminService.exitSafeMode(ExitSafeModeRequest.getDefaultInstance(), observer));
    }

    void setState(SimulatedDatanode node, OperationalState state) {
        setState(SetOperationalStateRequest.newBuilder()
                .addDatanodes(node.uuid())
                .setState(state));
    }

    void setState(SetOperationalStateRequest.Builder request) {
        SimulatedScm.<SetOperationalStateReply>call(
                observer -> components.adminService.setOperationalState(request.build(), observer));
        run();
    }

    ContainerFinding inspect(long container) {
        return SimulatedScm.<InspectContainersReply>call(observer -> components.adminService.inspectContainers(
                        InspectContainersRequest.newBuilder().addIds(container).build(), observer))
                .getFindings(0);
    }

    void suppress(long container) {
        SimulatedScm.<SuppressContainersReply>call(observer -> components.adminService.suppressContainers(
                SuppressContainersRequest.newBuilder()
                        .addIds(container)
                        .setSuppressed(true)
                        .build(),
                observer));
    }

    List<Pipeline> listPipelines() {
        return components.adminService.pipelines();
    }

    Pipeline createPipeline(int factor) {
        Pipeline created = SimulatedScm.<CreatePipelineReply>call(observer -> components.adminService.createPipeline(
                        CreatePipelineRequest.newBuilder()
                                .setReplication(replication(factor))
                                .build(),
                        observer))
                .getPipeline();
        run();
        return created;
    }

    /** @param ids none = all pipelines */
    List<String> changePipelines(ChangePipelinesRequest.Action action, String... ids) {
        List<String> changed = SimulatedScm.<ChangePipelinesReply>call(
                        observer -> components.adminService.changePipelines(
                                ChangePipelinesRequest.newBuilder()
                                        .setAction(action)
                                        .addAllIds(List.of(ids))
                                        .setAll(ids.length == 0)
                                        .build(),
                                observer))
                .getIdsList();
        run();
        return changed;
    }

    private static Replication replication(int factor) {
        return Replication.newBuilder()
                .setType(ReplicationType.RATIS)
                .setFactor(factor)
                .build();
    }

    ReplicationManagerReply repairs() {
        return call(observer -> components.adminService.controlReplicationManager(
                ReplicationManagerRequest.getDefaultInstance(), observer));
    }

    List<DatanodeInfo> datanodes() {
        return SimulatedScm.<ListDatanodesReply>call(observer ->
                        components.adminService.listDatanodes(ListDatanodesRequest.getDefaultInstance(), observer))
                .getDatanodesList();
    }

    List<Departure> departures() {
        return SimulatedScm.<DepartureReply>call(observer ->
                        components.adminService.getDepartures(DepartureRequest.getDefaultInstance(), observer))
                .getDeparturesList();
    }

    ContainerReportReply report() {
        return call(observer ->
                components.adminService.getContainerReport(ContainerReportRequest.getDefaultInstance(), observer));
    }

    List<ContainerRow> containers() {
        return rows(ScmTables.CONTAINERS);
    }

    ContainerRow container(long id) {
        return log.reader().get(ScmTables.CONTAINERS, id).orElseThrow();
    }

    List<PipelineRow> pipelines() {
        return rows(ScmTables.PIPELINES);
    }

    List<DeletedBlocksTx> deletions() {
        return rows(ScmTables.DELETED_BLOCKS);
    }

    @Override
    public void close() {
        tasks.close();
        log.close();
        metrics.close();
    }

    private void start() {
        metrics = new Metrics();
        tasks = new PeriodicTasks("scm", 0, clock, metrics);
        components = new ScmComponents(settings, clock, version, log, tasks, tasks, new Random(random.nextLong()));
        components.leadership.leaderChanged(true, ++term);
    }

    /** Answered at once or, for a held heartbeat, at a later step. */
    private void obey(SimulatedDatanode node, HeartbeatReply reply) {
        if (!node.alive || node.hearsNothing || repliesGetLost.getAsBoolean()) {
            return;
        }
        node.term = Math.max(node.term, reply.getTerm());
        if (reply.getRegisterAgain()) {
            node.registered = false;
        }
        if (reply.getTerm() == node.term) {
            reply.getCommandsList().forEach(command -> cluster.obey(node, command));
        }
    }

    private <K, V> List<V> rows(Table<K, V> table) {
        List<V> rows = new ArrayList<>();
        try (Cursor<K, V> cursor = log.reader().scan(table, null, null)) {
            while (cursor.next()) {
                rows.add(cursor.value());
            }
        }
        return rows;
    }

    static <T> T call(Consumer<StreamObserver<T>> call) {
        AtomicReference<T> reply = new AtomicReference<>();
        AtomicReference<Throwable> failure = new AtomicReference<>();
        call.accept(new Recorder<>(reply::set, failure));
        if (failure.get() != null) {
            throw Rpc.fromStatus(failure.get());
        }
        assertThat(reply.get()).isNotNull();
        return reply.get();
    }

    record Recorder<T>(Consumer<T> reply, AtomicReference<Throwable> failure) implements StreamObserver<T> {
        @Override
        public void onNext(T value) {
            reply.accept(value);
        }

        @Override
        public void onError(Throwable error) {
            failure.set(error);
        }

        @Override
        public void onCompleted() {
            assertThat(failure.get()).isNull();
        }
    }
}
