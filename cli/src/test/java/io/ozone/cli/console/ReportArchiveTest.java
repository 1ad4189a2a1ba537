package io.ozone.cli.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

class ReportArchiveTest {
    @Test
    void aRepeatedNameAndALateFileAreSkipped() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ReportArchive archive = new ReportArchive(out);

        archive.add("log.txt", "first");
        archive.add("log.txt", "second");
        archive.finish("contents.json", "{}");
        int finishedBytes = out.size();
        archive.add("late.txt", "late");

        assertThat(out.size()).isEqualTo(finishedBytes);
        assertThat(unzip(out.toByteArray())).isEqualTo(Map.of("log.txt", "first\n", "contents.json", "{}\n"));
    }

    @Test
    void oneFailedWriteFailsTheWholeReport() {
        ReportArchive archive = new ReportArchive(new FullOnce());

        archive.add("log.txt", "lost");
        archive.add("stacks.txt", "would fit");

        assertThat(archive.has("stacks.txt")).isFalse();
        assertThatThrownBy(() -> archive.finish("contents.json", "{}")).hasMessage("No space left on device");
    }

    static Map<String, String> unzip(byte[] archive) throws IOException {
        Map<String, String> files = new HashMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return files;
    }

    private static final class FullOnce extends OutputStream {
        private boolean full = true;

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (full) {
                full = false;
                throw new IOException("No space left on device");
            }
        }
    }
}
