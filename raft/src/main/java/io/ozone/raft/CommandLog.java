package io.ozone.raft;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.ozone.common.error.OzoneException;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.AppliedStore;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A peer of a Raft group as its service uses it: to submit commands and to read rows. {@link RaftNode} is the real
 * one; a simulation has its own.
 *
 * @param <C> commands, which go into the log
 * @param <R> their replies
 */
public interface CommandLog<C extends MessageLite, R extends MessageLite> {
    /**
     * Appends a command to the log and applies it. Only the leader accepts commands.
     *
     * <p>A repeated call with the same client id and call id gets the first reply and applies nothing, at this or a
     * later leader, also after crashes. That holds for the latest 16,384 commands; an older call, or one with a reply
     * of more than 16 KB, fails with OUTCOME_UNKNOWN and applies nothing.
     *
     * @param clientId 16 bytes that identify the client; empty = the caller will not repeat this call
     * @return fails with {@link OzoneException}: NOT_LEADER ({@code leader()} is the leader's peer id), NOT_READY,
     *     BUSY, …; unless it is BUSY the command may still be applied: repeat the call with the same ids
     */
    CompletableFuture<R> submit(ByteString clientId, long callId, C command);

    /** The reply that a call would get again, if this peer has applied it and still knows the reply. */
    default Optional<R> findReply(ByteString clientId, long callId) {
        return Optional.empty();
    }

    /** {@link #submit(ByteString, long, MessageLite)} for commands of this peer itself, which it does not repeat. */
    CompletableFuture<R> submit(C command);

    /**
     * On the leader: after this completes, a read of {@link #store} sees every command that any leader answered
     * before the call. Sends no message while the leader's lease holds. Fails with NOT_LEADER or NOT_READY.
     */
    CompletableFuture<Void> readBarrier();

    /**
     * {@link #readBarrier} on any peer: a follower asks the leader for its commit index and waits until it has
     * applied it.
     */
    CompletableFuture<Void> followerReadBarrier();

    /**
     * The replica's rows, for reading. Call this for each request, because an installed snapshot replaces the store.
     */
    AppliedStore store();

    /** See {@code Replica.lastNumber}. The default fits a log with one command in each entry. */
    default long lastNumber() {
        return store().applied().index();
    }

    /** Whether this peer leads and has applied every entry of earlier terms. */
    boolean isLeader();

    long term();

    /** The leader, as far as this peer knows; may be itself. */
    Optional<String> leaderId();

    /**
     * While there is no leader: completes when this peer leads or learns of a leader, or after half a second.
     * Complete already when there is a leader. Completes on threads that must not block.
     */
    CompletableFuture<Void> awaitLeaderChange();

    /** The time of the latest stamp, and the earlier time of the group's clock. */
    record StampLead(long stampMillis, long clockMillis) {
        public long millis() {
            return stampMillis - clockMillis;
        }
    }

    /** Present while the stamps stand still in the future, because the group's clock was ahead. */
    default Optional<StampLead> stampLead() {
        return Optional.empty();
    }

    /** On the leader: commands that are submitted from now on get a later time than all that have their stamp. */
    default void advanceStamp() {}

    /** The active cluster version, as far as this peer has applied the log. */
    default int version() {
        return ClusterVersion.LATEST;
    }
}
