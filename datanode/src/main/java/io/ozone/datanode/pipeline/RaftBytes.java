package io.ozone.datanode.pipeline;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.MessageLite;
import io.ozone.common.error.ErrorCode;
import io.ozone.wire.datanode.LogEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Converts byte strings between our protobuf and the copy inside Ratis, without copying the bytes. Arrays behind byte
 * strings must not be written after they were wrapped.
 */
final class RaftBytes {
    private RaftBytes() {}

    static org.apache.ratis.thirdparty.com.google.protobuf.ByteString of(ByteBuffer data) {
        return org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations.unsafeWrap(data);
    }

    static org.apache.ratis.thirdparty.com.google.protobuf.ByteString of(MessageLite message) {
        return org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations.unsafeWrap(message.toByteArray());
    }

    /** @throws io.ozone.common.error.OzoneException CORRUPT */
    static LogEntry bodyOf(LogEntryProto entry) {
        org.apache.ratis.thirdparty.com.google.protobuf.ByteString bytes =
                entry.getStateMachineLogEntry().getLogData();
        try {
            CodedInputStream in = CodedInputStream.newInstance(bytes.asReadOnlyByteBuffer());
            in.enableAliasing(true);
            return LogEntry.parseFrom(in);
        } catch (IOException e) {
            throw ErrorCode.CORRUPT.failure(
                    "a log entry of %d bytes can't be parsed: %s", bytes.size(), e.getMessage());
        }
    }
}
