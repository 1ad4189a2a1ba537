package io.ozone.datanode.scan;

import com.sun.nio.file.ExtendedOpenOption;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Reads files with O_DIRECT, past the page cache: a scan then sees what is on the disk, and evicts nothing that clients
 * read. Where the file system does not support that, it reads through the cache. One thread uses it.
 */
public final class DiskReader implements AutoCloseable {
    /** Positions and lengths of direct reads are multiples of this. */
    private static final int BLOCK_BYTES = 4096;

    private Path path;
    private FileChannel file;
    private boolean direct;
    private ByteBuffer buffer = ByteBuffer.allocate(0);

    /** Opens a file in place of the one before. */
    public void open(Path next) throws IOException {
        close();
        path = next;
        try {
            file = FileChannel.open(next, StandardOpenOption.READ, ExtendedOpenOption.DIRECT);
            direct = true;
        } catch (IOException | UnsupportedOperationException e) {
            openCached();
        }
    }

    private void openCached() throws IOException {
        close();
        direct = false;
        file = FileChannel.open(path, StandardOpenOption.READ);
    }

    /**
     * Reads a range; the next call overwrites the result.
     *
     * @throws EOFException when the file ends before
     */
    public ByteBuffer read(long position, int length) throws IOException {
        if (file == null) {
            // An earlier read has failed, and so has opening the file again.
            openCached();
        }
        if (direct) {
            try {
                return readBlocks(position, length);
            } catch (EOFException e) {
                throw e;
            } catch (IOException e) {
                // A broken disk reports its error there as well, and a file system with other blocks does not.
                openCached();
            }
        }
        return readBlocks(position, length);
    }

    private ByteBuffer readBlocks(long position, int length) throws IOException {
        int before = (int) (position % BLOCK_BYTES);
        int wanted = before + length;
        int blocks = (wanted + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
        if (buffer.capacity() < blocks) {
            buffer = ByteBuffer.allocateDirect(blocks + BLOCK_BYTES).alignedSlice(BLOCK_BYTES);
        }
        buffer.clear().limit(blocks);
        while (buffer.position() < wanted) {
            // At the end of the file a direct read gives less than whole blocks, and nothing more can be read there.
            boolean ended = direct && buffer.position() % BLOCK_BYTES != 0;
            if (ended || file.read(buffer, position - before + buffer.position()) < 0) {
                throw new EOFException(path + " ends before " + (position + length));
            }
        }
        return buffer.slice(before, length);
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
            file = null;
        }
    }
}
