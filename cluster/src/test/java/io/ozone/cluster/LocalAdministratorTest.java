package io.ozone.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.settings.Settings;
import io.ozone.server.ServerSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LocalAdministratorTest {
    private static final Settings LOOPBACK = Settings.of(
            Map.of("ozone.s3g.http-address", "127.0.0.1:9878", "ozone.s3g.webadmin.http-address", "127.0.0.1:19878"));

    @Test
    void thePublicSecretAdministersOnlyAnUnsecuredGatewayOnLoopback() {
        assertThat(LocalAdministrator.isPrivate(LOOPBACK)).isTrue();
        Map.of(
                        ServerSettings.BIND_HOST.name(),
                        "0.0.0.0",
                        "ozone.s3g.http-address",
                        "0.0.0.0:9878",
                        "ozone.s3g.webadmin.http-address",
                        "0.0.0.0:19878",
                        "ozone.s3g.https-address",
                        "0.0.0.0:9879",
                        "ozone.security.enabled",
                        "true")
                .forEach((name, value) -> assertThat(LocalAdministrator.isPrivate(LOOPBACK.with(name, value)))
                        .as(name)
                        .isFalse());
    }
}
