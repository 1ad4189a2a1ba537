package io.ozone.raft;

import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Keeps a snapshot from taking a member back to a former membership, with whose majority it could become a second
 * leader. Each chunk carries the leader's latest membership and the index of that entry. Ratis adopts it even from a
 * chunk that it refuses, and forgets it when an entry before that index arrives.
 */
final class SnapshotMembership {
    private SnapshotMembership() {}

    /** The request as Ratis may see it. The caller holds the lock of {@link FollowerAppends}. */
    static InstallSnapshotRequestProto correct(InstallSnapshotRequestProto request, RaftServer.Division member) {
        TermIndex snapshot = TermIndex.valueOf(request.getSnapshotChunk().getTermIndex());
        if (request.getLeaderTerm() < member.getInfo().getCurrentTerm() || knowsMembershipAt(snapshot, member)) {
            return request.toBuilder().clearLastRaftConfigurationLogEntryProto().build();
        }
        // Before the last chunk, the log may still get an entry of its own at the snapshot's index.
        if (!request.getSnapshotChunk().getDone()
                || request.getLastRaftConfigurationLogEntryProto().getIndex() <= snapshot.getIndex()) {
            return request;
        }
        // A membership that comes early is safe: one change ends before the next begins, so either its majorities
        // overlap those of the snapshot's membership, or they have entries that this member lacks, and don't elect it.
        InstallSnapshotRequestProto.Builder lasting = request.toBuilder();
        lasting.getLastRaftConfigurationLogEntryProtoBuilder().setIndex(snapshot.getIndex());
        return lasting.build();
    }

    private static boolean knowsMembershipAt(TermIndex entry, RaftServer.Division member) {
        RaftLog log = member.getRaftLog();
        return member.getRaftConf().getLogEntryIndex() != RaftLog.INVALID_LOG_INDEX
                && (log.getLastCommittedIndex() >= entry.getIndex() || log.contains(entry));
    }
}
