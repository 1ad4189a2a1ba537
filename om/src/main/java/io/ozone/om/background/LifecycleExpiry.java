package io.ozone.om.background;

import com.google.common.base.Suppliers;
import io.ozone.common.erasure.InfrequentAccess;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.kv.Table;
import io.ozone.om.rewrite.Conversion;
import io.ozone.om.rewrite.KeyRows;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.Lifecycles;
import io.ozone.om.tree.PathEntry;
import io.ozone.om.tree.TreeReader;
import io.ozone.om.tree.WriteTimes;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.om.AbortMultipartUploadCommand;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.ExpireKeysCommand;
import io.ozone.wire.om.ExpiredKey;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyRow;
import io.ozone.wire.om.Lifecycle;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.Upload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the lifecycles of buckets: deletes keys, removes versions, aborts uploads and begins transitions.
 *
 * <p>The leader reads a bucket page by page, each with the rows and rules of that moment, so it holds no old rows while
 * commands are under way. A command names the generations of the keys and of the lifecycle it was decided by, and skips
 * what has changed since. Where versions are kept, an expired key gets a delete marker, as from a client.
 * OM's replies to lookups and writes tell when a key will be deleted, so the gateway needs no second call for that.
 *
 * <p>A noncurrent version's age counts from a time stored in its row when it was put aside. Counted from the next newer
 * version, its removal would be put off each time that one is replaced. A command that removes versions for good also
 * names the key's newest version: while that one is there, nothing below it was the newest in between. The command
 * counts the newer versions to be kept again when it is applied.
 *
 * <p>A leader whose clock is wrong by years must not delete what is to be kept for years. So before each round
 * {@link GroupTime} asks the other OMs for their time, and nothing is deleted unless a majority agrees. The cleanups of
 * write sessions and uploads do the same.
 */
public final class LifecycleExpiry implements PeriodicTasks.Task {
    private static final Logger LOG = LoggerFactory.getLogger(LifecycleExpiry.class);
    private static final int PAGE_ROWS = 10_000;
    /** The cursor advances after each full page, and after so many buckets. */
    private static final int BUCKETS_IN_STEP = 100;

    /**
     * Errors that mean that the key, upload, lifecycle or bucket has changed since the rows were read. The next round
     * decides again.
     */
    static final ErrorCode[] OVERTAKEN = {
        ErrorCode.ATOMIC_WRITE_CONFLICT,
        ErrorCode.NO_SUCH_UPLOAD,
        ErrorCode.BUCKET_NOT_FOUND,
        ErrorCode.VOLUME_NOT_FOUND
    };

    private final Proposals proposals;
    private final GroupTime time;
    private final int batchSize;
    private final TaskRuns runs;
    private final Supplier<Optional<Conversion>> toInfrequentAccess;
    private GroupTime.Round round;

    /** @param batchSize most keys or versions deleted by one command */
    public LifecycleExpiry(
            Proposals proposals,
            GroupTime time,
            int batchSize,
            TaskRuns runs,
            Supplier<Optional<Conversion>> toInfrequentAccess) {
        this.toInfrequentAccess = toInfrequentAccess;
        this.runs = runs;
        this.proposals = proposals;
        this.time = time;
        this.batchSize = batchSize;
    }

    private record Place(String volume, String bucket) {}

    /** @param last last row of the page; null = there are no more */
    private record Page<T>(List<T> due, long lifecycleId, String last) {}

