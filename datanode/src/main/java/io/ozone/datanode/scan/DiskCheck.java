package io.ozone.datanode.scan;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.datanode.volume.FileHandles;
import io.ozone.datanode.volume.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes a small file to a volume's disk, reads it back past the page cache, and tries the volume's store. */
public final class DiskCheck implements DiskWatch.Check {
    private static final Logger LOG = LoggerFactory.getLogger(DiskCheck.class);
    private static final int BYTES = 4096;

    @Override
    public void run(Volume volume) throws IOException {
        try {
            // Writes create their directories again, so a disk that was wiped or unmounted may take the file.
            volume.requireInPlace();
            writeAndRead(volume.checkFile());
            checkStore(volume);
        } catch (IOException e) {
            if (!volume.isFull() && FileHandles.areFree()) {
                throw e;
            }
            LOG.warn("The disk of {} can't be checked now", volume, e);
        }
    }

    private static void checkStore(Volume volume) throws IOException {
        try {
            volume.store().requireWritable();
        } catch (OzoneException e) {
            // RocksDB resumes by itself when it finds enough space, which is more than a disk needs to pass for not
            // full.
            if (e.code() != ErrorCode.DISK_OUT_OF_SPACE) {
                throw new IOException(e.getMessage(), e);
            }
        }
    }

    private static void writeAndRead(Path file) throws IOException {
        ByteBuffer written = ByteBuffer.allocate(BYTES);
        long stamp = System.nanoTime();
        while (written.hasRemaining()) {
            written.putLong(stamp++);
        }
        written.flip();
        // Without truncation the file keeps its blocks, so a full disk can be checked as well.
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            while (written.hasRemaining()) {
                channel.write(written, written.position());
            }
            channel.force(false);
        }
        try (DiskReader reader = new DiskReader()) {
            reader.open(file);
            if (!reader.read(0, BYTES).equals(written.rewind())) {
                throw new IOException(file + " reads back other bytes than were written");
            }
        }
    }
}
