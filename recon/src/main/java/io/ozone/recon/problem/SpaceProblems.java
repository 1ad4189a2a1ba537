package io.ozone.recon.problem;

import io.ozone.common.settings.Units;
import io.ozone.common.storage.Space;
import io.ozone.om.state.DeletionHolds;
import io.ozone.om.state.OmTables;
import io.ozone.recon.problem.Problem.Kind;
import io.ozone.recon.sums.NamespaceView;
import io.ozone.recon.sums.Source;
import io.ozone.server.console.Ages;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Volume;
import io.ozone.wire.scm.ScmOverview;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Problems of capacity, quotas and the namespace. */
final class SpaceProblems {
    static final String MAKE_SPACE = "Add disks or datanodes, or delete keys; the page Usage shows where the space is";
    static final Duration SLOW_DELETION = Duration.ofHours(1);

    private static final double LOW_SHARE = 0.1;
    private static final Duration SOON = Duration.ofDays(30);
    private static final int MOST_QUOTAS = 1000;

    private SpaceProblems() {}

    static Optional<Problem> of(ScmOverview scm, Optional<Long> fullAtMillis, long nowMillis) {
        Space space = Space.of(scm.getDatanodesList());
        if (!Space.isKnown(scm.getDatanodesList())
                || scm.getDatanodesList().stream()
                        .filter(Space::takesData)
                        .flatMap(node -> node.getReport().getVolumesList().stream())
                        .allMatch(disk -> disk.getFailed() || disk.getCapacity() == 0)) {
            return Optional.empty();
        }
        String detail = "%s are free; blocks take %s, and other files %s"
                .formatted(
                        Units.formatSize(space.remaining()),
                        Units.formatSize(space.used()),
                        Units.formatSize(space.otherUsed()));
        if (space.remaining() == 0) {
            return Optional.of(
                    new Problem(Kind.NO_SPACE, "", "All disks are full: writes fail", detail, MAKE_SPACE, "capacity"));
        }
        return fullAtMillis
                .map(full -> Duration.ofMillis(full - nowMillis))
                .filter(left -> left.compareTo(SOON) < 0)
                .map(left -> "The cluster will be full in " + Ages.of(left))
                .or(() -> space.remaining() < LOW_SHARE * (space.capacity() + space.otherUsed())
                        ? Optional.of("The cluster is nearly full")
                        : Optional.empty())
                .map(title -> new Problem(Kind.SPACE_LOW, "", title, detail, MAKE_SPACE, "capacity"));
    }

    static List<Problem> of(NamespaceView view, long nowMillis) {
        List<Problem> found = new ArrayList<>();
        if (view.rows().contains(OmTables.META, OmTables.READ_ONLY)) {
            found.add(new Problem(
                    Kind.READ_ONLY,
                    "",
                    "Writes are switched off",
                    "An administrator has made the namespace read-only",
                    "When the reason is gone, run 'ozone admin om readonly off'",
                    "groups"));
        }
        if (DeletionHolds.restoredMillis(view.rows()) > 0) {
            found.add(new Problem(
                    Kind.READ_ONLY,
                    "restore",
                    "A restore waits for its confirmation",
                    "OM was restored to its state of " + Instant.ofEpochMilli(DeletionHolds.restoredMillis(view.rows()))
                            + ", and takes no writes",
                    "Check the keys, and run 'ozone admin restore confirm'",
                    "groups"));
        }
        DeletionHolds.all(view.rows()).stream()
                .filter(hold -> DeletionHolds.isOverdue(hold, nowMillis))
                .forEach(hold -> found.add(new Problem(
                        Kind.BACKUP_OVERDUE,
                        hold.getId(),
                        "The backup in " + hold.getDestination() + " is overdue",
                        "It lacks the changes of "
                                + Ages.of(Duration.ofMillis(DeletionHolds.ageMillis(hold, nowMillis)))
                                + ", and deleted keys keep their space meanwhile",
                        "Read ozone-backup.log, and start the backup. To give it up, run 'ozone backup release "
                                + hold.getId() + "'",
                        "groups")));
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
                .filter(age -> age.compareTo(SLOW_DELETION) > 0)
                .ifPresent(age -> found.add(new Problem(
                        Kind.DELETION_SLOW,
                        "OM",
                        "OM does not keep up with deletions",
                        "The oldest has waited for " + Ages.of(age),
                        "Read in the leading OM's log why SCM does not take the blocks",
                        "deletions")));
        return found;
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
