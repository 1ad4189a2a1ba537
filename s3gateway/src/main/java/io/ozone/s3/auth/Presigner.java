package io.ozone.s3.auth;

import io.ozone.common.time.Clock;
import io.ozone.s3.http.Api;
import io.ozone.s3.http.Parameter;
import io.ozone.s3.http.Percent;
import io.ozone.s3.http.RequestTarget;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.HttpFields;
import org.jspecify.annotations.NullMarked;

/**
 * Presigns GET requests for the users of the console, whose browsers have no secret.
 *
 * <p>A user's link is signed with the key with which the user has signed in, and stops working with that key. A role
 * has no key. Its link carries the token of a new ordinary session, which expires no later than the console's session.
 */
@NullMarked
public final class Presigner {
    public static final Duration LONGEST = Duration.ofDays(7);

    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    public record Link(String url, Instant expires) {}

    private final SessionTokens tokens;
    private final String region;
    private final Clock clock;
    private final SigningKeys keys = new SigningKeys();

    public Presigner(SessionTokens tokens, String region, Clock clock) {
        this.tokens = tokens;
        this.region = region;
        this.clock = clock;
    }

    /**
     * @param caller has signed in to the console
     * @param endpoint scheme and authority
     * @param rawPath percent-encoded
     * @param versionId empty = the newest
     */
    public Link get(Identity caller, String endpoint, String rawPath, String versionId, Duration wanted) {
        Instant now = Instant.ofEpochSecond(clock.millis() / 1000);
        Session session = caller.session();
        AssumedRole role = session.role();
        long endMillis = role == null ? caller.key().getKey().getExpiresMillis() : session.expiresMillis();
        long seconds = endMillis == 0
                ? wanted.toSeconds()
                : Math.max(1, Math.min(wanted.toSeconds(), endMillis / 1000 - now.getEpochSecond()));

        List<Parameter> query = new ArrayList<>();
        if (!versionId.isEmpty()) {
            query.add(new Parameter("versionId", versionId));
        }
        String accessId;
        String secret;
        if (role == null) {
            accessId = caller.secret().accessId();
            secret = caller.secret().secret();
        } else {
            SessionTokens.Issued issued = tokens.issueForWebIdentity(
                    role, Duration.ofSeconds(seconds), session.name(), session.policyText(), false);
            accessId = issued.accessId();
            secret = issued.secret();
            query.add(new Parameter("X-Amz-Security-Token", issued.token()));
        }

        String timestamp = TIMESTAMP.format(now);
        Scope scope = new Scope(timestamp.substring(0, 8), region, Api.S3.service());
        query.add(new Parameter("X-Amz-Algorithm", Claim.ALGORITHM));
        query.add(new Parameter("X-Amz-Credential", accessId + "/" + scope.text()));
        query.add(new Parameter("X-Amz-Date", timestamp));
        query.add(new Parameter("X-Amz-Expires", Long.toString(seconds)));
        query.add(new Parameter("X-Amz-SignedHeaders", "host"));
        Claim claim = new Claim(
                accessId,
                scope,
                List.of("host"),
                "",
                timestamp,
                now.toEpochMilli(),
                Claim.UNSIGNED_PAYLOAD,
                true,
                seconds);
        String host = endpoint.substring(endpoint.indexOf("://") + "://".length());
        query.add(new Parameter(
                QueryClaim.SIGNATURE, signature(new RequestTarget(rawPath, "", "", query), host, claim, secret)));
        return new Link(endpoint + rawPath + "?" + format(query), now.plusSeconds(seconds));
    }

    private String signature(RequestTarget target, String host, Claim claim, String secret) {
        String request = CanonicalRequest.hash(
                "GET", target.rawPath(), target, HttpFields.build().add("host", host), claim, StandardCharsets.UTF_8);
        String toSign = String.join(
                "\n", Claim.ALGORITHM, claim.timestamp(), claim.scope().text(), request);
        return Crypto.hex(Crypto.hmac(keys.of(secret, claim.scope()), toSign));
    }

    private static String format(List<Parameter> query) {
        return query.stream()
                .map(parameter -> parameter.name() + "=" + Percent.encode(parameter.value()))
                .collect(Collectors.joining("&"));
    }
}
