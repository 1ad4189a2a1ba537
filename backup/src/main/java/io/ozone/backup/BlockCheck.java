package io.ozone.backup;

import com.google.common.base.Suppliers;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.kv.Applied;
import io.ozone.kv.Snapshot;
import io.ozone.om.OmRestore;
import io.ozone.om.home.Homes;
import io.ozone.om.home.ServedRows;
import io.ozone.raft.state.OfflineReplica;
import io.ozone.server.OpenParts;
import io.ozone.wire.BlockId;
import io.ozone.wire.backup.CheckProgress;
import io.ozone.wire.backup.CheckSubject;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.om.FreeOrphansRequest;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.raft.CheckpointFiles;
import io.ozone.wire.raft.Epoch;
import io.ozone.wire.raft.NewCheckpoint;
import io.ozone.wire.raft.Updates;
import io.ozone.wire.raft.UpdatesRequest;
import io.ozone.wire.scm.OmServiceRow;
import io.ozone.wire.scm.RestoreStatusRequest;
import io.ozone.wire.scm.ScmInfoRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Compares the blocks that OM's rows refer to with those that datanodes have.
 *
 * <p>The datanodes are asked first, and OM's rows are read afterwards. A block is in a row before a client writes it,
 * and stays in one until SCM is told to delete it. So a listed block that no later row has can never be needed again.
 *
 * <p>Each step commits its end in {@link CheckFiles} before the next step begins, and no step runs again after its end.
 * So a check that continues another keeps that order, and compares only when it has read all rows.
 */
public final class BlockCheck {
    private static final int BLOCKS_IN_COMMAND = 5_000;
    /** About 150 MB while they are sorted. A billion blocks make about 500 runs, which one pass can merge. */
    private static final int IDS_IN_RUN = 4 << 20;
    /** An older listing would still prove orphans, but would say little about what can be read today. */
    private static final Duration LONGEST_CHECK = Duration.ofDays(1);

    /** Hears each finding. */
    public interface Findings {
        /** @param name a key's path, with the version or the part after it */
        void unreadable(String name, BlockId block);

        void orphaned(BlockId block);
    }

    /** @param uncheckedContainers those that still take writes */
    public record Result(long keys, long unreadable, long orphans, int uncheckedContainers) {}

    private final Settings settings;
    private final ClusterCalls cluster;
    private final Steps steps;
    private final Findings findings;
    private final int idsInRun;
    private long orphans;
    private int uncheckedContainers;

    public BlockCheck(Settings settings, ClusterCalls cluster, Steps steps, Findings findings) {
        this(settings, cluster, steps, findings, IDS_IN_RUN);
    }

    BlockCheck(Settings settings, ClusterCalls cluster, Steps steps, Findings findings, int idsInRun) {
        this.settings = settings;
        this.cluster = cluster;
        this.steps = steps;
        this.findings = findings;
        this.idsInRun = idsInRun;
    }

    /**
     * Checks the present state.
     *
     * @param directory for this check alone; gets a copy of OM's store. It keeps the work if the check is interrupted
     * @param free queue the orphans for deletion
     */
    public Result run(Path directory, boolean free) throws IOException {
        return check(new CheckFiles(directory, idsInRun), Optional.empty(), free);
    }

    /** As {@link #run}, but continues an interrupted check if that is sound, and then reports on its listing. */
    public Result resume(Path directory, boolean free) throws IOException {
        CheckFiles files = new CheckFiles(directory, idsInRun);
        Optional<CheckProgress> earlier = files.findProgress();
        if (earlier.isEmpty()) {
            steps.warn("There is no interrupted check to continue, so this check begins anew");
        }
        return check(files, earlier, free);
    }

    /** Whether the directory has work for {@link #resume}. */
    public static boolean isInterrupted(Path directory) {
        return new CheckFiles(directory, IDS_IN_RUN).hasProgress();
    }

    private Result check(CheckFiles files, Optional<CheckProgress> earlier, boolean free) throws IOException {
        BackupStatus status = cluster.statusOfRoot();
        if (free && status.getRestoredMillis() > 0) {
            throw ErrorCode.READ_ONLY.failure("Orphans are freed only after 'ozone admin restore confirm'");
        }
        if (!cluster.scm(stub -> stub.getScmInfo(ScmInfoRequest.getDefaultInstance()))
                .getClusterId()
                .equals(status.getClusterId())) {
            throw ErrorCode.WRONG_CLUSTER.failure("The OM and the SCM of the settings belong to different clusters");
        }
        try (CheckedGroups groups = new CheckedGroups(settings, cluster, status)) {
            BlockListing listing = new BlockListing(cluster, files, steps);
            begin(files, listing, earlier);
            listing.complete();
            if (files.progress().getCheckpointsCount() == 0) {
                fetchCheckpoints(files, listing, groups);
            }
            return finish(files, groups, free);
        }
    }

