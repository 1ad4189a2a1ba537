package io.ozone.datanode.file;

import io.ozone.common.error.ErrorCode;
import io.ozone.server.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/** A small text file whose last line is a checksum of the lines before it. */
public final class CheckedText {
    private CheckedText() {}

    /**
     * Returns the text without the checksum.
     *
     * @throws io.ozone.common.error.OzoneException CORRUPT when the file can't be read, is cut off or changed
     */
    public static String read(Path file) {
        String all;
        try {
            all = Files.readString(file);
        } catch (IOException e) {
            throw ErrorCode.CORRUPT.failure("%s can't be read: %s", file, e);
        }
        String text = all.substring(0, Math.max(0, all.lastIndexOf("checksum: ")));
        if (!all.equals(withChecksum(text))) {
            throw ErrorCode.CORRUPT.failure("%s does not match its checksum", file);
        }
        return text;
    }

    /** Replaces the file atomically. The new one is on stable storage when this returns. */
    public static void write(Path file, String text) throws IOException {
        DurableFiles.replace(file, withChecksum(text).getBytes(StandardCharsets.UTF_8));
    }

    private static String withChecksum(String text) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return text + "checksum: crc32c-" + Long.toHexString(crc.getValue()) + "\n";
    }
}
