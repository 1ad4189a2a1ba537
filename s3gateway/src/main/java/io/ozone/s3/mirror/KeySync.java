package io.ozone.s3.mirror;

import io.ozone.client.DeleteOptions;
import io.ozone.client.KeyInfo;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.MirrorPass;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Makes one key equal to the source's, from its oldest version to its newest.
 *
 * @param isThorough whether it also reads the tags and locks of all versions, whose changes no listing shows
 */
record KeySync(SourceObjects source, Target target, VersionCopy copies, boolean isThorough, Clock clock)
        implements KeyStep {
    /** Another attempt would end in the same way. */
    private static final Set<ErrorCode> LASTING = Set.of(
            ErrorCode.INVALID_KEY_NAME,
            ErrorCode.KEY_NAME_TOO_LONG,
            ErrorCode.INVALID_ARGUMENT,
            ErrorCode.ENTITY_TOO_LARGE,
            ErrorCode.CHECKSUM_MISMATCH,
            ErrorCode.OBJECT_LOCKED);

    @Override
    public boolean isNeeded(KeyWalk.Key key) {
        return isThorough || !key.isEqual();
    }

    @Override
    public void run(KeyWalk.Key key, MirrorPass.Builder counts) throws IOException {
        Map<String, Version> wanted = key.source().stream().collect(Collectors.toMap(Version::id, Function.identity()));
        Deque<Version> copied = new ArrayDeque<>();
        for (Version local : key.local()) {
            Version original = wanted.get(local.id());
            if (original != null && original.isCopiedBy(local)) {
                copied.add(local);
            } else if (original == null && !source.lacks(local)) {
                throw ErrorCode.IO_ERROR.failure("The source has version %s, and does not list it", local.id());
            } else if (original == null || !local.isNull()) {
                // A null version stays until its successor replaces it, so that readers always find one.
                unlessLasting(local, counts, () -> delete(local, counts));
            }
        }
        for (Version version : key.source()) {
            boolean isThere = !copied.isEmpty() && copied.getFirst().id().equals(version.id());
            if (isThere) {
                copied.removeFirst();
            }
            unlessLasting(version, counts, () -> {
                if (!isThere) {
                    copy(version, copied, counts);
                }
                if (isThorough && !version.isMarker()) {
                    updateAttributes(version);
                }
            });
        }
    }

    /**
     * @param newer a version can only be added as the newest, so these are deleted and copied again. Only the last pass
     *     does that, because a version that keeps failing would cause it in each pass
     */
    private void copy(Version version, Deque<Version> newer, MirrorPass.Builder counts) throws IOException {
        if (!newer.isEmpty() && !isThorough) {
            throw new NotCopied("A newer version is copied already. 'ozone mirror promote' tries this one again", null);
        }
        if (newer.stream().anyMatch(this::isLocked)) {
            throw new NotCopied("A newer version is copied already, and is locked", null);
        }
        copies.copy(version, () -> {
            newer.stream().filter(one -> !one.isMarker()).forEach(this::requireReadable);
            while (!newer.isEmpty()) {
                delete(newer.getLast(), counts);
                newer.removeLast();
            }
        });
        counts.setCopiedVersions(counts.getCopiedVersions() + 1)
                .setCopiedBytes(counts.getCopiedBytes() + version.length());
    }

    /** The source may have archived it since it was copied. */
    private void requireReadable(Version newer) {
        source.read(newer).abort();
    }

    private boolean isLocked(Version local) {
        if (!source.hasLocks() || local.isMarker()) {
            return false;
        }
        KeyLock lock = SourceObjects.inForce(
                target.store().head(target.bucket(), local.key(), local.id()).lock(), clock.millis());
        return lock.getLegalHold() || lock.getRetention().getUntilMillis() != 0;
    }

    private void delete(Version local, MirrorPass.Builder counts) {
        // The source has lifted the hold, or it could not have deleted the version.
        if (isLocked(local)) {
            KeyLock lifted = KeyLock.newBuilder().setLegalHold(false).build();
            target.store().setLock(target.bucket(), local.key(), local.id(), lifted, true);
        }
        target.store()
                .delete(
                        target.bucket(),
                        local.key(),
                        DeleteOptions.DEFAULT.withVersionId(local.id()).withBypassGovernance(true));
        counts.setDeletedVersions(counts.getDeletedVersions() + 1);
    }

    private void updateAttributes(Version version) {
        KeyInfo local = target.store().head(target.bucket(), version.key(), version.id());
        Map<String, String> tags = source.tags(version);
        if (!tags.equals(local.tags())) {
            target.store().setTags(target.bucket(), version.key(), version.id(), tags);
        }
        long now = clock.millis();
        KeyLock lock = SourceObjects.inForce(source.lock(version), now);
        if (!lock.equals(SourceObjects.inForce(local.lock(), now))) {
            target.store().setLock(target.bucket(), version.key(), version.id(), lock, true);
        }
    }

    private interface Change {
        void run() throws IOException;
    }

    /** The key's other versions are copied in spite of a loss. After any other failure they wait, for their order. */
    private static void unlessLasting(Version version, MirrorPass.Builder counts, Change change) throws IOException {
        try {
            change.run();
        } catch (NotCopied e) {
            counts.addFindings(KeyStep.finding(version, Failures.describe(e)));
        } catch (S3Exception e) {
            // These are about this version: a refusal, or its deletion or replacement since the listing.
            if (!Set.of(403, 404, 412).contains(e.statusCode())) {
                throw e;
            }
            counts.addFindings(KeyStep.finding(version, Failures.describe(e)));
        } catch (OzoneException e) {
            if (!LASTING.contains(e.code())) {
                throw e;
            }
            counts.addFindings(KeyStep.finding(version, Failures.describe(e)));
        }
    }
}
