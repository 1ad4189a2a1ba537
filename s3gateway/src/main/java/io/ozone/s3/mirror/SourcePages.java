package io.ozone.s3.mirror;

import io.ozone.client.VersionName;
import io.ozone.common.error.ErrorCode;
import io.ozone.s3.mirror.KeyWalk.Marker;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Reads single pages of a remote bucket's listings, in the order in which the store has sent them. */
record SourcePages(S3Client s3, String bucket) {
    private static final Pattern ENTRY = Pattern.compile("<(?:\\w+:)?(Version|DeleteMarker)[\\s>]");
    private static final Pattern ENCODING = Pattern.compile("<((?:\\w+:)?EncodingType)>url</\\1>");

    record Entry(Version version, boolean isLatest) {}

    /** @param next null = this is the last page */
    record Listed(
            List<Entry> entries,
            List<String> directories,
            @Nullable Marker next) {}

    /**
     * Here the marker's version id is the continuation token.
     *
     * @param delimiter empty = none
     */
    Listed objects(String prefix, String delimiter, Marker marker) {
        Document document = new Document();
        ListObjectsV2Response page = s3.listObjectsV2(request -> request.bucket(bucket)
                .encodingType(EncodingType.URL)
                .prefix(orNull(prefix))
                .delimiter(orNull(delimiter))
                .startAfter(orNull(marker.key()))
                .continuationToken(orNull(marker.versionId()))
                .overrideConfiguration(RemoteClients.rewriting(document)));
        return new Listed(
                page.contents().stream()
                        .map(one -> new Entry(
                                new Version(
                                        document.decoded(one.key()),
                                        VersionName.NULL_ID,
                                        false,
                                        unquoted(one.eTag()),
                                        one.size(),
                                        one.lastModified().toEpochMilli()),
                                true))
                        .toList(),
                page.commonPrefixes().stream()
                        .map(one -> document.decoded(one.prefix()))
                        .toList(),
                isLast(page.isTruncated(), page.nextContinuationToken())
                        ? null
                        : new Marker("", page.nextContinuationToken()));
    }

    /** @param delimiter empty = none */
    Listed versions(String prefix, String delimiter, Marker marker) {
        Document document = new Document();
        ListObjectVersionsResponse page = s3.listObjectVersions(request -> request.bucket(bucket)
                .encodingType(EncodingType.URL)
                .prefix(orNull(prefix))
                .delimiter(orNull(delimiter))
                .keyMarker(orNull(marker.key()))
                .versionIdMarker(orNull(marker.versionId()))
                .overrideConfiguration(RemoteClients.rewriting(document)));
        List<Entry> entries = entriesOf(page, document);
        List<String> directories = page.commonPrefixes().stream()
                .map(one -> document.decoded(one.prefix()))
                .toList();
        if (isLast(page.isTruncated(), page.nextKeyMarker())) {
            return new Listed(entries, directories, null);
        }
        // Ceph encodes the keys, and not this marker. Decoding it could skip keys.
        String next = page.nextKeyMarker();
        boolean isPlain = directories.contains(next)
                || entries.stream()
                        .anyMatch(entry -> entry.version.key().equals(next)
                                && entry.version.id().equals(idOf(page.nextVersionIdMarker()))
                                && isLastKey(next, entries));
        return new Listed(
                entries,
                directories,
                new Marker(isPlain ? next : document.decoded(next), Objects.toString(page.nextVersionIdMarker(), "")));
    }

    private static boolean isLastKey(String key, List<Entry> entries) {
        return entries.stream().allMatch(entry -> KeyWalk.ORDER.compare(entry.version.key(), key) <= 0);
    }

    /** The SDK has separate lists for versions and delete markers, so only the document has their order. */
    private static List<Entry> entriesOf(ListObjectVersionsResponse page, Document document) {
        List<MatchResult> places = ENTRY.matcher(document.text).results().toList();
        if (places.size() != page.versions().size() + page.deleteMarkers().size()) {
            throw ErrorCode.IO_ERROR.failure("The source has sent a listing of versions that can't be read");
        }
        Iterator<ObjectVersion> versions = page.versions().iterator();
        Iterator<DeleteMarkerEntry> markers = page.deleteMarkers().iterator();
        List<Entry> entries = new ArrayList<>();
        for (MatchResult place : places) {
            entries.add(
                    place.group(1).equals("Version")
                            ? entryOf(versions.next(), document)
                            : entryOf(markers.next(), document));
        }
        return entries;
    }

    private static Entry entryOf(ObjectVersion one, Document document) {
        return new Entry(
                new Version(
                        document.decoded(one.key()),
                        idOf(one.versionId()),
                        false,
                        unquoted(one.eTag()),
                        one.size(),
                        one.lastModified().toEpochMilli()),
                Boolean.TRUE.equals(one.isLatest()));
    }

    private static Entry entryOf(DeleteMarkerEntry one, Document document) {
        return new Entry(
                new Version(
                        document.decoded(one.key()),
                        idOf(one.versionId()),
                        true,
                        "",
                        0,
                        one.lastModified().toEpochMilli()),
                Boolean.TRUE.equals(one.isLatest()));
    }

    /**
     * Whether the store needs a {@link DirectoryListing}, which is right for all stores and makes more calls. A proxy
     * can hide the name of SeaweedFS, but not that its listings of versions ignore the encoding.
     */
    boolean isFileTree() {
        Document document = new Document();
        ListObjectVersionsResponse page = s3.listObjectVersions(request -> request.bucket(bucket)
                .encodingType(EncodingType.URL)
                .maxKeys(1)
                .overrideConfiguration(RemoteClients.rewriting(document)));
        return !document.isEncoded
                || page.sdkHttpResponse()
                        .firstMatchingHeader("Server")
                        .orElse("")
                        .contains("SeaweedFS");
    }

    /** The version with the ETag that a read shows. A version that can't be read is reported when it is copied. */
    Version withOwnEtag(Version listed) {
        try {
            String etag = s3.headObject(
                            request -> request.bucket(bucket).key(listed.key()).versionId(listed.id()))
                    .eTag();
            return new Version(
                    listed.key(), listed.id(), false, unquoted(etag), listed.length(), listed.modifiedMillis());
        } catch (S3Exception e) {
            if (e.statusCode() >= 500 || e.isThrottlingException()) {
                throw e;
            }
            return listed;
        }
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

    static String unquoted(@Nullable String etag) {
        return etag == null ? "" : etag.replace("\"", "");
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }

    /** Hides a listing's encoding from the SDK, which would also decode the elements that a store has not encoded. */
    private static final class Document implements UnaryOperator<byte[]> {
        private String text = "";
        private boolean isEncoded;

        @Override
        public byte[] apply(byte[] sent) {
            String whole = new String(sent, StandardCharsets.UTF_8);
            text = ENCODING.matcher(whole).replaceFirst("");
            isEncoded = text.length() < whole.length();
            return isEncoded ? text.getBytes(StandardCharsets.UTF_8) : sent;
        }

        String decoded(String name) {
            return isEncoded ? URLDecoder.decode(name, StandardCharsets.UTF_8) : name;
        }
    }
}
