package io.ozone.cli.admin;

import io.grpc.StatusRuntimeException;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.Units;
import io.ozone.wire.Datanode;
import io.ozone.wire.datanode.DatanodeDisksGrpc;
import io.ozone.wire.datanode.DatanodeDisksGrpc.DatanodeDisksBlockingStub;
import io.ozone.wire.datanode.DiskRequest;
import io.ozone.wire.datanode.DiskState;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.NodeHealth;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The calls to one datanode about one of its directories. */
@NullMarked
record DiskCalls(Channels channels, Datanode datanode, String directory) {
    /** A datanode gives a disk a minute to open. */
    private static final Duration DEADLINE = Duration.ofSeconds(90);

    /**
     * @param name a host name, host:port or UUID
     * @return empty while the datanode does not report to SCM
     */
    static Optional<Datanode> choose(List<DatanodeInfo> all, String name) {
        List<DatanodeInfo> named = all.stream()
                .filter(info -> Stream.of(
                                info.getDatanode().getHost(),
                                info.getDatanode().getUuid(),
                                Wire.host(info.getDatanode()))
                        .anyMatch(name::equalsIgnoreCase))
                .toList();
        if (named.isEmpty()) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "No datanode is called '%s'. Add the HOST that 'ozone admin datanode list' shows", name);
        }
        // A machine that has joined anew leaves its former datanode in the list.
        List<DatanodeInfo> running = named.stream()
                .filter(info -> info.getHealth() == NodeHealth.HEALTHY)
                .toList();
        if (running.size() > 1) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s has several datanodes. Add one of these as HOST: %s",
                    name,
                    running.stream().map(info -> Wire.host(info.getDatanode())).toList());
        }
        return running.stream().findAny().map(DatanodeInfo::getDatanode);
    }

    DiskState describe() {
        return call(stub -> stub.describeDisk(request().build()));
    }

    DiskState add(boolean dryRun) {
        return call(stub -> stub.addDisk(request().setDryRun(dryRun).build()));
    }

    DiskState drain(boolean dryRun) {
        return call(stub -> stub.drainDisk(request().setDryRun(dryRun).build()));
    }

    DiskState finishDrain(Set<Long> acceptLoss) {
        return call(
                stub -> stub.finishDrain(request().addAllAcceptLoss(acceptLoss).build()));
    }

    /** @param checked the datanode refuses when it has other disks than these */
    DiskState releaseLost(DiskState checked, Set<Long> acceptLoss) {
        return call(stub -> stub.releaseLostDisk(request()
                .addAllLostIds(checked.getLostIdsList())
                .setWorkingId(checked.getWorkingId())
                .addAllAcceptLoss(acceptLoss)
                .build()));
    }

    private DiskRequest.Builder request() {
        return DiskRequest.newBuilder().setDatanodeUuid(datanode.getUuid()).setDirectory(directory);
    }

    private DiskState call(Function<DatanodeDisksBlockingStub, DiskState> call) {
        String address = Units.format(datanode.getHost(), datanode.getReplicationPort());
        try {
            return call.apply(
                    DatanodeDisksGrpc.newBlockingStub(channels.to(address)).withDeadlineAfter(DEADLINE));
        } catch (StatusRuntimeException e) {
            throw explain(Rpc.fromStatus(e, "The datanode at " + address));
        }
    }

    private OzoneException explain(OzoneException failure) {
        return switch (failure.code()) {
            case NOT_IMPLEMENTED ->
                ErrorCode.NOT_IMPLEMENTED.failure(
                        "The datanode of %s runs an earlier release, which can't change its disks; upgrade it first",
                        datanode.getHost());
            case PERMISSION_DENIED ->
                ErrorCode.PERMISSION_DENIED.failure(
                        "%s. Run the command as an administrator, such as on a peer, with %s after the directory",
                        failure.getMessage(), datanode.getHost());
            default -> failure;
        };
    }

    @Override
    public String toString() {
        return directory + " on " + datanode.getHost();
    }
}
