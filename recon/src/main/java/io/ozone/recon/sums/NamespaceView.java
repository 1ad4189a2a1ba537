package io.ozone.recon.sums;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.TreeReader;
import io.ozone.wire.Block;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.Part;
import io.ozone.wire.om.SharedBlock;
import io.ozone.wire.recon.Amount;
import io.ozone.wire.recon.CopyProgress;
import io.ozone.wire.recon.DirectoryRow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads OM's rows and their sums as of one log entry. No method reads more than one container's keys. */
public final class NamespaceView {
    private static final int MOST_COUNTED_HOLDERS = 1000;

    private final Reader rows;

    private final List<Reader> copies;

    /** Why keys may be missing; empty = none are. */
    private final String gap;

    /** A directory, prefix, bucket, volume or the root, with all that is below it. */
    public record Directory(String id, String path, Amount amount) {
        /** 0 = the root, 1 = a volume, 2 = a bucket. */
        public int depth() {
            return path.equals("/")
                    ? 0
                    : (int) path.chars().filter(c -> c == '/').count();
        }

        String pathOf(String name) {
            return (path.equals("/") ? path : path + "/") + name;
        }
    }

    /**
     * A row with blocks in a container.
     *
     * @param position by which a list goes on after it
     * @param path empty for a shared block, and for a key in a deleted directory
     */
    public record Holder(String position, Source source, String row, Optional<String> path) {}

    /** @throws io.ozone.common.error.OzoneException NOT_READY during the first count, when sums would be too low */
    public NamespaceView(Reader rows) {
        this(rows, Map.of(), "");
    }

    /**
     * @param others the copies of the further OM groups, by their names
     * @param lag why a copy may lack keys that another has dropped; empty = all follow their logs
     */
    public NamespaceView(Reader root, Map<String, ? extends Reader> others, String lag) {
        this.rows = others.isEmpty() ? root : new RowsOfGroups(root, others);
        String found = lag;
        copies =
                Stream.<Reader>concat(Stream.of(root), others.values().stream()).toList();
        for (Reader copy : copies) {
            CopyProgress progress =
                    copy.get(SumTables.PROGRESS, SumTables.PROGRESS_ROW).orElse(CopyProgress.getDefaultInstance());
            if (!SummingStore.isComplete(progress)) {
                throw ErrorCode.NOT_READY.failure(
                        "Recon is counting the namespace: %,d rows so far", progress.getCountedRows());
            }
            Map.Entry<String, CopyProgress> moved =
                    new ArrivingBuckets(copy).findUncounted().orElse(null);
            if (moved != null) {
                found = "Recon is counting the moved bucket %s: %,d rows so far"
                        .formatted(moved.getKey(), moved.getValue().getCountedRows());
                // A new bucket, which moves too, is counted within a moment.
                if (moved.getValue().getCountedRows() > 0) {
                    throw ErrorCode.NOT_READY.failure("%s", found);
                }
            }
        }
        this.gap = found;
    }

    /** For an answer that must miss no key, because an operator may give up a container without keys. */
    public NamespaceView whole() {
        if (!gap.isEmpty()) {
            throw ErrorCode.NOT_READY.failure("%s", gap);
        }
        return this;
    }

    /** OM's rows as they are stored. */
    public Reader rows() {
        return rows;
    }

    /** @param after empty = from the first row */
    public <V> Map<String, V> page(Table<String, V> table, String prefix, String after, int limit) {
        Map<String, V> page = new LinkedHashMap<>();
        try (Cursor<String, V> cursor =
                rows.scan(table, prefix.isEmpty() ? null : prefix, after.isEmpty() ? null : after)) {
            while (page.size() < limit && cursor.next()) {
                page.put(cursor.key(), cursor.value());
            }
        }
        return page;
    }

    public Amount total(Source source) {
        return total(source.name());
    }

    /** Returns the number of keys as OM counts them for quotas and on its console. Reads the row of each bucket. */
    public long keyCount() {
        long keys = 0;
        try (Cursor<String, Bucket> buckets = rows.scan(OmTables.BUCKETS, null, null)) {
            while (buckets.next()) {
                keys += buckets.value().getUsedNamespace();
            }
        }
        return keys;
    }

    /**
     * Returns the replicated bytes that only snapshots hold. Reads the row of each bucket below the directory.
     *
     * @param directory the root, a volume or a bucket
     */
    public long snapshotBytes(Directory directory) {
        if (directory.depth() == 2) {
            return rows.get(OmTables.BUCKETS, directory.path)
                    .orElseThrow()
                    .getSnapshots()
                    .getUsedBytes();
        }
        long bytes = 0;
        try (Cursor<String, Bucket> buckets = rows.scan(OmTables.BUCKETS, directory.pathOf(""), null)) {
            while (buckets.next()) {
                bytes += buckets.value().getSnapshots().getUsedBytes();
            }
        }
        return bytes;
    }

