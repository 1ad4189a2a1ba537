package io.ozone.common.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.LiveSettings.Change;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveSettingsTest {
    private static final Setting<Long> RATE = Setting.size("rate", "1", "").settable();
    private static final Setting<String> TOKEN =
            Setting.text("hook.NAME.token", "", "").reloadable();
    private static final Setting<Integer> THREADS = Setting.integer("threads", 1, 1, 9, "");
    private static final List<Setting<?>> DECLARED = List.of(RATE, TOKEN, THREADS);

    @TempDir
    Path directory;

    private final List<Long> rates = new ArrayList<>();
    private Settings started;
    private LiveSettings live;

    @BeforeEach
    void start() throws IOException {
        write(Map.of("rate", "2"));
        started = LiveSettings.start(file(), () -> Settings.load(directory, Map.of()), DECLARED)
                .with("derived", "by a node");
        live = LiveSettings.of(started).orElseThrow();
        LiveSettings.follow(started, next -> () -> rates.add(next.get(RATE)));
    }

    private Path file() {
        return directory.resolve(Settings.SITE_FILE);
    }

    private void write(Map<String, String> values) throws IOException {
        Files.writeString(file(), Settings.of(values).toSiteFile());
    }

    @Test
    void aReloadAppliesWhatItCanAndKeepsNamingWhatNeedsARestart() throws IOException {
        write(Map.of("rate", "3", "threads", "4"));
        assertThat(live.reload(true).changes()).containsExactly(new Change("rate", "2", "3"));
        assertThat(rates).isEmpty();

        assertThat(live.reload(false).changes()).hasSize(1);

        assertThat(rates).containsExactly(3L);
        assertThat(LiveSettings.textsInEffect(started)).isEqualTo(Map.of("rate", "3", "derived", "by a node"));
        assertThat(live.reload(false).changes()).isEmpty();
        assertThat(live.reload(false).needRestart()).containsExactly("threads");
    }

    @Test
    void aWrongValueAMissingFileOrARefusalChangesNothing() throws IOException {
        write(Map.of("rate", "3", "threads", "many"));
        assertThatThrownBy(() -> live.reload(false)).hasMessageContaining("threads");
        Files.delete(file());
        assertThatThrownBy(() -> live.reload(false)).hasMessageContaining("is missing");
        write(Map.of("rate", "3"));
        LiveSettings.follow(started, next -> {
            throw ErrorCode.CONFIGURATION.failure("not now");
        });
        assertThatThrownBy(() -> live.reload(false)).hasMessage("not now");

        assertThat(rates).isEmpty();
        assertThat(LiveSettings.current(started).get(RATE)).isEqualTo(2);
    }

    @Test
    void aTemporaryValueLastsUntilItIsWithdrawnOrTheFileHasANewOne() throws IOException {
        live.set("rate", "5", false);
        assertThat(live.reload(false).temporary()).containsEntry("rate", "5");
        live.set("rate", "", false);
        live.set("rate", "6", false);
        write(Map.of("rate", "7"));
        assertThat(live.reload(false).temporary()).isEmpty();

        assertThat(rates).containsExactly(5L, 5L, 2L, 6L, 7L);
    }

    @Test
    void aCommandSetsNoOtherSettingAndNoReference() {
        assertThatThrownBy(() -> live.set("hook.a.token", "1", false)).hasMessageContaining("only [rate]");
        assertThatThrownBy(() -> live.set("rate", "${threads:-1}", false)).hasMessageContaining("size");
    }

    @Test
    void aComponentThatStartsLaterGetsTheCurrentValues() {
        live.set("rate", "5", false);
        List<Long> later = new ArrayList<>();

        LiveSettings.follow(started, next -> () -> later.add(next.get(RATE)));

        assertThat(later).containsExactly(5L);
    }

    @Test
    void aNewSecretInAReferencedFileIsAChangeWithoutValues() throws IOException {
        Path token = Files.writeString(directory.resolve("token"), "old");
        write(Map.of("rate", "2", "hook.a.token", "${file:" + token + "}"));
        live.reload(false);
        Files.writeString(token, "new");

        assertThat(live.reload(false).changes())
                .containsExactly(new Change("hook.a.token", SafeValues.HIDDEN, SafeValues.HIDDEN));
    }

    @Test
    void onlyDeclaredNamesAndValuesOfASafeTypeAreShown() {
        assertThat(SafeValues.of(Map.of("rate", "2", "threads", "hush", "fs.s3a.bucket.sales.key", "hush"), DECLARED))
                .isEqualTo(Map.of("rate", "2", "threads", SafeValues.HIDDEN));
    }
}
