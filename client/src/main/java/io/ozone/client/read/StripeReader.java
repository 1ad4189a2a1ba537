package io.ozone.client.read;

import io.ozone.client.datanode.Datanodes;
import io.ozone.common.erasure.Cells;
import io.ozone.common.erasure.Coder;
import io.ozone.common.erasure.StripeLayout;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Checksum;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads a range of an erasure-coded block. While the shards with its data answer, their bytes are passed on as they
 * come. Otherwise the read is degraded: it reads as many other shards as the code has for data, and computes the rest.
 */
final class StripeReader implements RangeReader {
    private final BlockLocation location;
    private final StripeLayout layout;
    private final long end;
    private final ReadRetries retries;
    private final List<ShardReader> shards;

    /** The shards that have not failed: the doubtful ones last, else those with data first. The first ones are used. */
    private final List<ShardReader> usable;

    /** Why the others have failed. The last one is usually a dead datanode, and the first one the surprise. */
    private final List<String> reasons = new ArrayList<>();

    /** Bytes of the range that are decoded and not returned yet. */
    private final Queue<ByteBuffer> decoded = new ArrayDeque<>();

    /** Which hold them; null = none. */
    private Cells cells;

    /** The one that was read last. */
    private ShardReader current;

    private long position;

    StripeReader(Datanodes datanodes, BlockLocation location, long start, long end, ReadRetries retries) {
        this.location = location;
        this.layout = new StripeLayout(
                location.getPipeline().getReplication().getCode(),
                location.getBlock().getLength());
        this.position = start;
        this.end = end;
        this.retries = retries;
        this.shards = IntStream.rangeClosed(1, layout.indexes())
                .mapToObj(index -> new ShardReader(datanodes, location, index, retries))
                .toList();
        Map<Boolean, List<ShardReader>> doubtful = shards.stream()
                .collect(Collectors.partitioningBy(
                        shard -> layout.shardLength(shard.index()) > 0 && shard.isDoubtful()));
        this.usable = new ArrayList<>(doubtful.get(false));
        usable.addAll(doubtful.get(true));
    }

    @Override
    public ByteBuffer next() {
        while (true) {
            try {
                ByteBuffer bytes = decoded.isEmpty() ? read() : decoded.remove();
                position += bytes.remaining();
                return bytes;
            } catch (OzoneException e) {
                if (ReplicaReader.concernsAll(e)) {
                    throw e;
                }
                current.close();
                usable.remove(current);
                reasons.add("; index " + current.index() + ": " + e.getMessage());

                if (usable.size() < layout.code().getData()) {
                    throw new OzoneException(
                            e.code(),
                            "Fewer than " + layout.code().getData() + " of the " + layout.indexes()
                                    + " shards of block " + Datanodes.name(location) + " can be read"
                                    + String.join("", reasons),
                            e);
                }
            }
        }
    }

    @Override
    public Checksum checksum() {
        return shards.stream()
                .map(ShardReader::checksum)
                .filter(one -> one.getBytesPerChecksum() > 0)
                .findFirst()
                .orElse(Checksum.getDefaultInstance());
    }

    private ByteBuffer read() {
        release();
        long stripe = layout.stripeAt(position);
        long stop = Math.min(end, (stripe + 1) * StripeLayout.stripeBytes(layout.code()));
        List<ShardReader> needed = shards.subList(layout.indexAt(position) - 1, layout.indexAt(stop - 1));
        List<ShardReader> used = usable.subList(0, layout.code().getData());
        if (!used.containsAll(needed)) {
            retries.degraded();
            decode(stripe, stop, needed, used);
            return decoded.remove();
        }
        needed.forEach(shard -> shard.expect(
                layout.shardBytesBefore(shard.index(), position), layout.shardBytesBefore(shard.index(), end)));
        current = needed.get(0);
        return current.next(
                Math.min(stop, layout.cellStart(stripe, current.index()) + layout.width(stripe)) - position);
    }

    /** Decodes the range up to {@code stop}. When that lies in one cell, it reads just as much of the others. */
    private void decode(long stripe, long stop, List<ShardReader> needed, List<ShardReader> used) {
        int from = needed.size() > 1
                ? 0
                : (int) (position - layout.cellStart(stripe, needed.get(0).index()));
        int width = needed.size() > 1 ? layout.width(stripe) : (int) (stop - position);
        List<Integer> known = used.stream().map(ShardReader::index).toList();
        List<Integer> wanted = needed.stream()
                .map(ShardReader::index)
                .filter(index -> !known.contains(index))
                .toList();
        List<Integer> all = Stream.concat(known.stream(), wanted.stream()).toList();
        cells = new Cells(all.size(), width);

        long start = layout.shardOffset(stripe) + from;
        long ahead = stop == end ? start + width : layout.shardOffset(layout.stripeAt(end - 1) + 1);
        used.forEach(shard -> shard.expect(start, Math.min(ahead, layout.shardLength(shard.index()))));
        for (ShardReader shard : used) {
            fill(
                    cells.get(all.indexOf(shard.index())).bytes(),
                    shard,
                    Math.min(width, layout.cellLength(stripe, shard.index()) - from));
        }
        Coder.of(layout.code(), known, wanted)
                .compute(cells.bytes(0, known.size()), cells.bytes(known.size(), all.size()));
        for (ShardReader shard : needed) {
            long first = layout.cellStart(stripe, shard.index()) + from;
            decoded.add(cells.get(all.indexOf(shard.index()))
                    .bytes()
                    .limit((int) Math.min(width, stop - first))
                    .position((int) Math.max(0, position - first)));
        }
    }

    private void fill(ByteBuffer cell, ShardReader shard, int stored) {
        current = shard;
        while (cell.position() < stored) {
            cell.put(shard.next(stored - cell.position()));
        }
        shard.release();
        Cells.pad(cell);
    }

    private void release() {
        shards.forEach(ShardReader::release);
        if (cells != null) {
            cells.close();
            cells = null;
        }
    }

    @Override
    public void close() {
        decoded.clear();
        release();
        shards.forEach(ShardReader::close);
    }
}
