package io.ozone.datanode.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.wire.datanode.Leadership;
import io.ozone.wire.datanode.LogEntry;
import java.io.IOException;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.memory.MemoryRaftLog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The member's log has the entries 0 and 1, which leadership 11 has written in term 2. */
class LineageTest {
    private final Lineage lineage = new Lineage();
    private final RaftLog log = new MemoryRaftLog(
            RaftGroupMemberId.valueOf(RaftPeerId.valueOf("member"), RaftGroupId.randomId()),
            () -> -1,
            new RaftProperties());

    @BeforeEach
    void fill() throws IOException {
        log.open(-1, entry -> {});
        log.appendEntry(entry(2, 0, 11, 0)).join();
        log.appendEntry(entry(2, 1, 11, 0)).join();
    }

    private static LogEntryProto entry(long term, long index, long id, long previous) {
        LogEntry.Builder body = LogEntry.newBuilder();
        body.getLeadershipBuilder().setId(id).setPrevious(previous);
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(RaftBytes.of(body.build())))
                .build();
    }

    @ParameterizedTest
    @CsvSource({
        "the next entry, 2, 2, 11, 0, false",
        "a repeated entry, 2, 1, 11, 0, false",
        "the next leader, 3, 2, 13, 11, false",
        "a leader that replaces the last entry, 3, 1, 13, 11, false",
        "a leader whose log is purged, 3, 2, 13, 0, false",
        "a leader of a release before 0.3, 3, 2, 0, 0, false",
        "an entry after a gap, 2, 5, 12, 0, false",
        "a second leader of the term, 2, 2, 12, 0, true",
        "a second leader that seems to repeat an entry, 2, 1, 12, 0, true",
        "the successor of a second leader, 3, 2, 13, 12, true"
    })
    void onlyEntriesOfAnotherLogAreRefused(String what, long term, long index, long id, long previous, boolean isOther)
            throws IOException {
        AppendEntriesRequestProto.Builder request =
                AppendEntriesRequestProto.newBuilder().addEntries(entry(term, index, id, previous));
        request.getPreviousLogBuilder().setTerm(2).setIndex(index - 1);

        assertThat(lineage.isOfOtherLog(request.build(), log)).as(what).isEqualTo(isOther);
    }

    @Test
    void aLeaderKeepsItsIdAlsoAfterALateProposalOfAnEarlierTerm() throws IOException {
        Leadership first = lineage.lead(7, log);
        lineage.lead(5, log);

        assertThat(lineage.lead(7, log)).isEqualTo(first);
        assertThat(first.getPrevious()).isEqualTo(11);
        assertThat(lineage.lead(8, log).getId()).isNotEqualTo(first.getId());
    }
}
