package io.ozone.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.raft.TestGroup;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.ratis.protocol.RaftGroupId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ElectionTimersTest {
    @Test
    void followersTakeTurnsWithinTheElectionTimeout() {
        assertThat(timeouts(1)).containsExactly(1_600L);
        assertThat(timeouts(2)).containsExactly(1_600L, 2_000L);
        assertThat(timeouts(4)).containsExactly(1_600L, 1_733L, 1_866L, 2_000L);
    }

    /** An interrupt ends the thread of Ratis' timer, and leaves the member a follower. */
    @Test
    @Tag("slow")
    void anElectionDoesNotWaitForTheTimerOfRatis(@TempDir Path root) {
        try (TestGroup group = TestGroup.started(root, 3)) {
            String leader = group.leader().self().id();
            List<Thread> timers = Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().endsWith(RaftGroupId.valueOf(group.groupId) + "-FollowerState"))
                    .toList();
            assertThat(timers).isNotEmpty();
            timers.forEach(Thread::interrupt);

            group.kill(leader);

            assertThat(group.leader().self().id()).isNotEqualTo(leader);
        }
    }

    private static List<Long> timeouts(int followers) {
        return IntStream.range(0, followers)
                .mapToObj(turn -> ElectionTimers.timeoutMillis(1_500, 2_000, turn, followers))
                .toList();
    }
}
