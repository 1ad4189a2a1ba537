package io.ozone.integration.imports;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ozone.integration.site.Site;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.GetBucketVersioningRequest;
import software.amazon.awssdk.services.s3.model.GetBucketVersioningResponse;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.GetObjectTaggingRequest;
import software.amazon.awssdk.services.s3.model.GetObjectTaggingResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectRequest;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ListBucketsRequest;
import software.amazon.awssdk.services.s3.model.ListBucketsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsRequest;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;

/** Answers S3's calls from a {@link SourceState}. */
final class MemorySource extends PlainStore {
    /** Carries a call to the source. */
    interface Wire {
        <T> T call(String what, Supplier<T> answer);

        /** Whether the connection breaks within this body. */
        boolean cutsBody();
    }

    private final SourceState state;
    private final SourceListings listings;
    private final Wire wire;

    MemorySource(SourceState state, int pageSize, Wire wire) {
        this.state = state;
        this.listings = new SourceListings(state, pageSize);
        this.wire = wire;
    }

    private <T> T call(String what, Supplier<T> answer) {
        return wire.call(what, () -> {
            if (state.isDown) {
                throw SdkClientException.create("The source is down");
            }
            return answer.get();
        });
    }

    @Override
    public ListBucketsResponse listBuckets(ListBucketsRequest request) {
        return call(
                "ListBuckets",
                () -> ListBucketsResponse.builder()
                        .buckets(Bucket.builder()
                                .name(Site.BUCKET)
                                .creationDate(state.created)
                                .build())
                        .build());
    }

    @Override
    public GetBucketVersioningResponse getBucketVersioning(GetBucketVersioningRequest request) {
        return call("GetBucketVersioning", () -> switch (state.versioning) {
            case ENABLED ->
                GetBucketVersioningResponse.builder().status("Enabled").build();
            case SUSPENDED ->
                GetBucketVersioningResponse.builder().status("Suspended").build();
            default -> GetBucketVersioningResponse.builder().build();
        });
    }

    @Override
    public ListObjectsV2Response listObjectsV2(ListObjectsV2Request request) {
        state.beforeListing.run();
        return call("ListObjects", () -> listings.objects(request));
    }

    @Override
    public ListObjectVersionsResponse listObjectVersions(ListObjectVersionsRequest request) {
        return call("ListVersions", () -> listings.versions(request));
    }

    @Override
    public HeadObjectResponse headObject(HeadObjectRequest request) {
        return call("HeadObject " + request.key(), () -> {
            Stored found = find(request.key(), request.versionId());
            HeadObjectResponse.Builder head = HeadObjectResponse.builder().eTag(found.etag());
            head.sdkHttpResponse(headersOf(found));
            return head.build();
        });
    }

    @Override
    public GetObjectTaggingResponse getObjectTagging(GetObjectTaggingRequest request) {
        return call(
                "GetObjectTagging " + request.key(),
                () -> GetObjectTaggingResponse.builder()
                        .tagSet(find(request.key(), request.versionId()).tags().entrySet().stream()
                                .map(tag -> software.amazon.awssdk.services.s3.model.Tag.builder()
                                        .key(tag.getKey())
                                        .value(tag.getValue())
                                        .build())
                                .toList())
                        .build());
    }

    @Override
    public ResponseInputStream<GetObjectResponse> getObject(GetObjectRequest request) {
        return call("GetObject " + request.key(), () -> {
            Stored found = find(request.key(), request.versionId());
            if (state.broken.contains(request.key())) {
                throw refusal(500, "InternalError");
            }
            if (state.refused.contains(found.id())) {
                throw refusal(403, "AccessDenied");
            }
            Integer part = request.partNumber();
            if (part != null && part > found.parts().size()) {
                throw refusal(416, "InvalidPartNumber");
            }
            byte[] bytes = (part == null ? found.bytes() : found.parts().get(part - 1)).getBytes(UTF_8);
            GetObjectResponse.Builder head = GetObjectResponse.builder()
                    .eTag('"' + found.etag() + '"')
                    .contentLength((long) bytes.length)
                    .partsCount(found.parts().size())
                    .tagCount(found.tags().size());
            head.sdkHttpResponse(headersOf(found));
            int sent = wire.cutsBody() ? bytes.length / 2 : bytes.length;
            return new ResponseInputStream<>(head.build(), new ByteArrayInputStream(bytes, 0, sent), Duration.ZERO);
        });
    }

    private Stored find(String key, @Nullable String id) {
        Versions versions = state.of(key);
        return versions.object(Objects.toString(id, ""))
                .orElseThrow(
                        () -> versions.all().stream().anyMatch(one -> one.id().equals(id))
                                ? refusal(405, "MethodNotAllowed")
                                : refusal(404, "NoSuchKey"));
    }

    private static SdkHttpResponse headersOf(Stored object) {
        SdkHttpResponse.Builder response = SdkHttpResponse.builder().statusCode(200);
        object.metadata().forEach(response::putHeader);
        return response.build();
    }
}
