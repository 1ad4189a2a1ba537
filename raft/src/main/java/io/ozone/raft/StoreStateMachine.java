package io.ozone.raft;

import com.google.protobuf.MessageLite;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.kv.Applied;
import io.ozone.kv.buffer.ReplicatedStore;
import io.ozone.raft.ratis.CacheEviction;
import io.ozone.raft.ratis.DurableVotes;
import io.ozone.raft.ratis.HandOffs;
import io.ozone.raft.ratis.RatisErrors;
import io.ozone.raft.ratis.ReplyMessage;
import io.ozone.raft.snapshot.StoreSnapshots;
import io.ozone.raft.state.CallId;
import io.ozone.raft.state.Epochs;
import io.ozone.raft.state.LogEntry;
import io.ozone.raft.state.Replica;
import io.ozone.raft.state.Submitted;
import io.ozone.raft.storage.LogMarker;
import io.ozone.raft.storage.ShutdownState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.function.CheckedBiConsumer;

/**
 * Connects a {@link Replica} to Ratis as a state machine.
 *
 * <p><b>Threads.</b> {@link #startTransaction} runs on the submitting thread, one call at a time (see {@link
 * RaftNode}), before the entry gets its index. {@link #applyTransaction}, {@link #notifyTermIndexUpdated} and
 * {@link #reinitialize} run on Ratis' updater thread in log order, and only they change the store.
 * {@link #pause} comes from the network while the updater may still apply entries. It only syncs the snapshot that
 * will follow; the old store stays in use until {@link #reinitialize} replaces it. {@link #snapshot} and {@link
 * #dropReserve} run on other threads.
 *
 * <p><b>Failure.</b> An exception from the replica stops it: no further entry is applied ({@link
 * ShutdownState#halted}), and the node closes. The exception is not thrown to Ratis. When Ratis' updater fails while
 * another thread closes the server, the updater spins until a {@code ClosingWatch} releases it. An application
 * error is a reply, not an exception.
 */
final class StoreStateMachine<C extends MessageLite, R extends MessageLite> extends BaseStateMachine {
    private final Replica<C, R, ReplicatedStore> replica;
    private final StoreSnapshots snapshots;
    private final Clock clock;
    private final LeaderEvents leaderEvents;
    private final ShutdownState shutdown;
    private final StoredMembership membership;
    private final SilentPeers silentPeers = new SilentPeers();
    private final CacheEviction eviction = new CacheEviction();
    /** Keeps the store from being replaced or closed during a snapshot. Ratis closes the log after the store. */
    private final Object storeFiles = new Object();

    private volatile boolean refusedToLead;
    private volatile boolean closed;
    private volatile LogMarker marker;
    private volatile CheckedBiConsumer<Long, Long, IOException> purge = (index, storeBytes) -> {};
    private volatile Runnable afterEntry = () -> {};
    private volatile Path directory;
    private volatile LifeCycle.State lifeCycleState = LifeCycle.State.NEW;
    /** Ratis' updater, once a stopped replica has not installed a snapshot. */
    private volatile Thread strandedUpdater;

    private long lastStampMillis;

    private final AtomicLong stampStepMillis = new AtomicLong();

    StoreStateMachine(
            Replica<C, R, ReplicatedStore> replica,
            StoreSnapshots snapshots,
            Clock clock,
            LeaderEvents leaderEvents,
            ShutdownState shutdown,
            StoredMembership membership) {
        this.membership = membership;
        this.replica = replica;
        this.snapshots = snapshots;
        this.clock = clock;
        this.leaderEvents = leaderEvents;
        this.shutdown = shutdown;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
        super.initialize(server, group, storage);
        DurableVotes.install(storage, this);
        eviction.attach(server, group);
        directory = storage.getStorageDir().getRoot().toPath();
        showApplied();
        lifeCycleState = LifeCycle.State.RUNNING;
    }

    private void showApplied() {
        Applied applied = replica.store().applied();
        setLastAppliedTermIndex(
                applied.index() < 0 ? TermIndex.INITIAL_VALUE : TermIndex.valueOf(applied.term(), applied.index()));
    }

    void advanceStamp() {
        stampStepMillis.set(1);
    }

    /** Accepts a command on the leader and stamps it. Stamps never decrease, also across leaders. */
    @Override
    public TransactionContext startTransaction(RaftClientRequest request) {
        TransactionContext.Builder transaction =
                TransactionContext.newBuilder().setStateMachine(this).setClientRequest(request);
        if (!(request.getMessage() instanceof CommandMessage message)) {
            TransactionContext refused = transaction.build();
            refused.setException(
                    new StateMachineException("commands must be sent to the service, not to its Raft server"));
            return refused;
        }
        lastStampMillis = Math.max(
                Math.max(lastStampMillis, replica.lastTimeMillis()) + stampStepMillis.getAndSet(0), clock.millis());
        LogEntry.stamp(message.entry(), lastStampMillis);
        return transaction
                .setLogData(message.getContent())
                .setStateMachineContext(message.commands())
                .build();
    }

