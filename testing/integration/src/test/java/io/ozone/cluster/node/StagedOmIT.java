package io.ozone.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.backup.Archive;
import io.ozone.backup.Backup;
import io.ozone.backup.BackupSettings;
import io.ozone.backup.Replay;
import io.ozone.backup.Steps;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.Settings;
import io.ozone.raft.storage.StoreFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
@Timeout(120)
final class StagedOmIT {
    @Test
    void aRepeatedRestoreReplacesAFinishedOneAndContinuesAnInterruptedOne(@TempDir Path directory) throws Exception {
        Archive archive = Archive.open(
                Settings.defaults()
                        .with(
                                BackupSettings.DESTINATION,
                                directory.resolve("backup").toString()),
                new Environment(Map.of(Archive.KEY_VARIABLE, "5f0c9d2e7b41a8366e1d4c0b9a7f3e28")));
        Settings settings;
        try (EmbeddedCluster cluster = EmbeddedCluster.at(directory.resolve("cluster"))
                .datanodes(1)
                .ephemeralPorts()
                .withoutS3()
                .start()) {
            settings = cluster.clientSettings();
            try (Backup backup = new Backup(settings, archive, Steps.QUIET)) {
                backup.update(false);
            }
        }
        Path metadata = Files.createDirectory(directory.resolve("metadata"));
        new StagedOm(metadata).restore(settings, request(archive, Steps.QUIET));
        Steps killing = new Steps() {
            @Override
            public void warn(String warning) {}

            @Override
            public void progress(String step, long done, long total) {
                if (done == total) {
                    throw new IllegalStateException("killed");
                }
            }
        };
        assertThatThrownBy(() -> new StagedOm(metadata).restore(settings, request(archive, killing)))
                .hasMessage("killed");
        StoreFiles.delete(directory.resolve("backup/om/pieces"));

        StagedOm om = new StagedOm(metadata);
        om.restore(settings, request(archive, Steps.QUIET));
        om.moveIntoPlace();
        om.delete();

        assertThat(StoreFiles.children(metadata)).containsExactly(metadata.resolve("om"), metadata.resolve("om.db"));
    }

    private static NodeRestore.Request request(Archive archive, Steps steps) {
        return new NodeRestore.Request(() -> archive, "", Replay.NEWEST, false, steps);
    }
}
