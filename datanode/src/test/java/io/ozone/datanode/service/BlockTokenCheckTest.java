package io.ozone.datanode.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.ozone.common.batch.CallBatches;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.time.Clock;
import io.ozone.common.token.Purpose;
import io.ozone.common.token.SecretKeys;
import io.ozone.server.rpc.GrpcServer;
import io.ozone.wire.BatchedCall;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.CallBatch;
import io.ozone.wire.datanode.DamageReport;
import io.ozone.wire.datanode.DatanodeDataGrpc;
import io.ozone.wire.datanode.GetBlockRequest;
import io.ozone.wire.datanode.ReadRequest;
import io.ozone.wire.datanode.WriteReply;
import io.ozone.wire.datanode.WriteRequest;
import io.ozone.wire.security.BlockGrant;
import io.ozone.wire.security.SecretKey;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each call for a block with each kind of wrong token. */
class BlockTokenCheckTest {
    private static final BlockId ID =
            BlockId.newBuilder().setContainerId(1).setLocalId(2).build();
    private static final Block BLOCK = Block.newBuilder().setId(ID).build();
    private static final SecretKeys KEYS = keys("of this cluster");
    private static final String SERVED = "served";

    @Test
    void writesNeedATokenToWriteTheBlock() {
        for (var method : List.of(DatanodeDataGrpc.getWriteMethod(), DatanodeDataGrpc.getWriteStreamMethod())) {
            check(
                    method,
                    token -> WriteRequest.newBuilder()
                            .setBlock(ID)
                            .setToken(token)
                            .build(),
                    "not write it");
        }
    }

    @Test
    void eachWriteOfABatchNeedsItsOwnToken() {
        BindableService service = new DatanodeDataGrpc.DatanodeDataImplBase() {
            @Override
            public void write(WriteRequest request, StreamObserver<WriteReply> replies) {
                Rpc.reply(replies, WriteReply.getDefaultInstance());
            }
        };
        CallBatch batch = CallBatches.encode(Stream.of(
                        token(KEYS, grant()), ByteString.EMPTY, token(KEYS, grant().setLocalId(3)))
                .map(token ->
                        WriteRequest.newBuilder().setBlock(ID).setToken(token).build())
                .map(write -> BatchedCall.newBuilder()
                        .setRequest(write.toByteString())
                        .build())
                .toList());
        try (GrpcServer server = GrpcServer.open(
                        "test",
                        "127.0.0.1",
                        0,
                        Runnable::run,
                        List.of(service),
                        List.of(new BlockTokenCheck(KEYS, Clock.SYSTEM)));
                Channels channels = new Channels()) {
            assertThat(DatanodeDataGrpc.newBlockingStub(channels.to(server.address()))
                            .writeBatch(batch)
                            .getRepliesList())
                    .extracting(reply ->
                            reply.hasReply() ? SERVED : reply.getError().getCode())
                    .containsExactly(SERVED, "PERMISSION_DENIED", "PERMISSION_DENIED");
        }
    }

    @Test
    void readsNeedATokenOfTheBlock() {
        check(
                DatanodeDataGrpc.getReadMethod(),
                token ->
                        ReadRequest.newBuilder().setBlock(BLOCK).setToken(token).build(),
                SERVED);
        check(
                DatanodeDataGrpc.getGetBlockMethod(),
                token -> GetBlockRequest.newBuilder()
                        .setBlock(BLOCK)
                        .setToken(token)
                        .build(),
                SERVED);
        check(
                DatanodeDataGrpc.getReportDamageMethod(),
                token -> DamageReport.newBuilder().setBlock(ID).setToken(token).build(),
                SERVED);
    }

    @Test
    void aCallThatIsHeldOpenUntilItsTokenHasExpiredDoesNotRun() {
        AtomicLong now = new AtomicLong();
        Clock clock = new Clock() {
            @Override
            public long millis() {
                return now.get();
            }

            @Override
            public long nanos() {
                return System.nanoTime();
            }
        };
        var method = DatanodeDataGrpc.getGetBlockMethod();
        GetBlockRequest request = GetBlockRequest.newBuilder()
                .setBlock(BLOCK)
                .setToken(token(KEYS, grant().setExpiresMillis(1000)))
                .build();

        // The token expires between the request and the end of the call.
        BindableService service = () -> ServerServiceDefinition.builder(method.getServiceName())
                .addMethod(method, (call, headers) -> {
                    call.request(1);
                    return new ServerCall.Listener<GetBlockRequest>() {
                        @Override
                        public void onMessage(GetBlockRequest message) {
                            now.set(1000);
                        }

                        @Override
                        public void onHalfClose() {
                            call.close(Status.ABORTED.withDescription(SERVED), new Metadata());
                        }
                    };
                })
                .build();
        try (GrpcServer server = GrpcServer.open(
                        "test",
                        "127.0.0.1",
                        0,
                        Runnable::run,
                        List.of(service),
                        List.of(new BlockTokenCheck(KEYS, clock)));
                Channels channels = new Channels()) {
            assertThatThrownBy(() -> ClientCalls.blockingUnaryCall(
                            channels.to(server.address()), method, CallOptions.DEFAULT, request))
                    .hasMessageContaining("has expired");
        }
    }

    private static <Q, A> void check(MethodDescriptor<Q, A> method, Function<ByteString, Q> request, String toReaders) {
        Map<ByteString, String> answers = Map.of(
                token(KEYS, grant()),
                SERVED,
                token(KEYS, grant().setWrite(false)),
                toReaders,
                token(KEYS, grant().setLocalId(3)),
                "is for block 1/3",
                token(KEYS, grant().setContainerId(7)),
                "is for block 7/2",
                token(KEYS, grant().setExpiresMillis(1)),
                "has expired",
                token(keys("of another"), grant()),
                "block token",
                ByteString.EMPTY,
                "has no token");
        BindableService service = () -> ServerServiceDefinition.builder(method.getServiceName())
                .addMethod(method, (call, headers) -> {
                    call.request(1);
                    return new ServerCall.Listener<Q>() {
                        @Override
                        public void onMessage(Q message) {
                            call.close(Status.ABORTED.withDescription(SERVED), new Metadata());
                        }
                    };
                })
                .build();
        try (GrpcServer server = GrpcServer.open(
                        "test",
                        "127.0.0.1",
                        0,
                        Runnable::run,
                        List.of(service),
                        List.of(new BlockTokenCheck(KEYS, Clock.SYSTEM)));
                Channels channels = new Channels()) {
            answers.forEach((token, answer) -> assertThatThrownBy(() -> ClientCalls.blockingUnaryCall(
                            channels.to(server.address()), method, CallOptions.DEFAULT, request.apply(token)))
                    .hasMessageContaining(answer));
        }
    }

    private static BlockGrant.Builder grant() {
        return BlockGrant.newBuilder()
                .setContainerId(1)
                .setLocalId(2)
                .setWrite(true)
                .setExpiresMillis(Long.MAX_VALUE);
    }

    private static ByteString token(SecretKeys keys, BlockGrant.Builder grant) {
        return keys.sign(Purpose.BLOCK, grant.build());
    }

    private static SecretKeys keys(String secret) {
        SecretKeys keys = new SecretKeys();
        keys.replace(List.of(SecretKey.newBuilder()
                .setId(1)
                .setKey(ByteString.copyFromUtf8(secret))
                .build()));
        return keys;
    }
}
