package io.ozone.scm.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.scm.health.Replica;
import io.ozone.scm.health.Verdict;
import io.ozone.wire.scm.ContainerHealth;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class FindingsTest {
    @Test
    void lostContainersDoNotKeepTheOthersFromRepair() {
        Findings all = new Findings();
        for (long id = 1; id <= 200; id++) {
            all.put(
                    id,
                    new Verdict(
                            ContainerHealth.CONTAINER_MISSING,
                            "",
                            "",
                            List.of(),
                            List.of(),
                            List.of(),
                            0,
                            List.of(),
                            0));
        }
        all.put(
                999,
                new Verdict(
                        ContainerHealth.CONTAINER_UNDER_REPLICATED,
                        "",
                        "",
                        List.of(),
                        List.of(),
                        List.of(),
                        0,
                        List.of(0),
                        2));
        assertThat(all.mostUrgent(100)).endsWith(999L);
    }

    private final Findings findings = new Findings();

    @Test
    void containersNearestToLossComeFirstAndTheOthersInTurn() {
        for (long id = 1; id <= 5; id++) {
            findings.put(id, verdict(ContainerHealth.CONTAINER_UNDER_REPLICATED, 2));
        }
        findings.put(9, verdict(ContainerHealth.CONTAINER_UNDER_REPLICATED, 1));
        assertThat(findings.mostUrgent(3)).containsExactly(9L, 1L, 2L);
        assertThat(findings.mostUrgent(3)).containsExactly(9L, 3L, 4L);
        assertThat(findings.mostUrgent(3)).containsExactly(9L, 5L, 1L);
        assertThat(findings.mostUrgent(100)).containsExactlyInAnyOrder(9L, 1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void aContainerIsInOneClassAndInNoneOnceItIsHealthy() {
        findings.put(1, verdict(ContainerHealth.CONTAINER_MISSING, 0));
        findings.put(1, verdict(ContainerHealth.CONTAINER_UNDER_REPLICATED, 1));
        assertThat(findings.count(ContainerHealth.CONTAINER_MISSING)).isZero();
        assertThat(findings.sample(ContainerHealth.CONTAINER_UNDER_REPLICATED, 0, 10))
                .containsExactly(1L);
        findings.setHindrance(1, "waits");
        assertThat(findings.hindrance(1)).isEqualTo("waits");
        findings.remove(1);
        assertThat(findings.count()).isZero();
        assertThat(findings.count(ContainerHealth.CONTAINER_UNDER_REPLICATED)).isZero();
        assertThat(findings.hindrance(1)).isEmpty();
    }

    private static Verdict verdict(ContainerHealth health, int whole) {
        List<Replica> replicas = Collections.nCopies(whole, null);
        return new Verdict(health, "", "", replicas, 0, List.of(), List.of(), 0);
    }
}
