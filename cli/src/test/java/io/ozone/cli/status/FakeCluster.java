package io.ozone.cli.status;

import com.google.common.net.InetAddresses;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.wire.Datanode;
import io.ozone.wire.datanode.DatanodeState;
import io.ozone.wire.datanode.DatanodeStateRequest;
import io.ozone.wire.datanode.DatanodeStatesGrpc;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.om.BackupStatusRequest;
import io.ozone.wire.om.OmBackupsGrpc;
import io.ozone.wire.raft.GroupRequest;
import io.ozone.wire.raft.GroupStatus;
import io.ozone.wire.raft.RaftAdminGrpc;
import io.ozone.wire.raft.RemovePeerRequest;
import io.ozone.wire.raft.TransferLeadershipRequest;
import io.ozone.wire.scm.ContainerFinding;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerHealthCount;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.Departure;
import io.ozone.wire.scm.DepartureReply;
import io.ozone.wire.scm.DepartureRequest;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.NodeReport;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.OverviewRequest;
import io.ozone.wire.scm.Redundancy;
import io.ozone.wire.scm.RedundancyRequest;
import io.ozone.wire.scm.ReplicationManagerReply;
import io.ozone.wire.scm.ScmAdminGrpc;
import io.ozone.wire.scm.ScmOverview;
import io.ozone.wire.scm.SetOperationalStateReply;
import io.ozone.wire.scm.SetOperationalStateRequest;
import io.ozone.wire.scm.StopPermit;
import io.ozone.wire.scm.StopRequest;
import io.ozone.wire.scm.VolumeReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Daemons that are real gRPC servers with a state that the test sets. Commands tell nodes apart by their hosts, so each
 * has a loopback address of its own. The first peer leads both groups.
 */
final class FakeCluster implements AutoCloseable {
    private final List<Server> servers = new ArrayList<>();
    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final FakeGroup oms = new FakeGroup("OM");
    private final FakeGroup scms = new FakeGroup("SCM");
    private final List<String> requests = new ArrayList<>();
    private final State state = new State();

    /** What the leaders tell about the whole cluster. */
    static final class State {
        final ScmOverview.Builder overview = ScmOverview.newBuilder()
                .setRepair(ReplicationManagerReply.newBuilder().setRunning(true));
        final Redundancy.Builder redundancy =
                Redundancy.newBuilder().setSpare(1).setLimit("the pipelines").setNeededDatanodes(3);
        /** The answers to the next questions about departures. After them, the datanodes are decommissioned. */
        final Queue<Departure> departures = new ArrayDeque<>();

        boolean runsNodes = true;
        Consumer<State> afterPermit = any -> {};

        void addContainer(ContainerHealth health) {
            overview.getContainersBuilder()
                    .addClasses(ContainerHealthCount.newBuilder()
                            .setHealth(health)
                            .setCount(1)
                            .addSample(ContainerFinding.newBuilder().setContainerId(7)));
        }
    }

    static final class Node {
        final String host;
        final DatanodeInfo.Builder datanode = DatanodeInfo.newBuilder();
        /** The answers of its SCM to the next requests for a permit. After them, it gives the permit. */
        final Queue<String> refusals = new ArrayDeque<>();

        /** The ids of the permits that its SCM holds. */
        final List<String> permits = new ArrayList<>();

        Optional<ErrorCode> permitFailure = Optional.empty();
        /** A node that is down keeps its ports, so that no server of another test can take them. */
        Optional<ErrorCode> failure = Optional.empty();

        String obstacle = "";

        Node(String host) {
            this.host = host;
        }
    }

