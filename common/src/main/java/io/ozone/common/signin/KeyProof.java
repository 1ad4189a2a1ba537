package io.ozone.common.signin;

import com.google.common.util.concurrent.Uninterruptibles;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.error.OzoneException;
import io.ozone.common.login.SealedLogin;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.text.TextFile;
import io.ozone.wire.security.KeyLoginReply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Signs in at an S3 gateway, with an access key, a session or a web identity. */
@NullMarked
final class KeyProof {
    private static final String ENDPOINT_VARIABLE = "OZONE_S3_ENDPOINT";
    private static final String TOKEN_FILE_VARIABLE = "AWS_WEB_IDENTITY_TOKEN_FILE";
    private static final int ROUNDS = 4;
    private static final int OM_PORT = 9862;

    private final List<StsEndpoint> endpoints;
    private final Function<StsEndpoint, AwsCredentials> credentials;

    private KeyProof(List<String> endpoints, Function<StsEndpoint, AwsCredentials> credentials) {
        this.endpoints = endpoints.stream().map(StsEndpoint::new).toList();
        this.credentials = credentials;
    }

    static List<String> endpoints(Settings settings, Environment environment) {
        return settings.isSet(SecuritySettings.S3_ENDPOINT)
                ? settings.get(SecuritySettings.S3_ENDPOINT)
                : environment
                        .text(ENDPOINT_VARIABLE)
                        .map(text -> List.of(text.split("[,\\s]+")))
                        .orElse(List.of());
    }

    /** Empty without an endpoint, because the variables of AWS may be meant for another store. */
    static Optional<KeyProof> find(Settings settings, Environment environment) {
        List<String> endpoints = endpoints(settings, environment);
        if (endpoints.isEmpty()) {
            return Optional.empty();
        }
        return AwsCredentials.find(settings, environment)
                .map(key -> new KeyProof(endpoints, endpoint -> key))
                .or(() -> environment
                        .text(TOKEN_FILE_VARIABLE)
                        .map(file -> new KeyProof(endpoints, endpoint -> assumeRole(endpoint, file, environment))));
    }

    /** The reply has at least one address. */
    KeyLoginReply signIn() {
        for (int round = 1; ; round++) {
            List<OzoneException> failures = new ArrayList<>();
            for (StsEndpoint endpoint : endpoints) {
                try {
                    return signIn(endpoint);
                } catch (OzoneException e) {
                    failures.add(e);
                }
            }
            Optional<OzoneException> refusal = failures.stream()
                    .filter(e -> e.code() != ErrorCode.UNREACHABLE)
                    .findFirst();
            if (refusal.isPresent() || round == ROUNDS) {
                throw refusal.orElse(failures.get(0));
            }
            Uninterruptibles.sleepUninterruptibly(round, TimeUnit.SECONDS);
        }
    }

    private KeyLoginReply signIn(StsEndpoint endpoint) {
        AwsCredentials key = credentials.apply(endpoint);
        String nonce = UUID.randomUUID().toString();
        String response = endpoint.postSigned(SealedLogin.ACTION, Map.of(SealedLogin.NONCE, nonce), key);
        KeyLoginReply reply = SealedLogin.open(StsEndpoint.element(response, SealedLogin.ELEMENT), key.secret(), nonce)
                .orElseThrow(() -> ErrorCode.PERMISSION_DENIED.failure(
                        "The server at %s does not know the secret of the %s; correct the endpoint", endpoint, key));
        return reply.getAddressesCount() > 0
                ? reply
                : reply.toBuilder()
                        .addAddresses(endpoint.host() + ":" + OM_PORT)
                        .build();
    }

    /** Reads the file each time, because Kubernetes replaces its token. */
    private static AwsCredentials assumeRole(StsEndpoint endpoint, String file, Environment environment) {
        String role = environment
                .text("AWS_ROLE_ARN")
                .orElseThrow(() -> ErrorCode.CONFIGURATION.failure(
                        "%s is set, so AWS_ROLE_ARN must name a role", TOKEN_FILE_VARIABLE));
        String token;
        try {
            token = TextFile.read(Path.of(file)).strip();
        } catch (IOException e) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s: %s can't be read: %s", TOKEN_FILE_VARIABLE, file, IoReason.of(e));
        }
        String session = environment.text("AWS_ROLE_SESSION_NAME").orElse("ozone");
        String response = endpoint.postSecret(
                "AssumeRoleWithWebIdentity",
                Map.of("RoleArn", role, "RoleSessionName", session, "WebIdentityToken", token),
                environment.text("AWS_CA_BUNDLE"));
        return new AwsCredentials(
                StsEndpoint.element(response, "AccessKeyId"),
                StsEndpoint.element(response, "SecretAccessKey"),
                StsEndpoint.element(response, "SessionToken"));
    }
}
