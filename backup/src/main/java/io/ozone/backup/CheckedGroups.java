package io.ozone.backup;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Settings;
import io.ozone.om.home.Homes;
import io.ozone.server.OpenParts;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.om.FreeOrphansRequest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The calls that a check of blocks makes to all OM groups. */
final class CheckedGroups implements AutoCloseable {
    private static final int ATTEMPTS = 60;
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final OpenParts parts = new OpenParts();
    private final ClusterCalls root;
    private final Map<String, ClusterCalls> calls = new TreeMap<>();

    /** @param status the root's */
    CheckedGroups(Settings settings, ClusterCalls root, BackupStatus status) {
        this.root = root;
        calls.put(Homes.ROOT, root);
        status.getGroups()
                .getOthersList()
                .forEach(group ->
                        calls.put(group.getName(), parts.add(new ClusterCalls(settings, group::getAddressesList))));
    }

    /**
     * No bucket changes its owner between these checkpoints. Otherwise the target's could be from before the bucket has
     * arrived, and the source's from after it has left.
     */
    Map<String, LiveCheckpoint> takeCheckpoints() {
        for (int attempt = 0; attempt < ATTEMPTS && !Thread.currentThread().isInterrupted(); attempt++) {
            BackupStatus before = root.status();
            if (before.getHandedOver().isEmpty()) {
                Map<String, LiveCheckpoint> taken = new TreeMap<>();
                calls.forEach((group, cluster) -> taken.put(group, LiveCheckpoint.take(cluster, Group.OM)));
                BackupStatus after = root.status();
                if (after.getGroups().getOthersCount() >= calls.size()) {
                    throw ErrorCode.NOT_READY.failure("An OM group was added during the check");
                }
                if (after.getGroups().getHandovers() == before.getGroups().getHandovers()) {
                    return taken;
                }
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        throw ErrorCode.NOT_READY.failure(
                "The check needs a moment in which no move of a bucket ends; see 'ozone admin om group list'");
    }

    /**
     * The root frees all orphans, so no group may return to an earlier state without it. Each group therefore records
     * the check, and the confirmation of a restore compares these records. The second round finds a group that was
     * restored before the root had its record.
     *
     * @param requests by the name of a group: a request that only the history of its checkpoint accepts
     * @return such a request for the root
     */
    FreeOrphansRequest.Builder recordCheck(Function<String, FreeOrphansRequest.Builder> requests) {
        FreeOrphansRequest.Builder ofRoot = requests.apply(Homes.ROOT);
        if (calls.size() == 1) {
            return ofRoot;
        }
        long check = new SecureRandom().nextLong() | 1;
        Map<String, FreeOrphansRequest> others = new HashMap<>();
        for (String group : calls.keySet()) {
            if (!group.equals(Homes.ROOT)) {
                FreeOrphansRequest.Builder request = requests.apply(group);
                request.getCommandBuilder().setCheck(check).addGroups(Homes.ROOT);
                others.put(group, request.build());
                ofRoot.getCommandBuilder().setCheck(check).addGroups(group);
            }
        }
        others.forEach(this::send);
        send(Homes.ROOT, ofRoot.build());
        others.forEach(this::send);
        return ofRoot;
    }

    private void send(String group, FreeOrphansRequest request) {
        Objects.requireNonNull(calls.get(group)).om(stub -> stub.freeOrphans(request));
    }

    Set<String> services() {
        return calls.values().stream()
                .map(cluster -> cluster.status().getService())
                .collect(Collectors.toSet());
    }

    boolean areThoseOf(Map<String, ?> byGroup) {
        return calls.keySet().equals(byGroup.keySet());
    }

    @Override
    public void close() {
        parts.close();
    }
}