    /** Ratis holds the lock under which the term changes. */
    @Override
    public TransactionContext preAppendTransaction(TransactionContext transaction) throws IOException {
        long term = ((CommandMessage) transaction.getClientRequest().getMessage()).term();
        if (term != CommandMessage.ANY_TERM && term != division().getInfo().getCurrentTerm()) {
            throw new StateMachineException(
                    "the term has changed", RatisErrors.notLeader(getId().toString(), null), false);
        }
        return transaction;
    }

    private RaftServer.Division division() throws IOException {
        return getServer().join().getDivision(getGroupId());
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        if (shutdown.halted()) {
            return CompletableFuture.failedFuture(new IllegalStateException("this replica has stopped"));
        }
        Applied at = new Applied(entry.getTerm(), entry.getIndex());
        if (LogEntry.isEmpty(entry.getStateMachineLogEntry().getLogData().size())) {
            advance(at, () -> Epochs.apply(replica.store(), at, callOf(entry.getStateMachineLogEntry())));
            return CompletableFuture.completedFuture(Message.EMPTY);
        }
        List<R> replies;
        try {
            replies = apply(at, entry.getStateMachineLogEntry(), transaction.getStateMachineContext());
        } catch (RuntimeException | Error e) {
            shutdown.fail("applying log entry %d of term %d failed".formatted(at.index(), at.term()), e);
            return CompletableFuture.failedFuture(e);
        }
        setLastAppliedTermIndex(TermIndex.valueOf(at.term(), at.index()));
        afterEntry.run();
        return CompletableFuture.completedFuture(new ReplyMessage(replies));
    }

    /** @param parsed the commands when this peer accepted them as leader; null otherwise */
    private List<R> apply(Applied at, StateMachineLogEntryProto body, Object parsed) {
        ByteBuffer entry = body.getLogData().asReadOnlyByteBuffer();
        @SuppressWarnings("unchecked")
        List<Submitted<C>> commands = (List<Submitted<C>>) parsed;
        return commands != null ? replica.apply(at, entry.getLong(), commands) : replica.apply(at, callOf(body), entry);
    }

    private static CallId callOf(StateMachineLogEntryProto body) {
        return CallId.read(body.getClientId().asReadOnlyByteBuffer(), body.getCallId());
    }

