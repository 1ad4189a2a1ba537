package io.ozone.datanode.erasure;

import io.ozone.common.block.Segments;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.IdleTimeout;
import io.ozone.common.lane.Lanes;
import io.ozone.datanode.container.IncomingReplica;
import io.ozone.wire.ContainerState;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ContainerStats;
import io.ozone.wire.datanode.ExportedReplica;
import io.ozone.wire.scm.CopyContainerCommand;
import io.ozone.wire.scm.ShardSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes one index of a closed container on this datanode, block by block, from other indexes.
 *
 * <p>Each block that an intact source lists is computed if enough sources have it. If a source may only be failing for
 * now, the repair fails and is tried again. Otherwise a block that too few indexes list was never acknowledged, and is
 * left out. Any other is lost: the replica is finished without it and reports it, so that the remaining blocks get
 * their redundancy back. The replica becomes visible only at the end ({@link IncomingReplica}), and no request can
 * write to it.
 */
public final class Reconstruction {
    private static final Logger LOG = LoggerFactory.getLogger(Reconstruction.class);

    private final CopyContainerCommand command;
    private final Lanes lanes;
    private final IncomingReplica replica;
    private final ShardComputer computer;

    /** @param progress is told of the bytes that are written; it may wait, or throw */
    public Reconstruction(
            CopyContainerCommand command,
            Lanes lanes,
            IncomingReplica replica,
            IdleTimeout idleTimeout,
            LongConsumer progress) {
        this.command = command;
        this.lanes = lanes;
        this.replica = replica;
        this.computer = new ShardComputer(command, lanes, idleTimeout, progress);
    }

    /** @throws OzoneException when the replica was not made; another reconstruction can continue it */
    public void run() {
        requireEnoughSources();
        List<BlockList> lists = lists();
        // SCM sends the later deletions again.
        long deleted =
                lists.stream().mapToLong(BlockList::deletedTransaction).min().orElseThrow();
        replica.begin(ExportedReplica.newBuilder()
                .setState(ContainerState.CONTAINER_CLOSED)
                .setReplicaIndex(command.getReplicaIndex())
                .setStats(ContainerStats.newBuilder().setBcsid(1).setDeletedTransaction(deleted))
                .build());
        while (BlockList.lowest(lists) != Long.MAX_VALUE) {
            long localId = BlockList.lowest(lists);
            List<BlockList> having =
                    lists.stream().filter(list -> list.peek() == localId).toList();
            List<BlockList> keeping =
                    having.stream().filter(list -> !list.entry().getDeleted()).toList();
            if (keeping.size() < having.size() && !BlockList.isContested(having)) {
                replica.addDeleted(localId);
            } else {
                rebuild(localId, lists, keeping);
            }
            replica.computedUpTo(localId + 1);
            having.forEach(BlockList::advance);
            if (lists.stream().noneMatch(BlockList::isIntact)) {
                throw ErrorCode.CONTAINER_UNHEALTHY.failure("no replica that lists the blocks is intact any more");
            }
        }
        replica.finish();
    }

    /** With fewer, every block would look lost. */
    private void requireEnoughSources() {
        long named = command.getShardsList().stream()
                .map(ShardSource::getReplicaIndex)
                .distinct()
                .count();
        if (named < command.getCode().getData()) {
            throw ErrorCode.NOT_READY.failure(
                    "SCM has named only %d of the %d indexes that it takes to compute another",
                    named, command.getCode().getData());
        }
    }

    private List<BlockList> lists() {
        List<BlockList> lists = new ArrayList<>();
        OzoneException failure = ErrorCode.INVALID_ARGUMENT.failure("no whole replica is named");
        for (ShardSource source : command.getShardsList()) {
            try {
                if (source.getWhole()) {
                    lists.add(list(source));
                }
            } catch (OzoneException e) {
                failure = e;
                computer.demote(source, e);
            }
        }
        if (lists.isEmpty()) {
            throw failure;
        }
        return lists;
    }

    private BlockList list(ShardSource source) {
        BlockList list = BlockList.counted(lanes, source, command.getContainerId(), replica.nextLocalId());
        if (!list.isIntact()) {
            throw ErrorCode.CONTAINER_UNHEALTHY.failure("its replica is not intact any more");
        }
        return list;
    }

    private void rebuild(long localId, List<BlockList> lists, List<BlockList> listing) {
        List<BlockList> having =
                listing.stream().filter(list -> !list.entry().getLost()).toList();
        boolean knownAsLost = having.size() < listing.size();
        List<ShardSource> lacking = lists.stream()
                .filter(list -> !having.contains(list))
                .map(BlockList::source)
                .toList();
        ShardComputer.Result result = computer.compute(localId, source -> !lacking.contains(source), replica);
        if (result.row().isPresent()) {
            BlockRow row = result.row().get();
            replica.addBlock(
                    localId,
                    row.toBuilder()
                            .setContested(row.getContested() || BlockList.isContested(having))
                            .build());
            return;
        }
        String reasons = result.failures().entrySet().stream()
                .map(failure -> "; " + BlockList.address(failure.getKey()) + ": "
                        + failure.getValue().getMessage())
                .collect(Collectors.joining());
        int needed = command.getCode().getData();
        if (result.failures().entrySet().stream().anyMatch(failure -> mayPass(failure.getKey(), failure.getValue()))) {
            boolean mayReturn = result.failures().values().stream().anyMatch(Reconstruction::mayReturn);
            throw (mayReturn ? ErrorCode.NOT_READY : ErrorCode.IO_ERROR)
                    .failure("fewer than %d shards of block %d can be read now%s", needed, localId, reasons);
        }
        boolean deletedMeanwhile = false;
        for (BlockList list : having) {
            OzoneException failure = result.failures().get(list.source());
            if (failure != null && failure.code() == ErrorCode.BLOCK_NOT_FOUND) {
                list.requireDeletion();
                deletedMeanwhile = true;
            }
        }
        long indexes = having.stream()
                .map(list -> list.source().getReplicaIndex())
                .distinct()
                .count();
        // A source may have found a lost row since its first page.
        boolean provedAbsent = lists.stream().anyMatch(list -> !having.contains(list) && list.isIntact());
        if (!deletedMeanwhile && (knownAsLost || !provedAbsent || indexes >= needed)) {
            LOG.error(
                    "Block {}/{} is lost: fewer than {} of its shards can be read{}",
                    command.getContainerId(),
                    Segments.blockOf(localId),
                    needed,
                    reasons);
            replica.addLost(localId);
        } else {
            LOG.info(
                    "Block {} of container {} is left out: a whole replica lacks it, and too few others have it{}",
                    localId,
                    command.getContainerId(),
                    reasons);
        }
    }

    /** Whether a source is unreachable, silent or starting, so that the same command may succeed soon. */
    public static boolean mayReturn(OzoneException failure) {
        return switch (failure.code()) {
            case UNREACHABLE, TIMEOUT, NOT_READY -> true;
            default -> false;
        };
    }

    /** Whether the source may give its shard at a later attempt. */
    private static boolean mayPass(ShardSource source, OzoneException failure) {
        return switch (failure.code()) {
            case CONTAINER_UNHEALTHY, CORRUPT, BLOCK_NOT_FOUND -> false;
            // A damaged replica can fail for good in this way, such as without its data file.
            case IO_ERROR -> source.getWhole();
            default -> true;
        };
    }
}
