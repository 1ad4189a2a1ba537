package io.ozone.om.group;

import io.ozone.common.time.Clock;
import io.ozone.kv.Snapshot;
import io.ozone.om.background.Proposals;
import io.ozone.om.home.Homes;
import io.ozone.wire.om.OmCommand;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Notices the buckets that are used by clients which can't follow a move. A cluster with one group stores nothing, so
 * its first moves rest on what the leader has seen since it started.
 */
public final class OldClients {
    private static final long RECORDED_EVERY_MILLIS = Duration.ofDays(1).toMillis();
    private static final int MOST_BUCKETS = 100_000;

    private final Clock clock;

    /** By the buckets' rows. */
    private final Map<String, Long> usedMillis = new ConcurrentHashMap<>();

    /** @param clock that of the log's entries */
    public OldClients(Clock clock) {
        this.clock = clock;
    }

    public void see(String bucketRow) {
        if (usedMillis.size() < MOST_BUCKETS || usedMillis.containsKey(bucketRow)) {
            usedMillis.put(bucketRow, clock.millis());
        }
    }

    /** 0 = this process has seen none. */
    public long usedMillis(String bucketRow) {
        return usedMillis.getOrDefault(bucketRow, 0L);
    }

    /** Stores the times for later leaders, once a day for each bucket. */
    public void record(Proposals proposals) throws InterruptedException {
        List<String> due;
        try (Snapshot rows = proposals.rows()) {
            if (!proposals.isLeader() || Homes.find(rows).filter(Homes::isRoot).isEmpty()) {
                return;
            }
            due = usedMillis.keySet().stream()
                    .filter(row ->
                            usedMillis(row) - Homes.homeOf(rows, row).getOldClientMillis() > RECORDED_EVERY_MILLIS)
                    .toList();
        }
        for (String row : due) {
            OmCommand.Builder command = OmCommand.newBuilder();
            command.getNoteOldClientBuilder().setName(row).setMillis(usedMillis(row));
            proposals.propose(command.build());
        }
    }
}
