package io.ozone.s3;

import io.ozone.access.policy.Json;
import io.ozone.s3.http.Percent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends requests as the console's pages do in a browser. A test can change the headers. */
final class ConsoleClient {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    final String origin;
    final Map<String, String> headers = new HashMap<>();

    ConsoleClient(S3Gateway gateway) {
        origin = "http://" + gateway.adminAddress();
        headers.put("Origin", origin);
        headers.put("X-Ozone-Console", "none");
    }

    HttpResponse<String> signIn(String accessId, String secret) {
        HttpResponse<String> response =
                send("POST", "session", Json.write(Map.of("accessKey", accessId, "secretKey", secret)));
        response.headers().firstValue("Set-Cookie").ifPresent(cookie -> headers.put("Cookie", cookie.split(";", 2)[0]));
        if (response.statusCode() == 200) {
            loadPage();
        }
        return response;
    }

    /** Learns the id of the cookie's session, as a page does when it is loaded. */
    void loadPage() {
        String id = json("GET", "session").get("id").asString();
        headers.put("X-Ozone-Console", id.isEmpty() ? "none" : id);
    }

    String token() {
        return headers.get("Cookie").split("=", 2)[1];
    }

    void useToken(String token) {
        headers.put("Cookie", "ozone-console-" + URI.create(origin).getPort() + "=" + token);
        loadPage();
    }

    static String object(String bucket, String key) {
        return "/" + bucket + "/" + Percent.encodePath(key);
    }

    HttpResponse<String> get(String path) {
        return send("GET", path, "");
    }

    JsonNode json(String method, String path) {
        HttpResponse<String> response = send(method, path, "");
        if (response.statusCode() != 200) {
            throw new AssertionError(response.body());
        }
        return JsonMapper.shared().readTree(response.body());
    }

    /** @param path relative to {@code /console/} */
    HttpResponse<String> send(String method, String path, String body) {
        return send(method, URI.create(origin + "/console/" + path), headers, body);
    }

    static HttpResponse<String> send(String method, URI uri, Map<String, String> headers, String body) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.ofString(body));
        headers.forEach(request::header);
        try {
            return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
