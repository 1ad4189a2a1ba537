package io.ozone.raft.ratis;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.Optional;
import org.apache.ratis.server.RaftServer;

/**
 * Checks whether a peer leads and holds a lease: a majority has answered so recently that no other peer can lead.
 * Ratis has no public method for it, so this class calls internal methods by reflection. A release of Ratis without
 * them fails at the start.
 */
public final class ReadLease {
    private static final MethodHandle ROLE = method("RaftServerImpl", "getRole");
    private static final MethodHandle LEADER = method("RoleInfo", "getLeaderState");
    private static final MethodHandle HAS_LEASE = method("LeaderStateImpl", "hasLease");

    private final RaftServer.Division division;

    public ReadLease(RaftServer.Division division) {
        this.division = division;
    }

    private static MethodHandle method(String type, String name) {
        try {
            MethodHandle handle = MethodHandles.lookup().unreflect(RatisInternals.method("server.impl." + type, name));
            return handle.asType(handle.type().changeParameterType(0, Object.class));
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    public boolean isHeld() {
        try {
            Object role = (Object) ROLE.invoke((Object) division);
            Optional<?> leader = (Optional<?>) LEADER.invoke(role);
            return leader.isPresent() && (boolean) HAS_LEASE.invoke((Object) leader.get());
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
