package io.ozone.integration.operations;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ozone.harness.Repository;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicReference;
import org.openqa.selenium.By;
import tools.jackson.databind.json.JsonMapper;

/** npm's oidc-provider, as {@code oidc-server.mjs} sets it up. */
final class OidcServer implements AutoCloseable {
    private static final String HOME = "OIDC_PROVIDER_HOME";

    final String issuer;
    private final Path errors;
    private final Process process;
    private final BufferedReader output;

    /** Skips the test where the package is not installed. */
    OidcServer(Path directory) throws IOException {
        assumeTrue(System.getenv(HOME) != null, "skipped without npm's oidc-provider in " + HOME + " (see .ci/run)");
        Path script = Repository.resolve("testing/integration/src/test/resources/oidc-server.mjs");
        errors = directory.resolve("oidc-server.log");
        process = new ProcessBuilder("node", script.toString())
                .redirectError(errors.toFile())
                .start();
        output = process.inputReader(StandardCharsets.UTF_8);
        issuer = nextLine();
    }

    /** Registers the console, and waits until the server accepts requests. */
    void serve(String consoleCallback) throws IOException {
        Writer input = process.outputWriter(StandardCharsets.UTF_8);
        input.write(consoleCallback + "\n");
        input.flush();
        nextLine();
    }

    private String nextLine() throws IOException {
        String line = output.readLine();
        if (line == null) {
            throw new IOException("The server has exited: " + Files.readString(errors));
        }
        return line;
    }

    /** An ID token for the user who is signed in to this server in the browser. */
    String token(Browser browser, String client) throws IOException, InterruptedException {
        browser.open(issuer + "/auth?response_type=code&scope=openid&client_id=" + client);
        AtomicReference<String> code = new AtomicReference<>();
        browser.at(By.tagName("output"), shown -> code.set(shown.getText()));
        byte[] login = (client + ":secret").getBytes(StandardCharsets.UTF_8);
        HttpRequest request = HttpRequest.newBuilder(URI.create(issuer + "/token"))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString("grant_type=authorization_code&code=" + code.get()))
                .build();
        String answer = HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
        return JsonMapper.shared().readTree(answer).required("id_token").asString();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
