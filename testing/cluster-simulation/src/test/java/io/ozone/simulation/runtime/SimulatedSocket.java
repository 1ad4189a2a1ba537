package io.ozone.simulation.runtime;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A socket that never blocks, on the simulated {@link Network}. It has what the lane uses. */
final class SimulatedSocket extends SocketChannel {
    private final SimulatedProcess process;
    private final Deque<ByteBuffer> received = new ArrayDeque<>();
    private final LaneNoise noise = new LaneNoise();
    private final Runnable forget;
    private SimulatedSocket peer;
    private Pipe out;
    private boolean ended;
    private boolean reset;
    Runnable onReadable = () -> {};

    SimulatedSocket(SimulatedProcess process) {
        super(null);
        this.process = process;
        this.forget = process.atDeath(this::sendEnd);
    }

    boolean isReadable() {
        return !received.isEmpty() || ended || reset;
    }

    private void connect(InetSocketAddress address, int timeoutMillis) throws IOException {
        Network network = Network.get();
        SimulatedMachine target = network.machine(address.getHostString());
        long timeout = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        long roundTrip = network.passes(process.machine, target) && network.passes(target, process.machine)
                ? 2 * network.latencyNanos()
                : timeout;
        Scheduler.current().delay(Math.min(timeout, roundTrip));
        if (roundTrip >= timeout) {
            throw new SocketTimeoutException("Connect timed out");
        }
        if (!(network.listener(address.getHostString() + ":" + address.getPort())
                instanceof SimulatedListener server)) {
            throw new ConnectException("Connection refused");
        }
        SimulatedSocket accepted = new SimulatedSocket(server.process);
        join(accepted);
        accepted.join(this);
        server.offer(accepted);
    }

    private void join(SimulatedSocket other) {
        peer = other;
        out = new Pipe(process.machine, other.process.machine, () -> {
            broke();
            other.broke();
        });
    }

    private void broke() {
        reset = true;
        out.close();
        onReadable.run();
    }

    private void sendEnd() {
        if (out != null) {
            out.send(() -> {
                peer.ended = true;
                peer.onReadable.run();
            });
        }
    }

    private void check() throws IOException {
        process.requireAlive();
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        if (reset) {
            throw new IOException("Connection reset");
        }
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        check();
        if (received.isEmpty()) {
            return ended ? -1 : 0;
        }
        ByteBuffer first = received.element();
        int count = Math.min(first.remaining(), into.remaining());
        into.put(first.slice(first.position(), count));
        if (!first.position(first.position() + count).hasRemaining()) {
            received.remove();
        }
        return count;
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        check();
        if (ended) {
            throw new IOException("Broken pipe");
        }
        ByteBuffer copy = ByteBuffer.allocate(from.remaining()).put(from).flip();
        noise.pass(copy.array());
        out.send(() -> {
            peer.received.add(copy);
            peer.onReadable.run();
        });
        return copy.capacity();
    }

    @Override
    public Socket socket() {
        return new Socket() {
            @Override
            public void connect(SocketAddress address, int timeoutMillis) throws IOException {
                SimulatedSocket.this.connect((InetSocketAddress) address, timeoutMillis);
            }
        };
    }

    @Override
    public SocketChannel shutdownOutput() {
        sendEnd();
        return this;
    }

    @Override
    public SocketChannel shutdownInput() {
        ended = true;
        received.clear();
        onReadable.run();
        return this;
    }

    @Override
    protected void implCloseSelectableChannel() {
        forget.run();
        sendEnd();
    }

    @Override
    public SocketAddress getRemoteAddress() {
        return new InetSocketAddress(peer.process.machine.address(), 0);
    }

    @Override
    protected void implConfigureBlocking(boolean block) {}

    @Override
    public <T> SocketChannel setOption(SocketOption<T> name, T value) {
        return this;
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return Set.of();
    }

    @Override
    public SocketChannel bind(SocketAddress local) {
        throw new UnsupportedOperationException();
    }

    @Override
    public <T> T getOption(SocketOption<T> name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isConnected() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isConnectionPending() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean connect(SocketAddress remote) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean finishConnect() {
        throw new UnsupportedOperationException();
    }

    @Override
    public long read(ByteBuffer[] into, int offset, int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long write(ByteBuffer[] from, int offset, int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public SocketAddress getLocalAddress() {
        throw new UnsupportedOperationException();
    }
}
