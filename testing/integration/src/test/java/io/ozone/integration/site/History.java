package io.ozone.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;

/** The states that a source has had. */
final class History {
    private record State(long sinceMillis, BucketView view) {}

    private final List<State> states = new ArrayList<>();

    /** @param millis when the change that has led to the state was complete */
    void add(long millis, BucketView view) {
        if (states.isEmpty() || !latest().equals(view)) {
            states.add(new State(millis, view));
        }
    }

    BucketView latest() {
        return states.getLast().view;
    }

    /**
     * Fails unless the source has had the site's state at the given time or later.
     *
     * @param compared leaves out what may differ
     */
    void requireStateSince(long millis, Site site, UnaryOperator<BucketView> compared, String what) {
        BucketView found = compared.apply(BucketView.of(site));
        int first = states.size() - 1;
        while (first > 0 && states.get(first).sinceMillis > millis) {
            first--;
        }
        BucketView nearest = states.subList(first, states.size()).stream()
                .map(State::view)
                .map(compared)
                .min(Comparator.comparingInt(view -> view.namesThatDiffer(found).size()))
                .orElseThrow();
        assertThat(found.differencesFrom(nearest))
                .as("%s, compared with the nearest state that the source has had since the reported time", what)
                .isEmpty();
    }
}
