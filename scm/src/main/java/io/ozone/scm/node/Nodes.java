package io.ozone.scm.node;

import io.ozone.common.time.Clock;
import io.ozone.common.version.ClusterVersion;
import io.ozone.scm.packed.ContainerIds;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.CopyProgress;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.Heartbeat;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.NodeRow;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.PipelineFailure;
import io.ozone.wire.scm.PipelineReport;
import io.ozone.wire.scm.RegisterRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The datanodes that have registered since this SCM started: their health, replicas and pipelines.
 *
 * <p>Health is derived from the age of the last heartbeat, without the time during which this SCM was paused. Reports
 * of one datanode are applied one at a time. Most readers take no lock, so they can see a report half applied.
 */
public final class Nodes {
    /** While a cluster starts, its datanodes register within this time of each other. */
    private static final long ARRIVAL_NANOS = Duration.ofSeconds(10).toNanos();
    /** A datanode that could not create a pipeline gets no new one for this long. */
    private static final long CREATION_PAUSE_NANOS = Duration.ofSeconds(10).toNanos();
    /** A restarted datanode registers again within this time. */
    private static final long RETURN_NANOS = Duration.ofMinutes(1).toNanos();
    /** SCM ticks at least every second; see {@link #tick}. */
    private static final long LONGEST_GAP_NANOS = Duration.ofSeconds(15).toNanos();

    private final Clock clock;
    private final WatchClock watched;
    private final Supplier<Map<String, NodeRow>> rows;
    private final long staleNanos;
    private final long deadNanos;
    private volatile long lastArrivalNanos;
    private final AtomicLong arrivals = new AtomicLong();
    private final Map<String, Node> nodes = new ConcurrentHashMap<>();
    private final ReportedIds reportedIds = new ReportedIds();
    private final Map<String, Processes> processes = new ConcurrentHashMap<>();
    private final Names names = new Names();
    private final Replicas replicas = new Replicas(names);
    /** Pipeline id to the members that reported its failure, with the reason. */
    private final Map<String, Map<String, String>> failures = new ConcurrentHashMap<>();
    /** By UUID: when the datanode has last failed to create a pipeline. */
    private final Map<String, Long> failedCreations = new ConcurrentHashMap<>();

    /** @param rows every datanode that has ever registered, by UUID; empty while this SCM does not lead */
    public Nodes(Clock clock, Duration stale, Duration dead, Supplier<Map<String, NodeRow>> rows) {
        this.clock = clock;
        this.watched = new WatchClock(clock, LONGEST_GAP_NANOS);
        this.rows = rows;
        this.staleNanos = stale.toNanos();
        this.deadNanos = dead.toNanos();
        this.lastArrivalNanos = watched.nanos();
    }

    /** Called every second at least; datanodes do not age while it is not. */
    public void tick() {
        watched.tick();
    }

    /** The processes that have tried to register with this UUID. */
    public Processes processes(String uuid) {
        return processes.computeIfAbsent(uuid, key -> new Processes(uuid, watched::nanos, () -> reportsOf(uuid)));
    }

    private List<ContainerReport> reportsOf(String uuid) {
        return containersOf(uuid).stream()
                .flatMap(id -> Stream.ofNullable(replicas(id).get(uuid)))
                .toList();
    }

    /** Number of processes that are refused because another one has their UUID. */
    public int countDuplicates() {
        return processes.values().stream()
                .mapToInt(one -> one.duplicates().size())
                .sum();
    }

    /** Registers a datanode. Its report replaces everything known of it. */
    public Changes register(RegisterRequest request) {
        reportedIds.add(request);
        String uuid = request.getDatanode().getUuid();
        Node known = nodes.get(uuid);
        if (known != null && known.process == request.getProcess() && request.getNumber() < known.reportNumber) {
            return new Changes(false, List.of(), List.of());
        }

        Node node = new Node(
                replicas,
                request.getDatanode(),
                names.number(uuid),
                request.getNode(),
                byId(request.getPipelinesList()));
        node.versions = ClusterVersion.of(request.getVersions());
        node.process = request.getProcess();
        node.reportNumber = request.getNumber();

        beat(node);
        Node before = nodes.put(uuid, node);
        arrivals.incrementAndGet();
        retireOthersAt(request.getDatanode());
        lastArrivalNanos = node.heartbeatNanos;
        List<Long> gone = new ArrayList<>();
        synchronized (node) {
            if (before != null) {
                synchronized (before) {
                    node.replicas.or(before.replicas.clone());
                }
            }
            node.putAll(request.getContainersList(), gone);
        }
        return new Changes(true, request.getContainersList(), gone);
    }

