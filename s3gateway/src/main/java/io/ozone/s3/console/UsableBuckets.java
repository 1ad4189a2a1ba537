package io.ozone.s3.console;

import io.ozone.access.action.Action;
import io.ozone.access.policy.BucketPolicy.Verdict;
import io.ozone.access.policy.Question;
import io.ozone.client.BucketInfo;
import io.ozone.client.Page;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.s3.access.AccessRequest;
import io.ozone.s3.access.ActionContext;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Level;
import io.ozone.s3.operation.listing.ListBuckets;
import io.ozone.wire.om.KeyLock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the buckets that a caller may list or write to, and the folders to which its listings are limited. S3's
 * ListBuckets can't tell: it shows all buckets or none. The reply names no other bucket, not even as a marker.
 */
record UsableBuckets(BucketAuthorizer authorizer, Clock clock) {
    private static final int PAGE = 100;
    private static final int SCAN_PAGE = 1_000;
    private static final int MAX_FOLDERS = 50;

    /** Each look at a bucket's policy and ACL may cost a call to OM. */
    private static final int MAX_LOOKS = 2_000;

    /** The calls take the parameter {@code delimiter}, so that conditions on it hold as they do for the listing. */
    List<ConsoleAction> all() {
        return List.of(
                new ConsoleAction(
                        ConsoleAction.match("GET", Level.SERVICE, "ListUsableBuckets", "Prefix", "After", "delimiter"),
                        ConsoleAction.SIGNED_IN,
                        this::list),
                new ConsoleAction(
                        ConsoleAction.match("GET", Level.BUCKET, "ListUsableFolders", "delimiter"),
                        ConsoleAction.SIGNED_IN,
                        (exchange, caller) -> Map.of(
                                "folders",
                                folders(exchange, caller, exchange.target().bucket()))));
    }

    private Map<String, ?> list(Exchange exchange, Identity caller) {
        boolean seesAll = authorizer.ownVerdict(exchange, caller, ListBuckets.LISTING) == Verdict.ALLOWED
                && authorizer.allowsWithoutBucket(exchange, caller, ListBuckets.LISTING);
        List<Map<String, ?>> found = new ArrayList<>();
        String after = exchange.target().parameter("After", "");
        int looks = 0;
        Page<BucketInfo> page;
        do {
            page = caller.store().listBuckets(exchange.target().parameter("Prefix", ""), after, SCAN_PAGE);
            for (BucketInfo bucket : page.items()) {
                after = bucket.name();
                if (seesAll || isLikely(exchange, caller, bucket) || looks++ < MAX_LOOKS) {
                    describe(exchange, caller, bucket, seesAll).ifPresent(found::add);
                }
                if (found.size() > PAGE) {
                    return Map.of("buckets", found.subList(0, PAGE), "truncated", true, "partial", looks > MAX_LOOKS);
                }
            }
        } while (page.truncated() && !page.items().isEmpty());
        return Map.of("buckets", found, "truncated", false, "partial", looks > MAX_LOOKS);
    }

    /** Needs no call to OM. */
    private boolean isLikely(Exchange exchange, Identity caller, BucketInfo bucket) {
        return bucket.owner().equals(caller.user())
                || authorizer.ownVerdict(exchange, caller, listing(bucket.name(), "")) == Verdict.ALLOWED;
    }

    private Optional<Map<String, ?>> describe(Exchange exchange, Identity caller, BucketInfo bucket, boolean seesAll) {
        String name = bucket.name();
        Map<String, Object> row = new HashMap<>(Map.of("name", name, "created", bucket.createdMillis()));
        try {
            boolean reads = authorizer.allows(exchange, caller, listing(name, ""));
            boolean writes = authorizer.allows(exchange, caller, writing(name));
            boolean folders = !reads && !folders(exchange, caller, name).isEmpty();
            if (!reads && !writes && !folders && !seesAll) {
                return Optional.empty();
            }
            row.putAll(Map.of("reads", reads, "writes", writes, "folders", folders));
            if (authorizer.allows(exchange, caller, AccessRequest.aside("ozone:GetBucketInfo", name, "", ""))) {
                row.put("info", BucketActions.describe(bucket));
            }
            return Optional.of(row);
        } catch (OzoneException e) {
            // The bucket was deleted meanwhile, or it is a link that leads nowhere.
            if (e.code() == ErrorCode.BUCKET_NOT_FOUND
                    || e.code() == ErrorCode.VOLUME_NOT_FOUND
                    || e.code() == ErrorCode.DETECTED_LOOP_IN_BUCKET_LINKS) {
                return seesAll ? Optional.of(row) : Optional.empty();
            }
            throw e;
        }
    }

    /** The conditions of the policies only suggest the prefixes. The authorizer decides about each. */
    private List<String> folders(Exchange exchange, Identity caller, String bucket) {
        Question question = new ActionContext(exchange, caller, Action.LIST_BUCKET, bucket, clock.millis());
        List<String> suggested = new ArrayList<>(authorizer.prefixesOfPolicy(bucket, question));
        caller.rights()
                .grants()
                .forEach(grant -> suggested.addAll(grant.policy().prefixes(question)));
        return suggested.stream()
                .filter(prefix -> !prefix.isEmpty())
                .distinct()
                .filter(prefix -> authorizer.allows(exchange, caller, listing(bucket, prefix)))
                .limit(MAX_FOLDERS)
                .sorted()
                .toList();
    }

    private static AccessRequest listing(String bucket, String prefix) {
        return new AccessRequest(
                Action.LIST_BUCKET, bucket, "", "", Map::of, KeyLock.getDefaultInstance(), null, prefix, false);
    }

    /** Stands for the upload of any file to the top of the bucket. */
    private static AccessRequest writing(String bucket) {
        return AccessRequest.making(Action.PUT_OBJECT, bucket, "file", Map::of, KeyLock.getDefaultInstance());
    }
}