    /** Ratis has just written the same without a sync of the directory. The store must not pass the entry before. */
    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto group) {
        try {
            membership.write(LogEntryProto.newBuilder()
                    .setTerm(term)
                    .setIndex(index)
                    .setConfigurationEntry(group)
                    .build());
        } catch (IOException e) {
            shutdown.fail("storing the group's members failed", LogCheck.unwritable(directory, e));
        }
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        advance(new Applied(term, index), () -> {});
    }

    /** Passes an entry without a command. */
    private void advance(Applied at, Runnable effect) {
        if (shutdown.halted()) {
            return;
        }
        try {
            effect.run();
            replica.advance(at);
        } catch (RuntimeException | Error e) {
            shutdown.fail("passing log entry %d of term %d failed".formatted(at.index(), at.term()), e);
            return;
        }
        setLastAppliedTermIndex(TermIndex.valueOf(at.term(), at.index()));
        afterEntry.run();
    }

    /**
     * Takes a checkpoint and purges the log, while entries are applied. Ratis' own {@link #takeSnapshot} is not used,
     * because it runs on the updater, where each flush and each deleted file would delay all commands.
     *
     * @return the checkpoint's index; -1 = the store is empty
     */
    long snapshot() {
        synchronized (storeFiles) {
            if (shutdown.halted() || closed) {
                throw ErrorCode.NOT_READY.failure("peer %s has stopped, and takes no snapshot", getId());
            }
            try {
                long index = snapshots.take(replica.store()).index();
                snapshots.cleanupOldSnapshots(null);
                purge.accept(index, snapshots.tableBytes());
                return index;
            } catch (IOException e) {
                dropReserve();
                throw new OzoneException(
                        ErrorCode.IO_ERROR,
                        "the snapshot of peer %s has failed: %s".formatted(getId(), IoReason.of(e)),
                        e);
            }
        }
    }

    /** Makes space: purges the log up to the existing checkpoint. It does not wait for a checkpoint that has begun. */
    void dropReserve() {
        SnapshotInfo checkpoint = snapshots.getLatestSnapshot();
        if (checkpoint == null) {
            return;
        }
        try {
            purge.accept(checkpoint.getIndex(), 0L);
        } catch (IOException e) {
            LOG.warn("Peer {} keeps its reserve of Raft log until the next snapshot", getId(), e);
        }
    }

    void afterEntry(Runnable action) {
        afterEntry = action;
    }

    /** @param action gets the index of a checkpoint, and the size of the store or 0 for no reserve */
    void purgeWith(CheckedBiConsumer<Long, Long, IOException> action) {
        purge = action;
    }

    @Override
    public SnapshotInfo getLatestSnapshot() {
        // The updater stops only when it has applied all committed entries, and would spin on those that are purged.
        return Thread.currentThread().equals(strandedUpdater)
                ? new FileListSnapshotInfo(List.of(), TermIndex.valueOf(0, Long.MAX_VALUE))
                : snapshots.getLatestSnapshot();
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return snapshots;
    }

    @Override
    public LifeCycle.State getLifeCycleState() {
        return lifeCycleState;
    }

    @Override
    public void pause() {
        try {
            snapshots.syncReceiving();
        } catch (IOException e) {
            // This fails the leader's request, and Ratis keeps the log.
            throw new UncheckedIOException(e);
        }
        lifeCycleState = LifeCycle.State.PAUSED;
    }

    @Override
    public void reinitialize() {
        marker.snapshotInstalled();

        try {
            if (!shutdown.halted()) {
                synchronized (storeFiles) {
                    replica.use(snapshots.installReceived(replica.store()));
                }
                showApplied();
            }
        } catch (IOException | RuntimeException e) {
            shutdown.fail("installing the leader's snapshot failed", e);
        }
        if (shutdown.halted()) {
            strandedUpdater = Thread.currentThread();
        }
        lifeCycleState = LifeCycle.State.RUNNING;
    }

    void markWith(LogMarker value) {
        marker = value;
    }

    /**
     * Ratis calls this on the thread that writes the log, right before it syncs the log. A failure here fails the
     * log.
     */
    @Override
    public CompletableFuture<Void> flush(long index) {
        try {
            marker.beforeSync(index);
            return CompletableFuture.completedFuture(null);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Ratis calls this before it queues the removal of the entries from {@code index} on. */
    @Override
    public CompletableFuture<Void> truncate(long index) {
        try {
            return marker.beforeTruncation(index);
        } catch (IOException e) {
            // Ratis would look at a failed future only after the removal.
            shutdown.fail("marking how far the Raft log is on stable storage failed", e);
            throw new UncheckedIOException(e);
        }
    }

    /** Returns nothing, because callers read the store themselves after the barrier. */
    @Override
    public CompletableFuture<Message> query(Message request) {
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    @Override
    public void notifyLeaderReady() {
        if (shutdown.halted()) {
            return;
        }
        try {
            leaderEvents.ready(division().getInfo().getCurrentTerm());
        } catch (IOException e) {
            throw new UncheckedIOException("the group leads but is not there", e);
        }
    }

    @Override
    public void notifyFollowerSlowness(RoleInfoProto role, RaftPeer slow) {
        role.getLeaderInfo().getFollowerInfoList().stream()
                .filter(follower -> follower.getId().getId().equals(slow.getId().toByteString()))
                .forEach(follower -> silentPeers.silent(
                        slow.getId() + " at " + slow.getAddress(), follower.getLastRpcElapsedTimeMs()));
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        leaderEvents.lost();
        if (refusedToLead) {
            // After this call, Ratis would append the first entry of the term that it has not begun.
            throw new IllegalStateException("This peer has refused to lead");
        }
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        HandOffs.shorten(getServer().join(), getGroupId());
        if (!member.getPeerId().equals(leader)) {
            leaderEvents.lost();
            leaderEvents.leaderKnown();
            return;
        }
        try {
            membership.requireMayLead(division().getRaftConf());
        } catch (OzoneException e) {
            refusedToLead = true;
            shutdown.fail("beginning to lead failed", e);
            // Keeps Ratis from committing an entry that the real leader would have to replace.
            throw e;
        } catch (IOException e) {
            throw new UncheckedIOException("the group leads but is not there", e);
        }
    }

    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
        shutdown.fail("writing the Raft log failed", LogCheck.unwritable(directory, cause));
    }

    /**
     * Closes the store. Ratis calls this during {@link RaftNode#close}, or because it has closed the group itself.
     */
    @Override
    public void close() {
        closed = true;
        lifeCycleState = LifeCycle.State.CLOSED;
        leaderEvents.lost();
        shutdown.closedByRatis(directory);
        try {
            synchronized (storeFiles) {
                if (shutdown.killed()) {
                    replica.store().abandon();
                } else {
                    replica.store().close();
                }
            }
        } finally {
            shutdown.storeClosed();
            eviction.stop();
        }
    }
}
