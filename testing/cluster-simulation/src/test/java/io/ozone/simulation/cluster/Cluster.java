package io.ozone.simulation.cluster;

import io.ozone.client.OzoneClient;
import io.ozone.common.block.Segments;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.common.settings.Settings;
import io.ozone.common.version.ClusterVersion;
import io.ozone.simulation.cluster.Daemon.Role;
import io.ozone.simulation.runtime.SimulatedMachine;
import io.ozone.wire.Pipeline;
import io.ozone.wire.scm.ContainerFinding;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerInfo;
import io.ozone.wire.scm.ContainerReportRequest;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.ListContainersReply;
import io.ozone.wire.scm.ListContainersRequest;
import io.ozone.wire.scm.ListDatanodesRequest;
import io.ozone.wire.scm.ListPipelinesRequest;
import io.ozone.wire.scm.ScmAdminGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The daemons of a run, and the calls of their administrator. */
final class Cluster {
    static final String VOLUME = "volume";
    static final String BUCKET = "bucket";

    final Plan plan;
    final Path root;
    /** Without the clones. */
    final List<Daemon> daemons = new ArrayList<>();

    final Random random;
    final Journal journal;
    /** Whether a datanode may be released because a backup of SCM says so. */
    boolean mayReleaseUnchecked;

    /** Whether a datanode may be released with too few copies. */
    boolean hasForcedRelease;
    /** OM frees blocks at a time of its clock, which may have been hours ahead. */
    boolean hasPostponedDeletions;
    /**
     * Containers whose deleted blocks may come back. SCM does not wait with a deletion for a decommissioned datanode, a
     * backup, or the absent replicas of a suppressed container.
     */
    final Set<Long> mayBeBack = new HashSet<>();

    /** Blocks whose id two writers have used. Datanodes never delete them. */
    final Set<Ledger.BlockName> contested = new HashSet<>();
    /** A chunk that changes before it is sent again looks like that of a second writer. */
    boolean hadFlippedChunks;

    private final Map<String, String> site;
    private final Channels channels = new Channels();
    private final LeaderCalls scm;
    private int machines = 10;
    private Consumer<Path> beforeRemoval;

    Cluster(Plan plan, Path root, Random random, Journal journal) {
        this.plan = plan;
        this.root = root;
        this.random = random;
        this.journal = journal;
        site = new TreeMap<>(plan.settings());
        for (String console : List.of("ozone.om", "ozone.scm", "hdds.datanode")) {
            site.put(console + ".http-address", "off");
        }
        addService("ozone.om", Role.OM, plan.oms());
        addService("ozone.scm", Role.SCM, plan.scms());
        site.put("ozone.scm.primordial.node.id", "scm1");
        if (plan.beginsAtOldestVersion()) {
            site.put("ozone.scm.initial.cluster.version", Integer.toString(ClusterVersion.OLDEST));
        }
        daemons.forEach(daemon -> daemon.settings.putAll(site));
        plan.otherGroups().forEach(this::addGroup);
        for (int i = 0; i < plan.datanodes(); i++) {
            addDatanode();
        }
        scm = new LeaderCalls(
                channels,
                all(Role.SCM).stream()
                        .map(daemon -> daemon.machine.address() + ":9860")
                        .toList(),
                RetryPolicy.steady(Duration.ofSeconds(5), Duration.ofSeconds(15)));
    }

    private void addService(String prefix, Role role, int size) {
        for (int i = 1; i <= size; i++) {
            String name = prefix.substring("ozone.".length()) + i;
            Daemon daemon = newMachine(role, name);
            daemon.settings.put(prefix + ".node.id", name);
            site.put(prefix + ".address.service." + name, daemon.machine.address());
            daemons.add(daemon);
        }
        site.put(prefix + ".service.ids", "service");
        site.put(
                prefix + ".nodes.service",
                all(role).stream().map(Daemon::toString).collect(Collectors.joining(",")));
    }

    /** Clients and the other daemons have no setting for it. */
    private void addGroup(String group) {
        Map<String, String> own = new TreeMap<>(site);
        for (int i = 1; i <= plan.oms(); i++) {
            Daemon om = newMachine(Role.OM, group + i);
            om.group = group;
            om.settings.put("ozone.om.node.id", om.toString());
            own.put("ozone.om.address." + group + "." + om, om.machine.address());
            daemons.add(om);
        }
        own.put("ozone.om.service.ids", group);
        own.put(
                "ozone.om.nodes." + group,
                omsOf(group).stream().map(Daemon::toString).collect(Collectors.joining(",")));
        omsOf(group).forEach(om -> om.settings.putAll(own));
    }

