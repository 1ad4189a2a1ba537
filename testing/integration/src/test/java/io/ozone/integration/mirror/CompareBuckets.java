package io.ozone.integration.mirror;

import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.tls.Role;
import io.ozone.harness.Repository;
import io.ozone.harness.process.Shell;
import io.ozone.harness.process.Spawner;
import io.ozone.harness.store.ForeignStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs {@code testing/compare-buckets.py} for a bucket of another store and its copy. */
record CompareBuckets(ForeignStore store, EmbeddedCluster cluster, Path directory) {
    private static final Path PYTHON = Repository.cache().resolve("boto3/bin/python");

    static boolean isInstalled() {
        return Files.isExecutable(PYTHON);
    }

    Shell.Result run(String bucket, String copy) {
        try {
            Path output = Files.createTempFile(directory, "comparison", ".txt");
            Process script = Spawner.start(
                    List.of(
                            PYTHON.toString(),
                            Repository.resolve("testing/compare-buckets.py").toString(),
                            store.endpoint() + "/" + bucket,
                            cluster.s3Endpoint().resolve("/" + copy).toString()),
                    Map.of(
                            "HOME",
                            directory.toString(),
                            "PYTHONUTF8",
                            "1",
                            "AWS_EC2_METADATA_DISABLED",
                            "true",
                            "SOURCE_ACCESS_KEY",
                            ForeignStore.KEY.accessKeyId(),
                            "SOURCE_SECRET_KEY",
                            ForeignStore.KEY.secretAccessKey(),
                            "COPY_ACCESS_KEY",
                            ImportContract.USER,
                            "COPY_SECRET_KEY",
                            ImportContract.SECRET,
                            "COPY_CA_FILE",
                            writeRoot().toString()),
                    output);
            return new Shell.Result(script.waitFor(), Files.readString(output));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private Path writeRoot() throws IOException {
        String chain =
                Files.readString(ClientCredentials.file(cluster.directory().resolve("s3g"), Role.S3_GATEWAY));
        String end = "-----END CERTIFICATE-----";
        return Files.writeString(
                Files.createTempFile(directory, "root", ".pem"),
                chain.substring(
                        chain.lastIndexOf("-----BEGIN CERTIFICATE-----"), chain.lastIndexOf(end) + end.length()));
    }
}
