package io.ozone.raft.state;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.ozone.common.raftlog.CommandBatches;
import io.ozone.wire.raft.BatchedCommand;
import io.ozone.wire.raft.CommandBatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The format of a log entry: the stamp's time as eight bytes, big-endian, then one command or several ({@link
 * CommandBatches}). An entry without a command has no effect.
 */
public final class LogEntry {
    public static final int HEADER_BYTES = Long.BYTES;

    private LogEntry() {}

    public static boolean isEmpty(int bytes) {
        return bytes == HEADER_BYTES;
    }

    /** Encodes a command with an empty time, which {@link #stamp} sets. */
    public static byte[] encode(MessageLite command) {
        int size = command.getSerializedSize();
        byte[] bytes = new byte[HEADER_BYTES + size];
        try {
            command.writeTo(CodedOutputStream.newInstance(bytes, HEADER_BYTES, size));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes;
    }

    /** One command is encoded without its call, which Ratis stores with the entry. */
    public static byte[] encode(List<? extends Submitted<?>> commands) {
        if (commands.size() == 1) {
            return encode(commands.get(0).command());
        }
        CommandBatch.Builder batch = CommandBatch.newBuilder();
        for (Submitted<?> one : commands) {
            batch.addCommands(BatchedCommand.newBuilder()
                    .setCommand(one.command().toByteString())
                    .setClientHigh(one.call().clientHigh())
                    .setClientLow(one.call().clientLow())
                    .setCallId(one.call().call()));
        }
        ByteString body = CommandBatches.encode(batch.build());
        byte[] bytes = new byte[HEADER_BYTES + body.size()];
        body.copyTo(bytes, HEADER_BYTES);
        return bytes;
    }

    /**
     * @param body the entry without its time
     * @param call as Ratis has stored it
     */
    static <C extends MessageLite> List<Submitted<C>> decode(ByteString body, CallId call, Parser<C> parser)
            throws InvalidProtocolBufferException {
        if (!CommandBatches.isBatch(body)) {
            return List.of(new Submitted<>(call, parser.parseFrom(body)));
        }
        List<Submitted<C>> commands = new ArrayList<>();
        for (BatchedCommand one : CommandBatches.decode(body)) {
            commands.add(new Submitted<>(
                    new CallId(one.getClientHigh(), one.getClientLow(), one.getCallId()),
                    parser.parseFrom(one.getCommand())));
        }
        return commands;
    }

    public static void stamp(byte[] entry, long timeMillis) {
        ByteBuffer.wrap(entry).putLong(timeMillis);
    }
}
