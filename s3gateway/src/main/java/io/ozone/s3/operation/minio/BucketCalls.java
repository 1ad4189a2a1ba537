package io.ozone.s3.operation.minio;

import io.ozone.access.action.Action;
import io.ozone.client.BucketChange;
import io.ozone.client.BucketInfo;
import io.ozone.client.Page;
import io.ozone.common.erasure.Schemes;
import io.ozone.s3.access.AccessRequest;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.operation.listing.ListBuckets;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.Replication;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** {@code mc quota} and {@code mc admin info}. MinIO counts the bytes of objects, and our quotas count all copies. */
record BucketCalls(BucketAuthorizer authorizer) {
    private static final String BUCKET = "bucket";
    private static final long SAMPLE_BYTES = 15L << 30;
    private static final int PAGE = 1000;

    List<MinioCall> all() {
        return List.of(
                MinioCall.change("PUT", "set-bucket-quota", (request, iam) -> setQuota(request), BUCKET),
                MinioCall.of("GET", "get-bucket-quota", (request, iam) -> quota(request), BUCKET),
                MinioCall.of("GET", "info", (request, iam) -> info(request), "metrics", "no-cache"));
    }

    private void setQuota(AdminRequest request) {
        BucketInfo bucket = bucket(request, Action.PUT_BUCKET_QUOTA);
        long size = Math.max(number(request, "size"), number(request, "quota"));
        if (number(request, "rate") + number(request, "requests") > 0) {
            throw S3Error.NOT_IMPLEMENTED.failure("Rates are not implemented here; use 'ozone iam limit set'");
        }
        store(request)
                .changeBucket(
                        bucket.name(), BucketChange.NONE.withSpaceQuota(Math.round(size * overhead(request, bucket))));
    }

    private Object quota(AdminRequest request) {
        BucketInfo bucket = bucket(request, "ozone:GetBucketInfo");
        long size = Math.round(bucket.spaceQuota() / overhead(request, bucket));
        return Map.of("quota", size, "size", size, "quotatype", size == 0 ? "" : "hard");
    }

    /** The gateway is the only server that S3 clients know of. Its usage counts all copies. */
    private Object info(AdminRequest request) {
        Identity caller = request.caller();
        if (!caller.rights().isAdministrator()) {
            throw S3Error.ACCESS_DENIED.failure("Access Denied: this takes the policy AdministratorAccess");
        }
        authorizer.requireWithoutBucket(request.exchange(), caller, ListBuckets.LISTING);
        List<BucketInfo> buckets = new ArrayList<>();
        for (boolean more = true; more; ) {
            Page<BucketInfo> page = caller.store()
                    .listBuckets(
                            "",
                            buckets.isEmpty()
                                    ? ""
                                    : buckets.get(buckets.size() - 1).name(),
                            PAGE);
            buckets.addAll(page.items());
            more = page.truncated();
        }
        Map<String, ?> server = Map.of(
                "state",
                "online",
                "endpoint",
                Objects.requireNonNullElse(request.exchange().header("host"), ""),
                "uptime",
                ManagementFactory.getRuntimeMXBean().getUptime() / 1000,
                "version",
                "Ozone");
        return Map.of(
                "mode", "online",
                "buckets", Map.of("count", buckets.size()),
                "objects",
                        Map.of(
                                "count",
                                buckets.stream()
                                        .mapToLong(BucketInfo::usedNamespace)
                                        .sum()),
                "usage",
                        Map.of(
                                "size",
                                buckets.stream()
                                        .mapToLong(BucketInfo::usedBytes)
                                        .sum()),
                "servers", List.of(server));
    }

    private BucketInfo bucket(AdminRequest request, String action) {
        String name = request.parameter(BUCKET);
        authorizer.require(request.exchange(), request.caller(), AccessRequest.aside(action, name, "", ""));
        return store(request).bucket(name);
    }

    private static ObjectStore store(AdminRequest request) {
        return request.caller().store();
    }

    private static double overhead(AdminRequest request, BucketInfo bucket) {
        Replication replication =
                bucket.replication() == null ? store(request).defaultReplication() : bucket.replication();
        return (double) Schemes.storedBytes(SAMPLE_BYTES, replication) / SAMPLE_BYTES;
    }

    private static long number(AdminRequest request, String field) {
        String text = request.find(field).orElse("0");
        if (!text.matches("\\d{1,18}")) {
            throw S3Error.INVALID_ARGUMENT.failure("%s is '%s'; it must be a number of up to 18 digits", field, text);
        }
        return Long.parseLong(text);
    }
}
