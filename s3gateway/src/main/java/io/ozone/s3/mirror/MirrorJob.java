package io.ozone.s3.mirror;

import io.ozone.client.UploadPage;
import io.ozone.common.error.ErrorCode;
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
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Runs the next pass of a mirror that follows a bucket through S3. */
public final class MirrorJob {
    private static final int SAMPLED_KEYS = 1_000;

    /** What the jobs of a gateway share. */
    public record Means(OzoneObjectStore store, ObjectEncryption encryption, Clock clock) {}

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
        if (runPass(s3, workers).getKind() == MirrorPass.Kind.SURVEY) {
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
        SourceSettings settings = new SourceSettings(s3, mirror.getSourceBucket());
        SourceListing source = new SourceListing(s3, mirror.getSourceBucket(), settings.hasVersions());
        requireSameBucket(s3, new KeyWalk(source, KeyWalk.listingOf(store, bucket), ""));
        if (!verifies) {
            settings.applyTo(store, bucket);
        }
        lease.change(state -> state.clearObstacle().clearLostSettings().addAllLostSettings(settings.lost()));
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

    private static void end(MirrorState.Builder state, MirrorPass done) {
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
                new VersionCopy(source, target, means.encryption(), rule, pace),
                kind == MirrorPass.Kind.LAST,
                means.clock());
    }

    /** A mirror of an empty new bucket of the same name would delete all its keys. */
    private void requireSameBucket(S3Client s3, KeyWalk keys) {
        long created = findCreation(s3);
        long known = mirror.getState().getSourceCreatedMillis();
        // AWS also changes the date when a bucket's policy is changed.
        if (known != 0 && known != created && !startsAlike(keys)) {
            throw ErrorCode.INVALID_STATE.failure(
                    "Bucket %s has another creation date and other keys at the source, so it may be another one. 'ozone mirror resume %s --accept-source' follows it, and deletes what it lacks",
                    mirror.getSourceBucket(), mirror.getBucket());
        }
        lease.change(state -> state.setSourceCreatedMillis(created));
    }

    private static boolean startsAlike(KeyWalk keys) {
        return Stream.generate(keys::next)
                .limit(SAMPLED_KEYS)
                .takeWhile(Optional::isPresent)
                .anyMatch(key -> key.orElseThrow().isEqual());
    }

    /** 0 = the remote's key can't see the bucket in a listing. */
    private long findCreation(S3Client s3) {
        try {
            return s3.listBucketsPaginator(request -> request.prefix(mirror.getSourceBucket())).buckets().stream()
                    .filter(bucket -> bucket.name().equals(mirror.getSourceBucket()) && bucket.creationDate() != null)
                    .map(Bucket::creationDate)
                    .mapToLong(time -> time.toEpochMilli())
                    .findFirst()
                    .orElse(0);
        } catch (S3Exception e) {
            if (e.statusCode() != 403) {
                throw e;
            }
            return 0;
        }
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
