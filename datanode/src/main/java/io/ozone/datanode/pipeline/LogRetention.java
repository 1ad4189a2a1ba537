package io.ozone.datanode.pipeline;

import io.ozone.common.raftlog.LogFileName;
import io.ozone.common.raftlog.RaftLogFiles;
import io.ozone.common.settings.Settings;
import io.ozone.datanode.DatanodeSettings;
import io.ozone.raft.ratis.ManualPurge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits of the log that a pipeline keeps for a member that is down. Until every member has an entry, Ratis keeps it
 * on disk and about 150 bytes of it on the heap.
 *
 * @param entries most entries
 * @param bytes most bytes of log files, and of deleted chunks on each volume
 * @param deadAfter how long the deleted chunks that the member lacks are kept in any case
 */
record LogRetention(long entries, long bytes, Duration deadAfter) {
    private static final Logger LOG = LoggerFactory.getLogger(LogRetention.class);

    static LogRetention of(Settings settings) {
        return new LogRetention(
                settings.get(DatanodeSettings.LOG_KEPT_ENTRIES),
                settings.get(DatanodeSettings.LOG_KEPT_BYTES),
                settings.get(DatanodeSettings.DEAD_NODE_INTERVAL));
    }

    /**
     * Purges the entries that no member needs, and those beyond the limits for a member that is down. A member that
     * lacks purged entries leaves the pipeline ({@link PipelineStateMachine#notifyInstallSnapshotFromLeader}).
     *
     * @param directory of the pipeline
     * @param applied last entry that the latest snapshot covers
     * @param everywhere last entry that every member has committed
     */
    void purge(String pipelineId, RaftLog log, Path directory, long applied, long everywhere) throws IOException {
        // A leader needs a member's last entry to send it the next one.
        long unneeded = Math.min(applied, everywhere - 1);
        long excess = Math.min(applied, excess(directory, log.getNextIndex() - 1));
        if (excess - log.getStartIndex() >= RaftTuning.PURGE_GAP && excess > unneeded) {
            LOG.warn(
                    "Pipeline {} has members that lack over {} entries or {} bytes of its log; entries up to {} are"
                            + " purged, and members that lack them leave the pipeline",
                    pipelineId,
                    entries,
                    bytes,
                    excess);
            ManualPurge.purge(log, excess);
        } else if (unneeded >= log.getStartIndex()) {
            ManualPurge.purge(log, unneeded);
        }
    }

    /**
     * @param group the pipeline's directory
     * @param last last entry of the log
     * @return the last entry that exceeds the limits and may be purged; -1 when the log is within them
     */
    long excess(Path group, long last) throws IOException {
        List<Path> files = RaftLogFiles.ofAny(group);
        long size = 0;
        for (int i = files.size() - 1; i >= 0; i--) {
            size += Files.size(files.get(i));
            OptionalLong closedAt = LogFileName.of(files.get(i)).last();
            if (closedAt.isPresent()) {
                long end = closedAt.getAsLong();
                if (size > bytes || last - end >= entries) {
                    return end;
                }
            }
        }
        return -1;
    }
}
