package io.ozone.common.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnvironmentTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "OZONE-SITE.XML_ozone.om.http-address, ozone.om.http-address",
        "OZONE_SITE_OZONE_OM_HTTP__ADDRESS, ozone.om.http-address",
        "OZONE_SITE_OZONE_OM_NODES_MY___SERVICE, ozone.om.nodes.my_service",
        "OZONE_SITE_ozone_om_nodes_East, ozone.om.nodes.East"
    })
    void aVariableNamesASetting(String variable, String setting) {
        Environment environment = new Environment(Map.of(variable, "x", "OZONE_OPTS", "y", "OZONE_SITE_BLANK", " "));

        assertThat(environment.settings()).isEqualTo(Map.of(setting, "x"));
    }

    @Test
    void theEnvironmentRanksBetweenTheFileAndTheCommandLine() throws IOException {
        Files.writeString(directory.resolve(Settings.SITE_FILE), """
                <configuration>
                  <property name="a" value="file"/><property name="b" value="file"/>
                  <property name="c" value="file" final="true"/><property name="new" value="file"/>
                </configuration>""");
        Environment environment = new Environment(
                Map.of("OZONE_SITE_A", "env", "OZONE_SITE_B", "env", "OZONE_SITE_C", "env", "OZONE_SITE_OLD", "env"));

        Settings settings = Settings.load(directory, Map.of("b", "option")).with(environment);

        assertThat(settings.given()).containsAllEntriesOf(Map.of("a", "env", "b", "option", "c", "file"));
        assertThat(settings.get(Setting.text("new", "", "Doc.").alias("old"))).isEqualTo("env");
        assertThat(settings.remarks()).singleElement().asString().startsWith("c is final");
        assertThat(Settings.load(directory.resolve("none"), Map.of("b", "option"))
                        .with(environment)
                        .text("b"))
                .contains("option");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
    void aSecretIsReadAsEditorsSaveIt(Charset charset, boolean marked) throws IOException {
        Path file = Files.writeString(directory.resolve("secret"), (marked ? "\uFEFF" : "") + "s${é}\r\n", charset);

        assertThat(new Environment(Map.of("KEY_FILE", file.toString())).secret("KEY"))
                .contains("s${é}");
        assertThat(Settings.of(Map.of("token", "${file:" + file + "}")).text("token"))
                .contains("s${é}");
    }

    @Test
    void aSecretThatIsInDoubtIsRefused() throws IOException {
        Path empty = Files.writeString(directory.resolve("empty"), "\n");
        Path large = Files.writeString(directory.resolve("large"), "x".repeat(70_000));

        assertThatThrownBy(() -> new Environment(Map.of("KEY", "a", "KEY_FILE", "b")).secret("KEY"))
                .hasMessageContaining("both set");
        assertThatThrownBy(() -> Environment.readSecret("KEY_FILE", empty)).hasMessageContaining("is empty");
        assertThatThrownBy(() -> Environment.readSecret("KEY_FILE", large)).hasMessageContaining("larger than");
        assertThatThrownBy(() -> Environment.readSecret("KEY_FILE", directory.resolve("none")))
                .hasMessageContaining("can't be read");
    }

    @Test
    void aWrittenSiteFileHasTheSameValues() throws IOException {
        Settings settings = Settings.of(Map.of("a", "<&]]>'\"é", "b", "${a}"));
        Files.writeString(directory.resolve(Settings.SITE_FILE), settings.toSiteFile());

        assertThat(Settings.load(directory, Map.of()).given()).isEqualTo(settings.given());
    }

    /** Backups are encrypted with keys that are derived from such a text. */
    @Test
    void lineBreaksInsideASecretAreUnchanged(@TempDir Path home) throws IOException {
        Path file = Files.writeString(home.resolve("secret"), "one\r\ntwo\r\n");

        assertThat(Environment.readSecret("setting", file)).isEqualTo("one\r\ntwo");
    }
}
