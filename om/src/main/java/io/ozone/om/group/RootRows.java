package io.ozone.om.group;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.kv.Applied;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.kv.Table;
import io.ozone.om.home.BucketTables;
import io.ozone.om.home.Homes;
import io.ozone.om.home.StoredRows;
import io.ozone.om.state.LookupPending;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.GroupRowsReply;
import io.ozone.wire.om.GroupRowsRequest;
import io.ozone.wire.om.StoredRow;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Adds the root's volumes, links, identities and tokens to the rows of another group. They are fetched when a call
 * needs them, and kept while the root confirms their revision. So a call sees the rows of one moment, which is at most
 * two seconds before its start, and the root's load does not follow the number of calls. Thread-safe.
 */
public final class RootRows {
    private static final long LONGEST_NANOS = Homes.ROWS_KEPT.toNanos();

    /** Calls go on while the root is asked. */
    private static final long CONFIRMED_AFTER_NANOS = Duration.ofSeconds(1).toNanos();

    private static final int MOST_ANSWERS = 100_000;
    private static final String ROOT_RESTORED = "#ROOT_RESTORED";
    private static final GroupRowsRequest REVISION = GroupRowsRequest.getDefaultInstance();

    /** @param askedNanos when the latest question was sent whose answer had this revision */
    private record Revision(long number, long askedNanos, Map<GroupRowsRequest, List<StoredRow>> answers) {}

    private final OtherGroups groups;
    private final Executor threads;
    private final Clock clock;
    private final Map<GroupRowsRequest, CompletableFuture<Void>> asking = new ConcurrentHashMap<>();
    private final FarConfigurations configurations;
    private volatile Revision latest;

    public RootRows(OtherGroups groups, Executor threads, Clock clock) {
        this.groups = groups;
        this.threads = threads;
        this.clock = clock;
        this.configurations = new FarConfigurations(groups, threads, Homes.ROWS_KEPT);
        this.latest = new Revision(-1, clock.nanos() - LONGEST_NANOS, Map.of());
    }

    /** With several groups, the result may throw {@link LookupPending}. */
    public Reader addTo(Reader own) {
        return new Joined(own, latest);
    }

    /** As {@link #addTo(Reader)}. */
    public Snapshot addTo(Snapshot own) {
        return new JoinedSnapshot(own, new Joined(own, latest));
    }

    /** @param joined from {@link #addTo(Reader)}, in a group that is not the root */
    public static boolean awaitsConfirmation(Reader joined) {
        return joined.contains(OmTables.META, ROOT_RESTORED);
    }

    private List<StoredRow> find(Revision revision, long age, Table<?, ?> table, String key, boolean isPrefix) {
        GroupRowsRequest wanted = GroupRowsRequest.newBuilder()
                .setTable(table.name())
                .setKey(key)
                .setIsPrefix(isPrefix)
                .build();
        List<StoredRow> rows = revision.answers.get(wanted);
        if (rows == null || age >= LONGEST_NANOS) {
            throw new LookupPending("The root group has not answered yet", ask(rows == null ? wanted : REVISION));
        }
        if (clock.nanos() - latest.askedNanos >= CONFIRMED_AFTER_NANOS) {
            var _ = ask(REVISION);
        }
        return rows;
    }

    private CompletableFuture<Void> ask(GroupRowsRequest wanted) {
        CompletableFuture<Void> own = new CompletableFuture<>();
        CompletableFuture<Void> earlier = asking.putIfAbsent(wanted, own);
        if (earlier != null) {
            return earlier;
        }
        var _ = own.completeAsync(
                () -> {
                    try {
                        long askedNanos = clock.nanos();
                        GroupRowsReply reply = groups.call(
                                Homes.ROOT,
                                (stub, to) -> stub.readGroupRows(
                                        wanted.toBuilder().setTo(to).build()));
                        keep(wanted, reply, askedNanos);
                        return null;
                    } catch (OzoneException e) {
                        // The client must not take a hint at the root's leader for one at this group's.
                        throw ErrorCode.NOT_READY.failure("The root group does not answer: %s", e.getMessage());
                    } finally {
                        asking.remove(wanted);
                    }
                },
                threads);
        return own;
    }

