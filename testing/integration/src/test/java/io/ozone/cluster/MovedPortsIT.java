package io.ozone.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.common.erasure.Schemes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster with ephemeral ports takes new ones if other programs have taken the former ones. */
final class MovedPortsIT {
    private static final List<String> SCHEMES = List.of("3", "xor-2-1");

    @TempDir
    Path directory;

    @Test
    void keysCanBeReadAsSoonAsTheClusterIsUp() throws IOException {
        byte[] content = new byte[2_500_000];
        new Random(1).nextBytes(content);
        try (EmbeddedCluster cluster = start();
                OzoneClient client = cluster.client()) {
            client.createVolume("v1", VolumeOptions.DEFAULT);
            client.createBucket("v1", "b1", BucketOptions.DEFAULT);
            for (String scheme : SCHEMES) {
                PutOptions options = PutOptions.DEFAULT.withReplication(Schemes.parse(scheme));
                client.bucket("v1", "b1").put(scheme, ByteBuffer.wrap(content), options);
            }
            cluster.kill();
        }
        forgetPortsOfDatanodes();

        try (EmbeddedCluster cluster = start();
                OzoneClient client = cluster.client()) {
            OzoneBucket bucket = client.bucket("v1", "b1");
            for (String scheme : SCHEMES) {
                try (InputStream in = bucket.get(scheme)) {
                    assertThat(in).as(scheme).hasBinaryContent(content);
                }
            }
        }
    }

    private EmbeddedCluster start() {
        EmbeddedCluster cluster = EmbeddedCluster.at(directory)
                .ephemeralPorts()
                .datanodes(3)
                .withoutS3()
                .start();
        cluster.awaitWritable(Duration.ofMinutes(2));
        return cluster;
    }

    private void forgetPortsOfDatanodes() throws IOException {
        Path ports = directory.resolve(ClusterFiles.PORTS);
        Files.writeString(ports, Files.readString(ports).replaceAll("(?m)^datanode.*$", ""));
    }
}
