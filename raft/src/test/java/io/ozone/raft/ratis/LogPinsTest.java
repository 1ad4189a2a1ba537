package io.ozone.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Constructor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.Test;

class LogPinsTest {
    private static final long KEPT_ENTRIES = 10;
    private static final long ENTRIES = 500;
    private static final long SNAPSHOT_INDEX = 100;

    private final RaftGroupMemberId leader =
            RaftGroupMemberId.valueOf(RaftPeerId.valueOf("leader"), RaftGroupId.randomId());

    @Test
    void aPinKeepsNoEntriesWhileTheDiskHasNoSpace() throws Exception {
        AtomicBoolean hasSpace = new AtomicBoolean(true);
        LogPins pins = new LogPins(hasSpace::get);
        pins.pin(follower(), SNAPSHOT_INDEX);

        assertThat(pins.firstNeeded(ENTRIES, KEPT_ENTRIES)).isEqualTo(SNAPSHOT_INDEX);
        hasSpace.set(false);
        assertThat(pins.firstNeeded(ENTRIES, KEPT_ENTRIES)).isEqualTo(ENTRIES);
    }

    /** Creates Ratis' own record of a follower that has just answered. */
    private FollowerInfo follower() throws ReflectiveOperationException {
        RaftPeer peer = RaftPeer.newBuilder().setId("follower").build();
        Function<RaftPeerId, RaftPeer> peers = id -> peer;
        Constructor<?> constructor =
                Class.forName("org.apache.ratis.server.impl.FollowerInfoImpl").getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        return (FollowerInfo) constructor.newInstance(leader, peer, peers, Timestamp.currentTime(), 0L, false);
    }
}
