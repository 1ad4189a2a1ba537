package io.ozone.raft.ratis;

import java.util.List;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** The result of an entry for its local proposer, passed as an object: Ratis never encodes it. */
public record ReplyMessage(List<?> replies) implements Message {
    @SuppressWarnings("unchecked")
    public static <R> List<R> of(RaftClientReply reply) {
        return (List<R>) ((ReplyMessage) reply.getMessage()).replies();
    }

    @Override
    public ByteString getContent() {
        return ByteString.EMPTY;
    }

    @Override
    public String toString() {
        return replies.size() + " replies";
    }
}
