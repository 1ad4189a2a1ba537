package io.ozone.s3.encryption;

import io.ozone.access.policy.Json;
import io.ozone.common.text.TextFile;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.error.S3Exception;
import io.ozone.wire.om.Encryption;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * SSE-KMS keys in HashiCorp Vault's transit engine, which generates, wraps and unwraps the data keys. Each call is one
 * HTTP request.
 *
 * <p>For derived keys, Vault binds the context to the wrapped key, and refuses requests without a context.
 */
final class VaultKeys implements KeyWrapper {
    /** Name of the provider in key rows. */
    static final String PROVIDER = "vault";

    /** Valid key names in Vault. Any other name could change the path of the HTTP request. */
    private static final Pattern NAME = Pattern.compile("\\w(([\\w-.]+)?\\w)?");

    private final HttpClient http;
    private final EncryptionOptions.Vault vault;

    VaultKeys(EncryptionOptions.Vault vault) {
        this.http = HttpClient.newBuilder().connectTimeout(vault.timeout()).build();
        this.vault = vault;
    }

    @Override
    public DataKey generate(Encryption about) {
        Map<String, Object> ask = new HashMap<>();
        ask.put("bits", WrappedKeys.KEY_BYTES * Byte.SIZE);
        Map<?, ?> data = call("datakey/plaintext", about, ask);
        return new DataKey(plain(data), text(data, "ciphertext").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public byte[] wrap(byte[] plain, Encryption about) {
        Map<String, Object> ask = new HashMap<>();
        ask.put("plaintext", Base64.getEncoder().encodeToString(plain));
        return text(call("encrypt", about, ask), "ciphertext").getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] unwrap(Encryption row) {
        Map<String, Object> ask = new HashMap<>();
        ask.put("ciphertext", row.getWrappedKey().toStringUtf8());
        return plain(call("decrypt", row, ask));
    }

    private byte[] plain(Map<?, ?> data) {
        byte[] plain;
        try {
            plain = Base64.getDecoder().decode(text(data, "plaintext"));
        } catch (IllegalArgumentException e) {
            throw S3Error.SERVICE_UNAVAILABLE.failure(e, "Vault's answer has no base64 as its plaintext");
        }
        if (plain.length != WrappedKeys.KEY_BYTES) {
            throw S3Error.SERVICE_UNAVAILABLE.failure(
                    "Vault's answer has a key of %d bytes; it must have %d", plain.length, WrappedKeys.KEY_BYTES);
        }
        return plain;
    }

    private static String text(Map<?, ?> data, String name) {
        if (data.get(name) instanceof String text) {
            return text;
        }
        throw S3Error.SERVICE_UNAVAILABLE.failure("Vault's answer has no %s", name);
    }

    private Map<?, ?> call(String what, Encryption about, Map<String, Object> ask) {
        String keyId = about.getKeyId();
        if (!NAME.matcher(keyId).matches()) {
            throw S3Error.KMS_NOT_FOUND.failure("'%s' can't be the name of a key in Vault", keyId);
        }
        if (!about.getContext().isEmpty()) {
            ask.put("context", about.getContext());
        }
        HttpResponse<String> answer = send(what + "/" + keyId, Json.write(ask));
        if (answer.statusCode() != 200) {
            throw failure(keyId, answer);
        }
        try {
            if (Json.parse(answer.body()) instanceof Map<?, ?> body && body.get("data") instanceof Map<?, ?> data) {
                return data;
            }
        } catch (IllegalArgumentException e) {
            throw S3Error.SERVICE_UNAVAILABLE.failure(e, "Vault's answer is no JSON; is the address that of Vault?");
        }
        throw S3Error.SERVICE_UNAVAILABLE.failure("Vault's answer has no data");
    }

    private HttpResponse<String> send(String path, String body) {
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(vault.mount() + "/" + path))
                    .timeout(vault.timeout())
                    .header("X-Vault-Token", TextFile.read(vault.tokenFile()).strip())
                    .header("X-Vault-Request", "true")
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(body));
            if (!vault.namespace().isEmpty()) {
                request.header("X-Vault-Namespace", vault.namespace());
            }
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException | IllegalArgumentException e) {
            throw S3Error.SERVICE_UNAVAILABLE.failure(e, "Vault at " + vault.mount() + " can't be asked: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw S3Error.SERVICE_UNAVAILABLE.failure(new InterruptedIOException(), "The gateway stops");
        }
    }

    /** Vault uses few status codes, so the message decides. */
    private S3Exception failure(String keyId, HttpResponse<String> answer) {
        String said = answer.body().length() > 1000 ? answer.body().substring(0, 1000) : answer.body();
        String words = said.toLowerCase(Locale.ROOT);
        int status = answer.statusCode();
        if (status == 403) {
            return S3Error.ACCESS_DENIED.failure("Vault does not let the gateway use the key '%s'", keyId);
        }
        if (status == 404 || (status == 400 && words.contains("key not found"))) {
            return S3Error.KMS_NOT_FOUND.failure(
                    "The KMS key '%s' does not exist in Vault at %s", keyId, vault.mount());
        }
        if (status == 400) {
            return (words.contains("disallowed by policy") ? S3Error.KMS_DISABLED : S3Error.KMS_INVALID_STATE)
                    .failure("Vault refuses the use of the key '%s': %s", keyId, said);
        }
        return S3Error.SERVICE_UNAVAILABLE.failure(
                "Vault at %s answers with status %d: %s", vault.mount(), status, said);
    }
}