    /**
     * A host that has lost its disks returns with a new UUID. Clients can't reach the former datanode at that address
     * any more, so its replicas are replaced at once. If it does send another heartbeat, it is alive again.
     */
    private void retireOthersAt(Datanode arrived) {
        nodes.values().stream()
                .filter(other -> hasSameAddress(other.datanode, arrived)
                        && !other.datanode.getUuid().equals(arrived.getUuid()))
                .forEach(other -> other.replaced = true);
    }

    /** Applies a heartbeat; empty when the datanode has not registered since this SCM started. */
    public Optional<Changes> heartbeat(Heartbeat heartbeat) {
        Node node = nodes.get(heartbeat.getDatanodeUuid());
        if (node == null) {
            return Optional.empty();
        }
        synchronized (node) {
            boolean returned = health(node) != NodeHealth.HEALTHY;
            beat(node);
            if (returned) {
                arrivals.incrementAndGet();
            }
            // The call has timed out, so the datanode has repeated its reports. They must not replace later ones.
            if (heartbeat.getNumber() < node.reportNumber) {
                return Optional.of(new Changes(returned, List.of(), List.of()));
            }
            if (heartbeat.getFullContainerReport()
                    || heartbeat.getContainersCount() + heartbeat.getGoneContainersCount() > 0) {
                node.reportNumber = heartbeat.getNumber();
            }
            if (heartbeat.hasNode()) {
                node.report = heartbeat.getNode();
            }
            List<Long> gone = new ArrayList<>(heartbeat.getGoneContainersList());
            List<ContainerReport> changed = node.takeReplicas(heartbeat, gone);
            reportedIds.add(changed);
            Map<String, PipelineReport> pipelines = byId(heartbeat.getPipelinesList());
            boolean moved = returned | !pipelines.equals(node.pipelines) | failed(heartbeat);
            node.takeLogs(heartbeat);
            node.pipelines = pipelines;
            node.copying = Set.copyOf(heartbeat.getCopyingList());
            node.copySteps = heartbeat.getCopyProgressList().stream()
                    .collect(Collectors.toMap(CopyProgress::getContainerId, CopyProgress::getStep, Math::max));
            if (heartbeat.getActiveVersion() > node.versions.getActive()) {
                node.versions = node.versions.toBuilder()
                        .setActive(heartbeat.getActiveVersion())
                        .build();
            }
            // A heartbeat without reports has no term.
            node.term = Math.max(node.term, heartbeat.getTerm());
            return Optional.of(new Changes(moved, changed, gone));
        }
    }

    /** Grows when a datanode registers, or is heard again after it was stale. */
    public long arrivals() {
        return arrivals.get();
    }

    public ReportedIds reportedIds() {
        return reportedIds;
    }

    public Optional<Datanode> datanode(String uuid) {
        return Optional.ofNullable(nodes.get(uuid)).map(node -> node.datanode);
    }

    /** Empty when it has not registered since this SCM started. */
    public Optional<NodeHealth> health(String uuid) {
        return Optional.ofNullable(nodes.get(uuid)).map(this::health);
    }

    public boolean healthy(String uuid) {
        Node node = nodes.get(uuid);
        return node != null && health(node) == NodeHealth.HEALTHY;
    }

    /** Also true for a datanode that has not registered since this SCM started. */
    public boolean isDead(String uuid) {
        return health(uuid).orElse(NodeHealth.DEAD) == NodeHealth.DEAD;
    }

    /** Monotonic time that stands still while this SCM is paused. */
    public long watchedNanos() {
        return watched.nanos();
    }

    /** What an administrator wants of the datanode. */
    public OperationalState operationalState(String uuid) {
        NodeRow row = rows.get().get(uuid);
        return row == null ? OperationalState.IN_SERVICE : row.getState();
    }

    public boolean isInMaintenance(String uuid) {
        OperationalState state = operationalState(uuid);
        return state == OperationalState.ENTERING_MAINTENANCE || state == OperationalState.IN_MAINTENANCE;
    }

