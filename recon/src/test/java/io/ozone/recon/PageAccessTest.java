package io.ozone.recon;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.settings.Settings;
import io.ozone.server.console.HttpConsole;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PageAccessTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"ozone.security.enabled", "ozone.acl.enabled"})
    void whereUsersHaveRightsThePagesNeedThePassword(String setting) throws IOException {
        Settings settings = Settings.of(Map.of(setting, "true"));
        assertThat(status(settings, null, null)).isEqualTo(401);
        String password = Files.readString(directory.resolve("recon-password")).strip();

        assertThat(status(settings, basic("anna:" + password), null)).isEqualTo(200);
        for (String wrong :
                List.of(basic("anna:"), basic("anna:" + password + "x"), "Basic %%%", "Bearer " + password, "")) {
            assertThat(status(settings, wrong, null)).as(wrong).isEqualTo(401);
        }
    }

    @Test
    void aKerberosLoginMustBeAnAdministrators() throws IOException {
        Settings settings = Settings.of(Map.of(
                "ozone.security.enabled",
                "true",
                "ozone.recon.administrators",
                "anna",
                "hadoop.security.auth_to_local",
                "RULE:[1:$1]"));

        assertThat(status(settings, null, "anna@EXAMPLE.COM")).isEqualTo(200);
        assertThat(status(settings, null, "bob@EXAMPLE.COM")).isEqualTo(403);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aPasswordSavedOnWindowsIsAccepted(Charset charset) throws IOException {
        Files.writeString(directory.resolve("recon-password"), "\uFEFFsesame\r\n", charset);

        assertThat(status(Settings.of(Map.of("ozone.acl.enabled", "true")), basic("anna:sesame"), null))
                .isEqualTo(200);
    }

    private static String basic(String login) {
        return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
    }

    private int status(Settings settings, String authorization, String principal) throws IOException {
        HttpConsole.Query query = new HttpConsole.Query(
                "GET",
                "/",
                "/",
                Map.of(),
                Optional.ofNullable(authorization),
                Optional.ofNullable(principal),
                "",
                false);
        return new Pages(null, new PageAccess(settings, directory), "")
                .answer(query)
                .status();
    }
}
