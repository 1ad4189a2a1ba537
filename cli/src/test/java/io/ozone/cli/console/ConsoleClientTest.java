package io.ozone.cli.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.ConsolePasses;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleClientTest {
    private final Settings settings = Settings.of(Map.of("ozone.security.enabled", "false"));
    private FakeConsole console;

    @BeforeEach
    void start() throws IOException {
        console = new FakeConsole();
    }

    @AfterEach
    void stop() {
        console.close();
    }

    @ParameterizedTest
    @CsvSource({
        "400, why, INVALID_ARGUMENT, status 400: why",
        "401, why, PERMISSION_DENIED, refuses: why",
        "403, why, PERMISSION_DENIED, refuses: why",
        "404, '', INVALID_ARGUMENT, has no page /report: it is no console",
        "405, why, INVALID_ARGUMENT, status 405: why",
        "503, why, IO_ERROR, status 503: why"
    })
    void eachStatusHasItsError(int status, String text, ErrorCode code, String message) {
        console.serve("GET /report?part=log", status, text);

        assertThatThrownBy(() -> client().send("GET", "/report?part=log"))
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        OzoneException.class,
                        failure -> assertThat(failure.code()).isEqualTo(code));
    }

    @Test
    void aRedirectIsNotFollowed() {
        console.headers.put("Location", "/elsewhere");
        console.serve("GET /report", 302, "moved");

        assertThatThrownBy(() -> client().send("GET", "/report")).hasMessageContaining("status 302");
        assertThat(console.requests).containsExactly("GET /report");
    }

    @Test
    void aSecureConsoleNeedsTheSettingsOfItsCluster() {
        console.headers.put("WWW-Authenticate", ConsolePasses.SCHEME + " challenge");
        console.serve("GET /report", 401, "sign in");

        assertThatThrownBy(() -> client().send("GET", "/report"))
                .hasMessageContaining("belongs to a secure cluster; name the cluster's settings with --config");
    }

    @Test
    void aLongPageIsCutOffAndSaysSo() {
        console.serve("GET /report", "0123456789");

        assertThat(new ConsoleClient(settings, "http://" + console.address() + "/conf", true, 4).send("GET", "/report"))
                .isEqualTo("0123\n(The rest is cut off.)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"host1", "host1:0", "host1:65536", "ftp://host1:9874", "two words:9874"})
    void anAddressNeedsAHostAndAPort(String address) {
        assertThatThrownBy(() -> new ConsoleClient(settings, address, true))
                .hasMessageContaining("'" + address + "' is not the HOST:PORT of a console");
    }

    private ConsoleClient client() {
        return new ConsoleClient(settings, console.address(), false);
    }
}
