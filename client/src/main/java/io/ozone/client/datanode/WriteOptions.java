package io.ozone.client.datanode;

import io.ozone.client.ClientSettings;
import io.ozone.common.settings.Settings;
import io.ozone.wire.Checksum;
import io.ozone.wire.ChecksumType;
import java.time.Duration;

/**
 * How keys are written; see {@link ClientSettings}.
 *
 * @param chunkSize longest chunk, bytes
 * @param streamChunkSize length of a longer key's first chunks, bytes
 * @param window bytes of a block that may be unacknowledged
 * @param segmentLimit bytes after which the stream commits a segment
 * @param blockSize bytes after which the stream ends a block and begins the next
 * @param timeout longest time without progress at one datanode
 * @param leaderTimeout how long the client waits for a pipeline to elect a leader
 * @param maxRetries how many further blocks the client tries for the same data
 */
public record WriteOptions(
        int chunkSize,
        int streamChunkSize,
        long window,
        long segmentLimit,
        long blockSize,
        ChecksumType checksumType,
        int bytesPerChecksum,
        Duration timeout,
        Duration leaderTimeout,
        int maxRetries,
        int maxStripeRetries,
        Duration retryInterval) {
    /** Bytes; below the largest gRPC message, which also holds the chunk's other fields. */
    private static final long LONGEST_CHUNK = 16 << 20;

    static WriteOptions from(Settings settings) {
        int chunkSize = (int) clamp(settings.get(ClientSettings.CHUNK_SIZE), 1, LONGEST_CHUNK);
        long retention = Math.max(2L * chunkSize, settings.get(ClientSettings.WRITE_RETENTION));
        return new WriteOptions(
                chunkSize,
                (int) clamp(settings.get(ClientSettings.STREAM_CHUNK_SIZE), 1, chunkSize),
                Math.max(chunkSize, settings.get(ClientSettings.WRITE_WINDOW)),
                Math.min(settings.get(ClientSettings.BLOCK_SIZE), retention / 2),
                settings.get(ClientSettings.BLOCK_SIZE),
                settings.get(ClientSettings.CHECKSUM_TYPE).type(),
                (int) clamp(settings.get(ClientSettings.BYTES_PER_CHECKSUM), 1, LONGEST_CHUNK),
                settings.get(ClientSettings.WRITE_TIMEOUT),
                settings.get(ClientSettings.PIPELINE_PATIENCE),
                settings.get(ClientSettings.MAX_RETRIES),
                settings.get(ClientSettings.MAX_STRIPE_RETRIES),
                settings.get(ClientSettings.RETRY_INTERVAL));
    }

    /** The same options, with checksums of this type and window. */
    public WriteOptions withChecksumsLike(Checksum kind) {
        return new WriteOptions(
                chunkSize,
                streamChunkSize,
                window,
                segmentLimit,
                blockSize,
                kind.getType(),
                kind.getBytesPerChecksum() > 0 ? kind.getBytesPerChecksum() : bytesPerChecksum,
                timeout,
                leaderTimeout,
                maxRetries,
                maxStripeRetries,
                retryInterval);
    }

    private static long clamp(long value, long least, long most) {
        return Math.max(least, Math.min(most, value));
    }
}
