package io.ozone.integration.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.OzoneClient;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.cluster.node.FirstAdministrator;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.tls.Role;
import io.ozone.harness.Invocation;
import io.ozone.integration.security.SecureS3;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** A secure cluster with an administrator of its own, for the tests of two sites. */
final class Site implements AutoCloseable {
    static final String ADMIN = "admin";

    final EmbeddedCluster cluster;
    final OzoneClient client;
    final S3Client s3;

    Site(Path directory, Map<String, String> settings) throws Exception {
        EmbeddedCluster.Builder builder = EmbeddedCluster.at(directory)
                .ephemeralPorts()
                .datanodes(1)
                .set("ozone.cli.request.timeout", "2m")
                .set("ozone.security.enabled", "true")
                .set("ozone.acl.enabled", "true")
                .set("ozone.http.policy", "HTTPS_ONLY")
                .set("ozone.s3g.remote.networks", "127.0.0.0/8");
        settings.forEach(builder::set);
        cluster = builder.start();
        cluster.awaitWritable(Duration.ofMinutes(3));
        client = cluster.client();
        String secret = "secret-of-" + directory.getFileName() + "-administrator";
        client.setS3Secret(ADMIN, secret, "");
        FirstAdministrator.appoint(client, ADMIN);
        s3 = SecureS3.client(cluster, ADMIN, secret);
    }

    Invocation attempt(String line) {
        return Invocation.of(cluster.clientSettings(), line);
    }

    String run(String line) {
        Invocation done = attempt(line);
        assertThat(done.exitCode()).as("%s: %s%s", line, done.out(), done.err()).isZero();
        return done.out();
    }

    /** Registers the other site, with a key of that site. */
    void addRemote(String name, Site other, String accessId, String secret) throws IOException {
        String chain = Files.readString(
                ClientCredentials.file(other.cluster.directory().resolve("s3g"), Role.S3_GATEWAY));
        String end = "-----END CERTIFICATE-----";
        String root = chain.substring(
                chain.lastIndexOf("-----BEGIN CERTIFICATE-----"), chain.lastIndexOf(end) + end.length());
        run("mirror remote add %s %s --site --access-key %s --secret-file %s --ca-file %s"
                .formatted(
                        name,
                        other.cluster.s3Endpoint(),
                        accessId,
                        Files.writeString(cluster.directory().resolve("secret.txt"), secret),
                        Files.writeString(cluster.directory().resolve("root.pem"), root)));
    }

    String put(String bucket, String key, String content) {
        return s3.putObject(request -> request.bucket(bucket).key(key), RequestBody.fromString(content))
                .versionId();
    }

    String get(String bucket, String key) {
        return s3.getObjectAsBytes(request -> request.bucket(bucket).key(key)).asUtf8String();
    }

    @Override
    public void close() {
        s3.close();
        client.close();
        cluster.close();
    }
}
