package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.settings.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SharedNamesTest {
    private static Settings with(String names) {
        return Settings.defaults().with(S3Settings.SHARED_NAMES, names);
    }

    @Test
    void namesAndAddressesHaveOneSpelling() {
        assertThat(SharedNames.of(with("S3.example.com, s3.example.com,s3,10.0.0.250,[FD00::1]")))
                .containsExactly("s3.example.com", "s3", "10.0.0.250", "fd00:0:0:0:0:0:0:1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"https://s3.example.com", "s3.example.com:443", "10.0.0.256", "fd00:::1", "*", "a.*.b", "a..b"})
    void whatACertificateCannotHaveIsRefused(String name) {
        assertThatThrownBy(() -> SharedNames.of(with(name))).hasMessageContaining("'" + name + "' is not a host name");
    }

    @Test
    void theNamesMustFitIntoACertificate() {
        assertThatThrownBy(() -> SharedNames.of(with("s3.example.com,".repeat(200))))
                .hasMessageContaining("Give fewer names");
    }

    @Test
    void aWildcardNeedsItsDomain() {
        Settings wildcard = with("*.s3.example.com");

        assertThatThrownBy(() -> SharedNames.of(wildcard))
                .hasMessageContaining("-D ozone.s3g.domain.name=s3.example.com");
        assertThat(SharedNames.of(wildcard.with(S3Settings.DOMAIN_NAME, "s3.example.com")))
                .containsExactly("*.s3.example.com");
    }
}
