package io.ozone.server.audit;

import io.ozone.common.time.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * A file of lines. When it is full or old it becomes {@code NAME.1}, the one before {@code NAME.2}, and so on; the last
 * one is deleted. Not safe for several threads.
 *
 * <p>Rejected: Logback's appenders. They drop lines after a failed write, and don't tell their caller.
 */
final class RotatingFile {
    /** The time at the start of each line, in the host's time zone as in the daemons' other logs. */
    static final String TIME = "yyyy-MM-dd HH:mm:ss.SSS";

    private final Path path;
    private final long maxBytes;
    private final int files;
    private final Duration maxAge;
    private final Clock clock;
    private FileChannel channel;
    private long startedMillis;

    /**
     * @param files number of files, with the current one
     * @param maxAge since its first line
     */
    RotatingFile(Path path, long maxBytes, int files, Duration maxAge, Clock clock) {
        this.path = path;
        this.maxBytes = maxBytes;
        this.files = files;
        this.maxAge = maxAge;
        this.clock = clock;
    }

    /** Appends whole lines, or nothing when it fails. It can be called again then. */
    void append(ByteBuffer lines) throws IOException {
        try {
            if (channel == null) {
                open();
            }
            long length = channel.size();
            boolean old = clock.millis() - startedMillis > maxAge.toMillis();
            if (length > 0 && (length + lines.remaining() > maxBytes || old)) {
                rotate();
            }
            write(lines);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private void write(ByteBuffer lines) throws IOException {
        long before = channel.size();
        if (before == 0) {
            startedMillis = clock.millis();
        }
        try {
            for (long end = before; lines.hasRemaining(); ) {
                end += channel.write(lines, end);
            }
        } catch (IOException e) {
            // Without the part that was written, the lines can be written again.
            try {
                channel.truncate(before);
            } catch (IOException another) {
                e.addSuppressed(another);
            }
            throw e;
        }
    }

    private void open() throws IOException {
        Files.createDirectories(path.toAbsolutePath().getParent());
        channel = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        if (channel.size() > 0) {
            startedMillis = firstLineMillis();
            endTornLine();
        }
    }

    /** A power failure can leave half a line, and the next one must not continue it. */
    private void endTornLine() throws IOException {
        long length = channel.size();
        ByteBuffer last = ByteBuffer.allocate(1);
        channel.read(last, length - 1);
        if (last.array()[0] != '\n') {
            channel.write(ByteBuffer.wrap(new byte[] {'\n'}), length);
        }
    }

    /** Java can't read when a file was created on Linux. */
    private long firstLineMillis() throws IOException {
        ByteBuffer start = ByteBuffer.allocate(TIME.length());
        channel.read(start, 0);
        try {
            return LocalDateTime.parse(
                            new String(start.array(), StandardCharsets.US_ASCII),
                            DateTimeFormatter.ofPattern(TIME, Locale.ROOT))
                    .atZone(ZoneId.systemDefault())
                    .toInstant()
                    .toEpochMilli();
        } catch (DateTimeException e) {
            return clock.millis();
        }
    }

    private void rotate() throws IOException {
        close();
        for (int i = files - 1; i > 0; i--) {
            Path older = i == 1 ? path : numbered(i - 1);
            if (Files.exists(older)) {
                Files.move(older, numbered(i), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        open();
    }

    private Path numbered(int number) {
        return path.resolveSibling(path.getFileName() + "." + number);
    }

    void close() throws IOException {
        FileChannel open = channel;
        channel = null;
        if (open != null) {
            open.close();
        }
    }
}