    /** The UUIDs of the datanodes that take data now, or are expected to do so again. */
    public List<String> expected() {
        return nodes.keySet().stream()
                .filter(uuid -> isInMaintenance(uuid)
                        || (!isDead(uuid) && operationalState(uuid) == OperationalState.IN_SERVICE))
                .toList();
    }

    /** Changes with each restart of the datanode; 0 = it has not registered. */
    public long process(String uuid) {
        Node node = nodes.get(uuid);
        return node == null ? 0 : node.process;
    }

    /** Containers that the datanode copies from others, as it last reported. */
    public Set<Long> copying(String uuid) {
        Node node = nodes.get(uuid);
        return node == null ? Set.of() : node.copying;
    }

    /** A number that grows while the copy advances; 0 = the datanode reports none. */
    public long copyStep(String uuid, long containerId) {
        Node node = nodes.get(uuid);
        return node == null ? 0 : node.copySteps.getOrDefault(containerId, 0L);
    }

    /**
     * Whether the datanode's reports include the effect of all commands of earlier terms: it has received some of this
     * term, and carries out no older ones any more.
     */
    public boolean obeys(long term, String uuid) {
        Node node = nodes.get(uuid);
        return node != null && node.term >= term;
    }

    /** Containers of which the datanode has a replica. */
    public List<Long> containersOf(String uuid) {
        Node node = nodes.get(uuid);
        if (node == null) {
            return List.of();
        }
        synchronized (node) {
            return LongStream.of(node.replicas.toArray()).boxed().toList();
        }
    }

    /** {@link #watchedNanos} of the datanode's last heartbeat; empty when it has not registered. */
    public OptionalLong heardNanos(String uuid) {
        Node node = nodes.get(uuid);
        return node == null ? OptionalLong.empty() : OptionalLong.of(node.heartbeatNanos);
    }

    /** Healthy datanodes in service with a working disk, ordered by UUID. */
    public List<Datanode> usable() {
        return nodes.values().stream()
                .filter(node -> health(node) == NodeHealth.HEALTHY
                        && !node.disks().allFailed()
                        && operationalState(node.datanode.getUuid()) == OperationalState.IN_SERVICE)
                .map(node -> node.datanode)
                .sorted(Comparator.comparing(Datanode::getUuid))
                .toList();
    }

    /**
     * Whether more datanodes may soon be usable: a datanode has just registered, one has only been silent for a short
     * time, or this SCM has just started, and known ones have had no time to register.
     */
    public boolean awaitsMore() {
        long now = watched.nanos();
        return now - lastArrivalNanos < ARRIVAL_NANOS
                || (now < RETURN_NANOS && !allRegistered())
                || nodes.values().stream()
                        .anyMatch(
                                node -> health(node) != NodeHealth.HEALTHY && now - node.heartbeatNanos < RETURN_NANOS);
    }

    /**
     * Whether every known datanode has registered since this SCM started, or another one has at its address. A
     * decommissioned datanode is not expected back.
     */
    public boolean allRegistered() {
        return rows.get().values().stream()
                .filter(row -> row.getState() != OperationalState.DECOMMISSIONED)
                .map(NodeRow::getDatanode)
                .allMatch(known -> nodes.containsKey(known.getUuid()) || isAddressTaken(known));
    }

    private boolean isAddressTaken(Datanode absent) {
        return nodes.values().stream().anyMatch(node -> hasSameAddress(node.datanode, absent));
    }

    private static boolean hasSameAddress(Datanode one, Datanode other) {
        return one.getDataPort() == other.getDataPort() && one.getHost().equals(other.getHost());
    }

    /** Whether the datanode has not registered since this SCM started, and does not count as dead yet. */
    public boolean isAwaited(String uuid) {
        return !nodes.containsKey(uuid) && healthAt(watched.nanos()) != NodeHealth.DEAD;
    }

    public int registered() {
        return nodes.size();
    }

    /** Also counts the datanodes that have not registered since this SCM started. */
    public long countKnown() {
        return Stream.concat(nodes.keySet().stream(), rows.get().keySet().stream())
                .distinct()
                .count();
    }

    public int countHealthy() {
        return (int) nodes.values().stream()
                .filter(node -> health(node) == NodeHealth.HEALTHY)
                .count();
    }

