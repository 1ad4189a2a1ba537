package io.ozone.raft.state;

import com.google.protobuf.MessageLite;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The latest replies that are too long for the rows of {@link ReplyCache}. Every member keeps them in memory, so that a
 * call that is repeated at a new leader gets its reply. Applying an entry must not depend on them, because a member
 * loses them when it restarts. Thread-safe.
 */
final class LongReplies<R extends MessageLite> {
    /** Of the serialized replies. */
    private static final long MAX_BYTES = 16 << 20;

    private final Map<CallId, R> replies = new LinkedHashMap<>();
    private long bytes;

    synchronized void add(CallId call, R reply) {
        if (replies.putIfAbsent(call, reply) != null) {
            return;
        }
        bytes += reply.getSerializedSize();
        Iterator<R> oldest = replies.values().iterator();
        while (bytes > MAX_BYTES && replies.size() > 1) {
            bytes -= oldest.next().getSerializedSize();
            oldest.remove();
        }
    }

    synchronized Optional<R> find(CallId call) {
        return Optional.ofNullable(replies.get(call));
    }
}
