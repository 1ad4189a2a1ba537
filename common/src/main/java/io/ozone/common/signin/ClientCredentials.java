package io.ozone.common.signin;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.kerberos.KerberosLogin;
import io.ozone.common.login.DelegationToken;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.KerberosSettings;
import io.ozone.common.settings.OmEndpoints;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Pem;
import io.ozone.common.tls.Role;
import io.ozone.common.tls.Trust;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds what a command or program on this host shows to a secure cluster. */
public final class ClientCredentials {
    private static final Logger LOG = LoggerFactory.getLogger(ClientCredentials.class);
    private static final String TOKEN_VARIABLE = "OZONE_TOKEN_FILE";

    /** A daemon's certificates lie below one of these. */
    private static final List<String> DIRECTORIES =
            List.of("ozone.metadata.dirs", "ozone.om.db.dirs", "ozone.scm.db.dirs");

    /** The first one that is found; administrators can do the most with OM's and SCM's. */
    private static final List<Role> ROLES = List.of(Role.OM, Role.SCM, Role.S3_GATEWAY);

    private ClientCredentials() {}

    /**
     * The first of these that there is: a delegation token, an access key with an S3 endpoint, a daemon's certificate
     * that this user can read, a Kerberos login. Null when security is off, which a token or an endpoint overrules
     * unless the settings say so.
     *
     * @throws io.ozone.common.error.OzoneException PERMISSION_DENIED when this user has nothing to show
     */
    public static Credentials of(Settings settings) {
        return of(settings, System.getenv());
    }

    /** The same with these environment variables. */
    public static Credentials of(Settings settings, Map<String, String> environment) {
        boolean secure = settings.get(SecuritySettings.ENABLED);
        if (!secure && settings.isSet(SecuritySettings.ENABLED)) {
            return null;
        }
        Optional<Path> token = tokenFile(settings, environment);
        if (token.isPresent()) {
            return Logins.with(DelegationToken.read(token.get()), OmEndpoints.named(settings));
        }
        Environment variables = new Environment(environment);
        Optional<KeyProof> key = KeyProof.find(settings, variables);
        if (key.isPresent()) {
            return Logins.with(key.get(), OmEndpoints.named(settings));
        }
        if (!secure && KeyProof.endpoints(settings, variables).isEmpty()) {
            return null;
        }
        return certificate(settings).orElseGet(() -> kerberos(settings, certificates(settings)));
    }

    /** For the calls of a node to its own cluster. A key or token in the shell that has started it is not for them. */
    public static Credentials ofMember(Settings settings) {
        return settings.get(SecuritySettings.ENABLED) ? certificate(settings).orElseGet(() -> of(settings)) : null;
    }

    private static Optional<Credentials> certificate(Settings settings) {
        return certificates(settings).stream()
                .filter(Files::isReadable)
                .findFirst()
                .map(ClientCredentials::read);
    }

    /** As {@link #of}; empty when this user has nothing to show, or is refused. */
    public static Optional<Credentials> find(Settings settings) {
        try {
            return Optional.ofNullable(of(settings));
        } catch (OzoneException e) {
            if (e.code() == ErrorCode.PERMISSION_DENIED) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static Credentials kerberos(Settings settings, List<Path> certificates) {
        List<Path> keytab = settings.get(KerberosSettings.CLIENT_KEYTAB);
        KerberosLogin login;
        try {
            login = keytab.isEmpty()
                    ? KerberosLogin.fromTicketCache()
                    : KerberosLogin.fromKeytab(settings.get(KerberosSettings.CLIENT_PRINCIPAL), keytab.get(0));
        } catch (OzoneException e) {
            throw keytab.isEmpty() ? nothing(certificates, e) : e;
        }
        List<String> addresses = OmEndpoints.named(settings);
        return Logins.with(
                login,
                settings.get(KerberosSettings.OM_PRINCIPAL),
                addresses.isEmpty() ? List.of(OmEndpoints.LOCAL) : addresses);
    }

    /** Whether a token or an S3 endpoint says where the cluster is. */
    public static boolean nameCluster(Settings settings) {
        return tokenFile(settings).isPresent()
                || !KeyProof.endpoints(settings, Environment.ofProcess()).isEmpty();
    }

    /** The file with the user's delegation token, when one is named. */
    public static Optional<Path> tokenFile(Settings settings) {
        return tokenFile(settings, System.getenv());
    }

    private static Optional<Path> tokenFile(Settings settings, Map<String, String> environment) {
        return settings.get(SecuritySettings.TOKEN_FILE).stream()
                .findFirst()
                .or(() -> Optional.ofNullable(environment.get(TOKEN_VARIABLE))
                        .filter(text -> !text.isBlank())
                        .map(Path::of));
    }

    private static List<Path> certificates(Settings settings) {
        List<Path> candidates = new ArrayList<>(settings.get(SecuritySettings.CERTIFICATE_FILE));
        for (String name : DIRECTORIES) {
            settings.text(name).stream()
                    .flatMap(text -> Stream.of(text.split(",")))
                    .map(String::strip)
                    .filter(text -> !text.isEmpty())
                    .forEach(text -> ROLES.forEach(role -> candidates.add(file(Units.parsePath(text), role))));
        }
        return candidates;
    }

    private static OzoneException nothing(List<Path> certificates, OzoneException kerberos) {
        String user = System.getProperty("user.name");
        return ErrorCode.PERMISSION_DENIED.failure(
                "The cluster is secure, and '%s' has nothing to sign in with. There is no access key: it needs"
                        + " OZONE_S3_ENDPOINT, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY."
                        + " There is no token: neither %s nor %s"
                        + " names a file. There is no certificate that '%s' can read%s. %s. Or have an"
                        + " administrator run 'ozone sh token get --user %s -t FILE', and set %s=FILE",
                user,
                TOKEN_VARIABLE,
                SecuritySettings.TOKEN_FILE.name(),
                user,
                certificates.isEmpty()
                        ? ""
                        : " at " + certificates.stream().map(Path::toString).collect(Collectors.joining(", ")),
                kerberos.getMessage(),
                user,
                TOKEN_VARIABLE);
    }

    /** Where a daemon with this metadata directory keeps its key and certificate. */
    public static Path file(Path directory, Role role) {
        return directory.resolve("certs").resolve(role.label() + ".pem");
    }

    /** The daemon renews its certificate, and a client may run for longer than one is valid. */
    private static Credentials read(Path file) {
        try {
            AtomicReference<FileTime> seen = new AtomicReference<>(Files.getLastModifiedTime(file));
            Pem own = parse(file);
            Credentials credentials = new Credentials(own, Trust.of(own));
            return credentials.checkedBy(() -> renew(credentials, file, seen));
        } catch (IOException | GeneralSecurityException | IndexOutOfBoundsException e) {
            throw ErrorCode.CONFIGURATION.failure("The certificate %s can't be used: %s", file, e.getMessage());
        }
    }

    private static void renew(Credentials credentials, Path file, AtomicReference<FileTime> seen) {
        try {
            FileTime changed = Files.getLastModifiedTime(file);
            if (!changed.equals(seen.getAndSet(changed))) {
                credentials.renew(parse(file));
            }
        } catch (IOException | GeneralSecurityException e) {
            LOG.warn("The old certificate stays in use, since {} can't be read: {}", file, e.getMessage());
        }
    }

    private static Pem parse(Path file) throws IOException, GeneralSecurityException {
        return Pem.read(file);
    }
}
