package io.ozone.s3.mirror;

import com.google.common.util.concurrent.RateLimiter;
import io.ozone.client.UploadPage;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.s3.configuration.DefaultEncryption;
import io.ozone.s3.store.ObjectStore;
import io.ozone.server.DaemonThreads;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorFinding;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.MirrorState;
import io.ozone.wire.om.ReportMirrorCommand;
import io.ozone.wire.om.ReportMirrorCommand.Step;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Runs the next pass of a mirror whose lease this gateway has taken, and then gives the lease back. */
final class MirrorJob {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorJob.class);

    private static final int SAMPLED_KEYS = 1_000;

    private final Copier.Means means;
    private final Mirror mirror;
    private final long lease;
    private final IntConsumer pace;

    // Guarded by this.
    private final MirrorState.Builder state;
    private @Nullable PassRun running;
    private boolean ended;

    MirrorJob(Copier.Means means, Mirror mirror, long lease) {
        this.means = means;
        this.mirror = mirror;
        this.lease = lease;
        this.state = mirror.getState().toBuilder();
        this.pace = mirror.getBytesPerSecond() == 0
                ? bytes -> {}
                : RateLimiter.create((double) mirror.getBytesPerSecond())::acquire;
    }

    void run() {
        ExecutorService workers = DaemonThreads.pool("mirror-copy", means.threads());
        try (S3Client s3 = RemoteClients.connect(
                means.mirrors().remote(mirror.getRemote()), means.addresses(), 2 * means.threads() + 1)) {
            MirrorPass done = runPass(s3, workers);
            if (done.getKind() == MirrorPass.Kind.SURVEY) {
                runPass(s3, workers);
            }
            report(Step.RELEASE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            stopFor(e);
        } finally {
            workers.shutdownNow();
        }
    }

    private synchronized void stopFor(RuntimeException failure) {
        if (!Thread.currentThread().isInterrupted()) {
            LOG.debug("Mirror {} has stopped", mirror.getBucket(), failure);
            if (!state.getObstacle().equals(Failures.describe(failure))) {
                LOG.warn("Mirror {} is tried again later: {}", mirror.getBucket(), Failures.describe(failure));
            }
            state.setObstacle(Failures.describe(failure));
            MirrorPass stopped = choosePass();
            // Clients may write to the source again after this, so the promotion must not continue by itself.
            if (stopped.getKind() == MirrorPass.Kind.LAST) {
                running = null;
                state.clearRunning().setAnswered(stopped.toBuilder().setFailure(state.getObstacle()));
            }
            report(Step.RELEASE);
        }
    }

    /** Returns false when the lease is lost. A failure to reach OM counts as that, since others may take it then. */
    synchronized boolean report(Step step) {
        if (ended) {
            return true;
        }
        if (running != null) {
            state.setRunning(running.progress());
        }
        try {
            means.mirrors()
                    .report(
                            mirror.getBucket(),
                            ReportMirrorCommand.newBuilder()
                                    .setStep(step)
                                    .setLease(lease)
                                    .setState(state));
            ended = step != Step.CONTINUE;
            return true;
        } catch (OzoneException e) {
            LOG.info("This gateway gives up the mirror {}: {}", mirror.getBucket(), e.getMessage());
            return false;
        }
    }

    private MirrorPass runPass(S3Client s3, ExecutorService workers) throws InterruptedException {
        String bucket = mirror.getBucket();
        Target target =
                new Target(means.store(), bucket, means.store().bucket(bucket).owner(), lease);
        ObjectStore store = target.store();
        MirrorPass begun = choosePass();
        MirrorPass.Kind kind = begun.getKind();
        if (kind == MirrorPass.Kind.LAST && mirror.getLease() != 0) {
            throw ErrorCode.NOT_READY.failure("The gateway that ran the last pass has stopped");
        }
        boolean verifies = kind == MirrorPass.Kind.VERIFY || kind == MirrorPass.Kind.VERIFY_BYTES;
        SourceSettings settings = new SourceSettings(s3, mirror.getSourceBucket());
        SourceListing source = new SourceListing(s3, mirror.getSourceBucket(), settings.hasVersions());
        requireSameBucket(s3, new KeyWalk(source, KeyWalk.listingOf(store, bucket), ""));
        if (!verifies) {
            settings.applyTo(store, bucket);
        }
        PassRun pass = new PassRun(bucket, begun, means.clock());
        synchronized (this) {
            state.clearObstacle().clearLostSettings().addAllLostSettings(settings.lost());
            running = pass;
        }
        pass.run(
                new KeyWalk(
                        source,
                        kind == MirrorPass.Kind.SURVEY ? KeyWalk.Listing.EMPTY : KeyWalk.listingOf(store, bucket),
                        begun.getPosition()),
                stepOf(kind, s3, settings, target),
                workers);
        if (verifies) {
            settings.compareWith(store, bucket)
                    .forEach(name -> pass.addFinding(MirrorFinding.newBuilder()
                            .setReason("The bucket's " + name + " differs")
                            .build()));
        }
        MirrorPass done = pass.progress();
        if (kind == MirrorPass.Kind.LAST && mayPromote(done, settings)) {
            abortUploads(target);
            if (!report(Step.PROMOTE)) {
                throw ErrorCode.NOT_READY.failure("OM has not confirmed the promotion");
            }
        }
        end(done);
        return done;
    }

    private boolean mayPromote(MirrorPass last, SourceSettings settings) {
        String losses = Losses.code(last, settings.lost());
        return losses.isEmpty() || losses.equals(mirror.getRequest().getAcceptedLosses());
    }

    /** A request takes the place of a pass that is under way. */
    private synchronized MirrorPass choosePass() {
        long asked = mirror.getRequest().getNumber();
        long request = asked > state.getAnswered().getRequest() ? asked : 0;
        if (state.hasRunning() && state.getRunning().getRequest() == request) {
            return state.getRunning();
        }
        MirrorPass.Kind usual = state.hasLatest() ? MirrorPass.Kind.COPY : MirrorPass.Kind.SURVEY;
        return MirrorPass.newBuilder()
                .setKind(request == 0 ? usual : mirror.getRequest().getKind())
                .setRequest(request)
                .setBegunMillis(means.clock().millis())
                .build();
    }

    private synchronized void end(MirrorPass done) {
        running = null;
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
        synchronized (this) {
            state.setSourceCreatedMillis(created);
        }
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
