package io.ozone.om.rewrite;

import io.ozone.common.erasure.Schemes;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.om.state.BlockMarks;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.Replication;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyRow;
import io.ozone.wire.om.RewriteBacklog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Follows each change of a row with the list of the rows that have marked blocks, and with the sums of that list. It
 * lies below the snapshots, so it also sees saved rows. Commands need not know of it.
 */
public record RewriteQueue(Tx tx, Stamp stamp) implements Tx {
    @Override
    public <K, V> Optional<V> get(Table<K, V> table, K key) {
        return tx.get(table, key);
    }

    @Override
    public <K, V> Cursor<K, V> scan(Table<K, V> table, @Nullable K prefix, @Nullable K startAfter) {
        return tx.scan(table, prefix, startAfter);
    }

    @Override
    public <K, V> void put(Table<K, V> table, K key, V value) {
        if (KeyRows.includes(table)) {
            follow(table, key, (Key) value);
        }
        tx.put(table, key, value);
    }

    @Override
    public <K, V> void delete(Table<K, V> table, K key) {
        if (KeyRows.includes(table)) {
            follow(table, key, Key.getDefaultInstance());
        }
        tx.delete(table, key);
    }

    /** Its row in {@link OmTables#REWRITE_BACKLOGS}. This and the names of entries are stored format. */
    public static String nameOf(RewriteBacklog backlog) {
        return backlog.getBucket() + "/" + Schemes.name(backlog.getReplication());
    }

    /** Prefix of its rows in {@link OmTables#REWRITES}. */
    public static String entriesOf(RewriteBacklog backlog) {
        return nameOf(backlog) + "/";
    }

    public static KeyRow rowOf(RewriteBacklog backlog, String entry) {
        int start = entriesOf(backlog).length();
        return KeyRow.newBuilder()
                .setTableValue(entry.charAt(start) - '0')
                .setRow(backlog.getBucket() + entry.substring(start + 1))
                .build();
    }

    public static boolean isEmpty(Reader stored) {
        try (Cursor<String, RewriteBacklog> rows = stored.scan(OmTables.REWRITE_BACKLOGS, null, null)) {
            return !rows.next();
        }
    }

    /** @param prefix null = those of all buckets */
    public static List<RewriteBacklog> backlogs(Reader stored, @Nullable String prefix) {
        List<RewriteBacklog> found = new ArrayList<>();
        try (Cursor<String, RewriteBacklog> rows = stored.scan(OmTables.REWRITE_BACKLOGS, prefix, null)) {
            while (rows.next()) {
                found.add(rows.value());
            }
        }
        return found;
    }

    private <K> void follow(Table<K, ?> table, K row, Key after) {
        Key before = tx.get(table, row).map(Key.class::cast).orElse(Key.getDefaultInstance());
        if (after.hasReplication() && after.getObjectId() != before.getObjectId()) {
            Passes.noteArrival(tx, KeyRows.of(table, (String) row), after);
        }
        Marked old = Marked.in(before);
        Marked now = Marked.in(after);
        if (old.blocks == 0 && now.blocks == 0) {
            return;
        }
        KeyRow name = KeyRows.of(table, (String) row);
        if (before.getReplication().equals(after.getReplication())) {
            change(name, after.getReplication(), old, now);
        } else {
            change(name, before.getReplication(), old, Marked.NONE);
            change(name, after.getReplication(), Marked.NONE, now);
        }
    }

    private void change(KeyRow name, Replication wanted, Marked before, Marked after) {
        if (before.equals(after)) {
            return;
        }
        RewriteBacklog empty = RewriteBacklog.newBuilder()
                .setBucket(Rows.bucketOf(name.getRow()))
                .setReplication(wanted)
                .build();
        String entry = entriesOf(empty)
                + name.getTableValue()
                + name.getRow().substring(empty.getBucket().length());
        if (after.blocks == 0) {
            tx.delete(OmTables.REWRITES, entry);
        } else if (before.blocks == 0) {
            tx.put(OmTables.REWRITES, entry, "");
        }
        RewriteBacklog old = tx.get(OmTables.REWRITE_BACKLOGS, nameOf(empty)).orElse(empty);
        RewriteBacklog.Builder backlog = old.toBuilder()
                .setRows(old.getRows() + Integer.signum(after.blocks) - Integer.signum(before.blocks))
                .setBytes(old.getBytes() + after.bytes - before.bytes);
        if (old.getRows() == 0 || after.blocks < before.blocks) {
            backlog.setProgressMillis(stamp.timeMillis());
        }
        if (backlog.getRows() == 0) {
            tx.delete(OmTables.REWRITE_BACKLOGS, nameOf(empty));
        } else {
            tx.put(OmTables.REWRITE_BACKLOGS, nameOf(empty), backlog.build());
        }
    }

    private record Marked(int blocks, long bytes) {
        static final Marked NONE = new Marked(0, 0);

        static Marked in(Key row) {
            int blocks = 0;
            long bytes = 0;
            for (Block block : row.getBlocksList()) {
                if (BlockMarks.isMarked(block)) {
                    blocks++;
                    bytes += block.getLength();
                }
            }
            return blocks == 0 ? NONE : new Marked(blocks, bytes);
        }
    }
}
