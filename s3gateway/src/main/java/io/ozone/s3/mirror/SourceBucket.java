package io.ozone.s3.mirror;

import io.ozone.client.KeyInfo;
import io.ozone.client.KeyVersion;
import io.ozone.client.VersionName;
import io.ozone.common.error.ErrorCode;
import io.ozone.s3.mirror.KeyWalk.Marker;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.Remote;
import io.ozone.wire.om.Versioning;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;

/** What requests need from the source of a bucket that reads through. Thread-safe. */
public final class SourceBucket {
    /**
     * Part of a listing.
     *
     * @param versions by key, and the newest first; those of the last key may continue on the next page
     * @param next null = this is the last page
     */
    public record Page(
            List<KeyVersion> versions,
            List<String> prefixes,
            @Nullable Supplier<Page> next) {}

    private final MirrorJob.Means means;
    private final Mirror mirror;
    private final KeySettler settler;
    private final SourcePages pages;
    private final SourceReads reads;

    /**
     * Reads the source's settings and settles them. It fails if the source is another bucket than before.
     *
     * @param readThrough the bucket's number
     */
    public SourceBucket(MirrorJob.Means means, Mirror mirror, long readThrough, S3Client s3)
            throws InterruptedException {
        this.means = means;
        this.mirror = mirror;
        // A client waits for these copies, so the mirror's bandwidth does not apply.
        this.settler = new KeySettler(means, mirror, readThrough, s3, new SourceSettings(s3, mirror), bytes -> {});
        this.pages = new SourcePages(s3, mirror.getSourceBucket());
        this.reads = new SourceReads(settler.source(), mirror, settler.owner());
        settler.requireSameSource();
        settler.settleSettings();
    }

    public static S3Client connect(Remote remote, RemoteAddresses addresses, int connections) {
        return RemoteClients.connect(remote, addresses, connections);
    }

    /** A store that also shows the local keys that are not settled. */
    public ObjectStore unfiltered() {
        return settler.unfiltered();
    }

    /** Returns when the key is settled, by this gateway or another. */
    public void settle(String key) throws IOException {
        MirrorPass.Builder counts = MirrorPass.newBuilder();
        settler.settle(key, () -> versionsOf(key), counts);
        if (counts.getFindingsCount() > 0) {
            throw new NotCopied(counts.getFindings(0).getReason(), null);
        }
    }

    /** As {@link ObjectStore#head}. */
    public KeyInfo head(String key, String versionId) {
        boolean showsIds = means.store().bucket(mirror.getBucket()).versioning() != Versioning.UNVERSIONED;
        return reads.head(key, versionsOf(key), versionId, showsIds);
    }

    /** @param object from {@link #head} */
    public ObjectStore.Reader open(KeyInfo object, long offset, long length) {
        return reads.open(object, offset, length);
    }

    /** Lists all versions, or only the keys' values. */
    public Page list(boolean ofVersions, String prefix, String delimiter, String afterKey) {
        return list(ofVersions, prefix, delimiter, new Marker(afterKey, ""));
    }

    private Page list(boolean ofVersions, String prefix, String delimiter, Marker marker) {
        SourcePages.Listed page = page(ofVersions, prefix, delimiter, marker);
        Set<Version> latest = page.entries().stream()
                .filter(SourcePages.Entry::isLatest)
                .map(SourcePages.Entry::version)
                .collect(Collectors.toSet());
        Marker next = page.next();
        return new Page(
                SourceListing.merged(page.entries()).stream()
                        .map(one -> new KeyVersion(reads.listed(one), latest.contains(one), one.isMarker()))
                        .toList(),
                page.directories(),
                next == null ? null : () -> list(ofVersions, prefix, delimiter, next));
    }

    private SourcePages.Listed page(boolean ofVersions, String prefix, String delimiter, Marker marker) {
        SourcePages.Listed page = ofVersions && settler.source().hasVersions()
                ? pages.versions(prefix, delimiter, marker)
                : pages.objects(prefix, delimiter, marker);
        if (marker.equals(page.next())) {
            throw ErrorCode.IO_ERROR.failure("The source's listing does not continue after '%s'", marker.key());
        }
        return page;
    }

    /** The oldest first. A key comes before all others that begin with its name. */
    private List<Version> versionsOf(String key) {
        List<Version> found = new ArrayList<>();
        for (Marker next = new Marker("", ""); next != null; ) {
            SourcePages.Listed page = page(true, key, "/", next);
            List<Version> listed = SourceListing.merged(page.entries());
            List<Version> own =
                    listed.stream().filter(one -> one.key().equals(key)).toList();
            found.addAll(own);
            KeyWalk.requireFewVersions(key, found.size());
            next = own.size() == listed.size() && page.directories().isEmpty() ? page.next() : null;
        }
        // That a listing lacks the key is no proof, and the source is never asked again.
        if (found.isEmpty()
                && !new SourceObjects(pages.s3(), pages.bucket(), false, false)
                        .lacks(new Version(key, VersionName.NULL_ID, false, "", 0, 0))) {
            throw ErrorCode.IO_ERROR.failure("The source has the key, and does not list it");
        }
        return found.stream().distinct().toList().reversed();
    }
}
