package io.ozone.om.security;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.time.VirtualClock;
import io.ozone.om.Commands;
import io.ozone.om.Replica;
import io.ozone.om.tree.PathEntry;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketLayout;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullUnmarked
class DirectoryWalksTest {
    private static final Duration LONG = DirectoryWalks.SHORT_TIME.multipliedBy(2);

    private final VirtualClock clock = new VirtualClock();
    private final DirectoryWalks walks = new DirectoryWalks(clock);
    private Replica replica;

    @BeforeEach
    void open(@TempDir Path directory) {
        replica = new Replica(directory);
        replica.must(Commands.of(Commands.volume("vol")));
        replica.must(Commands.of(Commands.bucket("vol", "tree").setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
        replica.put("vol", "tree", "top/first", 1);
        replica.put("vol", "tree", "top/last", 1);
    }

    @AfterEach
    void close() {
        replica.close();
    }

    @Test
    void aSlowWalkEnds() {
        assertThatThrownBy(() -> walk("ann", DirectoryWalks.MAX_TIME.plusMillis(1), () -> {}))
                .hasMessageContaining("more than the 1 entries");
    }

    @Test
    void eachUserHasOneLongWalkAndAllHaveTwo() {
        walk("ann", LONG, () -> {
            assertBusy("ann");
            walk("ben", LONG, () -> {
                assertBusy("cay");
                walk("ann", Duration.ZERO, () -> {});
            });
        });
        walk("ann", LONG, () -> {});
    }

    private void assertBusy(String user) {
        assertThatThrownBy(() -> walk(user, LONG, () -> {})).hasMessageContaining("other large directories");
    }

    private void walk(String user, Duration ofFirstEntry, Runnable atLastEntry) {
        Bucket bucket = replica.bucket("vol", "tree");
        walks.of(user)
                .walk(replica.reader(), bucket, PathEntry.require(replica.reader(), bucket, "top"), (name, key) -> {
                    if (name.equals("first")) {
                        clock.advance(ofFirstEntry);
                    } else {
                        atLastEntry.run();
                    }
                });
    }
}
