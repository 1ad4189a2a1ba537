package io.ozone.datanode.pipeline;

import io.ozone.wire.datanode.Leadership;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;

/**
 * Tells two logs apart that have the same terms and indexes.
 *
 * <p>Raft takes those two numbers for the identity of an entry. Members that are restored from backups have forgotten
 * their votes, so a term can get a second leader. Raft would then continue one leader's log with the other's entries,
 * whose extents overlap. So each entry names its {@link Leadership}.
 */
final class Lineage {
    private long ledTerm = -1;
    private Leadership led = Leadership.getDefaultInstance();
    /** The leadership that was last found to continue this member's log. */
    private long followed;

    /** For the entries that this member proposes in a term. The first call comes before the first of them. */
    synchronized Leadership lead(long term, RaftLog log) throws RaftLogIOException {
        // A proposal of an earlier term may come late, and is then rejected for its term.
        if (term > ledTerm) {
            led = Leadership.newBuilder()
                    .setId(ThreadLocalRandom.current().nextLong() | 1)
                    .setPrevious(last(log, log.getNextIndex() - 1)
                            .map(entry -> leadershipOf(entry).getId())
                            .orElse(0L))
                    .build();
            ledTerm = term;
        }
        return led;
    }

    /** Whether Raft would take the entries of another log for this member's, or append them to it. */
    synchronized boolean isOfOtherLog(AppendEntriesRequestProto request, RaftLog log) throws RaftLogIOException {
        List<LogEntryProto> entries = request.getEntriesList();
        int known = (int) entries.stream()
                .takeWhile(entry -> log.contains(TermIndex.valueOf(entry)))
                .count();
        return differs(entries.subList(0, known), log)
                || breaksOff(entries.subList(known, entries.size()), request, log);
    }

    /** Raft acknowledges entries that it seems to have. If the last one is the same, so are all before it. */
    private static boolean differs(List<LogEntryProto> known, RaftLog log) throws RaftLogIOException {
        Optional<LogEntryProto> last =
                known.stream().filter(LogEntryProto::hasStateMachineLogEntry).reduce((one, next) -> next);
        LogEntryProto own = last.isEmpty() ? null : log.get(last.get().getIndex());
        return own != null && !leadershipOf(own).equals(leadershipOf(last.orElseThrow()));
    }

    private boolean breaksOff(List<LogEntryProto> added, AppendEntriesRequestProto request, RaftLog log)
            throws RaftLogIOException {
        Optional<LogEntryProto> first =
                added.stream().filter(LogEntryProto::hasStateMachineLogEntry).findFirst();
        Leadership offered = first.map(Lineage::leadershipOf).orElse(Leadership.getDefaultInstance());
        // Raft itself refuses entries that follow an unknown one.
        if (offered.getId() == 0
                || offered.getId() == followed
                || !log.contains(TermIndex.valueOf(request.getPreviousLog()))) {
            return false;
        }
        Optional<LogEntryProto> before = last(log, added.get(0).getIndex() - 1);
        if (before.isPresent()) {
            long own = leadershipOf(before.get()).getId();
            long expected =
                    before.get().getTerm() == first.orElseThrow().getTerm() ? offered.getId() : offered.getPrevious();
            if (own != 0 && expected != 0 && own != expected) {
                return true;
            }
        }
        followed = offered.getId();
        return false;
    }

    /** The last entry up to this index that is not Raft's own, unless it is purged. */
    private static Optional<LogEntryProto> last(RaftLog log, long upTo) throws RaftLogIOException {
        for (long index = upTo; index >= Math.max(0, log.getStartIndex()); index--) {
            LogEntryProto entry = log.get(index);
            if (entry == null || entry.hasStateMachineLogEntry()) {
                return Optional.ofNullable(entry);
            }
        }
        return Optional.empty();
    }

    private static Leadership leadershipOf(LogEntryProto entry) {
        return RaftBytes.bodyOf(entry).getLeadership();
    }
}
