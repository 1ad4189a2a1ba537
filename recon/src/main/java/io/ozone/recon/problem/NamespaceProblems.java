package io.ozone.recon.problem;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.settings.Units;
import io.ozone.kv.Reader;
import io.ozone.om.rewrite.RewriteQueue;
import io.ozone.om.state.DeletionHolds;
import io.ozone.om.state.OmTables;
import io.ozone.recon.sums.NamespaceView;
import io.ozone.recon.sums.Source;
import io.ozone.recon.watch.VanishedContainers;
import io.ozone.server.console.Ages;
import io.ozone.server.status.Problem;
import io.ozone.server.status.Problem.Kind;
import io.ozone.server.status.SpaceProblems;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.RewriteBacklog;
import io.ozone.wire.om.Volume;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.Stream;

/** The problems that only a copy of the namespace shows. */
final class NamespaceProblems {
    private static final int MOST_QUOTAS = 1000;
    private static final Duration STALLED_REWRITE = Duration.ofDays(1);

    private NamespaceProblems() {}

    static List<Problem> of(NamespaceView view, long nowMillis) {
        List<Problem> found = new ArrayList<>();
        // Deleted keys wait on purpose while a backup holds them.
        boolean held = DeletionHolds.heldFromMillis(view.rows()) != DeletionHolds.NONE;
        for (String path : view.nearlyFull(MOST_QUOTAS)) {
            view.rows().get(OmTables.BUCKETS, path).ifPresent(bucket -> found.add(quota(path, bucket)));
            view.rows().get(OmTables.VOLUMES, path).ifPresent(volume -> found.add(quota(path, volume)));
        }
        Stream.of(Source.DELETED_DIRECTORIES, Source.DELETED_KEYS)
                .filter(source -> !held || source != Source.DELETED_KEYS)
                .flatMap(source -> view.oldestMillis(source).stream())
                .min(Long::compare)
                .map(oldest -> Duration.ofMillis(nowMillis - oldest))
                .filter(age -> age.compareTo(SpaceProblems.SLOW_DELETION) > 0)
                .ifPresent(age -> found.add(new Problem(
                        Kind.DELETION_SLOW,
                        "deletions at OM",
                        "OM does not keep up with deletions",
                        "The oldest has waited for " + Ages.of(age),
                        "Read in the leading OM's log why SCM does not take the blocks",
                        "deletions")));
        ofRewrites(view.rows(), nowMillis).ifPresent(found::add);
        found.addAll(MirrorProblems.of(view.rows(), nowMillis));
        return found;
    }

    /** One problem for all backlogs, because they mostly wait for the same reason. */
    private static Optional<Problem> ofRewrites(Reader rows, long nowMillis) {
        List<RewriteBacklog> stalled = RewriteQueue.backlogs(rows, null).stream()
                .filter(backlog -> nowMillis - backlog.getProgressMillis() > STALLED_REWRITE.toMillis())
                .sorted(Comparator.comparingLong(RewriteBacklog::getProgressMillis))
                .toList();
        if (stalled.isEmpty()) {
            return Optional.empty();
        }
        RewriteBacklog oldest = stalled.getFirst();
        return Optional.of(new Problem(
                Kind.CONTAINERS_UNSETTLED,
                "rewrites",
                "The rewriter makes no progress with %s in %s"
                        .formatted(
                                Units.formatSize(stalled.stream()
                                        .mapToLong(RewriteBacklog::getBytes)
                                        .sum()),
                                Problem.count(
                                        stalled.stream()
                                                .mapToLong(RewriteBacklog::getRows)
                                                .sum(),
                                        "key")),
                "Keys of %s have waited for %s to be rewritten as %s"
                        .formatted(
                                oldest.getBucket(),
                                Ages.of(Duration.ofMillis(nowMillis - oldest.getProgressMillis())),
                                Schemes.name(oldest.getReplication())),
                rows.contains(OmTables.META, OmTables.REWRITES_PAUSED)
                        ? "An administrator has paused the rewriter. Run 'ozone admin rewrite resume'"
                        : "Run 'ozone admin rewrite status', which says what the keys wait for",
                "capacity"));
    }

    /** @param keys of each container, by its id */
    static Optional<Problem> ofVanished(NavigableMap<Long, Long> keys) {
        if (keys.isEmpty()) {
            return Optional.empty();
        }
        boolean one = keys.size() == 1;
        long affected = keys.values().stream().mapToLong(Long::longValue).sum();
        return Optional.of(new Problem(
                Kind.CONTAINERS_LOST,
                "vanished",
                "%s vanished: %s%s affected"
                        .formatted(
                                Problem.count(keys.size(), "container"),
                                one ? "" : "up to ",
                                Problem.count(affected, "key")),
                "Container " + keys.firstKey() + ": " + VanishedContainers.REASON,
                VanishedContainers.NEXT_STEP,
                one ? "container?id=" + keys.firstKey() : "containers"));
    }

    private static Problem quota(String path, Bucket bucket) {
        long ofSpace = percent(bucket.getUsedBytes(), bucket.getSpaceQuota());
        long ofKeys = percent(bucket.getUsedNamespace(), bucket.getNamespaceQuota());
        String used = ofSpace >= ofKeys
                ? "%s of %s with all copies"
                        .formatted(Units.formatSize(bucket.getUsedBytes()), Units.formatSize(bucket.getSpaceQuota()))
                : "%,d of %,d keys".formatted(bucket.getUsedNamespace(), bucket.getNamespaceQuota());
        return new Problem(
                Kind.QUOTA,
                path,
                "Bucket %s has used %d %% of its quota".formatted(path, Math.max(ofSpace, ofKeys)),
                used + "; writes beyond it fail",
                "Ask its owner (%s) to make space, or raise the quota: 'ozone sh bucket setquota %s %s'"
                        .formatted(
                                bucket.getOwner(),
                                path,
                                ofSpace >= ofKeys
                                        ? "--space-quota "
                                                + Units.formatSize(2 * bucket.getSpaceQuota())
                                                        .replace(" ", "")
                                        : "--namespace-quota " + 2 * bucket.getNamespaceQuota()),
                usage(path));
    }

    private static Problem quota(String path, Volume volume) {
        return new Problem(
                Kind.QUOTA,
                path,
                "Volume %s has used %d %% of its quota"
                        .formatted(path, percent(volume.getUsedNamespace(), volume.getNamespaceQuota())),
                "%,d of %,d buckets".formatted(volume.getUsedNamespace(), volume.getNamespaceQuota()),
                "Delete buckets, or run 'ozone sh volume setquota " + path + " --namespace-quota BUCKETS'",
                usage(path));
    }

    private static String usage(String path) {
        return "usage?path=" + URLEncoder.encode(path, StandardCharsets.UTF_8);
    }

    private static long percent(long used, long quota) {
        return quota == 0 ? 0 : (long) (100.0 * used / quota);
    }
}
