package io.ozone.raft;

import io.ozone.common.time.Clock;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Role;
import io.ozone.raft.lane.EntryLane;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** Options of a {@link RaftNode}. Immutable: each {@code with} returns a changed copy. */
public final class RaftOptions implements Cloneable {
    private final UUID groupId;
    private final Peer self;
    private final Path raftDirectory;
    private final Path storeDirectory;
    private final List<Peer> firstMembers;
    private int groupSize;
    private Duration electionTimeoutMin = Duration.ofMillis(1_000);
    private long snapshotThreshold = 100_000;
    private long keptEntries = 10_000;
    private int segmentBytes = 8 << 20;
    private int preallocatedBytes = 4 << 20;
    private int maxPendingCommands = 4_096;
    private int maxPendingBytes = 64 << 20;
    private String portSetting = "its port";
    private String bindHost = "";
    private Clock clock = Clock.SYSTEM;
    private Consumer<Throwable> failureListener = failure -> {};
    private IntConsumer versionListener = version -> {};
    private Credentials credentials;
    private Role role;
    private EntryLane lane = EntryLane.NONE;

    private RaftOptions(UUID groupId, Peer self, List<Peer> firstMembers, Path raftDirectory, Path storeDirectory) {
        this.groupId = Objects.requireNonNull(groupId);
        this.self = Objects.requireNonNull(self);
        this.firstMembers = List.copyOf(firstMembers);
        this.groupSize = firstMembers.size();
        this.raftDirectory = raftDirectory.toAbsolutePath();
        this.storeDirectory = storeDirectory.toAbsolutePath();
    }

    /**
     * Default options with these ids and directories.
     *
     * @param groupId the group, the same on all peers
     * @param self this peer; it binds this address as it is, so the port must not be 0
     * @param firstMembers members of a new group; used only while the Raft directory is empty, because afterwards the
     *     log records the members. A list without {@code self} starts a peer that waits to be added
     * @param raftDirectory the Raft log and votes, and received snapshots; on the same file system as {@code
     *     storeDirectory}
     * @param storeDirectory the rows; siblings named {@code <name>.…} belong to it too
     */
    public static RaftOptions of(
            UUID groupId, Peer self, List<Peer> firstMembers, Path raftDirectory, Path storeDirectory) {
        return new RaftOptions(groupId, self, firstMembers, raftDirectory, storeDirectory);
    }

    /** @param members planned size of the group; default: the number of first members */
    public RaftOptions withGroupSize(int members) {
        return with(copy -> copy.groupSize = members);
    }

    /**
     * @param min time without a message from the leader after which a follower starts an election; also bounds the
     *     leader's lease. Followers wait up to a third longer, each a different time. Ratis checks the clock only
     *     after each wait, so a follower may take two waits. A wider range would cost more than two candidates at the
     *     same time.
     */
    public RaftOptions withElectionTimeout(Duration min) {
        if (min.toMillis() < 1) {
            throw new IllegalArgumentException("an election timeout of %s is less than a millisecond".formatted(min));
        }
        return with(copy -> copy.electionTimeoutMin = min);
    }

    /**
     * @param entries commands between two snapshots; the log can be purged up to the last one
     * @param kept fewest commands that stay in the log for followers that lag; a large store keeps more
     */
    public RaftOptions withSnapshotThreshold(long entries, long kept) {
        positive(entries);
        positive(kept + 1);
        return with(copy -> {
            copy.snapshotThreshold = entries;
            copy.keptEntries = kept;
        });
    }

    /** @param bytes size of one file of the log; must hold the largest command */
    public RaftOptions withSegmentBytes(int bytes) {
        positive(bytes);
        return with(copy -> copy.segmentBytes = bytes);
    }

    /** @param bytes zeroes that are written ahead in a log file, at most up to the file's full size */
    public RaftOptions withPreallocatedBytes(int bytes) {
        positive(bytes);
        return with(copy -> copy.preallocatedBytes = bytes);
    }

