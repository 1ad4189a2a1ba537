package io.ozone.simulation.runtime;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.grpc.Server;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.rpc.Channels;
import io.ozone.wire.Checksum;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.Replication;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.Cleaner;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.server.metrics.RaftServerMetricsImpl;
import org.apache.ratis.util.BatchLogger;
import org.apache.ratis.util.JmxRegister;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.TimeoutExecutor;
import org.apache.ratis.util.function.CheckedRunnable;

/** What libraries keep once for the whole JVM. The simulated processes must not share it. */
public final class LibraryCalls {
    private LibraryCalls() {}

    /** Calls between the daemons of one JVM would bypass the network. */
    @Replaces(Channels.class)
    public static void localServerStarted(String address) {}

    @Replaces(Checksums.class)
    public static Checksum compute(ChecksumType type, int bytesPerChecksum, ByteBuffer data) {
        if (!Scheduler.caller().isEmpty()) {
            SimulatedProcess.current().machine.beforeChecksum(data);
        }
        return Checksums.compute(type, bytesPerChecksum, data);
    }

    /** Allows cells of 4 KB, so that small keys have several stripes. */
    @Replaces(Schemes.class)
    public static void check(Replication replication) {}

    @Replaces
    public static Server build(InProcessServerBuilder builder) {
        return GrpcEndpoint.build(NettyServerBuilder.forPort(0));
    }

    /** Ratis reads their counters twice a second. */
    @Replaces(ManagementFactory.class)
    public static List<GarbageCollectorMXBean> getGarbageCollectorMXBeans() {
        return List.of();
    }

    /** Each Raft log has a buffer for entries of several megabytes. The entries here are small. */
    @Replaces(ByteBuffer.class)
    public static ByteBuffer allocateDirect(int capacity) {
        return ByteBuffer.allocateDirect(capacity > 4 << 20 ? 256 << 10 : capacity);
    }

    /** The pool of buffers never reaches its limit, because the garbage collector would decide when. */
    @Replaces
    public static Cleaner.Cleanable register(Cleaner replaced, Object buffer, Runnable uncount) {
        uncount.run();
        return () -> {};
    }

    /** Ratis keeps the servers of killed processes reachable through their metrics. */
    static void forgetRun() {
        try {
            Field metrics = RaftServerMetricsImpl.class.getDeclaredField("METRICS");
            metrics.setAccessible(true);
            ((Map<?, ?>) metrics.get(null)).clear();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @Replaces(Caffeine.class)
    public static Caffeine<Object, Object> newBuilder() {
        return Caffeine.newBuilder().executor(Runnable::run);
    }

    @Replaces
    public static String register(JmxRegister replaced, Object bean, Iterable<Supplier<String>> names) {
        return null;
    }

    @Replaces(BatchLogger.class)
    public static void print(BatchLogger.Key key, Object name, Consumer<String> line) {
        line.accept("");
    }

    @Replaces(BatchLogger.class)
    public static void print(BatchLogger.Key key, Object name, Consumer<String> line, TimeDuration batch) {
        line.accept("");
    }

    @Replaces(BatchLogger.class)
    public static void print(
            BatchLogger.Key key, Object name, Consumer<String> line, TimeDuration batch, boolean batched) {
        line.accept("");
    }

    @Replaces(TimeoutExecutor.class)
    public static TimeoutExecutor getInstance() {
        return new TimeoutExecutor() {
            @Override
            public int getTaskCount() {
                return 0;
            }

            @Override
            @SuppressWarnings("unchecked")
            public <T extends Throwable> void onTimeout(
                    TimeDuration timeout, CheckedRunnable<T> task, Consumer<T> onFailure) {
                SimulatedProcess.current().schedule(timeout.getUnit().toNanos(timeout.getDuration()), () -> {
                    try {
                        task.run();
                    } catch (Throwable e) {
                        onFailure.accept((T) e);
                    }
                });
            }
        };
    }
}
