package io.ozone.om.group;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.kv.Reader;
import io.ozone.om.home.Homes;
import io.ozone.om.home.StoredRows;
import io.ozone.om.state.LookupPending;
import io.ozone.om.state.OmTables;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.GroupRowsRequest;
import io.ozone.wire.om.Route;
import io.ozone.wire.om.StoredRow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Reads the configurations of a bucket wherever it is. The root judges calls about a link by the policy of the link's
 * bucket, and must not take one that it lacks for absent. Thread-safe.
 */
final class FarConfigurations {
    private record Place(String bucketRow, Route route) {}

    private final OtherGroups groups;
    private final Executor threads;
    private final Cache<Place, CompletableFuture<List<StoredRow>>> asked;

    /** @param longest an answer counts for this long after its question */
    FarConfigurations(OtherGroups groups, Executor threads, Duration longest) {
        this.groups = groups;
        this.threads = threads;
        this.asked = CacheBuilder.newBuilder().expireAfterWrite(longest).build();
    }

    /** @throws LookupPending until the bucket's group has answered */
    Optional<BucketConfiguration> get(Reader own, String row) {
        String bucketRow = row.substring(0, row.lastIndexOf('/'));
        Homes homes = Homes.find(own).orElse(null);
        if (homes == null) {
            return own.get(OmTables.BUCKET_CONFIGURATIONS, row);
        }
        Route route = homes.of(bucketRow).getRoute();
        if (homes.isRoot() && !route.getGroup().equals(Homes.ROOT)) {
            return fetch(new Place(bucketRow, route)).stream()
                    .filter(found -> found.getKey().equals(row))
                    .findFirst()
                    .flatMap(found -> StoredRows.valueOf(OmTables.BUCKET_CONFIGURATIONS, found));
        }
        Optional<BucketConfiguration> found = own.get(OmTables.BUCKET_CONFIGURATIONS, row);
        // The rows are dropped only under a new route.
        if (!homes.hasRows(bucketRow)
                || !route.equals(Homes.homeOf(own, bucketRow).getRoute())) {
            throw ErrorCode.BUSY.failure("Bucket %s is moving between OM groups", bucketRow);
        }
        return found;
    }

    private List<StoredRow> fetch(Place place) {
        CompletableFuture<List<StoredRow>> answer = asked.getIfPresent(place);
        if (answer == null || answer.isCompletedExceptionally()) {
            answer = CompletableFuture.supplyAsync(() -> ask(place), threads);
            asked.put(place, answer);
        }
        if (!answer.isDone() || answer.isCompletedExceptionally()) {
            throw new LookupPending("The group of bucket " + place.bucketRow + " has not answered yet", answer);
        }
        return answer.join();
    }

    private List<StoredRow> ask(Place place) {
        GroupRowsRequest.Builder request = GroupRowsRequest.newBuilder()
                .setTable(OmTables.BUCKET_CONFIGURATIONS.name())
                .setKey(place.bucketRow + "/")
                .setIsPrefix(true);
        try {
            return groups.call(
                            place.route.getGroup(),
                            (stub, to) -> stub.readGroupRows(request.setTo(to).build()))
                    .getRowsList();
        } catch (OzoneException e) {
            // The client must not take a hint at that group's leader, or its refusal, for the root's.
            throw ErrorCode.BUSY.failure("The policy of bucket %s can't be read: %s", place.bucketRow, e.getMessage());
        }
    }
}
