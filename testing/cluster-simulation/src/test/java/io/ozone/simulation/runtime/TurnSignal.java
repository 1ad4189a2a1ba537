package io.ozone.simulation.runtime;

import com.sun.jna.Native;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets a real thread sleep until its turn. On Linux it is a POSIX semaphore, with which a switch of threads takes two
 * system calls. The JDK's park takes three. Nothing here changes the order of the turns.
 */
final class TurnSignal {
    private static final boolean NATIVE = Platform.isLinux() && Platform.is64Bit();
    /** Enough for the {@code sem_t} of glibc and of musl. */
    private static final int SEMAPHORE_BYTES = 128;

    private static final int PR_FUTEX_HASH = 78;
    private static final int PR_FUTEX_HASH_SET_SLOTS = 1;

    static {
        if (NATIVE) {
            Native.register(TurnSignal.class, Platform.C_LIBRARY_NAME);
            // Linux 6.17 sizes its table of sleepers by the processors, and here hundreds sleep. Older kernels refuse.
            prctl(PR_FUTEX_HASH, PR_FUTEX_HASH_SET_SLOTS, 4096, 0, 0);
        }
    }

    private final Thread thread;
    private final ByteBuffer semaphore = ByteBuffer.allocateDirect(SEMAPHORE_BYTES);
    private final long address = NATIVE ? Pointer.nativeValue(Native.getDirectBufferPointer(semaphore)) : 0;

    TurnSignal(Thread thread) {
        this.thread = thread;
        if (NATIVE && sem_init(address, 0, 0) != 0) {
            throw new IllegalStateException("sem_init failed with error " + Native.getLastError());
        }
    }

    /** May return without a signal. */
    void await() {
        if (NATIVE) {
            sem_wait(address);
            Reference.reachabilityFence(this);
        } else {
            LockSupport.park();
        }
    }

    void send() {
        if (NATIVE) {
            sem_post(address);
            Reference.reachabilityFence(this);
        } else {
            LockSupport.unpark(thread);
        }
    }

    private static native int prctl(int option, long second, long third, long fourth, long fifth);

    private static native int sem_init(long semaphore, int shared, int value);

    private static native int sem_wait(long semaphore);

    private static native int sem_post(long semaphore);
}