    /** The minute of the oldest open key, upload or deletion. */
    public Optional<Long> oldestMillis(Source source) {
        String prefix = SumTables.minutesOf(source);
        return page(SumTables.TOTALS, prefix, "", 1).keySet().stream()
                .map(row -> HexFormat.fromHexDigitsToLong(row.substring(prefix.length())))
                .findFirst();
    }

    /** The keys to which no path leads any more. */
    public Amount inDeletedDirectories() {
        Tally rest = new Tally(total(Source.KEYS));
        rest.add(total(Source.VERSIONS), 1);
        rest.add(root().amount, -1);
        return rest.amount().toBuilder().clearDirectories().build();
    }

    /** Paths of volumes and buckets that have used 90 % of a quota. */
    public List<String> nearlyFull(int limit) {
        return page(SumTables.TOTALS, SumTables.NEARLY_FULL, "", limit).keySet().stream()
                .map(row -> row.substring(SumTables.NEARLY_FULL.length()))
                .toList();
    }

    /**
     * The rows with data in a container. Blocks that were forwarded out of the container are subtracted by their
     * references. That is too much for a row with several such blocks, or with a truncated one. So the rows of a small
     * container are counted, and the figures of a large one can be too low.
     */
    public Amount inContainer(long id) {
        if (copies.size() > 1) {
            // The target of a move has the forwards of a bucket before it has counted the rows that they concern.
            Tally sum = new Tally(Amount.getDefaultInstance());
            copies.forEach(copy -> sum.add(new NamespaceView(copy).inContainer(id), 1));
            return sum.amount();
        }
        Amount named = total(SumTables.container(id));
        Amount forwarded = total(SumTables.forwardedFrom(id));
        if (forwarded.getCount() == 0) {
            return named;
        }
        long bytes = Math.max(0, named.getBytes() - forwarded.getBytes());
        long count = Math.max(named.getCount() - forwarded.getCount(), Long.signum(bytes));
        if (count > 0 && named.getCount() <= MOST_COUNTED_HOLDERS) {
            count = holders(id, "", MOST_COUNTED_HOLDERS).size();
        }
        return Amount.newBuilder().setCount(count).setBytes(bytes).build();
    }

    /**
     * The rows with data in a container. Reads past the rows whose blocks were all forwarded out of it.
     *
     * @param after a holder's position; empty = from the first
     */
    public List<Holder> holders(long container, String after, int limit) {
        return total(SumTables.forwardedFrom(container)).getCount() == 0
                ? holders(container, after, limit, (source, row) -> true)
                : holdersOf(
                        container,
                        after,
                        limit,
                        block -> SharedBlocks.resolve(rows, block).getId().getContainerId() == container);
    }

    /** The rows that name a chosen block of a container, forwarded or not. May read all rows of the container. */
    public List<Holder> holdersOf(long container, String after, int limit, Predicate<Block> chosen) {
        return holders(
                container,
                after,
                limit,
                (source, row) -> blocks(source, row).stream()
                        .anyMatch(block -> block.getId().getContainerId() == container && chosen.test(block)));
    }

    private List<Holder> holders(long container, String after, int limit, BiPredicate<Source, String> chosen) {
        String prefix = SumTables.container(container);
        List<Holder> holders = new ArrayList<>();
        try (Cursor<String, Long> entries = rows.scan(SumTables.CONTAINER_KEYS, prefix, prefix + after)) {
            while (holders.size() < limit && entries.next()) {
                String position = entries.key().substring(prefix.length());
                String row = position.substring(1);
                Source source = Source.withSymbol(position.charAt(0));
                if (chosen.test(source, row)) {
                    holders.add(new Holder(position, source, row, pathOf(source, row)));
                }
            }
        }
        return holders;
    }

    private List<Block> blocks(Source source, String row) {
        return switch (rows.get(source.table, row).orElseThrow()) {
            case Key key -> key.getBlocksList();
            case Part part -> part.getBlocksList();
            case SharedBlock shared -> List.of(shared.getForward());
            default -> throw new IllegalArgumentException(source + " has no blocks");
        };
    }

