package io.ozone.server.status;

import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.VirtualClock;
import io.ozone.common.version.ClusterVersion;
import io.ozone.wire.datanode.DatanodeState;
import io.ozone.wire.datanode.DatanodeStateRequest;
import io.ozone.wire.datanode.DatanodeStatesGrpc;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.om.BackupStatusRequest;
import io.ozone.wire.om.OmBackupsGrpc;
import io.ozone.wire.raft.GroupPeer;
import io.ozone.wire.raft.GroupRequest;
import io.ozone.wire.raft.GroupStatus;
import io.ozone.wire.raft.RaftAdminGrpc;
import io.ozone.wire.recon.NamespaceProblems;
import io.ozone.wire.recon.NamespaceProblemsRequest;
import io.ozone.wire.recon.ReconGrpc;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.ListDatanodesReply;
import io.ozone.wire.scm.ListDatanodesRequest;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.OverviewRequest;
import io.ozone.wire.scm.Redundancy;
import io.ozone.wire.scm.RedundancyRequest;
import io.ozone.wire.scm.ScmAdminGrpc;
import io.ozone.wire.scm.ScmOverview;
import io.ozone.wire.scm.VolumeReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Three healthy peers, host1 to host3, whose daemons answer on the caller's thread. An address only names a server in
 * this process, so no socket is opened, and tests must hold the lock {@link #ADDRESSES}.
 */
final class FakeCluster implements AfterEachCallback {
    static final String ADDRESSES = "the addresses of the fake cluster";

    final VirtualClock clock = new VirtualClock();
    final Group oms = new Group("om", 9862);
    final Group scms = new Group("scm", 9860);
    final ScmOverview.Builder overview = ScmOverview.newBuilder();
    final BackupStatus.Builder backups = BackupStatus.newBuilder();
    Function<RedundancyRequest, Redundancy> redundancy =
            request -> Redundancy.newBuilder().setSpare(1).setLimit("the data").build();

    private final Channels channels = new Channels();
    private final Map<String, Server> servers = new HashMap<>();
    private final Map<String, String> settings = new HashMap<>();
    private final Map<String, DatanodeState.Builder> states = new HashMap<>();
    private final Map<String, ErrorCode> failures = new HashMap<>();
    private final List<String> questions = new ArrayList<>();
    private Deployment deployment = Deployment.NODES;

    /** A Raft group, whose members are named after their hosts. */
    final class Group {
        final Set<String> voters = new TreeSet<>();
        final Map<String, Long> applied = new HashMap<>();
        Supplier<String> leader = () -> "host1";

        private final Set<String> listed = new TreeSet<>();
        private final String kind;
        private final int port;

        private Group(String kind, int port) {
            this.kind = kind;
            this.port = port;
        }

        void add(String host) {
            listed.add(host);
            voters.add(host);
            String address = host + ":" + port;
            serve(address, new Member(this, host), kind.equals("om") ? new Om(address) : new Scm(address));
        }

        private void configure(String service) {
            settings.put("ozone." + kind + ".service.ids", service);
            settings.put("ozone." + kind + ".nodes." + service, String.join(",", listed));
            listed.forEach(host -> settings.put("ozone." + kind + ".address." + service + "." + host, host));
        }
    }

    FakeCluster() {
        overview.getRepairBuilder().setRunning(true);
        List.of("host1", "host2", "host3").forEach(this::addPeer);
    }

    void addPeer(String host) {
        oms.add(host);
        scms.add(host);
        addDatanode(host, 9859);
    }

    /** Its UUID is "uuid-HOST-PORT". */
    DatanodeInfo.Builder addDatanode(String host, int port) {
        String address = host + ":" + port;
        String uuid = "uuid-" + host + "-" + port;
        DatanodeInfo.Builder info = overview.addDatanodesBuilder()
                .setHealth(NodeHealth.HEALTHY)
                .setOperationalState(OperationalState.IN_SERVICE);
        info.getDatanodeBuilder().setUuid(uuid).setHost(host).setDataPort(port);
        info.getReportBuilder()
                .addVolumesBuilder()
                .setPath("/disk1/hdds/cluster")
                .setCapacity(1000)
                .setUsed(100)
                .setRemaining(900);
        DatanodeState.Builder state = DatanodeState.newBuilder().setUuid(uuid).setRelease("0.4.0");
        states.put(address, state);
        serve(address, new DatanodeStatesGrpc.DatanodeStatesImplBase() {
            @Override
            public void getDatanodeState(DatanodeStateRequest request, StreamObserver<DatanodeState> observer) {
                state.setInNode(deployment == Deployment.NODES);
                answer(address + "/state", observer, state.build());
            }
        });
        return info;
    }

    void addRecon(String host, Problem... problems) {
        String address = host + ":9891";
        NamespaceProblems.Builder reply = NamespaceProblems.newBuilder();
        List.of(problems).forEach(problem -> reply.addProblems(problem.toWire()));
        settings.put("ozone.recon.address", address);
        serve(address, new ReconGrpc.ReconImplBase() {
            @Override
            public void listNamespaceProblems(
                    NamespaceProblemsRequest request, StreamObserver<NamespaceProblems> observer) {
                answer(address + "/problems", observer, reply.build());
            }
        });
    }

    void runAsDaemons() {
        deployment = Deployment.DAEMONS;
    }

    /** What SCM knows of the host's first datanode. */
    DatanodeInfo.Builder datanode(String host) {
        return overview.getDatanodesBuilderList().stream()
                .filter(info -> info.getDatanode().getHost().equals(host))
                .findFirst()
                .orElseThrow();
    }

    VolumeReport.Builder disk(String host) {
        return datanode(host).getReportBuilder().getVolumesBuilder(0);
    }

    /** What the host's first datanode says itself. */
    DatanodeState.Builder state(String host) {
        return Objects.requireNonNull(states.get(host + ":9859"));
    }

    /** @param part of the questions, which read "HOST:PORT/TOPIC" */
    void fail(String part, ErrorCode code) {
        failures.put(part, code);
    }

    void stop(String... parts) {
        List.of(parts).forEach(part -> fail(part, ErrorCode.UNREACHABLE));
    }

    void recover() {
        failures.clear();
    }

    long asked(String part) {
        return questions.stream().filter(question -> question.contains(part)).count();
    }

    ClusterWatch watch() {
        String service = deployment == Deployment.NODES ? Deployment.SERVICE_OF_NODES : "own";
        oms.configure(service);
        scms.configure(service);
        return new ClusterWatch(Settings.of(settings), channels, clock);
    }

    ClusterStatus status() throws InterruptedException {
        return watch().status();
    }

    List<Problem> problems() throws InterruptedException {
        return status().problems();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        channels.close();
        servers.forEach((address, server) -> {
            Channels.localServerStopped(address);
            server.shutdownNow();
        });
    }

    private void serve(String address, BindableService... services) {
        InProcessServerBuilder builder = InProcessServerBuilder.forName(address).directExecutor();
        List.of(services).forEach(builder::addService);
        try {
            servers.put(address, builder.build().start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Channels.localServerStarted(address);
    }

    private <T> void answer(String question, StreamObserver<T> observer, T reply) {
        questions.add(question);
        failures.entrySet().stream()
                .filter(failure -> question.contains(failure.getKey()))
                .findAny()
                .ifPresentOrElse(
                        failure -> Rpc.fail(observer, failure.getValue().failure("%s failed", question)),
                        () -> Rpc.reply(observer, reply));
    }

    private static GroupPeer peer(String host) {
        return GroupPeer.newBuilder().setId(host).setRaftAddress(host + ":9872").build();
    }

    private final class Member extends RaftAdminGrpc.RaftAdminImplBase {
        private final Group group;
        private final String host;

        Member(Group group, String host) {
            this.group = group;
            this.host = host;
        }

        @Override
        public void getGroup(GroupRequest request, StreamObserver<GroupStatus> observer) {
            // The watch's patience thus ends after a number of questions, however fast the machine is.
            clock.advance(Duration.ofSeconds(1));
            GroupStatus.Builder status = GroupStatus.newBuilder()
                    .setSelf(peer(host))
                    .setLeaderId(group.leader.get())
                    .setAppliedIndex(group.applied.getOrDefault(host, 100L))
                    .setHasLog(true)
                    .setVersions(ClusterVersion.report(ClusterVersion.LATEST));
            group.voters.forEach(voter -> status.addPeers(peer(voter)));
            answer(host + ":" + group.port + "/group", observer, status.build());
        }
    }

    private final class Om extends OmBackupsGrpc.OmBackupsImplBase {
        private final String address;

        Om(String address) {
            this.address = address;
        }

        @Override
        public void getBackupStatus(BackupStatusRequest request, StreamObserver<BackupStatus> observer) {
            answer(address + "/backups", observer, backups.build());
        }
    }

    private final class Scm extends ScmAdminGrpc.ScmAdminImplBase {
        private final String address;

        Scm(String address) {
            this.address = address;
        }

        @Override
        public void getOverview(OverviewRequest request, StreamObserver<ScmOverview> observer) {
            answer(address + "/overview", observer, overview.build());
        }

        @Override
        public void getRedundancy(RedundancyRequest request, StreamObserver<Redundancy> observer) {
            answer(address + "/redundancy", observer, redundancy.apply(request));
        }

        @Override
        public void listDatanodes(ListDatanodesRequest request, StreamObserver<ListDatanodesReply> observer) {
            if (!request.getFromAnyScm()) {
                Rpc.fail(observer, ErrorCode.NOT_LEADER.failure("%s does not lead", address));
                return;
            }
            ListDatanodesReply.Builder reply =
                    ListDatanodesReply.newBuilder().addAllDatanodes(overview.getDatanodesList());
            answer(address + "/datanodes", observer, reply.build());
        }
    }
}
