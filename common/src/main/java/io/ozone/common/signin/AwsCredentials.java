package io.ozone.common.signin;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * An access key or a session.
 *
 * @param token empty = the key is not temporary
 */
@NullMarked
record AwsCredentials(String accessId, String secret, String token) {
    private static final String ALGORITHM = "AWS4-HMAC-SHA256";
    /** Gateways accept every region. */
    private static final List<String> SCOPE = List.of("us-east-1", "sts", "aws4_request");

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Those in the settings, or else in the environment. */
    static Optional<AwsCredentials> find(Settings settings, Environment environment) {
        String configured = settings.get(SecuritySettings.S3_ACCESS_KEY);
        if (!configured.isEmpty()) {
            return Optional.of(of(
                    configured,
                    settings.get(SecuritySettings.S3_SECRET_KEY),
                    SecuritySettings.S3_SECRET_KEY.name(),
                    settings.get(SecuritySettings.S3_SESSION_TOKEN)));
        }
        return environment
                .text("AWS_ACCESS_KEY_ID")
                .map(id -> of(
                        id,
                        environment.text("AWS_SECRET_ACCESS_KEY").orElse(""),
                        "AWS_SECRET_ACCESS_KEY",
                        environment.text("AWS_SESSION_TOKEN").orElse("")));
    }

    private static AwsCredentials of(String accessId, String secret, String placeOfSecret, String token) {
        if (secret.isEmpty()) {
            throw ErrorCode.CONFIGURATION.failure("The access key '%s' has no secret; set %s", accessId, placeOfSecret);
        }
        return new AwsCredentials(accessId, secret, token);
    }

    /** The headers of Signature Version 4 for a form that is posted to STS, without the host. */
    Map<String, String> sign(String host, String form, Instant now) {
        String time = TIME.format(now);
        Map<String, String> headers = new TreeMap<>(Map.of("host", host, "x-amz-date", time));
        if (!token.isEmpty()) {
            headers.put("x-amz-security-token", token);
        }
        String names = String.join(";", headers.keySet());
        StringBuilder request = new StringBuilder("POST\n/\n\n");
        headers.forEach(
                (name, value) -> request.append(name).append(':').append(value).append('\n'));
        request.append('\n').append(names).append('\n').append(hash(form));

        String day = time.substring(0, time.indexOf('T'));
        HashCode key = hmac(("AWS4" + secret).getBytes(StandardCharsets.UTF_8), day);
        for (String part : SCOPE) {
            key = hmac(key.asBytes(), part);
        }
        String scope = day + "/" + String.join("/", SCOPE);
        HashCode signature = hmac(key.asBytes(), String.join("\n", ALGORITHM, time, scope, hash(request.toString())));
        headers.remove("host");
        headers.put(
                "authorization",
                ALGORITHM + " Credential=" + accessId + "/" + scope + ", SignedHeaders=" + names + ", Signature="
                        + signature);
        return headers;
    }

    private static String hash(String text) {
        return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString();
    }

    private static HashCode hmac(byte[] key, String text) {
        return Hashing.hmacSha256(key).hashString(text, StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return "access key " + accessId;
    }
}
