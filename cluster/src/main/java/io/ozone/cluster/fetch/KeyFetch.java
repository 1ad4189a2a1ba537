package io.ozone.cluster.fetch;

import io.ozone.cli.ErrorReport;
import io.ozone.cli.Size;
import io.ozone.cli.sh.Show;
import io.ozone.cli.sh.transfer.Progress;
import io.ozone.cli.sh.transfer.Transfers;
import io.ozone.client.BucketFiles;
import io.ozone.client.DeleteOptions;
import io.ozone.client.KeyInfo;
import io.ozone.client.OzoneBucket;
import io.ozone.client.PutOptions;
import io.ozone.cluster.fetch.BucketSetup.Target;
import io.ozone.cluster.fetch.Report.Count;
import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.wire.Replication;
import io.ozone.wire.om.Condition;
import io.ozone.wire.om.KeyLock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Carries out the {@link KeyPlan} of a key. Thread-safe.
 *
 * @param asFiles whether both buckets have directories
 * @param user who owns what this process creates
 */
record KeyFetch(
        OzoneBucket source,
        Target target,
        boolean asFiles,
        String user,
        Fetch.Options options,
        Report report,
        Progress progress) {
    /** OM refuses a retention that has expired by its own clock. */
    private static final long LEAST_RETENTION_MILLIS = Duration.ofMinutes(1).toMillis();

    /** Returns a result for {@link Transfers}. */
    long run(String name, List<Version> versions, String liveName) throws IOException {
        List<Version> live = target.exists() ? new VersionListing(target.bucket(), liveName).take(liveName) : List.of();
        KeyPlan plan = KeyPlan.of(versions, live, target.versioning());
        boolean isExistingDirectory = target.hasDirectories() && liveName.endsWith("/") && !live.isEmpty();
        if (plan.writes().isEmpty() || isExistingDirectory) {
            boolean finishes = asFiles
                    && !liveName.endsWith("/")
                    && KeyPlan.endsWithCopy(versions, live)
                    && finish(name, liveName);
            report.add(finishes ? Count.FETCHED : Count.UNCHANGED, 1);
            report.add(Count.VERSIONS_LEFT_OUT, plan.leftOut());
            return Transfers.unchanged(bytes(versions));
        }
        if (plan.replacesNewer() && !options.overwrite()) {
            report.add(Count.KEPT, 1);
            progress.clear();
            report.remark("Kept, because the live key differs: %s", liveName);
            return Transfers.unchanged(bytes(versions));
        }
        long bytes = bytes(plan.writes());
        if (options.dryRun()) {
            plan.writes().forEach(this::count);
            report.remark(
                    "Would %s %s: %s, %s",
                    plan.replacesNewer() ? "overwrite" : "fetch",
                    liveName,
                    Show.counted(plan.writes().size(), "version"),
                    new Size(bytes));
        } else {
            write(name, plan, liveName);
        }
        report.add(Count.FETCHED, 1);
        report.add(Count.VERSIONS_LEFT_OUT, plan.leftOut());
        progress.add(bytes(versions) - bytes);
        return bytes;
    }

    /**
     * A file that is written in parts gets its properties after the commit, and belongs to this user until then.
     *
     * @return whether an interrupted fetch had left them out
     */
    private boolean finish(String name, String liveName) {
        BucketFiles files = target.bucket().files();
        if (!files.get(liveName).owner().equals(user)
                || source.lookup(name).parts().isEmpty()) {
            return false;
        }
        Optional<FileProperties> live = FileProperties.find(files, liveName);
        Optional<FileProperties> lacking = FileProperties.find(source.files(), name)
                .filter(wanted -> live.filter(wanted::areIn).isEmpty());
        if (lacking.isPresent() && options.dryRun()) {
            report.remark("Would give %s its owner, group and extended attributes", liveName);
        } else {
            lacking.ifPresent(properties -> properties.apply(files.attributes(liveName)::change));
        }
        return lacking.isPresent();
    }

    private static long bytes(List<Version> versions) {
        return versions.stream().mapToLong(Version::length).sum();
    }

    /** Each write requires the result of the one before, so the key of a concurrent writer stays the current one. */
    private void write(String name, KeyPlan plan, String liveName) throws IOException {
        Condition condition = plan.condition();
        int written = 0;
        try {
            for (Version version : plan.writes()) {
                if (version.isMarker()) {
                    target.bucket().delete(liveName, DeleteOptions.DEFAULT.withCondition(condition));
                    condition = KeyPlan.ABSENT;
                } else {
                    KeyInfo copy = copy(source.lookup(name, version.id()), liveName, condition);
                    condition = KeyPlan.atGeneration(copy.generation());
                }
                count(version);
                written++;
            }
        } catch (IOException | OzoneException e) {
            if (written == 0) {
                throw e;
            }
            OzoneException error = ErrorReport.error(e);
            throw new OzoneException(
                    error.code(),
                    "%s. Only the oldest %d of %d versions are fetched, so the key may have an outdated value"
                            .formatted(
                                    error.getMessage(), written, plan.writes().size()),
                    e);
        }
    }

    private void count(Version version) {
        report.add(version.isMarker() ? Count.DELETE_MARKERS : Count.VERSIONS, 1);
        report.add(Count.BYTES, version.length());
    }

    private KeyInfo copy(KeyInfo from, String liveName, Condition condition) throws IOException {
        // An ACL may have been revoked since. The bucket's owner gets the object, as after any write without a gateway.
        Map<String, String> metadata = new TreeMap<>(from.metadata());
        metadata.keySet().removeAll(GatewayMetadata.NAMES);
        metadata.put(GatewayMetadata.OWNER, target.owner());
        KeyLock lock = remaining(from.lock());
        PutOptions like = PutOptions.DEFAULT
                .withExpectedLength(from.length())
                .withMetadata(metadata)
                .withTags(from.tags())
                .withEtag(from.etag())
                .withEncryption(from.encryption())
                .withLock(target.hasObjectLock() ? lock : KeyLock.getDefaultInstance())
                .withCondition(condition);
        if (!from.replication().equals(Replication.getDefaultInstance())) {
            like = like.withReplication(from.replication());
        }
        Optional<FileProperties> file = asFiles && !liveName.endsWith("/")
                ? FileProperties.find(source.files(), from.name())
                : Optional.empty();
        KeyInfo copy = new ObjectCopy(source, from, target.bucket(), liveName, like, file, progress).run();
        countIf(Count.ACLS_LEFT_OUT, from.metadata().containsKey(GatewayMetadata.ACL));
        countIf(Count.LOCKS_LEFT_OUT, !target.hasObjectLock() && (lock.hasRetention() || lock.getLegalHold()));
        countIf(Count.NEW_ETAGS, !copy.etag().equals(from.etag()));
        return copy;
    }

    private static KeyLock remaining(KeyLock lock) {
        return lock.getRetention().getUntilMillis() > Clock.SYSTEM.millis() + LEAST_RETENTION_MILLIS
                ? lock
                : lock.toBuilder().clearRetention().build();
    }

    private void countIf(Count count, boolean applies) {
        report.add(count, applies ? 1 : 0);
    }
}
