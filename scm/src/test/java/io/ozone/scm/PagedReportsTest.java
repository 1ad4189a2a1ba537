package io.ozone.scm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.stub.StreamObserver;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.Settings;
import io.ozone.server.rpc.GrpcServer;
import io.ozone.wire.ContainerState;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.Heartbeat;
import io.ozone.wire.scm.HeartbeatReply;
import io.ozone.wire.scm.RegisterReply;
import io.ozone.wire.scm.RegisterRequest;
import io.ozone.wire.scm.ScmDatanodesGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends reports in pages over gRPC to SCM's real service for datanodes. */
class PagedReportsTest {
    @Test
    void allPagesOfARegistrationAndOfAHeartbeatArrive(@TempDir Path directory) {
        ExecutorService threads = Executors.newSingleThreadExecutor();
        try (SimulatedScm scm = new SimulatedScm(directory.resolve("scm.db"), Settings.defaults(), 1, new Random(1));
                GrpcServer server = GrpcServer.open(
                        "SCM", "localhost", 0, threads, List.of(scm.components().datanodeService), List.of());
                Channels channels = new Channels()) {
            var stub = ScmDatanodesGrpc.newStub(channels.to(server.address()));
            SimulatedDatanode node = scm.datanode(0);
            scm.run();

            CompletableFuture<RegisterReply> registered = send(
                    stub::registerInPages,
                    List.of(
                            scm.cluster.registration(node, scm.clusterId()),
                            RegisterRequest.newBuilder()
                                    .addAllContainers(reports(1, 10))
                                    .build(),
                            RegisterRequest.newBuilder()
                                    .addAllContainers(reports(11, 30))
                                    .build()));
            assertThat(registered.join().getClusterId()).isEqualTo(scm.clusterId());
            assertThat(scm.datanodes().get(0).getContainers()).isEqualTo(30);

            // Only the first page says that the report is full, so that it replaces the registration's containers.
            CompletableFuture<HeartbeatReply> answered = send(
                    stub::sendHeartbeatInPages,
                    List.of(
                            scm.cluster.heartbeat(node),
                            Heartbeat.newBuilder()
                                    .addAllContainers(reports(101, 140))
                                    .build(),
                            Heartbeat.newBuilder()
                                    .addAllContainers(reports(141, 220))
                                    .build()));
            await().untilAsserted(() ->
                    assertThat(scm.datanodes().get(0).getContainers()).isEqualTo(120));
            // SCM holds the heartbeat until it has a command or the interval has passed.
            await().until(() -> {
                scm.clock.advance(Duration.ofSeconds(5));
                scm.run();
                return answered.isDone();
            });
            assertThat(answered.join().getRegisterAgain()).isFalse();
        } finally {
            threads.shutdownNow();
        }
    }

    private static List<ContainerReport> reports(int firstId, int lastId) {
        return IntStream.rangeClosed(firstId, lastId)
                .mapToObj(id -> ContainerReport.newBuilder()
                        .setContainerId(id)
                        .setState(ContainerState.CONTAINER_CLOSED)
                        .build())
                .toList();
    }

    private static <Q, A> CompletableFuture<A> send(
            Function<StreamObserver<A>, StreamObserver<Q>> method, List<Q> pages) {
        CompletableFuture<A> reply = new CompletableFuture<>();
        StreamObserver<Q> call = method.apply(new StreamObserver<>() {
            @Override
            public void onNext(A value) {
                reply.complete(value);
            }

            @Override
            public void onError(Throwable failure) {
                reply.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {}
        });
        pages.forEach(call::onNext);
        call.onCompleted();
        return reply.orTimeout(1, TimeUnit.MINUTES);
    }
}
