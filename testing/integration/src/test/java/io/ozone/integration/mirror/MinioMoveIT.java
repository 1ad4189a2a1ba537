package io.ozone.integration.mirror;

import static io.ozone.integration.mirror.PlainClients.LONGEST_WAIT;
import static io.ozone.integration.mirror.PlainClients.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ozone.client.OzoneClient;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.harness.Invocation;
import io.ozone.harness.Repository;
import io.ozone.harness.process.Spawner;
import io.ozone.harness.store.ForeignStore;
import io.ozone.harness.store.Minio;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * A MinIO server with users, policies and service accounts is moved while an application reads and writes. The
 * application changes only its endpoint. The test prints the longest wait, and no timing decides it.
 */
@Tag("soak")
@Timeout(900)
@EnabledIf(value = "isInstalled", disabledReason = "run 'testing/install-programs minio', and the same for mc")
final class MinioMoveIT {
    private static final Path MC = Repository.cache().resolve("mc/bin/mc");
    private static final String ROOT = ForeignStore.KEY.accessKeyId();
    private static final String ROOT_SECRET = ForeignStore.KEY.secretAccessKey();
    private static final String POLICY = """
            {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": ["s3:*"], "Resource": [
              "arn:aws:s3:::plain", "arn:aws:s3:::plain/*", "arn:aws:s3:::versioned", "arn:aws:s3:::versioned/*"]}]}""";

    @TempDir
    Path directory;

    private final Minio server = new Minio();
    private String address;
    private int logs;

    static boolean isInstalled() {
        return Minio.isInstalled() && Files.isExecutable(MC);
    }

    /** The application's service account. Its requests wait while the operator changes the endpoint. */
    private static final class Application implements KeyHistories.Endpoints {
        private final ReadWriteLock endpoint = new ReentrantReadWriteLock(true);
        private final AtomicLong longestNanos = new AtomicLong();
        private S3Client s3;

        Application(String address) {
            s3 = clientOf(address, "app");
        }

        @Override
        public <T> T call(Function<S3Client, T> request) {
            long begun = System.nanoTime();
            endpoint.readLock().lock();
            try {
                return patiently(() -> request.apply(s3));
            } finally {
                endpoint.readLock().unlock();
                longestNanos.accumulateAndGet(System.nanoTime() - begun, Math::max);
            }
        }

        void move(String address, Runnable meanwhile) {
            endpoint.writeLock().lock();
            try {
                meanwhile.run();
                s3.close();
                s3 = clientOf(address, "app");
            } finally {
                endpoint.writeLock().unlock();
            }
        }
    }

    private static S3Client clientOf(String address, String accessId) {
        return PlainClients.of(address, accessId, accessId + "-secret");
    }

    @AfterEach
    void stopServer() throws IOException {
        server.close();
    }

    @Test
    void anApplicationChangesOnlyItsEndpointAndSeesNoWrongAnswer() throws Exception {
        server.start(directory.resolve("minio"));
        address = server.endpoint().getAuthority();
        Path export = createBucketsAndIdentities();
        Application application = new Application(address);
        KeyHistories plain = new KeyHistories("plain", 200);
        KeyHistories versioned = new KeyHistories("versioned", 200);
        List<KeyHistories> both = List.of(plain, versioned);
        both.forEach(histories -> histories.change(application, 300));

        try (EmbeddedCluster cluster = startCluster();
                OzoneClient client = cluster.client()) {
            String gateway = cluster.s3Endpoint().getAuthority();
            client.setS3Secret(ROOT, ROOT_SECRET, "");
            Path secret = Files.writeString(directory.resolve("secret"), ROOT_SECRET);
            run(cluster, "iam import " + export);
            run(
                    cluster,
                    "mirror remote add old http://%s --access-key %s --secret-file %s"
                            .formatted(address, ROOT, secret));
            run(cluster, "mirror create --all old --owner " + ROOT + " --wait");
            application.longestNanos.set(0);
            both.forEach(histories -> histories.start(application));
            try {
                awaitRequests(both);
                application.move(gateway, () -> run(cluster, "mirror promote --all old --read-through"));
                awaitRequests(both);
                await().atMost(LONGEST_WAIT)
                        .untilAsserted(
                                () -> assertThat(client.mirrors("s3v").list()).isEmpty());
                stopServer();
                awaitRequests(both);
            } finally {
                both.forEach(KeyHistories::stop);
            }
            System.out.printf(
                    "The longest wait of %d requests was %d ms%n",
                    plain.requests() + versioned.requests(),
                    Duration.ofNanos(application.longestNanos.get()).toMillis());

            plain.checkAll(application, false);
            versioned.checkAll(application, true);
            assertThatThrownBy(() -> application.call(s3 -> s3.listObjectsV2(request -> request.bucket("private"))))
                    .hasMessageContaining("Status Code: 403");
            try (S3Client user = clientOf(gateway, "alice")) {
                assertThat(user.listObjectsV2(request -> request.bucket("private"))
                                .keyCount())
                        .isZero();
            }
        }
    }

    private static void awaitRequests(List<KeyHistories> all) {
        for (KeyHistories histories : all) {
            long before = histories.requests();
            await().atMost(LONGEST_WAIT).until(() -> histories.requests() > before + 200);
        }
    }

    private EmbeddedCluster startCluster() {
        EmbeddedCluster cluster = EmbeddedCluster.at(directory.resolve("cluster"))
                .ephemeralPorts()
                .datanodes(1)
                .set("ozone.cli.request.timeout", "2m")
                .set("ozone.acl.enabled", "true")
                .set("ozone.s3g.remote.networks", "127.0.0.0/8")
                .start();
        cluster.awaitWritable(LONGEST_WAIT);
        return cluster;
    }

    private static void run(EmbeddedCluster cluster, String line) {
        Invocation done = Invocation.of(cluster.clientSettings(), line);
        assertThat(done.exitCode()).as("%s: %s%s", line, done.out(), done.err()).isZero();
    }

    /** Returns MinIO's export of them. */
    private Path createBucketsAndIdentities() throws Exception {
        mc("mb old/plain old/private");
        mc("mb --with-versioning old/versioned");
        Path policy = Files.writeString(directory.resolve("policy.json"), POLICY);
        Path wide = Files.writeString(directory.resolve("wide.json"), POLICY.replace(":::plain", ":::p*"));
        mc("admin policy create old wide " + wide);
        mc("admin user add old alice alice-secret");
        mc("admin policy attach old wide --user alice");
        mc("admin user svcacct add old alice --access-key app --secret-key app-secret --policy " + policy);
        Path export = directory.resolve("export.zip");
        mc("admin cluster iam export old --output " + export);
        return export;
    }

    private void mc(String line) throws Exception {
        List<String> command = new ArrayList<>(List.of(MC.toString()));
        command.addAll(List.of(line.split(" ")));
        Path log = directory.resolve("mc" + ++logs + ".log");
        String host = "http://" + ROOT + ":" + ROOT_SECRET + "@" + address;
        int exitCode = Spawner.start(command, Map.of("HOME", directory.toString(), "MC_HOST_old", host), log)
                .waitFor();
        assertThat(exitCode).as("%s: %s", command, Files.readString(log)).isZero();
    }
}
