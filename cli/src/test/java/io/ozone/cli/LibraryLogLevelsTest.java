package io.ozone.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.cli.main.OzoneCommand;
import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class LibraryLogLevelsTest {
    /** Commands log through slf4j-simple, which reads this file, and takes a logger's level from its longest prefix. */
    @Test
    void grpcLogsNoFramesWhateverTheLevelOfTheCommandIs() throws IOException {
        Properties levels = new Properties();
        try (InputStream in = OzoneCommand.class.getResourceAsStream("/simplelogger.properties")) {
            levels.load(in);
        }

        assertThat(levels).containsEntry("org.slf4j.simpleLogger.log.io.grpc", "error");
    }
}
