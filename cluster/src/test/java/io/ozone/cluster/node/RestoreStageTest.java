package io.ozone.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class RestoreStageTest {
    private static RestoreStage ready(boolean hasScm, long backupMillis) {
        return RestoreStage.parse(new RestoreStage(RestoreStage.Step.READY, hasScm, backupMillis).toString());
    }

    @Test
    void theFirstPeerWithTheNewestBackupRestores() {
        assertThat(RestoreStage.restorer(Map.of("a", ready(true, 5), "b", ready(true, 9), "c", ready(true, 9))))
                .hasValue("b");
        assertThat(RestoreStage.restorer(Map.of("a", ready(true, 0)))).isEmpty();
    }

    @Test
    void scmIsRestoredOnlyWithoutAMajority() {
        assertThat(RestoreStage.needsScm(Map.of("a", ready(true, 1), "b", ready(true, 1), "c", ready(false, 1))))
                .isFalse();
        assertThat(RestoreStage.needsScm(Map.of("a", ready(true, 1), "b", ready(false, 1), "c", ready(false, 1))))
                .isTrue();
    }
}
