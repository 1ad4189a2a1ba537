package io.ozone.integration.mirror;

import static org.awaitility.Awaitility.await;

import io.ozone.client.Mirrors;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Pem;
import io.ozone.common.tls.Role;
import io.ozone.common.tls.Trust;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorState;
import io.ozone.wire.om.MirrorWrite;
import io.ozone.wire.om.ReportMirrorCommand;
import io.ozone.wire.om.ReportMirrorCommand.Step;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** Changes a mirror as a faulty gateway would: with its lease, and unknown to its source. */
final class Planting {
    private static final long LEASE = 7;

    private Planting() {}

    /** @param change gets the bucket, and for a row the bucket whose next version becomes a copy of that row */
    static void inMirror(
            EmbeddedCluster cluster, String bucket, BiConsumer<OzoneBucket, Function<Key, OzoneBucket>> change)
            throws Exception {
        withLease(cluster, bucket, (gateway, state) -> {
            MirrorWrite write = MirrorWrite.newBuilder().setLease(LEASE).build();
            change.accept(gateway.mirroring(write).bucket("s3v", bucket), row -> {
                MirrorWrite.Builder copy = write.toBuilder();
                copy.getSourceBuilder().setVersionId(row.getVersionId()).setRow(row);
                return gateway.mirroring(copy.build()).bucket("s3v", bucket);
            });
        });
    }

    static void inState(EmbeddedCluster cluster, String name, Consumer<MirrorState.Builder> change) throws Exception {
        withLease(cluster, name, (gateway, state) -> change.accept(state));
    }

    private static void withLease(
            EmbeddedCluster cluster, String name, BiConsumer<OzoneClient, MirrorState.Builder> change)
            throws Exception {
        try (OzoneClient client = gatewayOf(cluster)) {
            OzoneClient gateway = client.asGateway();
            Mirrors mirrors = gateway.mirrors("s3v");
            MirrorState.Builder state = await().atMost(Duration.ofMinutes(2))
                    .ignoreExceptions()
                    .until(() -> take(mirrors, name), Objects::nonNull);
            change.accept(gateway, state);
            mirrors.report(name, report(Step.RELEASE).setState(state));
        }
    }

    /** A client with the gateway's certificate. */
    static OzoneClient gatewayOf(EmbeddedCluster cluster) throws Exception {
        Pem own = Pem.parse(
                Files.readString(ClientCredentials.file(cluster.directory().resolve("s3g"), Role.S3_GATEWAY)));
        return OzoneClient.connect(cluster.clientSettings(), new Credentials(own, Trust.of(own)));
    }

    private static MirrorState.Builder take(Mirrors mirrors, String name) {
        Mirror resting = mirrors.find(name).filter(one -> one.getLease() == 0).orElseThrow();
        mirrors.report(name, report(Step.TAKE).setChanges(resting.getChanges()));
        return resting.getState().toBuilder();
    }

    private static ReportMirrorCommand.Builder report(Step step) {
        return ReportMirrorCommand.newBuilder().setStep(step).setLease(LEASE);
    }
}
