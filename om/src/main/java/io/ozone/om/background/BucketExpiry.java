package io.ozone.om.background;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.kv.Table;
import io.ozone.om.background.LifecycleCursor.Position;
import io.ozone.om.rewrite.KeyRows;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.Lifecycles;
import io.ozone.om.tree.PathEntry;
import io.ozone.om.tree.TreeReader;
import io.ozone.om.tree.WriteTimes;
import io.ozone.wire.om.AbortMultipartUploadCommand;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.ExpireKeysCommand;
import io.ozone.wire.om.ExpiredKey;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyRow;
import io.ozone.wire.om.Lifecycle;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.Upload;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Carries out the lifecycle of one bucket, in turns: first for its keys, then for its versions and its uploads. */
@NullMarked
final class BucketExpiry {
    private static final int PAGE_ROWS = 10_000;

    /** What the buckets of one run have expired. */
    static final class Totals {
        long keys;
        long versions;
        long uploads;
    }

    /** The rows of a table whose names begin with a prefix. */
    private record Range(Table<String, ?> table, String prefix) {}

    /** @param last last row of the page; null = there are no more */
    private record Page<T>(
            List<T> due, long lifecycleId, @Nullable String last) {}

    private final Proposals proposals;
    private final String lifecycleRow;
    private final String volume;
    private final String bucket;
    private final int batchSize;
    private final Transitions transitions;
    private final Totals expired;

    /** The ranges that are not done; empty before the first turn. */
    private final Deque<Range> ranges = new ArrayDeque<>();

    private Position position;

    /** The walk through the first range. It lasts for several turns, because one key's versions can fill many pages. */
    private @Nullable VersionWalk walk;

    /** @param batchSize most keys or versions deleted by one command */
    BucketExpiry(Proposals proposals, Position position, int batchSize, Transitions transitions, Totals expired) {
        this.proposals = proposals;
        this.position = position;
        this.batchSize = batchSize;
        this.transitions = transitions;
        this.expired = expired;
        lifecycleRow = position.lifecycle();
        String[] names = lifecycleRow.split("/", -1);
        volume = names[1];
        bucket = names[2];
    }

    Position position() {
        return position;
    }

    /** Continues until a page is full, and returns whether the bucket needs another turn. */
    boolean takeTurn(long nowMillis) throws InterruptedException {
        if (ranges.isEmpty()) {
            ranges.addAll(remainingRanges());
        }
        for (; !ranges.isEmpty(); ranges.remove()) {
            Range range = ranges.element();
            String last = expirePage(range, nowMillis);
            if (last != null) {
                position = new Position(lifecycleRow, range.table.name(), last);
                return true;
            }
        }
        return false;
    }

    /** The ranges from the position on. All, if the rules have changed around the position. */
    private List<Range> remainingRanges() {
        List<Range> all = new ArrayList<>();
        String keys = Rows.keysOf(volume, bucket);
        try (Snapshot rows = proposals.rows()) {
            Lifecycle lifecycle = rules(rows).getLifecycle();
            Lifecycles.prefixesOfKeys(lifecycle).forEach(prefix -> all.add(new Range(OmTables.KEYS, keys + prefix)));
            Lifecycles.prefixesOfVersions(lifecycle)
                    .forEach(prefix -> all.add(new Range(OmTables.VERSIONS, keys + prefix)));
        }
        all.add(new Range(OmTables.UPLOADS, keys));
        List<Range> rest = all.stream().dropWhile(range -> !isIn(range)).toList();
        return rest.isEmpty() ? all : rest;
    }

    private boolean isIn(Range range) {
        return range.table.name().equals(position.table()) && position.row().startsWith(range.prefix);
    }

    /** Empty if the bucket has lost its lifecycle, or has become a mirror, since its first turn. */
    private BucketConfiguration rules(Reader rows) {
        return Lifecycles.of(rows, volume, bucket)
                .filter(found -> !rows.contains(OmTables.MIRRORS, Rows.bucket(volume, bucket)))
                .orElse(BucketConfiguration.getDefaultInstance());
    }

    /** Returns the row after which the range continues; null = the range is done. */
    private @Nullable String expirePage(Range range, long nowMillis) throws InterruptedException {
        String after = isIn(range) ? position.row() : null;
        if (range.table.equals(OmTables.KEYS)) {
            return expireKeys(range.prefix, after, nowMillis);
        }
        return range.table.equals(OmTables.VERSIONS)
                ? expireVersions(range.prefix, after, nowMillis)
                : abortUploads(range.prefix, after, nowMillis);
    }

    private @Nullable String expireKeys(String prefix, @Nullable String after, long now) throws InterruptedException {
        Page<ExpiredKey> page = read(OmTables.KEYS, prefix, after, (rows, rules, row, key) -> {
            Optional<ExpiredKey> due = dueKey(rows, rules.getLifecycle(), row, key, now);
            if (due.isEmpty() && transitions.concern(key)) {
                findTransition(rows, rules.getLifecycle(), row, key, now)
                        .ifPresent(stored -> transitions.add(volume, bucket, rules.getUpdateId(), stored, key));
            }
            return due;
        });
        transitions.propose();
        if (!page.due.isEmpty()) {
            expire(page);
        }
        expired.keys += page.due.size();
        return page.last;
    }

