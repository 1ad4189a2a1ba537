package io.ozone.integration.compatibility;

import io.ozone.cli.CommandWords;
import io.ozone.cluster.Main;
import io.ozone.cluster.SettingsManual;
import io.ozone.common.settings.Setting;
import io.ozone.harness.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** See also {@code CommandLineIT} for tables, and {@code S3IT} for the metrics of 0.1, with those of the JVM. */
class ReleasedNamesTest {
    @Test
    void settingsKeepTheirNames() throws IOException {
        List<String> names = new ArrayList<>();
        for (Setting<?> setting : SettingsManual.all()) {
            names.add(setting.name());
            names.addAll(setting.aliases());
        }
        ReleasedNames.requireIn(names, "settings");
    }

    /** {@code MonitoringIT} generates the page from running daemons. */
    @Test
    void documentedMetricsKeepTheirNames() throws IOException {
        List<String> names = Files.readAllLines(Repository.resolve("docs/reference/metrics.md")).stream()
                .filter(line -> line.startsWith("| `"))
                .map(line -> line.split("`", 3)[1])
                .toList();
        ReleasedNames.requireIn(names, "documented-metrics");
    }

    @Test
    void commandsAndTheirOptionsKeepTheirNames() throws IOException {
        ReleasedNames.requireIn(CommandWords.all(new CommandLine(Main.class)), "commands");
    }
}
