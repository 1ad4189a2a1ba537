package io.ozone.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.time.Clock;
import io.ozone.server.status.ClusterView;
import io.ozone.server.status.ClusterWatch;
import io.ozone.server.status.Marks;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerHealthCount;
import io.ozone.wire.scm.Harm;
import io.ozone.wire.scm.Redundancy;
import io.ozone.wire.scm.RedundancyRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class StopCheckTest {
    private final FakeCluster cluster = new FakeCluster();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aMemberThatHasNotCaughtUpDoesNotCountForTheMajority() throws InterruptedException {
        cluster.start(3, 0);

        StopCheck check = check(look(new Marks(Map.of("OM", FakeGroup.APPLIED_INDEX + 1))), "127.0.0.1");

        assertThat(check.passing())
                .containsExactly(
                        "the OM group would lose its majority (127.0.0.2 is catching up, 127.0.0.3 is catching up)");
        assertThat(check.lasting()).isEmpty();
    }

    @Test
    void aMemberThatHasYetToGetItsVoteIsWorthWaitingFor() throws InterruptedException {
        cluster.start(3, 0);
        cluster.takeVotesOf("127.0.0.3");

        StopCheck check = check(look(Marks.NONE), "127.0.0.2");

        assertThat(check.passing()).contains("the SCM group would lose its majority (127.0.0.3 does not take part)");
        assertThat(check.lasting()).isEmpty();
    }

    @Test
    void scmJudgesTheDataWithoutTheHostAndWithoutTheNodesThatAreAway() throws InterruptedException {
        cluster.start(1, 3);
        cluster.stop("127.0.0.3");
        cluster.set("127.0.0.4", node -> node.obstacle = "it starts");
        ClusterView view = look(Marks.NONE);
        List<RedundancyRequest> asked = new ArrayList<>();

        StopCheck check = StopCheck.of(view, new Machine("127.0.0.2", view), request -> {
            asked.add(request);
            return Redundancy.newBuilder()
                    .addHarms(Harm.newBuilder().setText("writes wait"))
                    .addHarms(Harm.newBuilder().setText("single replicas fail").setLasting(true))
                    .build();
        });

        assertThat(asked)
                .containsExactly(RedundancyRequest.newBuilder()
                        .addLeaving("dn2")
                        .addAway("dn3")
                        .addAway("dn4")
                        .build());
        assertThat(check.passing())
                .containsExactly("writes wait (127.0.0.3 does not answer, 127.0.0.4 is not ready: it starts)");
        assertThat(check.lasting()).containsExactly("single replicas fail");
    }

    @Test
    void aJudgementThatFailsCountsAgainstTheStop() throws InterruptedException {
        cluster.start(1, 1);

        StopCheck check = checkWithScmThatFails(ErrorCode.BUSY);

        assertThat(check.passing()).containsExactly("SCM can't judge the data: no judgement");
        assertThat(check.lasting()).isEmpty();
    }

    @Test
    void anScmOfAnEarlierReleaseLeavesALastingDoubt() throws InterruptedException {
        cluster.start(1, 1);
        cluster.set(state -> {
            state.addContainer(ContainerHealth.CONTAINER_OVER_REPLICATED);
            state.overview
                    .getContainersBuilder()
                    .addClasses(
                            ContainerHealthCount.newBuilder().setHealth(ContainerHealth.CONTAINER_UNDER_REPLICATED));
        });

        StopCheck check = checkWithScmThatFails(ErrorCode.NOT_IMPLEMENTED);

        assertThat(check.lasting()).singleElement().asString().contains("an SCM of release 0.3 can't tell");
        assertThat(check.passing()).isEmpty();
    }

    @Test
    void withAnScmOfAnEarlierReleaseTheStopWaitsForRepairs() throws InterruptedException {
        cluster.start(1, 1);
        cluster.set(state -> state.addContainer(ContainerHealth.CONTAINER_UNDER_REPLICATED));

        assertThat(checkWithScmThatFails(ErrorCode.NOT_IMPLEMENTED).passing())
                .containsExactly("some data may have too few replicas");
    }

    @Test
    void withAnScmOfAnEarlierReleaseTheStopWaitsForEveryOtherNode() throws InterruptedException {
        cluster.start(1, 2);
        cluster.stop("127.0.0.3");

        assertThat(checkWithScmThatFails(ErrorCode.NOT_IMPLEMENTED).passing())
                .containsExactly("some data may have too few replicas (127.0.0.3 does not answer)");
    }

    @Test
    void separateDaemonsThatKnowOneMachineByDifferentNamesStopTogether() throws InterruptedException {
        cluster.start(3, 0);
        cluster.set(state -> state.runsNodes = false);
        ClusterView view = look(Marks.NONE);

        assertThat(check(view, "127.0.0.2").lasting())
                .containsExactly("the OM group has no majority", "the SCM group has no majority");
        // An address that is reserved for documentation, and is only compared.
        assertThat(check(view, "192.0.2.77").lasting()).isEmpty();
    }

    private StopCheck checkWithScmThatFails(ErrorCode code) throws InterruptedException {
        ClusterView view = look(Marks.NONE);
        return StopCheck.of(view, new Machine("127.0.0.2", view), request -> {
            throw code.failure("no judgement");
        });
    }

    private static StopCheck check(ClusterView view, String host) {
        return StopCheck.of(view, new Machine(host, view), request -> Redundancy.getDefaultInstance());
    }

    /** The test gives the marks, because a command would wait for seconds until it calls a member behind. */
    private ClusterView look(Marks marks) throws InterruptedException {
        Settings settings = Settings.load(directory, cluster.settings());
        try (Channels channels = new Channels(ClientCredentials.of(settings))) {
            ClusterView view = new ClusterWatch(settings, channels, Clock.SYSTEM).look();
            return new ClusterView(
                    view.groups(),
                    view.scm(),
                    view.datanodes(),
                    view.seen(),
                    view.redundancy(),
                    view.backups(),
                    marks,
                    view.nowMillis());
        }
    }
}
