package io.ozone.datanode.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Rpc;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.RegisterReply;
import io.ozone.wire.scm.RegisterRequest;
import io.ozone.wire.scm.ScmDatanodesGrpc;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ReportPagesTest {
    @Test
    void halfAMillionReplicasArriveInMessagesThatFit() throws Exception {
        RegisterRequest.Builder request = RegisterRequest.newBuilder().setClusterId("cluster");
        String pipeline = new UUID(1, 2).toString();
        for (int id = 1; id <= 500_000; id++) {
            request.addContainers(ContainerReport.newBuilder()
                    .setContainerId(id)
                    .setUsedBytes(5L << 30)
                    .setPipelineId(pipeline)
                    .build());
        }
        RegisterRequest.Builder received = RegisterRequest.newBuilder();
        Server scm = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .maxInboundMessageSize(Channels.MAX_MESSAGE_BYTES)
                .addService(new ScmDatanodesGrpc.ScmDatanodesImplBase() {
                    @Override
                    public StreamObserver<RegisterRequest> registerInPages(StreamObserver<RegisterReply> replies) {
                        return new StreamObserver<>() {
                            @Override
                            public void onNext(RegisterRequest page) {
                                received.mergeFrom(page);
                            }

                            @Override
                            public void onError(Throwable failure) {}

                            @Override
                            public void onCompleted() {
                                Rpc.reply(replies, RegisterReply.getDefaultInstance());
                            }
                        };
                    }
                })
                .build()
                .start();
        try (Channels channels = new Channels()) {
            ReportPages.register(channels.to("127.0.0.1:" + scm.getPort()), request.build(), Duration.ofMinutes(1))
                    .get();
            assertThat(received.build().equals(request.build())).isTrue();
        } finally {
            scm.shutdownNow();
        }
    }
}
