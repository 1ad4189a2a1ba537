package io.ozone.backup;

import io.ozone.common.block.Segments;
import io.ozone.wire.backup.ContainerFacts;
import java.util.stream.LongStream;

/** Compares what datanodes have listed in one container with what OM's rows refer to there. */
final class ContainerVerdict {
    private final ContainerFacts facts;
    private final SortedIds stored;
    private final SortedIds needed;

    /** @param facts all of them: a reference that is missing here makes an orphan */
    ContainerVerdict(ContainerFacts facts) {
        this.facts = facts;
        stored = SortedIds.of(facts.getStoredList());
        needed = SortedIds.of(facts.getNeededList());
    }

    /** Whether it took writes after the listing began, so that the listing may lack blocks. */
    boolean isUnchecked() {
        return facts.getListed() ? facts.getOpen() : facts.getKnownLater();
    }

    /** The local ids of blocks. */
    LongStream orphans() {
        SortedIds referenced = SortedIds.of(facts.getReferencedList());
        SortedIds contested = SortedIds.of(facts.getContestedList());
        return facts.getClosed()
                ? stored.stream()
                        .filter(id -> !Segments.isLater(id)
                                && !needed.contains(id)
                                && !referenced.contains(id)
                                && !contested.contains(id))
                : LongStream.empty();
    }

    /** The local ids of segments. */
    LongStream unreadable() {
        SortedIds incomplete = SortedIds.of(facts.getIncompleteList());
        SortedIds forwarded = SortedIds.of(facts.getForwardedList());
        return isUnchecked()
                ? LongStream.empty()
                : needed.stream()
                        .filter(id -> !stored.contains(id) || incomplete.contains(id))
                        .filter(id -> !forwarded.contains(Segments.blockOf(id)));
    }
}
