package io.ozone.datanode.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.settings.Settings;
import io.ozone.raft.ratis.DurableReplies;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.retry.RetryPolicy;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;

class RaftTuningTest {
    private final RaftProperties properties =
            RaftTuning.properties(Settings.of(Map.of()), "127.0.0.1", 1, List.of(Path.of("raft")));

    @Test
    void aSuspendedProcessKeepsItsRaftServer() {
        assertThat(RaftServerConfigKeys.closeThreshold(properties))
                .isGreaterThan(TimeDuration.valueOf(365, TimeUnit.DAYS));
    }

    @Test
    void aLeaderThatHasLostItsMajorityStandsInTheNextElection() {
        assertThat(RaftServerConfigKeys.LeaderElection.leaderStepDownWaitTime(properties))
                .isLessThanOrEqualTo(RaftServerConfigKeys.Rpc.timeoutMax(properties));
    }

    /** Ratis by itself may acknowledge entries that it has not written. */
    @Test
    void whatMembersReplyIsDurable() {
        assertThat(RaftConfigKeys.Rpc.type(properties, text -> {}).name()).isEqualTo(DurableReplies.RPC.name());
    }

    @Test
    void aDeadPeerIsNeverAskedWithoutAPause() {
        RetryPolicy policy = RetryPolicy.parse(RaftServerConfigKeys.Log.Appender.retryPolicy(properties));
        for (int errors : new int[] {1, 1_026, 100_000_000}) {
            assertThat(policy.handleAttemptFailure(() -> errors).getSleepTime().toLong(TimeUnit.MILLISECONDS))
                    .as("pause after %d errors", errors)
                    .isPositive();
        }
    }
}
