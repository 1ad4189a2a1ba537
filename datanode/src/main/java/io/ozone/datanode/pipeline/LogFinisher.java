package io.ozone.datanode.pipeline;

import io.ozone.common.error.OzoneException;
import io.ozone.common.raftlog.LogFile;
import io.ozone.common.raftlog.LogFileName;
import io.ozone.common.raftlog.RaftLogFiles;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.container.Provenance;
import io.ozone.datanode.container.ReplicaState;
import io.ozone.datanode.file.DataFile;
import io.ozone.datanode.volume.FileHandles;
import io.ozone.datanode.volume.Volumes;
import io.ozone.kv.rocks.Store;
import io.ozone.wire.datanode.AppliedIndex;
import io.ozone.wire.datanode.LogEntry;
import io.ozone.wire.datanode.WriteChunk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the rest of a pipeline's log after Raft has stopped for the pipeline, and quasi-closes its open replicas.
 *
 * <p>The replicas are complete only if every entry that this member may have acknowledged was applied. An entry or
 * chunk that is damaged or absent is never taken for one that was not acknowledged. A read that could not take place,
 * such as without a free file handle, fails the attempt, and the next attempt continues. So does an I/O error in the
 * log, until it has lasted for minutes.
 */
final class LogFinisher {
    private static final Logger LOG = LoggerFactory.getLogger(LogFinisher.class);
    /** A bad sector must not keep the replicas open for ever. */
    private static final Duration LASTING_ERROR = Duration.ofMinutes(5);

    enum Outcome {
        /** Everything that the log has for replicas on this datanode is on stable storage. */
        APPLIED,
        /** The log has entries for a disk or a file that may work again. */
        AWAITS_DISK,
        /** The log is damaged, or has entries for a replica that is damaged, not used, or was closed without them. */
        INCOMPLETE
    }

    private interface Visitor {
        /** @return whether the next entry is wanted */
        boolean visit(LogEntryProto entry) throws IOException;
    }

    private final PipelineStateMachine state;
    private final DamagedChunks damagedChunks;
    private final Containers containers;
    private final Volumes volumes;

    // The following fields outlast a failed attempt.
    /** When a file of the log has begun to fail its reads. */
    private final Map<Path, Long> unreadableNanos = new HashMap<>();
    /** Containers whose sync has failed, until their chunks are written again. */
    private final Set<Container> suspects = new HashSet<>();
    /** Containers for which an entry that Raft had not applied says to close. */
    private final Set<Long> closing = new HashSet<>();
    /** Containers with chunks in the entries after the snapshot. */
    private final Set<Long> written = new HashSet<>();

    LogFinisher(PipelineStateMachine state, DamagedChunks damagedChunks, Containers containers, Volumes volumes) {

        this.state = state;
        this.damagedChunks = damagedChunks;
        this.containers = containers;
        this.volumes = volumes;
    }

    /** @param acknowledged last entry that this member may have acknowledged; {@link Long#MAX_VALUE} = not known */
    Outcome finish(RaftStorage storage, long acknowledged) throws IOException {
        while (true) {
            int working = volumes.working().size();
            try {
                return attempt(storage, acknowledged);
            } catch (OzoneException e) {
                // One disk's store must hold up neither the replicas on other disks nor the start of the datanode.
                volumes.failUnwritable();
                if (volumes.working().isEmpty()) {
                    return Outcome.AWAITS_DISK;
                }
                if (volumes.working().size() == working) {
                    throw e;
                }
            }
        }
    }

    private Outcome attempt(RaftStorage storage, long acknowledged) throws IOException {
        PipelineSnapshot snapshot = state.snapshot();
        long applied = lastApplied().getIndex();
        reviewApplied(storage, applied);
        boolean complete = read(storage, applied, entry -> apply(entry, acknowledged)) >= acknowledged;
        // Closed containers too: the log that could restore their changes, such as deleted blocks, is deleted next.
        snapshot.makeDurable();
        quasiClose(complete);

        if (volumes.areSomeAway() && containers.lacksReplica(state.pipelineId())
                || snapshot.replicas().anyMatch(this::mayTakeLogLater)) {
            // These replicas are finished, and may be changed or deleted before the log is applied to the others.
            snapshot.containers().stream()
                    .filter(id ->
                            complete && !isUnhealthy(id) && !snapshot.skipped().contains(id))
                    .forEach(snapshot::cut);
            return Outcome.AWAITS_DISK;
        }
        boolean skipped = !snapshot.skipped().isEmpty()
                || written.stream().anyMatch(this::isUnhealthy)
                || containers.duplicates().stream()
                        .anyMatch(duplicate -> duplicate.isOpen() && written.contains(duplicate.id()));
        return complete && !skipped ? Outcome.APPLIED : Outcome.INCOMPLETE;
    }

