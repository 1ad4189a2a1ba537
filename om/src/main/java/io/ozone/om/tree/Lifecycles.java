package io.ozone.om.tree;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.Expiration;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.Lifecycle;
import io.ozone.wire.om.LifecycleRule;
import io.ozone.wire.om.Upload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Evaluates a bucket's lifecycle for keys, versions and uploads. As in S3, days count from the last write ({@link
 * WriteTimes}), from when a version became noncurrent, or from the start of an upload, and are rounded up to the next
 * midnight UTC.
 */
public final class Lifecycles {
    private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

    private Lifecycles() {}

    public static Optional<BucketConfiguration> of(Reader reader, String volume, String bucket) {
        return reader.get(
                OmTables.BUCKET_CONFIGURATIONS,
                Rows.bucketConfiguration(volume, bucket, BucketConfigurationKind.LIFECYCLE));
    }

    /** When a key expires, and the first rule that applies then. */
    public static Optional<Expiration> expiration(Reader reader, String volume, String bucket, String name, Key key) {
        return of(reader, volume, bucket).flatMap(configuration -> {
            Reader stored = reader instanceof TreeReader tree ? tree.stored() : reader;
            long writtenMillis = WriteTimes.of(stored, Namespace.bucket(stored, volume, bucket), name, key);
            return expiration(configuration.getLifecycle(), name, key, writtenMillis);
        });
    }

    /** The earliest possible expiration, by the key's own row. The rename of a directory above it postpones this. */
    public static Optional<Expiration> expiration(Lifecycle lifecycle, String name, Key key) {
        return expiration(lifecycle, name, key, WriteTimes.of(key));
    }

    private static Optional<Expiration> expiration(Lifecycle lifecycle, String name, Key key, long writtenMillis) {
        return lifecycle.getRulesList().stream()
                .filter(rule -> rule.getEnabled() && expires(rule) && isAbout(rule, name, key))
                .map(rule -> Expiration.newBuilder()
                        .setMillis(expirationMillis(rule, writtenMillis))
                        .setRuleId(rule.getId())
                        .build())
                .min(Comparator.comparingLong(Expiration::getMillis));
    }

    /** When an upload will be aborted, and the first rule that applies then. */
    public static Optional<Expiration> abortion(
            Reader reader, String volume, String bucket, String name, Upload upload) {
        return of(reader, volume, bucket)
                .flatMap(configuration -> abortion(configuration.getLifecycle(), name, upload));
    }

    public static Optional<Expiration> abortion(Lifecycle lifecycle, String name, Upload upload) {
        return lifecycle.getRulesList().stream()
                .filter(rule -> rule.getEnabled() && rule.getAbortUploadDays() > 0 && name.startsWith(rule.getPrefix()))
                .map(rule -> Expiration.newBuilder()
                        .setMillis(daysAfter(upload.getCreatedMillis(), rule.getAbortUploadDays()))
                        .setRuleId(rule.getId())
                        .build())
                .min(Comparator.comparingLong(Expiration::getMillis));
    }

    /**
     * Whether a noncurrent version has expired.
     *
     * @param sinceMillis when it became noncurrent
     * @param newer number of newer noncurrent versions
     * @return the least number of newer noncurrent versions that a matching rule requires; empty = the version is kept
     */
    public static OptionalInt noncurrentEnd(
            Lifecycle lifecycle, String name, Key version, long sinceMillis, int newer, long nowMillis) {
        return lifecycle.getRulesList().stream()
                .filter(rule -> rule.getEnabled()
                        && rule.getNoncurrentDays() > 0
                        && rule.getNewerNoncurrentVersions() <= newer
                        && isAbout(rule, name, version)
                        && daysAfter(sinceMillis, rule.getNoncurrentDays()) <= nowMillis)
                .mapToInt(LifecycleRule::getNewerNoncurrentVersions)
                .min();
    }

    /**
     * Whether a delete marker without other versions has expired. As in S3, it expires at once under a rule for expired
     * object delete markers. Under a rule that deletes keys it expires at the age of those keys.
     */
    public static boolean endsLoneMarker(Lifecycle lifecycle, String name, Key marker, long nowMillis) {
        return lifecycle.getRulesList().stream()
                .anyMatch(rule -> rule.getEnabled()
                        && isAbout(rule, name, marker)
                        && (rule.getExpiredDeleteMarkers()
                                || (expires(rule) && expirationMillis(rule, WriteTimes.of(marker)) <= nowMillis)));
    }

