package io.ozone.s3.mirror;

import io.ozone.client.KeyVersion;
import io.ozone.client.VersionPage;
import io.ozone.common.error.ErrorCode;
import io.ozone.s3.store.ObjectStore;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Merges the listings of a source and its mirror, key by key. It keeps one page of each. */
final class KeyWalk {
    /** That of the names' UTF-8 bytes. */
    static final Comparator<String> ORDER = KeyWalk::compare;

    private static final int MOST_VERSIONS = 1_000_000;

    /** Both lists begin with the oldest version. */
    record Key(String name, List<Version> source, List<Version> local) {
        boolean isEqual() {
            boolean equal = source.size() == local.size();
            for (int i = 0; equal && i < source.size(); i++) {
                equal = source.get(i).isCopiedBy(local.get(i));
            }
            return equal;
        }
    }

    /** Where a listing continues. An empty id = behind all versions of the key. */
    record Marker(String key, String versionId) {}

    /** @param next null = this is the last page */
    record Page(List<Version> versions, @Nullable Marker next) {}

    /** Lists keys in their order, and the newest version of each first. */
    interface Listing {
        Listing EMPTY = after -> new Page(List.of(), null);

        Page after(Marker marker);

        /** The result may have state. The walk gives it a first marker, and then only the result's own markers. */
        default Listing forOneWalk() {
            return this;
        }
    }

    private final Side source;
    private final Side local;

    /** @param position the walk begins behind this key; empty = at the first */
    KeyWalk(Listing source, Listing local, String position) {
        this.source = new Side(source, position);
        this.local = new Side(local, position);
    }

    private static int compare(String one, String other) {
        for (int i = 0; i < Math.min(one.length(), other.length()); i++) {
            if (one.charAt(i) != other.charAt(i)) {
                return Integer.compare(one.codePointAt(i), other.codePointAt(i));
            }
        }
        return Integer.compare(one.length(), other.length());
    }

    /** All versions of a key are in memory at once. */
    static void requireFewVersions(String key, int versions) {
        if (versions > MOST_VERSIONS) {
            throw ErrorCode.ENTITY_TOO_LARGE.failure(
                    "Key '%s' has more than %,d versions. Delete some at the source", key, MOST_VERSIONS);
        }
    }

    static Listing listingOf(ObjectStore store, String bucket) {
        return after -> {
            VersionPage page = store.listVersions(bucket, "", after.key(), after.versionId(), "", 0);
            return new Page(
                    page.versions().stream().map(KeyWalk::versionOf).toList(),
                    page.truncated() ? new Marker(page.nextKey(), page.nextVersionId()) : null);
        };
    }

    static Version versionOf(KeyVersion listed) {
        return new Version(
                listed.key().name(),
                listed.key().versionId(),
                listed.deleteMarker(),
                listed.key().etag(),
                listed.key().length(),
                listed.key().modifiedMillis());
    }

    /** Empty = both listings have ended. */
    Optional<Key> next() {
        return Stream.concat(source.peek().stream(), local.peek().stream())
                .min(ORDER)
                .map(name -> new Key(name, source.take(name), local.take(name)));
    }

    private static final class Side {
        private final Listing listing;
        private final String position;
        private final Deque<Version> listed = new ArrayDeque<>();
        private @Nullable Marker next;
        private String last;

        Side(Listing listing, String position) {
            this.listing = listing.forOneWalk();
            this.position = position;
            this.next = new Marker(position, "");
            this.last = position;
        }

        Optional<String> peek() {
            while (listed.isEmpty() && next != null) {
                Page page = listing.after(next);
                if (next.equals(page.next())) {
                    throw ErrorCode.IO_ERROR.failure("The source's listing does not continue after '%s'", last);
                }
                page.versions().forEach(this::add);
                next = page.next();
            }
            return Optional.ofNullable(listed.peekFirst()).map(Version::key);
        }

        /** In a listing without order, a key would seem to be missing. */
        private void add(Version version) {
            if (ORDER.compare(version.key(), last) < 0) {
                throw ErrorCode.IO_ERROR.failure(
                        "The source lists '%s' after '%s'. A mirror needs the order of S3", version.key(), last);
            }
            last = version.key();
            // Some stores begin with the marker's own key.
            if (!last.equals(position)) {
                listed.add(version);
            }
        }

        List<Version> take(String name) {
            Map<String, Version> versions = new LinkedHashMap<>();
            while (peek().filter(name::equals).isPresent()) {
                Version version = listed.removeFirst();
                versions.putIfAbsent(version.id(), version);
                requireFewVersions(name, versions.size());
            }
            return List.copyOf(versions.values()).reversed();
        }
    }
}
