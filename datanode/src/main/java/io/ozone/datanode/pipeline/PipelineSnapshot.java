package io.ozone.datanode.pipeline;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;

/**
 * Brings a pipeline's effects to stable storage: {@link #take} syncs the data files, flushes the rows, and then
 * writes the {@link AppliedFile} that records it.
 */
final class PipelineSnapshot {
    private final String pipelineId;
    private final Containers replicas;
    /** Containers with data that may not be on stable storage. */
    private final Set<Container> unsynced = ConcurrentHashMap.newKeySet();

    private final WriteBack writeBack = new WriteBack(unsynced);

    /** Containers that lack a block which the log has after the snapshot. Each start finds them again. */
    private final Set<Long> skipped = ConcurrentHashMap.newKeySet();

    /** For the replicas that wait to be cut: the last entry that may concern them. */
    private final Map<Long, Long> lastEntries = new ConcurrentHashMap<>();

    private Path path;
    private volatile AppliedFile latest = AppliedFile.NONE;
    private volatile long logBytes;
    private volatile boolean killed;

    PipelineSnapshot(String pipelineId, Containers replicas) {
        this.pipelineId = pipelineId;
        this.replicas = replicas;
    }

    /** Reads the last snapshot, and compares the replicas with it. */
    void open(RaftStorage storage) {
        path = AppliedFile.pathIn(storage.getStorageDir().getRoot().toPath());
        latest = AppliedFile.read(path);
        containers().forEach(this::check);
    }

    private void check(long containerId) {
        Optional<Container> found = replicas.find(containerId);
        if (found.isEmpty()) {
            replicas.registerMissing(containerId, pipelineId);
            return;
        }
        Container container = found.get();
        if (!container.isUnhealthy() && !container.isWrittenBy(pipelineId)) {
            // A copy has taken the replica's place, and the log's extents mean nothing in its file.
            cut(containerId);
        } else if (container.isOpen()
                && container.stats().getEnd() < latest.ends().getOrDefault(containerId, 0L)) {
            container.damage("container.db lacks rows that were on stable storage");
        }
    }

    /** Fails all later writes, as if the process was killed. */
    void kill() {
        killed = true;
    }

    /** Last entry whose effects are on stable storage; -1 = none. */
    long index() {
        return latest.index();
    }

    /** See {@link AppliedFile#everywhere}. */
    long committedEverywhere() {
        return latest.everywhere();
    }

    /** Chunks after the snapshot are not freed anyway, so a busy pipeline writes this about once for each snapshot. */
    synchronized void saveCommittedEverywhere(long index) {
        long covered = Math.min(index, latest.index());
        if (covered > latest.everywhere()) {
            save(latest.withEverywhere(covered));
        }
    }

    /** Containers that the pipeline has written on this datanode. */
    Set<Long> containers() {
        return latest.containers();
    }

    /** Log bytes applied since the last snapshot. */
    long logBytes() {
        return logBytes;
    }

    void applied(long bytes) {
        logBytes += bytes;
        writeBack.applied(bytes);
    }

    void wrote(Container container) {
        unsynced.add(container);
    }

    void closed(Container container) {
        unsynced.remove(container);
    }

    /**
     * Records on stable storage that the pipeline writes this container, so that a restart notices when it is
     * missing.
     *
     * @return whether it was not recorded yet
     */
    synchronized boolean add(long containerId) {
        if (containers().contains(containerId)) {
            return false;
        }
        save(latest.with(containerId));
        return true;
    }

    /**
     * Records on stable storage that the log neither writes nor reads this container any more. Its entries would
     * otherwise create a replica again, with a part of its blocks.
     */
    synchronized void cut(long containerId) {
        if (!isCut(containerId)) {
            save(latest.without(containerId));
            unsynced.removeIf(container -> container.id() == containerId);
            lastEntries.remove(containerId);
        }
    }

    boolean isCut(long containerId) {
        return latest.dropped().contains(containerId);
    }

    /** Also goes by the id, because a replica without a readable descriptor names no pipeline. */
    boolean isTied(Container replica) {
        return !isCut(replica.id()) && (containers().contains(replica.id()) || replica.isWrittenBy(pipelineId));
    }

    /** The first answer holds, because the replica is not open. Only a new leader may shorten the log. */
    long lastEntryOf(long containerId, long latestIndex) {
        return lastEntries.merge(containerId, latestIndex, Math::min);
    }

    void skipped(long containerId) {
        skipped.add(containerId);
    }

    /** Containers for which the log must be kept, because it has blocks that they lack. */
    Set<Long> skipped() {
        return Set.copyOf(skipped);
    }

    /** The replicas that the pipeline has written, also those whose descriptor can't be read to name it. */
    Stream<Container> replicas() {
        return containers().stream().flatMap(id -> replicas.find(id).stream());
    }

    /** Makes everything up to {@code applied} durable, and records that. */
    void take(TermIndex applied) throws IOException {
        requireReplicas();
        logBytes = 0;
        Map<Long, Long> ends = replicas.ofPipeline(pipelineId).stream()
                .filter(Container::isOpen)
                .collect(Collectors.toMap(
                        Container::id, container -> container.stats().getEnd()));
        makeDurable();
        // A disk that has failed meanwhile was neither synced nor flushed.
        requireReplicas();
        synchronized (this) {
            save(latest.at(applied.getTerm(), applied.getIndex(), ends));
        }
    }

    private void requireReplicas() throws IOException {
        if (replicas.lacksReplica(pipelineId) || replicas().anyMatch(Container::mayReopen)) {
            // The disk may come back as it was. Its open replicas would then look whole without the entries up to here.
            throw new IOException("a replica of the pipeline is missing or can't be read, or its disk is away");
        }
        if (!skipped.isEmpty()) {
            throw new IOException("its log has blocks that the replicas of the containers " + skipped + " lack");
        }
    }

    void makeDurable() throws IOException {
        for (Container container : List.copyOf(unsynced)) {
            unsynced.remove(container);
            try {
                if (!container.isUnhealthy()) {
                    container.data().sync();
                } else if (!container.mayReopen() && !container.tryFlush() && !isCut(container.id())) {
                    skipped(container.id());
                }
            } catch (IOException | RuntimeException e) {
                unsynced.add(container);
                throw e;
            }
        }
        // A disk that fails stops only the pipelines that write to it.
        replicas.ofPipeline(pipelineId).stream()
                .map(Container::volume)
                .filter(volume -> !volume.isFailed())
                .distinct()
                .forEach(volume -> volume.store().flush());
    }

    private synchronized void save(AppliedFile next) {
        if (killed) {
            throw ErrorCode.NOT_READY.failure("the datanode was killed");
        }
        try {
            next.write(path);
        } catch (IOException e) {
            throw new OzoneException(ErrorCode.IO_ERROR, path + " can't be written: " + e, e);
        }
        latest = next;
    }

    /** The snapshot in Ratis' terms; null when there is none. */
    SnapshotInfo info() {
        AppliedFile at = latest;
        if (at.index() < 0) {
            return null;
        }
        return new SnapshotInfo() {
            @Override
            public TermIndex getTermIndex() {
                return TermIndex.valueOf(at.term(), at.index());
            }

            @Override
            public List<FileInfo> getFiles() {
                return List.of();
            }

            @Override
            public String toString() {
                return "snapshot at " + getTermIndex();
            }
        };
    }
}
