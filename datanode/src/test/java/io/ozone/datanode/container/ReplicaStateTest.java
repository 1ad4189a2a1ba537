package io.ozone.datanode.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.datanode.container.ReplicaState.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaStateTest {
    private static List<String> manual() throws IOException {
        return Files.readAllLines(Path.of("../docs/design/replica-states.md")).stream()
                .map(String::strip)
                .toList();
    }

    @Test
    void theDiagramShowsExactlyTheTransitions() throws IOException {
        List<String> arrows = new ArrayList<>();
        for (ReplicaState state : ReplicaState.values()) {
            for (Event event : Event.values()) {
                state.after(event).ifPresent(next -> arrows.add(state + " --> " + next + ": " + event));
            }
        }

        assertThat(manual())
                .filteredOn(line -> line.matches("\\w+ --> .*"))
                .containsExactlyInAnyOrderElementsOf(arrows);
    }

    @Test
    void theTableShowsThePropertiesOfEachState() throws IOException {
        for (ReplicaState state : ReplicaState.values()) {
            String row = "| `%s` | %s | %s | %s |"
                    .formatted(state, mark(state.isStored()), mark(state.isOffline()), mark(state.mayReopen()));
            assertThat(manual()).as(row).anyMatch(line -> line.startsWith(row));
        }
    }

    @Test
    void aStoredStateIsReadBackAsItself() {
        assertThat(ReplicaState.values())
                .filteredOn(ReplicaState::isStored)
                .isNotEmpty()
                .allMatch(state -> ReplicaState.of(state.reported()) == state);
    }

    @Test
    void onlyARestartEndsAnOfflineState() {
        assertThat(ReplicaState.values())
                .filteredOn(ReplicaState::isOffline)
                .isNotEmpty()
                .allSatisfy(state -> assertThat(Event.values())
                        .allMatch(event -> state.after(event).isEmpty()));
    }

    @Test
    void everyStateIsOfflineOnAFailedDisk() {
        assertThat(ReplicaState.values())
                .allMatch(state -> state.after(Event.LOSE_DISK).orElse(state).isOffline());
    }

    private static String mark(boolean holds) {
        return holds ? "yes" : "no";
    }
}
