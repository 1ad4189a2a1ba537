package io.ozone.s3.mirror;

import com.google.common.base.Suppliers;
import io.ozone.common.error.ErrorCode;
import io.ozone.s3.mirror.KeyWalk.Marker;
import io.ozone.s3.mirror.KeyWalk.Page;
import io.ozone.s3.mirror.SourcePages.Entry;
import io.ozone.s3.mirror.SourcePages.Listed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Lists the versions of a remote bucket. */
final class SourceListing implements KeyWalk.Listing {
    /** A store may list all versions before all markers, and several of a key can have the same second. */
    private static final Comparator<Placed> NEWEST_FIRST = Comparator.comparing(
                    (Placed one) -> one.entry.version().key(), KeyWalk.ORDER)
            .thenComparing(one -> !one.entry.isLatest())
            .thenComparingLong(one -> -one.entry.version().modifiedMillis())
            .thenComparingInt(Placed::place);

    /** @param place in the document */
    private record Placed(Entry entry, int place) {}

    private final SourcePages pages;
    private final boolean hasVersions;
    private final Supplier<Boolean> isFileTree = Suppliers.memoize(this::askForFileTree);

    /** @param hasVersions otherwise objects are listed, which stores without versioning can do too */
    SourceListing(S3Client s3, String bucket, boolean hasVersions) {
        this.pages = new SourcePages(s3, bucket);
        this.hasVersions = hasVersions;
    }

    @Override
    public KeyWalk.Listing forOneWalk() {
        if (!isFileTree.get()) {
            return this;
        }
        return hasVersions
                ? DirectoryListing.ofVersions(
                        (prefix, marker) -> pages.versions(prefix, "/", marker), pages::withOwnEtag)
                : DirectoryListing.ofObjects((prefix, marker) -> pages.objects(prefix, "/", marker));
    }

    private boolean askForFileTree() {
        try {
            return pages.isFileTree();
        } catch (S3Exception e) {
            // Without versions, a store need not list them. A listing of objects in another order stops the walk.
            if (hasVersions || (e.statusCode() >= 500 && e.statusCode() != 501)) {
                throw e;
            }
            return false;
        }
    }

    @Override
    public Page after(Marker marker) {
        Listed page = hasVersions ? pages.versions("", "", marker) : pages.objects("", "", marker);
        return new Page(merged(page.entries()), page.next());
    }

    /** The versions keep their order among themselves, and so do the markers. */
    static List<Version> merged(List<Entry> entries) {
        Deque<Placed> versions = new ArrayDeque<>();
        Deque<Placed> markers = new ArrayDeque<>();
        for (Entry entry : entries) {
            (entry.version().isMarker() ? markers : versions).add(new Placed(entry, versions.size() + markers.size()));
        }
        List<Version> merged = new ArrayList<>();
        while (!versions.isEmpty() || !markers.isEmpty()) {
            boolean takesMarker = versions.isEmpty()
                    || (!markers.isEmpty() && NEWEST_FIRST.compare(markers.getFirst(), versions.getFirst()) < 0);
            Entry next = (takesMarker ? markers : versions).removeFirst().entry;
            String key = next.version().key();
            if (next.isLatest() && !merged.isEmpty() && merged.getLast().key().equals(key)) {
                throw ErrorCode.IO_ERROR.failure(
                        "The source lists the latest version of '%s' after another. A mirror needs the order of S3",
                        key);
            }
            merged.add(next.version());
        }
        return merged;
    }
}
