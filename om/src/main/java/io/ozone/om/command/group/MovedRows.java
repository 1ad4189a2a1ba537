package io.ozone.om.command.group;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.om.home.BucketTables;
import io.ozone.om.home.StoredRows;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.state.OmTables;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.DirectoryLinks;
import io.ozone.wire.Block;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.Home;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.LastPage;
import io.ozone.wire.om.Move;
import io.ozone.wire.om.MovePage;
import io.ozone.wire.om.Part;
import io.ozone.wire.om.RowPosition;
import io.ozone.wire.om.StoredRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The rows of a moving bucket, page by page: the source reads them, and the group that loses the bucket drops them. */
public final class MovedRows {
    /** Rows and blocks of one page. Other commands wait for it. */
    private static final int PAGE_WORK = 2_000;

    /** The log comes last, so a position in it has all changes up to that entry. */
    private static final List<Table<String, ?>> ORDER = Stream.concat(
                    BucketTables.BELOW_BUCKET.stream(), Stream.of(OmTables.MOVE_LOG))
            .toList();

    private interface Visitor {
        /** Returns whether there is room for another row. */
        boolean visit(Table<String, Object> table, String row, Object value);
    }

    private final Reader stored;
    private final String bucketRow;
    private RowPosition position;
    private int work;
    private int bytes;

    MovedRows(Reader stored, String bucketRow, RowPosition position) {
        this.stored = stored;
        this.bucketRow = bucketRow;
        this.position = position;
    }

    /**
     * @param stored of one moment
     * @param mostBytes the page ends with the row that exceeds this
     */
    public static MovePage read(Reader stored, Move move, RowPosition after, int mostBytes) {
        Home home = MoveSteps.require(stored, move, Home.Phase.LEAVING, Home.Phase.FROZEN);
        MovedRows rows = new MovedRows(stored, move.getBucket(), after);
        MovePage.Builder page = MovePage.newBuilder();
        boolean isCurrent = rows.walk(ORDER, (table, row, value) -> {
            for (StoredRow sent : rows.toSend(table, row, value)) {
                page.addRows(sent);
                rows.bytes += sent.getSerializedSize();
            }
            return rows.bytes < mostBytes;
        });
        if (isCurrent && home.getPhase() == Home.Phase.FROZEN) {
            page.setLast(rows.lastPage(home.getLast()));
        }
        return page.setEnd(rows.position).setIsCurrent(isCurrent).build();
    }

    private List<StoredRow> toSend(Table<String, Object> table, String row, Object value) {
        if (!(value instanceof StoredRow logged)) {
            return withAttached(table, row, value);
        }
        Table<String, Object> changed = StoredRows.table(logged.getTable());
        return stored.get(changed, logged.getKey())
                .map(now -> withAttached(changed, logged.getKey(), now))
                .orElse(List.of(logged));
    }

    /** The rows of shared blocks, and the links of earlier versions, name no bucket. Only their keys find them. */
    private List<StoredRow> withAttached(Table<String, Object> table, String row, Object value) {
        List<StoredRow> rows = new ArrayList<>(List.of(StoredRows.of(table, row, value)));
        for (String shared : sharedRowsOf(value)) {
            Optional.of(StoredRows.read(stored, OmTables.SHARED_BLOCKS, shared))
                    .filter(StoredRow::hasValue)
                    .ifPresent(rows::add);
        }
        if (hasEarlierLink(table, row, value)) {
            String path = DirectoryLinks.row(bucketRow, ((Key) value).getDirectoryId());
            rows.add(StoredRows.of(OmTables.DIRECTORY_PATHS, path, row));
        }
        return rows;
    }

    private List<String> sharedRowsOf(Object value) {
        List<Block> blocks = switch (value) {
            case Key key -> key.getBlocksList();
            case Part part -> part.getBlocksList();
            default -> List.of();
        };
        work += blocks.size();
        return blocks.stream().map(block -> SharedBlocks.row(block.getId())).toList();
    }

    private boolean hasEarlierLink(Table<?, ?> table, String row, Object value) {
        return OmTables.KEYS.equals(table)
                && Directories.isDirectory((Key) value)
                && stored.get(OmTables.DIRECTORY_LINKS, ((Key) value).getDirectoryId())
                        .filter(row::equals)
                        .isPresent();
    }

    private LastPage lastPage(LastPage stamp) {
        LastPage.Builder last = stamp.toBuilder();
        BucketTables.OF_BUCKET.forEach(table -> last.addRows(StoredRows.read(stored, table, bucketRow)));
        stored.get(OmTables.BUCKET_CONFIGURATIONS, bucketRow + "/" + BucketConfigurationKind.NOTIFICATION)
                .ifPresent(rules ->
                        rules.getNotification().getRulesList().forEach(rule -> last.addNotified(rule.getTarget())));
        return last.build();
    }

    /**
     * Drops a page of rows, and frees no block. Returns whether none is left.
     *
     * @param keepsBucket whether only the log is dropped
     */
    boolean drop(Tx tx, boolean keepsBucket) {
        List<Runnable> deletions = new ArrayList<>();
        boolean isLast = walk(keepsBucket ? List.of(OmTables.MOVE_LOG) : ORDER, (table, row, value) -> {
            deletions.add(() -> tx.delete(table, row));
            List<String> shared =
                    value instanceof StoredRow logged && logged.getTable().equals(OmTables.SHARED_BLOCKS.name())
                            ? List.of(logged.getKey())
                            : sharedRowsOf(value);
            shared.stream()
                    .filter(name -> !keepsBucket && stored.contains(OmTables.SHARED_BLOCKS, name))
                    .forEach(name -> deletions.add(() -> tx.delete(OmTables.SHARED_BLOCKS, name)));
            if (hasEarlierLink(table, row, value)) {
                deletions.add(() -> tx.delete(OmTables.DIRECTORY_LINKS, ((Key) value).getDirectoryId()));
            }
            return true;
        });
        deletions.forEach(Runnable::run);
        return isLast;
    }

    boolean isEmpty() {
        return walk(ORDER, (_, _, _) -> false);
    }

    RowPosition position() {
        return position;
    }

    /** Returns whether it has reached the end. */
    private boolean walk(List<Table<String, ?>> tables, Visitor visitor) {
        List<String> names = tables.stream().map(Table::name).toList();
        for (String name : names.subList(Math.max(0, names.indexOf(position.getTable())), names.size())) {
            if (!name.equals(position.getTable())) {
                position = RowPosition.newBuilder().setTable(name).build();
            }
            Table<String, Object> table = StoredRows.table(name);
            String after = position.getRow().isEmpty() ? null : position.getRow();
            try (Cursor<String, Object> rows = stored.scan(table, bucketRow + "/", after)) {
                while (rows.next()) {
                    position = position.toBuilder().setRow(rows.key()).build();
                    if (!visitor.visit(table, rows.key(), rows.value()) || ++work >= PAGE_WORK) {
                        return false;
                    }
                }
            }
        }
        return true;
    }
}
