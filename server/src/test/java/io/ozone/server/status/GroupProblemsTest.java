package io.ozone.server.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ozone.common.time.VirtualClock;
import io.ozone.wire.raft.GroupPeer;
import io.ozone.wire.raft.GroupStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupProblemsTest {
    private static final Map<String, String> LISTED = Map.of("om1", "host1:9862", "om2", "host2:9862");

    private final VirtualClock clock = new VirtualClock();
    private final GroupWatch group = new GroupWatch("OM", () -> LISTED, clock);

    @Test
    void aFollowerThatKeepsUpUnderLoadDoesNotLag() {
        for (int applied = 1000; applied < 20_000; applied += 1000) {
            assertThat(after(applied, applied - 300)).isEmpty();
        }
    }

    @Test
    void aFollowerThatAnswersAndFallsBehindLagsUntilItHasCaughtUp() {
        assertThat(after(1000, 100)).isEmpty();
        assertThat(after(2000, 200)).isEmpty();
        assertThat(after(3000, 300)).containsExactly("OM om2 lags by 2,700 entries");
        assertThat(after(4000, 1100)).containsExactly("OM om2 lags by 2,900 entries");
        assertThat(after(4000, 4000)).isEmpty();
    }

    @Test
    void aLeaderThatOnlyItsFollowerRemembersIsNone() {
        group.update(LISTED, Map.of("om2", status("om2", 5)), Map.of("om1", "refused"));

        assertThat(problems())
                .extracting(Problem::kind, Problem::detail)
                .containsExactly(tuple(Problem.Kind.NO_LEADER, "om1: refused"));
    }

    @Test
    void aMemberThatTheSettingsLackIsReportedWithTheCommandThatRemovesIt() {
        GroupStatus leader = with(status("om1", 5), "om3", "host3:9872");
        group.update(LISTED, Map.of("om1", leader, "om2", status("om2", 5)), Map.of());

        assertThat(group.members()).hasSize(3);
        assertThat(problems()).singleElement().satisfies(problem -> {
            assertThat(problem.kind().severity()).isEqualTo(Problem.Severity.AT_RISK);
            assertThat(problem.detail()).contains("host3:9872", "2 of 3 members");
            assertThat(problem.nextStep()).contains("'ozone admin om decommission --nodeid om3'");
        });
    }

    @Test
    void aMemberThatTheSettingsLackExplainsWhyThereIsNoLeader() {
        group.update(LISTED, Map.of("om2", with(status("om2", 5), "om3", "host3:9872")), Map.of("om1", "refused"));

        assertThat(problems().get(0).detail()).contains("host3:9872");
    }

    @Test
    void aLeaderThatTheSettingsLackMustBeListedAndNotStarted() {
        GroupStatus follower = with(status("om2", 5), "om3", "host3:9872").toBuilder()
                .setLeaderId("om3")
                .build();
        group.update(LISTED, Map.of("om2", follower), Map.of("om1", "refused"));

        assertThat(problems()).singleElement().satisfies(problem -> {
            assertThat(problem.detail()).contains("host3:9872 leads");
            assertThat(problem.nextStep()).startsWith("List it");
        });
    }

    @Test
    void aPeerThatOnlyTheSettingsHaveIsNotCounted() {
        group.update(
                LISTED,
                Map.of("om1", status("om1", 5).toBuilder().removePeers(1).build()),
                Map.of("om2", "refused"));

        assertThat(problems().get(0).detail()).contains("1 of 1 members");
    }

    /** The ids of SCMs in their group are not those of the settings. */
    @Test
    void aSilentMemberIsRecognisedByItsHost() {
        GroupStatus alone = status("om1", 5).toBuilder().removePeers(1).build();
        group.update(LISTED, Map.of("om1", with(alone, "uuid", "host2:9894")), Map.of("om2", "refused"));

        assertThat(group.members()).extracting(GroupWatch.Member::id).containsExactly("om1", "om2");
        assertThat(group.size()).isEqualTo(2);
    }

    @Test
    void aLeaderWithoutAMajorityIsAnOutage() {
        group.update(LISTED, Map.of("om1", status("om1", 5)), Map.of("om2", "refused"));

        assertThat(problems()).extracting(Problem::kind).containsExactly(Problem.Kind.NO_LEADER);
    }

    @Test
    void aNodesOperatorIsNotToldToStartASingleDaemon() {
        group.update(
                Map.of("om1", "host1:9862", "om2", "host2:9862", "om3", "host3:9862"),
                Map.of("om1", with(status("om1", 5), "om3", "host3:9872"), "om3", status("om3", 5)),
                Map.of("om2", "refused"));

        assertThat(GroupProblems.of(group, Deployment.NODES, Set.of()).get(0).nextStep())
                .contains("On host2", "start the node")
                .doesNotContain("--daemon");
        assertThat(GroupProblems.of(group, Deployment.NODES, Set.of("host2"))).isEmpty();
    }

    private List<Problem> problems() {
        return GroupProblems.of(group, Deployment.DAEMONS, Set.of());
    }

    private static GroupStatus with(GroupStatus status, String id, String raftAddress) {
        return status.toBuilder()
                .addPeers(GroupPeer.newBuilder().setId(id).setRaftAddress(raftAddress))
                .build();
    }

    private List<String> after(long leader, long follower) {
        clock.advance(Duration.ofSeconds(5));
        group.update(LISTED, Map.of("om1", status("om1", leader), "om2", status("om2", follower)), Map.of());
        return problems().stream().map(Problem::title).toList();
    }

    private static GroupStatus status(String id, long applied) {
        return GroupStatus.newBuilder()
                .setSelf(GroupPeer.newBuilder().setId(id))
                .setLeaderId("om1")
                .setAppliedIndex(applied)
                .addPeers(GroupPeer.newBuilder().setId("om1"))
                .addPeers(GroupPeer.newBuilder().setId("om2"))
                .build();
    }
}
