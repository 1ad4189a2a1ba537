package io.ozone.integration.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The tests that run the manual's commands take long, so this one tells at once when a page and its test part. */
final class PrintedCommandsTest {
    @Test
    void aCommandThatARunningNodeCannotTakeHasAScenario() throws IOException {
        assertThat(PrintedCommands.withoutScenario())
                .as("OperatingPagesIT runs these on a node; put any other into a scenario of PrintedCommands")
                .isNotEmpty()
                .allMatch(line -> line.matches("(OZONE_\\w+=\\S+ )?(ozone|curl|export|grep|mkdir|openssl) .*"))
                .noneMatch(line -> line.matches("ozone node .*|.*(--daemon start|--init|systemctl).*"));
    }
}
