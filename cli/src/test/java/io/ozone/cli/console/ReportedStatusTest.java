package io.ozone.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReportedStatusTest {
    @Test
    void problemsWithQuotasAreLeftOut() {
        String status = """
                {"nodes": ["a"], "problems": [{"kind": "QUOTA", "text": "sales"}, {"kind": "DISK", "text": "full"}]}""";

        assertThat(ReportedStatus.withoutNames(status)).contains("DISK", "full").doesNotContain("sales");
    }
}
