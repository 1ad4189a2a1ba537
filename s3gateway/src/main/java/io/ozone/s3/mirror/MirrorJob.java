package io.ozone.s3.mirror;

import io.ozone.client.UploadPage;
import io.ozone.common.time.Clock;
import io.ozone.s3.configuration.DefaultEncryption;
import io.ozone.s3.encryption.ObjectEncryption;
import io.ozone.s3.store.ObjectStore;
import io.ozone.s3.store.OzoneObjectStore;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorFinding;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.MirrorState;
import java.util.concurrent.ExecutorService;
import java.util.function.IntConsumer;
import software.amazon.awssdk.services.s3.S3Client;

/** Runs the next pass of a mirror that follows a bucket through S3. */
public final class MirrorJob {
    /** What the jobs of a gateway share. */
    public record Means(OzoneObjectStore store, ObjectEncryption encryption, Clock clock, CopyThreads threads) {
        public Means(OzoneObjectStore store, ObjectEncryption encryption, Clock clock) {
            this(store, encryption, clock, CopyThreads.REAL);
        }
    }

    private final Means means;
    private final MirrorLease lease;
    private final Mirror mirror;
    private final IntConsumer pace;

    public MirrorJob(Means means, MirrorLease lease) {
        this.means = means;
        this.lease = lease;
        this.mirror = lease.mirror();
        this.pace = lease.pace();
    }

    public void run(S3Client s3, ExecutorService workers) throws InterruptedException {
        if (mirror.getSwitchedMillis() != 0) {
            new SettlingPass(means, lease).run(s3, workers);
        } else if (runPass(s3, workers).getKind() == MirrorPass.Kind.SURVEY) {
            runPass(s3, workers);
        }
    }

    private MirrorPass runPass(S3Client s3, ExecutorService workers) throws InterruptedException {
        String bucket = mirror.getBucket();
        Target target =
                new Target(means.store(), bucket, means.store().bucket(bucket).owner(), lease.number());
        ObjectStore store = target.store();
        MirrorPass begun = choosePass();
        MirrorPass.Kind kind = begun.getKind();
        boolean verifies = kind == MirrorPass.Kind.VERIFY || kind == MirrorPass.Kind.VERIFY_BYTES;
        SourceSettings settings = new SourceSettings(
                s3, mirror.toBuilder().setState(lease.state()).build());
        SourceListing source = new SourceListing(s3, mirror.getSourceBucket(), settings.hasVersions());
        long created = SourceIdentity.requireSame(s3, mirror, source, store);
        if (!verifies) {
            settings.applyTo(store, bucket);
        }
        boolean isFileTree = source.forOneWalk() instanceof DirectoryListing;
        lease.change(state -> settings.noteIn(state)
                .clearObstacle()
                .setSourceCreatedMillis(created)
                .setHasSettings(state.getHasSettings() || !verifies)
                .setFileTree(isFileTree)
                .clearLostSettings()
                .addAllLostSettings(settings.lost()));
        PassRun pass = lease.continuePass(begun, MirrorState.Builder::setRunning);
        KeyWalk.Listing local =
                kind == MirrorPass.Kind.SURVEY ? KeyWalk.Listing.EMPTY : KeyWalk.listingOf(store, bucket);
        stepOf(kind, s3, settings, target).runFor(new KeyWalk(source, local, begun.getPosition()), pass, workers);
        if (verifies) {
            settings.compareWith(store, bucket)
                    .forEach(name -> pass.addFinding(MirrorFinding.newBuilder()
                            .setReason("The bucket's " + name + " differs")
                            .build()));
        }
        MirrorPass done = pass.progress();
        if (kind == MirrorPass.Kind.LAST && lease.mayPromote(done)) {
            abortUploads(target);
            lease.promote();
        }
        lease.leavePass(state -> end(state, done));
        return done;
    }

    /** A request takes the place of a pass that is under way. */
    private MirrorPass choosePass() {
        long request = lease.request();
        MirrorState state = lease.state();
        if (state.hasRunning() && state.getRunning().getRequest() == request) {
            return state.getRunning();
        }
        MirrorPass.Kind usual = state.hasLatest() ? MirrorPass.Kind.COPY : MirrorPass.Kind.SURVEY;
        return lease.newPass(request == 0 ? usual : mirror.getRequest().getKind())
                .setRequest(request)
                .build();
    }

    static void end(MirrorState.Builder state, MirrorPass done) {
        state.clearRunning().setLatest(done.toBuilder().clearFindings());
        if (done.getKind() == MirrorPass.Kind.COPY || done.getKind() == MirrorPass.Kind.LAST) {
            state.setCopied(done);
        }
        if (done.getRequest() != 0) {
            state.setAnswered(done);
        }
    }

    private KeyStep stepOf(MirrorPass.Kind kind, S3Client s3, SourceSettings settings, Target target) {
        SourceObjects source =
                new SourceObjects(s3, mirror.getSourceBucket(), settings.hasVersions(), settings.hasLocks());
        if (kind == MirrorPass.Kind.VERIFY || kind == MirrorPass.Kind.VERIFY_BYTES) {
            return new KeyComparison(
                    source, target, means.encryption(), kind == MirrorPass.Kind.VERIFY_BYTES, pace, means.clock());
        }
        DefaultEncryption rule = SourceSettings.find(
                        target.store(), target.bucket(), BucketConfigurationKind.ENCRYPTION)
                .map(DefaultEncryption::of)
                .orElse(null);
        return new KeySync(
                source,
                target,
                new VersionCopy(
                        source,
                        target,
                        means.encryption(),
                        rule,
                        pace,
                        new PartThreads(means.threads().partHelpers())),
                kind == MirrorPass.Kind.LAST,
                means.clock());
    }

    /** They are what is left of versions that the source has deleted during their copy. */
    private static void abortUploads(Target target) {
        UploadPage page;
        do {
            page = target.store().listUploads(target.bucket(), "", "", "", "", 0);
            page.uploads()
                    .forEach(upload -> target.store().abortUpload(target.bucket(), upload.key(), upload.uploadId()));
        } while (page.truncated());
    }
}
