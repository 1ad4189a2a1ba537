package io.ozone.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.settings.Environment;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstAdministratorTest {
    private static Optional<FirstAdministrator> of(String accessKey, String secretKey) {
        return FirstAdministrator.of(
                new Environment(Map.of("OZONE_S3_ACCESS_KEY", accessKey, "OZONE_S3_SECRET_KEY", secretKey)));
    }

    @Test
    void thePairIsOptionalAndPrintsNoSecret() {
        assertThat(of("", "")).isEmpty();
        assertThat(of("admin", "0123456789abcdef").orElseThrow()).hasToString("admin");
    }

    @ParameterizedTest
    @CsvSource({
        "'', 0123456789abcdef, OZONE_S3_ACCESS_KEY is not set",
        "admin, '', OZONE_S3_SECRET_KEY is not set",
        "***, 0123456789abcdef, OZONE_S3_ACCESS_KEY must be 3 to 128 letters",
        "'ann,bob', 0123456789abcdef, OZONE_S3_ACCESS_KEY must be 3 to 128 letters",
        "admin, 0123456789abcde, OZONE_S3_SECRET_KEY has 15 characters"
    })
    void anUnusablePairIsRefusedWithoutShowingItsSecret(String accessKey, String secretKey, String reason) {
        assertThatThrownBy(() -> of(accessKey, secretKey))
                .hasMessageStartingWith(reason)
                .hasMessageNotContaining("0123456789");
    }
}
