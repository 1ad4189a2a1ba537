package io.ozone.s3;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.ozone.common.time.Clock;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;

/** A small OpenID Connect provider on a free port. A test can replace each of its pages. */
public final class LoopbackProvider implements AutoCloseable {
    public static final String CLIENT = "ozone";
    static final String DISCOVERY = "/realm/.well-known/openid-configuration";
    static final String KEYS = "/realm/keys";
    static final RSAKey KEY = rsa("first", 2048);

    public final String issuer;
    /** As in ARNs and condition keys. */
    public final String name;

    final Map<String, Object> discovery = new ConcurrentHashMap<>();
    final Map<String, HttpHandler> pages = new ConcurrentHashMap<>();
    final AtomicInteger requests = new AtomicInteger();
    volatile List<JWK> keys = List.of(KEY);

    private final HttpServer server;

    public LoopbackProvider() throws IOException {
        this(HttpServer.create(), "http://");
    }

    LoopbackProvider(SSLContext tls) throws IOException {
        this(secure(tls), "https://");
    }

    private LoopbackProvider(HttpServer server, String scheme) throws IOException {
        this.server = server;
        server.bind(new InetSocketAddress("127.0.0.1", 0), 0);
        name = "127.0.0.1:" + server.getAddress().getPort() + "/realm";
        issuer = scheme + name;
        discovery.putAll(Map.of("issuer", issuer, "jwks_uri", issuer + "/keys"));
        pages.put(DISCOVERY, exchange -> answer(exchange, 200, discovery));
        pages.put(KEYS, exchange -> answer(exchange, 200, new JWKSet(keys).toJSONObject()));
        server.createContext("/", exchange -> {
            requests.incrementAndGet();
            pages.getOrDefault(exchange.getRequestURI().getPath(), other -> answer(other, 404, Map.of()))
                    .handle(exchange);
        });
        server.start();
    }

    private static HttpsServer secure(SSLContext tls) throws IOException {
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        return server;
    }

    static RSAKey rsa(String id, int bits) {
        try {
            return new RSAKeyGenerator(bits, true).keyID(id).generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Valid for an hour. @param changes pairs of name and value; null removes a claim */
    public Map<String, Object> claims(Clock clock, Object... changes) {
        Map<String, Object> claims =
                new HashMap<>(Map.of("iss", issuer, "sub", "u-1", "aud", CLIENT, "exp", clock.millis() / 1000 + 3600));
        for (int i = 0; i < changes.length; i += 2) {
            Object value = changes[i + 1];
            claims.compute((String) changes[i], (claim, before) -> value);
        }
        return claims;
    }

    public static String sign(Map<String, Object> claims) {
        try {
            return sign(claims, JWSAlgorithm.RS256, KEY.getKeyID(), new RSASSASigner(KEY));
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    static String sign(Map<String, Object> claims, JWSAlgorithm algorithm, String keyId, JWSSigner signer)
            throws JOSEException {
        JWSObject token =
                new JWSObject(new JWSHeader.Builder(algorithm).keyID(keyId).build(), new Payload(claims));
        token.sign(signer);
        return token.serialize();
    }

    static void answer(HttpExchange exchange, int status, Map<String, ?> body) throws IOException {
        byte[] bytes = JSONObjectUtils.toJSONString(body).getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(status, bytes.length);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
