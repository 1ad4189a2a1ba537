package io.ozone.filesystem;

import io.ozone.client.KeyOutputStream;
import io.ozone.common.error.OzoneException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Locale;
import org.apache.hadoop.fs.Abortable;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.StreamCapabilities;
import org.apache.hadoop.fs.Syncable;

/**
 * Writes a file. It appears when the stream is closed, or with {@link #hsync}, which makes all bytes so far durable and
 * readable. Several threads may use the stream; {@link KeyOutputStream} orders their calls.
 */
final class FileOutput extends OutputStream implements Abortable, StreamCapabilities, Syncable {
    private final Path path;
    private final KeyOutputStream stream;
    private final OpenFiles open;
    private volatile Location location;
    private volatile boolean closed;
    private volatile boolean synced;
    private volatile boolean deleted;

    private FileOutput(Path path, Location location, KeyOutputStream stream, OpenFiles open) {
        this.path = path;
        this.location = location;
        this.stream = stream;
        this.open = open;
    }

    /** @param open has the file until the program has closed or aborted it, or has seen it fail */
    static FileOutput of(Path path, Location location, KeyOutputStream stream, OpenFiles open) throws IOException {
        FileOutput file = new FileOutput(path, location, stream, open);
        if (!open.add(file)) {
            stream.abort();
            throw new IOException(path + " can't be created: its file system is closed");
        }
        return file;
    }

    Path path() {
        return path;
    }

    /** Where the file is, as far as its file system knows. Other programs can rename a synced file. */
    Location location() {
        return location;
    }

    KeyOutputStream stream() {
        return stream;
    }

    /** For a file that was opened for appending. */
    FileOutput visible() {
        synced = true;
        return this;
    }

    /** Whether the file is visible. */
    boolean isSynced() {
        return synced;
    }

    boolean isDeleted() {
        return deleted;
    }

    /**
     * Makes the file known to OM, so that it can be renamed. The program has not asked for this sync, so it replaces no
     * stored file. Does nothing when its writer has been superseded.
     */
    void publish() {
        try {
            if (!synced) {
                run(stream::syncWithoutReplacing);
                synced = true;
            }
        } catch (IOException e) {
            if (!(e.getCause() instanceof OzoneException cause)) {
                // Another thread has closed or aborted the stream, or has seen it fail.
                return;
            }
            switch (cause.code()) {
                case ATOMIC_WRITE_CONFLICT, SESSION_NOT_FOUND, KEY_ALREADY_EXISTS, KEY_NOT_FOUND, NOT_A_FILE -> {
                    // The path belongs to another file now. The stream's next call throws.
                }
                default -> throw cause;
            }
        }
    }

    void renamed(Location to) {
        location = to;
    }

    /** The file system has deleted the file's path. OM decides about a synced file, which may have another by now. */
    void deleted() {
        deleted = true;
        if (!synced) {
            abort();
        }
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] data, int offset, int count) throws IOException {
        run(() -> stream.write(data, offset, count));
    }

    @Override
    public void close() throws IOException {
        run(stream::close);
        closed = true;
        open.remove(this);
    }

    /** As {@link #hsync}: flushed bytes are durable too. */
    @Override
    public void hflush() throws IOException {
        hsync();
    }

    @Override
    public void hsync() throws IOException {
        run(stream::sync);
        synced = true;
    }

    private interface Step {
        void run() throws IOException;
    }

    private void run(Step step) throws IOException {
        try {
            Failures.translate(path, () -> {
                requireNotDeleted();
                step.run();
                // The close of a stream that another thread has just aborted does not throw.
                requireNotDeleted();
                return null;
            });
        } catch (IOException | RuntimeException | Error e) {
            open.remove(this);
            throw e;
        }
    }

    private void requireNotDeleted() throws FileNotFoundException {
        if (deleted && !synced && !closed) {
            throw new FileNotFoundException("File does not exist: " + path + " was deleted while it was written");
        }
    }

    /** Discards the bytes written since the last {@link #hsync}. */
    @Override
    public AbortableResult abort() {
        stream.abort();
        open.remove(this);
        return new Aborted(closed);
    }

    private record Aborted(boolean alreadyClosed) implements AbortableResult {
        @Override
        public IOException anyCleanupException() {
            return null;
        }
    }

    @Override
    public boolean hasCapability(String capability) {
        return switch (capability.toLowerCase(Locale.ROOT)) {
            case StreamCapabilities.ABORTABLE_STREAM, StreamCapabilities.HFLUSH, StreamCapabilities.HSYNC -> true;
            default -> false;
        };
    }
}
