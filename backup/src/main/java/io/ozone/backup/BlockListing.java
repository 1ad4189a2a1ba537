package io.ozone.backup;

import io.grpc.StatusRuntimeException;
import io.ozone.common.block.Segments;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.backup.CheckProgress;
import io.ozone.wire.datanode.ListBlocksReply;
import io.ozone.wire.datanode.ListBlocksRequest;
import io.ozone.wire.datanode.ListedBlock;
import io.ozone.wire.scm.ContainerInfo;
import io.ozone.wire.scm.ContainerReportRequest;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.ListContainersReply;
import io.ozone.wire.scm.ListContainersRequest;
import io.ozone.wire.scm.ListDatanodesRequest;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.ReplicaInfo;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Records the blocks that datanodes have in containers that take no more writes. */
final class BlockListing {
    private final ClusterCalls cluster;
    private final CheckFiles files;
    private final Steps steps;
    private final Set<String> silent = new HashSet<>();

    /** The reply of one replica, as far as it came. */
    private static final class ReplicaListing {
        final ReplicaInfo replica;
        final LongStream.Builder segments = LongStream.builder();
        final LongStream.Builder contested = LongStream.builder();
        boolean answered;

        @Nullable
        OzoneException failure;

        ReplicaListing(ReplicaInfo replica) {
            this.replica = replica;
        }
    }

    private interface ContainerAction {
        void on(ContainerInfo container) throws IOException;
    }

    BlockListing(ClusterCalls cluster, CheckFiles files, Steps steps) {
        this.cluster = cluster;
        this.files = files;
        this.steps = steps;
    }

    /** Continues after the last committed container. */
    void complete() throws IOException {
        CheckProgress.Builder progress = files.progress();
        if (progress.getListingComplete()) {
            return;
        }
        progress.setUnhealthyDatanodes(Math.max(progress.getUnhealthyDatanodes(), countUnhealthyDatanodes()));
        StepProgress shown = new StepProgress(
                steps,
                "Listing blocks",
                cluster.scm(stub -> stub.getContainerReport(ContainerReportRequest.getDefaultInstance()))
                        .getContainers());
        forEachContainer(container -> {
            if (container.getRow().getId() > progress.getListedContainer()) {
                list(container);
                progress.setListedContainer(container.getRow().getId());
                if (files.isFull()) {
                    files.commit();
                }
            }
            shown.add(1);
        });
        progress.setListingComplete(true);
        files.commit();
    }

    /** Called after OM's checkpoint was taken, which may refer to containers that were created meanwhile. */
    void noteLaterContainers() throws IOException {
        forEachContainer(container -> files.add(container.getRow().getId(), Fact.KNOWN_LATER));
    }

    /** Whether SCM still calls each datanode healthy whose blocks that check has counted. */
    boolean hasAllDatanodesOf(CheckProgress earlier) {
        return datanodes().stream()
                .filter(datanode -> datanode.getHealth() == NodeHealth.HEALTHY)
                .map(datanode -> datanode.getDatanode().getUuid())
                .collect(Collectors.toSet())
                .containsAll(earlier.getCountedDatanodesMap().keySet());
    }

    private long countUnhealthyDatanodes() {
        return datanodes().stream()
                .filter(datanode -> datanode.getHealth() != NodeHealth.HEALTHY)
                .count();
    }

    /** Includes the datanodes that have not registered since SCM started. */
    private List<DatanodeInfo> datanodes() {
        return cluster.scm(stub -> stub.listDatanodes(ListDatanodesRequest.getDefaultInstance()))
                .getDatanodesList();
    }

    private void forEachContainer(ContainerAction action) throws IOException {
        ListContainersRequest.Builder request = ListContainersRequest.newBuilder();
        ListContainersReply page;
        do {
            page = cluster.scm(stub -> stub.listContainers(request.build()));
            for (ContainerInfo container : page.getContainersList()) {
                action.on(container);
                request.setStartAfter(container.getRow().getId());
            }
        } while (page.getTruncated());
    }