    /** The nodes are 127.0.0.1, 127.0.0.2 and so on, and the peers come first. */
    synchronized void start(int peers, int others) {
        for (int number = 1; number <= peers + others; number++) {
            Node node = new Node("127.0.0." + number);
            nodes.put(node.host, node);
            node.datanode
                    .setDatanode(Datanode.newBuilder()
                            .setUuid("dn" + number)
                            .setHost(node.host)
                            .setDataPort(serve(node, new DatanodeService(node))))
                    .setHealth(NodeHealth.HEALTHY)
                    .setOperationalState(OperationalState.IN_SERVICE)
                    .setReport(NodeReport.newBuilder()
                            .addVolumes(VolumeReport.newBuilder()
                                    .setCapacity(4L << 30)
                                    .setUsed(1L << 30)
                                    .setRemaining(3L << 30)));
            if (number <= peers) {
                oms.add(node.host, serve(node, new RaftService(oms, node), new BackupService(node)));
                scms.add(node.host, serve(node, new RaftService(scms, node), new ScmService(node)));
            }
        }
    }

    synchronized void set(Consumer<State> change) {
        change.accept(state);
    }

    synchronized void set(String host, Consumer<Node> change) {
        change.accept(nodes.get(host));
    }

    void stop(String host) {
        set(host, node -> node.failure = Optional.of(ErrorCode.UNREACHABLE));
    }

    synchronized void lead(String host) {
        oms.leader = host;
        scms.leader = host;
    }

    /** The daemons of the host still answer. */
    synchronized void takeVotesOf(String host) {
        oms.voters.remove(host);
        scms.voters.remove(host);
    }

    /** The requests that did more than look, in their order. */
    synchronized List<String> requests() {
        return List.copyOf(requests);
    }

