package io.ozone.common.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.error.OzoneException;
import io.ozone.wire.Replication;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SchemesTest {
    @ParameterizedTest
    @CsvSource({
        "three, RATIS/3",
        "ratis/ONE, RATIS/1",
        "STAND_ALONE, RATIS/1",
        "STANDALONE/ONE, RATIS/1",
        "rs-2-1, EC/rs-2-1-1024k",
        "rs-2-2-512k, EC/rs-2-2-512k",
        "EC/rs-4-2, EC/rs-4-2-1024k",
        "rs-13-1, EC/rs-13-1-1024k",
        "RS-6-3, EC/rs-6-3-1024k",
        "EC/rs-10-4-4096K, EC/rs-10-4-4096k",
        "' xor-2-1-512k ', EC/xor-2-1-512k"
    })
    void eachSpellingHasOneName(String text, String name) {
        Replication parsed = Schemes.parse(text);

        Schemes.check(parsed);
        assertThat(Schemes.name(parsed)).isEqualTo(name);
        assertThat(Schemes.parse(name)).isEqualTo(parsed);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "2",
                "rs-1-1",
                "rs-2-0",
                "rs-2-3",
                "rs-02-1",
                "rs-8-5",
                "rs-11-4",
                "rs-14-1",
                "xor-3-2",
                "rs-3-2-1k",
                "rs-3-2-",
                "EC/3",
                "RATIS/rs-3-2"
            })
    void othersAreRefusedWithWhatThereIs(String text) {
        assertThatThrownBy(() -> Schemes.parse(text)).hasMessageContaining("rs-6-3-1024k");
    }

    @ParameterizedTest
    @CsvSource({"3, false", "xor-2-1, false", "rs-3-2-512k, false", "rs-10-4, false", "rs-2-1, true", "rs-10-2, true"})
    void theCodesThatEarlierReleasesRefuseAreKnown(String text, boolean isNew) {
        assertThat(Schemes.isNewCode(Schemes.parse(text))).isEqualTo(isNew);
    }

    @Test
    void aMessageThatContradictsItselfIsRefused() {
        Replication code = Schemes.parse("rs-3-2");

        assertThat(List.of(
                        code.toBuilder().setFactor(3),
                        code.toBuilder().clearCode(),
                        code.toBuilder().setCode(code.getCode().toBuilder().setCellBytes((1 << 20) + 1)),
                        Schemes.THREE_COPIES.toBuilder().setCode(code.getCode())))
                .allSatisfy(wrong ->
                        assertThatThrownBy(() -> Schemes.check(wrong.build())).isInstanceOf(OzoneException.class));
    }
}
