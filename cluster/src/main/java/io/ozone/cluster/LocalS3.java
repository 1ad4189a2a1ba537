package io.ozone.cluster;

import io.ozone.cli.S3Secrets;
import io.ozone.cli.apply.Declaration;
import io.ozone.client.BucketChange;
import io.ozone.client.OzoneClient;
import io.ozone.cluster.node.FirstAdministrator;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.s3.S3Settings;
import io.ozone.s3.store.ObjectStore;
import io.ozone.s3.store.OzoneObjectStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What {@code ozone local} sets up for S3 clients, and tells about it: a key pair, its administrator, and buckets. */
@NullMarked
final class LocalS3 {
    private final String accessKey;
    private final @Nullable String givenSecret;
    /** The output of a container goes to a log, where a secret from its environment must not appear. */
    private final boolean showsSecret;

    private final String region;
    private final List<String> buckets;
    private final Optional<Declaration> declaration;
    private volatile String secretKey = LocalKeyPair.PUBLIC_SECRET;
    /** Whether an operator has deleted the access key. */
    private volatile boolean revoked;

    LocalS3(
            @Nullable String accessKey,
            @Nullable String secretKey,
            String region,
            List<String> buckets,
            Optional<Declaration> declaration) {
        this.declaration = declaration;
        // Not its settings: like those of a site file, they may name the directories of this host's real cluster.
        Environment environment = Environment.ofProcess();
        this.accessKey = accessKey != null
                ? accessKey
                : environment.secret(FirstAdministrator.ACCESS_KEY).orElse(LocalKeyPair.PUBLIC_ACCESS_KEY);
        this.givenSecret = secretKey != null
                ? secretKey
                : environment.secret(FirstAdministrator.SECRET_KEY).orElse(null);
        this.showsSecret = secretKey != null || givenSecret == null;
        this.region = region;
        this.buckets = buckets;
    }

    void check() {
        if (accessKey.isEmpty() || "".equals(givenSecret)) {
            throw ErrorCode.INVALID_ARGUMENT.failure("--s3-access-key and --s3-secret-key must not be empty");
        }
    }

    void prepare(EmbeddedCluster cluster) {
        try {
            installKeyPair(cluster);
            new LocalAdministrator(cluster, accessKey).appoint();
            buckets.forEach(bucket -> createBucket(cluster, bucket));
            declaration.ifPresent(file -> {
                try (OzoneClient client = cluster.client()) {
                    file.applyOnce(client, cluster.gatewaySettings(), accessKey);
                }
            });
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.READ_ONLY) {
                throw e;
            }
            throw new OzoneException(e.code(), e.getMessage() + ". To do that, start once with --no-s3g", e);
        }
    }

    private void installKeyPair(EmbeddedCluster cluster) {
        try (OzoneClient client = cluster.client()) {
            if (isSecure(cluster)) {
                secretKey = LocalKeyPair.install(cluster.directory(), client, accessKey, givenSecret);
            } else {
                secretKey = givenSecret == null ? LocalKeyPair.PUBLIC_SECRET : givenSecret;
                if (!LocalAdministrator.isRevoked(cluster, accessKey)) {
                    LocalKeyPair.overwrite(cluster.directory(), client, accessKey, secretKey);
                }
            }
            revoked = !S3Secrets.exists(client, accessKey);
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure("The S3 key pair can't be stored: %s", IoReason.of(e));
        }
    }

    private void createBucket(EmbeddedCluster cluster, String bucket) {
        try (ObjectStore store = OzoneObjectStore.connect(
                cluster.gatewaySettings(), ClientCredentials.ofMember(cluster.clientSettings()))) {
            if (isSecure(cluster)) {
                // This client is an administrator but no gateway, so it would have only the rights of that user.
                store.createBucket(bucket, List.of());
                try (OzoneClient client = cluster.client()) {
                    client.setBucket(
                            cluster.gatewaySettings().get(S3Settings.VOLUME_NAME),
                            bucket,
                            BucketChange.NONE.withOwner(accessKey));
                }
            } else {
                store.as(accessKey).createBucket(bucket, List.of());
            }
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.BUCKET_ALREADY_EXISTS) {
                throw e;
            }
        }
    }

    private static boolean isSecure(EmbeddedCluster cluster) {
        return cluster.clientSettings().get(SecuritySettings.ENABLED);
    }

    FirstSteps.S3Access access(EmbeddedCluster cluster) {
        return new FirstSteps.S3Access(cluster.s3Endpoint().toString(), accessKey, shownSecret(), region);
    }

    void describe(EmbeddedCluster cluster, PrintWriter out) {
        out.printf("  S3          %s%n", cluster.s3Endpoint());
        out.printf("              access key %s, secret key %s, region %s%n", accessKey, shownSecret(), region);
        if (revoked) {
            out.printf("              This key was deleted. 'ozone iam key create %s' creates another.%n", accessKey);
        } else if (isSecure(cluster)) {
            out.printf(
                    "              %s%n",
                    secretKey.equals(LocalKeyPair.PUBLIC_SECRET)
                            ? "This key pair is public, and valid unless it was replaced. Start once with --s3-secret-key to replace it."
                            : "This key pair is valid unless it was replaced, and is kept in "
                                    + cluster.directory().resolve(LocalKeyPair.FILE));
        }
        new LocalAdministrator(cluster, accessKey)
                .warnings()
                .forEach(warning -> out.printf("              %s%n", warning));
        cluster.consoleUrl().ifPresent(url -> out.printf("  Console     %s   sign in with this key pair%n", url));
    }

    private String shownSecret() {
        return revoked ? "(deleted)" : showsSecret ? secretKey : "YOUR_SECRET";
    }
}
