package io.ozone.benchmarks.figures;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;

/** Relays TCP to one address of loopback. While it is cut, it swallows all bytes, as a dead line does. */
final class Link implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    private final URI target;
    private volatile boolean cut;

    Link(URI target) throws IOException {
        this.target = target;
        Thread.startVirtualThread(this::accept);
    }

    String endpoint() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    void setCut(boolean value) {
        cut = value;
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket near = listener.accept();
                Thread.startVirtualThread(() -> relay(near));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void relay(Socket near) {
        try (near;
                Socket far = new Socket(target.getHost(), target.getPort())) {
            near.setTcpNoDelay(true);
            far.setTcpNoDelay(true);
            Thread.startVirtualThread(() -> pump(near, far));
            pump(far, near);
        } catch (IOException refused) {
            // The caller sees a closed connection.
        }
    }

    /** A connection that has lost bytes stays silent for good. */
    private void pump(Socket from, Socket to) {
        byte[] bytes = new byte[64 << 10];
        boolean isBroken = false;
        try (to) {
            for (int count; (count = from.getInputStream().read(bytes)) >= 0; ) {
                isBroken |= cut;
                if (!isBroken) {
                    to.getOutputStream().write(bytes, 0, count);
                }
            }
        } catch (IOException closed) {
            // The other direction ends too.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
