package io.ozone.common.checksum;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.wire.om.Key;
import org.junit.jupiter.api.Test;

class KeyEtagsTest {
    @Test
    void theFormulaStaysBecauseClientsKeepItsResults() {
        Key.Builder key = Key.newBuilder()
                .setObjectId(1)
                .setCreatedMillis(2)
                .setReopenedId(3)
                .setLength(4);

        assertThat(KeyEtags.of(key.build())).isEqualTo("904af87868c33c7e970926cbc5bf63a6-1");
        assertThat(KeyEtags.of(key.setEtag("given").build())).isEqualTo("given");
    }
}
