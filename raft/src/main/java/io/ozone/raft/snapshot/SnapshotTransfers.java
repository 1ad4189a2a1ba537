package io.ozone.raft.snapshot;

import io.ozone.kv.Applied;
import io.ozone.raft.storage.StoreFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a member receive one snapshot at a time. Ratis would keep the files of each broken transfer, take the chunks of
 * one transfer for those of another, and replace a snapshot while it is being installed.
 */
public final class SnapshotTransfers {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTransfers.class);
    /** An earlier process may have left files, but the log is not open yet. */
    private static final long NOT_READ = Long.MAX_VALUE;

    private final OfferedFiles offered = new OfferedFiles();
    private String current = "";
    /** The last entry of the snapshot that was received last, which may not be installed yet. */
    private TermIndex lastReceived;
    /** The log's end when a leader last asked or sent, or at the start; -1 = no files of a transfer are left. */
    private volatile long logEnd = NOT_READ;

    public synchronized Holdings offer(RaftServer.Division member) throws IOException {
        logEnd = member.getRaftLog().getNextIndex();
        SnapshotInfo installed = member.getStateMachine().getLatestSnapshot();
        List<Path> files = installed == null
                ? List.of()
                : installed.getFiles().stream().map(FileInfo::getPath).toList();
        return new Holdings(offered.collect(receiving(member), files), lastCommitted(member, installed));
    }

    /** Null for a peer that knows no members, because its rows may be of another group. */
    private TermIndex lastCommitted(RaftServer.Division member, SnapshotInfo installed) {
        if (member.getRaftConf().getAllPeers().isEmpty()) {
            return null;
        }
        RaftLog log = member.getRaftLog();
        return Stream.of(
                        log.getTermIndex(log.getLastCommittedIndex()),
                        installed == null ? null : installed.getTermIndex(),
                        lastReceived)
                .filter(Objects::nonNull)
                .max(Comparator.comparingLong(TermIndex::getIndex))
                .orElse(null);
    }

    public synchronized InstallSnapshotReplyProto receive(
            InstallSnapshotRequestProto request, RaftServer.Division member) throws IOException {
        // Ratis refuses a deposed leader itself, and tells it the term.
        if (request.getLeaderTerm() < member.getInfo().getCurrentTerm()) {
            return member.getRaftServer().installSnapshot(request);
        }
        SnapshotChunkProto chunk = request.getSnapshotChunk();
        logEnd = member.getRaftLog().getNextIndex();
        admit(chunk, member);
        if (chunk.getFileChunksCount() == 0 || chunk.getFileChunks(0).getOffset() != TableFiles.REFERENCE) {
            // References come first, so the other offered files are not needed.
            StoreFiles.delete(receiving(member).resolve(OfferedFiles.DIRECTORY));
            InstallSnapshotReplyProto reply = member.getRaftServer().installSnapshot(request);
            if (chunk.getDone() && reply.getResult() == InstallSnapshotResult.SUCCESS) {
                lastReceived = TermIndex.valueOf(chunk.getTermIndex());
            }
            return reply;
        }
        Applied position =
                new Applied(chunk.getTermIndex().getTerm(), chunk.getTermIndex().getIndex());
        Path transfer = receiving(member).resolve("snapshot-" + UUID.fromString(chunk.getRequestId()));
        // After a failure, the rest of the transfer must not complete a snapshot without this file.
        current = "";
        offered.use(receiving(member), chunk.getFileChunks(0), transfer.resolve(Checkpoint.name(position)));
        current = chunk.getRequestId();
        return member.getRaftServer()
                .installSnapshot(request.toBuilder()
                        .setSnapshotChunk(chunk.toBuilder().clearFileChunks())
                        .build());
    }

    /** Deletes what transfers have left, when the member follows the log again. It can be as large as the store. */
    public void dropIfOvertaken(RaftServer.Division member) {
        if (logEnd == NOT_READ) {
            synchronized (this) {
                logEnd = Math.min(logEnd, member.getRaftLog().getNextIndex());
            }
        }
        if (isOvertaken(member)) {
            synchronized (this) {
                try {
                    if (isOvertaken(member)) {
                        current = "";
                        logEnd = -1;
                        for (Path left : StoreFiles.children(receiving(member))) {
                            StoreFiles.delete(left);
                        }
                    }
                } catch (IOException e) {
                    LOG.warn("The files of a broken snapshot stay until the next transfer or start", e);
                }
            }
        }
    }

    private boolean isOvertaken(RaftServer.Division member) {
        return logEnd >= 0 && member.getRaftLog().getNextIndex() > logEnd;
    }

    private static Path receiving(RaftServer.Division member) {
        return member.getStateMachine().getStateMachineStorage().getTmpDir().toPath();
    }

    private void admit(SnapshotChunkProto chunk, RaftServer.Division member) throws IOException {
        if (chunk.getRequestIndex() > 0) {
            if (!chunk.getRequestId().equals(current)) {
                throw new IOException("the transfer " + chunk.getRequestId() + " was replaced by another");
            }
            return;
        }
        long received = member.getRaftLog().getSnapshotIndex();
        SnapshotInfo installed = member.getStateMachine().getLatestSnapshot();
        if (received > (installed == null ? -1 : installed.getIndex())
                && chunk.getTermIndex().getIndex() > received) {
            throw new IOException("the snapshot at " + received + " is still being installed");
        }
        current = "";
        for (Path broken : StoreFiles.children(receiving(member))) {
            if (!broken.endsWith(OfferedFiles.DIRECTORY)) {
                StoreFiles.delete(broken);
            }
        }
        current = chunk.getRequestId();
    }
}
