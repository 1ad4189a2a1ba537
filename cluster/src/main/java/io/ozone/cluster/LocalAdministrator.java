package io.ozone.cluster;

import io.ozone.access.Rights;
import io.ozone.cli.S3Secrets;
import io.ozone.client.OzoneClient;
import io.ozone.cluster.node.FirstAdministrator;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.s3.S3Settings;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Rows;
import io.ozone.s3.iam.Users;
import io.ozone.server.ServerSettings;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the user of the key pair of {@code ozone local} an administrator. The secret from the manual qualifies only in
 * a cluster without security that listens on loopback, where every local user can call OM as anybody anyway.
 */
final class LocalAdministrator {
    private static final Logger LOG = LoggerFactory.getLogger(LocalAdministrator.class);

    private final EmbeddedCluster cluster;
    private final String user;
    /** The users whose public secret others can use, by access id. Earlier starts may have had other options. */
    private final Map<String, String> exposed;

    LocalAdministrator(EmbeddedCluster cluster, String user) {
        this.cluster = cluster;
        this.user = user;
        this.exposed = isPrivate(cluster.gatewaySettings())
                ? Map.of()
                : cluster.om().usersWithS3Secret(LocalKeyPair.PUBLIC_SECRET);
    }

    static boolean isPrivate(Settings gateway) {
        Stream<String> plain = Stream.of(S3Settings.HTTP_ADDRESS, S3Settings.ADMIN_ADDRESS)
                .map(port -> gateway.get(port).getHostString());
        Stream<String> encrypted = Stream.of(S3Settings.HTTPS_ADDRESS, S3Settings.ADMIN_HTTPS_ADDRESS)
                .map(port -> gateway.get(port).replaceFirst(":\\d+$", ""))
                .filter(host -> !host.isEmpty());
        return !gateway.get(SecuritySettings.ENABLED)
                && Stream.concat(plain, encrypted)
                        .map(host -> ServerSettings.bindHost(gateway, host))
                        .map(host -> new InetSocketAddress(host, 0))
                        .allMatch(address ->
                                !address.isUnresolved() && address.getAddress().isLoopbackAddress());
    }

    void appoint() {
        exposed.values().forEach(this::withdraw);
        try (OzoneClient client = cluster.client()) {
            if (!exposed.containsValue(user) && S3Secrets.exists(client, user)) {
                FirstAdministrator.appoint(client, user);
            }
        } catch (OzoneException e) {
            LOG.warn("User {} was not made an administrator: {}", user, e.getMessage());
        }
    }

    /** An earlier start, on loopback or with another secret, may have appointed the user. */
    private void withdraw(String name) {
        if (isAdministrator(cluster, name)) {
            try (OzoneClient client = cluster.client()) {
                new Iam(client.identities(), Clock.SYSTEM).change(rows -> Users.withdrawFirstAdministrator(rows, name));
            }
        }
    }

    /** Whether an operator has deleted this administrator or its key. A restart must not bring it back. */
    static boolean isRevoked(EmbeddedCluster cluster, String accessKey) {
        try (OzoneClient client = cluster.client()) {
            return !S3Secrets.exists(client, accessKey)
                    && (isAdministrator(cluster, accessKey)
                            || new Iam(client.identities(), Clock.SYSTEM)
                                    .run(rows -> Users.wasFirstAdministrator(rows, accessKey)));
        }
    }

    /** What the operator must know about the keys. A group may make its user an administrator. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        exposed.forEach((accessId, name) -> warnings.add(warning(accessId, name)));
        try (OzoneClient client = cluster.client()) {
            warnings.addAll(new Iam(client.identities(), Clock.SYSTEM).run(this::changedKeys));
        }
        return warnings;
    }

    /** What a stranger can have done with the public secret, and what outlasts that secret. */
    private List<String> changedKeys(Rows rows) {
        Stream<String> inactive = rows.find(Kind.USER, user).stream()
                .flatMap(row -> AccessKeys.of(rows, user).stream())
                .filter(key -> key.getName().equals(user) && key.getKey().getInactive())
                .map(key -> "This key is inactive. 'ozone iam key enable " + user + "' activates it.");
        Stream<String> created = Stream.of(user, LocalKeyPair.PUBLIC_ACCESS_KEY)
                .distinct()
                .filter(name -> Users.hasCreatedKeys(rows, name) && !isAdministrator(cluster, name))
                .map(name -> "WARNING: somebody has created keys as " + name + ", so no start makes that user an"
                        + " administrator. See 'ozone iam key list'.");
        return Stream.concat(inactive, created).toList();
    }

    private String warning(String accessId, String name) {
        boolean administers = isAdministrator(cluster, name);
        if (!accessId.equals(user)) {
            return "WARNING: the %s %s still has the public secret. Run 'ozone s3 revokesecret --user %s'."
                    .formatted(administers ? "administrator" : "user", name, accessId);
        }
        return administers
                ? "WARNING: this user has the public secret, and is an administrator. Start with a new --s3-secret-key."
                : "This user has the public secret, so it is no administrator. Start with a new --s3-secret-key to get one.";
    }

    private static boolean isAdministrator(EmbeddedCluster cluster, String user) {
        try (OzoneClient client = cluster.client()) {
            return Rights.of(client.identities().principal(Kind.USER.row(user))).isAdministrator();
        }
    }
}
