package io.ozone.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RestoreStageTest {
    private static final UUID OLD = new UUID(0, 1);
    private static final UUID RESTORED = new UUID(0, 2);

    private static RestoreStage ready(@Nullable UUID scmGroup, long backupMillis) {
        return RestoreStage.parse(new RestoreStage(
                        RestoreStage.Step.READY, Optional.ofNullable(scmGroup), backupMillis, "2026-05-01 13:00")
                .toString());
    }

    @Test
    void theFirstPeerWithTheNewestBackupRestores() {
        assertThat(RestoreStage.restorer(Map.of("a", ready(OLD, 5), "b", ready(OLD, 9), "c", ready(OLD, 9))))
                .hasValue("b");
        assertThat(RestoreStage.restorer(Map.of("a", ready(OLD, 0)))).isEmpty();
    }

    @Test
    void scmIsKeptOnlyIfAMajorityHasTheSameGroup() {
        assertThat(keptOf(OLD, OLD, null)).hasValue(OLD);
        assertThat(keptOf(null, null, OLD)).isEmpty();
        assertThat(keptOf(RESTORED, null, OLD)).isEmpty();
    }

    private static Optional<UUID> keptOf(@Nullable UUID a, @Nullable UUID b, @Nullable UUID c) {
        return RestoreStage.keptScmGroup(Map.of("a", ready(a, 1), "b", ready(b, 1), "c", ready(c, 1)));
    }
}
