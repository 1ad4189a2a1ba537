package io.ozone.datanode.erasure;

import io.ozone.common.checksum.Checksums;
import io.ozone.common.erasure.Cells;
import io.ozone.common.erasure.Coder;
import io.ozone.common.erasure.StripeLayout;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.IdleTimeout;
import io.ozone.common.lane.Lanes;
import io.ozone.datanode.container.ChunkSink;
import io.ozone.wire.Checksum;
import io.ozone.wire.ErasureCode;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.Stripes;
import io.ozone.wire.scm.CopyContainerCommand;
import io.ozone.wire.scm.ShardSource;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes the shards of one index from other indexes. Each stripe is decoded back and compared, and each shard must
 * have the checksum that its writer computed. One thread uses it.
 */
public final class ShardComputer {
    private static final Logger LOG = LoggerFactory.getLogger(ShardComputer.class);

    /**
     * @param row empty when too few sources gave their shards, or these did not give the shard that was written
     * @param failures by source
     */
    public record Result(Optional<BlockRow> row, Map<ShardSource, OzoneException> failures) {}

    private final CopyContainerCommand command;
    private final ErasureCode code;
    private final Lanes lanes;
    private final IdleTimeout idleTimeout;
    private final LongConsumer progress;

    /** Those that have failed come last. */
    private final List<ShardSource> sources;

    /** The one that a failure is to be blamed on; null = none. */
    private ShardSource reading;

    /**
     * @param command names the container, the index, the code and the sources
     * @param progress is told of the bytes that are written; it may wait, or throw
     */
    public ShardComputer(CopyContainerCommand command, Lanes lanes, IdleTimeout idleTimeout, LongConsumer progress) {
        this.command = command;
        this.code = command.getCode();
        this.lanes = lanes;
        this.idleTimeout = idleTimeout;
        this.progress = progress;
        this.sources = new ArrayList<>(command.getShardsList());
    }

    /**
     * @param mayHave the sources to ask
     * @throws OzoneException when the failure is not that of a source
     */
    public Result compute(long localId, Predicate<ShardSource> mayHave, ChunkSink sink) {
        List<ShardSource> untried =
                new ArrayList<>(sources.stream().filter(mayHave).toList());
        Map<ShardSource, OzoneException> failures = new LinkedHashMap<>();
        for (List<ShardSource> chosen = choose(untried); chosen.size() == code.getData(); chosen = choose(untried)) {
            try {
                return new Result(computeFrom(localId, chosen, sink), failures);
            } catch (OzoneException e) {
                if (reading == null) {
                    throw e;
                }
                failures.put(reading, e);
                untried.remove(reading);
                demote(reading, e);
            }
        }
        return new Result(Optional.empty(), failures);
    }

    void demote(ShardSource source, OzoneException failure) {
        LOG.info(
                "Index {} of container {} at {} fails as a source: {}",
                source.getReplicaIndex(),
                command.getContainerId(),
                BlockList.address(source),
                failure.getMessage());
        sources.remove(source);
        sources.add(source);
    }

    /** The first ones with different indexes. */
    private List<ShardSource> choose(List<ShardSource> untried) {
        Map<Integer, ShardSource> byIndex = new LinkedHashMap<>();
        untried.forEach(source -> byIndex.putIfAbsent(source.getReplicaIndex(), source));
        return byIndex.values().stream().limit(code.getData()).toList();
    }

    private Optional<BlockRow> computeFrom(long localId, List<ShardSource> chosen, ChunkSink sink) {
        List<ShardStream> streams = new ArrayList<>();
        List<ChunkRow> chunks = new ArrayList<>();
        try {
            for (ShardSource source : chosen) {
                reading = source;
                streams.add(new ShardStream(lanes, source, idleTimeout));
                streams.get(streams.size() - 1).open(command, localId);
            }
            Stripes stripes = streams.get(0).row().getStripes();
            StripeLayout layout = new StripeLayout(code, stripes.getLength());
            computeCells(layout, streams, sink, chunks);
            for (ShardStream stream : streams) {
                reading = stream.source();
                stream.finish();
            }
            reading = null;
            BlockRow row = BlockRow.newBuilder()
                    .setLength(layout.shardLength(command.getReplicaIndex()))
                    .setBcsid(1)
                    .setStripes(stripes)
                    .setStart(streams.get(0).row().getStart())
                    .setContested(
                            streams.stream().anyMatch(stream -> stream.row().getContested()))
                    .addAllChunks(chunks)
                    .build();
            long starts = streams.stream()
                    .mapToLong(stream -> stream.row().getStart())
                    .filter(start -> start > 0)
                    .distinct()
                    .count();
            if (starts > 1 || !ShardStream.isAsWritten(row, command.getReplicaIndex())) {
                LOG.error(
                        "The computed shard of block {}/{} is not the one that was written",
                        command.getContainerId(),
                        localId);
                return Optional.empty();
            }

            chunks.clear();
            return Optional.of(row);
        } finally {
            streams.forEach(ShardStream::close);
            sink.dropChunks(chunks);
        }
    }

    /** The cells lie in a row: those that are read, the computed one, and the first one as the others give it back. */
    private void computeCells(StripeLayout layout, List<ShardStream> streams, ChunkSink sink, List<ChunkRow> chunks) {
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
            try (Cells cells = new Cells(known + 2, layout.width(stripe))) {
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
                    chunks.add(sink.addChunk(
                            layout.shardOffset(stripe),
                            Checksums.compute(kind.getType(), kind.getBytesPerChecksum(), cell),
                            cell));
                }
            }
            progress.accept(layout.cellLength(stripe, index));
        }
    }
}
