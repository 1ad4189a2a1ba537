package io.ozone.filesystem;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.math.LongMath;
import com.google.common.primitives.Ints;
import io.ozone.client.ClientSettings;
import io.ozone.client.OzoneClient;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Settings;
import io.ozone.wire.Replication;
import java.time.Duration;
import java.util.Optional;
import org.apache.hadoop.fs.FsServerDefaults;
import org.apache.hadoop.util.DataChecksum;
import org.jspecify.annotations.NullMarked;

/** What a new file gets. Hadoop asks before many a {@code create}, so OM's answers are kept for a minute. */
@NullMarked
final class FileDefaults {
    private final OzoneClient client;
    private final Settings settings;
    private final Cache<Location, Replication> known = CacheBuilder.newBuilder()
            .maximumSize(1_000)
            .expireAfterWrite(Duration.ofMinutes(1))
            .build();

    FileDefaults(OzoneClient client, Settings settings) {
        this.client = client;
        this.settings = settings;
    }

    short copies(Location at) {
        Location bucket = new Location(at.volume(), at.bucket(), "");
        Replication replication = known.getIfPresent(bucket);
        if (replication == null) {
            try {
                replication = ofBucket(bucket).orElseGet(client::defaultReplication);
            } catch (OzoneException e) {
                // A create asks several times, and must not wait for a silent OM each time.
                known.put(bucket, Schemes.THREE_COPIES);
                throw e;
            }
            known.put(bucket, replication);
        }
        return (short) EntryStatus.copies(replication);
    }

    private Optional<Replication> ofBucket(Location at) {
        try {
            return at.isBucket()
                    ? Optional.ofNullable(Namespace.find(() -> client.bucketInfo(at.volume(), at.bucket()))
                            .replication())
                    : Optional.empty();
        } catch (OzoneException e) {
            if (Namespace.isMissing(e) || e.code() == ErrorCode.PERMISSION_DENIED) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** OM forces no trash on programs. Hadoop has no names for checksums other than CRCs. */
    FsServerDefaults all(short copies, int bufferBytes, boolean isSecure) {
        DataChecksum.Type checksum = switch (settings.get(ClientSettings.CHECKSUM_TYPE)) {
            case CRC32 -> DataChecksum.Type.CRC32;
            case CRC32C -> DataChecksum.Type.CRC32C;
            case NONE, SHA256, MD5 -> DataChecksum.Type.NULL;
        };
        long blockBytes = settings.get(ClientSettings.BLOCK_SIZE);
        // FileContext refuses to create files unless a block is a multiple of this.
        int window = Ints.saturatedCast(LongMath.gcd(blockBytes, settings.get(ClientSettings.BYTES_PER_CHECKSUM)));
        return new FsServerDefaults(
                blockBytes,
                window,
                Ints.saturatedCast(settings.get(ClientSettings.CHUNK_SIZE)),
                copies,
                bufferBytes,
                isSecure,
                0,
                checksum,
                "");
    }
}
