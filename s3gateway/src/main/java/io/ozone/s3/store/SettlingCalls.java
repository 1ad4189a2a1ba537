package io.ozone.s3.store;

import com.google.common.base.Throwables;
import io.ozone.client.KeyInfo;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.s3.store.Sources.Source;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the calls that OM refuses with KEY_NOT_SETTLED, after their keys are copied. So a gateway need not know which
 * buckets read through, and other buckets cost no further call.
 */
@NullMarked
final class SettlingCalls {
    /** Null = the store serves no requests, so its callers get OM's refusal. */
    private volatile @Nullable Sources sources;

    void use(Sources found) {
        sources = found;
    }

    KeyInfo read(String bucket, String key, String versionId, Supplier<KeyInfo> call) {
        try {
            return call.get();
        } catch (OzoneException e) {
            return sourceAfter(e, bucket)
                    .map(source -> source.head(key, versionId))
                    .orElseGet(call);
        }
    }

    <T> T change(String bucket, String key, Supplier<T> call) {
        return changeAll(bucket, () -> List.of(key), call);
    }

    <T> T changeAll(String bucket, Supplier<List<String>> keys, Supplier<T> call) {
        try {
            return call.get();
        } catch (OzoneException e) {
            sourceAfter(e, bucket).ifPresent(source -> source.settle(keys.get()));
        }
        try {
            return call.get();
        } catch (OzoneException e) {
            // The change may have been decided by the source's object, whose generation the copy does not have.
            throw e.code() == ErrorCode.ATOMIC_WRITE_CONFLICT ? stillCopied() : e;
        }
    }

    /** Finding the source settles the settings. */
    void settleSettings(String bucket) {
        Optional.ofNullable(sources).ifPresent(known -> known.of(bucket));
    }

    void changeSettings(String bucket, Runnable call) {
        try {
            call.run();
        } catch (OzoneException e) {
            // Finding the source settles the settings.
            var _ = sourceAfter(e, bucket);
            call.run();
        }
    }

    /** A refused commit has given up its stream's bytes, so only the client can repeat the write. */
    void prepareRepetition(String bucket, String key, Exception failure) {
        for (Throwable cause : Throwables.getCausalChain(failure)) {
            if (cause instanceof OzoneException refusal && refusal.code() == ErrorCode.KEY_NOT_SETTLED) {
                sourceAfter(refusal, bucket).ifPresent(source -> source.settle(List.of(key)));
                return;
            }
        }
    }

    <T> T list(String bucket, Supplier<T> call, Function<Source, T> merged) {
        try {
            return call.get();
        } catch (OzoneException e) {
            try {
                return sourceAfter(e, bucket).map(merged).orElseGet(call);
            } catch (OzoneException ended) {
                // The bucket may have stopped reading through meanwhile.
                if (ended == e || ended.code() != ErrorCode.KEY_NOT_SETTLED) {
                    throw ended;
                }
                return call.get();
            }
        }
    }

    ObjectStore.Reader open(KeyInfo object, long offset, long length) {
        Sources known = Objects.requireNonNull(sources);
        return known.of(object.bucket())
                .map(source -> source.open(object, offset, length))
                .orElseGet(() -> known.openCopy(object, offset, length));
    }

    /** A change that was decided by the source's object must be decided again by its copy. */
    void requireLocal(long generation, String bucket, String... keys) {
        if (generation == Sources.GENERATION) {
            sourceAfter(stillCopied(), bucket).ifPresent(source -> source.settle(List.of(keys)));
            throw stillCopied();
        }
    }

    private static OzoneException stillCopied() {
        return ErrorCode.KEY_NOT_SETTLED.failure("The object was still being copied; repeat the request");
    }

    /** Throws any other failure again. */
    private Optional<Source> sourceAfter(OzoneException failure, String bucket) {
        Sources known = sources;
        if (failure.code() != ErrorCode.KEY_NOT_SETTLED || known == null) {
            throw failure;
        }
        return known.of(bucket);
    }

    void close() {
        Optional.ofNullable(sources).ifPresent(Sources::close);
    }
}