    @Override
    public void run() throws InterruptedException {
        String first = runs.cursor().isEmpty() || !proposals.isLeader()
                ? nextLifecycle(null)
                : runs.cursor().get(0);
        if (first == null) {
            return;
        }
        round = time.round("Lifecycles").orElse(null);
        if (round == null) {
            return;
        }
        long keys = 0;
        long versions = 0;
        long uploads = 0;
        int buckets = 0;
        OzoneException failure = null;
        Supplier<Optional<Conversion>> conversion = Suppliers.memoize(this::findConversion);
        for (String row = first; row != null; row = nextLifecycle(row)) {
            String[] parts = row.split("/", -1);
            Place place = new Place(parts[1], parts[2]);
            LifecycleCursor cursor = new LifecycleCursor(runs, row);
            try {
                Transitions transitions = new Transitions(proposals, conversion);
                keys += expireKeys(place, cursor, transitions);
                versions += new VersionExpiry(proposals, place.volume, place.bucket, batchSize, transitions)
                        .expire(round.now(), cursor);
                uploads += abortUploads(place, cursor);
            } catch (OzoneException e) {
                if (!TaskRuns.isLasting(e)) {
                    throw e;
                }
                // It would fail again, and no later bucket would get its turn.
                LOG.error("The lifecycle of {} is not carried out: {}", Rows.bucketOf(row), e.getMessage());
                failure = e;
            }
            if (++buckets % BUCKETS_IN_STEP == 0) {
                runs.advance(List.of(row));
            }
        }
        runs.advance(List.of());
        if (keys + versions + uploads > 0) {
            LOG.info("Lifecycles expired {} keys, {} versions and {} multipart uploads", keys, versions, uploads);
        }
        if (failure != null) {
            throw failure;
        }
    }

    private Optional<Conversion> findConversion() {
        Optional<Conversion> found = toInfrequentAccess.get();
        if (found.isEmpty()) {
            LOG.warn(
                    "Due transitions wait for the next run: SCM does not answer, or the cluster has too few datanodes for the code in {}",
                    InfrequentAccess.CODE.name());
        }
        return found;
    }

    /** The row of the next lifecycle; null when there is none, or when this OM no longer leads. */
    private String nextLifecycle(String last) {
        if (!proposals.isLeader()) {
            return null;
        }
        try (Snapshot rows = proposals.rows();
                Cursor<String, BucketConfiguration> found = rows.scan(OmTables.BUCKET_CONFIGURATIONS, null, last)) {
            while (found.next()) {
                // A mirror follows the lifecycle of its source.
                if (found.value().getKind() == BucketConfigurationKind.LIFECYCLE
                        && !rows.contains(OmTables.MIRRORS, Rows.bucketOf(found.key()))) {
                    return found.key();
                }
            }
        }
        return null;
    }

    private long expireKeys(Place place, LifecycleCursor cursor, Transitions transitions) throws InterruptedException {
        long expired = 0;
        for (String prefix : cursor.remaining(OmTables.KEYS, prefixes(place))) {
            String last = cursor.after(OmTables.KEYS, prefix);
            do {
                Page<ExpiredKey> page = due(OmTables.KEYS, place, prefix, last, (rows, rules, row, key, now) -> {
                    Optional<ExpiredKey> due = dueKey(rows, place, rules.getLifecycle(), row, key, now);
                    if (due.isEmpty() && transitions.concern(key)) {
                        findTransition(rows, place, rules.getLifecycle(), row, key, now)
                                .ifPresent(stored ->
                                        transitions.add(place.volume, place.bucket, rules.getUpdateId(), stored, key));
                    }
                    return due;
                });
                transitions.propose();
                if (!page.due.isEmpty()) {
                    expire(place, page);
                }
                expired += page.due.size();
                cursor.advance(OmTables.KEYS, page.last);
                last = page.last;
            } while (last != null && proposals.isLeader());
        }
        return expired;
    }

    private List<String> prefixes(Place place) {
        try (Snapshot rows = proposals.rows()) {
            return Lifecycles.of(rows, place.volume, place.bucket)
                    .map(found -> Lifecycles.prefixesOfKeys(found.getLifecycle()))
                    .orElse(List.of());
        }
    }

    private static Optional<ExpiredKey> dueKey(
            Reader rows, Place place, Lifecycle lifecycle, String row, Key key, long nowMillis) {
        String name = row.substring(Rows.bucketOf(row).length() + 1);
        return Lifecycles.expiration(lifecycle, name, key)
                .filter(earliest -> earliest.getMillis() <= nowMillis)
                // Only keys that may be due cost the reads of their directories.
                .flatMap(earliest -> Lifecycles.expiration(rows, place.volume, place.bucket, name, key))
                .filter(expiration -> expiration.getMillis() <= nowMillis)
                .map(expiration -> ExpiredKey.newBuilder()
                        .setKey(name)
                        .setUpdateId(key.getUpdateId())
                        .build());
    }

