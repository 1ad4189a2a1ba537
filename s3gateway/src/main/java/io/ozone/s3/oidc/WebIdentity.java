package io.ozone.s3.oidc;

import io.ozone.access.policy.Arns;
import io.ozone.access.policy.ConditionKey;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.iam.Providers;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a verified token says.
 *
 * @param audiences only those that are client ids of the provider
 * @param untrustedAudiences the others
 * @param claims by their condition keys, such as {@code login.example.com:sub}
 */
public record WebIdentity(
        String issuer,
        String subject,
        List<String> audiences,
        List<String> untrustedAudiences,
        Map<String, List<String>> claims) {
    /** The session travels with each request, and must fit into a cookie. */
    private static final int MAX_SESSION_BYTES = 1024;
    /** A session stores each value with its length. */
    private static final int BYTES_OF_LENGTH = 2;

    private static final int MAX_SESSION_NAME = 64;
    private static final String TAGS = "https://aws.amazon.com/tags";

    static WebIdentity of(String issuer, String subject, List<String> audiences, Map<String, Object> token) {
        String prefix = prefix(issuer);
        Map<String, List<String>> claims = new HashMap<>();
        flatten(prefix, token, claims);
        List<String> untrusted = claims.getOrDefault(prefix + "aud", List.of()).stream()
                .filter(audience -> !audiences.contains(audience))
                .toList();
        claims.put(prefix + "sub", List.of(subject));
        claims.put(prefix + "oaud", claims.getOrDefault(prefix + "aud", List.of()));
        claims.put(prefix + "aud", audiences);
        return new WebIdentity(issuer, subject, audiences, untrusted, Map.copyOf(claims));
    }

    /** The members of an object are named with dots. A claim that has such a name itself takes precedence. */
    private static void flatten(String prefix, Map<?, ?> object, Map<String, List<String>> into) {
        object.forEach((name, value) -> {
            if (value instanceof Map<?, ?> members) {
                flatten(prefix + name + '.', members, into);
            }
        });
        object.forEach((name, value) -> {
            Stream<?> values = value instanceof List<?> list ? list.stream() : Stream.ofNullable(value);
            into.put(
                    prefix + name,
                    values.filter(one -> one instanceof String || one instanceof Number || one instanceof Boolean)
                            .map(Object::toString)
                            .toList());
        });
    }

    private static String prefix(String issuer) {
        return Providers.name(issuer) + ':';
    }

    /** The name that people know the user by, with the characters and the length that a session's name may have. */
    public String sessionName() {
        String name = Stream.of("preferred_username", "email")
                .flatMap(claim -> claim(claim).stream())
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse(subject)
                .replaceAll("[^\\w+=,.@-]", "_");
        return name.substring(0, Math.min(name.length(), MAX_SESSION_NAME));
    }

    /** The tags that the provider asks for, in either of AWS' two forms. The keys ignore case. */
    Map<String, String> sessionTags() {
        Map<String, String> tags = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String form : List.of(".principal_tags.", "/principal_tags/")) {
            String start = prefix(issuer) + TAGS + form;
            claims.forEach((name, values) -> {
                if (name.startsWith(start)
                        && (values.size() != 1 || tags.put(name.substring(start.length()), values.get(0)) != null)) {
                    throw S3Error.INVALID_IDENTITY_TOKEN.failure(
                            "The session tag '%s' must have exactly one value",
                            ForeignText.shown(name.substring(start.length())));
                }
            });
        }
        return tags;
    }

    List<String> transitiveTagKeys() {
        return Stream.of(".", "/")
                .flatMap(form -> claim(TAGS + form + "transitive_tag_keys").stream())
                .toList();
    }

    String providerArn() {
        return Arns.provider(Providers.name(issuer));
    }

    /** Empty = the token has no such claim. */
    List<String> claim(String name) {
        return claims.getOrDefault(prefix(issuer) + name, List.of());
    }

    /**
     * The claims that a session keeps. Dropping a long one could disable a Deny statement, so the token is refused.
     *
     * @throws io.ozone.s3.error.S3Exception InvalidIdentityToken
     */
    Map<String, List<String>> sessionClaims() {
        Map<String, List<String>> kept = new TreeMap<>();
        ConditionKey.SESSION_CLAIMS.stream()
                .filter(name -> !claim(name).isEmpty())
                .forEach(name -> kept.put(prefix(issuer) + name, claim(name)));
        int bytes = kept.values().stream()
                .flatMap(List::stream)
                .mapToInt(value -> BYTES_OF_LENGTH + value.getBytes(StandardCharsets.UTF_8).length)
                .sum();
        if (bytes > MAX_SESSION_BYTES) {
            throw S3Error.INVALID_IDENTITY_TOKEN.failure(
                    "The claims %s have %d bytes together, and may have %d",
                    ConditionKey.SESSION_CLAIMS, bytes, MAX_SESSION_BYTES);
        }
        return kept;
    }
}
