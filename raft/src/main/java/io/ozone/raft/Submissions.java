package io.ozone.raft;

import com.google.protobuf.MessageLite;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.version.ClusterVersion;
import io.ozone.common.version.Since;
import io.ozone.raft.state.CallId;
import io.ozone.raft.state.Replica;
import io.ozone.raft.state.Submitted;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.NullMarked;

/** Decides whether a command enters the log, and whether it shares its entry with others. */
@NullMarked
final class Submissions<C extends MessageLite, R extends MessageLite> {
    private static final int BATCH_BYTES = 64 << 10;

    /** The call and the framing of a command in a batch. */
    private static final int BATCHED_OVERHEAD_BYTES = 40;

    private final RaftNode<C, R> node;
    private final Replica<C, R, ?> replica;
    private final int mostBytes;
    private final RunningCalls<R> running = new RunningCalls<>();
    private final EntryQueue<Submitted<C>, R> queue;

    /** Ratis limits only the entries. */
    private final Semaphore pending;

    Submissions(RaftNode<C, R> node, Replica<C, R, ?> replica, RaftOptions options) {
        this.node = node;
        this.replica = replica;
        this.mostBytes = Math.min(RatisProperties.MAX_ENTRY_BYTES, options.segmentBytes())
                - RatisProperties.ENTRY_OVERHEAD_BYTES;
        this.queue = new EntryQueue<>(
                this::appendQueued,
                Math.min(BATCH_BYTES, mostBytes),
                OnDemandThread.named(options.self().id() + "-entries"));
        this.pending = new Semaphore(options.maxPendingCommands());
    }

    CompletableFuture<R> submit(CallId call, C command) {
        return running.join(call, () -> attempt(new Submitted<>(call, command)));
    }

    /**
     * Ratis' retry cache does not know the calls within a batch. So a call enters the log only if this peer had applied
     * all of its earlier attempts before the lookup: none is running, and the peer was the ready leader of this term.
     */
    private CompletableFuture<R> attempt(Submitted<C> one) {
        long term = node.term();
        boolean leads = node.isLeader();
        Optional<R> cached = one.call().ofNode() ? Optional.empty() : replica.findReply(one.call());
        if (cached.isPresent() && !node.isHalted()) {
            return CompletableFuture.completedFuture(cached.get());
        }
        check(one.command());
        if (!replica.takesBatches() || replica.setsVersion(one.command())) {
            return node.append(CommandMessage.ANY_TERM, List.of(one), replies -> replies.get(0));
        }

        if (!leads) {
            throw node.notReadyLeader();
        }
        if (!pending.tryAcquire()) {
            throw ErrorCode.BUSY.failure(
                    "peer %s has too many commands waiting, ask again later",
                    node.self().id());
        }
        // A node's own commands are the batches of its background tasks.
        boolean alone = one.call().ofNode() || replica.isBulky(one.command());
        return queue.add(term, one, alone ? BATCH_BYTES : one.command().getSerializedSize() + BATCHED_OVERHEAD_BYTES)
                .whenComplete((reply, failure) -> pending.release());
    }

    private void check(C command) {
        if (command.getSerializedSize() == 0) {
            throw ErrorCode.INVALID_ARGUMENT.failure("an empty command");
        }
        if (!replica.setsVersion(command)) {
            node.requireNotRefused();
        }
        if (node.version() < ClusterVersion.LATEST && node.isLeader()) {
            Since.require(command, node.version());
        }
        if (command.getSerializedSize() > mostBytes) {
            throw ErrorCode.ENTITY_TOO_LARGE.failure(
                    "a command of %d bytes does not fit into the log, which takes %d",
                    command.getSerializedSize(), mostBytes);
        }
    }

    /** What the leader has checked before the wait holds only within that term. */
    private CompletableFuture<List<R>> appendQueued(long term, List<Submitted<C>> commands) {

        // The append checks it too, but Ratis keeps a slot of its limit for each entry that is refused there.
        if (node.term() != term) {
            throw node.notReadyLeader();
        }
        node.requireNotRefused();
        return node.append(term, commands, replies -> replies);
    }
}
