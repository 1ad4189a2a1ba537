package io.ozone.om.background;

import com.google.common.collect.Lists;
import io.ozone.om.state.Rows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How far a run of {@link LifecycleExpiry} has come. It is stored as three texts for each unfinished bucket, followed
 * by the last lifecycle that was begun.
 *
 * <p>Release 0.3 stores one of the two parts, for one bucket. It reads the first text as the lifecycle at which to
 * continue, so the unfinished buckets are stored in the order of their rows.
 *
 * @param lastBegun the row of a lifecycle; null = none
 */
@NullMarked
record LifecycleCursor(List<Position> unfinished, @Nullable String lastBegun) {
    /** @param row the last row of the table that is done; both are empty before the bucket's first turn */
    record Position(String lifecycle, String table, String row) {}

    static LifecycleCursor parse(List<String> stored) {
        List<Position> unfinished = new ArrayList<>();
        String lastBegun = null;
        for (List<String> texts : Lists.partition(stored, 3)) {
            lastBegun = texts.getFirst();
            if (texts.size() == 3) {
                unfinished.add(new Position(lastBegun, texts.get(1), texts.get(2)));
            }
        }
        return new LifecycleCursor(unfinished, lastBegun);
    }

    List<String> toTexts() {
        List<String> texts = new ArrayList<>();
        unfinished.stream()
                .sorted(Comparator.comparing(Position::lifecycle, Rows::compare))
                .forEach(position -> texts.addAll(List.of(position.lifecycle, position.table, position.row)));
        if (lastBegun != null) {
            texts.add(lastBegun);
        }
        return texts;
    }
}
