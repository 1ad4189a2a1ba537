package io.ozone.common.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.settings.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InfrequentAccessTest {
    @ParameterizedTest
    @CsvSource({"auto, 3, rs-2-1", "auto, 4, rs-2-2", "auto, 5, rs-3-2", "AUTO, 50, rs-3-2", "rs-6-3, 3, rs-6-3"})
    void onlyAutoFollowsTheSizeOfTheCluster(String value, int datanodes, String code) {
        Settings settings = Settings.defaults().with(InfrequentAccess.CODE, value);

        assertThat(InfrequentAccess.code(settings, () -> datanodes).get()).isEqualTo(Schemes.parse(code));
    }

    @Test
    void aValueThatIsNoCodeIsRefusedBeforeItIsNeeded() {
        assertThatThrownBy(() -> InfrequentAccess.code(Settings.defaults().with(InfrequentAccess.CODE, "3"), () -> 3))
                .hasMessageContaining("ozone.s3.standard-ia.code");
    }
}