    public Collection<String> uuids() {
        return nodes.keySet();
    }

    /** Containers of which a replica is known. */
    public ContainerIds containers() {
        return replicas.known();
    }

    /** Containers with a replica that is not closed. */
    public ContainerIds unclosedContainers() {
        return replicas.unclosed();
    }

    /** Known replicas of a container by datanode, also those on dead datanodes. */
    public Map<String, ContainerReport> replicas(long containerId) {
        return replicas.of(containerId);
    }

    /** When a datanode last reported its replica of a container; 0 = it has none. */
    public long reportedMillis(String uuid, long containerId) {
        Node node = nodes.get(uuid);
        if (node == null) {
            return 0;
        }
        synchronized (node) {
            return node.replicas.contains(containerId)
                    ? node.reportedMillis.getOrDefault(containerId, node.allReportedMillis)
                    : 0;
        }
    }

    /** A datanode's latest report of a pipeline. */
    public Optional<PipelineReport> pipeline(String uuid, String pipelineId) {
        Node node = nodes.get(uuid);
        return node == null ? Optional.empty() : Optional.ofNullable(node.pipelines.get(pipelineId));
    }

    /** Pipelines a datanode last reported. */
    public Set<String> pipelinesOf(String uuid) {
        Node node = nodes.get(uuid);
        return node == null ? Set.of() : node.pipelines.keySet();
    }

    /** UUID of the member that reports to lead in the highest term. */
    public Optional<String> leader(String pipelineId, Collection<Datanode> members) {
        String leader = null;
        long term = -1;
        for (Datanode member : members) {
            PipelineReport report = pipeline(member.getUuid(), pipelineId).orElse(null);
            if (report != null && report.getLeader() && report.getTerm() > term) {
                leader = member.getUuid();
                term = report.getTerm();
            }
        }
        return Optional.ofNullable(leader);
    }

    /** Members that said the pipeline can't go on there, with the reason. */
    public Map<String, String> failures(String pipelineId) {
        return failures.getOrDefault(pipelineId, Map.of());
    }

    /** Pipelines of which some datanode said they can't go on there. */
    public Set<String> failedPipelines() {
        return failures.keySet();
    }

    /** Whether the datanode has the log of a failed pipeline to finish, which may add replicas and blocks. */
    public boolean finishesLog(String uuid) {
        Node node = nodes.get(uuid);
        return node != null && (!node.logsReported || !node.failedPipelines.isEmpty());
    }

    /** The pipelines whose logs the datanode has set aside. */
    public Set<String> keptLogs(String uuid) {
        Node node = nodes.get(uuid);
        return node == null ? Set.of() : node.keptLogs;
    }

    boolean hasReportedLogs(String uuid) {
        Node node = nodes.get(uuid);
        return node != null && node.logsReported;
    }

    /** Tests a condition on one state of a datanode, and not on parts of two heartbeats. */
    boolean holdsBetweenReports(String uuid, BooleanSupplier condition) {
        Node node = nodes.get(uuid);
        if (node == null) {
            return false;
        }
        synchronized (node) {
            return condition.getAsBoolean() && node.equals(nodes.get(uuid));
        }
    }

    /** Whether the datanode has a log of this pipeline that it has not applied completely. */
    boolean hasUnappliedLog(String uuid, String pipelineId) {
        Node node = nodes.get(uuid);
        return node != null
                && (!node.logsReported
                        || node.failedPipelines.containsKey(pipelineId)
                        || node.keptLogs.contains(pipelineId));
    }

    /** Notes that the members which report this new pipeline as failed could not create it. */
    public void creationFailed(String pipelineId) {
        failures(pipelineId).keySet().forEach(uuid -> failedCreations.put(uuid, watched.nanos()));
    }

    /**
     * Datanodes that have just failed to create a pipeline. They have the fewest pipelines, so without a pause each new
     * pipeline would include them and fail at once.
     */
    public Set<String> unfitForPipelines() {
        failedCreations.values().removeIf(nanos -> watched.nanos() - nanos >= CREATION_PAUSE_NANOS);
        return Set.copyOf(failedCreations.keySet());
    }

    /** Sets the rack of a registered datanode; empty = not known. */
    public void locate(String uuid, String location) {
        Node node = nodes.get(uuid);
        if (node != null && !node.datanode.getLocation().equals(location)) {
            node.datanode = node.datanode.toBuilder().setLocation(location).build();
        }
    }

