package io.ozone.cli.admin;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.ozone.cli.Shell;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.wire.datanode.DatanodeDisksGrpc;
import io.ozone.wire.datanode.DiskRequest;
import io.ozone.wire.datanode.DiskState;
import io.ozone.wire.scm.ContainerFinding;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.InspectContainersReply;
import io.ozone.wire.scm.InspectContainersRequest;
import io.ozone.wire.scm.ListDatanodesReply;
import io.ozone.wire.scm.ListDatanodesRequest;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OverviewRequest;
import io.ozone.wire.scm.ScmAdminGrpc;
import io.ozone.wire.scm.ScmOverview;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Supplier;

/** An SCM and a datanode with one directory. They change at certain calls, and never with time. */
final class FakeDiskCluster implements AutoCloseable {
    static final String HOST = "127.0.0.1";
    static final String DISK = "/disk2 on " + HOST;
    static final long HEARTBEAT_MILLIS = 1_000;

    enum Call {
        LIST,
        OVERVIEW,
        INSPECT,
        DESCRIBE,
        ADD,
        DRAIN,
        FINISH,
        RELEASE,
        CHECK
    }

    private record Step(Call call, Runnable change) {}

    final DiskState.Builder disk =
            DiskState.newBuilder().setWorkingId("old").addDirectories("/disk1").addDirectories("/disk2");
    final ScmOverview.Builder overview = ScmOverview.newBuilder();
    /** What the commands have changed, in order. */
    final List<String> changes = new ArrayList<>();

    private final Map<Long, ContainerFinding> findings = new HashMap<>();
    private final Map<Long, Long> createdMillis = new HashMap<>();
    private final Queue<Step> steps = new ArrayDeque<>();
    private final Shell shell = new Shell();
    private final Server server;

    FakeDiskCluster() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(HOST, 0))
                .addService(new Scm())
                .addService(new Disks())
                .build()
                .start();
        overview.getContainersBuilder().setCheckedMillis(1);
        overview.addDatanodesBuilder()
                .setHealth(NodeHealth.HEALTHY)
                .setLastHeartbeatMillis(HEARTBEAT_MILLIS)
                .getDatanodeBuilder()
                .setUuid("own")
                .setHost(HOST)
                .setDataPort(server.getPort())
                .setReplicationPort(server.getPort());
    }

    /** Runs {@code ozone admin disk}, and returns the exit code. */
    int run(String line) {
        String options = " --scm %s:%d -D ozone.security.enabled=false -D hdds.datanode.hostname=%s"
                .formatted(HOST, server.getPort(), HOST);
        return shell.run(("admin disk " + line + options).split(" ", -1));
    }

    String out() {
        return shell.out();
    }

    String err() {
        return shell.err();
    }

    DatanodeInfo.Builder datanode() {
        return overview.getDatanodesBuilder(0);
    }

    /** The change follows the reply to the next such call after all earlier steps. What it throws is the reply. */
    synchronized void after(Call call, Runnable change) {
        steps.add(new Step(call, change));
    }

    void loseDisk() {
        disk.clearWorkingId().clearDraining().clearFailing().addLostIds("old").addFailedPaths("/disk2");
        datanode().getReportBuilder().addVolumesBuilder().setPath("/disk2").setFailed(true);
    }

    void addContainer(long id, ContainerHealth health, long created) {
        ContainerFinding finding = ContainerFinding.newBuilder()
                .setContainerId(id)
                .setHealth(health)
                .build();
        findings.put(id, finding);
        createdMillis.put(id, created);
        overview.getContainersBuilder()
                .addClassesBuilder()
                .setHealth(health)
                .setCount(1)
                .addSample(finding);
    }

    @Override
    public void close() {
        server.shutdownNow();
    }

    private synchronized <T> void answer(Call call, StreamObserver<T> observer, Supplier<T> work) {
        try {
            T reply = work.get();
            if (!steps.isEmpty() && steps.element().call() == call) {
                steps.remove().change().run();
            }
            Rpc.reply(observer, reply);
        } catch (OzoneException e) {
            Rpc.fail(observer, e);
        }
    }

    private final class Scm extends ScmAdminGrpc.ScmAdminImplBase {
        @Override
        public void listDatanodes(ListDatanodesRequest request, StreamObserver<ListDatanodesReply> observer) {
            answer(
                    Call.LIST,
                    observer,
                    () -> ListDatanodesReply.newBuilder()
                            .addAllDatanodes(overview.build().getDatanodesList())
                            .build());
        }

        @Override
        public void getOverview(OverviewRequest request, StreamObserver<ScmOverview> observer) {
            answer(Call.OVERVIEW, observer, overview::build);
        }

        @Override
        public void inspectContainers(
                InspectContainersRequest request, StreamObserver<InspectContainersReply> observer) {
            answer(Call.INSPECT, observer, () -> {
                InspectContainersReply.Builder reply = InspectContainersReply.newBuilder();
                for (long id : request.getIdsList()) {
                    reply.addFindings(findings.get(id));
                    reply.addContainersBuilder().getRowBuilder().setId(id).setCreatedMillis(createdMillis.get(id));
                }
                return reply.build();
            });
        }
    }

    private final class Disks extends DatanodeDisksGrpc.DatanodeDisksImplBase {
        @Override
        public void describeDisk(DiskRequest request, StreamObserver<DiskState> observer) {
            answer(Call.DESCRIBE, observer, disk::build);
        }

        @Override
        public void addDisk(DiskRequest request, StreamObserver<DiskState> observer) {
            change(Call.ADD, request, observer, () -> {
                changes.add("add " + request.getDirectory());
                disk.setWorkingId("new").clearDraining().clearRetired();
            });
        }

        @Override
        public void drainDisk(DiskRequest request, StreamObserver<DiskState> observer) {
            change(Call.DRAIN, request, observer, () -> {
                changes.add("drain");
                disk.setDraining(true);
            });
        }

        @Override
        public void finishDrain(DiskRequest request, StreamObserver<DiskState> observer) {
            change(Call.FINISH, request, observer, () -> {
                if (disk.getDraining()
                        && disk.getMovableReplicas() == 0
                        && request.getAcceptLossList().containsAll(disk.getStuckReplicasList())
                        && request.getAcceptLossList().containsAll(disk.getUnusedReplicasList())) {
                    changes.add("retire");
                    disk.clearWorkingId().clearDraining().setRetired(true);
                }
            });
        }

        @Override
        public void releaseLostDisk(DiskRequest request, StreamObserver<DiskState> observer) {
            change(Call.RELEASE, request, observer, () -> {
                changes.add("release %s beside '%s', losing %s"
                        .formatted(request.getLostIdsList(), request.getWorkingId(), request.getAcceptLossList()));
                disk.clearLostIds().clearFailedPaths();
                after(Call.OVERVIEW, () -> datanode().clearReport());
            });
        }

        private void change(Call call, DiskRequest request, StreamObserver<DiskState> observer, Runnable change) {
            answer(request.getDryRun() ? Call.CHECK : call, observer, () -> {
                if (!request.getDryRun()) {
                    change.run();
                }
                return disk.build();
            });
        }
    }
}
