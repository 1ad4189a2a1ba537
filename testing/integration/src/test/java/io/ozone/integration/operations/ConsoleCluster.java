package io.ozone.integration.operations;

import io.ozone.access.BuiltInPolicy;
import io.ozone.client.OzoneClient;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.time.Clock;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Users;
import java.nio.file.Path;
import java.time.Duration;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** A cluster of one datanode with Recon, and an administrator. */
final class ConsoleCluster implements AutoCloseable {
    final EmbeddedCluster cluster;
    final OzoneClient client;
    final AwsBasicCredentials administrator;
    final S3Client s3;

    ConsoleCluster(Path directory) {
        cluster = EmbeddedCluster.at(directory)
                .ephemeralPorts()
                .withRecon()
                .datanodes(1)
                .set("ozone.s3g.mirror.threads", "0")
                .start();
        cluster.awaitWritable(Duration.ofMinutes(2));
        client = cluster.client();
        Iam iam = new Iam(client.identities(), Clock.SYSTEM);
        iam.change(rows -> Users.create(rows, "admin"));
        iam.change(rows -> Grants.attach(rows, Kind.USER, "admin", BuiltInPolicy.ADMINISTRATOR.arn()));
        AccessKeys.Created key = iam.run(rows -> AccessKeys.create(rows, "admin", 0));
        administrator = AwsBasicCredentials.create(key.key().getName(), key.secret());
        s3 = s3(administrator);
    }

    String url() {
        return cluster.consoleUrl().orElseThrow();
    }

    S3Client s3(AwsBasicCredentials key) {
        return S3Client.builder()
                .endpointOverride(cluster.s3Endpoint())
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(key))
                .forcePathStyle(true)
                .httpClient(UrlConnectionHttpClient.create())
                .build();
    }

    @Override
    public void close() {
        s3.close();
        client.close();
        cluster.close();
    }
}
