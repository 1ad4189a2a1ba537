package io.ozone.backup;

import io.ozone.common.block.Segments;
import io.ozone.kv.Codec;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Schema;
import io.ozone.kv.Table;
import io.ozone.kv.rocks.Batch;
import io.ozone.kv.rocks.Store;
import io.ozone.kv.rocks.StoreOptions;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.TreeReader;
import io.ozone.raft.storage.StoreFiles;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the names of the keys that need unreadable segments. The sort carries no names, so this reads the rows again,
 * but only if there are such segments. These are kept on disk, because all of them are unreadable in an outage.
 */
final class UnreadableKeys implements AutoCloseable {
    private static final Table<byte[], Long> SEGMENTS = new Table<>("segments", Codec.BYTES, Codec.LONG);
    private static final int KEYS_PER_REPORT = 1000;

    private final BlockCheck.Findings findings;
    private final Store store;
    private final Set<Long> containers = new HashSet<>();
    private long keysRead;
    private long reported;

    /** @param directory is replaced */
    UnreadableKeys(Path directory, BlockCheck.Findings findings) throws IOException {
        this.findings = findings;
        StoreFiles.delete(directory);
        store = Store.open(directory, new Schema("unreadable", List.of(SEGMENTS)), StoreOptions.defaults());
    }

    void add(long container, LongStream segments) {
        Batch batch = store.batch();
        segments.forEach(localId -> batch.put(SEGMENTS, key(container, localId), 0L));
        if (batch.size() > 0) {
            containers.add(container);
            store.write(batch);
        }
    }

    long reported() {
        return reported;
    }

    /** @param rows of one OM group, without the buckets that it does not serve */
    void report(Reader rows, long keys, Steps steps) {
        if (containers.isEmpty()) {
            return;
        }
        Set<String> damagedBuckets = new TreeSet<>();
        forEach(rows, OmTables.KEYS, null, (row, key) -> {
            if (findUnreadable(rows, key.getBlocksList()).isPresent()) {
                damagedBuckets.add(Rows.bucketOf(row));
            }
            if (++keysRead % KEYS_PER_REPORT == 0) {
                steps.progress("Finding unreadable keys", keysRead, keys);
            }
        });
        // The stored row of a file has the id of its directory in place of the path.
        for (String bucket : damagedBuckets) {
            forEach(
                    new TreeReader(rows),
                    OmTables.KEYS,
                    bucket + "/",
                    (path, key) -> report(rows, () -> path, key.getBlocksList()));
        }
        forEach(
                rows,
                OmTables.VERSIONS,
                null,
                (row, key) -> report(
                        rows,
                        () -> row.substring(0, row.indexOf(0)) + " version " + key.getVersion(),
                        key.getBlocksList()));
        forEach(
                rows,
                OmTables.PARTS,
                null,
                (row, part) -> report(rows, () -> row.replace("\0", " upload "), part.getBlocksList()));
        forEach(
                rows,
                OmTables.SAVED_ROWS,
                null,
                (row, key) -> report(rows, () -> Snapshots.describe(rows, row), key.getBlocksList()));
    }

    private void report(Reader rows, Supplier<String> name, List<Block> blocks) {
        findUnreadable(rows, blocks).ifPresent(block -> {
            reported++;
            findings.unreadable(name.get(), block);
        });
    }

    /** Resolves whatever the bucket's row says, because the files of a deleted bucket can outlive that row. */
    private Optional<BlockId> findUnreadable(Reader rows, List<Block> blocks) {
        return blocks.stream()
                .filter(block -> block.getLength() > 0)
                .map(block -> SharedBlocks.resolve(rows, block))
                .filter(block -> containers.contains(block.getId().getContainerId()))
                .filter(block -> Segments.of(block)
                        .anyMatch(id -> store.contains(SEGMENTS, key(id.getContainerId(), id.getLocalId()))))
                .map(Block::getId)
                .findFirst();
    }

    private static <K, V> void forEach(Reader rows, Table<K, V> table, @Nullable K prefix, BiConsumer<K, V> action) {
        try (Cursor<K, V> cursor = rows.scan(table, prefix, null)) {
            while (cursor.next()) {
                action.accept(cursor.key(), cursor.value());
            }
        }
    }

    private static byte[] key(long container, long localId) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(container)
                .putLong(localId)
                .array();
    }

    @Override
    public void close() {
        store.abandon();
    }
}
