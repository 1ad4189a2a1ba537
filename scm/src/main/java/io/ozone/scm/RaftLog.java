package io.ozone.scm;

import com.google.protobuf.ByteString;
import io.ozone.kv.Reader;
import io.ozone.raft.RaftNode;
import io.ozone.raft.admin.GroupCalls;
import io.ozone.scm.state.ScmLog;
import io.ozone.wire.scm.ScmCommand;
import io.ozone.wire.scm.ScmReply;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** The log of the SCMs' Raft group. Every start of an SCM has a new client id, so its call ids never repeat. */
final class RaftLog implements ScmLog {
    private final ByteString clientId = randomId();
    private final AtomicLong calls = new AtomicLong();
    private final CompletableFuture<RaftNode<ScmCommand, ScmReply>> node = new CompletableFuture<>();

    /** The node may report leadership before its start returns. Callers of this log then wait until it is attached. */
    void attach(RaftNode<ScmCommand, ScmReply> started) {
        node.complete(started);
    }

    @Override
    public CompletableFuture<ScmReply> submit(ScmCommand command) {
        return node.join().submit(clientId, calls.incrementAndGet(), command);
    }

    @Override
    public Reader reader() {
        return node.join().store().reader();
    }

    @Override
    public long term() {
        return node.join().term();
    }

    @Override
    public int version() {
        return node.join().version();
    }

    /** As {@link RaftNode#findMemberWithout}. */
    Optional<String> findMemberWithout(int version, GroupCalls others) {
        return node.join().findMemberWithout(version, others.statuses());
    }

    private static ByteString randomId() {
        UUID id = UUID.randomUUID();
        return ByteString.copyFrom(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array());
    }
}