    private Result finish(CheckFiles files, CheckedGroups groups, boolean free) throws IOException {

        Result result;
        try {
            result = examine(files, groups, free);
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.CORRUPT && e.code() != ErrorCode.INVALID_STATE) {
                throw e;
            }
            // With these files, every further attempt would fail in the same way.
            files.delete();
            throw e.code().failure("%s. The next check begins anew", e.getMessage());
        }
        files.delete();
        return result;
    }

    private void begin(CheckFiles files, BlockListing listing, Optional<CheckProgress> earlier) throws IOException {
        Updates live = cluster.feed(
                Group.OM,
                stub -> stub.dBUpdates(UpdatesRequest.newBuilder()
                        .setAfterIndex(-1)
                        .setSkipGap(true)
                        .build()));
        CheckSubject subject = CheckSubject.newBuilder()
                .setClusterId(live.getClusterId())
                .setGroupId(live.getNext().getGroupId())
                .addAllIncarnations(
                        currentEpochs().stream().map(Epoch::getIncarnation).toList())
                .build();
        long now = Clock.SYSTEM.millis();
        if (earlier.isPresent()) {
            CheckProgress progress = earlier.get();
            Instant began = Instant.ofEpochMilli(progress.getBeganMillis());
            if (!progress.getSubject().equals(subject)
                    || progress.getCheckpointsOrDefault(Homes.ROOT, NewCheckpoint.getDefaultInstance())
                                    .getFiles()
                                    .getIndex()
                            > live.getAppliedIndex()) {
                steps.warn("The interrupted check was of another cluster or history of OM, so this check begins anew");
            } else if (Math.abs(now - progress.getBeganMillis()) > LONGEST_CHECK.toMillis()) {
                steps.warn("The interrupted check of %s is too old, so this check begins anew".formatted(began));
            } else if (!listing.hasAllDatanodesOf(progress)) {
                steps.warn("A datanode of the interrupted check is no longer healthy, so this check begins anew");
            } else {
                steps.warn("This continues the check of %s, and may miss later losses".formatted(began));
                files.startAt(progress);
                return;
            }
        }
        files.delete();
        files.startAt(CheckProgress.newBuilder()
                .setSubject(subject)
                .setBeganMillis(now)
                .build());
    }

    private List<Epoch> currentEpochs() {
        return cluster
                .scm(stub -> stub.getRestoreStatus(RestoreStatusRequest.getDefaultInstance()))
                .getOmServicesList()
                .stream()
                .map(OmServiceRow::getEpoch)
                .toList();
    }

    private void fetchCheckpoints(CheckFiles files, BlockListing listing, CheckedGroups groups) throws IOException {
        List<Epoch> witnessed = currentEpochs();
        Map<String, LiveCheckpoint> checkpoints = groups.takeCheckpoints();
        listing.noteLaterContainers();
        StepProgress progress = new StepProgress(
                steps,
                "Fetching OM",
                checkpoints.values().stream().mapToLong(LiveCheckpoint::bytes).sum());
        // A member keeps its checkpoint only while that is read.
        Parallel.forEachFile(
                List.copyOf(checkpoints.entrySet()),
                one -> StoreDownload.run(
                        one.getValue(), files.fetched(one.getKey()), files.store(one.getKey()), progress));
        files.progress().addAllWitnessed(witnessed);
        checkpoints.forEach((group, checkpoint) -> files.progress().putCheckpoints(group, checkpoint.taken()));
        files.commit();
    }

    private Result examine(CheckFiles files, CheckedGroups groups, boolean free) throws IOException {
        CheckProgress.Builder progress = files.progress();
        if (!groups.areThoseOf(progress.getCheckpointsMap())) {
            throw ErrorCode.INVALID_STATE.failure("An OM group was added during the check");
        }
        try (OpenParts parts = new OpenParts();
                UnreadableKeys damage = new UnreadableKeys(files.unreadable(), findings)) {
            Map<String, OfflineReplica<OmCommand, OmReply>> oms = openCheckpoints(files, parts);
            List<Epoch> epochs =
                    oms.values().stream().map(OfflineReplica::epoch).toList();
            Set<String> services = groups.services();
            // Reading the rows takes long, so a refusal comes before it, and the proof is checked again after it.
            findDoubt(services, progress, epochs, free);
            for (Map.Entry<String, OfflineReplica<OmCommand, OmReply>> om : oms.entrySet()) {
                new BlockReferences(om.getKey(), om.getValue().store(), files, steps).complete();
            }
            Optional<String> doubt = findDoubt(services, progress, epochs, free);
            doubt.ifPresent(reason -> steps.warn("Orphans are not listed: " + reason));
            // A check without orphans must not prevent the restore of a single group.
            Supplier<FreeOrphansRequest.Builder> request =
                    Suppliers.memoize(() -> groups.recordCheck(group -> FreeOrphansRequest.newBuilder()
                            .setGroupId(progress.getCheckpointsOrThrow(group).getGroupId())
                            .setIncarnation(Objects.requireNonNull(oms.get(group))
                                    .epoch()
                                    .getIncarnation())));
            long lastContainer = progress.getListedContainer();
            files.merge((container, facts) -> {
                ContainerVerdict verdict = new ContainerVerdict(facts);
                uncheckedContainers += verdict.isUnchecked() ? 1 : 0;
                damage.add(container, verdict.unreadable());
                if (doubt.isEmpty()) {
                    verdict.orphans().forEach(localId -> orphaned(container, localId, request, free));
                }
                steps.progress("Comparing blocks", Math.min(container, lastContainer), lastContainer);
            });
            if (free && orphans > 0) {
                send(request.get());
            }
            for (OfflineReplica<OmCommand, OmReply> om : oms.values()) {
                try (Snapshot served = ServedRows.of(om.store().snapshot())) {
                    damage.report(served, progress.getKeys(), steps);
                }
            }
            if (damage.reported() > 0) {
                warnOfAbsentDatanodes(progress);
            }
            return new Result(progress.getKeys(), damage.reported(), orphans, uncheckedContainers);
        }
    }

    private static Map<String, OfflineReplica<OmCommand, OmReply>> openCheckpoints(CheckFiles files, OpenParts parts) {
        Map<String, OfflineReplica<OmCommand, OmReply>> oms = new TreeMap<>();
        files.progress().getCheckpointsMap().forEach((group, checkpoint) -> {
            OfflineReplica<OmCommand, OmReply> om = parts.add(OmRestore.open(files.store(group)));
            CheckpointFiles taken = checkpoint.getFiles();
            // RocksDB opens a directory that has lost its files as an empty store, in which every block is an orphan.
            if (!om.store().applied().equals(new Applied(taken.getTerm(), taken.getIndex()))) {
                throw ErrorCode.CORRUPT.failure("%s is not the checkpoint that was fetched", files.store(group));
            }
            oms.put(group, om);
        });
        return oms;
    }

    /** @throws OzoneException INVALID_STATE if there is a doubt, and orphans are to be freed */
    private Optional<String> findDoubt(
            Set<String> services, CheckProgress.Builder progress, List<Epoch> own, boolean free) {
        Optional<String> doubt = OrphanProof.findDoubt(settings, services, progress, own, currentEpochs());
        if (doubt.isPresent() && free) {
            throw ErrorCode.INVALID_STATE.failure("No block is freed: %s", doubt.get());
        }
        return doubt;
    }

    private void orphaned(long container, long localId, Supplier<FreeOrphansRequest.Builder> request, boolean free) {
        BlockId block = BlockId.newBuilder()
                .setContainerId(container)
                .setLocalId(localId)
                .build();
        orphans++;
        findings.orphaned(block);
        if (free && request.get().getCommandBuilder().addBlocks(block).getBlocksCount() == BLOCKS_IN_COMMAND) {
            send(request.get());
        }
    }

    private void send(FreeOrphansRequest.Builder request) {
        if (request.getCommand().getBlocksCount() > 0) {
            cluster.om(stub -> stub.freeOrphans(request.build()));
            request.getCommandBuilder().clearBlocks();
        }
    }

    private void warnOfAbsentDatanodes(CheckProgress.Builder progress) {
        if (progress.getUnhealthyDatanodes() > 0) {
            steps.warn("Unreadable keys may be on the datanodes that were not healthy ("
                    + progress.getUnhealthyDatanodes()
                    + "). Check again when 'ozone admin datanode list' shows that they are back");
        } else if (progress.getUnlistedReplicas() > 0) {
            steps.warn("Unreadable keys may be on datanodes that did not list their blocks. Check again");
        }
    }
}
