package io.ozone.cli.console;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A console with fixed pages. A request is written as in {@code GET /report?part=log}. */
final class FakeConsole implements AutoCloseable {
    static final String HOST = "127.0.0.1";

    private record Page(int status, String text) {}

    final List<String> requests = new CopyOnWriteArrayList<>();
    /** Of every reply. */
    final Map<String, String> headers = new ConcurrentHashMap<>();

    private final Map<String, Page> pages = new ConcurrentHashMap<>();
    private final HttpServer server;

    FakeConsole() throws IOException {
        server = HttpServer.create(new InetSocketAddress(HOST, 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    void serve(String request, String text) {
        serve(request, 200, text);
    }

    void serve(String request, int status, String text) {
        pages.put(request, new Page(status, text));
    }

    int port() {
        return server.getAddress().getPort();
    }

    String address() {
        return HOST + ":" + port();
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
            requests.add(request);
            Page page = pages.getOrDefault(request, new Page(404, ""));
            byte[] body = page.text().getBytes(StandardCharsets.UTF_8);
            headers.forEach(exchange.getResponseHeaders()::set);
            // A later server may get the same port, and must not meet a connection that the client has kept.
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(page.status(), body.length == 0 ? -1 : body.length);
            if (body.length > 0) {
                exchange.getResponseBody().write(body);
            }
        }
    }
}
