package io.ozone.backup;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.backup.ContainerFacts;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import java.util.zip.Checksum;

/**
 * One run of an external sort: a file of facts in the order of their containers' ids.
 *
 * <p>A reference that is lost here would free a block. So the file has a mark at its end, and a running checksum
 * follows each header and each body. The reader throws CORRUPT before it reports anything that it has not verified.
 */
final class FactRun implements Closeable {
    /** The container after the last one. */
    static final long END = Long.MAX_VALUE;

    private static final int BUFFER_BYTES = 32 << 10;

    private final Path file;
    private final Checksum checksum;
    private final DataInputStream in;
    private long container;
    private int bodyBytes;

    private FactRun(Path file, long seed) throws IOException {
        this.file = file;
        checksum = seeded(seed);
        in = new DataInputStream(
                new CheckedInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES), checksum));
    }

    /** @param seed begins the checksum, so that the file can't be taken for another run */
    static void write(Path file, long seed, FactBuffer facts) throws IOException {
        Checksum checksum = seeded(seed);
        try (FileOutputStream stored = new FileOutputStream(file.toFile())) {
            DataOutputStream out = new DataOutputStream(
                    new CheckedOutputStream(new BufferedOutputStream(stored, BUFFER_BYTES), checksum));
            facts.forEachContainer((container, all) -> {
                byte[] body = all.toByteArray();
                writeHeader(out, checksum, container, body.length);
                out.write(body);
                out.writeInt((int) checksum.getValue());
            });
            writeHeader(out, checksum, END, 0);
            out.flush();
            stored.getFD().sync();
        }
    }

    private static void writeHeader(DataOutputStream out, Checksum checksum, long container, int bodyBytes)
            throws IOException {
        out.writeLong(container);
        out.writeInt(bodyBytes);
        out.writeInt((int) checksum.getValue());
    }

    static FactRun open(Path file, long seed) throws IOException {
        FactRun run;
        try {
            run = new FactRun(file, seed);
        } catch (NoSuchFileException e) {
            throw ErrorCode.CORRUPT.failure("%s is missing", file);
        }
        try {
            run.readHeader();
            return run;
        } catch (IOException | RuntimeException e) {
            run.close();
            throw e;
        }
    }

    /** The container of the next facts, which stay on disk until {@link #next}. */
    long container() {
        return container;
    }

    /** Adds the next facts to the given ones. */
    void next(ContainerFacts.Builder facts) throws IOException {
        byte[] body = in.readNBytes(bodyBytes);
        try {
            verify();
        } catch (EOFException e) {
            throw damaged();
        }
        facts.mergeFrom(body);
        readHeader();
    }

    private void readHeader() throws IOException {
        try {
            container = in.readLong();
            bodyBytes = in.readInt();
            verify();
        } catch (EOFException e) {
            throw damaged();
        }
    }

    private void verify() throws IOException {
        int expected = (int) checksum.getValue();
        if (in.readInt() != expected) {
            throw damaged();
        }
    }

    private OzoneException damaged() {
        return ErrorCode.CORRUPT.failure("%s is damaged", file);
    }

    private static Checksum seeded(long seed) {
        Checksum checksum = new CRC32C();
        checksum.update(ByteBuffer.allocate(Long.BYTES).putLong(seed).array());
        return checksum;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
