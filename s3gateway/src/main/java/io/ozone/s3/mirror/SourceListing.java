package io.ozone.s3.mirror;

import io.ozone.client.VersionName;
import io.ozone.common.error.ErrorCode;
import io.ozone.s3.mirror.KeyWalk.Marker;
import io.ozone.s3.mirror.KeyWalk.Page;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.ObjectVersion;

/**
 * Lists the versions of a remote bucket.
 *
 * @param hasVersions otherwise objects are listed, which stores without versioning can do too
 */
record SourceListing(S3Client s3, String bucket, boolean hasVersions) implements KeyWalk.Listing {
    private static final Pattern ENTRY = Pattern.compile("<(?:\\w+:)?(Version|DeleteMarker)[\\s>]");

    /** A store may list all versions before all markers, and several of a key can have the same second. */
    private static final Comparator<Entry> NEWEST_FIRST = Comparator.comparing(
                    (Entry entry) -> entry.version.key(), KeyWalk.ORDER)
            .thenComparing(entry -> !entry.isLatest)
            .thenComparingLong(entry -> -entry.version.modifiedMillis())
            .thenComparingInt(Entry::place);

    /** @param place in the document */
    private record Entry(Version version, boolean isLatest, int place) {}

    @Override
    public Page after(Marker marker) {
        return hasVersions ? versionsAfter(marker) : objectsAfter(marker);
    }

    /** Here the marker's version id is the continuation token. */
    private Page objectsAfter(Marker marker) {
        ListObjectsV2Response page = s3.listObjectsV2(request -> request.bucket(bucket)
                .encodingType(EncodingType.URL)
                .startAfter(orNull(marker.key()))
                .continuationToken(orNull(marker.versionId()))
                .overrideConfiguration(RemoteClients.showing(document -> {})));
        return new Page(
                page.contents().stream()
                        .map(one -> new Version(
                                one.key(),
                                VersionName.NULL_ID,
                                false,
                                unquoted(one.eTag()),
                                one.size(),
                                one.lastModified().toEpochMilli()))
                        .toList(),
                isLast(page.isTruncated(), page.nextContinuationToken())
                        ? null
                        : new Marker("", page.nextContinuationToken()));
    }

    private Page versionsAfter(Marker marker) {
        AtomicReference<byte[]> document = new AtomicReference<>(new byte[0]);
        ListObjectVersionsResponse page = s3.listObjectVersions(request -> request.bucket(bucket)
                .encodingType(EncodingType.URL)
                .keyMarker(orNull(marker.key()))
                .versionIdMarker(orNull(marker.versionId()))
                .overrideConfiguration(RemoteClients.showing(document::set)));
        return new Page(
                merged(page, new String(document.get(), StandardCharsets.UTF_8)),
                isLast(page.isTruncated(), page.nextKeyMarker())
                        ? null
                        : new Marker(page.nextKeyMarker(), Objects.toString(page.nextVersionIdMarker(), "")));
    }

    /** The versions keep their order among themselves, and so do the markers. */
    static List<Version> merged(ListObjectVersionsResponse page, String document) {
        Deque<Entry> versions = new ArrayDeque<>();
        Deque<Entry> markers = new ArrayDeque<>();
        List<Boolean> areMarkers = ENTRY.matcher(document)
                .results()
                .map(found -> found.group(1).equals("DeleteMarker"))
                .toList();
        if (areMarkers.size() != page.versions().size() + page.deleteMarkers().size()) {
            throw ErrorCode.IO_ERROR.failure("The source has sent a listing of versions that can't be read");
        }
        for (int place = 0; place < areMarkers.size(); place++) {
            if (areMarkers.get(place)) {
                DeleteMarkerEntry one = page.deleteMarkers().get(markers.size());
                Version marker = new Version(
                        one.key(),
                        idOf(one.versionId()),
                        true,
                        "",
                        0,
                        one.lastModified().toEpochMilli());
                markers.add(new Entry(marker, Boolean.TRUE.equals(one.isLatest()), place));
            } else {
                ObjectVersion one = page.versions().get(versions.size());
                Version version = new Version(
                        one.key(),
                        idOf(one.versionId()),
                        false,
                        unquoted(one.eTag()),
                        one.size(),
                        one.lastModified().toEpochMilli());
                versions.add(new Entry(version, Boolean.TRUE.equals(one.isLatest()), place));
            }
        }
        List<Version> merged = new ArrayList<>();
        while (!versions.isEmpty() || !markers.isEmpty()) {
            boolean takesMarker = versions.isEmpty()
                    || (!markers.isEmpty() && NEWEST_FIRST.compare(markers.getFirst(), versions.getFirst()) < 0);
            Entry next = (takesMarker ? markers : versions).removeFirst();
            if (next.isLatest && !merged.isEmpty() && merged.getLast().key().equals(next.version.key())) {
                throw ErrorCode.IO_ERROR.failure(
                        "The source lists the latest version of '%s' after another. A mirror needs the order of S3",
                        next.version.key());
            }
            merged.add(next.version);
        }
        return merged;
    }

    /** A part of the keys must not be taken for all of them. */
    private static boolean isLast(@Nullable Boolean truncated, @Nullable String next) {
        if (truncated == null || (truncated && (next == null || next.isEmpty()))) {
            throw ErrorCode.IO_ERROR.failure("The source has sent an incomplete listing");
        }
        return !truncated;
    }

    private static String idOf(@Nullable String versionId) {
        return versionId == null || versionId.isEmpty() ? VersionName.NULL_ID : versionId;
    }

    private static String unquoted(@Nullable String etag) {
        return etag == null ? "" : etag.replace("\"", "");
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
