package io.ozone.s3.store;

import io.ozone.client.KeyInfo;
import io.ozone.client.KeyPage;
import io.ozone.client.VersionPage;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The sources of the buckets that read through. A store turns to them only when OM has refused a call. Thread-safe. */
@NullMarked
public interface Sources extends AutoCloseable {
    /** Marks an object whose bytes are at its source. No command has this number. */
    long GENERATION = Long.MAX_VALUE;

    /** The bucket's settings are settled afterwards. Empty = the bucket no longer reads through. */
    Optional<Source> of(String bucket);

    /** Continues the read of a source's object after its mirror has ended. It fails unless the copy is unchanged. */
    ObjectStore.Reader openCopy(KeyInfo object, long offset, long length);

    @Override
    void close();

    /** The source of one bucket. Its failures have the status 503. */
    interface Source {
        /** Copies the keys. It fails if that takes longer than a client should wait; the copies then continue. */
        void settle(List<String> keys);

        /**
         * For a key that was not settled at some moment of the request. It copies nothing, because authorization calls
         * it too, and because writes would wait behind the copies.
         *
         * @return the source's version, with {@link #GENERATION}
         */
        KeyInfo head(String key, String versionId);

        ObjectStore.Reader open(KeyInfo object, long offset, long length);

        KeyPage list(String prefix, String startAfter, String delimiter, int limit);

        VersionPage listVersions(String prefix, String keyMarker, String versionIdMarker, String delimiter, int limit);
    }
}
