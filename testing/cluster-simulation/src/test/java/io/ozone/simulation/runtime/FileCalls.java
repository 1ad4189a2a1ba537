package io.ozone.simulation.runtime;

import com.sun.nio.file.ExtendedOpenOption;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.CompletionHandler;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.CopyOption;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** Leads the daemons' file operations to the {@link SimulatedDisk} that has the file. */
public final class FileCalls {
    private FileCalls() {}

    /** Runs before each method of {@link Files}, so that the threads of a dead process change nothing. */
    public static void requireAlive() {
        SimulatedThread self = Scheduler.current();
        if (self != null) {
            self.mayStall();
            self.failIfDead();
        }
    }

    @Replaces(FileChannel.class)
    public static FileChannel open(Path path, OpenOption... options) throws IOException {
        return open(path, new HashSet<>(List.of(options)));
    }

    @Replaces(FileChannel.class)
    public static FileChannel open(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        SimulatedDisk disk = beforeOpen(path);
        if (disk == null) {
            return FileChannel.open(path, options, attributes);
        }
        Set<OpenOption> cached = new HashSet<>(options);
        cached.remove(ExtendedOpenOption.DIRECT);
        return new SimulatedFile(FileChannel.open(path, cached, attributes), path, disk);
    }

    @Replaces(Files.class)
    public static InputStream newInputStream(Path path, OpenOption... options) throws IOException {
        beforeOpen(path);
        return Files.newInputStream(path, options);
    }

    @Replaces(Files.class)
    public static byte[] readAllBytes(Path path) throws IOException {
        beforeOpen(path);
        return Files.readAllBytes(path);
    }

    @Replaces(Files.class)
    public static String readString(Path path) throws IOException {
        beforeOpen(path);
        return Files.readString(path);
    }

    /** Sorted, because the order differs between file systems. */
    @Replaces(Files.class)
    public static Stream<Path> list(Path directory) throws IOException {
        beforeOpen(directory);
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList().stream();
        }
    }

    @Replaces(Files.class)
    public static Path move(Path from, Path to, CopyOption... options) throws IOException {
        beforeRemoval(from);
        return Files.move(from, to, options);
    }

    @Replaces(Files.class)
    public static void delete(Path path) throws IOException {
        beforeRemoval(path);
        Files.delete(path);
    }

    @Replaces(Files.class)
    public static boolean deleteIfExists(Path path) throws IOException {
        beforeRemoval(path);
        return Files.deleteIfExists(path);
    }

    private static void beforeRemoval(Path path) throws IOException {
        SimulatedThread self = Scheduler.current();
        if (self != null) {
            mayFail(self.process.machine.diskOf(path));
            self.process.machine.beforeRemoval.accept(path);
            self.failIfDead();
        }
    }

    @Replaces
    public static FileLock tryLock(FileChannel file) throws IOException {
        closeAtDeath(file);
        return file.tryLock();
    }

    @Replaces(Files.class)
    public static FileStore getFileStore(Path path) throws IOException {
        SimulatedDisk disk = SimulatedProcess.current().machine.diskOf(path);
        return disk == null ? Files.getFileStore(path) : new Space(disk);
    }

    /** Its own class, because the method has the same name and parameters as that of FileChannel. */
    public static final class OfSyncs {
        private OfSyncs() {}

        @Replaces(AsynchronousFileChannel.class)
        public static AsynchronousFileChannel open(Path path, OpenOption... options) throws IOException {
            return new SyncOnly((SimulatedFile) FileCalls.open(path, options));
        }
    }

    static Runnable closeAtDeath(Closeable file) {
        return SimulatedProcess.current().atDeath(() -> {
            try {
                file.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static SimulatedDisk beforeOpen(Path path) throws IOException {
        SimulatedThread self = Scheduler.current();
        if (self == null) {
            return null;
        }
        self.failIfDead();
        double share = self.process.machine.failedOpenShare;
        if (share > 0 && Scheduler.get().random.nextDouble() < share) {
            throw new FileSystemException(path.toString(), null, "Too many open files");
        }
        return mayFail(self.process.machine.diskOf(path));
    }

    private static SimulatedDisk mayFail(SimulatedDisk disk) throws IOException {
        if (disk != null) {
            disk.mayFail();
        }
        return disk;
    }

    /** The datanode uses this kind of channel only for syncs, because an interrupt does not close it. */
    private static final class SyncOnly extends AsynchronousFileChannel {
        private final SimulatedFile file;

        SyncOnly(SimulatedFile file) {
            this.file = file;
        }

        @Override
        public void force(boolean metadata) throws IOException {
            file.sync();
        }

        @Override
        public boolean isOpen() {
            return file.isOpen();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }

        @Override
        public long size() {
            throw new UnsupportedOperationException();
        }

        @Override
        public AsynchronousFileChannel truncate(long size) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <A> void lock(
                long position, long size, boolean shared, A attachment, CompletionHandler<FileLock, ? super A> done) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<FileLock> lock(long position, long size, boolean shared) {
            throw new UnsupportedOperationException();
        }

        @Override
        public FileLock tryLock(long position, long size, boolean shared) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <A> void read(ByteBuffer into, long position, A attachment, CompletionHandler<Integer, ? super A> done) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<Integer> read(ByteBuffer into, long position) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <A> void write(
                ByteBuffer from, long position, A attachment, CompletionHandler<Integer, ? super A> done) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<Integer> write(ByteBuffer from, long position) {
            throw new UnsupportedOperationException();
        }
    }

    private static final class Space extends FileStore {
        private final SimulatedDisk disk;

        Space(SimulatedDisk disk) {
            this.disk = disk;
        }

        @Override
        public long getTotalSpace() {
            return disk.capacity();
        }

        @Override
        public long getUsableSpace() {
            return disk.usableBytes();
        }

        @Override
        public long getUnallocatedSpace() {
            throw new UnsupportedOperationException();
        }

        @Override
        public String name() {
            throw new UnsupportedOperationException();
        }

        @Override
        public String type() {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean isReadOnly() {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean supportsFileAttributeView(Class<? extends FileAttributeView> type) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean supportsFileAttributeView(String name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <V extends FileStoreAttributeView> V getFileStoreAttributeView(Class<V> type) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Object getAttribute(String name) {
            throw new UnsupportedOperationException();
        }
    }
}
