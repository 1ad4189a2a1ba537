package io.ozone.common.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.StringValue;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.wire.BatchedReply;
import io.ozone.wire.CallBatch;
import io.ozone.wire.ErrorDetail;
import io.ozone.wire.ReplyBatch;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CallBatcherTest {
    private final List<CallBatch> sent = new CopyOnWriteArrayList<>();
    private final Queue<String> joining = new ArrayDeque<>();
    private final List<CompletableFuture<String>> joined = new ArrayList<>();
    private Consumer<StreamObserver<ReplyBatch>> server = StreamObserver::onCompleted;

    private final CallBatcher<StringValue> batcher = new CallBatcher<>(
            "OM one",
            StringValue.parser(),
            (batch, timeout, replies) -> {
                sent.add(batch);
                server.accept(replies);
            },
            this::letCallsJoin);

    @Test
    void aCallThatNoOtherJoinsIsSentAsItIs() {
        assertThat(call("a")).isEqualTo("a alone");
        assertThat(callWith()).isEqualTo("first alone");
        assertThat(sent).isEmpty();
    }

    @Test
    void eachCallGetsItsOwnResultWithoutWaitingForTheOthers() {
        server = replies -> replies.onNext(ReplyBatch.newBuilder()
                .addReplies(BatchedReply.newBuilder()
                        .setCall(2)
                        .setError(ErrorDetail.newBuilder()
                                .setCode("KEY_NOT_FOUND")
                                .setMessage("no such key")))
                .addReplies(BatchedReply.newBuilder()
                        .setCall(0)
                        .setReply(StringValue.of("found").toByteString()))
                .build());

        assertThat(callWith("slow", "missing")).isEqualTo("found");

        assertThatThrownBy(joined.get(1)::join).hasMessageContaining("no such key");
        assertThat(joined.get(0)).isNotDone();
        assertThat(call("late")).as("a call after the batch was sent").isEqualTo("late alone");
    }

    @Test
    void anEarlierReleaseGetsEachCallAloneAndNoFurtherBatch() {
        server = replies -> replies.onError(Status.UNIMPLEMENTED.asRuntimeException());

        assertThat(callWith("b")).isEqualTo("first alone");
        assertThat(joined.get(0).join()).isEqualTo("b alone");
        assertThat(callWith("c")).isEqualTo("first alone");
        assertThat(sent).hasSize(1);
    }

    @Test
    void aLostConnectionFailsAllCalls() {
        server = replies -> replies.onError(Status.UNAVAILABLE.asRuntimeException());

        assertThatThrownBy(() -> callWith("b")).hasMessageContaining("OM one can't be reached");
        assertThatThrownBy(joined.get(0)::join).hasMessageContaining("OM one can't be reached");
    }

    @Test
    void anInterruptOfTheSenderFailsNoOtherCall() {
        server = replies -> {
            Thread.currentThread().interrupt();
            throw ErrorCode.IO_ERROR.failure("interrupted");
        };

        callWith("b");

        assertThat(Thread.interrupted()).isTrue();
        assertThat(joined.get(0).join()).isEqualTo("b alone");
    }

    /** Makes a call while another is running, and has these calls join it. */
    private String callWith(String... others) {
        joining.addAll(List.of(others));
        return call("running", () -> call("first"));
    }

    private void letCallsJoin() {
        while (!joining.isEmpty()) {
            String name = joining.remove();
            joined.add(CompletableFuture.supplyAsync(() -> call(name), task -> {
                Thread thread = new Thread(task);
                thread.setDaemon(true);
                thread.start();
                while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
                    Thread.onSpinWait();
                }
            }));
        }
    }

    private String call(String name) {
        return call(name, () -> name + " alone");
    }

    private String call(String name, Supplier<String> alone) {
        return batcher.call(() -> StringValue.of(name), Duration.ofMinutes(1), () -> StringValue.of(alone.get()))
                .getValue();
    }
}
