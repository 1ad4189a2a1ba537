package io.ozone.om.check;

import com.google.common.collect.Multiset;
import io.ozone.common.block.Segments;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.om.snapshot.RowName.Indexed;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.BlockId;
import io.ozone.wire.om.SharedBlock;
import io.ozone.wire.om.SnapshotSummary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;

/** The invariants of snapshots: their rows, the index, the references and the buckets' summaries agree. */
public final class SnapshotChecks {
    private final Reader rows;
    private final List<String> violations;
    private final Map<String, SnapshotSummary.Builder> summaries = new HashMap<>();

    /** @param violations receives one line per violation */
    public SnapshotChecks(Reader rows, List<String> violations) {
        this.rows = rows;
        this.violations = violations;
    }

    /** @param live the blocks of keys, versions, parts, sessions and the leases of clients */
    public void check(Multiset<BlockId> live) {
        checkSnapshots();
        checkIndex();
        checkReferences(live);
        each(OmTables.SNAPSHOT_RESTORES, (row, restore) -> {
            require(
                    rows.contains(OmTables.SNAPSHOTS, Snapshots.row(row, restore.getSnapshot())),
                    "the snapshot that is restored in %s is missing",
                    row);
            summary(row + "/").setBeforeRestore(summary(row + "/").getNewest());
        });
        each(
                OmTables.SNAPSHOT_SCHEDULES,
                (row, schedule) -> require(rows.contains(OmTables.BUCKETS, row), "schedule %s has no bucket", row));
        each(OmTables.BUCKETS, (row, bucket) -> {
            require(
                    bucket.getSnapshots().equals(summary(row + "/").build()),
                    "bucket %s sums its snapshots wrong",
                    row);
            summaries.remove(row);
        });
        require(summaries.isEmpty(), "the buckets %s of snapshots are missing", summaries.keySet());
    }

    private void checkSnapshots() {
        Map<String, Long> names = new HashMap<>();
        each(OmTables.SNAPSHOT_NAMES, names::put);
        each(
                OmTables.FOLLOWERS,
                (row, follower) -> follower.getSnapshotsList()
                        .forEach(number -> names.put(Snapshots.row(Rows.bucketOf(row), number), number)));
        each(OmTables.SNAPSHOTS, (row, snapshot) -> {
            Long named = names.remove(
                    snapshot.getName().isEmpty() ? row : Snapshots.nameRow(Rows.bucketOf(row), snapshot.getName()));
            require(named != null && named == snapshot.getNumber(), "the name of snapshot %s does not lead to it", row);
            SnapshotSummary.Builder summary = summary(row);
            summary.setCount(summary.getCount() + 1).setNewest(Math.max(summary.getNewest(), snapshot.getNumber()));
        });
        require(names.isEmpty(), "the names %s have no snapshots", names.keySet());
        each(
                OmTables.DELETED_SNAPSHOTS,
                (row, snapshot) -> summary(row).setDeleting(summary(row).getDeleting() + 1));
    }

    private void checkIndex() {
        Set<String> saved = new HashSet<>();
        each(OmTables.SAVED_ROWS, (row, value) -> saved.add(row));
        each(OmTables.CHANGED_ROWS, (row, none) -> {
            Indexed place = Indexed.parse(row);
            require(saved.remove(place.savedRow()), "changed row %s is not saved", row);
            String snapshot = Snapshots.row(Rows.bucketOf(row), place.snapshot());
            require(
                    rows.contains(OmTables.SNAPSHOTS, snapshot) || rows.contains(OmTables.DELETED_SNAPSHOTS, snapshot),
                    "changed row %s has no snapshot",
                    row);
        });
        require(saved.isEmpty(), "the saved rows %s are not in the index", saved);
    }

    private void checkReferences(Multiset<BlockId> live) {
        Map<String, SharedBlock> shared = new HashMap<>();
        each(OmTables.SHARED_BLOCKS, shared::put);
        each(
                OmTables.DELETED,
                (row, deleted) -> deleted.getBlocksList().forEach(block -> {
                    SharedBlock held = shared.get(SharedBlocks.row(block.getId()));
                    require(
                            held == null
                                    || held.hasForward()
                                    || Segments.numberOf(block.getId().getLocalId()) > held.getLaterSegments(),
                            "deleted row %s has data of a snapshot",
                            row);
                }));
        Map<BlockId, List<String>> holders = new HashMap<>();
        each(
                OmTables.SAVED_ROWS,
                (row, value) -> value.getBlocksList()
                        .forEach(block -> holders.computeIfAbsent(block.getId(), id -> new ArrayList<>())
                                .add(row)));
        holders.forEach((id, saved) -> {
            SharedBlock counted =
                    Objects.requireNonNullElse(shared.remove(SharedBlocks.row(id)), SharedBlock.getDefaultInstance());
            require(
                    counted.getSaved() == saved.size() && counted.getLive() == live.count(id),
                    "the references to block %s are counted wrong",
                    SharedBlocks.row(id));
            if (counted.getLive() == 0) {
                SnapshotSummary.Builder summary = summary(saved.get(0));
                summary.setUsedBytes(summary.getUsedBytes() + counted.getReplicatedBytes());
            }
        });
        for (BlockId block : live.elementSet()) {
            String row = SharedBlocks.row(block);
            boolean forwarded = shared.containsKey(row) && shared.get(row).hasForward();
            if ((live.count(block) > 1 || forwarded) && !holders.containsKey(block)) {
                SharedBlock counted = Objects.requireNonNullElse(shared.remove(row), SharedBlock.getDefaultInstance());
                require(
                        counted.getSaved() == 0 && counted.getLive() == live.count(block),
                        "the copies of block %s are counted wrong",
                        row);
            }
        }
        require(shared.isEmpty(), "no saved row or copy has the shared blocks %s", shared.keySet());
    }

    private SnapshotSummary.Builder summary(String row) {
        return summaries.computeIfAbsent(Rows.bucketOf(row), bucket -> SnapshotSummary.newBuilder());
    }

    private <V> void each(Table<String, V> table, BiConsumer<String, V> check) {
        try (Cursor<String, V> all = rows.scan(table, null, null)) {
            while (all.next()) {
                check.accept(all.key(), all.value());
            }
        }
    }

    private void require(boolean holds, String message, Object value) {
        if (!holds) {
            violations.add(message.formatted(value));
        }
    }
}
