package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** S3 over HTTPS, without a proxy in front. */
@Tag("slow")
class HttpsGatewayTest {
    private static final String PASSWORD = "changeit";

    @Test
    void objectsAreStoredAndReadThroughBothPorts(@TempDir Path directory) throws Exception {
        Path store = directory.resolve("keys");
        String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool")
                + " -genkeypair -alias s3 -keyalg EC -dname CN=s3 -ext san=ip:127.0.0.1 -storepass " + PASSWORD
                + " -keystore " + store;
        assertThat(new ProcessBuilder(keytool.split(" ")).inheritIO().start().waitFor())
                .isZero();
        try (TestGateway gateway = new TestGateway(Map.of(
                        "ozone.http.policy",
                        "HTTP_AND_HTTPS",
                        "ssl.server.keystore.location",
                        store.toString(),
                        "ssl.server.keystore.password",
                        PASSWORD));
                S3Client secure = client(gateway.gateway.addresses(), store)) {
            secure.createBucket(bucket -> bucket.bucket("bucket"));
            secure.putObject(object -> object.bucket("bucket").key("a b"), RequestBody.fromString("content"));
            assertThat(gateway.s3
                            .getObjectAsBytes(object -> object.bucket("bucket").key("a b"))
                            .asUtf8String())
                    .isEqualTo("content");
            assertThat(secure.getObjectAsBytes(object -> object.bucket("bucket").key("a b"))
                            .asUtf8String())
                    .isEqualTo("content");

            secure.putBucketPolicy(put -> put.bucket("bucket").policy("""
                    {"Statement": {"Effect": "Deny", "Principal": "*", "Action": "s3:GetObject",
                      "Resource": "arn:aws:s3:::bucket/*", "Condition": {"NumericEquals": {"s3:TlsVersion": 1.3}}}}
                    """));
            GatewayTest.assertError(
                    403,
                    "AccessDenied",
                    () -> secure.getObjectAsBytes(
                            object -> object.bucket("bucket").key("a b")));
        }
    }

    private static S3Client client(List<String> addresses, Path store) throws Exception {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry(
                "s3",
                KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray()).getCertificate("s3"));
        trust.init(trusted);
        return S3Client.builder()
                .endpointOverride(URI.create("https://" + addresses.get(1)))
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(TestGateway.ACCESS_ID, TestGateway.SECRET)))
                .httpClient(UrlConnectionHttpClient.builder()
                        .tlsTrustManagersProvider(trust::getTrustManagers)
                        .build())
                .build();
    }
}
