package io.ozone.simulation.runtime;

import io.ozone.om.command.snapshot.ContinueRestore;
import io.ozone.om.command.snapshot.PurgeSnapshot;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * Constants of the daemons that the few small blocks of a run would never reach, such as the sizes of pages and
 * batches. Each seed makes about half of them small. {@link DaemonRewriter} replaces each use of the constant's value
 * in its class, so only rare values can be listed here.
 */
public final class SmallLimits {
    /** Small in all seeds. Otherwise a low bandwidth would only delay the start of a copy, and not stretch it. */
    private static final String LEAST_COPY = "io/ozone/datanode/copy/ContainerCopies.LEAST_BYTES";

    /** Small in all seeds, as the other timers are. */
    private static final String COUNT_HOLDS = "io/ozone/datanode/container/RowCounts.SLOW_COUNT_HOLDS_SECONDS";

    /** Small in all seeds, which have few containers. */
    private static final String NEW_SPARSE = "io/ozone/om/background/SparseSweep.LEAST_NEW";

    /** The compiler has copied these constants from other classes, so the class that uses them has no such field. */
    static final Map<String, Integer> COPIED = Map.of(
            "io/ozone/om/background/SnapshotDeletion.BATCH", PurgeSnapshot.BATCH,
            "io/ozone/om/background/SnapshotRestores.BATCH", ContinueRestore.BATCH,
            "io/ozone/om/admission/SnapshotAdmission.BATCH", PurgeSnapshot.BATCH);

    private static final Map<String, Integer> SMALL = new TreeMap<>(Map.ofEntries(
            Map.entry("io/ozone/common/lane/BufferPool.LONGEST_ON_HEAP", 2_048),
            Map.entry("io/ozone/datanode/Storage.MEGABYTE", 500),
            Map.entry("io/ozone/datanode/container/CommittedBlocks.ROWS_AT_A_TIME", 2),
            Map.entry("io/ozone/datanode/container/ReplicaFiles.OPEN_FILES", 3),
            Map.entry("io/ozone/datanode/container/IncomingReplica.SYNC_BYTES", 16_000),
            Map.entry("io/ozone/datanode/container/NextSegments.MOST_BLOCKS", 1),
            Map.entry("io/ozone/datanode/container/RowCounts.SLOW_NANOS", -1),
            Map.entry(COUNT_HOLDS, 5),
            Map.entry("io/ozone/datanode/container/ShortSegments.LONGEST", 1_024),
            Map.entry("io/ozone/datanode/container/SegmentRuns.SEGMENTS", 2),
            Map.entry("io/ozone/datanode/copy/ExportService.BLOCKS_IN_REPLY", 3),
            Map.entry("io/ozone/datanode/copy/ReplicaPages.PAGE_BYTES", 7_000),
            Map.entry("io/ozone/datanode/copy/ReplicaPages.PAGE_IDS", 3),
            Map.entry("io/ozone/datanode/pipeline/Proposer.BATCH_BYTES", 4_000),
            Map.entry("io/ozone/datanode/pipeline/WriteBack.STEP_BYTES", 40_000),
            Map.entry("io/ozone/datanode/reconcile/Merge.BATCH", 2),
            Map.entry("io/ozone/datanode/reconcile/Reconciliation.LIMIT", 2),
            Map.entry("io/ozone/datanode/service/ReadCall.LEAST_FILE_BYTES", 1_000),
            Map.entry("io/ozone/datanode/copy/ContainerCopies.WORTH_KEEPING_BYTES", 4_000),
            Map.entry(LEAST_COPY, 8_000),
            Map.entry("io/ozone/datanode/heartbeat/ReportPages.PAGE_BYTES", 1_000),
            Map.entry("io/ozone/om/background/RewritePasses.COMMAND_WORK", 3),
            Map.entry("io/ozone/om/background/RewriteSearch.BATCH_BLOCKS", 3),
            Map.entry("io/ozone/om/background/RewriteSearch.CALL_WORK", 5),
            Map.entry(NEW_SPARSE, 1),
            Map.entry("io/ozone/om/background/SnapshotDeletion.BATCH", 2),
            Map.entry("io/ozone/om/background/SnapshotRestores.BATCH", 2),
            Map.entry("io/ozone/om/command/group/MovedRows.PAGE_WORK", 5),
            Map.entry("io/ozone/om/query/KeyWindow.PAGE_BLOCKS", 2),
            Map.entry("io/ozone/om/admission/SnapshotAdmission.BATCH", 2),
            Map.entry("io/ozone/scm/background/BlockDeletion.MAX_IDS_IN_TRANSACTION", 2),
            Map.entry("io/ozone/scm/repair/ContainerRepair.CHECKS_IN_RUN", 10)));

    private static final Set<String> CHOSEN = new HashSet<>();

    private SmallLimits() {}

    public static void choose(Random random) {
        CHOSEN.clear();
        SMALL.keySet().stream().filter(any -> random.nextBoolean()).forEach(CHOSEN::add);
        CHOSEN.add(LEAST_COPY);
        CHOSEN.add(COUNT_HOLDS);
        CHOSEN.add(NEW_SPARSE);
    }

    static Set<String> constants() {
        return SMALL.keySet();
    }

    public static int of(int real, String constant) {
        return CHOSEN.contains(constant) ? SMALL.get(constant) : real;
    }

    public static long of(long real, String constant) {
        return CHOSEN.contains(constant) ? SMALL.get(constant) : real;
    }
}
