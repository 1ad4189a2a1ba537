package io.ozone.s3.oidc;

import io.ozone.access.policy.Arns;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.Settings;
import io.ozone.s3.S3Settings;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Providers;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The console as a client of a provider.
 *
 * @param secret empty = a public client
 * @param scope names with blanks between them
 * @param roleArns in the order in which they are tried
 */
public record ClientRegistration(String issuer, String id, String secret, String scope, List<String> roleArns) {
    /**
     * Empty when the settings name no issuer.
     *
     * @throws io.ozone.common.error.OzoneException CONFIGURATION
     */
    public static Optional<ClientRegistration> of(Settings settings) {
        String issuer = settings.get(S3Settings.CONSOLE_OIDC_ISSUER);
        if (issuer.isEmpty()) {
            return Optional.empty();
        }
        if (!Providers.isSafe(issuer)) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s is '%s', and must be an https URL; http works only on loopback",
                    S3Settings.CONSOLE_OIDC_ISSUER.name(), issuer);
        }
        String id = settings.get(S3Settings.CONSOLE_OIDC_CLIENT_ID);
        List<String> roles = settings.get(S3Settings.CONSOLE_OIDC_ROLES);
        if (id.isEmpty() || roles.isEmpty()) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s is set, so %s and %s must be set too",
                    S3Settings.CONSOLE_OIDC_ISSUER.name(),
                    S3Settings.CONSOLE_OIDC_CLIENT_ID.name(),
                    S3Settings.CONSOLE_OIDC_ROLES.name());
        }
        String file = settings.get(S3Settings.CONSOLE_OIDC_SECRET_FILE);
        String secret =
                file.isEmpty() ? "" : Environment.readSecret(S3Settings.CONSOLE_OIDC_SECRET_FILE.name(), Path.of(file));
        String scope = Stream.concat(Stream.of("openid"), settings.get(S3Settings.CONSOLE_OIDC_SCOPES).stream())
                .distinct()
                .collect(Collectors.joining(" "));
        List<String> arns = roles.stream()
                .map(role -> role.startsWith("arn:") ? Arns.local(role) : Kind.ROLE.arn(role))
                .toList();
        return Optional.of(new ClientRegistration(issuer, id, secret, scope, arns));
    }

    public String providerHost() {
        return URI.create(issuer).getHost();
    }

    /** Without the secret. */
    @Override
    public String toString() {
        return id + " at " + issuer;
    }
}
