package io.ozone.recon.sums;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.om.home.BucketTables;
import io.ozone.om.home.Homes;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.recon.Amount;
import io.ozone.wire.recon.DirectoryRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The copies of all OM groups as one. What lies in a bucket comes from the group that the root names, and totals are
 * added up. So while the source of a move drops a bucket, the totals above that bucket are too high.
 */
@NullMarked
final class RowsOfGroups implements Reader {
    private final Reader root;
    private final Map<String, ? extends Reader> others;

    /** The root first. */
    private final List<Reader> all;

    RowsOfGroups(Reader root, Map<String, ? extends Reader> others) {
        this.root = root;
        this.others = others;
        this.all =
                Stream.<Reader>concat(Stream.of(root), others.values().stream()).toList();
    }

    @Override
    public <K, V> Optional<V> get(Table<K, V> table, K key) {
        Stream<V> found = copiesOf(table, key).stream().flatMap(copy -> copy.get(table, key).stream());
        // The index of a container still names the rows that the source of a move has not dropped yet.
        return found.reduce(RowsOfGroups::combine)
                .or(() -> BucketTables.isBelowBucket(table) ? findInAny(table, key) : Optional.empty());
    }

    private <K, V> Optional<V> findInAny(Table<K, V> table, K key) {
        return all.stream().flatMap(copy -> copy.get(table, key).stream()).findFirst();
    }

    @Override
    public <K, V> Cursor<K, V> scan(Table<K, V> table, @Nullable K prefix, @Nullable K startAfter) {
        List<Reader> copies = copiesOf(table, prefix);
        return copies.size() == 1
                ? copies.getFirst().scan(table, prefix, startAfter)
                : new Merged<>(copies.stream()
                        .map(copy -> copy.scan(table, prefix, startAfter))
                        .toList());
    }

    /** @param key or a prefix */
    private List<Reader> copiesOf(Table<?, ?> table, @Nullable Object key) {
        String name = key instanceof String text ? text : "";
        if (BucketTables.isOfRoot(table) || OmTables.BUCKETS.equals(table) || OmTables.DELETION_HOLDS.equals(table)) {
            return List.of(root);
        }
        if (SumTables.TOTALS.equals(table)) {
            return name.equals(Source.BUCKETS.name()) || name.startsWith(SumTables.NEARLY_FULL) ? List.of(root) : all;
        }
        if (SumTables.DIRECTORIES.equals(table) || SumTables.CHILDREN.equals(table)) {
            // The id of a directory begins like the rows of its bucket.
            int end = name.indexOf('\0');
            return BucketTables.bucketOf(OmTables.KEYS, end < 0 ? name : name.substring(0, end))
                    .map(this::ownerOf)
                    .orElse(SumTables.CHILDREN.equals(table) ? List.of(root) : all);
        }
        return BucketTables.bucketOf(table, key).map(this::ownerOf).orElse(all);
    }

    private List<Reader> ownerOf(String bucketRow) {
        Reader other = others.get(Homes.homeOf(root, bucketRow).getRoute().getGroup());
        return List.of(other == null ? root : other);
    }

    @SuppressWarnings("unchecked")
    private static <V> V combine(V first, V second) {
        return switch (first) {
            case Amount amount -> (V) sum(amount, (Amount) second);
            case DirectoryRow row ->
                (V) row.toBuilder()
                        .setAmount(sum(row.getAmount(), ((DirectoryRow) second).getAmount()))
                        .build();
            default -> first;
        };
    }

    private static Amount sum(Amount first, Amount second) {
        Tally tally = new Tally(first);
        tally.add(second, 1);
        return tally.amount();
    }

    /** For tables with names as keys. */
    private static final class Merged<K, V> implements Cursor<K, V> {
        private final List<Cursor<K, V>> cursors;

        /** Those that stand on a row, in the order of {@link #cursors}. */
        private final List<Cursor<K, V>> alive;

        /** Those that stand on the current row, or before their first. */
        private List<Cursor<K, V>> current;

        Merged(List<Cursor<K, V>> cursors) {
            this.cursors = cursors;
            this.alive = new ArrayList<>(cursors);
            this.current = cursors;
        }

        @Override
        public boolean next() {
            for (Cursor<K, V> cursor : current) {
                if (!cursor.next()) {
                    alive.remove(cursor);
                }
            }
            Optional<K> least =
                    alive.stream().map(Cursor::key).min(Comparator.comparing(String.class::cast, Rows::compare));
            current = alive.stream()
                    .filter(cursor -> cursor.key().equals(least.orElseThrow()))
                    .toList();
            return least.isPresent();
        }

        @Override
        public K key() {
            return current.getFirst().key();
        }

        @Override
        public V value() {
            return current.stream()
                    .map(Cursor::value)
                    .reduce(RowsOfGroups::combine)
                    .orElseThrow();
        }

        @Override
        public void seek(K key) {
            List<Cursor<K, V>> behind = new ArrayList<>(current);
            alive.stream()
                    .filter(cursor -> !behind.contains(cursor) && Rows.compare((String) cursor.key(), (String) key) < 0)
                    .toList()
                    .forEach(behind::add);
            behind.forEach(cursor -> cursor.seek(key));
            current = behind;
        }

        @Override
        public void close() {
            cursors.forEach(Cursor::close);
        }
    }
}
