package io.ozone.backup;

import com.google.common.collect.Lists;
import com.google.protobuf.MessageLite;
import io.ozone.backup.History.CheckpointName;
import io.ozone.backup.History.SegmentName;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.kv.Applied;
import io.ozone.kv.Cursor;
import io.ozone.om.home.Homes;
import io.ozone.om.state.OmTables;
import io.ozone.raft.state.OfflineReplica;
import io.ozone.wire.backup.BackupInfo;
import io.ozone.wire.backup.Manifest;
import io.ozone.wire.backup.Segment;
import io.ozone.wire.raft.CommittedEntry;
import io.ozone.wire.raft.KeyFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Rebuilds a group's store as of one time: fetches a checkpoint, and applies the log that follows it. */
public final class Replay {
    /** For the newest state. */
    public static final long NEWEST = Long.MAX_VALUE;

    private static final long NOTABLE_GAP_MILLIS = Duration.ofMinutes(1).toMillis();

    private final Archive archive;
    private final Group group;
    private final long wantedMillis;
    private final long untilMillis;
    private final boolean force;
    private final Steps steps;
    private final List<History> histories;
    private final BackupInfo info;

    /**
     * @param history of the checkpoint that was used
     * @param millis the state has every command that was acknowledged before this time
     */
    public record Result<C extends MessageLite, R extends MessageLite>(
            OfflineReplica<C, R> replica, long history, long millis, List<KeyFile> keyFiles) {}

    /** @param force accept an earlier state when files are damaged, and a state whose blocks may have been freed */
    public Replay(Archive archive, Group group, long untilMillis, boolean force, Steps steps) {
        this.archive = archive;
        this.group = group;
        this.force = force;
        this.steps = steps;
        histories = archive.histories(group);
        info = archive.info(histories);
        List<CheckpointName> all = histories.stream()
                .flatMap(history -> history.checkpoints().stream())
                .toList();
        if (all.isEmpty()) {
            throw ErrorCode.INVALID_STATE.failure("The backup in %s has no complete checkpoint of %s", archive, group);
        }
        wantedMillis = untilMillis;
        // A group that was added later was as empty before its first checkpoint as in it.
        this.untilMillis = Math.max(
                untilMillis,
                all.stream().mapToLong(CheckpointName::millis).min().orElseThrow());
        if (info.getGroups().getName().equals(Homes.ROOT)) {
            requireWantedTime();
        }
    }