    private synchronized void keep(GroupRowsRequest wanted, GroupRowsReply reply, long askedNanos) {
        boolean isSame = reply.getRevision() == latest.number && latest.answers.size() < MOST_ANSWERS;
        if (askedNanos - latest.askedNanos >= 0) {
            latest = new Revision(reply.getRevision(), askedNanos, isSame ? latest.answers : new ConcurrentHashMap<>());
        } else if (!isSame) {
            return;
        }
        latest.answers.put(wanted, reply.getRowsList());
    }

    private final class Joined implements Reader {
        private final Reader own;
        private final Revision revision;

        /** At the call's start. A long query would otherwise begin again and again. */
        private final long age;

        Joined(Reader own, Revision revision) {
            this.own = own;
            this.revision = revision;
            this.age = clock.nanos() - revision.askedNanos;
        }

        private boolean isRoot() {
            return Homes.stateOf(own).getName().equals(Homes.ROOT);
        }

        @Override
        @SuppressWarnings("unchecked")
        public <K, V> Optional<V> get(Table<K, V> table, K key) {
            if (OmTables.BUCKET_CONFIGURATIONS.equals(table)) {
                return (Optional<V>) configurations.get(own, (String) key);
            }
            if (OmTables.META.equals(table) && ROOT_RESTORED.equals(key)) {
                return StoredRows.valueOf(
                        table,
                        find(revision, age, table, OmTables.RESTORED, false).getFirst());
            }
            Optional<V> found = own.get(table, key);
            // A name without a bucket here may be a link.
            if (found.isPresent() || !(BucketTables.isOfRoot(table) || OmTables.BUCKETS.equals(table)) || isRoot()) {
                return found;
            }
            return find(revision, age, table, (String) key, false).stream()
                    .findFirst()
                    .flatMap(row -> StoredRows.valueOf(table, row));
        }

        @Override
        public <K, V> Cursor<K, V> scan(Table<K, V> table, @Nullable K prefix, @Nullable K startAfter) {
            if (!BucketTables.isOfRoot(table) || isRoot()) {
                return own.scan(table, prefix, startAfter);
            }
            List<StoredRow> rows = find(revision, age, table, prefix == null ? "" : (String) prefix, true).stream()
                    .filter(row -> startAfter == null || Rows.compare(row.getKey(), (String) startAfter) > 0)
                    .toList();
            return new ListCursor<>(table, rows);
        }
    }

    private record JoinedSnapshot(Snapshot own, Reader joined) implements Snapshot {
        @Override
        public <K, V> Optional<V> get(Table<K, V> table, K key) {
            return joined.get(table, key);
        }

        @Override
        public <K, V> Cursor<K, V> scan(Table<K, V> table, @Nullable K prefix, @Nullable K startAfter) {
            return joined.scan(table, prefix, startAfter);
        }

        @Override
        public Applied applied() {
            return own.applied();
        }

        @Override
        public void close() {
            own.close();
        }
    }

    private static final class ListCursor<K, V> implements Cursor<K, V> {
        private final Table<K, V> table;
        private final List<StoredRow> rows;
        private int index = -1;

        ListCursor(Table<K, V> table, List<StoredRow> rows) {
            this.table = table;
            this.rows = rows;
        }

        @Override
        public boolean next() {
            return ++index < rows.size();
        }

        @Override
        @SuppressWarnings("unchecked")
        public K key() {
            return (K) rows.get(index).getKey();
        }

        @Override
        public V value() {
            return StoredRows.valueOf(table, rows.get(index)).orElseThrow();
        }

        @Override
        public void seek(K key) {
            while (index + 1 < rows.size() && Rows.compare(rows.get(index + 1).getKey(), (String) key) < 0) {
                index++;
            }
        }

        @Override
        public void close() {}
    }
}
