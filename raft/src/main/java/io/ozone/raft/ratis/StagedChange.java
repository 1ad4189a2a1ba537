package io.ozone.raft.ratis;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.NullMarked;

/**
 * A leader's change of members while the new peer catches up, which no log entry records yet. Ratis' only public way to
 * end it is to step down. But the next leader has other table files, so the peer would have to fetch all again.
 */
@NullMarked
public final class StagedChange {
    private static final Method ROLE = RatisInternals.method("server.impl.RaftServerImpl", "getRole");
    private static final Method LEADER = RatisInternals.method("server.impl.RoleInfo", "getLeaderState");
    private static final Field STAGED = RatisInternals.field("server.impl.LeaderStateImpl", "stagingState");
    private static final Class<?> PROGRESS = RatisInternals.type("server.impl.LeaderStateImpl$BootStrapProgress");
    private static final Method FAIL =
            RatisInternals.method("server.impl.LeaderStateImpl$ConfigurationStagingState", "fail", PROGRESS);
    private static final Object NO_PROGRESS = Arrays.stream(PROGRESS.getEnumConstants())
            .filter(constant -> constant.toString().equals("NOPROGRESS"))
            .findFirst()
            .orElseThrow();

    private StagedChange() {}

    /**
     * Fails the change, as Ratis does when it notices that the new peer is silent.
     *
     * @return false if no change is staged, or if the leader must step down all the same
     */
    public static boolean cancel(RaftServer.Division division) {
        synchronized (division) {
            Optional<Object> staged = ((Optional<?>) RatisInternals.call(LEADER, RatisInternals.call(ROLE, division)))
                    .map(leader -> RatisInternals.read(STAGED, leader));
            staged.ifPresent(change -> RatisInternals.call(FAIL, change, NO_PROGRESS));
            return staged.isPresent() && servesAllMembers(division);
        }
    }

    /** Ratis takes a member whose sender it has restarted for a new peer, and removes that sender too. */
    private static boolean servesAllMembers(RaftServer.Division leader) {
        Set<String> served = leader.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
                .map(follower -> follower.getId().getId().toStringUtf8())
                .collect(Collectors.toSet());
        return leader.getRaftConf().getAllPeers().stream()
                .allMatch(member -> member.getId().equals(leader.getId())
                        || served.contains(member.getId().toString()));
    }
}
