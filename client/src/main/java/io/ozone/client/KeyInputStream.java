package io.ozone.client;

import io.ozone.client.datanode.Datanodes;
import io.ozone.client.read.BlockReader;
import io.ozone.client.read.ReadRetries;
import io.ozone.common.block.Origins;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;

/**
 * Reads a range of a key's bytes and verifies their checksums. The stream reads only the blocks and checksum windows
 * that hold the range. Calls of several threads run one after another.
 */
public final class KeyInputStream extends InputStream {
    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);
    private static final int PIECE_BYTES = 128 << 10;

    private final KeyLookup lookup;
    private final Datanodes datanodes;
    private final String key;
    private final long length;

    /** Not a monitor, because a virtual thread that waits for a datanode in one blocks its carrier before Java 24. */
    private final Lock lock = new ReentrantLock();

    /** The key as it was looked up. These lengths determine the offsets, even if a copy of a block is longer. */
    private final List<BlockLocation> opened;

    /** Where each of those blocks is now. */
    private List<BlockLocation> locations;
    /** Index of the block to read after the current one, and its offset in the key. */
    private int nextBlock;

    private long nextBlockStart;
    private BlockReader block;
    /** Bytes received from a datanode and not yet returned to the caller. */
    private ByteBuffer current = EMPTY;
    /** Offsets in the key: of the next byte to receive, and of the end of the range. */
    private long position;

    private final long end;
    private boolean closed;

    KeyInputStream(KeyLookup lookup, Datanodes datanodes, KeyInfo key, long offset, long length) {
        this.lookup = lookup;
        this.datanodes = datanodes;
        this.key = key.name();
        this.length = length;
        this.opened = key.locations();
        this.locations = opened;
        this.position = offset;
        this.end = offset + length;
    }

    @Override
    public int read() throws IOException {
        lock.lock();
        try {
            return fetch() ? current.get() & 0xff : -1;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public int read(byte[] target, int offset, int count) throws IOException {
        lock.lock();
        try {
            Objects.checkFromIndexSize(offset, count, target.length);
            if (count == 0) {
                return 0;
            }
            if (!fetch()) {
                return -1;
            }
            int copied = Math.min(count, current.remaining());
            current.get(target, offset, copied);
            return copied;
        } finally {
            lock.unlock();
        }
    }

    /** The next verified bytes; null at the end. The buffer stays valid after further calls. */
    public ByteBuffer next() throws IOException {
        lock.lock();
        try {
            ByteBuffer bytes = borrow();
            // Only direct buffers are used again.
            return bytes == null || !bytes.isDirect()
                    ? bytes
                    : ByteBuffer.allocate(bytes.remaining()).put(bytes).flip().asReadOnlyBuffer();
        } finally {
            lock.unlock();
        }
    }

    /** As {@link #next}, without a copy: the buffer is valid only until this stream is used again or closed. */
    public ByteBuffer borrow() throws IOException {
        lock.lock();
        try {
            if (!fetch()) {
                return null;
            }
            ByteBuffer bytes = current.asReadOnlyBuffer();
            current = EMPTY;
            return bytes;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public long transferTo(OutputStream target) throws IOException {
        long moved = 0;
        byte[] piece = new byte[(int) Math.min(PIECE_BYTES, length + 1)];
        for (int count = read(piece); count >= 0; count = read(piece)) {
            target.write(piece, 0, count);
            moved += count;
        }

        return moved;
    }

    @Override
    public long skip(long count) throws IOException {
        lock.lock();
        try {
            check();
            if (count <= 0) {
                return 0;
            }
            long skipped = Math.min(count, current.remaining());
            current.position(current.position() + (int) skipped);
            long further = Math.min(count - skipped, end - position);
            if (further > 0) {
                closeBlock();
                nextBlock = 0;
                nextBlockStart = 0;
                position += further;
            }
            return skipped + further;
        } finally {
            lock.unlock();
        }
    }

    /** Bytes that can be read without waiting for a datanode. */
    @Override
    public int available() {
        lock.lock();
        try {
            return current.remaining();
        } finally {
            lock.unlock();
        }
    }

    /** Bytes of the whole range. */
    public long length() {
        return length;
    }

    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            current = EMPTY;
            closeBlock();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until there are bytes to return; false at the end. */
    private boolean fetch() throws IOException {
        check();
        try {
            while (!current.hasRemaining()) {
                if (position == end) {
                    return false;
                }
                if (block == null) {
                    openBlock();
                }
                ByteBuffer bytes = block.next();
                if (bytes == null) {
                    closeBlock();
                } else {
                    position += bytes.remaining();
                    current = bytes;
                }
            }
            return true;
        } catch (OzoneException e) {
            throw new IOException("Key '" + key + "' can't be read: " + e.getMessage(), e);
        }
    }

    private void openBlock() {
        while (nextBlock < locations.size()) {
            BlockLocation location = locations.get(nextBlock);
            long start = nextBlockStart;
            long blockLength = opened.get(nextBlock).getBlock().getLength();
            nextBlock++;
            nextBlockStart += blockLength;
            if (start <= position
                    && position < nextBlockStart
                    && location.getBlock().hasId()) {
                long blockEnd = Math.min(blockLength, end - start);
                block = new BlockReader(
                        datanodes, new ReadRetries(datanodes, location, this::relocate), position - start, blockEnd);
                return;
            }
        }
        throw ErrorCode.BLOCK_NOT_FOUND.failure(
                "byte %d is in none of the %d blocks with known locations; look the key up with its locations",
                position, locations.size());
    }

    /** Looks the key up again, and uses the new locations for the later blocks too. */
    BlockLocation relocate(BlockLocation stale) {
        BlockId origin = Origins.of(stale.getBlock());
        List<Block> before = opened.stream()
                .map(BlockLocation::getBlock)
                .takeWhile(block -> !Origins.of(block).equals(origin))
                .toList();
        long start = before.stream().mapToLong(Block::getLength).sum();
        Map<BlockId, BlockLocation> fresh = new HashMap<>();
        lookup.refresh(
                        ReadRange.of(start, Math.max(1, end - start)),
                        stale.getBlock().getId().getContainerId())
                .forEach(location -> fresh.put(Origins.of(location.getBlock()), location));
        BlockLocation found = find(before.size(), fresh)
                .orElseThrow(() -> ErrorCode.BLOCK_NOT_FOUND.failure("the key was replaced while it was read"));
        List<BlockLocation> known = locations;
        locations = IntStream.range(0, known.size())
                .mapToObj(index -> find(index, fresh).orElse(known.get(index)))
                .toList();
        return found;
    }

    /** Where the bytes of one of the stream's blocks are, which the rewriter may have copied into another. */
    private Optional<BlockLocation> find(int index, Map<BlockId, BlockLocation> byOrigin) {
        Block wanted = opened.get(index).getBlock();
        BlockLocation now = byOrigin.get(Origins.of(wanted));
        if (now != null && now.getBlock().getId().equals(wanted.getId())) {
            // The last block of a synced file may have grown, and this stream reads the file as it was.
            return Optional.of(now.toBuilder().setBlock(wanted).build());
        }
        // A copy keeps its own length, which determines its stripes.
        return Optional.ofNullable(now).filter(copy -> copy.getBlock().getLength() >= wanted.getLength());
    }

    private void closeBlock() {
        if (block != null) {
            block.close();
            block = null;
        }
    }

    private void check() throws IOException {
        if (closed) {
            throw new IOException("Key '" + key + "' is closed");
        }
    }
}
