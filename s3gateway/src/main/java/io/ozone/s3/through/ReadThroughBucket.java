package io.ozone.s3.through;

import io.ozone.client.KeyInfo;
import io.ozone.client.KeyPage;
import io.ozone.client.KeyVersion;
import io.ozone.client.Mirrors;
import io.ozone.client.VersionPage;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.s3.mirror.Failures;
import io.ozone.s3.mirror.SourceBucket;
import io.ozone.s3.mirror.SourceBucket.Page;
import io.ozone.s3.store.ObjectStore;
import io.ozone.s3.store.Sources;
import io.ozone.wire.om.SettledKeys;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Answers what OM has refused for one bucket.
 *
 * @param number the bucket's {@code read_through}
 */
record ReadThroughBucket(String bucket, long number, SourceBucket source, Mirrors mirrors, RequestedCopies copies)
        implements Sources.Source, MergedListing.Sides {
    /** The failures that describe the source's key, and not the source. */
    private static final Set<ErrorCode> ANSWERS =
            Set.of(ErrorCode.KEY_NOT_FOUND, ErrorCode.NO_SUCH_VERSION, ErrorCode.IS_DELETE_MARKER);

    @Override
    public void settle(List<String> keys) {
        copies.awaitAll(this, keys);
    }

    /** OM's refusal is the moment of the read, and the source does not change. So a later write does not matter. */
    @Override
    public KeyInfo head(String key, String versionId) {
        return fromSource(() -> source.head(key, versionId));
    }

    @Override
    public ObjectStore.Reader open(KeyInfo object, long offset, long length) {
        return source.open(object, offset, length);
    }

    @Override
    public KeyPage list(String prefix, String startAfter, String delimiter, int limit) {
        VersionPage page = new MergedListing(this, false, prefix, delimiter).page(startAfter, "", limit);
        return new KeyPage(
                page.versions().stream().map(KeyVersion::key).toList(),
                page.commonPrefixes(),
                page.truncated(),
                page.nextKey());
    }

    @Override
    public VersionPage listVersions(
            String prefix, String keyMarker, String versionIdMarker, String delimiter, int limit) {
        return new MergedListing(this, true, prefix, delimiter).page(keyMarker, versionIdMarker, limit);
    }

    @Override
    public Page ofSource(boolean ofVersions, String prefix, String delimiter, String afterKey) {
        return guarded(() -> source.list(ofVersions, prefix, delimiter, afterKey));
    }

    private Page guarded(Supplier<Page> read) {
        Page page = fromSource(read);
        Supplier<Page> next = page.next();
        return new Page(page.versions(), page.prefixes(), next == null ? null : () -> guarded(next));
    }

    @Override
    public VersionPage settleAndList(String key, String marker, int limit) {
        settle(List.of(key));
        return source.unfiltered().listVersions(bucket, key, marker.isEmpty() ? "" : key, marker, "", limit);
    }

    @Override
    public Page local(boolean ofVersions, String prefix, String delimiter, String afterKey, int limit) {
        return local(ofVersions, prefix, delimiter, afterKey, "", limit);
    }

    private Page local(
            boolean ofVersions, String prefix, String delimiter, String afterKey, String afterId, int limit) {
        if (ofVersions) {
            VersionPage page = source.unfiltered().listVersions(bucket, prefix, afterKey, afterId, delimiter, limit);
            return new Page(
                    page.versions(),
                    page.commonPrefixes(),
                    page.truncated()
                            ? () -> local(true, prefix, delimiter, page.nextKey(), page.nextVersionId(), limit)
                            : null);
        }
        KeyPage page = source.unfiltered().list(bucket, prefix, afterKey, delimiter, limit);
        return new Page(
                page.keys().stream()
                        .map(key -> new KeyVersion(key, true, false))
                        .toList(),
                page.commonPrefixes(),
                page.truncated() ? () -> local(false, prefix, delimiter, page.next(), "", limit) : null);
    }

    @Override
    public SettledKeys settled(Collection<String> keys, Collection<String> prefixes) {
        SettledKeys found = mirrors.settled(bucket, keys, prefixes);
        if (found.getReadThrough() != number) {
            throw ErrorCode.KEY_NOT_SETTLED.failure(
                    "Bucket %s has stopped reading through; repeat the request", bucket);
        }
        return found;
    }

    private <T> T fromSource(Supplier<T> call) {
        try {
            return call.get();
        } catch (RuntimeException e) {
            if (e instanceof OzoneException known && ANSWERS.contains(known.code())) {
                throw known;
            }
            throw Failures.unavailable(bucket, e);
        }
    }
}
