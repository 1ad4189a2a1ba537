package io.ozone.raft;

import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.StringValue;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.FreePort;
import io.ozone.kv.Applied;
import io.ozone.kv.buffer.ReplicatedStoreOptions;
import io.ozone.raft.storage.StoreFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Peers of one group in this process, on real sockets and disks. */
public final class TestGroup implements AutoCloseable {
    public static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Path root;
    public final UUID groupId = UUID.randomUUID();
    private final UnaryOperator<RaftOptions> tuning;
    private final Map<String, Peer> peers = new LinkedHashMap<>();
    private final Map<String, RaftNode<StringValue, StringValue>> running =
            Collections.synchronizedMap(new LinkedHashMap<>());
    private final AtomicLong calls = new AtomicLong();
    final Map<String, WordState> states = new LinkedHashMap<>();
    final List<String> leaderCalls = new CopyOnWriteArrayList<>();
    public final List<Throwable> failures = new CopyOnWriteArrayList<>();
    ReplicatedStoreOptions storeOptions = ReplicatedStoreOptions.defaults();

    public TestGroup(Path root, int size, UnaryOperator<RaftOptions> tuning) {
        this.root = root;
        this.tuning = tuning;
        for (int i = 1; i <= size; i++) {
            define("p" + i);
        }
    }

    public static TestGroup started(Path root, int size, UnaryOperator<RaftOptions> tuning) {
        TestGroup group = new TestGroup(root, size, tuning);
        group.startAll();
        // A peer with an empty log does not count in an election, because it may have lost its log. Until a leader
        // has committed its first entry, all logs are empty.
        await().atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(CompletionException.class)
                .untilAsserted(() -> group.leader().readBarrier().join());
        group.awaitSameRows();
        return group;
    }

    public static TestGroup started(Path root, int size) {
        return started(root, size, options -> options);
    }

    /** The log is purged up to each snapshot, so that a peer that was down needs a snapshot. */
    static RaftOptions shortLog(RaftOptions options) {
        return options.withSnapshotThreshold(1_000_000, 0).withSegmentBytes(64 << 10);
    }

    /** For tests that need the first leader to stay, also when a thread stalls for seconds. */
    static RaftOptions steadyLeader(RaftOptions options) {
        return options.withElectionTimeout(Duration.ofSeconds(10));
    }

    public Peer define(String id) {
        return define(id, "127.0.0.1:" + FreePort.on("127.0.0.1"));
    }

    public Peer define(String id, String address) {
        Peer peer = new Peer(id, address);
        peers.put(id, peer);
        states.put(id, new WordState());
        return peer;
    }

    public List<Peer> allPeers() {
        return List.copyOf(peers.values());
    }

    void startAll() {
        peers.keySet().forEach(this::start);
    }

    public RaftNode<StringValue, StringValue> start(String id) {
        return start(id, List.copyOf(peers.values()));
    }

    /** For tests that add peers themselves, so that the peer need not ask for its removal. */
    public RaftNode<StringValue, StringValue> start(String id, List<Peer> members) {
        RaftNode<StringValue, StringValue> node = startAsDaemon(id, members);
        if (!node.staging().isAllowed()) {
            node.staging().allow(JoinPoint.NONE);
        }
        return node;
    }

    public RaftNode<StringValue, StringValue> startAsDaemon(String id, List<Peer> members) {
        RaftOptions options = RaftOptions.of(groupId, peers.get(id), members, raftDirectory(id), storeDirectory(id))
                .withElectionTimeout(Duration.ofMillis(1200))
                .withFailureListener(failures::add);
        RaftNode<StringValue, StringValue> node = RaftNode.start(
                tuning.apply(options),
                StringValue.parser(),
                StringValue.parser(),
                states.get(id),
                WordState.SCHEMA,
                storeOptions,
                (leader, term) -> leaderCalls.add(id + " " + leader + " " + term));
        running.put(id, node);
        return node;
    }

    public Path raftDirectory(String id) {
        return root.resolve(id).resolve("raft");
    }

    Path storeDirectory(String id) {
        return root.resolve(id).resolve("db");
    }

    public Peer peer(String id) {
        return peers.get(id);
    }

    public RaftNode<StringValue, StringValue> node(String id) {
        return running.get(id);
    }

    public List<RaftNode<StringValue, StringValue>> nodes() {
        return List.copyOf(running.values());
    }

    public void kill(String id) {
        running.remove(id).kill();
    }

    /** Deletes the directories of a stopped peer, as a replaced disk does. */
    public void wipe(String id) {
        try {
            StoreFiles.delete(raftDirectory(id));
            StoreFiles.delete(storeDirectory(id));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void killAll() {
        List<RaftNode<StringValue, StringValue>> all = nodes();
        running.clear();
        all.parallelStream().forEach(RaftNode::kill);
    }

    public RaftNode<StringValue, StringValue> leader() {
        Optional<RaftNode<StringValue, StringValue>> known = findLeader();
        if (known.isPresent()) {
            return known.get();
        }
        return await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(5))
                .until(this::findLeader, Optional::isPresent)
                .orElseThrow();
    }

    private Optional<RaftNode<StringValue, StringValue>> findLeader() {
        return nodes().stream().filter(RaftNode::isLeader).max((a, b) -> Long.compare(a.term(), b.term()));
    }

    public String follower() {
        String leader = leader().self().id();
        return nodes().stream()
                .map(node -> node.self().id())
                .filter(id -> !id.equals(leader))
                .findFirst()
                .orElseThrow();
    }

    static ByteString client(long number) {
        return ByteString.copyFrom(
                ByteBuffer.allocate(16).putLong(7).putLong(number).flip());
    }

    /** Repeats a call with one id until a leader answers, as clients do. */
    public String ask(String command) {
        return ask(client(1), calls.incrementAndGet(), command);
    }

    String ask(ByteString client, long call, String command) {
        return onLeader(leader ->
                leader.submit(client, call, StringValue.of(command)).join().getValue());
    }

    /** Makes all calls at once, and repeats them until one leader has answered all. */
    void askAll(int count, BiFunction<RaftNode<StringValue, StringValue>, Integer, CompletableFuture<?>> call) {
        onLeader(leader -> CompletableFuture.allOf(IntStream.range(0, count)
                        .mapToObj(i -> call.apply(leader, i))
                        .toArray(CompletableFuture<?>[]::new))
                .join());
    }

    /** Repeats a call until a leader completes it. */
    private <T> T onLeader(Function<RaftNode<StringValue, StringValue>, T> call) {
        List<T> answers = new ArrayList<>();
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(5)).until(() -> {
            try {
                answers.add(call.apply(leader()));
                return true;
            } catch (CompletionException e) {
                if (e.getCause() instanceof OzoneException) {
                    return false;
                }
                throw e;
            }
        });
        return answers.get(0);
    }

    public Optional<String> read(String key) {
        return onLeader(leader -> {
            leader.readBarrier().join();
            return leader.store().reader().get(WordState.WORDS, key);
        });
    }

    /** Waits until all running peers have applied the leader's last entry, and checks that their rows are the same. */
    public void awaitSameRows() {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10)).until(() -> {
            Applied applied = leader().store().applied();
            return nodes().stream().allMatch(node -> node.store().applied().index() >= applied.index())
                    && nodes().stream().map(RaftNode::digest).distinct().count() == 1;
        });
    }

    @Override
    public void close() {
        nodes().parallelStream().forEach(RaftNode::close);
        running.clear();
    }
}
