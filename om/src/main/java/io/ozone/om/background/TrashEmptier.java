package io.ozone.om.background;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Cursor;
import io.ozone.kv.Snapshot;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.PathEntry;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.DeletePathCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.RenamePathCommand;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Empties the trash of buckets with directories. Hadoop's programs move what they delete to {@code
 * .Trash/<user>/Current}. Each run renames that directory to its time, as HDFS does, and deletes those of which the
 * time is up. Each takes one command, whatever is in it.
 *
 * <p>A checkpoint's age counts from the stamp of its rename, whether OM or Hadoop's client made it. Its name is a local
 * time of an unknown zone. Only a checkpoint without that stamp expires by its name, read as the latest instant that
 * the name can mean.
 */
public final class TrashEmptier implements PeriodicTasks.Task {
    private static final Logger LOG = LoggerFactory.getLogger(TrashEmptier.class);
    private static final String TRASH = ".Trash";
    private static final String CURRENT = "Current";
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("yyMMddHHmmss");

    /** Hadoop's client adds a number to a name that is taken. */
    private static final Pattern CHECKPOINT = Pattern.compile("(\\d{12})(?:-\\d+)?");

    private static final ZoneOffset LAST_ZONE = ZoneOffset.ofHours(-12);

    /** A command, and the directory for which it was decided. */
    private record Step(Bucket bucket, String path, Key directory, OmCommand command) {}

    private final Proposals proposals;
    private final GroupTime time;
    private final TableSweep sweep;
    private final Duration kept;

    /** @param kept how long deleted files stay */
    public TrashEmptier(Proposals proposals, GroupTime time, Duration kept, TaskRuns runs) {
        this.sweep = new TableSweep(proposals, runs);
        this.proposals = proposals;
        this.time = time;
        this.kept = kept;
    }

    @Override
    public void run() throws InterruptedException {
        GroupTime.Round round =
                proposals.isLeader() ? time.round("Cleanups of the trash").orElse(null) : null;
        if (round == null) {
            return;
        }
        Instant now = Instant.ofEpochMilli(round.now());
        sweep.run(OmTables.BUCKETS, Directories::areIn, 1, rows -> empty(rows.get(0), now));
    }

    private void empty(String bucketRow, Instant now) throws InterruptedException {
        List<Step> steps = new ArrayList<>();
        try (Snapshot rows = proposals.rows()) {
            rows.get(OmTables.BUCKETS, bucketRow)
                    .filter(bucket -> Directories.areIn(bucket) && !bucket.getMirrored())
                    .ifPresent(bucket -> plan(rows, bucket, now, steps));
        }
        for (Step step : steps) {
            if (!proposals.isLeader()) {
                return;
            }
            if (!isUnchanged(step)) {
                continue;
            }
            // Users may change their trash meanwhile.
            proposals.propose(
                    step.command,
                    ErrorCode.KEY_NOT_FOUND,
                    ErrorCode.KEY_ALREADY_EXISTS,
                    ErrorCode.BUCKET_NOT_FOUND,
                    ErrorCode.VOLUME_NOT_FOUND);
        }
        if (!steps.isEmpty()) {
            LOG.info("Moved or deleted {} directories of the trash of {}", steps.size(), bucketRow);
        }
    }

    private void plan(Snapshot rows, Bucket bucket, Instant now, List<Step> steps) {
        for (String user : directoriesIn(rows, bucket, TRASH).keySet()) {
            String own = TRASH + "/" + user;
            directoriesIn(rows, bucket, own).forEach((name, directory) -> {
                String path = own + "/" + name;
                if (name.equals(CURRENT)) {
                    // Hadoop's "fs -expunge" reads the name in local time.
                    String checkpoint = own + "/" + NAME.format(now.atZone(ZoneId.systemDefault()));
                    steps.add(new Step(bucket, path, directory, rename(bucket, path, checkpoint)));
                } else if (hasExpired(name, directory, now)) {
                    steps.add(new Step(bucket, path, directory, delete(bucket, path)));
                }
            });
        }
    }

    private boolean hasExpired(String name, Key directory, Instant now) {
        Matcher checkpoint = CHECKPOINT.matcher(name);
        if (!checkpoint.matches()) {
            return false;
        }
        Instant latestByName;
        try {
            latestByName = LocalDateTime.parse(checkpoint.group(1), NAME).toInstant(LAST_ZONE);
        } catch (DateTimeParseException e) {
            // Somebody else put it there.
            return false;
        }
        Instant limit = now.minus(kept);
        return directory.getRenamedMillis() != 0
                ? directory.getRenamedMillis() <= limit.toEpochMilli()
                : directory.getCreatedMillis() <= limit.toEpochMilli() && !latestByName.isAfter(limit);
    }

    /** Earlier commands of the run take time, in which a user may give the path to another directory. */
    private boolean isUnchanged(Step step) {
        try (Snapshot rows = proposals.rows()) {
            PathEntry found = PathEntry.find(rows, step.bucket, step.path);
            return found != null
                    && found.key().getDirectoryId() == step.directory.getDirectoryId()
                    && found.key().getRenamedMillis() == step.directory.getRenamedMillis();
        }
    }

    private static Map<String, Key> directoriesIn(Snapshot rows, Bucket bucket, String path) {
        Map<String, Key> found = new LinkedHashMap<>();
        PathEntry directory = PathEntry.find(rows, bucket, path);
        if (directory != null && directory.isDirectory()) {
            String prefix = Directories.rowsIn(
                    Rows.bucket(bucket.getVolume(), bucket.getName()),
                    directory.key().getDirectoryId());
            try (Cursor<String, Key> entries = rows.scan(OmTables.KEYS, prefix, null)) {
                while (entries.next()) {
                    if (Directories.isDirectory(entries.value())) {
                        found.put(Directories.nameOf(entries.key()).replace("/", ""), entries.value());
                    }
                }
            }
        }
        return found;
    }

    private static OmCommand rename(Bucket bucket, String from, String to) {
        return OmCommand.newBuilder()
                .setRenamePath(RenamePathCommand.newBuilder()
                        .setVolume(bucket.getVolume())
                        .setBucket(bucket.getName())
                        .setFromPath(from)
                        .setToPath(to)
                        .setRecordRename(true))
                .build();
    }

    private static OmCommand delete(Bucket bucket, String path) {
        return OmCommand.newBuilder()
                .setDeletePath(DeletePathCommand.newBuilder()
                        .setVolume(bucket.getVolume())
                        .setBucket(bucket.getName())
                        .setPath(path)
                        .setRecursive(true))
                .build();
    }
}
