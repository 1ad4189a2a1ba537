package io.ozone.integration.access;

import io.ozone.access.policy.Arns;
import io.ozone.client.OzoneClient;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Pem;
import io.ozone.common.tls.Role;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Users;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.sts.StsClient;

/**
 * The ways into a secure cluster.
 *
 * @param administrator signs in with a daemon's certificate
 */
public record SecureEndpoints(OzoneClient administrator, URI s3, X509Certificate root) {
    /** @param certificate the PEM file of any daemon */
    public static SecureEndpoints of(OzoneClient administrator, URI s3, Path certificate) {
        try {
            return new SecureEndpoints(
                    administrator, s3, Pem.read(certificate).certificates().getLast());
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    static SecureEndpoints of(EmbeddedCluster cluster) {
        return of(
                cluster.client(),
                cluster.s3Endpoint(),
                ClientCredentials.file(cluster.directory().resolve("s3g"), Role.S3_GATEWAY));
    }

    /** With one datanode, and with gateways that cache no rules. */
    static EmbeddedCluster.Builder cluster(Path directory) {
        return EmbeddedCluster.at(directory)
                .ephemeralPorts()
                .datanodes(1)
                .set("ozone.cli.request.timeout", "2m")
                .set("ozone.security.enabled", "true")
                .set("ozone.http.policy", "HTTPS_ONLY")
                .set("ozone.s3g.secret.cache.time", "0s")
                .set("ozone.s3g.access.cache.time", "0s");
    }

    Iam iam() {
        return new Iam(administrator.identities(), Clock.SYSTEM);
    }

    AwsBasicCredentials createUser(String name) {
        iam().change(rows -> Users.create(rows, name));
        AccessKeys.Created key = iam().run(rows -> AccessKeys.create(rows, name, 0));
        return AwsBasicCredentials.create(key.key().getName(), key.secret());
    }

    /** @param statements with single quotes */
    void setPolicy(Kind kind, String name, List<String> statements) {
        iam().change(rows -> Grants.putInline(rows, kind, name, "test", policy(statements)));
    }

    static String policy(List<String> statements) {
        return ("{'Version':'2012-10-17','Statement':[" + String.join(",", statements) + "]}").replace('\'', '"');
    }

    /** @param key null = anonymous */
    S3Client s3Client(AwsCredentials key) {
        return S3Client.builder()
                .endpointOverride(s3)
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .httpClientBuilder(http())
                .credentialsProvider(key == null ? AnonymousCredentialsProvider.create() : () -> key)
                .build();
    }

    /** @param policy null = none */
    AwsSessionCredentials assumeRole(AwsCredentials key, String role, String policy) {
        try (StsClient sts = StsClient.builder()
                .endpointOverride(s3)
                .region(Region.US_EAST_1)
                .httpClientBuilder(http())
                .credentialsProvider(() -> key)
                .build()) {
            var issued = sts.assumeRole(r -> r.roleArn(Arns.withAccount(Arns.role(role)))
                            .roleSessionName("job")
                            .policy(policy))
                    .credentials();
            return AwsSessionCredentials.create(issued.accessKeyId(), issued.secretAccessKey(), issued.sessionToken());
        }
    }

    /** All that a native client needs: no address of an OM, and no certificate. */
    Settings settingsOf(AwsCredentials key) {
        return Settings.defaults()
                .with("ozone.client.s3.endpoint", s3.toString())
                .with("ozone.client.s3.access.key", key.accessKeyId())
                .with("ozone.client.s3.secret.key", key.secretAccessKey())
                .with(
                        "ozone.client.s3.session.token",
                        key instanceof AwsSessionCredentials session ? session.sessionToken() : "");
    }

    OzoneClient connect(AwsCredentials key) {
        return OzoneClient.connect(settingsOf(key));
    }

    private UrlConnectionHttpClient.Builder http() {
        try {
            KeyStore roots = KeyStore.getInstance(KeyStore.getDefaultType());
            roots.load(null, null);
            roots.setCertificateEntry("root", root);
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(roots);
            return UrlConnectionHttpClient.builder()
                    .socketTimeout(Duration.ofMinutes(2))
                    .tlsTrustManagersProvider(trust::getTrustManagers);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
