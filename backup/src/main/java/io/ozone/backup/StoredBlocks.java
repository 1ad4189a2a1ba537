package io.ozone.backup;

import io.grpc.StatusRuntimeException;
import io.ozone.common.block.Segments;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.kv.Codec;
import io.ozone.kv.Cursor;
import io.ozone.kv.Schema;
import io.ozone.kv.Table;
import io.ozone.kv.rocks.Batch;
import io.ozone.kv.rocks.Store;
import io.ozone.kv.rocks.StoreOptions;
import io.ozone.wire.BlockId;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.datanode.ListBlocksReply;
import io.ozone.wire.datanode.ListBlocksRequest;
import io.ozone.wire.datanode.ListedBlock;
import io.ozone.wire.scm.ContainerInfo;
import io.ozone.wire.scm.ContainerReportRequest;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.ListContainersReply;
import io.ozone.wire.scm.ListContainersRequest;
import io.ozone.wire.scm.ReplicaInfo;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The blocks that datanodes have in containers that take no more writes. They are kept on disk, since they are many.
 */
final class StoredBlocks implements AutoCloseable {
    private static final Table<byte[], Long> BLOCKS = new Table<>("blocks", Codec.BYTES, Codec.LONG);
    private static final long READABLE = 1;
    /** In a closed container, and no row is known to refer to it. */
    private static final long ORPHANED = 2;

    private final ClusterCalls cluster;
    private final Steps steps;
    private final Store store;
    private final Set<Long> known = new HashSet<>();
    private final Set<Long> unchecked = new HashSet<>();
    private final Set<String> silent = new HashSet<>();

    StoredBlocks(ClusterCalls cluster, Path directory, Steps steps) {
        this.cluster = cluster;
        this.steps = steps;
        store = Store.open(directory, new Schema("blocks", List.of(BLOCKS)), StoreOptions.defaults());
    }

    void fetch() {
        long total = cluster.scm(stub -> stub.getContainerReport(ContainerReportRequest.getDefaultInstance()))
                .getContainers();
        forEachContainer(container -> {
            ContainerRow row = container.getRow();
            known.add(row.getId());
            if (row.getState() == ContainerState.CONTAINER_OPEN
                    || (row.getState() == ContainerState.CONTAINER_CLOSING && container.getReplicasCount() > 0)) {
                unchecked.add(row.getId());
            } else {
                fetch(container);
            }
            steps.progress("Listing blocks", known.size(), Math.max(total, known.size()));
        });
    }

    /** Called after the namespace was read, which may refer to containers that were created meanwhile. */
    void noteNewContainers() {
        forEachContainer(container -> {
            if (!known.contains(container.getRow().getId())) {
                unchecked.add(container.getRow().getId());
            }
        });
    }

    private void forEachContainer(Consumer<ContainerInfo> action) {
        ListContainersReply page = ListContainersReply.getDefaultInstance();
        do {
            long after = page.getContainersCount() == 0
                    ? 0
                    : page.getContainers(page.getContainersCount() - 1).getRow().getId();
            page = cluster.scm(stub -> stub.listContainers(
                    ListContainersRequest.newBuilder().setStartAfter(after).build()));
            page.getContainersList().forEach(action);
        } while (page.getTruncated());
    }

    private void fetch(ContainerInfo container) {
        ContainerRow row = container.getRow();
        // For each local id, a bit for each replica index that has the block.
        Map<Long, Long> indexes = new HashMap<>();
        Set<Long> contested = new HashSet<>();
        for (ReplicaInfo replica : container.getReplicasList()) {
            list(replica, block -> {
                indexes.merge(
                        block.getLocalId(),
                        1L << replica.getReport().getReplicaIndex(),
                        (some, others) -> some | others);
                if (block.getContested()) {
                    contested.add(Segments.blockOf(block.getLocalId()));
                }
            });
        }
        int needed = Schemes.isStriped(row.getReplication())
                ? row.getReplication().getCode().getData()
                : 1;
        // Only whole blocks are orphans. Their deletion takes all segments, also when the first one is missing.
        List.copyOf(indexes.keySet()).forEach(localId -> indexes.putIfAbsent(Segments.blockOf(localId), 0L));
        Batch batch = store.batch();
        indexes.forEach((localId, found) -> batch.put(
                BLOCKS,
                key(row.getId(), localId),
                (Long.bitCount(found) >= needed ? READABLE : 0)
                        | (row.getState() == ContainerState.CONTAINER_CLOSED
                                        && !contested.contains(localId)
                                        && !Segments.isLater(localId)
                                ? ORPHANED
                                : 0)));
        store.write(batch);
    }

    private void list(ReplicaInfo replica, Consumer<ListedBlock> action) {
        Datanode datanode = replica.getDatanode();
        ListBlocksRequest.Builder request = ListBlocksRequest.newBuilder()
                .setContainerId(replica.getReport().getContainerId())
                .setReplicaIndex(replica.getReport().getReplicaIndex())
                .setAll(true);
        try {
            for (boolean more = !silent.contains(datanode.getUuid()); more; ) {
                ListBlocksReply page = cluster.listBlocks(datanode, request.build());
                page.getBlocksList().stream()
                        .filter(block -> !block.getDeleted() && !block.getLost())
                        .forEach(action);
                page.getBlocksList().forEach(block -> request.setFromLocalId(block.getLocalId() + 1));
                more = page.getTruncated();
            }
        } catch (StatusRuntimeException e) {
            OzoneException failure = Rpc.fromStatus(e);
            if (failure.code() == ErrorCode.PERMISSION_DENIED) {
                throw failure;
            }
            if (failure.code() == ErrorCode.INVALID_STATE) {
                unchecked.add(request.getContainerId()); // the replica is still open
                return;
            }
            if (failure.code() == ErrorCode.UNREACHABLE || failure.code() == ErrorCode.TIMEOUT) {
                silent.add(datanode.getUuid());
            }
            steps.warn("Datanode %s does not list container %d, so its blocks count as absent: %s"
                    .formatted(datanode.getHost(), request.getContainerId(), failure.getMessage()));
        }
    }

    /** Records that a row refers to the block. */
    void markUsed(BlockId id) {
        byte[] key = key(id.getContainerId(), id.getLocalId());
        store.get(BLOCKS, key).ifPresent(flags -> {
            Batch batch = store.batch();
            batch.put(BLOCKS, key, flags & ~ORPHANED);
            store.write(batch);
        });
    }

    /** False also for a block whose container can't be checked. */
    boolean isUnreadable(BlockId id) {
        return !unchecked.contains(id.getContainerId())
                && (store.get(BLOCKS, key(id.getContainerId(), id.getLocalId())).orElse(0L) & READABLE) == 0;
    }

    /** The number of containers that still take writes. */
    int uncheckedContainers() {
        return unchecked.size();
    }

    void forEachOrphan(Consumer<BlockId> action) {
        try (Cursor<byte[], Long> rows = store.scan(BLOCKS, null, null)) {
            while (rows.next()) {
                if ((rows.value() & ORPHANED) != 0) {
                    ByteBuffer key = ByteBuffer.wrap(rows.key());
                    action.accept(BlockId.newBuilder()
                            .setContainerId(key.getLong())
                            .setLocalId(key.getLong())
                            .build());
                }
            }
        }
    }

    private static byte[] key(long container, long localId) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(container)
                .putLong(localId)
                .array();
    }

    @Override
    public void close() {
        store.abandon();
    }
}