    private void requireWantedTime() {
        if (untilMillis > wantedMillis) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "The backup begins at %s, after %s", time(untilMillis), time(wantedMillis));
        }
    }

    public BackupInfo info() {
        return info;
    }

    List<History> histories() {
        return histories;
    }

    /** @param directory for the store; its content is replaced, except for what an interrupted replay has achieved */
    public <C extends MessageLite, R extends MessageLite> Result<C, R> into(
            Path directory, Function<Path, OfflineReplica<C, R>> open) throws IOException {
        for (History history : Lists.reverse(histories)) {
            List<CheckpointName> candidates = history.checkpoints().stream()
                    .filter(name -> name.millis() <= untilMillis)
                    .toList();
            for (CheckpointName name : Lists.reverse(candidates)) {
                Optional<Result<C, R>> result = tryFrom(history, name, directory, open);
                if (result.isPresent()) {
                    return result.get();
                }
            }
            if (!candidates.isEmpty()) {
                refuse(
                        ErrorCode.CORRUPT,
                        "No checkpoint since " + time(history.id()) + " is intact",
                        "restores an earlier state, if there is one");
            } else if (history.id() <= untilMillis) {
                steps.warn(
                        "The log of %s had a gap before %s, and the backup has no checkpoint from then to the wanted time"
                                .formatted(group, time(history.id())));
            }
        }
        throw ErrorCode.CORRUPT.failure(
                "The backup in %s has no intact checkpoint of %s for that time", archive, group);
    }

    /** Empty when the checkpoint is damaged. */
    private <C extends MessageLite, R extends MessageLite> Optional<Result<C, R>> tryFrom(
            History history, CheckpointName name, Path directory, Function<Path, OfflineReplica<C, R>> open)
            throws IOException {
        Manifest manifest;
        ReplayMark mark;
        Optional<OfflineReplica<C, R>> interrupted;
        try {
            manifest = archive.read(name);
            mark = new ReplayMark(directory, archive, name, manifest);
            interrupted = mark.allows(untilMillis) ? reopen(directory, open, manifest, history) : Optional.empty();
            if (interrupted.isEmpty()) {
                mark.delete();
                CheckpointFetch.run(archive, manifest, directory, "Fetching " + group, steps);
            }
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.CORRUPT) {
                throw e;
            }
            steps.warn("The checkpoint of %s can't be used: %s".formatted(time(name.millis()), e.getMessage()));
            return Optional.empty();
        }
        OfflineReplica<C, R> replica = interrupted.orElseGet(() -> open.apply(directory));
        try {
            Applied applied = replica.store().applied();
            if (interrupted.isEmpty() && !applied.equals(new Applied(manifest.getTerm(), manifest.getIndex()))) {
                throw ErrorCode.CORRUPT.failure("%s has the state at %s", name, applied);
            }
            mark.write(untilMillis);
            Result<C, R> result = complete(history, name, replica);
            mark.delete();
            return Optional.of(result);
        } catch (IOException | RuntimeException e) {
            replica.close();
            if (e instanceof OzoneException failure && failure.code() == ErrorCode.CORRUPT) {
                // The damage may be in this store, so the next attempt verifies its files.
                mark.delete();
            }
            throw e;
        }
    }

    /** Empty when the store of the interrupted replay has lost files, or is not a state of this history. */
    private static <C extends MessageLite, R extends MessageLite> Optional<OfflineReplica<C, R>> reopen(
            Path directory, Function<Path, OfflineReplica<C, R>> open, Manifest manifest, History history) {
        Optional<OfflineReplica<C, R>> replica = Archive.unlessDamaged(() -> open.apply(directory));
        long index = replica.map(found -> found.store().applied().index()).orElse(-1L);
        // A store that has not advanced gains nothing, and a fetch verifies all of its files.
        // One beyond the log has its entries from a later copy of the backup.
        if (replica.isPresent() && (index <= manifest.getIndex() || index > history.lastIndex())) {
            replica.get().close();
            return Optional.empty();
        }
        return replica;
    }

    private <C extends MessageLite, R extends MessageLite> Result<C, R> complete(
            History history, CheckpointName name, OfflineReplica<C, R> replica) {
        WallTimes times = new WallTimes(archive, history);
        long reached = applyLog(history, name, times.lastIndexBefore(untilMillis), replica);
        if (group == Group.OM) {
            requireHeld(reached);
            try (Cursor<String, ?> homes = replica.store().reader().scan(OmTables.HOMES, null, null)) {
                if (homes.next()) {
                    requireWantedTime();
                }
            }
        }
        long stamp = Math.max(name.millis(), replica.lastTimeMillis());
        long millis =
                Math.min(reached, times.completeMillis(replica.store().applied().index(), stamp));
        if (untilMillis != NEWEST && reached - millis > NOTABLE_GAP_MILLIS) {
            steps.warn(("The backup shows no change between %s and %s. If the clock of %s was ahead, such changes"
                            + " are missing, and a later time restores them")
                    .formatted(time(millis), time(reached), group));
        }
        return new Result<>(replica, history.id(), millis, newestKeyFiles());
    }

    /** An earlier checkpoint may have a root that was replaced since, and lack a key that its log needs. */
    private List<KeyFile> newestKeyFiles() {
        return Lists.reverse(histories).stream()
                .flatMap(history -> Lists.reverse(history.checkpoints()).stream())
                .flatMap(name -> Archive.unlessDamaged(() -> archive.read(name)).stream())
                .findFirst()
                .orElseThrow()
                .getKeyFilesList();
    }

    /**
     * Returns the time of the state by its stamps. Segments may overlap, so one can stand in for a damaged other.
     *
     * @param leastIndex the entries up to it are applied whatever their stamps are
     */
    private long applyLog(History history, CheckpointName checkpoint, long leastIndex, OfflineReplica<?, ?> replica) {
        long end = history.lastIndex();
        long millis = 0;
        String damage = "A file of the backup's log is missing";
        SegmentReader segments = new SegmentReader(archive, history.segments());
        for (int i = 0; i < history.segments().size(); i++) {
            SegmentName name = history.segments().get(i);
            long applied = replica.store().applied().index();
            if (name.last() > applied && name.first() <= applied + 1) {
                Optional<Segment> segment = segments.read(i);
                if (segment.isEmpty()) {
                    damage = "The file " + name + " of the backup is damaged";
                } else if (!apply(segment.get(), leastIndex, replica)) {
                    return untilMillis;
                }
                steps.progress(
                        "Applying the log",
                        replica.store().applied().index() - checkpoint.index(),
                        end - checkpoint.index());
            }
            if (name.last() <= replica.store().applied().index()) {
                millis = Math.max(millis, name.millis());
            }
            if (millis > untilMillis && replica.store().applied().index() >= leastIndex) {
                return untilMillis;
            }
        }
        long reached = Math.max(millis, checkpoint.millis());
        if (replica.store().applied().index() < end) {
            refuse(ErrorCode.CORRUPT, damage, "restores the state of " + time(reached));
        } else if (untilMillis != NEWEST && reached < untilMillis) {
            steps.warn("The backup has no state of %s; the last one before is of %s"
                    .formatted(time(untilMillis), time(reached)));
        }
        return Math.min(reached, untilMillis);
    }

    /** False when the wanted time is reached. */
    private boolean apply(Segment segment, long leastIndex, OfflineReplica<?, ?> replica) {
        for (CommittedEntry entry : segment.getEntriesList()) {
            if (entry.getIndex() > replica.store().applied().index()) {
                if (entry.getTimeMillis() > untilMillis && entry.getIndex() > leastIndex) {
                    return false;
                }
                replica.apply(entry);
            }
        }
        return true;
    }

    private void requireHeld(long millis) {
        long heldFrom = heldFromMillis(info);
        if (millis < heldFrom) {
            refuse(
                    ErrorCode.INVALID_STATE,
                    "OM may have freed the blocks of keys that were deleted or overwritten between %s and %s"
                            .formatted(time(millis), time(heldFrom)),
                    "continues, and 'ozone backup check' then lists the unreadable keys");
        } else if (millis < Clock.SYSTEM.millis() - info.getKeepMillis()) {
            steps.warn(
                    "The state of " + time(millis) + " is older than the backup keeps. If these files are a copy, the"
                            + " hold may have moved on; 'ozone backup check' lists the unreadable keys after a restore");
        }
    }

    /** OM limits the hold also while no backup runs that could record it. */
    public static long heldFromMillis(BackupInfo info) {
        return Math.max(info.getHeldFromMillis(), Clock.SYSTEM.millis() - info.getLongestHoldMillis());
    }

    /** Only warns when the operator has forced the restore. */
    void refuse(ErrorCode code, String reason, String effectOfForce) {
        if (!force) {
            throw code.failure("%s. With --force, the command %s", reason, effectOfForce);
        }
        steps.warn(reason);
    }

    private static Instant time(long millis) {
        return Instant.ofEpochMilli(millis);
    }
}
