package io.ozone.om.background;

import com.google.common.base.Suppliers;
import io.ozone.common.erasure.InfrequentAccess;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.kv.Cursor;
import io.ozone.kv.Snapshot;
import io.ozone.om.background.LifecycleCursor.Position;
import io.ozone.om.rewrite.Conversion;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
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
 * <p>Buckets take turns of one page ({@link BucketExpiry}), so a bucket with a billion keys delays no other. The cursor
 * is stored once a minute. The next leader reads that minute's pages again, which is harmless.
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
@NullMarked
public final class LifecycleExpiry implements PeriodicTasks.Task {
    private static final Logger LOG = LoggerFactory.getLogger(LifecycleExpiry.class);
    private static final long CURSOR_INTERVAL_MILLIS = Duration.ofMinutes(1).toMillis();

    /** Limits the cursor, which has a key's name for each unfinished bucket. Later buckets wait for a free place. */
    private static final int MOST_UNFINISHED = 100;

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

    @Override
    public void run() throws InterruptedException {
        if (!proposals.isLeader() || (runs.cursor().isEmpty() && nextLifecycle(null) == null)) {
            return;
        }
        Optional<GroupTime.Round> round = time.round("Lifecycles");
        if (round.isPresent()) {
            new Run(round.get(), LifecycleCursor.parse(runs.cursor())).finish();
        }
    }

    /** One run over all buckets. */
    private final class Run {
        private final GroupTime.Round round;
        private final Supplier<Optional<Conversion>> conversion = Suppliers.memoize(() -> findConversion());
        private final BucketExpiry.Totals expired = new BucketExpiry.Totals();

        /** In the order of their next turns. */
        private final Deque<BucketExpiry> unfinished = new ArrayDeque<>();

        private @Nullable String lastBegun;
        private boolean allHaveBegun;
        private @Nullable OzoneException failure;

        Run(GroupTime.Round round, LifecycleCursor cursor) {
            this.round = round;
            lastBegun = cursor.lastBegun();
            cursor.unfinished().forEach(position -> unfinished.add(bucketAt(position)));
        }

        void finish() throws InterruptedException {
            long storedMillis = round.now();
            for (BucketExpiry bucket = next(); bucket != null; bucket = next()) {
                if (!proposals.isLeader()) {
                    return;
                }
                takeTurn(bucket);
                if (round.now() - storedMillis >= CURSOR_INTERVAL_MILLIS) {
                    List<Position> positions =
                            unfinished.stream().map(BucketExpiry::position).toList();
                    runs.advance(new LifecycleCursor(positions, lastBegun).toTexts());
                    storedMillis = round.now();
                }
            }
            runs.advance(List.of());
            if (expired.keys + expired.versions + expired.uploads > 0) {
                LOG.info(
                        "Lifecycles expired {} keys, {} versions and {} multipart uploads",
                        expired.keys,
                        expired.versions,
                        expired.uploads);
            }
            if (failure != null) {
                throw failure;
            }
        }

        /** First turns take precedence, because most buckets need no second turn. */
        private @Nullable BucketExpiry next() {
            if (!allHaveBegun && unfinished.size() < MOST_UNFINISHED) {
                String lifecycle = nextToBegin();
                if (lifecycle != null) {
                    lastBegun = lifecycle;
                    return bucketAt(new Position(lifecycle, "", ""));
                }
                allHaveBegun = true;
            }
            return unfinished.poll();
        }

        /** The scan can't pass a damaged configuration, but the buckets before it are still finished. */
        private @Nullable String nextToBegin() {
            try {
                return nextLifecycle(lastBegun);
            } catch (OzoneException e) {
                keepIfLasting(e);
                return null;
            }
        }

        private BucketExpiry bucketAt(Position position) {
            return new BucketExpiry(proposals, position, batchSize, new Transitions(proposals, conversion), expired);
        }

        private void takeTurn(BucketExpiry bucket) throws InterruptedException {
            try {
                if (bucket.takeTurn(round.now())) {
                    unfinished.add(bucket);
                }
            } catch (OzoneException e) {
                keepIfLasting(e);
                String bucketRow = Rows.bucketOf(bucket.position().lifecycle());
                LOG.error("The lifecycle of {} is not carried out: {}", bucketRow, e.getMessage());
            }
        }

        /** A lasting failure is thrown at the end. Otherwise every run would stop at it, before the other buckets. */
        private void keepIfLasting(OzoneException e) {
            if (!TaskRuns.isLasting(e)) {
                throw e;
            }
            failure = e;
        }
    }

    private Optional<Conversion> findConversion() {
        Optional<Conversion> found = toInfrequentAccess.get();
        if (found.isEmpty()) {
            LOG.warn(
                    "Due transitions wait for the next run: SCM does not answer, or the cluster has too few"
                            + " datanodes for the code in {}",
                    InfrequentAccess.CODE.name());
        }
        return found;
    }

    /** The row of the next lifecycle; null when there is none. */
    private @Nullable String nextLifecycle(@Nullable String last) {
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
}
