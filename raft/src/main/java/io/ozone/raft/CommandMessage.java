package io.ozone.raft;

import io.ozone.raft.state.LogEntry;
import io.ozone.raft.state.Submitted;
import java.util.List;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/** An entry for the local log: its bytes, and its commands, so that the leader need not parse them again. */
record CommandMessage(long term, List<? extends Submitted<?>> commands, byte[] entry) implements Message {
    static final long ANY_TERM = -1;

    /** An entry without effect. Each use needs a new copy, because it is stamped in place. */
    static CommandMessage empty() {
        return new CommandMessage(ANY_TERM, List.of(), new byte[LogEntry.HEADER_BYTES]);
    }

    static CommandMessage of(long term, List<? extends Submitted<?>> commands) {
        return new CommandMessage(term, commands, LogEntry.encode(commands));
    }

    @Override
    public ByteString getContent() {
        return UnsafeByteOperations.unsafeWrap(entry);
    }

    @Override
    public int size() {
        return entry.length;
    }

    @Override
    public String toString() {
        return "command of " + entry.length + " bytes";
    }
}