    private void list(ContainerInfo container) {
        ContainerRow row = container.getRow();
        files.add(row.getId(), Fact.LISTED);
        if (row.getState() == ContainerState.CONTAINER_OPEN
                || (row.getState() == ContainerState.CONTAINER_CLOSING && container.getReplicasCount() > 0)) {
            files.add(row.getId(), Fact.OPEN);
            return;
        }
        if (row.getState() == ContainerState.CONTAINER_CLOSED) {
            files.add(row.getId(), Fact.CLOSED);
        }
        List<ReplicaListing> replicas = container.getReplicasList().stream()
                .filter(replica -> !silent.contains(replica.getDatanode().getUuid()))
                .map(ReplicaListing::new)
                .toList();
        Parallel.forEach(replicas, this::ask);
        for (ReplicaListing listing : replicas) {
            listing.contested.build().forEach(id -> files.add(row.getId(), Fact.CONTESTED, id));
            if (listing.failure != null) {
                noteFailure(row, listing.replica, listing.failure);
            }
            if (listing.answered) {
                files.progress()
                        .putCountedDatanodes(listing.replica.getDatanode().getUuid(), true);
            }
        }
        record(row, replicas);
    }

    private void record(ContainerRow row, List<ReplicaListing> replicas) {
        List<SortedIds> indexes = replicas.stream()
                .collect(Collectors.groupingBy(
                        listing -> listing.replica.getReport().getReplicaIndex()))
                .values()
                .stream()
                .map(same -> new SortedIds(same.stream().flatMapToLong(listing -> listing.segments.build())))
                .toList();
        int needed = Schemes.isStriped(row.getReplication())
                ? row.getReplication().getCode().getData()
                : 1;
        SortedIds segments = new SortedIds(indexes.stream().flatMapToLong(SortedIds::stream));
        // Only whole blocks are orphans. Their deletion takes all segments, also when the first one is missing.
        LongStream blocks = segments.stream().filter(Segments::isLater).map(Segments::blockOf);
        new SortedIds(LongStream.concat(segments.stream(), blocks)).stream().forEach(id -> {
            files.add(row.getId(), Fact.STORED, id);
            if (indexes.stream().filter(index -> index.contains(id)).count() < needed) {
                files.add(row.getId(), Fact.INCOMPLETE, id);
            }
        });
    }

    private void ask(ReplicaListing listing) {
        ListBlocksRequest.Builder request = ListBlocksRequest.newBuilder()
                .setContainerId(listing.replica.getReport().getContainerId())
                .setReplicaIndex(listing.replica.getReport().getReplicaIndex())
                .setAll(true);
        try {
            ListBlocksReply page;
            do {
                page = cluster.listBlocks(listing.replica.getDatanode(), request.build());
                listing.answered = true;
                for (ListedBlock block : page.getBlocksList()) {
                    if (!block.getDeleted() && !block.getLost()) {
                        listing.segments.add(block.getLocalId());
                        if (block.getContested()) {
                            listing.contested.add(Segments.blockOf(block.getLocalId()));
                        }
                    }
                    request.setFromLocalId(block.getLocalId() + 1);
                }
            } while (page.getTruncated());
        } catch (StatusRuntimeException e) {
            listing.failure = Rpc.fromStatus(e);
        }
    }

    private void noteFailure(ContainerRow row, ReplicaInfo replica, OzoneException failure) {
        Datanode datanode = replica.getDatanode();
        if (failure.code() == ErrorCode.PERMISSION_DENIED) {
            throw failure;
        }
        if (failure.code() == ErrorCode.INVALID_STATE) {
            files.add(row.getId(), Fact.OPEN); // the replica is still open
            return;
        }
        if (failure.code() == ErrorCode.UNREACHABLE || failure.code() == ErrorCode.TIMEOUT) {
            silent.add(datanode.getUuid());
        }
        files.progress().setUnlistedReplicas(files.progress().getUnlistedReplicas() + 1);
        steps.warn("Datanode %s does not list container %d, so its blocks count as absent: %s"
                .formatted(datanode.getHost(), replica.getReport().getContainerId(), failure.getMessage()));
    }
}
