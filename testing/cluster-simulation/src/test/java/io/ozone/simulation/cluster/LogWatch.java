package io.ozone.simulation.cluster;

import io.ozone.simulation.cluster.Census.Replica;
import io.ozone.simulation.cluster.Ledger.BlockName;
import io.ozone.simulation.runtime.SimulatedProcess;
import io.ozone.wire.datanode.LogEntry;
import io.ozone.wire.datanode.WriteChunk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.util.SizeInBytes;

/**
 * Checks each file of a pipeline's log at the instant at which a datanode deletes it. The datanode may have
 * acknowledged any entry in it, so its ended replicas must have the blocks.
 */
final class LogWatch {
    private static final Pattern SEGMENT = Pattern.compile("log_inprogress_\\d+|log_\\d+-\\d+");

    private final Cluster cluster;
    private final Ledger ledger;
    private final Executor observer = SimulatedProcess.current();

    LogWatch(Cluster cluster, Ledger ledger) {
        this.cluster = cluster;
        this.ledger = ledger;
    }

    /** Runs in a thread of a datanode. */
    void beforeRemoval(Path path) {
        // Where large chunks bypass the log, an entry does not prove that the datanode had the bytes.
        if (cluster.plan.logsAllChunks()
                && SEGMENT.matcher(path.getFileName().toString()).matches()) {
            CompletableFuture.runAsync(() -> check(path), observer).join();
        }
    }

    private void check(Path file) {
        Set<BlockName> blocks = blocksIn(file);
        blocks.retainAll(ledger.liveBlocks());
        Set<Long> containers = blocks.stream().map(BlockName::container).collect(Collectors.toSet());
        if (containers.isEmpty()) {
            return;
        }
        List<Daemon> owners = cluster.all(Daemon.Role.DATANODE).stream()
                .filter(datanode -> file.startsWith(datanode.home))
                .toList();
        Census census = new Census(cluster, owners, containers::contains);
        for (Replica replica : census.replicas()) {
            boolean judged = replica.served
                    && replica.isQuasiClosed()
                    && replica.datanode.lastLoss(replica.container).isEmpty();
            for (BlockName block : judged ? blocks : Set.<BlockName>of()) {
                if (block.container() != replica.container) {
                    continue;
                }
                cluster.journal.count("logged blocks");
                if (census.copies(block).stream().noneMatch(copy -> copy.replica().datanode == replica.datanode)) {
                    cluster.journal.violation(
                            "%s deletes a log with block %s, which its replica lacks", replica, block);
                }
            }
        }
    }

    /** The blocks that end in the file, before any damage. */
    private Set<BlockName> blocksIn(Path file) {
        List<LogEntryProto> entries = new ArrayList<>();
        // Ratis would delete an empty file.
        if (file.toFile().length() > 0) {
            Directories.run(() -> LogSegment.readSegmentFile(
                    file.toFile(),
                    LogSegmentPath.matchLogSegment(file).getStartEnd(),
                    SizeInBytes.ONE_MB,
                    RaftServerConfigKeys.Log.CorruptionPolicy.WARN_AND_RETURN,
                    null,
                    entries::add));
        }
        Set<BlockName> blocks = new LinkedHashSet<>();
        for (LogEntryProto entry : entries) {
            Directories.run(() -> {
                LogEntry body = LogEntry.parseFrom(
                        entry.getStateMachineLogEntry().getLogData().toByteArray());
                if (body.hasWriteBlocks()) {
                    cluster.journal.count("shared entries");
                }
                Stream.concat(Stream.of(body.getWriteChunk()), body.getWriteBlocks().getChunksList().stream())
                        .filter(WriteChunk::getEndOfBlock)
                        .forEach(chunk -> blocks.add(new BlockName(
                                chunk.getBlock().getContainerId(),
                                chunk.getBlock().getLocalId())));
            });
        }
        return blocks;
    }
}
