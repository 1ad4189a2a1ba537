package io.ozone.harness.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusRuntimeException;
import io.ozone.common.rpc.Channels;
import io.ozone.wire.Pipeline;
import io.ozone.wire.scm.BalancerRequest;
import io.ozone.wire.scm.BalancerStatus;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerHealthCount;
import io.ozone.wire.scm.ContainerInfo;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.ContainerReportReply;
import io.ozone.wire.scm.ContainerReportRequest;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.ListContainersReply;
import io.ozone.wire.scm.ListContainersRequest;
import io.ozone.wire.scm.ListDatanodesRequest;
import io.ozone.wire.scm.ListPipelinesRequest;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.ReplicaInfo;
import io.ozone.wire.scm.ReplicationManagerReply;
import io.ozone.wire.scm.ReplicationManagerRequest;
import io.ozone.wire.scm.ScmAdminGrpc;
import io.ozone.wire.scm.SetOperationalStateRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/** What SCM's leader says of containers and datanodes. */
public final class BlockSpace implements AutoCloseable {
    private static final Duration LONGEST_REPAIR = Duration.ofMinutes(4);
    private static final int PAGE = 500;

    private final Groups groups;
    private final Channels channels = new Channels();

    public BlockSpace(Groups groups) {
        this.groups = groups;
    }

    private ScmAdminGrpc.ScmAdminBlockingStub scm() {
        Daemon leader = groups.awaitLeader(Role.SCM);
        return ScmAdminGrpc.newBlockingStub(channels.to(leader.host().address() + ":9860"))
                .withDeadlineAfter(60, TimeUnit.SECONDS);
    }

    /** Repeats a query that fails: a new leader refuses calls until it is ready, and may be deposed during one. */
    private static <T> T ask(Callable<T> query) {
        return Awaitility.await("SCM's leader answers")
                .atMost(LONGEST_REPAIR)
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(StatusRuntimeException.class)
                .until(query, answer -> true);
    }

    /** Waits until every container is healthy and all datanodes but those that left are alive. */
    public void awaitHealthy() {
        Awaitility.await("every container is healthy")
                .atMost(LONGEST_REPAIR)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(StatusRuntimeException.class)
                .untilAsserted(() -> {
                    ContainerReportReply report = scm().getContainerReport(ContainerReportRequest.newBuilder()
                            .setSample(3)
                            .build());
                    assertThat(report.getCheckedMillis()).isPositive();
                    assertThat(report.getClassesList())
                            .filteredOn(found -> found.getHealth() != ContainerHealth.CONTAINER_HEALTHY)
                            .flatExtracting(ContainerHealthCount::getSampleList)
                            .isEmpty();
                });
    }

    public ReplicationManagerReply repairs() {
        return repairs(ReplicationManagerRequest.Action.STATUS);
    }

    public ReplicationManagerReply repairs(ReplicationManagerRequest.Action action) {
        return scm().controlReplicationManager(
                        ReplicationManagerRequest.newBuilder().setAction(action).build());
    }

    public BalancerStatus balancer() {
        return scm().controlBalancer(BalancerRequest.newBuilder()
                .setAction(ReplicationManagerRequest.Action.STATUS)
                .build());
    }

    public List<Pipeline> pipelines() {
        return ask(() -> scm().listPipelines(ListPipelinesRequest.getDefaultInstance()))
                .getPipelinesList();
    }

    public List<ContainerInfo> containers() {
        List<ContainerInfo> all = new ArrayList<>();
        long last = 0;
        ListContainersReply page;
        do {
            ListContainersRequest request = ListContainersRequest.newBuilder()
                    .setStartAfter(last)
                    .setLimit(PAGE)
                    .build();
            page = ask(() -> scm().listContainers(request));
            all.addAll(page.getContainersList());
            last = all.isEmpty() ? 0 : all.get(all.size() - 1).getRow().getId();
        } while (page.getTruncated());
        return all;
    }

    /** Bytes of blocks: of one copy of each container, or of one replica of each of its indexes with data. */
    public long usedBytes() {
        return containers().stream()
                .flatMap(container -> container.getReplicasList().stream()
                        .map(ReplicaInfo::getReport)
                        .filter(report -> report.getReplicaIndex()
                                <= container.getRow().getReplication().getCode().getData())
                        .collect(Collectors.toMap(
                                ContainerReport::getReplicaIndex, ContainerReport::getUsedBytes, Math::max))
                        .values()
                        .stream())
                .mapToLong(bytes -> bytes)
                .sum();
    }

    /** Waits until SCM has heard twice from each datanode, so that its verdicts are of what they have now. */
    public void awaitReports(List<Daemon> datanodes) {
        for (int i = 0; i < 2; i++) {
            long now = System.currentTimeMillis();
            Awaitility.await("datanodes report")
                    .atMost(LONGEST_REPAIR)
                    .pollInterval(Duration.ofMillis(200))
                    .ignoreExceptions()
                    .until(() -> datanodes.stream()
                            .allMatch(daemon -> datanode(daemon).getLastHeartbeatMillis() > now));
        }
    }

    public DatanodeInfo datanode(Daemon daemon) {
        return ask(() -> scm().listDatanodes(ListDatanodesRequest.getDefaultInstance())).getDatanodesList().stream()
                .filter(info ->
                        info.getDatanode().getHost().equals(daemon.host().address()))
                .max((a, b) -> Long.compare(a.getLastHeartbeatMillis(), b.getLastHeartbeatMillis()))
                .orElseThrow(() -> new AssertionError(daemon.host() + " is unknown"));
    }

    /** Asks for a state, and waits until the datanode has reached another one. */
    public void change(Daemon daemon, OperationalState wanted, OperationalState reached) {
        String uuid = datanode(daemon).getDatanode().getUuid();
        Awaitility.await(daemon.host() + " is " + reached)
                .atMost(LONGEST_REPAIR)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(() -> {
                    DatanodeInfo now = datanode(daemon);
                    if (now.getOperationalState() != reached && now.getOperationalState() != wanted) {
                        scm().setOperationalState(SetOperationalStateRequest.newBuilder()
                                .addDatanodes(uuid)
                                .setState(wanted)
                                .build());
                    }
                    return now.getOperationalState() == reached;
                });
    }

    @Override
    public void close() {
        channels.close();
    }
}
