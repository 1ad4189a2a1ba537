package io.ozone.server.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.settings.LiveSettings;
import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadPageTest {
    private static final Setting<Integer> SPEED = Setting.integer("ozone.test.speed", 1, 1, 100, "A speed.")
            .reloadable()
            .settable();

    private final Map<String, String> site = new HashMap<>(Map.of(SPEED.name(), "10"));
    private Settings settings;

    @BeforeEach
    void start(@TempDir Path directory) {
        settings = LiveSettings.start(directory.resolve(Settings.SITE_FILE), () -> Settings.of(site), List.of(SPEED));
        site.put(SPEED.name(), "20");
    }

    @Test
    void aDryRunChangesNothingAndAReloadAppliesTheNewValue() {
        assertThat(ask("POST", Map.of("dryRun", "true"), false).status()).isEqualTo(200);
        assertThat(ask("POST", Map.of("dryRun", ""), false).status()).isEqualTo(200);
        assertThat(speed()).isEqualTo(10);

        assertThat(ask("POST", Map.of(), false).status()).isEqualTo(200);
        assertThat(speed()).isEqualTo(20);
    }

    @Test
    void aValueThatIsSetLastsUntilItIsWithdrawn() {
        ask("POST", Map.of("name", SPEED.name(), "value", "30"), false);
        assertThat(speed()).isEqualTo(30);

        ask("POST", Map.of("name", SPEED.name()), false);
        assertThat(speed()).isEqualTo(10);
    }

    /** A thrown message would reach the audit log, and may quote a secret. */
    @Test
    void aRefusedValueIsAnsweredAndNotThrown() {
        site.put(SPEED.name(), "fast");

        assertThat(ask("POST", Map.of(), false).status()).isEqualTo(400);
        assertThat(speed()).isEqualTo(10);
    }

    @Test
    void neitherALinkNorAWebPageCanReload() {
        assertThatThrownBy(() -> ask("GET", Map.of(), false)).hasMessageContaining("Use 'ozone admin reload'");
        assertThatThrownBy(() -> ask("POST", Map.of(), true)).hasMessageContaining("Use 'ozone admin reload'");
        assertThat(speed()).isEqualTo(10);
    }

    @Test
    void aProcessWithoutASettingsFileMustBeRestarted() {
        settings = Settings.of(site);

        assertThatThrownBy(() -> ask("POST", Map.of(), false)).hasMessageContaining("restart 'ozone local'");
    }

    private int speed() {
        return LiveSettings.current(settings).get(SPEED);
    }

    private ConsoleResponse ask(String method, Map<String, String> parameters, boolean isFromWebPage) {
        HttpConsole.Query query = new HttpConsole.Query(
                method, "/reload", "/reload", parameters, Optional.empty(), Optional.empty(), "", isFromWebPage);
        return new ReloadPage(settings).answer(query);
    }
}
