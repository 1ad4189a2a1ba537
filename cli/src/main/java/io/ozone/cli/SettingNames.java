package io.ozone.cli;

import io.ozone.client.ClientSettings;
import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.UnknownNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The names of all settings. Those of the daemons come from the distribution's ozone-default.xml. */
public final class SettingNames {
    private SettingNames() {}

    /** Every setting with its default; empty outside of a distribution. */
    public static Optional<Settings> documented() {
        Path file = Path.of(System.getProperty("ozone.home", "."), "share", "ozone", "ozone-default.xml");
        return Files.exists(file) ? Optional.of(Settings.loadFile(file, Map.of())) : Optional.empty();
    }

    /** Warnings about settings that have no effect, one line each. */
    static List<String> warnings(Settings settings) {
        List<Setting<?>> own = Stream.<Collection<Setting<?>>>of(ClientSettings.ALL, CliSettings.ALL)
                .<Setting<?>>flatMap(Collection::stream)
                .toList();
        List<String> unknown = List.of();
        if (UnknownNames.areGiven(settings, own)) {
            // Reading the file takes time, so only when a name is unknown to the client.
            unknown = documented()
                    .map(defaults -> Stream.concat(defaults.given().keySet().stream(), defaults.empty().stream())
                            .<Setting<?>>map(name -> Setting.text(name, "", ""))
                            .toList())
                    .map(all -> UnknownNames.warnings(settings, all))
                    .orElse(List.of());
        }
        return Stream.concat(settings.remarks().stream(), unknown.stream()).toList();
    }
}
