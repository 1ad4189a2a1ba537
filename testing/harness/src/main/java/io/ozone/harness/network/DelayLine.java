package io.ozone.harness.network;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.net.Inet4Address;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Carries IPv4 packets between hosts, late and in order. Each host sends them into a TUN device that this JVM reads.
 * The kernel's netem would do the same, but the kernels of many virtual machines lack it.
 */
final class DelayLine implements AutoCloseable {
    /** Large packets cost the JVM fewer system calls. */
    static final int MTU = 32 << 10;

    private static final int O_RDWR = 2;
    private static final long TUNSETIFF = 0x400454ca;
    private static final short IFF_TUN_WITHOUT_HEADER = 0x1001;
    private static final int IFREQ_BYTES = 40;
    private static final int IFREQ_FLAGS = 16;
    private static final int IPV4_DESTINATION = 16;

    private static final MethodHandle OPEN = function("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle CLOSE = function("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private static final MethodHandle IOCTL = function(
            "ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS), Linker.Option.firstVariadicArg(2));
    private static final MethodHandle READ =
            function("read", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG));
    private static final MethodHandle WRITE =
            function("write", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG));

    private final Duration delay;
    private final ScheduledExecutorService deliveries = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("delay-line").daemon().factory(), new ThreadPoolExecutor.DiscardPolicy());
    /** Only the thread of the deliveries uses it. */
    private final MemorySegment outgoing = Arena.ofAuto().allocate(MTU);
    /** The file descriptors of the devices, by the hosts' addresses. */
    private final Map<Integer, Integer> devices = new ConcurrentHashMap<>();

    private final Set<Integer> disconnected = ConcurrentHashMap.newKeySet();

    DelayLine(Duration delay) {
        this.delay = delay;
    }

    /** Creates the device of a host. The caller moves it there, and deletes it before {@link #close}. */
    void attach(String device, String address) {
        try (Arena arena = Arena.ofConfined()) {
            int descriptor = (int) call(OPEN, arena.allocateFrom("/dev/net/tun"), O_RDWR);
            MemorySegment request = arena.allocate(IFREQ_BYTES, Long.BYTES);
            request.setString(0, device);
            request.set(JAVA_SHORT, IFREQ_FLAGS, IFF_TUN_WITHOUT_HEADER);
            if (descriptor < 0 || call(IOCTL, descriptor, TUNSETIFF, request) < 0) {
                throw new IllegalStateException("The device " + device + " can't be made; it needs /dev/net/tun");
            }
            devices.put(number(address), descriptor);
            Thread.ofPlatform().name(device).daemon().start(() -> forward(descriptor, number(address)));
        }
    }

    void setConnected(String address, boolean connected) {
        if (connected) {
            disconnected.remove(number(address));
        } else {
            disconnected.add(number(address));
        }
    }

    /** Returns when the device is deleted. */
    private void forward(int descriptor, int source) {
        MemorySegment incoming = Arena.ofAuto().allocate(MTU);
        for (long length; (length = call(READ, descriptor, incoming, (long) MTU)) > 0; ) {
            byte[] packet = incoming.asSlice(0, length).toArray(JAVA_BYTE);
            var unused = deliveries.schedule(() -> deliver(source, packet), delay.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private void deliver(int source, byte[] packet) {
        int destination = ByteBuffer.wrap(packet).getInt(IPV4_DESTINATION);
        Integer descriptor = devices.get(destination);
        if (descriptor != null && !disconnected.contains(source) && !disconnected.contains(destination)) {
            outgoing.copyFrom(MemorySegment.ofArray(packet));
            call(WRITE, descriptor, outgoing, (long) packet.length);
        }
    }

    @Override
    public void close() {
        // The last delivery must be over before another file gets the number of a descriptor.
        deliveries.close();
        devices.values().forEach(descriptor -> call(CLOSE, descriptor));
        devices.clear();
    }

    private static int number(String address) {
        return ByteBuffer.wrap(Inet4Address.ofLiteral(address).getAddress()).getInt();
    }

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, FunctionDescriptor signature, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature, options);
    }

    private static long call(MethodHandle function, Object... arguments) {
        try {
            return ((Number) function.invokeWithArguments(arguments)).longValue();
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
