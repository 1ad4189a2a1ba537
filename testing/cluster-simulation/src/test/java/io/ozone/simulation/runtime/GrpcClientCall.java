package io.ozone.simulation.runtime;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** The client's side of a call on a {@link GrpcChannel}. */
final class GrpcClientCall<Q, A> extends ClientCall<Q, A> {
    static final Status RESET = Status.UNAVAILABLE.withDescription("Connection reset");

    private final SimulatedProcess process = SimulatedProcess.current();
    private final Context context = Context.current();
    private final Context.CancellationListener onCancel = cancelled -> cancel("Context cancelled", null);
    private final Mailbox mailbox = new Mailbox(process);
    private final Deque<byte[]> replies = new ArrayDeque<>(2);
    /** Those of a call with one reply, which the network may duplicate. */
    private final List<byte[]> requests = new ArrayList<>(1);

    private final GrpcChannel channel;
    private final MethodDescriptor<Q, A> method;
    private final CallOptions options;
    private Listener<A> listener;
    private Metadata headers;
    private Pipe out;
    private Pipe in;
    private GrpcServerCall<?, ?> server;
    private Scheduler.Timer deadline;
    private Runnable forget;
    private long demand;
    /** The end that the server has sent, which waits behind replies that were not requested. */
    private Runnable end;

    private boolean closed;
    private boolean isDuplicate;

    GrpcClientCall(GrpcChannel channel, MethodDescriptor<Q, A> method, CallOptions options) {
        this.channel = channel;
        this.method = method;
        this.options = options;
    }

    static byte[] bytes(InputStream message) {
        try (message) {
            // Reading to the end would allocate 8 KB for each message.
            return message instanceof KnownLength ? message.readNBytes(message.available()) : message.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void start(Listener<A> responses, Metadata sent) {
        process.requireAlive();
        listener = responses;
        headers = sent;
        String address = channel.authority();
        SimulatedMachine target = Network.get().machine(address.substring(0, address.indexOf(':')));
        out = new Pipe(process.machine, target, this::broke);
        in = new Pipe(target, process.machine, this::broke);
        channel.calls.add(this);
        forget = process.atDeath(() -> out.send(this::cancelServer));
        if (channel.isShutdown()) {
            fail(Status.UNAVAILABLE.withDescription("Channel shutdown invoked"));
            return;
        }
        if (options.getDeadline() != null) {
            deadline = Scheduler.get()
                    .after(
                            options.getDeadline().timeRemaining(TimeUnit.NANOSECONDS),
                            () -> mailbox.execute(() -> fail(Status.DEADLINE_EXCEEDED)));
        }
        out.send(this::connect);
        context.addListener(onCancel, Runnable::run);
        if (!method.getType().clientSendsOneMessage()) {
            call(listener::onReady);
        }
    }

    private void connect() {
        if (!(Network.get().listener(channel.authority()) instanceof GrpcEndpoint endpoint)) {
            sendEnd(Status.UNAVAILABLE.withDescription("Connection refused"), new Metadata());
        } else if (!endpoint.methods.containsKey(method.getFullMethodName())) {
            // A paused process does not answer.
            endpoint.process.execute(() -> sendEnd(Status.UNIMPLEMENTED, new Metadata()));
        } else {
            server = new GrpcServerCall<>(endpoint, endpoint.methods.get(method.getFullMethodName()), this);
            server.begin(headers);
        }
    }

    SimulatedMachine machine() {
        return process.machine;
    }

    @Override
    public void sendMessage(Q request) {
        process.requireAlive();
        byte[] message = bytes(method.streamRequest(request));
        out.send(() -> {
            if (server != null) {
                server.receive(message);
            }
        });
        if (method.getType().serverSendsOneMessage()) {
            requests.add(message);
        }
    }

    private void repeat() {
        GrpcClientCall<Q, A> again =
                new GrpcClientCall<>(channel, method, CallOptions.DEFAULT.withDeadlineAfter(10, TimeUnit.SECONDS));
        again.isDuplicate = true;
        again.start(new Listener<>() {}, headers);
        again.request(2);
        requests.forEach(message -> again.sendMessage(method.parseRequest(new ByteArrayInputStream(message))));
        again.halfClose();
    }

    @Override
    public void halfClose() {
        out.send(() -> {
            if (server != null) {
                server.receiveEnd();
            }
        });
        if (!requests.isEmpty() && !isDuplicate && Network.get().duplicates()) {
            process.schedule(Scheduler.get().random.nextLong(TimeUnit.SECONDS.toNanos(5)), this::repeat);
        }
    }

    @Override
    public void request(int count) {
        demand += count;
        if (!replies.isEmpty()) {
            mailbox.execute(this::passOn);
        }
    }

    @Override
    public void cancel(String message, Throwable cause) {
        if (listener != null) {
            fail(Status.CANCELLED.withDescription(message).withCause(cause));
        }
    }

    void sendHeaders(Metadata received) {
        in.send(() -> call(() -> listener.onHeaders(received)));
    }

    void sendReply(byte[] reply) {
        in.send(() -> mailbox.execute(() -> {
            replies.add(reply);
            passOn();
        }));
    }

    void sendEnd(Status status, Metadata trailers) {
        in.send(() -> mailbox.execute(() -> {
            end = () -> close(status, trailers);
            passOn();
        }));
    }

    private void passOn() {
        while (!closed && demand > 0 && !replies.isEmpty()) {
            demand--;
            A reply = method.parseResponse(new ByteArrayInputStream(replies.remove()));
            callNow(() -> listener.onMessage(reply));
        }
        if (replies.isEmpty() && end != null) {
            end.run();
        }
    }

    /** Ends the call from the client's side. */
    void fail(Status status) {
        if (!closed) {
            out.send(this::cancelServer);
            close(status, new Metadata());
        }
    }

    private void cancelServer() {
        if (server != null) {
            server.cancelled();
        }
    }

    private void broke() {
        out.close();
        in.close();
        cancelServer();
        mailbox.execute(() -> close(RESET, new Metadata()));
    }

    private void close(Status status, Metadata trailers) {
        if (closed) {
            return;
        }
        closed = true;
        in.close();
        channel.calls.remove(this);
        forget.run();
        context.removeListener(onCancel);
        if (deadline != null) {
            deadline.cancel();
        }
        mailbox.execute(() -> callNow(() -> listener.onClose(status, trailers)));
    }

    private void call(Runnable callback) {
        mailbox.execute(() -> {
            if (!closed) {
                callNow(callback);
            }
        });
    }

    /** The daemons' executors for calls run their tasks in order. */
    private void callNow(Runnable callback) {
        Executor executor = options.getExecutor() == null ? Runnable::run : options.getExecutor();
        executor.execute(context.wrap(() -> {
            try {
                callback.run();
            } catch (RuntimeException e) {
                fail(Status.CANCELLED
                        .withDescription("Failed to call the listener")
                        .withCause(e));
            }
        }));
    }
}
