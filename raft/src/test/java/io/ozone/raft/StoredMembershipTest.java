package io.ozone.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.THROWABLE;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.StringValue;
import io.ozone.common.raftlog.RaftLogFiles;
import io.ozone.common.raftlog.VoteFile;
import io.ozone.kv.Applied;
import io.ozone.raft.state.OfflineReplica;
import io.ozone.raft.storage.MemberMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Most members start as an SCM does, with themselves as the only first member. */
@Tag("slow")
class StoredMembershipTest {
    @TempDir
    Path root;

    private TestGroup group;
    private String member;
    private Path file;
    private int sizeInSettings;

    private void purgeAndKillOneOf(int size) {
        sizeInSettings = size;
        group = TestGroup.started(
                root, size, options -> TestGroup.shortLog(options).withGroupSize(sizeInSettings));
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
                .hasMessageContainingAll(file.toString(), "Copy that file from the leader");

        Files.write(file, Files.readAllBytes(fileOf(group.leader().self().id())));
        assertThat(restart().peers()).containsExactlyInAnyOrderElementsOf(group.allPeers());
    }

    /** Ratis keeps a copy of the first members, and would refuse other ones. */
    @Test
    void theFirstMembersCanBeCorrectedBeforeTheFirstElection() {
        group = TestGroup.started(root, 1, options -> options);
        Peer late = group.define("p2");
        group.start("p2", List.of(late, group.define("mistyped")));
        group.kill("p2");

        assertThat(group.start("p2", List.of()).peers()).isEmpty();
    }

    /** With the old file and a purged log, it would start alone. */
    @Test
    void aMemberThatCanNotStoreANewMembershipStopsAndStoresItAtItsNextStart() throws IOException {
        group = TestGroup.started(root, 1, options -> options.withGroupSize(2));
        Path inTheWay = Files.createDirectory(fileOf("p1").resolveSibling("raft-meta.conf.tmp"));
        RaftNode<StringValue, StringValue> founder = group.leader();
        Peer second = group.define("p2");
        group.start("p2", List.of());

        var unused = CompletableFuture.runAsync(() -> founder.addPeer(second, true));

        await().atMost(TestGroup.TIMEOUT).until(() -> !group.failures.isEmpty());
        assertThat(group.failures.get(0))
                .hasStackTraceContaining(
                        group.raftDirectory("p1").resolve(group.groupId.toString()) + " can't be written");
        Files.delete(inTheWay);
        member = "p1";
        restart();
        assertThat(LogEntryProto.parseFrom(Files.readAllBytes(fileOf("p1")))
                        .getConfigurationEntry()
                        .getPeersCount())
                .isEqualTo(2);
    }

    /** A founder that has lost its directories gets the log from its beginning, where it was the only member. */
    @Test
    void aPeerThatWaitsToBeAddedDoesNotLeadAlone() {
        group = TestGroup.started(root, 1, options -> options.withGroupSize(3));
        group.ask("put a b");
        long term = group.leader().term();
        group.kill("p1");

        group.start("p1", List.of());

        await().atMost(TestGroup.TIMEOUT)
                .until(() -> !group.failures.isEmpty() || group.node("p1").isLeader());
        assertThat(group.failures).singleElement(THROWABLE).hasMessageContaining("has not been added");

        MemberMark.in(group.raftDirectory("p1")).create();
        RaftLog log = group.start("p1", List.of()).division().getRaftLog();
        group.ask("put a c");
        assertThat(LongStream.range(0, log.getNextIndex())
                        .map(index -> log.getTermIndex(index).getTerm()))
                .as("no entry from the refused term")
                .containsOnly(term, group.leader().term());
    }

    /** Ratis also elects the only member without votes while it adds a second one. */
    @Test
    void aPeerThatWaitsToBeAddedDoesNotLeadInTheMiddleOfTheFirstChange() throws IOException {
        group = TestGroup.started(root, 1, options -> options.withGroupSize(3));
        group.ask("put a b");
        group.kill("p1");
        storeUnfinishedAddition("p1", group.define("p2"));

        group.start("p1", List.of());

        await().atMost(TestGroup.TIMEOUT).until(() -> !group.failures.isEmpty());
        assertThat(group.failures).singleElement(THROWABLE).hasMessageContaining("has not been added");
    }

    /** The founder has the entry that completes the change, so it needs the vote of a peer that lacks this entry. */
    @Test
    void aPeerVotesInTheMiddleOfItsAddition() throws IOException {
        group = TestGroup.started(root, 1, options -> options.withGroupSize(2));
        Peer second = group.define("p2");
        group.start("p2", List.of());
        group.leader().addPeer(second, false);
        group.awaitSameRows();
        group.kill("p2");
        storeUnfinishedAddition("p2", second);
        group.kill("p1");
        member = "p1";

        group.start("p2", List.of());

        assertThat(restart().peers()).hasSize(2);
    }

