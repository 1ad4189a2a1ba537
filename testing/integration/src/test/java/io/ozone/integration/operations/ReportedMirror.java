package io.ozone.integration.operations;

import io.ozone.cli.S3Volume;
import io.ozone.client.Mirrors;
import io.ozone.client.OzoneClient;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.wire.om.ChangeMirrorCommand;
import io.ozone.wire.om.CreateMirrorCommand;
import io.ozone.wire.om.MirrorState;
import io.ozone.wire.om.Remote;
import io.ozone.wire.om.ReportMirrorCommand;

/** A mirror whose state the test reports, in a cluster whose gateway copies nothing. */
final class ReportedMirror implements AutoCloseable {
    private final OzoneClient client;
    private final Mirrors mirrors;
    private final String bucket;

    ReportedMirror(EmbeddedCluster cluster, String bucket) {
        this.client = cluster.client();
        this.mirrors = client.mirrors("s3v");
        this.bucket = bucket;
        mirrors.setRemote(Remote.newBuilder()
                .setName("old")
                .setEndpoint(cluster.s3Endpoint().toString())
                .setRegion("us-east-1")
                .setAccessId("reader")
                .setSecret("unused")
                .build());
        S3Volume.withVolume(client, "s3v", note -> {}, () -> {
            mirrors.create(
                    bucket, CreateMirrorCommand.newBuilder().setRemote("old").setSourceBucket(bucket));
            return bucket;
        });
    }

    /** Needs a cluster without security, where any client may act as a gateway. */
    void report(MirrorState.Builder state) {
        Mirrors asGateway = client.asGateway().mirrors("s3v");
        ReportMirrorCommand.Builder report = ReportMirrorCommand.newBuilder()
                .setLease(1)
                .setChanges(mirrors.find(bucket).orElseThrow().getChanges());
        asGateway.report(bucket, report.setStep(ReportMirrorCommand.Step.TAKE));
        asGateway.report(
                bucket, report.setStep(ReportMirrorCommand.Step.RELEASE).setState(state));
    }

    void pause() {
        mirrors.change(bucket, ChangeMirrorCommand.newBuilder().setPaused(true));
    }

    @Override
    public void close() {
        try (client) {
            mirrors.change(bucket, ChangeMirrorCommand.newBuilder().setForce(true));
            client.deleteBucket("s3v", bucket);
        }
    }
}
