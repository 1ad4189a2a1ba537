package io.ozone.client.rewrite;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.ozone.client.datanode.Datanodes;
import io.ozone.client.datanode.WriteOptions;
import io.ozone.client.read.BlockReader;
import io.ozone.client.read.ReadRetries;
import io.ozone.client.write.BlockSupply;
import io.ozone.client.write.Segment;
import io.ozone.client.write.SegmentWriter;
import io.ozone.common.block.Segments;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.wire.Block;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.datanode.WriteRequest;
import io.ozone.wire.om.RewriteJob;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** Copies one block into one new block, as it is stored: ciphertext stays ciphertext. Used by one thread. */
final class BlockCopy implements BlockSupply {
    /** A segment stays in memory until it is committed. */
    private static final long SEGMENT_BYTES = 16 << 20;

    /** What a block counts as at least, as in OM's batches. */
    private static final long LEAST_BYTES = 64 << 10;

    /** @param location of the whole, committed copy */
    record Written(BlockLocation location, HashCode sha256, boolean sourceHasChecksums) {}

    /** Where the writes of a batch have failed. Thread-safe. */
    record Failures(Set<String> datanodes, Set<String> pipelines) {
        Failures() {
            this(ConcurrentHashMap.newKeySet(), ConcurrentHashMap.newKeySet());
        }
    }

    private final Datanodes datanodes;
    private final Pace pace;
    private final Failures failures;
    private final BlockLocation source;
    private final BlockLocation target;
    private final BlockReader reader;
    private final Hasher hash = Hashing.sha256().newHasher();

    /** Verified bytes of the source that are not written yet. */
    private ByteBuffer received = ByteBuffer.allocate(0);

    BlockCopy(Datanodes datanodes, Pace pace, Failures failures, RewriteJob job) {
        this.datanodes = datanodes;
        this.pace = pace;
        this.failures = failures;
        this.source = job.getSource();
        this.target = job.getTarget();
        this.reader = new BlockReader(
                datanodes,
                new ReadRetries(datanodes, source, UnaryOperator.identity()),
                0,
                source.getBlock().getLength());
    }

    Written write() {
        try {
            long length = source.getBlock().getLength();
            pace.after(Math.max(0, LEAST_BYTES - length));
            received = reader.next();
            // Hadoop computes a file's checksum from the stored ones, so their type must stay.
            WriteOptions options = datanodes.writeOptions().withChecksumsLike(reader.checksum());
            Segment segment = Segment.firstOf(target);
            long wanted = Math.max(Math.min(SEGMENT_BYTES, options.segmentLimit()), length / Segments.MAX + 1);
            long segmentBytes = (wanted + segment.stripeBytes() - 1) / segment.stripeBytes() * segment.stripeBytes();
            Block copy = write(segment, Math.min(segmentBytes, length), options);
            while (copy.getLength() < length) {
                segment = segment.next(segmentBytes)
                        .orElseThrow(
                                () -> ErrorCode.INVALID_STATE.failure("Block %s can't grow", Datanodes.name(target)));
                copy = write(segment, Math.min(segmentBytes, length - segment.start()), options);
            }
            return new Written(
                    target.toBuilder().setBlock(copy).build(),
                    hash.hash(),
                    options.checksumType() != ChecksumType.CHECKSUM_NONE);
        } finally {
            reader.close();
        }
    }

    private Block write(Segment segment, long length, WriteOptions options) {
        SegmentWriter writer = new SegmentWriter(this, datanodes, options, segment);
        try {
            while (writer.length() < length) {
                int count = (int) Math.min(options.streamChunkSize(), length - writer.length());
                writer.add(read(count), writer.length() + count == length);
                pace.after(count);
            }
            return writer.commit();
        } finally {
            writer.abandon();
        }
    }

    private SharedBuffer read(int count) {
        SharedBuffer chunk = SharedBuffer.allocate(count);
        try {
            for (ByteBuffer free = chunk.bytes(); free.hasRemaining(); ) {
                received = received.hasRemaining() ? received : reader.next();
                int taken = Math.min(free.remaining(), received.remaining());
                hash.putBytes(received.slice(received.position(), taken));
                free.put(received.slice(received.position(), taken));
                received.position(received.position() + taken);
            }
            return chunk;
        } catch (RuntimeException | Error e) {
            chunk.release();
            throw e;
        }
    }

    @Override
    public String key() {
        return "copy of block " + Datanodes.name(source);
    }

    @Override
    public WriteRequest.Builder request(Segment segment) {
        return WriteRequest.newBuilder()
                .setPipelineId(target.getPipeline().getId())
                .setBlock(segment.block())
                .setSegment(segment.number())
                .setSegmentStart(segment.storedStart())
                .setToken(target.getToken());
    }

    /** One block replaces one block, so a copy can't continue elsewhere. */
    @Override
    public BlockLocation nextBlock(boolean reuseFailed, BooleanSupplier recovered) {
        throw ErrorCode.NO_PIPELINE.failure("The copy has to begin again");
    }

    @Override
    public void excludePipeline(String pipelineId) {
        failures.pipelines.add(pipelineId);
    }

    @Override
    public void excludeDatanode(String uuid) {
        failures.datanodes.add(uuid);
    }

    /** SCM closes the container by itself. */
    @Override
    public void excludeContainer(long containerId) {}
}
