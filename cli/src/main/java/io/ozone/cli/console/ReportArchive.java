package io.ozone.cli.console;

import io.ozone.common.error.ErrorCode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The ZIP file of a bug report. Many threads add their files as these arrive, so no file waits in memory. */
@NullMarked
final class ReportArchive {
    /** Before compression. */
    private static final long MAX_BYTES = 512L << 20;

    private final ZipOutputStream zip;
    private final Set<String> names = new HashSet<>();
    private long bytes;
    private boolean finished;
    private @Nullable IOException failure;

    ReportArchive(OutputStream out) {
        zip = new ZipOutputStream(out);
    }

    synchronized boolean has(String name) {
        return names.contains(name);
    }

    /** Skips a name that was added before, and any file that arrives after {@link #finish}. */
    synchronized void add(String name, String text) {
        if (bytes + text.length() > MAX_BYTES) {
            throw ErrorCode.ENTITY_TOO_LARGE.failure("The report is full; collect another one for this host");
        }
        if (!finished && failure == null && names.add(name)) {
            try {
                write(name, text);
            } catch (IOException e) {
                failure = e;
            }
        }
    }

    /** Adds the last file regardless of the size. Throws the failure of any earlier write. */
    synchronized void finish(String name, String text) throws IOException {
        finished = true;
        if (failure != null) {
            throw failure;
        }
        write(name, text);
        zip.finish();
        zip.flush();
    }

    private void write(String name, String text) throws IOException {
        byte[] content = (text + "\n").getBytes(StandardCharsets.UTF_8);
        bytes += content.length;
        zip.putNextEntry(new ZipEntry(name));
        zip.write(content);
        zip.closeEntry();
    }
}