    List<Daemon> omsOf(String group) {
        return all(Role.OM).stream().filter(om -> om.group.equals(group)).toList();
    }

    Daemon addDatanode() {
        Daemon datanode = newMachine(Role.DATANODE, "dn" + (all(Role.DATANODE).size() + 1));
        datanode.settings.putAll(site);
        datanode.settings.put("ozone.datanode.location", "/rack" + random.nextInt(plan.racks()));
        datanode.machine.beforeRemoval(path -> beforeRemoval.accept(path));
        for (int disks = Plan.oneOf(random, 1, 2, 2); disks > 0; disks--) {
            datanode.addDisk().setOtherBytes(random.nextInt(1 << 20));
        }
        daemons.add(datanode);
        return datanode;
    }

    Daemon newMachine(Role role, String name) {
        return new Daemon(role, name, newAddress(), root, journal);
    }

    /** The listener hears of the files that datanodes move or delete. */
    void beforeRemoval(Consumer<Path> listener) {
        beforeRemoval = listener;
    }

    boolean hasDaemonOn(SimulatedMachine machine) {
        return daemons.stream().anyMatch(daemon -> daemon.machine == machine);
    }

    Daemon datanode(String uuid) {
        return daemons.stream()
                .filter(daemon -> daemon.uuid.equals(uuid))
                .findAny()
                .orElseThrow();
    }

    /** For a datanode that SCM has not waited for. A container that keys use has not been deleted. */
    void mayBringBack(Daemon datanode, Set<Long> used) {
        new Census(this)
                .replicas().stream()
                        .filter(replica -> replica.datanode == datanode && !used.contains(replica.container))
                        .forEach(replica -> mayBeBack.add(replica.container));
    }

    String newAddress() {
        return "127.30.0." + ++machines;
    }

    List<Daemon> all(Role role) {
        return daemons.stream().filter(daemon -> daemon.role == role).toList();
    }

    Settings settings() {
        return Settings.of(site);
    }

    OzoneClient connect() {
        return OzoneClient.connect(settings());
    }

    /** @throws io.ozone.common.error.OzoneException when SCM refuses or has no leader */
    <T> T ask(Function<ScmAdminGrpc.ScmAdminBlockingStub, T> call) {
        return scm.call((channel, deadline) -> call.apply(
                ScmAdminGrpc.newBlockingStub(channel).withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS)));
    }

    List<ContainerInfo> containers() {
        List<ContainerInfo> all = new ArrayList<>();
        ListContainersReply page;
        do {
            long last = all.isEmpty() ? 0 : all.get(all.size() - 1).getRow().getId();
            page = ask(stub -> stub.listContainers(ListContainersRequest.newBuilder()
                    .setStartAfter(last)
                    .setLimit(500)
                    .build()));
            all.addAll(page.getContainersList());
        } while (page.getTruncated());
        return all;
    }

    /** The containers that SCM does not call healthy. */
    List<ContainerFinding> findings() {
        return ask(stub -> stub.getContainerReport(
                        ContainerReportRequest.newBuilder().setSample(1000).build()))
                .getClassesList()
                .stream()
                .filter(found -> found.getHealth() != ContainerHealth.CONTAINER_HEALTHY)
                .flatMap(found -> found.getSampleList().stream())
                .toList();
    }

    /** The UUIDs of the leaders of pipelines. */
    List<String> leaders() {
        return pipelines().stream().map(Pipeline::getLeader).toList();
    }

    List<Pipeline> pipelines() {
        return ask(stub -> stub.listPipelines(ListPipelinesRequest.getDefaultInstance()))
                .getPipelinesList();
    }

    List<DatanodeInfo> datanodes() {
        return ask(stub -> stub.listDatanodes(ListDatanodesRequest.getDefaultInstance()))
                .getDatanodesList();
    }

    Optional<DatanodeInfo> describe(Daemon datanode) {
        return datanodes().stream()
                .filter(info -> info.getDatanode().getUuid().equals(datanode.uuid))
                .findAny();
    }

    boolean isContested(Ledger.BlockName segment) {
        return contested.contains(new Ledger.BlockName(segment.container(), Segments.blockOf(segment.local())));
    }
}
