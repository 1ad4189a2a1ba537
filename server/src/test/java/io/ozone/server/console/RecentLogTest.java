package io.ozone.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import io.ozone.common.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RecentLogTest {
    /** Many keys have such names, so the form of a text says nothing. */
    private final String key = UUID.randomUUID().toString();

    private final LoggerContext context = new LoggerContext();
    private final Logger om = context.getLogger("io.ozone.om.Example");
    private final RecentLog log = new RecentLog();

    @BeforeEach
    void record() {
        log.setContext(context);
        log.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(log);
    }

    @Test
    void aLineKeepsConstantsNumbersAndCodesAndNoOtherArgument() {
        om.info("{} {} of {} in {} is {}", "Block", 7L, key, List.of(key), ErrorCode.CORRUPT);

        assertThat(log.text()).containsPattern("Block 7 of <text> in <\\w+> is CORRUPT\n");
    }

    @Test
    void aMessageThatWasPutTogetherIsReplacedByItsPlaceEachTime() {
        String message = "Key " + key + " is lost";
        om.warn(message);
        om.warn(message);

        assertThat(log.text()).doesNotContain(key).contains("<text> at " + RecentLogTest.class.getName());
    }

    @Test
    void anExceptionKeepsItsClassesCodeAndFramesAndNoMessage() {
        om.error("Failed", new IOException(key, ErrorCode.KEY_NOT_FOUND.failure(key)));

        assertThat(log.text())
                .doesNotContain(key)
                .contains("java.io.IOException\n", "OzoneException KEY_NOT_FOUND\n", "RecentLogTest.java:");
    }

    @Test
    void aDatanodeKeepsItsIdsAndNoSentence() {
        String pipeline = UUID.randomUUID().toString();
        context.getLogger("io.ozone.datanode.Example").warn("Pipeline {} stops: {}", pipeline, "token of " + key);

        assertThat(log.text()).contains("Pipeline " + pipeline + " stops: <text>\n");
    }

    @Test
    void aLineKeepsPathsAndNullAndOnlyTheClassOfAnExceptionAmongItsArguments() {
        om.info("{} at {} for {}", new IOException(key), Path.of("7.block"), null);

        assertThat(log.text()).endsWith(" - java.io.IOException at 7.block for null\n");
    }

    @Test
    void causesThatFormACircleEndAfterFive() {
        IOException first = new IOException();
        first.initCause(new IllegalStateException(first));
        om.error("Failed", first);

        assertThat(log.text().lines())
                .filteredOn(line -> line.startsWith("  Caused by"))
                .hasSize(4);
    }

    @Test
    void auditAndAccessLinesAreLeftOut() {
        context.getLogger("io.ozone.audit.om").error("a call");
        context.getLogger("io.ozone.access").info("a request");

        assertThat(log.text()).isEmpty();
    }

    @Test
    void routineLinesPushOutOlderOnesAndNoWarning() {
        om.warn("A warning");
        for (int i = 0; i < 20_000; i++) {
            om.info("Line {}.", i);
        }

        assertThat(log.text())
                .contains("A warning", "Line 19999.")
                .doesNotContain("Line 0.")
                .hasSizeLessThan(RecentLog.RING_CHARACTERS + 1000);
    }
}