    private Optional<ExpiredKey> dueKey(Reader rows, Lifecycle lifecycle, String row, Key key, long nowMillis) {
        String name = row.substring(Rows.bucketOf(row).length() + 1);
        return Lifecycles.expiration(lifecycle, name, key)
                .filter(earliest -> earliest.getMillis() <= nowMillis)
                // Only keys that may be due cost the reads of their directories.
                .flatMap(earliest -> Lifecycles.expiration(rows, volume, bucket, name, key))
                .filter(expiration -> expiration.getMillis() <= nowMillis)
                .map(expiration -> ExpiredKey.newBuilder()
                        .setKey(name)
                        .setUpdateId(key.getUpdateId())
                        .build());
    }

    /** The stored row of a key whose transition is due. */
    private Optional<KeyRow> findTransition(Reader rows, Lifecycle lifecycle, String row, Key key, long nowMillis) {
        String name = row.substring(Rows.bucketOf(row).length() + 1);
        if (!Lifecycles.isTransitionDue(lifecycle, name, key, WriteTimes.of(key), nowMillis)) {
            return Optional.empty();
        }
        Bucket found = Namespace.bucket(rows, volume, bucket);
        return Lifecycles.isTransitionDue(lifecycle, name, key, WriteTimes.of(rows, found, name, key), nowMillis)
                ? Optional.of(KeyRows.of(
                        OmTables.KEYS,
                        Directories.areIn(found)
                                ? PathEntry.require(rows, found, name).row()
                                : row))
                : Optional.empty();
    }

    private void expire(Page<ExpiredKey> page) throws InterruptedException {
        proposals.propose(
                OmCommand.newBuilder()
                        .setExpireKeys(ExpireKeysCommand.newBuilder()
                                .setVolume(volume)
                                .setBucket(bucket)
                                .setLifecycleId(page.lifecycleId)
                                .addAllKeys(page.due))
                        .build(),
                LifecycleExpiry.OVERTAKEN);
    }

    private @Nullable String expireVersions(String prefix, @Nullable String after, long now)
            throws InterruptedException {
        VersionWalk current = walk == null ? new VersionWalk(prefix, after) : walk;
        VersionExpiry page;
        try (Snapshot rows = proposals.rows().withoutCaching()) {
            BucketConfiguration rules = rules(rows);
            page = new VersionExpiry(volume, bucket, rules, now, batchSize, transitions);
            walk = rules.hasLifecycle() && current.page(rows, PAGE_ROWS, page) ? current : null;
        }
        expired.versions += page.propose(proposals);
        transitions.propose();
        return walk == null ? null : walk.beforeKey();
    }

    private @Nullable String abortUploads(String prefix, @Nullable String after, long now) throws InterruptedException {
        Page<String> page = read(
                OmTables.UPLOADS,
                prefix,
                after,
                (rows, rules, row, upload) -> dueUpload(rules.getLifecycle(), row, upload, now));
        for (String row : page.due) {
            abort(row, page.lifecycleId);
        }
        expired.uploads += page.due.size();
        return page.last;
    }

    private static Optional<String> dueUpload(Lifecycle lifecycle, String row, Upload upload, long nowMillis) {
        return Lifecycles.abortion(lifecycle, Rows.keyName(row), upload)
                .filter(abortion -> abortion.getMillis() <= nowMillis)
                .map(abortion -> row);
    }

    /** Proposes one command per upload, because each may have ten thousand parts. */
    private void abort(String row, long lifecycleId) throws InterruptedException {
        proposals.propose(
                OmCommand.newBuilder()
                        .setAbortMultipartUpload(AbortMultipartUploadCommand.newBuilder()
                                .setVolume(volume)
                                .setBucket(bucket)
                                .setKey(Rows.keyName(row))
                                .setUploadId(Rows.uploadIdOf(row))
                                .setLifecycleId(lifecycleId))
                        .build(),
                LifecycleExpiry.OVERTAKEN);
    }

    private interface Finding<V, T> {
        Optional<T> due(Reader rows, BucketConfiguration rules, String row, V value);
    }

    private <V, T> Page<T> read(Table<String, V> table, String prefix, @Nullable String after, Finding<V, T> finding) {
        List<T> due = new ArrayList<>();
        try (Snapshot rows = proposals.rows().withoutCaching();
                Cursor<String, V> found = new TreeReader(rows).scan(table, prefix, after)) {
            BucketConfiguration rules = rules(rows);
            String last = null;
            for (int seen = 0; seen < PAGE_ROWS && due.size() < batchSize; seen++) {
                if (!rules.hasLifecycle() || !found.next()) {
                    return new Page<>(due, rules.getUpdateId(), null);
                }
                last = found.key();
                finding.due(rows, rules, last, found.value()).ifPresent(due::add);
            }
            return new Page<>(due, rules.getUpdateId(), last);
        }
    }
}
