package io.ozone.s3.mirror;

import io.ozone.client.KeyVersion;
import io.ozone.client.VersionPage;
import io.ozone.s3.configuration.DefaultEncryption;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.MirrorWrite;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;

/** Makes keys equal to the source's, and then gives them to the clients. Requests and the last pass both use it. */
final class KeySettler {
    /** Most keys have few versions, and many other keys can begin with their names. */
    private static final int FIRST_PAGE = 8;

    /** OM's name for the bucket's settings, which it wants settled before any key. */
    private static final String SETTINGS = "";

    private final MirrorJob.Means means;
    private final Mirror mirror;
    private final long readThrough;
    private final SourceSettings settings;
    private final SourceObjects source;
    private final IntConsumer pace;
    private final String owner;
    private final PartThreads partThreads;

    /** The last date that was accepted. The keys that have proved it may be rewritten later. */
    private volatile long sourceCreatedMillis;

    /**
     * @param readThrough the bucket's number
     * @param settings read after that number, and so after the writes to the source have stopped
     */
    KeySettler(
            MirrorJob.Means means,
            Mirror mirror,
            long readThrough,
            S3Client s3,
            SourceSettings settings,
            IntConsumer pace) {
        this.means = means;
        this.mirror = mirror;
        this.readThrough = readThrough;
        this.source = new SourceObjects(s3, mirror.getSourceBucket(), settings.hasVersions(), settings.hasLocks());
        this.settings = settings;
        this.pace = pace;
        this.partThreads = new PartThreads(means.threads().partHelpers());
        this.sourceCreatedMillis = mirror.getState().getSourceCreatedMillis();
        this.owner = means.store().bucket(mirror.getBucket()).owner();
    }

    SourceObjects source() {
        return source;
    }

    String owner() {
        return owner;
    }

    /** A store that also shows the keys that are not settled, and can change none. */
    ObjectStore unfiltered() {
        return means.store()
                .mirroring(owner, MirrorWrite.newBuilder().setClaim(2).build());
    }

    /** Returns when the source's bucket was created. */
    long requireSameSource() {
        SourceListing listing = new SourceListing(source.s3(), source.bucket(), source.hasVersions());
        Mirror.Builder known = mirror.toBuilder();
        known.getStateBuilder().setSourceCreatedMillis(sourceCreatedMillis);
        long created = SourceIdentity.requireSameAfterSwitch(source.s3(), known.build(), listing, unfiltered());
        sourceCreatedMillis = created;
        return created;
    }

    /** Copies the settings once, before clients can change them or any key. */
    void settleSettings() throws InterruptedException {
        KeyClaim claim = new KeyClaim(means.store().mirrors(), mirror.getBucket(), readThrough, SETTINGS);
        if (claim.take(means.clock(), means.threads())) {
            try (claim) {
                settings.applyTo(means.store().mirroring(owner, claim.right()), mirror.getBucket());
                claim.settle();
            }
        }
    }

    /**
     * Does nothing for a key that is settled. A key with a finding stays unsettled, since clients must not take a part
     * of its versions for all of them.
     *
     * @param versions the source's, the oldest first
     */
    void settle(String key, Supplier<List<Version>> versions, MirrorPass.Builder counts) throws IOException {
        KeyClaim claim = new KeyClaim(means.store().mirrors(), mirror.getBucket(), readThrough, key);
        try {
            if (!claim.take(means.clock(), means.threads())) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The gateway has stopped waiting for another one's copy");
        }
        try (claim) {
            copy(new Target(means.store(), mirror.getBucket(), owner, claim.right()), key, versions.get(), counts);
            if (counts.getFindingsCount() == 0) {
                claim.settle();
            }
        } catch (IOException | RuntimeException e) {
            // A client's write or deletion ends the claim, and makes the copy needless.
            if (!claim.isSettled()) {
                throw e;
            }
            counts.clearFindings();
        }
    }

    private void copy(Target target, String key, List<Version> versions, MirrorPass.Builder counts) throws IOException {
        // Only with the claim is it certain that no earlier copier adds a version.
        List<Version> local = localVersions(target.store(), key);
        if (versions.isEmpty() && !local.isEmpty()) {
            requireSameSource();
        }
        KeyWalk.Key both = new KeyWalk.Key(key, versions, local);
        DefaultEncryption rule = both.isEqual() ? null : findRule(target);
        VersionCopy copies = new VersionCopy(source, target, means.encryption(), rule, pace, partThreads);
        new KeySync(source, target, copies, true, means.clock()).run(both, counts);
    }

    private static @Nullable DefaultEncryption findRule(Target target) {
        return SourceSettings.find(target.store(), target.bucket(), BucketConfigurationKind.ENCRYPTION)
                .map(DefaultEncryption::of)
                .orElse(null);
    }

    /** The oldest first. */
    private List<Version> localVersions(ObjectStore store, String key) {
        List<Version> found = new ArrayList<>();
        VersionPage page = store.listVersions(mirror.getBucket(), key, "", "", "", FIRST_PAGE);
        while (true) {
            for (KeyVersion listed : page.versions()) {
                if (!listed.key().name().equals(key)) {
                    return found.reversed();
                }
                found.add(KeyWalk.versionOf(listed));
            }
            if (!page.truncated()) {
                return found.reversed();
            }
            page = store.listVersions(mirror.getBucket(), key, page.nextKey(), page.nextVersionId(), "", 0);
        }
    }
}
