package io.ozone.s3.console;

import static io.ozone.s3.console.ConsoleAction.number;
import static io.ozone.s3.console.ConsoleAction.text;

import io.ozone.access.action.Action;
import io.ozone.client.BucketChange;
import io.ozone.client.BucketInfo;
import io.ozone.client.BucketSnapshots;
import io.ozone.client.Page;
import io.ozone.client.SnapshotInfo;
import io.ozone.common.erasure.Offer;
import io.ozone.common.erasure.Schemes;
import io.ozone.s3.access.AccessRequest;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Level;
import io.ozone.s3.store.DatanodeCount;
import io.ozone.wire.om.SnapshotSchedule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** Quotas, replication and snapshots. Each call needs the action {@code ozone:NAME} on the bucket. */
record BucketActions(BucketAuthorizer authorizer, DatanodeCount datanodes) {
    private static final String SNAPSHOT = "Snapshot";
    private static final String OFFERS = "Offers";
    private static final int PAGE = 200;

    List<ConsoleAction> all() {
        return List.of(
                action("GET", "GetBucketInfo", this::info, OFFERS),
                action("POST", "PutBucketQuota", BucketActions::putQuota, "Bytes", "Keys"),
                action("POST", "PutBucketReplication", BucketActions::putReplication, "Replication"),
                action("GET", "ListSnapshots", BucketActions::listSnapshots, "After"),
                action("POST", "PutSnapshotSchedule", BucketActions::schedule, "Hourly", "Daily", "Weekly", "Monthly"),
                action("POST", "CreateSnapshot", BucketActions::create, SNAPSHOT),
                action("POST", "DeleteSnapshot", BucketActions::delete, SNAPSHOT),
                action("POST", "RestoreSnapshot", BucketActions::restore, SNAPSHOT));
    }

    private ConsoleAction action(String method, String name, ConsoleAction.Work work, String... parameters) {
        String permission = "ozone:" + name;
        if (!Action.of(permission).isKnown()
                || Action.of(permission).has(Action.Trait.MANAGES) == method.equals("GET")) {
            throw new IllegalStateException(permission + " is missing or misplaced in ActionTable");
        }
        return new ConsoleAction(
                ConsoleAction.match(method, Level.BUCKET, name, parameters),
                (exchange, caller) ->
                        authorizer.require(exchange, caller, AccessRequest.aside(permission, bucket(exchange), "", "")),
                work);
    }

    /** Only the page of settings asks for the offers, because they can wait for SCM. */
    private Map<String, ?> info(Exchange exchange, Identity caller) {
        Map<String, Object> info = new HashMap<>(describe(caller.store().bucket(bucket(exchange))));
        if (exchange.target().parameter(OFFERS, "").equals("true")) {
            OptionalInt count = datanodes.find();
            count.ifPresent(known -> info.put("datanodes", known));
            info.put(
                    "offers",
                    Offer.forDatanodes(count.orElse(Integer.MAX_VALUE)).stream()
                            .map(offer -> Map.of(
                                    "replication", Schemes.name(offer.replication()), "summary", offer.summary()))
                            .toList());
        }
        return info;
    }

    static Map<String, ?> describe(BucketInfo bucket) {
        return Map.of(
                "owner", bucket.owner(),
                "created", bucket.createdMillis(),
                "usedBytes", bucket.usedBytes(),
                "usedKeys", bucket.usedNamespace(),
                "quotaBytes", bucket.spaceQuota(),
                "quotaKeys", bucket.namespaceQuota(),
                "replication", bucket.replication() == null ? "" : Schemes.name(bucket.replication()),
                "versioning", bucket.versioning().name(),
                "objectLock", bucket.objectLock());
    }

    private static Map<String, ?> putQuota(Exchange exchange, Identity caller) {
        BucketChange change = BucketChange.NONE
                .withSpaceQuota(number(exchange, "Bytes", 0, Long.MAX_VALUE))
                .withNamespaceQuota(number(exchange, "Keys", 0, Long.MAX_VALUE));
        caller.store().changeBucket(bucket(exchange), change);
        return Map.of();
    }

    private static Map<String, ?> putReplication(Exchange exchange, Identity caller) {
        BucketChange change = BucketChange.NONE.withReplication(Schemes.parse(text(exchange, "Replication")));
        caller.store().changeBucket(bucket(exchange), change);
        return Map.of();
    }

    private static Map<String, ?> listSnapshots(Exchange exchange, Identity caller) {
        BucketSnapshots snapshots = snapshots(exchange, caller);
        Page<SnapshotInfo> page = snapshots.list("", exchange.target().parameter("After", ""), PAGE);
        SnapshotSchedule schedule = snapshots.schedule();
        return Map.of(
                "snapshots", page.items(),
                "truncated", page.truncated(),
                "usedBytes", snapshots.usedBytes(),
                "schedule",
                        Map.of(
                                "Hourly", schedule.getHourly(),
                                "Daily", schedule.getDaily(),
                                "Weekly", schedule.getWeekly(),
                                "Monthly", schedule.getMonthly()));
    }

    private static Map<String, ?> schedule(Exchange exchange, Identity caller) {
        snapshots(exchange, caller)
                .setSchedule(SnapshotSchedule.newBuilder()
                        .setHourly(count(exchange, "Hourly"))
                        .setDaily(count(exchange, "Daily"))
                        .setWeekly(count(exchange, "Weekly"))
                        .setMonthly(count(exchange, "Monthly"))
                        .build());
        return Map.of();
    }

    private static int count(Exchange exchange, String period) {
        return (int) number(exchange, period, 0, Integer.MAX_VALUE);
    }

    private static Map<String, ?> create(Exchange exchange, Identity caller) {
        snapshots(exchange, caller).create(text(exchange, SNAPSHOT));
        return Map.of();
    }

    private static Map<String, ?> delete(Exchange exchange, Identity caller) {
        snapshots(exchange, caller).delete(text(exchange, SNAPSHOT));
        return Map.of();
    }

    private static Map<String, ?> restore(Exchange exchange, Identity caller) {
        SnapshotInfo before = snapshots(exchange, caller).restore(text(exchange, SNAPSHOT), "");
        return Map.of("undo", before.name());
    }

    private static BucketSnapshots snapshots(Exchange exchange, Identity caller) {
        return caller.store().snapshots(bucket(exchange));
    }

    private static String bucket(Exchange exchange) {
        return exchange.target().bucket();
    }
}
