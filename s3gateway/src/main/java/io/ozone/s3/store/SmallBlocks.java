package io.ozone.s3.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import io.ozone.client.KeyInfo;
import io.ozone.wire.Block;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the verified bytes of small objects, as they are stored, so encrypted objects stay encrypted. Each request
 * still looks its object up at OM, and is authorized. Committed bytes never change, so nothing needs invalidation.
 */
@NullMarked
final class SmallBlocks {
    private static final int LARGEST_BYTES = 64 << 10;

    /** Data without checksums may have come from a damaged replica. */
    private static final Duration LONGEST_KEPT = Duration.ofMinutes(5);

    /** The memory of an entry besides its bytes. */
    private static final int OVERHEAD_BYTES = 256;

    /** A cluster that is set up anew behind a running gateway may use a block's id again, but at a later time. */
    private record Id(long container, long localId, long length, long generation, long modifiedMillis) {}

    private final Cache<Id, ByteBuffer> blocks;
    private final long largestBytes;

    SmallBlocks(long bytes) {
        this.largestBytes = Math.min(LARGEST_BYTES, bytes);
        this.blocks = Caffeine.newBuilder()
                .executor(Runnable::run)
                .expireAfterWrite(LONGEST_KEPT)
                // Without it, an idle gateway would keep expired blocks.
                .scheduler(Scheduler.systemScheduler())
                .maximumWeight(bytes)
                .<Id, ByteBuffer>weigher((id, data) -> data.capacity() + OVERHEAD_BYTES)
                .build();
    }

    /** @param stored reads the same range from the datanodes */
    ObjectStore.Reader read(KeyInfo key, long offset, long length, Supplier<ObjectStore.Reader> stored) {
        Block block = key.locations().size() == 1 ? key.locations().get(0).getBlock() : Block.getDefaultInstance();
        if (!block.hasId() || offset != 0 || length != block.getLength() || length > largestBytes) {
            return stored.get();
        }
        Id id = new Id(
                block.getId().getContainerId(),
                block.getId().getLocalId(),
                length,
                key.generation(),
                key.modifiedMillis());
        return new ObjectStore.Reader() {
            private boolean done;

            @Override
            public @Nullable ByteBuffer next() throws IOException {
                if (done) {
                    return null;
                }
                ByteBuffer known = blocks.getIfPresent(id);
                ByteBuffer bytes = known != null ? known : load(id, stored);
                done = true;
                return bytes.asReadOnlyBuffer();
            }

            @Override
            public void close() {}
        };
    }

    private ByteBuffer load(Id id, Supplier<ObjectStore.Reader> stored) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(id.length()));
        try (ObjectStore.Reader reader = stored.get()) {
            while (bytes.hasRemaining()) {
                ByteBuffer next = reader.next();
                if (next == null) {
                    throw new EOFException("The object's data ends " + bytes.remaining() + " bytes too early");
                }
                bytes.put(next);
            }
        }
        blocks.put(id, bytes.flip());
        return bytes;
    }
}
