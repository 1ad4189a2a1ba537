package io.ozone.simulation.runtime;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;

/** An open file on a {@link SimulatedDisk}. */
final class SimulatedFile extends FileChannel {
    private final FileChannel real;
    private final Path path;
    private final Object inode;
    private final SimulatedDisk disk;
    private final SimulatedProcess process = SimulatedProcess.current();
    private final Runnable forget;

    SimulatedFile(FileChannel real, Path path, SimulatedDisk disk) throws IOException {
        this.real = real;
        this.path = path;
        this.inode = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
        this.disk = disk;
        this.forget = FileCalls.closeAtDeath(real);
    }

    private void check() throws IOException {
        process.requireAlive();
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        if (Thread.currentThread().isInterrupted()) {
            close();
            throw new ClosedByInterruptException();
        }
        double share = process.machine.closedFileShare;
        if (share > 0
                && path.toString().endsWith(".data")
                && Scheduler.get().random.nextDouble() < share) {
            close();
            throw new AsynchronousCloseException();
        }

        disk.mayFail();
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        check();
        return real.read(into);
    }

    @Override
    public int read(ByteBuffer into, long position) throws IOException {
        check();
        return real.read(into, position);
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        check();
        disk.beforeWrite(inode, path, real, real.position(), from.remaining());
        return real.write(from);
    }

    @Override
    public int write(ByteBuffer from, long position) throws IOException {
        check();
        disk.beforeWrite(inode, path, real, position, from.remaining());
        return real.write(from, position);
    }

    @Override
    public void force(boolean metadata) throws IOException {
        check();
        sync();
    }

    void sync() throws IOException {
        List<?> covered = disk.unsyncedWrites(inode);
        disk.awaitSync();
        disk.mayFail();
        boolean interrupted = Thread.interrupted();
        disk.synced(inode, covered);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public long position() throws IOException {
        return real.position();
    }

    @Override
    public FileChannel position(long position) throws IOException {
        real.position(position);
        return this;
    }

    @Override
    public long size() throws IOException {
        return real.size();
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        check();
        real.truncate(size);
        return this;
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(count, 1 << 20));
        read(bytes, position);
        return target.write(bytes.flip());
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long position, long size) throws IOException {
        check();
        return real.map(MapMode.READ_ONLY, position, size);
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) throws IOException {
        return real.tryLock(position, size, shared);
    }

    @Override
    protected void implCloseChannel() throws IOException {
        forget.run();
        real.close();
    }

    @Override
    public long read(ByteBuffer[] into, int offset, int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long write(ByteBuffer[] from, int offset, int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long position, long count) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileLock lock(long position, long size, boolean shared) {
        throw new UnsupportedOperationException();
    }
}
