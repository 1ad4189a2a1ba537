package io.ozone.datanode.file;

import com.sun.jna.LastErrorException;
import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.Platform;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees ranges of one volume's files with Linux' {@code fallocate}. Where the system or file system does not support
 * it, the space stays in use until the container is deleted, and one warning is logged.
 */
public final class HolePunch {
    private static final Logger LOG = LoggerFactory.getLogger(HolePunch.class);
    private static final int KEEP_SIZE = 1;
    private static final int PUNCH_HOLE = 2;
    private static final int READ_WRITE = 2;
    private static final int NOT_SUPPORTED = 95;

    private final Supplier<LibC> system;
    private volatile boolean unsupported;

    public HolePunch() {
        this(() -> Native64.C);
    }

    HolePunch(Supplier<LibC> system) {
        this.system = system;
    }

    interface LibC extends Library {
        int open(String path, int flags) throws LastErrorException;

        int fallocate(int file, int mode, long offset, long length) throws LastErrorException;

        int close(int file) throws LastErrorException;
    }

    /** Loaded on first use, so that a datanode that never deletes needs no native library. */
    private static final class Native64 {
        static final LibC C = Native.load("c", LibC.class);
    }

    void punch(Path path, long position, long length) throws IOException {
        if (unsupported || length <= 0) {
            return;
        }
        if (!Platform.isLinux() || !Platform.is64Bit()) {
            disable("this is not 64-bit Linux");
            return;
        }
        try {
            LibC libC = system.get();
            int file = libC.open(path.toString(), READ_WRITE);
            try {
                libC.fallocate(file, PUNCH_HOLE | KEEP_SIZE, position, length);
            } finally {
                libC.close(file);
            }
        } catch (LastErrorException e) {
            if (e.getErrorCode() == NOT_SUPPORTED) {
                disable("the file system of " + path + " can't free a range");
                return;
            }
            throw new IOException(
                    "Freeing " + length + " bytes of " + path + " at " + position + " failed: " + e.getMessage(), e);
        } catch (UnsatisfiedLinkError e) {
            disable(e.getMessage());
        }
    }

    private void disable(String reason) {
        unsupported = true;
        LOG.warn("The space of deleted blocks is freed only when their container is deleted: {}", reason);
    }
}
