package io.ozone.raft.state;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Codec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * The reply to a call, as a row of {@link ReplyCache}.
 *
 * @param timeMillis stamp of its command
 */
record CachedReply<R extends MessageLite>(CallId call, long timeMillis, R reply) {
    private static final int HEADER_BYTES = CallId.CLIENT_BYTES + 2 * Long.BYTES;

    static <R extends MessageLite> Codec<CachedReply<R>> codec(Parser<R> replies) {
        return new Codec<>() {
            @Override
            public byte[] encode(CachedReply<R> cached) {
                return cached.encode();
            }

            @Override
            public CachedReply<R> decode(byte[] bytes) {
                return read(ByteBuffer.wrap(bytes), replies);
            }
        };
    }

    private byte[] encode() {
        int size = reply.getSerializedSize();
        byte[] bytes = new byte[HEADER_BYTES + size];
        ByteBuffer.wrap(bytes)
                .putLong(call.clientHigh())
                .putLong(call.clientLow())
                .putLong(call.call())
                .putLong(timeMillis);
        try {
            reply.writeTo(CodedOutputStream.newInstance(bytes, HEADER_BYTES, size));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes;
    }

    private static <R extends MessageLite> CachedReply<R> read(ByteBuffer in, Parser<R> replies) {
        if (in.remaining() < HEADER_BYTES) {
            throw ErrorCode.CORRUPT.failure("a row of %d bytes is too short for a cached reply", in.remaining());
        }
        CallId call = new CallId(in.getLong(), in.getLong(), in.getLong());
        long timeMillis = in.getLong();
        try {
            return new CachedReply<>(call, timeMillis, replies.parseFrom(in));
        } catch (InvalidProtocolBufferException e) {
            throw ErrorCode.CORRUPT.failure("the cached reply to %s can't be parsed: %s", call, e.getMessage());
        }
    }
}