    /** Drops what is remembered of a pipeline that is gone. */
    public void forgetPipeline(String pipelineId) {
        failures.remove(pipelineId);
    }

    public Disks disks(String uuid) {
        Node node = nodes.get(uuid);
        return node == null ? new Disks(false, List.of()) : node.disks();
    }

    /** Host and port of a datanode, for messages; its UUID when it is unknown. */
    public String name(String uuid) {
        NodeRow row = rows.get().get(uuid);
        Datanode known = datanode(uuid).orElse(row == null ? null : row.getDatanode());
        return known == null ? uuid : known.getHost() + ":" + known.getDataPort();
    }

    /** The datanodes that have registered since this SCM started. */
    public List<DatanodeInfo> registeredNodes() {
        return nodes.values().stream().map(this::describe).toList();
    }

    /** Every known datanode, also those that have not registered since this SCM started. */
    public List<DatanodeInfo> describe() {
        Stream<DatanodeInfo> registered = nodes.values().stream().map(this::describe);
        Stream<DatanodeInfo> absent = rows.get().values().stream()
                .filter(row -> !nodes.containsKey(row.getDatanode().getUuid()))
                .map(this::describeAbsent);
        return Stream.concat(registered, absent)
                .sorted(Comparator.comparing(
                                (DatanodeInfo info) -> info.getDatanode().getHost())
                        .thenComparing(info -> info.getDatanode().getUuid()))
                .toList();
    }

    private DatanodeInfo describe(Node node) {
        String uuid = node.datanode.getUuid();
        DatanodeInfo.Builder info = DatanodeInfo.newBuilder()
                .setDatanode(node.datanode)
                .setHealth(health(node))
                .setLastHeartbeatMillis(node.heartbeatMillis)
                .setReport(node.report)
                .setVersions(node.versions)
                .setOperationalState(operationalState(uuid))
                .addAllDuplicates(processes(uuid).duplicates())
                .setPipelines(node.pipelines.size());
        NodeRow row = rows.get().get(uuid);
        if (row != null) {
            info.setMaintenanceEndMillis(row.getMaintenanceEndMillis());
        }
        synchronized (node) {
            return info.setContainers(node.replicas.getIntCardinality()).build();
        }
    }

    private DatanodeInfo describeAbsent(NodeRow row) {
        return DatanodeInfo.newBuilder()
                .setDatanode(row.getDatanode())
                .setHealth(healthOfAbsent(row))
                .setLastHeartbeatMillis(row.getLastHeardMillis())
                .setOperationalState(row.getState())
                .setMaintenanceEndMillis(row.getMaintenanceEndMillis())
                .build();
    }

    /** Only a heartbeat makes a datanode healthy. A row has a time only while its datanode is dead. */
    private NodeHealth healthOfAbsent(NodeRow row) {
        boolean dead =
                row.getLastHeardMillis() != 0 || watched.nanos() >= deadNanos || isAddressTaken(row.getDatanode());
        return dead ? NodeHealth.DEAD : NodeHealth.STALE;
    }

    private NodeHealth health(Node node) {
        return node.replaced ? NodeHealth.DEAD : healthAt(watched.nanos() - node.heartbeatNanos);
    }

    private NodeHealth healthAt(long age) {
        return age >= deadNanos ? NodeHealth.DEAD : age >= staleNanos ? NodeHealth.STALE : NodeHealth.HEALTHY;
    }

    private void beat(Node node) {
        node.heartbeatNanos = watched.nanos();
        node.heartbeatMillis = clock.millis();
        node.replaced = false;
    }

    private static Map<String, PipelineReport> byId(List<PipelineReport> reports) {
        Map<String, PipelineReport> byId = new HashMap<>();
        reports.forEach(report -> byId.put(report.getPipelineId(), report));
        return byId;
    }

    private boolean failed(Heartbeat heartbeat) {
        boolean changed = false;
        for (PipelineFailure failure : heartbeat.getFailedPipelinesList()) {
            String before = failures.computeIfAbsent(failure.getPipelineId(), id -> new ConcurrentHashMap<>())
                    .put(heartbeat.getDatanodeUuid(), failure.getReason());
            changed |= before == null;
        }
        return changed;
    }
}
