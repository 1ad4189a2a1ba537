package io.ozone.common.signin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.settings.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientCredentialsTest {
    private static final Settings SECURE = Settings.of(Map.of("ozone.security.enabled", "true"));

    @TempDir
    Path directory;

    /** An error names what is missing, at once. */
    @Test
    void whoHasNothingLearnsWhatWasLookedForAndWhatToDo() {
        Map<String, String> noTicket =
                Map.of("OZONE_TOKEN_FILE", directory.resolve("missing").toString());
        assertThatThrownBy(() -> ClientCredentials.of(SECURE, noTicket)).hasMessageContaining("missing can't be read");

        Settings settings = SECURE.with("ozone.security.certificate.file", directory.resolve("om.pem") + "");
        assertThatThrownBy(() -> ClientCredentials.of(settings, Map.of()))
                .hasMessageContainingAll(
                        "OZONE_TOKEN_FILE", "ozone.security.token.file", "om.pem", "Kerberos", "ozone sh token get");
    }

    @Test
    void aTokenFileWithOtherContentIsRefusedWithoutShowingIt() throws Exception {
        Path file = Files.writeString(directory.resolve("token"), "c2VjcmV0");
        assertThatThrownBy(() -> ClientCredentials.of(SECURE, Map.of("OZONE_TOKEN_FILE", file.toString())))
                .hasMessageContainingAll(file.toString(), "ozone sh token get")
                .hasMessageNotContaining("c2VjcmV0");
    }

    @Test
    void withoutSecurityNobodySignsIn() {
        assertThat(ClientCredentials.of(Settings.defaults(), Map.of())).isNull();
        assertThat(ClientCredentials.of(
                        Settings.of(Map.of("ozone.security.enabled", "false")), Map.of("OZONE_TOKEN_FILE", "missing")))
                .isNull();
    }
}
