package io.ozone.datanode.erasure;

import io.ozone.common.checksum.Checksums;
import io.ozone.common.erasure.Cells;
import io.ozone.common.erasure.Coder;
import io.ozone.common.erasure.StripeLayout;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.IdleTimeout;
import io.ozone.common.rpc.Channels;
import io.ozone.datanode.container.IncomingReplica;
import io.ozone.wire.Checksum;
import io.ozone.wire.ContainerState;
import io.ozone.wire.ErasureCode;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.ContainerStats;
import io.ozone.wire.datanode.ExportedReplica;
import io.ozone.wire.datanode.Stripes;
import io.ozone.wire.scm.CopyContainerCommand;
import io.ozone.wire.scm.ShardSource;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes one index of a closed container on this datanode, block by block, from other indexes.
 *
 * <p>A key's block is in every whole replica. So a block that all whole sources have must be computed, or the repair
 * fails. One that some lack was never acknowledged, or is being deleted; it is still computed when enough have it. Each
 * stripe is decoded back and compared, and each shard must have the checksum that its writer computed. The replica
 * becomes visible only when it is complete ({@link IncomingReplica}), and no request can write to it.
 */
public final class Reconstruction {
    private static final Logger LOG = LoggerFactory.getLogger(Reconstruction.class);

    private final CopyContainerCommand command;
    private final ErasureCode code;
    private final Channels channels;
    private final IncomingReplica replica;
    private final IdleTimeout idleTimeout;
    private final LongConsumer progress;

    /** Those that have failed come last. */
    private final List<ShardSource> sources;

    /** The one that a failure is to be blamed on; null = none. */
    private ShardSource reading;

    /** @param progress is told of the bytes that are written; it may wait, or throw */
    public Reconstruction(
            CopyContainerCommand command,
            Channels channels,
            IncomingReplica replica,
            IdleTimeout idleTimeout,
            LongConsumer progress) {
        this.command = command;
        this.code = command.getCode();
        this.channels = channels;
        this.replica = replica;
        this.idleTimeout = idleTimeout;
        this.progress = progress;
        this.sources = new ArrayList<>(command.getShardsList());
    }

    /** @throws OzoneException when the replica was not made */
    public void run() {
        List<BlockList> lists = lists();
        // SCM sends the later deletions again.
        long deleted =
                lists.stream().mapToLong(BlockList::deletedTransaction).min().orElseThrow();
        replica.begin(ExportedReplica.newBuilder()
                .setState(ContainerState.CONTAINER_CLOSED)
                .setReplicaIndex(command.getReplicaIndex())
                .setStats(ContainerStats.newBuilder().setBcsid(1).setDeletedTransaction(deleted))
                .build());
        while (true) {
            long localId = lists.stream().mapToLong(BlockList::peek).min().orElseThrow();
            if (localId == Long.MAX_VALUE) {
                break;
            }
            List<BlockList> having =
                    lists.stream().filter(list -> list.peek() == localId).toList();
            List<ShardSource> untried = new ArrayList<>(sources);
            lists.stream().filter(list -> !having.contains(list)).forEach(list -> untried.remove(list.source()));
            rebuild(localId, untried, having.size() == lists.size());
            having.forEach(BlockList::advance);
        }
        replica.finish();
    }

    private List<BlockList> lists() {
        List<BlockList> lists = new ArrayList<>();
        OzoneException failure = ErrorCode.INVALID_ARGUMENT.failure("no whole replica is named");
        for (ShardSource source : command.getShardsList()) {
            try {
                if (source.getWhole()) {
                    lists.add(new BlockList(channels, source, command.getContainerId()));
                }
            } catch (OzoneException e) {
                failure = e;
                demote(source, e);
            }
        }
        if (lists.isEmpty()) {
            throw failure;
        }
        return lists;
    }

    private void demote(ShardSource source, OzoneException failure) {
        LOG.info(
                "Index {} of container {} at {} fails as a source: {}",
                source.getReplicaIndex(),
                command.getContainerId(),
                BlockList.address(source),
                failure.getMessage());
        sources.remove(source);
        sources.add(source);
    }