    private void storeUnfinishedAddition(String id, Peer added) throws IOException {
        RaftPeerProto founder = Membership.toRatis(group.peer("p1")).getRaftPeerProto();
        LogEntryProto.Builder change = LogEntryProto.parseFrom(Files.readAllBytes(fileOf(id))).toBuilder();
        change.setIndex(1_000)
                .getConfigurationEntryBuilder()
                .clear()
                .addOldPeers(founder)
                .addPeers(founder)
                .addPeers(Membership.toRatis(added).getRaftPeerProto());
        Files.write(fileOf(id), change.build().toByteArray());
    }

    /** An OM's first members are those in its settings, which may be older than the group. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void outdatedSettingsDoNotReplaceALostMembership(int listed) throws IOException {
        purgeAndKillOneOf(3);
        Files.writeString(file, "");
        sizeInSettings = listed;
        List<Peer> outdated = List.of(group.peer(member), group.define("removed1"), group.define("removed2"))
                .subList(0, listed);

        for (int start = 0; start < 2; start++) {
            assertThatThrownBy(() -> group.start(member, outdated))
                    .hasMessageContaining("does not know its group's members");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theSettingsNameTheMembersOnceTheOperatorHasDeletedTheEmptyFile(int size) throws IOException {
        purgeAndKillOneOf(size);
        Files.writeString(file, "");
        Path setAside = file.resolveSibling("raft-meta.conf.damaged");
        assertThatThrownBy(() -> group.start(member, group.allPeers())).hasMessageEndingWith("delete " + setAside);

        Files.delete(setAside);

        assertThat(group.start(member, group.allPeers()).peers()).containsExactlyInAnyOrderElementsOf(group.allPeers());
        group.ask("put after restart");
        group.awaitSameRows();
    }

    /** A snapshot has just replaced the log, and the operator has deleted the damaged file but copied none. */
    @Test
    void aMemberWithOnlyItsStoreDoesNotFoundAGroup() throws IOException {
        purgeAndKillOneOf(3);
        Files.delete(file);
        for (Path segment : RaftLogFiles.ofAny(file.getParent().getParent())) {
            Files.delete(segment);
        }
        // The mark may be ahead of this store, which a snapshot would not be.
        Files.delete(file.getParent().resolveSibling("synced"));

        assertThatThrownBy(() -> group.start(member, List.of(group.peer(member))))
                .hasMessageContaining("does not know its group's members");
    }

    /** These are the files that a restore of 0.3 leaves, too. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoredStoreFoundsAGroup(boolean killedInItsFirstElection) throws IOException {
        group = new TestGroup(root, 1, options -> options.withGroupSize(3));
        Path files = fileOf("p1").getParent();
        Applied origin;
        try (OfflineReplica<StringValue, StringValue> restored = new OfflineReplica<>(
                group.storeDirectory("p1"),
                StringValue.parser(),
                StringValue.parser(),
                new WordState(),
                WordState.SCHEMA)) {
            restored.leap(new Applied(0, 0), 0);
            restored.submit(0, StringValue.of("put restored yes"));
            restored.found(group.raftDirectory("p1"), group.groupId);
            origin = restored.store().applied();
        }
        assertThat(files.getParent().toFile().list()).containsExactly("current");
        assertThat(files.resolve("raft-meta")).hasContent("term=" + origin.term() + "\nvotedFor=\n");
        if (killedInItsFirstElection) {
            assertThat(OfflineReplica.isAtOrigin(files.getParent(), origin)).isTrue();
            VoteFile.write(files, origin.term() + 1, "p1");
        }

        group.start("p1");

        assertThat(group.ask("demand restored")).isEqualTo("yes");
    }

    /** A member stops at the entry whose membership it can't store, so a full disk leaves that entry in the log. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theLogReplacesAnEmptyFile(int size) throws IOException {
        group = TestGroup.started(root, size, options -> options);
        group.ask("put a b");
        group.awaitSameRows();
        List<String> ids = group.allPeers().stream().map(Peer::id).toList();
        ids.forEach(group::kill);

        for (String id : ids) {
            Files.writeString(fileOf(id), "");
            group.start(id, group.allPeers());
        }

        group.ask("put after restart");
        group.awaitSameRows();
        for (String id : ids) {
            assertThat(fileOf(id).resolveSibling("raft-meta.conf.damaged")).doesNotExist();
        }
    }
}