    /**
     * @param commands most commands that wait for a majority; further ones are rejected with BUSY
     * @param bytes the same limit in bytes
     */
    public RaftOptions withMaxPending(int commands, int bytes) {
        positive(commands);
        positive(bytes);
        return with(copy -> {
            copy.maxPendingCommands = commands;
            copy.maxPendingBytes = bytes;
        });
    }

    /** @param name setting that holds the port of this peer's address, for messages */
    public RaftOptions withPortSetting(String name) {
        return with(copy -> copy.portSetting = name);
    }

    /** @param host at which this peer listens; empty = the host of its address */
    public RaftOptions withBindHost(String host) {
        return with(copy -> copy.bindHost = host);
    }

    public RaftOptions withClock(Clock value) {
        return with(copy -> copy.clock = Objects.requireNonNull(value));
    }

    /**
     * @param listener called once, on a thread of the node, when a failure has stopped this replica; the daemon
     *     should exit
     */
    public RaftOptions withFailureListener(Consumer<Throwable> listener) {
        return with(copy -> copy.failureListener = Objects.requireNonNull(listener));
    }

    /**
     * @param own of a secure cluster; null = connections between the peers are plain
     * @param peers role of all members, which they prove to each other
     */
    public RaftOptions withCredentials(Credentials own, Role peers) {
        return with(copy -> {
            copy.credentials = own;
            copy.role = peers;
        });
    }

    /** @param listener is told the cluster version before the store gets data of that version, and at each start */
    public RaftOptions withVersionListener(IntConsumer listener) {
        return with(copy -> copy.versionListener = Objects.requireNonNull(listener));
    }

    /** @param value leads to lanes at which the other members serve {@link RaftNode#receiveEntries} */
    public RaftOptions withLane(EntryLane value) {
        return with(copy -> copy.lane = value);
    }

    EntryLane lane() {
        return lane;
    }

    IntConsumer versionListener() {
        return versionListener;
    }

    int groupSize() {
        return groupSize;
    }

    /** Whether the group has one peer, which then need not wait for other leaders. */
    boolean isSinglePeer() {
        return groupSize == 1;
    }

    /** Whether this peer has never started in its group. */
    boolean isNewGroup() {
        return !Files.exists(logDirectory());
    }

    String bindHost() {
        return bindHost;
    }

    String portSetting() {
        return portSetting;
    }

    UUID groupId() {
        return groupId;
    }

    Peer self() {
        return self;
    }

    List<Peer> firstMembers() {
        return firstMembers;
    }

    Path raftDirectory() {
        return raftDirectory;
    }

    /** Ratis' directory of the group. */
    Path logDirectory() {
        return raftDirectory.resolve(groupId.toString());
    }

    Path storeDirectory() {
        return storeDirectory;
    }

    Duration electionTimeoutMin() {
        return electionTimeoutMin;
    }

    Duration electionTimeoutMax() {
        return electionTimeoutMin.multipliedBy(4).dividedBy(3);
    }

    long snapshotThreshold() {
        return snapshotThreshold;
    }

    long keptEntries() {
        return keptEntries;
    }

    int segmentBytes() {
        return segmentBytes;
    }

    int preallocatedBytes() {
        return preallocatedBytes;
    }

    int maxPendingCommands() {
        return maxPendingCommands;
    }

    int maxPendingBytes() {
        return maxPendingBytes;
    }

    Credentials credentials() {
        return credentials;
    }

    Role role() {
        return role;
    }

    Clock clock() {
        return clock;
    }

    Consumer<Throwable> failureListener() {
        return failureListener;
    }

    private RaftOptions with(Consumer<RaftOptions> change) {
        try {
            RaftOptions copy = (RaftOptions) clone();
            change.accept(copy);
            return copy;
        } catch (CloneNotSupportedException e) {
            throw new AssertionError(e);
        }
    }

    private static void positive(long limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("limits of a Raft node must be positive");
        }
    }
}
