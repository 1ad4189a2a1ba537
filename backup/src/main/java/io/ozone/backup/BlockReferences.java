package io.ozone.backup;

import com.google.protobuf.ByteString;
import io.ozone.common.block.Segments;
import io.ozone.kv.Cursor;
import io.ozone.kv.Table;
import io.ozone.kv.buffer.ReplicatedStore;
import io.ozone.om.state.OmTables;
import io.ozone.wire.Block;
import io.ozone.wire.backup.CheckProgress;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.SharedBlock;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;

/** Records the blocks that the rows of OM's checkpoint refer to. It reads each table once, in order. */
final class BlockReferences {
    private static final int ROWS_PER_REPORT = 1000;

    private final String group;
    private final ReplicatedStore store;
    private final CheckFiles files;
    private final Steps steps;

    BlockReferences(String group, ReplicatedStore store, CheckFiles files, Steps steps) {
        this.group = group;
        this.store = store;
        this.files = files;
        this.steps = steps;
    }

    /** Continues after the last committed row. A block that is only in a table that is missing here would be freed. */
    void complete() throws IOException {
        for (Table<String, Key> table : List.of(OmTables.KEYS, OmTables.VERSIONS, OmTables.SAVED_ROWS)) {
            read(table, (row, key) -> key.getBlocksList().forEach(this::need));
        }
        read(OmTables.PARTS, (row, part) -> part.getBlocksList().forEach(this::need));
        read(OmTables.SHARED_BLOCKS, this::forward);
        read(OmTables.OPEN_KEYS, (row, key) -> key.getBlocksList().forEach(this::refer));
        read(OmTables.BLOCK_LEASES, (row, lease) -> lease.getBlocksList().forEach(this::refer));
        read(OmTables.DELETED, (row, deleted) -> deleted.getBlocksList().forEach(this::refer));
    }

    private <K, V> void read(Table<K, V> table, BiConsumer<K, V> action) throws IOException {
        CheckProgress.Builder progress = files.progress();
        String name = group + "/" + table.name();
        if (progress.getCompleteTablesList().contains(name)) {
            return;
        }
        K last = progress.containsLastRows(name)
                ? table.keys().decode(progress.getLastRowsOrThrow(name).toByteArray())
                : null;
        boolean isKeys = table.name().equals(OmTables.KEYS.name());
        long total = store.estimateRows(OmTables.KEYS);
        try (Cursor<K, V> rows = store.reader().scan(table, null, last)) {
            while (rows.next()) {
                action.accept(rows.key(), rows.value());
                progress.setKeys(progress.getKeys() + (isKeys ? 1 : 0));
                boolean isFull = files.isFull();
                if (isFull) {
                    progress.putLastRows(name, ByteString.copyFrom(table.keys().encode(rows.key())));
                    files.commit();
                }
                if (isKeys && (isFull || progress.getKeys() % ROWS_PER_REPORT == 0)) {
                    steps.progress("Reading keys", progress.getKeys(), Math.max(total, progress.getKeys()));
                }
            }
        }
        progress.addCompleteTables(name);
        files.commit();
    }

    /** This saves a lookup for each block of each key. The row exists only while another row names the old block. */
    private void forward(String row, SharedBlock shared) {
        if (shared.hasForward()) {
            int slash = row.indexOf('/');
            long container = Long.parseLong(row.substring(0, slash));
            files.add(container, Fact.FORWARDED, Long.parseLong(row.substring(slash + 1)));
            needSegments(shared.getForward());
        }
    }

    private void need(Block block) {
        if (block.getLength() > 0) {
            needSegments(block);
        } else {
            refer(block);
        }
    }

    private void needSegments(Block block) {
        Segments.of(block).forEach(id -> files.add(id.getContainerId(), Fact.NEEDED, id.getLocalId()));
    }

    private void refer(Block block) {
        files.add(block.getId().getContainerId(), Fact.REFERENCED, block.getId().getLocalId());
    }
}
