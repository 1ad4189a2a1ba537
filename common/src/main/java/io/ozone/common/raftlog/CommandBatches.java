package io.ozone.common.raftlog;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.ozone.wire.raft.BatchedCommand;
import io.ozone.wire.raft.CommandBatch;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The commands in an entry of OM's log, after the entry's time. This is stored format. A batch begins with a zero byte,
 * as no protobuf message does, so a release before 0.3 refuses it and can't take it for one command.
 */
@NullMarked
public final class CommandBatches {
    private static final ByteString MARK = ByteString.copyFrom(new byte[1]);

    private CommandBatches() {}

    public static ByteString encode(CommandBatch batch) {
        return MARK.concat(batch.toByteString());
    }

    public static boolean isBatch(ByteString body) {
        return !body.isEmpty() && body.byteAt(0) == 0;
    }

    public static List<BatchedCommand> decode(ByteString body) throws InvalidProtocolBufferException {
        return CommandBatch.parseFrom(body.substring(MARK.size())).getCommandsList();
    }

    /** The commands of any entry, in order. */
    public static List<ByteString> commandsOf(ByteString body) throws InvalidProtocolBufferException {
        if (isBatch(body)) {
            return decode(body).stream().map(BatchedCommand::getCommand).toList();
        }
        return body.isEmpty() ? List.of() : List.of(body);
    }
}