    /** The stored row of a key whose transition is due. */
    private static Optional<KeyRow> findTransition(
            Reader rows, Place place, Lifecycle lifecycle, String row, Key key, long nowMillis) {
        String name = row.substring(Rows.bucketOf(row).length() + 1);
        if (!Lifecycles.isTransitionDue(lifecycle, name, key, WriteTimes.of(key), nowMillis)) {
            return Optional.empty();
        }
        Bucket bucket = Namespace.bucket(rows, place.volume, place.bucket);
        return Lifecycles.isTransitionDue(lifecycle, name, key, WriteTimes.of(rows, bucket, name, key), nowMillis)
                ? Optional.of(KeyRows.of(
                        OmTables.KEYS,
                        Directories.areIn(bucket)
                                ? PathEntry.require(rows, bucket, name).row()
                                : row))
                : Optional.empty();
    }

    private void expire(Place place, Page<ExpiredKey> page) throws InterruptedException {
        proposals.propose(
                OmCommand.newBuilder()
                        .setExpireKeys(ExpireKeysCommand.newBuilder()
                                .setVolume(place.volume)
                                .setBucket(place.bucket)
                                .setLifecycleId(page.lifecycleId)
                                .addAllKeys(page.due))
                        .build(),
                OVERTAKEN);
    }

    private long abortUploads(Place place, LifecycleCursor cursor) throws InterruptedException {
        long aborted = 0;
        String last = cursor.after(OmTables.UPLOADS, "");
        do {
            Page<String> page = due(
                    OmTables.UPLOADS,
                    place,
                    "",
                    last,
                    (rows, rules, row, upload, now) -> dueUpload(rules.getLifecycle(), row, upload, now));
            for (String row : page.due) {
                abort(place, row, page.lifecycleId);
            }
            aborted += page.due.size();
            cursor.advance(OmTables.UPLOADS, page.last);
            last = page.last;
        } while (last != null && proposals.isLeader());
        return aborted;
    }

    private static Optional<String> dueUpload(Lifecycle lifecycle, String row, Upload upload, long nowMillis) {
        return Lifecycles.abortion(lifecycle, Rows.keyName(row), upload)
                .filter(abortion -> abortion.getMillis() <= nowMillis)
                .map(abortion -> row);
    }

    /** Proposes one command per upload, because each may have ten thousand parts. */
    private void abort(Place place, String row, long lifecycleId) throws InterruptedException {
        proposals.propose(
                OmCommand.newBuilder()
                        .setAbortMultipartUpload(AbortMultipartUploadCommand.newBuilder()
                                .setVolume(place.volume)
                                .setBucket(place.bucket)
                                .setKey(Rows.keyName(row))
                                .setUploadId(Rows.uploadIdOf(row))
                                .setLifecycleId(lifecycleId))
                        .build(),
                OVERTAKEN);
    }

    private interface Finding<V, T> {
        Optional<T> due(Reader rows, BucketConfiguration rules, String row, V value, long nowMillis);
    }

    /** Reads one page of the bucket's rows in a table, below a prefix of key names. */
    private <V, T> Page<T> due(
            Table<String, V> table, Place place, String prefix, String after, Finding<V, T> finding) {
        long now = round.now();
        List<T> due = new ArrayList<>();
        try (Snapshot rows = proposals.rows();
                Cursor<String, V> found =
                        new TreeReader(rows).scan(table, Rows.keysOf(place.volume, place.bucket) + prefix, after)) {
            BucketConfiguration rules =
                    Lifecycles.of(rows, place.volume, place.bucket).orElse(BucketConfiguration.getDefaultInstance());
            String last = null;
            for (int seen = 0; seen < PAGE_ROWS && due.size() < batchSize; seen++) {
                if (!rules.hasLifecycle() || !found.next()) {
                    return new Page<>(due, rules.getUpdateId(), null);
                }
                last = found.key();
                finding.due(rows, rules, last, found.value(), now).ifPresent(due::add);
            }
            return new Page<>(due, rules.getUpdateId(), last);
        }
    }
}
