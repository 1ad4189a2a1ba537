package io.ozone.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedDirectoryTest {
    @TempDir
    Path shared;

    @Test
    void reconAndASecureGatewayWaitForTheDisk() {
        assertThat(new RunRecon().awaitedDirectories(settings())).containsExactly(shared);
        assertThat(new RunS3Gateway().awaitedDirectories(settings().with(SecuritySettings.ENABLED, true)))
                .containsExactly(shared);
        assertThat(new RunS3Gateway().awaitedDirectories(settings())).isEmpty();
    }

    @Test
    void onlyItsOwnIdentityLetsADaemonStartWithoutAListedDisk() throws IOException {
        Files.createDirectory(shared.resolve("recon.db"));

        assertWaitsUntil(new RunScm(), shared.resolve("scm/current/VERSION"));
        assertWaitsUntil(new RunOm(), shared.resolve("om/current/VERSION"));
        assertWaitsUntil(new RunDatanode(), shared.resolve("datanode.id"));
    }

    private void assertWaitsUntil(DaemonCommand daemon, Path identity) throws IOException {
        assertThat(daemon.awaitedDirectories(settings())).containsExactly(shared);
        Files.createDirectories(identity.getParent());
        Files.createFile(identity);
        assertThat(daemon.awaitedDirectories(settings())).isEmpty();
    }

    private Settings settings() {
        return Settings.of(Map.of("ozone.metadata.dirs", shared.toString()));
    }
}