    /** Whether a later start may be able to apply entries that the replica could not take now. */
    private boolean mayTakeLogLater(Container replica) {
        return switch (replica.awaitState()) {
            case AWAITING_LOG -> true;
            case AWAITING_DISK, DISK_FAILED -> state.snapshot().skipped().contains(replica.id());
            case DAMAGE_UNRECORDED, NO_DESCRIPTOR ->
                written.contains(replica.id()) && Files.exists(replica.directory());
            case OPEN, QUASI_CLOSED, CLOSED, DAMAGED -> false;
        };
    }

    private boolean isUnhealthy(long containerId) {
        return containers.find(containerId).filter(Container::isUnhealthy).isPresent();
    }

    private TermIndex lastApplied() {
        TermIndex last = state.getLastAppliedTermIndex();
        return last == null ? TermIndex.valueOf(0, -1) : last;
    }

    private Provenance ended(boolean complete) {
        TermIndex last = lastApplied();
        return new Provenance("", !complete, last.getTerm(), Math.max(0, last.getIndex()));
    }

    private void quasiClose(boolean complete) {
        for (Container container : containers.ofPipeline(state.pipelineId())) {
            boolean skipped = state.snapshot().isCut(container.id());
            quasiClose(container, skipped ? Provenance.WITHOUT_LOG : ended(complete), false);
        }
    }

    private void quasiClose(Container container, Provenance provenance, boolean again) {
        try {
            damagedChunks.resolve(container, provenance.logTerm(), provenance.logIndex());
            if (container.change(ReplicaState.Event.QUASI_CLOSE, provenance)) {
                containers.changed(container.id());
            }
        } catch (OzoneException e) {
            boolean ofItsFiles = e.getCause() instanceof IOException
                    && FileHandles.areFree()
                    && !container.volume().isFull();
            if (Store.showsDamage(e) || (ofItsFiles && again)) {
                postpone(container, e);
            } else if (ofItsFiles) {
                quasiClose(container, provenance, true);
            } else {
                throw e;
            }
        }
    }

    /**
     * Visits the entries after {@code after}, up to the first that is absent, damaged or refused by the visitor.
     *
     * @return the last entry that the visitor accepted, or {@code after}
     */
    private long read(RaftStorage storage, long after, Visitor visitor) throws IOException {
        long reached = after;
        for (Path file : RaftLogFiles.of(storage.getStorageDir().getRoot().toPath())) {
            if (LogFileName.of(file).last().orElse(Long.MAX_VALUE) <= reached) {
                continue;
            }
            for (LogFile.Entry entry : entriesOf(file)) {
                if (entry.index() <= reached) {
                    continue;
                }
                if (entry.index() != reached + 1
                        || !visitor.visit(LogEntryProto.parseFrom(entry.bytes().asReadOnlyByteBuffer()))) {
                    return reached;
                }
                reached++;
            }
        }
        return reached;
    }

    /** The entries before the first damaged one. */
    private List<LogFile.Entry> entriesOf(Path file) throws IOException {
        long since = Objects.requireNonNullElse(unreadableNanos.remove(file), System.nanoTime());
        LogFile content = LogFile.salvage(file, error -> {
            LOG.warn("{} can't be read: {}", file, error.getMessage());
            unreadableNanos.put(file, since);
            return System.nanoTime() - since > LASTING_ERROR.toNanos();
        });
        if (content.isDamaged()) {
            LOG.warn("{} is damaged at entry {}: {}", file, content.nextEntry(), content.describeDamage());
        }
        return content.entries(LogFileName.of(file).last());
    }

    /** @return false at a chunk without intact bytes that was not acknowledged */
    private boolean apply(LogEntryProto entry, long acknowledged) throws IOException {
        if (!entry.hasStateMachineLogEntry()) {
            return true;
        }
        LogEntry body = RaftBytes.bodyOf(entry);
        if (body.hasBarrier()) {
            // Nothing is acknowledged any more.
            state.skipUnderRaft(entry);
            return true;
        }
        if (body.hasCloseContainer()) {
            // The entry may never have been committed, and a later leader may have written more blocks. So the replica
            // only becomes quasi-closed. As on the other members, it takes no later chunks.
            closing.add(body.getCloseContainer().getContainerId());
            state.skipUnderRaft(entry);
            return true;
        }
        List<WriteChunk> chunks = EntryApplier.chunksOf(body);
        if (skipIfEnded(entry, chunks)) {
            return true;
        }
        try {
            for (WriteChunk chunk : chunks) {
                if (!checkBytes(chunk, entry.getIndex() <= acknowledged)) {
                    LOG.warn(
                            "Pipeline {} ends at entry {}, whose bytes are not on this disk",
                            state.pipelineId(),
                            entry.getIndex());
                    return false;
                }
            }
            // The check may have closed the replica.
            if (skipIfEnded(entry, chunks)) {
                return true;
            }
            state.applyUnderRaft(
                    body,
                    AppliedIndex.newBuilder()
                            .setTerm(entry.getTerm())
                            .setIndex(entry.getIndex())
                            .build());
        } catch (IOException e) {
            Container container = containers.get(chunks.get(0).getBlock().getContainerId());
            if (!DataFile.showsDamage(e) || container.volume().isFull()) {
                throw e;
            }
            postpone(container, e);
            state.skipUnderRaft(entry);
        } catch (OzoneException e) {
            if (!Store.showsDamage(e) || (chunks.isEmpty() && !body.hasDeleteBlocks())) {
                throw e;
            }
            long id = chunks.isEmpty()
                    ? body.getDeleteBlocks().getContainerId()
                    : chunks.get(0).getBlock().getContainerId();
            postpone(containers.get(id), e);
            state.skipUnderRaft(entry);
        }
        return true;
    }

