package io.ozone.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.StringValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member whose purged log has no membership starts as an SCM does, with itself as the only first member. */
@Tag("slow")
class StoredMembershipTest {
    @TempDir
    Path root;

    private TestGroup group;
    private String member;
    private Path file;

    private void purgeAndKillOneOf(int size) {
        group = TestGroup.started(
                root, size, options -> TestGroup.shortLog(options).withGroupSize(size));
        member = size == 1 ? "p1" : group.follower();
        file = fileOf(member);
        RaftNode<StringValue, StringValue> node = group.node(member);
        await().atMost(TestGroup.TIMEOUT).until(() -> {
            group.ask("put k " + "x".repeat(40_000));
            node.snapshot();
            return node.division().getRaftLog().getStartIndex()
                    > node.division().getRaftConf().getLogEntryIndex();
        });
        group.kill(member);
    }

    private Path fileOf(String id) {
        return group.raftDirectory(id).resolve(group.groupId + "/current/raft-meta.conf");
    }

    private RaftNode<StringValue, StringValue> restart() {
        RaftNode<StringValue, StringValue> node = group.start(member, List.of(group.peer(member)));
        group.ask("put after restart");
        group.awaitSameRows();
        return node;
    }

    @AfterEach
    void stop() {
        group.close();
    }

    /** A broken transfer of a snapshot can leave such a file. */
    @Test
    void aMembershipThatIsAheadOfTheLogOutlastsEarlierEntries() throws IOException {
        purgeAndKillOneOf(3);
        LogEntryProto stored = LogEntryProto.parseFrom(Files.readAllBytes(file));
        Files.write(file, stored.toBuilder().setIndex(1_000_000).build().toByteArray());

        assertThat(restart().peers()).containsExactlyInAnyOrderElementsOf(group.allPeers());
    }

    /** Ratis leaves an empty file when the disk is full. */
    @ParameterizedTest
    @ValueSource(strings = {"", "damaged"})
    void aMemberThatHasLostItsMembershipStartsOnlyWithAnotherMembersFile(String content) throws IOException {
        purgeAndKillOneOf(3);
        Files.writeString(file, content);

        assertThatThrownBy(() -> group.start(member, List.of(group.peer(member))))
                .hasMessageContainingAll(file.toString(), "Copy that file from another member");

        Files.write(file, Files.readAllBytes(fileOf(group.leader().self().id())));
        assertThat(restart().peers()).containsExactlyInAnyOrderElementsOf(group.allPeers());
    }

    @Test
    void theOnlyMemberLeadsWithAnEmptyFile() throws IOException {
        purgeAndKillOneOf(1);
        Files.writeString(file, "");

        assertThat(restart().peers()).containsExactly(group.peer(member));
    }
}
