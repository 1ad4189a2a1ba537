package io.ozone.common.settings;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class TokenSettingsTest {
    /** Valid tokens could not be verified any more, since their key had expired. */
    @Test
    void aKeyOutlivesTheTokensThatItSigns() {
        assertThatCode(() -> TokenSettings.check(Settings.defaults())).doesNotThrowAnyException();
        Settings tooLong = Settings.of(Map.of("ozone.manager.delegation.token.max-lifetime", "9d"));
        assertThatThrownBy(() -> TokenSettings.check(tooLong))
                .hasMessageContainingAll(
                        "hdds.secret.key.expiry.duration",
                        "hdds.secret.key.rotate.duration",
                        "ozone.manager.delegation.token.max-lifetime");
        Settings tooShort = Settings.of(Map.of("hdds.secret.key.expiry.duration", "8d"));
        assertThatThrownBy(() -> TokenSettings.check(tooShort)).hasMessageContaining("would expire before");
    }
}