    /** Whether a rule moves a key that was written at this time to STANDARD_IA now. */
    public static boolean isTransitionDue(
            Lifecycle lifecycle, String name, Key key, long writtenMillis, long nowMillis) {
        return lifecycle.getRulesList().stream()
                .anyMatch(rule -> rule.getEnabled()
                        && transitions(rule)
                        && isAbout(rule, name, key)
                        && (rule.getTransitionDays() > 0
                                        ? daysAfter(writtenMillis, rule.getTransitionDays())
                                        : rule.getTransitionDateMillis())
                                <= nowMillis);
    }

    /** The same for a noncurrent version, with the arguments of {@link #noncurrentEnd}. */
    public static boolean isNoncurrentTransitionDue(
            Lifecycle lifecycle, String name, Key version, long sinceMillis, int newer, long nowMillis) {
        return lifecycle.getRulesList().stream()
                .anyMatch(rule -> rule.getEnabled()
                        && rule.getNoncurrentTransitionDays() > 0
                        && rule.getNewerNoncurrentBeforeTransition() <= newer
                        && isAbout(rule, name, version)
                        && daysAfter(sinceMillis, rule.getNoncurrentTransitionDays()) <= nowMillis);
    }

    /** The shortest prefixes that cover all keys that a rule may delete or convert. */
    public static List<String> prefixesOfKeys(Lifecycle lifecycle) {
        return leastPrefixes(lifecycle, rule -> expires(rule) || transitions(rule));
    }

    /** The shortest prefixes that cover all keys on whose versions or delete markers a rule may act. */
    public static List<String> prefixesOfVersions(Lifecycle lifecycle) {
        return leastPrefixes(
                lifecycle,
                rule -> rule.getNoncurrentDays() > 0
                        || rule.getNoncurrentTransitionDays() > 0
                        || rule.getExpiredDeleteMarkers()
                        || expires(rule));
    }

    private static List<String> leastPrefixes(Lifecycle lifecycle, Predicate<LifecycleRule> acting) {
        List<String> all = lifecycle.getRulesList().stream()
                .filter(rule -> rule.getEnabled() && acting.test(rule))
                .map(LifecycleRule::getPrefix)
                .sorted(Comparator.comparingInt(String::length))
                .toList();
        List<String> least = new ArrayList<>();
        for (String prefix : all) {
            if (least.stream().noneMatch(prefix::startsWith)) {
                least.add(prefix);
            }
        }
        return least;
    }

    /** Refuses a command that was decided by an earlier generation of the bucket's lifecycle. */
    public static void requireCurrent(Reader reader, String volume, String bucket, long generation) {
        Optional<Long> current = of(reader, volume, bucket).map(BucketConfiguration::getUpdateId);
        if (current.isEmpty() || current.get() != generation) {
            throw new Refusal(
                    ErrorCode.ATOMIC_WRITE_CONFLICT,
                    "The lifecycle of " + volume + "/" + bucket + " is not at generation " + generation
                            + " any more: it was changed or deleted in between");
        }
    }

    public static boolean transitions(LifecycleRule rule) {
        return rule.getTransitionDays() > 0 || rule.getTransitionDateMillis() > 0;
    }

    private static boolean expires(LifecycleRule rule) {
        return rule.getExpirationDays() > 0 || rule.getExpirationDateMillis() > 0;
    }

    /**
     * Whether a rule selects a key. Delete markers have neither tags nor a size, so a rule that filters by these never
     * selects them.
     */
    private static boolean isAbout(LifecycleRule rule, String name, Key key) {
        if (key.getDeleteMarker() && (rule.getTagsCount() > 0 || rule.hasSizeGreaterThan() || rule.hasSizeLessThan())) {
            return false;
        }
        return name.startsWith(rule.getPrefix())
                && (!rule.hasSizeGreaterThan() || key.getLength() > rule.getSizeGreaterThan())
                && (!rule.hasSizeLessThan() || key.getLength() < rule.getSizeLessThan())
                && (rule.getTagsCount() == 0 || new HashSet<>(key.getTagsList()).containsAll(rule.getTagsList()));
    }

    private static long expirationMillis(LifecycleRule rule, long writtenMillis) {
        return rule.getExpirationDays() > 0
                ? daysAfter(writtenMillis, rule.getExpirationDays())
                : rule.getExpirationDateMillis();
    }

    private static long daysAfter(long millis, int days) {
        long wholeDays = Math.floorDiv(millis + DAY_MILLIS - 1, DAY_MILLIS);
        return (wholeDays + days) * DAY_MILLIS;
    }
}
