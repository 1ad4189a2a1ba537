package io.ozone.integration.s3;

import io.ozone.client.OzoneClient;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.s3.S3Settings;
import io.ozone.s3.store.ObjectStore;
import io.ozone.s3.store.OzoneObjectStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;

/** The one cluster that all classes of this package ask: started by the first, and closed when all tests are done. */
final class SharedCluster extends SharedGateway {
    private final Path directory;
    private final EmbeddedCluster cluster;

    private SharedCluster(Path directory, EmbeddedCluster cluster) {
        super(cluster.s3Endpoint());
        this.directory = directory;
        this.cluster = cluster;
    }

    static SharedCluster start() {
        Path directory;
        try {
            directory = Files.createTempDirectory("s3-conformance");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        EmbeddedCluster cluster = EmbeddedCluster.at(directory)
                .ephemeralPorts()
                .set("ozone.lifecycle.service.interval", "1s")
                .set("ozone.s3g.access.log.delivery.interval", "500ms")
                .start();
        cluster.awaitWritable(Duration.ofSeconds(60));
        try (OzoneClient client = cluster.client()) {
            for (AwsBasicCredentials user : List.of(OWNER, OTHER)) {
                client.setS3Secret(user.accessKeyId(), user.secretAccessKey(), user.accessKeyId());
            }
        }
        return new SharedCluster(directory, cluster);
    }

    /** Hands the cluster to whoever has a parameter for it. */
    static final class Extension implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == SharedCluster.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return Backend.CLUSTER.gateway(context);
        }
    }

    String address(String name) {
        return cluster.address(name);
    }

    /** A Java client of the cluster; to be closed. */
    OzoneClient ozone() {
        return cluster.client();
    }

    /** The store as a gateway has it, with the buckets of another volume; to be closed. */
    ObjectStore store(String volume) {
        return OzoneObjectStore.connect(cluster.clientSettings().with(S3Settings.VOLUME_NAME, volume), null);
    }

    @Override
    public void close() {
        super.close();
        cluster.close();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
