package io.ozone.integration.imports;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsRequest;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.S3Request;

/** The pages of the source's listings. A marker of a version is its time, so it keeps its place after a deletion. */
record SourceListings(SourceState state, int pageSize) {
    private static final String ENCODING = "<EncodingType>url</EncodingType>";

    /** @param version null = a common prefix */
    private record Row(String name, @Nullable Stored version, boolean isLatest) {}

    /** The key itself, or its common prefix. */
    static String nameOf(String key, String prefix, @Nullable String delimiter) {
        int end = delimiter == null || delimiter.isEmpty() ? -1 : key.indexOf(delimiter, prefix.length());
        return end < 0 ? key : key.substring(0, end + 1);
    }

    ListObjectsV2Response objects(ListObjectsV2Request request) {
        String after = Objects.toString(request.continuationToken(), Objects.toString(request.startAfter(), ""));
        List<Row> rest = rows(false, Objects.toString(request.prefix(), ""), request.delimiter(), after, 0);
        List<Row> page = rest.stream().limit(pageSize).toList();
        List<S3Object> objects = new ArrayList<>();
        for (Row row : page) {
            if (row.version instanceof Stored one) {
                objects.add(S3Object.builder()
                        .key(encoded(row.name))
                        .eTag(one.etag())
                        .size((long) one.bytes().length())
                        .lastModified(Instant.ofEpochMilli(one.millis()))
                        .build());
            }
        }
        show(request, ENCODING);
        ListObjectsV2Response.Builder response =
                ListObjectsV2Response.builder().contents(objects).commonPrefixes(prefixesOf(page));
        return rest.size() > page.size()
                ? response.isTruncated(true)
                        .nextContinuationToken(page.getLast().name)
                        .build()
                : response.isTruncated(false).build();
    }

    ListObjectVersionsResponse versions(ListObjectVersionsRequest request) {
        List<Row> rest = rows(
                true,
                Objects.toString(request.prefix(), ""),
                request.delimiter(),
                Objects.toString(request.keyMarker(), ""),
                Long.parseLong(Objects.toString(request.versionIdMarker(), "0")));
        List<Row> page = rest.stream().limit(pageSize).toList();
        List<ObjectVersion> versions = new ArrayList<>();
        List<DeleteMarkerEntry> markers = new ArrayList<>();
        StringBuilder document = new StringBuilder(ENCODING);
        for (Row row : page) {
            if (row.version instanceof Stored one) {
                Instant time = Instant.ofEpochMilli(one.millis());
                document.append(one.isMarker() ? "<DeleteMarker></DeleteMarker>" : "<Version></Version>");
                if (one.isMarker()) {
                    markers.add(DeleteMarkerEntry.builder()
                            .key(encoded(row.name))
                            .versionId(one.id())
                            .isLatest(row.isLatest)
                            .lastModified(time)
                            .build());
                } else {
                    versions.add(ObjectVersion.builder()
                            .key(encoded(row.name))
                            .versionId(one.id())
                            .isLatest(row.isLatest)
                            .lastModified(time)
                            .eTag(one.etag())
                            .size((long) one.bytes().length())
                            .build());
                }
            }
        }
        show(request, document.toString());
        ListObjectVersionsResponse.Builder response = ListObjectVersionsResponse.builder()
                .versions(versions)
                .deleteMarkers(markers)
                .commonPrefixes(prefixesOf(page))
                .isTruncated(rest.size() > page.size());
        if (rest.size() > page.size()) {
            response.nextKeyMarker(encoded(page.getLast().name));
            if (page.getLast().version instanceof Stored last) {
                response.nextVersionIdMarker(Long.toString(last.millis()));
            }
        }
        response.sdkHttpResponse(SdkHttpResponse.builder().statusCode(200).build());
        return response.build();
    }

    private List<Row> rows(
            boolean ofVersions, String prefix, @Nullable String delimiter, String after, long beforeMillis) {
        List<Row> rows = new ArrayList<>();
        state.keys.forEach((key, versions) -> {
            if (key.startsWith(prefix) && !state.unlisted.contains(key)) {
                String name = nameOf(key, prefix, delimiter);
                for (Stored one : ofVersions
                        ? versions.all()
                        : versions.object("").stream().toList()) {
                    if (name.compareTo(after) > 0 || (key.equals(after) && one.millis() < beforeMillis)) {
                        rows.add(
                                name.equals(key)
                                        ? new Row(
                                                key,
                                                one,
                                                one.equals(versions.all().getFirst()))
                                        : new Row(name, null, false));
                    }
                }
            }
        });
        return rows.stream().distinct().toList();
    }

    private static List<CommonPrefix> prefixesOf(List<Row> page) {
        return page.stream()
                .filter(row -> row.version == null)
                .map(row -> CommonPrefix.builder().prefix(encoded(row.name)).build())
                .toList();
    }

    private static String encoded(String name) {
        return URLEncoder.encode(name, UTF_8);
    }

    /** Stands in for the interceptor that shows a response's document to the caller. */
    @SuppressWarnings("unchecked") // The request's one attribute is that function.
    private static void show(S3Request request, String document) {
        for (Object receiver : request.overrideConfiguration()
                .orElseThrow()
                .executionAttributes()
                .getAttributes()
                .values()) {
            var _ = ((UnaryOperator<byte[]>) receiver).apply(document.getBytes(UTF_8));
        }
    }
}
