package io.ozone.s3;

import io.ozone.common.snapshot.MirrorNames;
import io.ozone.common.time.Clock;
import io.ozone.s3.encryption.ObjectEncryption;
import io.ozone.s3.mirror.Copier;
import io.ozone.s3.mirror.MirrorJob;
import io.ozone.s3.mirror.MirrorLease;
import io.ozone.s3.mirror.site.AllBucketsJob;
import io.ozone.s3.mirror.site.DataKeys;
import io.ozone.s3.mirror.site.SiteJob;
import io.ozone.s3.mirror.site.SiteWire;
import io.ozone.s3.store.OzoneObjectStore;
import io.ozone.wire.om.Mirror;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.NullMarked;
import software.amazon.awssdk.services.s3.S3Client;

/** Chooses the job of a mirror by its source. */
@NullMarked
record MirrorJobs(OzoneObjectStore store, ObjectEncryption encryption, Clock clock) implements Copier.Jobs {
    /** As long as a block, so that a copy has no more blocks than its source. */
    private static final long PIECE_BYTES = 256 << 20;

    @Override
    public void run(MirrorLease lease, S3Client remote, ExecutorService workers) throws InterruptedException {
        Mirror mirror = lease.mirror();
        if (MirrorNames.isOfAllBuckets(mirror) && mirror.getSite()) {
            new AllBucketsJob(store.client(), lease).followSite(SiteWire.over(remote), clock);
        } else if (MirrorNames.isOfAllBuckets(mirror)) {
            new AllBucketsJob(store.client(), lease).followStore(remote);
        } else if (mirror.getSite()) {
            SiteJob.Means means = new SiteJob.Means(store.client(), DataKeys.of(encryption), clock, PIECE_BYTES);
            new SiteJob(means, lease, SiteWire.over(remote), workers).run();
        } else {
            new MirrorJob(new MirrorJob.Means(store, encryption, clock), lease).run(remote, workers);
        }
    }
}