    /** @return false when the bytes are damaged or missing, and this member has not acknowledged them */
    private boolean checkBytes(WriteChunk chunk, boolean maybeAcknowledged) throws IOException {
        Container container = containers.get(chunk.getBlock().getContainerId());
        boolean intact = damagedChunks.read(container, chunk).isPresent();
        if (!intact && !maybeAcknowledged) {
            return false;
        }
        if (intact || damagedChunks.add(container, chunk)) {
            damagedChunks.beforeFinishing(container, chunk);
        } else {
            quasiClose(container, ended(false), false);
        }
        return true;
    }

    /** Skips an entry with chunks whose replica takes no more chunks, and returns whether it has done so. */
    private boolean skipIfEnded(LogEntryProto entry, List<WriteChunk> chunks) {
        if (chunks.isEmpty()) {
            return false;
        }
        long id = chunks.get(0).getBlock().getContainerId();
        written.add(id);
        Optional<Container> container = closing.contains(id) ? Optional.empty() : state.containerOf(id);
        if (container.filter(Container::isOpen).isPresent()) {
            return false;
        }
        container.ifPresent(ended -> chunks.forEach(chunk -> state.skipChunk(ended, chunk, entry.getIndex())));
        state.skipUnderRaft(entry);
        return true;
    }

    /**
     * Takes a replica offline that fails an entry, so that the pipeline can end and the replica is replaced. It is
     * not marked as damaged: the error may pass, and this member may have the only copy of the chunk.
     */
    private void postpone(Container container, Exception failure) {
        // A closed replica can only miss a deletion, which SCM repeats.
        if (container.isOpen()) {
            LOG.error(
                    "Container {} can't be read or written. It is offline, and the next start applies its log again",
                    container.id(),
                    failure);
            container.change(ReplicaState.Event.LOSE_LOG);
            containers.changed(container.id());
        }
    }

    /**
     * Notes the containers that the applied entries after the snapshot have written, and writes the chunks again where
     * a sync has failed. Bytes up to the snapshot had been synced. A container that lacks bytes is marked as damaged.
     */
    private void reviewApplied(RaftStorage storage, long applied) throws IOException {
        containers.ofPipeline(state.pipelineId()).stream()
                .filter(container -> container.isOpen() && container.data().isSuspect())
                .forEach(suspects::add);
        for (Container container : suspects) {
            container.data().resetSync();
        }
        long reached = read(storage, state.snapshot().index(), entry -> {
            if (entry.getIndex() > applied) {
                return false;
            }
            LogEntry body = entry.hasStateMachineLogEntry() ? RaftBytes.bodyOf(entry) : LogEntry.getDefaultInstance();
            for (WriteChunk chunk : EntryApplier.chunksOf(body)) {
                long id = chunk.getBlock().getContainerId();
                written.add(id);
                Optional<Container> suspect =
                        containers.find(id).filter(suspects::contains).filter(Container::isOpen);
                if (suspect.isPresent()) {
                    rewrite(suspect.get(), chunk);
                }
            }
            return true;
        });
        for (Container container : suspects) {
            if (reached < applied) {
                container.damage("a sync of its file failed, and its log is damaged");
                written.add(container.id());
            }
            try {
                if (container.isOpen()) {
                    container.data().sync();
                }
            } catch (IOException e) {
                damage(container, "its file can't be synced, also after its latest chunks were written again", e);
            }
        }
        suspects.clear();
    }

    private void rewrite(Container container, WriteChunk chunk) throws IOException {
        try {
            Optional<ByteBuffer> bytes = damagedChunks.read(container, chunk);
            if (bytes.isPresent()) {
                container.writes().write(chunk.getExtent().getPosition(), bytes.get());
                damagedChunks.repairFrom(container, chunk);
            } else {
                damagedChunks.addCommitted(container, chunk);
            }
        } catch (IOException e) {
            damage(container, "a sync of its file failed, and it can't be written again", e);
        }
    }

    private void damage(Container container, String reason, IOException failure) throws IOException {
        if (!DataFile.showsDamage(failure)) {
            throw failure;
        }
        container.damage(reason + ": " + failure);
        written.add(container.id());
    }
}
