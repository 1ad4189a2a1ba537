package io.ozone.om.home;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.state.DeletionHolds;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.DeletionHold;
import io.ozone.wire.om.GroupLoad;
import io.ozone.wire.om.GroupState;
import io.ozone.wire.om.Home;
import io.ozone.wire.om.OmGroup;
import io.ozone.wire.om.Route;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Says which buckets this group serves. It remembers what it has read, so it suits one command or one moment. */
public final class Homes {
    /** The name of the root. */
    public static final String ROOT = "";

    /** For how long a group uses rows that it has read from another. */
    public static final Duration ROWS_KEPT = Duration.ofSeconds(2);

    private static final String STATE = "state";

    private final Reader stored;
    private final GroupState state;
    private final Map<String, Home> known = new HashMap<>();

    private Homes(Reader stored, GroupState state) {
        this.stored = stored;
        this.state = state;
    }

    /** Empty = the cluster has one group. */
    public static Optional<Homes> find(Reader stored) {
        return stored.get(OmTables.GROUPS, STATE).map(state -> new Homes(stored, state));
    }

    /** That of a cluster with one group is the default instance. */
    public static GroupState stateOf(Reader stored) {
        return stored.get(OmTables.GROUPS, STATE).orElse(GroupState.getDefaultInstance());
    }

    public static void store(Tx tx, GroupState state) {
        tx.put(OmTables.GROUPS, STATE, state);
    }

    public static Home homeOf(Reader stored, String bucketRow) {
        return stored.get(OmTables.HOMES, bucketRow).orElse(Home.getDefaultInstance());
    }

    public static Optional<OmGroup> findGroup(GroupState state, String name) {
        return state.getOthersList().stream()
                .filter(group -> group.getName().equals(name))
                .findFirst();
    }

    /** The other groups that a restore of this one must know, as in {@code OmClaim}. */
    public static long partnersOf(GroupState state) {
        return IntStream.range(0, state.getOthersCount())
                .filter(position ->
                        state.getOthers(position).getUsed() || !state.getName().equals(ROOT))
                .mapToLong(position -> 1L << position)
                .sum();
    }

    /** For messages. */
    public static String describe(String group) {
        return group.equals(ROOT) ? "the root group" : "group " + group;
    }

    /**
     * At the root: a backup that has no checkpoint of the group. The group must get no bucket then, because it would
     * free blocks that the backup needs.
     */
    public static Optional<String> findBackupWithout(Reader stored, String name) {
        return findGroup(stateOf(stored), name)
                .flatMap(group -> DeletionHolds.all(stored).stream()
                        .map(DeletionHold::getId)
                        .filter(id -> !group.getBackupsList().contains(id))
                        .findFirst());
    }

    /** At the root, whose own load comes first. It reads the rows of all buckets. */
    public static List<GroupLoad> loads(Reader stored) {
        Map<String, GroupLoad.Builder> loads = new LinkedHashMap<>();
        loads.put(ROOT, GroupLoad.newBuilder());
        stateOf(stored)
                .getOthersList()
                .forEach(group ->
                        loads.put(group.getName(), GroupLoad.newBuilder().setGroup(group)));
        try (Cursor<String, Bucket> buckets = stored.scan(OmTables.BUCKETS, null, null)) {
            while (buckets.next()) {
                long keys = buckets.value().getUsedNamespace();
                loads.computeIfPresent(
                        homeOf(stored, buckets.key()).getRoute().getGroup(),
                        (_, load) -> load.setBuckets(load.getBuckets() + 1).setKeys(load.getKeys() + keys));
            }
        }
        return loads.values().stream().map(GroupLoad.Builder::build).toList();
    }

    /** For a command that needs the root, and was sent to the group with this state. */
    public static OzoneException notRoot(GroupState state) {
        return ErrorCode.CONFIGURATION.failure(
                "These OMs are group %s. Give the command the OMs of the root group, which are at %s",
                state.getName(),
                String.join(",", findGroup(state, ROOT).orElseThrow().getAddressesList()));
    }

    public GroupState state() {
        return state;
    }

    public boolean isRoot() {
        return state.getName().equals(ROOT);
    }

    public Home of(String bucketRow) {
        return known.computeIfAbsent(bucketRow, row -> homeOf(stored, row));
    }

    /** Whether the rows under this name count. Those of a deleted bucket do, until they are purged. */
    public boolean hasRows(String bucketRow) {
        Home home = of(bucketRow);
        return home.getRoute().getGroup().equals(state.getName()) && home.getPhase() != Home.Phase.FROZEN;
    }

    /**
     * @param route null = the caller knows none, and so has sent this call to no other group
     * @throws Refusal WRONG_GROUP, which is final for the route
     */
    public void requireServed(String bucketRow, @Nullable Route route) {
        Home home = of(bucketRow);
        if (!hasRows(bucketRow) || home.getDeleted() || (route != null && !route.equals(home.getRoute()))) {
            throw elsewhere(bucketRow);
        }
    }

    Refusal elsewhere(String bucketRow) {
        return new Refusal(
                ErrorCode.WRONG_GROUP,
                "Bucket " + bucketRow
                        + (of(bucketRow).getPhase() == Home.Phase.FROZEN
                                ? " is moving to another OM group"
                                : " has moved between OM groups"));
    }
}
