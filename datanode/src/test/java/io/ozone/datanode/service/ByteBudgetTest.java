package io.ozone.datanode.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ByteBudgetTest {
    private final List<String> ran = new ArrayList<>();
    private final ByteBudget budget = new ByteBudget(10);

    @Test
    void whoeverDoesNotFitWaitsInLine() {
        budget.acquire(6, () -> ran.add("first"));
        budget.acquire(6, () -> ran.add("second"));
        budget.acquire(1, () -> ran.add("small, but behind"));
        assertThat(ran).containsExactly("first");
        budget.release(6);
        assertThat(ran).containsExactly("first", "second", "small, but behind");
        assertThat(budget.taken()).isEqualTo(7);
    }

    @Test
    void aRequestLargerThanTheBudgetPassesAlone() {
        budget.acquire(1, () -> ran.add("small"));
        budget.acquire(50, () -> ran.add("large"));
        assertThat(ran).containsExactly("small");
        budget.release(1);
        assertThat(ran).containsExactly("small", "large");
        budget.acquire(1, () -> ran.add("next"));
        assertThat(budget.waiting()).isEqualTo(1);
        budget.release(50);
        assertThat(ran).endsWith("next");
    }

    @Test
    void aLongLineOfChunksThatFailAtOnceFreesAllBytes() {
        budget.acquire(10, () -> {});
        for (int i = 0; i < 100_000; i++) {
            budget.acquire(1, () -> budget.release(1));
        }
        budget.release(10);
        assertThat(budget.taken()).isZero();
        assertThat(budget.waiting()).isZero();
    }
}
