package io.ozone.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StagingTest {
    private static final Peer SELF = new Peer("p1", "127.0.0.1:1");
    private static final Peer OTHER = new Peer("p2", "127.0.0.1:2");

    @TempDir
    Path root;

    @Test
    void aPeerWithoutALogTakesOnlyASnapshotWhoseMembersLackIt() throws IOException {
        Staging staging = startedWith(List.of());

        for (InstallSnapshotRequestProto request : List.of(
                snapshot(List.of(SELF, OTHER), List.of()),
                snapshot(List.of(OTHER), List.of(SELF, OTHER)),
                snapshot(List.of(), List.of()))) {
            assertThatThrownBy(() -> staging.admit(request)).hasMessageContaining("p1 has no log");
        }
        assertThat(staging.isAwaited()).isTrue();

        staging.admit(snapshot(List.of(OTHER), List.of()));
        assertThat(staging.isAwaited()).isFalse();
    }

    @Test
    void aStagedPeerAlsoTakesTheEntriesForAMember() throws IOException {
        Staging staging = startedWith(List.of());
        assertThatThrownBy(() -> staging.admit(entries(false))).hasMessageContaining("p1 has no log");

        staging.admit(entries(true));

        staging.admit(entries(false));
        assertThat(staging.isAwaited()).isFalse();
    }

    @Test
    void aFounderAwaitsNoStaging() {
        assertThat(startedWith(List.of(SELF, OTHER)).isAwaited()).isFalse();
    }

    private Staging startedWith(List<Peer> firstMembers) {
        return new Staging(
                RaftOptions.of(UUID.randomUUID(), SELF, firstMembers, root.resolve("raft"), root.resolve("db")));
    }

    private static AppendEntriesRequestProto entries(boolean staged) {
        return AppendEntriesRequestProto.newBuilder().setInitializing(staged).build();
    }

    private static InstallSnapshotRequestProto snapshot(List<Peer> members, List<Peer> oldMembers) {
        InstallSnapshotRequestProto.Builder request = InstallSnapshotRequestProto.newBuilder();
        request.getLastRaftConfigurationLogEntryProtoBuilder()
                .getConfigurationEntryBuilder()
                .addAllPeers(toWire(members))
                .addAllOldPeers(toWire(oldMembers));
        return request.build();
    }

    private static List<RaftPeerProto> toWire(List<Peer> peers) {
        return peers.stream()
                .map(peer -> Membership.toRatis(peer).getRaftPeerProto())
                .toList();
    }
}
