package io.ozone.server.status;

import io.ozone.common.settings.Units;
import io.ozone.common.storage.Space;
import io.ozone.server.console.Ages;
import io.ozone.server.status.Problem.Kind;
import io.ozone.wire.scm.ScmOverview;
import java.time.Duration;
import java.util.Optional;

/** Problems of capacity. */
public final class SpaceProblems {
    public static final Duration SLOW_DELETION = Duration.ofHours(1);

    static final String MAKE_SPACE =
            "Add disks or nodes, or delete keys; 'ozone admin namespace du /' shows where the space is";

    private static final double LOW_SHARE = 0.1;
    private static final Duration SOON = Duration.ofDays(30);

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
            return Optional.of(new Problem(
                    Kind.NO_SPACE, "space", "All disks are full: writes fail", detail, MAKE_SPACE, "capacity"));
        }
        return fullAtMillis
                .map(full -> Duration.ofMillis(full - nowMillis))
                .filter(left -> left.compareTo(SOON) < 0)
                .map(left -> "The cluster will be full in " + Ages.of(left))
                .or(() -> space.remaining() < LOW_SHARE * (space.capacity() + space.otherUsed())
                        ? Optional.of("The cluster is nearly full")
                        : Optional.empty())
                .map(title -> new Problem(Kind.SPACE_LOW, "space", title, detail, MAKE_SPACE, "capacity"));
    }
}