    synchronized Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>();
        settings.put("ozone.om.service.ids", "ozone");
        settings.put("ozone.scm.service.ids", "ozone");
        List<String> ids = oms.ports.keySet().stream().map(FakeGroup::id).toList();
        settings.put("ozone.om.nodes.ozone", String.join(",", ids));
        settings.put("ozone.scm.nodes.ozone", String.join(",", ids));
        for (String host : oms.ports.keySet()) {
            settings.put("ozone.om.address.ozone." + FakeGroup.id(host), oms.address(host));
            settings.put("ozone.scm.address.ozone." + FakeGroup.id(host), host);
            settings.put("ozone.scm.client.address.ozone." + FakeGroup.id(host), scms.address(host));
        }
        return settings;
    }

    /** The words of the command, with the settings of this cluster. */
    String[] command(String line) {
        List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
        settings().forEach((name, value) -> words.addAll(List.of("-D", name + "=" + value)));
        return words.toArray(String[]::new);
    }

    @Override
    public void close() {
        servers.forEach(Server::shutdownNow);
    }

    private int serve(Node node, BindableService... services) {
        NettyServerBuilder builder =
                NettyServerBuilder.forAddress(new InetSocketAddress(InetAddresses.forString(node.host), 0));
        List.of(services).forEach(builder::addService);
        try {
            Server server = builder.build().start();
            servers.add(server);
            return server.getPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized <T> void answer(Node node, StreamObserver<T> observer, Supplier<T> reply) {
        try {
            if (node.failure.isPresent()) {
                throw node.failure.get().failure("%s does not serve", node.host);
            }
            Rpc.reply(observer, reply.get());
        } catch (OzoneException e) {
            Rpc.fail(observer, e);
        }
    }

    private final class RaftService extends RaftAdminGrpc.RaftAdminImplBase {
        private final FakeGroup group;
        private final Node node;

        RaftService(FakeGroup group, Node node) {
            this.group = group;
            this.node = node;
        }

        @Override
        public void getGroup(GroupRequest request, StreamObserver<GroupStatus> observer) {
            answer(node, observer, () -> group.status(node.host));
        }

        @Override
        public void removePeer(RemovePeerRequest request, StreamObserver<GroupStatus> observer) {
            answer(node, observer, () -> {
                group.requireLeader(node.host);
                requests.add(group.name + " removes " + request.getPeerId());
                group.voters.removeIf(host -> FakeGroup.id(host).equals(request.getPeerId()));
                return group.status(node.host);
            });
        }

        @Override
        public void transferLeadership(TransferLeadershipRequest request, StreamObserver<GroupStatus> observer) {
            answer(node, observer, () -> {
                group.requireLeader(node.host);
                requests.add(group.name + " changes its leader");
                group.leader = group.voters.get((group.voters.indexOf(node.host) + 1) % group.voters.size());
                return group.status(node.host);
            });
        }
    }

    private final class BackupService extends OmBackupsGrpc.OmBackupsImplBase {
        private final Node node;

        BackupService(Node node) {
            this.node = node;
        }

        @Override
        public void getBackupStatus(BackupStatusRequest request, StreamObserver<BackupStatus> observer) {
            answer(node, observer, BackupStatus::getDefaultInstance);
        }
    }

    private final class DatanodeService extends DatanodeStatesGrpc.DatanodeStatesImplBase {
        private final Node node;

        DatanodeService(Node node) {
            this.node = node;
        }

        @Override
        public void getDatanodeState(DatanodeStateRequest request, StreamObserver<DatanodeState> observer) {
            answer(
                    node,
                    observer,
                    () -> DatanodeState.newBuilder()
                            .setUuid(node.datanode.getDatanode().getUuid())
                            .setRelease("0.4.0")
                            .setInNode(state.runsNodes)
                            .setObstacle(node.obstacle)
                            .build());
        }
    }

    private final class ScmService extends ScmAdminGrpc.ScmAdminImplBase {
        private final Node node;

        ScmService(Node node) {
            this.node = node;
        }

        @Override
        public void getOverview(OverviewRequest request, StreamObserver<ScmOverview> observer) {
            answer(node, observer, () -> {
                ScmOverview.Builder overview = state.overview.clone();
                nodes.values().forEach(one -> overview.addDatanodes(one.datanode));
                return overview.build();
            });
        }

        @Override
        public void getRedundancy(RedundancyRequest request, StreamObserver<Redundancy> observer) {
            answer(node, observer, state.redundancy::build);
        }

        @Override
        public void permitStop(StopRequest request, StreamObserver<StopPermit> observer) {
            answer(node, observer, () -> {
                if (node.permitFailure.isPresent()) {
                    throw node.permitFailure.get().failure("%s gives no permit", FakeGroup.id(node.host));
                }
                String verb = request.getRelease() ? "release" : request.getDryRun() ? "ask" : "take";
                requests.add("%s: %s %s %s"
                        .formatted(FakeGroup.id(node.host), verb, request.getHost(), request.getDatanodesList()));
                state.afterPermit.accept(state);
                boolean refuses = !request.getRelease() && !node.refusals.isEmpty();
                if (request.getRelease()) {
                    node.permits.remove(request.getId());
                } else if (!refuses && !request.getDryRun()) {
                    node.permits.add(request.getId());
                }
                return StopPermit.newBuilder()
                        .setRefusal(refuses ? node.refusals.remove() : "")
                        .build();
            });
        }

        @Override
        public void setOperationalState(
                SetOperationalStateRequest request, StreamObserver<SetOperationalStateReply> observer) {
            answer(node, observer, () -> {
                scms.requireLeader(node.host);
                requests.add(
                        request.getState() + " " + request.getDatanodesList() + (request.getForce() ? " forced" : ""));
                datanodes(request.getDatanodesList()).forEach(one -> one.setOperationalState(request.getState()));
                return SetOperationalStateReply.getDefaultInstance();
            });
        }

        @Override
        public void getDepartures(DepartureRequest request, StreamObserver<DepartureReply> observer) {
            answer(node, observer, () -> {
                scms.requireLeader(node.host);
                DepartureReply.Builder reply = DepartureReply.newBuilder();
                if (!state.departures.isEmpty()) {
                    return reply.addDepartures(state.departures.remove()).build();
                }
                requests.add("copied " + request.getDatanodesList());
                for (DatanodeInfo.Builder one : datanodes(request.getDatanodesList())) {
                    one.setOperationalState(OperationalState.DECOMMISSIONED);
                    reply.addDepartures(Departure.newBuilder().setDatanode(one));
                }
                return reply.build();
            });
        }

        private List<DatanodeInfo.Builder> datanodes(List<String> uuids) {
            return nodes.values().stream()
                    .map(one -> one.datanode)
                    .filter(one -> uuids.contains(one.getDatanode().getUuid()))
                    .toList();
        }
    }
}