    private void rebuild(long localId, List<ShardSource> untried, boolean listedByAll) {
        boolean required = listedByAll;
        String reason = "";
        for (List<ShardSource> chosen = choose(untried); chosen.size() == code.getData(); chosen = choose(untried)) {
            try {
                compute(localId, chosen);
                return;
            } catch (OzoneException e) {
                if (reading == null) {
                    throw e;
                }
                required &= e.code() != ErrorCode.BLOCK_NOT_FOUND || !reading.getWhole();
                reason = "; " + BlockList.address(reading) + ": " + e.getMessage();
                untried.remove(reading);
                demote(reading, e);
            }
        }
        if (required) {
            throw ErrorCode.IO_ERROR.failure(
                    "fewer than %d shards of block %d can be read%s", code.getData(), localId, reason);
        }
        LOG.info(
                "Block {} of container {} is left out: a whole replica lacks it, and too few others have it{}",
                localId,
                command.getContainerId(),
                reason);
    }

    /** The first ones with different indexes. */
    private List<ShardSource> choose(List<ShardSource> untried) {
        Map<Integer, ShardSource> byIndex = new LinkedHashMap<>();
        untried.forEach(source -> byIndex.putIfAbsent(source.getReplicaIndex(), source));
        return byIndex.values().stream().limit(code.getData()).toList();
    }

    private void compute(long localId, List<ShardSource> chosen) {
        List<ShardStream> streams = new ArrayList<>();
        List<ChunkRow> chunks = new ArrayList<>();
        try {
            for (ShardSource source : chosen) {
                reading = source;
                streams.add(new ShardStream(channels, source, idleTimeout));
                streams.get(streams.size() - 1).open(command, localId);
            }
            Stripes stripes = streams.get(0).row().getStripes();
            StripeLayout layout = new StripeLayout(code, stripes.getLength());
            computeCells(layout, streams, chunks);
            for (ShardStream stream : streams) {
                reading = stream.source();
                stream.finish();
            }
            reading = null;
            BlockRow row = BlockRow.newBuilder()
                    .setLength(layout.shardLength(command.getReplicaIndex()))
                    .setBcsid(1)
                    .setStripes(stripes)
                    .addAllChunks(chunks)
                    .build();
            if (!ShardStream.isAsWritten(row, command.getReplicaIndex())) {
                throw ErrorCode.CHECKSUM_MISMATCH.failure(
                        "the computed shard of block %d is not the one that was written", localId);
            }
            replica.addBlock(localId, row);
            chunks.clear();
        } finally {
            streams.forEach(ShardStream::close);
            replica.dropChunks(chunks);
        }
    }

    /** The cells lie in a row: those that are read, the computed one, and the first one as the others give it back. */
    private void computeCells(StripeLayout layout, List<ShardStream> streams, List<ChunkRow> chunks) {
        int known = streams.size();
        int index = command.getReplicaIndex();
        // A damaged replica of the wanted index may be a source; the others can give back only that.
        streams.sort(Comparator.comparing(stream -> stream.source().getReplicaIndex() != index));
        List<Integer> indexes = Stream.concat(
                        streams.stream().map(stream -> stream.source().getReplicaIndex()), Stream.of(index))
                .toList();
        Coder forth = Coder.of(code, indexes.subList(0, known), List.of(index));
        Coder back = Coder.of(code, indexes.subList(1, known + 1), indexes.subList(0, 1));
        Checksum kind = streams.stream()
                .flatMap(stream -> stream.row().getChunksList().stream())
                .findFirst()
                .orElseThrow()
                .getChecksum();
        for (int stripe = 0; stripe < layout.stripes(); stripe++) {
            try (Cells cells = Cells.take(known + 2, layout.width(stripe))) {
                for (int i = 0; i < known; i++) {
                    reading = streams.get(i).source();
                    streams.get(i).read(stripe, cells.get(i).bytes());
                }
                reading = null;
                forth.compute(cells.bytes(0, known), cells.bytes(known, known + 1));
                back.compute(cells.bytes(1, known + 1), cells.bytes(known + 1, known + 2));
                if (!cells.get(known + 1).bytes().equals(cells.get(0).bytes())) {
                    throw ErrorCode.CHECKSUM_MISMATCH.failure(
                            "a computed cell does not decode back; check this host's memory");
                }
                ByteBuffer cell = cells.get(known).bytes().limit(layout.cellLength(stripe, index));
                if (cell.hasRemaining()) {
                    chunks.add(replica.addChunk(
                            layout.shardOffset(stripe),
                            Checksums.compute(kind.getType(), kind.getBytesPerChecksum(), cell),
                            cell));
                }
            }
            progress.accept(layout.cellLength(stripe, index));
        }
    }
}