    private Optional<String> pathOf(Source source, String row) {
        if (source == Source.SHARED_BLOCKS) {
            return Optional.empty();
        }
        String bucketRow = Rows.bucketOf(row);
        if (source == Source.SAVED_ROWS) {
            return Optional.of(Snapshots.describe(rows, row));
        }
        if (source != Source.KEYS) {
            return Optional.of(bucketRow + "/" + Rows.keyName(row));
        }
        if (!RowSums.isTree(rows, bucketRow)) {
            return Optional.of(row);
        }
        Deque<String> names = new ArrayDeque<>(List.of(Directories.nameOf(row)));
        for (String id = DirectorySums.idInTree(bucketRow, Directories.directoryOf(row));
                !id.equals(DirectorySums.ROOT); ) {
            DirectoryRow directory = stored(id);
            if (directory.getParent().isEmpty()) {
                return Optional.empty();
            }
            names.addFirst(directory.getName());
            id = directory.getParent();
        }
        return Optional.of("/" + String.join("/", names));
    }

    /** Returns the bucket at the end of the links. A link without such a bucket is returned itself. */
    public Bucket followLinks(Bucket bucket) {
        if (!bucket.hasSource()) {
            return bucket;
        }
        try {
            BucketName source = BucketLinks.source(rows, bucket.getVolume(), bucket.getName());
            return rows.get(OmTables.BUCKETS, Rows.bucket(source.getVolume(), source.getBucket()))
                    .orElse(bucket);
        } catch (Refusal loop) {
            return bucket;
        }
    }

    /** Replaces a link in the path with its source bucket. */
    public String followLinks(String path) {
        String[] names = path.replaceFirst("^/+", "").split("/", 3);
        if (names.length < 2) {
            return path;
        }
        String below = names.length == 2 ? "" : "/" + names[2];
        return rows.get(OmTables.BUCKETS, Rows.bucket(names[0], names[1]))
                .filter(Bucket::hasSource)
                .map(this::followLinks)
                .map(source -> Rows.bucket(source.getVolume(), source.getName()) + below)
                .orElse(path);
    }

    public Directory root() {
        return directory(DirectorySums.ROOT, "/");
    }

    /** @param path with or without slashes at its ends */
    public Optional<Directory> directory(String path) {
        Optional<Directory> found = Optional.of(root());
        for (String name : path.split("/", -1)) {
            if (!name.isEmpty()) {
                found = found.flatMap(parent -> rows.get(SumTables.CHILDREN, SumTables.child(parent.id, name))
                        .map(id -> directory(id, parent.pathOf(name))));
            }
        }
        return found;
    }

    /** The first by name. */
    public List<Directory> children(Directory parent, int limit) {
        String prefix = SumTables.child(parent.id, "");
        return page(SumTables.CHILDREN, prefix, "", limit).entrySet().stream()
                .map(child ->
                        directory(child.getValue(), parent.pathOf(child.getKey().substring(prefix.length()))))
                .toList();
    }

    /**
     * Gives the paths and current values of the keys that are in none of the directory's children.
     *
     * @return false when the directory has more entries than {@code limit}
     */
    public boolean keysIn(Directory parent, int limit, BiConsumer<String, Key> visitor) {
        int level = parent.depth() - 2;
        if (level < 0) {
            return true;
        }
        boolean flat = parent.id.endsWith("/");
        String prefix = flat ? parent.id : parent.id + "/";
        try (Cursor<String, Key> cursor = rows.scan(OmTables.KEYS, prefix, null)) {
            for (int seen = 0; cursor.next(); seen++) {
                if (seen == limit) {
                    return false;
                }
                String row = cursor.key();
                int slash = DirectorySums.prefixEnd(row, prefix.length(), flat ? level : 0);
                if (slash < 0) {
                    visitor.accept(parent.pathOf(row.substring(prefix.length())), cursor.value());
                } else if (flat) {
                    cursor.seek(row.substring(0, slash) + (char) ('/' + 1));
                }
            }
        }
        return true;
    }

    /** The current value of the key with this path. */
    public Optional<Key> key(String path) {
        String row = path.startsWith("/") ? path : "/" + path;
        return row.split("/", 4).length < 4 ? Optional.empty() : new TreeReader(rows).get(OmTables.KEYS, row);
    }

    private Directory directory(String id, String path) {
        return new Directory(id, path, stored(id).getAmount());
    }

    private DirectoryRow stored(String id) {
        return rows.get(SumTables.DIRECTORIES, id).orElse(DirectoryRow.getDefaultInstance());
    }

    private Amount total(String name) {
        return rows.get(SumTables.TOTALS, name).orElse(Amount.getDefaultInstance());
    }
}
