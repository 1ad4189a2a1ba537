package io.ozone.raft.ratis;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.jspecify.annotations.NullMarked;

/**
 * The Netty threads of a Raft server that is about to close. Ratis closes its ports and connections, and then waits
 * until these threads have been idle for two seconds. This class lets them exit in the background.
 */
@NullMarked
public final class EventLoops implements AutoCloseable {
    private static final List<Field> FIELDS = Stream.of("serverBosses", "serverWorkers", "clientWorkers")
            .map(name -> RatisInternals.field("grpc.server.GrpcServicesImpl", name))
            .toList();

    private final List<EventLoopGroup> groups = new ArrayList<>();

    /** Takes the threads from the server. Close the server first, and then this object. */
    public EventLoops(RaftServer server) {
        for (Field field : FIELDS) {
            if (RatisInternals.read(field, server.getServerRpc()) instanceof EventLoopGroup group) {
                groups.add(group);
                RatisInternals.write(field, server.getServerRpc(), null);
            }
        }
    }

    @Override
    public void close() {
        groups.forEach(EventLoopGroup::shutdownGracefully);
    }
}
