package io.ozone.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.block.Segments;
import io.ozone.wire.backup.ContainerFacts;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ContainerVerdictTest {
    private final ContainerFacts.Builder facts =
            ContainerFacts.newBuilder().setListed(true).setClosed(true);

    private ContainerVerdict verdict() {
        return new ContainerVerdict(facts.build());
    }

    @Test
    void anOrphanIsAWholeUncontestedBlockOfAClosedContainerThatNoRowHas() {
        facts.addAllStored(List.of(5L, 4L, 3L, 2L, 1L, Segments.id(1, 1), Segments.id(5, 1)))
                .addNeeded(1)
                .addReferenced(2)
                .addContested(3);

        assertThat(verdict().orphans()).containsExactly(4L, 5L);
        facts.setClosed(false);
        assertThat(verdict().orphans()).isEmpty();
    }

    @Test
    void aNeededSegmentIsUnreadableIfItIsAbsentOrIncompleteAndHasNoCopy() {
        facts.addAllStored(List.of(1L, 2L))
                .addIncomplete(2)
                .addAllNeeded(List.of(1L, Segments.id(1, 1), 2L, 3L, 3L, 4L, Segments.id(4, 1)))
                .addForwarded(4)
                .addReferenced(5);

        assertThat(verdict().unreadable()).containsExactly(2L, 3L, Segments.id(1, 1));
    }

    @Test
    void aContainerThatIsOpenOrNewIsNotJudgedButOneThatScmLacksIsUnreadable() {
        facts.clear().addNeeded(1);
        assertThat(verdict().unreadable()).containsExactly(1L);
        facts.setKnownLater(true);
        assertThat(verdict().unreadable()).isEmpty();
        facts.setListed(true).setOpen(true);
        assertThat(verdict().unreadable()).isEmpty();
    }
}
