package io.ozone.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.backup.History.SegmentName;
import io.ozone.wire.backup.Segment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finds times in a history whose stamps stand still. */
final class WallTimesTest {
    @Test
    void theHostOfTheBackupMayHaveSharedTheWrongClock(@TempDir Path directory) {
        Archive archive = new Archive(new DirectoryDestination(directory), "5f0c9d2e7b41a8366e1d4c0b9a7f3e28");
        List<SegmentName> names = new ArrayList<>();
        for (long received : List.of(9000L, 100L, 200L, 300L)) {
            SegmentName name = new SegmentName(Group.OM, 1, names.size(), names.size(), 9000);
            archive.write(
                    name,
                    Segment.newBuilder()
                            .setAskedMillis(received)
                            .setReceivedMillis(received)
                            .build()
                            .toByteString());
            names.add(name);
        }
        WallTimes times = new WallTimes(archive, new History(1, List.of(), names));
        assertThat(times.lastIndexBefore(250)).isEqualTo(2);
        assertThat(times.lastIndexBefore(50)).isEqualTo(-1);
    }
}
