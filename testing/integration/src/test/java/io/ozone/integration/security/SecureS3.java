package io.ozone.integration.security;

import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.tls.Pem;
import io.ozone.common.tls.Role;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** AWS' client for the S3 gateway of a secure cluster: it trusts the cluster's root. */
public final class SecureS3 {
    private SecureS3() {}

    public static S3Client client(EmbeddedCluster cluster, String accessId, String secret) throws Exception {
        Path pem = ClientCredentials.file(cluster.directory().resolve("s3g"), Role.S3_GATEWAY);
        List<X509Certificate> chain = Pem.parse(Files.readString(pem)).certificates();
        KeyStore roots = KeyStore.getInstance(KeyStore.getDefaultType());
        roots.load(null, null);
        roots.setCertificateEntry("root", chain.get(chain.size() - 1));
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(roots);
        return S3Client.builder()
                .endpointOverride(cluster.s3Endpoint())
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .httpClientBuilder(UrlConnectionHttpClient.builder()
                        .socketTimeout(Duration.ofMinutes(2))
                        .tlsTrustManagersProvider(trust::getTrustManagers))
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(accessId, secret)))
                .build();
    }
}
