package io.ozone.s3.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.time.Clock;
import io.ozone.s3.limit.Allowances;
import io.ozone.server.Metrics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One upload of four bytes on a real connection. The test continues it outside of Jetty's thread. */
@Timeout(120)
final class ExchangeTest {
    private final Server server = new Server(new InetSocketAddress("127.0.0.1", 0));
    private final Metrics metrics = new Metrics();
    private final CompletableFuture<Integer> loggedStatus = new CompletableFuture<>();
    private final Socket client = new Socket();
    private Exchange exchange;

    @BeforeEach
    void begin() throws Exception {
        CompletableFuture<Exchange> begun = new CompletableFuture<>();
        server.setRequestLog((request, response) -> loggedStatus.complete(response.getStatus()));
        server.setHandler(new Handler.Abstract() {
            @Override
            public boolean handle(Request request, Response response, Callback callback) {
                return begun.complete(new Exchange(
                        request,
                        response,
                        callback,
                        new RequestContext("id", Clock.SYSTEM::nanos),
                        new Allowances(metrics, Clock.SYSTEM).newThrottle(),
                        new RequestTarget("/", "", "", List.of()),
                        Exchange.pieceMemory(),
                        Duration.ofHours(1)));
            }
        });
        server.start();
        client.connect(new InetSocketAddress("127.0.0.1", server.getURI().getPort()));
        client.setSoTimeout(60_000);
        send("PUT / HTTP/1.1\r\nHost: here\r\nContent-Length: 4\r\n\r\n");
        exchange = begun.get();
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        server.stop();
        metrics.close();
    }

    /** An upload that fails while it pauses reads on, to discard the body before its error response. */
    @Test
    void theBodyCanBeReadAgainAfterATimeout() throws IOException {
        assertThat(exchange.body().read(Duration.ZERO).remaining()).isZero();
        assertThat(exchange.body().read(Duration.ZERO).remaining()).isZero();

        send("text");

        assertThat(US_ASCII.decode(exchange.body().read()).toString()).isEqualTo("text");
    }

    @Test
    void anAbortBeforeTheResponseClosesTheConnectionAndIsLoggedAsAFailure() throws Exception {
        exchange.status(200);

        exchange.abort(new IOException("The gateway stops"));

        assertThat(client.getInputStream()).isEmpty();
        assertThat(loggedStatus.get()).isEqualTo(500);
        assertThat(exchange.context().errorCode()).isEqualTo("InternalError");
    }

    @Test
    void aResumedStepWhoseFailureGetsNoResponseClosesTheConnection() throws IOException {
        Exchange.Step failing = () -> {
            throw new NoClassDefFoundError("of a jar that was replaced");
        };

        exchange.run(() -> exchange.resumeWhenReadable(failing), step -> {
            try {
                step.run();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });

        assertThat(client.getInputStream()).isEmpty();
    }

    private void send(String text) throws IOException {
        client.getOutputStream().write(text.getBytes(US_ASCII));
    }
}
