package io.ozone.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReportedStatusTest {
    @ParameterizedTest
    @ValueSource(strings = {"QUOTA", "MIRROR"})
    void problemsThatNameBucketsAreLeftOut(String kind) {
        String status = """
                {"nodes": ["a"], "problems": [{"kind": "%s", "text": "sales"}, {"kind": "DISK", "text": "full"}]}""".formatted(kind);

        assertThat(ReportedStatus.withoutNames(status)).contains("DISK", "full").doesNotContain("sales");
    }
}
