package io.ozone.datanode.reconcile;

import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.Lanes;
import io.ozone.common.time.Clock;
import io.ozone.datanode.container.BlockChanges;
import io.ozone.datanode.container.ChunkRun;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.DamagedFile;
import io.ozone.datanode.container.Provenance;
import io.ozone.datanode.container.ReplicaFiles;
import io.ozone.datanode.container.ReplicaState;
import io.ozone.datanode.container.RowCounts;
import io.ozone.datanode.file.DataFile;
import io.ozone.datanode.pipeline.LogTies;
import io.ozone.datanode.scan.DiskReader;
import io.ozone.datanode.scan.ReplicaScan;
import io.ozone.datanode.volume.DiskPace;
import io.ozone.wire.Checksum;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.scm.ReconcileContainerCommand;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a replica of a closed container intact again with the help of the others. It deletes only blocks that Storage
 * Container Manager has had deleted elsewhere.
 *
 * <p>Damaged chunks are written anew where they are, with bytes that match the checksum in this replica's own row. A
 * crash in between leaves a chunk that was damaged before. Missing blocks and deletions come from a {@link Merge}.
 *
 * <p>What can't be repaired is left as it is.
 */
final class Reconciliation {
    private static final Logger LOG = LoggerFactory.getLogger(Reconciliation.class);
    /** Damaged chunks that are repaired together. */
    private static final int LIMIT = 1_000;

    private final Container container;
    private final ReconcileContainerCommand command;
    private final Peers peers;
    private final LogTies ties;
    private final DiskPace pace;
    private final Clock clock;
    private final Runnable onDamage;
    private final DiskReader disk = new DiskReader();

    /** @param onDamage called when the replica turns out to be damaged beyond the peers' help */
    Reconciliation(
            Container container,
            ReconcileContainerCommand command,
            Lanes lanes,
            LogTies ties,
            DiskPace pace,
            Clock clock,
            Runnable onDamage) {
        this.container = container;
        this.command = command;
        this.peers = new Peers(container, command, lanes);
        this.ties = ties;
        this.pace = pace;
        this.clock = clock;
        this.onDamage = onDamage;
    }

    void run() throws IOException {
        ReplicaFiles.findFlaw(container).ifPresent(this::damage);
        if (container.isUnhealthy()) {
            DamagedFile.prepare(container, !command.getMergeOnly() && peers.count() > 0);
        }
        boolean verified = !command.getMergeOnly() && repairChunks();
        RowCounts.recount(container);
        Merge.Outcome outcome = merge();
        if (verified) {
            DamagedFile.restoreLength(container);
            container.scanned(clock.millis());
        }
        if (container.state() == ReplicaState.QUASI_CLOSED) {
            close(outcome == Merge.Outcome.LIKE_INTACT, ReplicaState.Event.CLOSE);
        } else if (container.isUnhealthy() && verified) {
            close(outcome != Merge.Outcome.INCOMPLETE, ReplicaState.Event.REPAIR);
            if (outcome != Merge.Outcome.INCOMPLETE || peers.count() == 0) {
                salvage();
            }
        }
    }

    /** No peer can give it more. A damaged replica is never copied, so its blocks would keep their few copies. */
    private void salvage() {
        if (container.isUnhealthy()
                && container.replicaIndex() == 0
                && command.getCode().getData() == 0
                && ReplicaFiles.inspect(container).isEmpty()) {
            BlockChanges.forgetBcsid(container);
            container.change(ReplicaState.Event.SALVAGE, Provenance.WITHOUT_LOG);
        }
    }

    private Merge.Outcome merge() throws IOException {
        try {
            return new Merge(container, peers, ties, pace).run();
        } catch (IOException e) {
            if (DataFile.showsDamage(e)) {
                // It must not count as a copy any longer.
                damage("it lacks blocks that other replicas have, and can't store them: " + e.getMessage());
            }
            throw e;
        }
    }

    private void damage(String reason) {
        if (!container.isUnhealthy()) {
            container.volume().requireReadable();
            container.damage(reason);
            onDamage.run();
        }
    }

    /** Reads all data, and returns whether all of it is intact now. */
    private boolean repairChunks() throws IOException {
        int repaired = 0;
        int left = 0;
        try (disk) {
            ReplicaScan scan = new ReplicaScan(container, pace, disk);
            for (List<ReplicaScan.Damage> found = scan.findDamage(LIMIT);
                    !found.isEmpty();
                    found = scan.findDamage(LIMIT)) {
                List<ReplicaScan.Damage> hopeless = rewrite(found);
                repaired += found.size() - hopeless.size();
                left += hopeless.size();
                if (!hopeless.isEmpty()) {
                    damage(hopeless.get(0).reason());
                }
            }
        }
        LOG.info("Container {} is verified: {} chunks repaired, {} still damaged", container.id(), repaired, left);
        return left == 0;
    }

    /** @return the chunks that are still damaged */
    private List<ReplicaScan.Damage> rewrite(List<ReplicaScan.Damage> damage) throws IOException {
        try {
            Map<Long, List<ChunkRow>> byBlock = damage.stream()
                    .collect(Collectors.groupingBy(
                            ReplicaScan.Damage::localId,
                            TreeMap::new,
                            Collectors.mapping(ReplicaScan.Damage::chunk, Collectors.toList())));
            for (Map.Entry<Long, List<ChunkRow>> block : byBlock.entrySet()) {
                peers.fetch(
                        block.getKey(),
                        peer -> true,
                        (offset, checksum, data) -> rewrite(block.getValue(), offset, checksum, data));
            }
            container.data().sync();
            List<ReplicaScan.Damage> left = new ArrayList<>();
            for (ReplicaScan.Damage one : damage) {
                if (!isWhole(one.chunk())) {
                    left.add(one);
                }
            }
            return left;
        } catch (IOException e) {
            // The disk has failed there, also for writes.
            if (DataFile.showsDamage(e)) {
                LOG.warn("{} can't be written", container.data(), e);
                return damage;
            }
            throw e;
        }
    }

    private ChunkRow rewrite(List<ChunkRow> damaged, long offset, Checksum checksum, ByteBuffer data)
            throws IOException {
        int length = data.remaining();
        for (ChunkRow own : damaged) {
            if (own.getOffset() == offset
                    && own.getExtent().getLength() == length
                    && own.getChecksum().equals(checksum)) {
                container.data().write(ChunkRun.position(own), data);
            }
        }
        return ChunkRow.newBuilder().setOffset(offset).setChecksum(checksum).build();
    }

    /** Reads a chunk from the disk itself. */
    private boolean isWhole(ChunkRow chunk) throws IOException {
        try {
            new ChunkRun(List.of(chunk)).read(disk::read, container.id());
            return true;
        } catch (IOException | OzoneException e) {
            if (!DataFile.showsDamage(e)) {
                throw e;
            }
            return false;
        }
    }

    /** Makes the replica a closed one, unless something else is wrong with it. */
    private void close(boolean complete, ReplicaState.Event event) {
        Optional<String> flaw = !complete
                ? Optional.of("it may lack blocks of other replicas")
                : container.stats().getBcsid() < command.getBcsid()
                        ? Optional.of("it lacks the container's last writes")
                        : ReplicaFiles.inspect(container);
        if (flaw.isPresent()) {
            LOG.warn("Container {} stays {}: {}", container.id(), container.state(), flaw.get());
        } else {
            container.change(event);
        }
    }
}
