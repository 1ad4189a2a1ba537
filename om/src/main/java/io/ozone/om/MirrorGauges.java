package io.ozone.om;

import io.micrometer.core.instrument.Tags;
import io.ozone.kv.Cursor;
import io.ozone.kv.Snapshot;
import io.ozone.om.background.Proposals;
import io.ozone.om.state.OmTables;
import io.ozone.server.Metrics;
import io.ozone.server.status.MirrorHealth;
import io.ozone.wire.om.Mirror;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** The metrics of each mirror. They come from OM's rows, so the lag also grows while no gateway runs. */
@NullMarked
final class MirrorGauges {
    private MirrorGauges() {}

    static void describe(Metrics metrics, Proposals proposals, LongSupplier millis) {
        metrics.rows(
                        () -> mirrors(proposals, millis.getAsLong()),
                        mirror -> Tags.of("volume", mirror.volume(), "bucket", mirror.bucket()))
                .gauge(
                        "ozone.om.mirror.lag.seconds",
                        "Shows the age, in seconds, of the source's newest state that a mirror has copied. The value is"
                                + " NaN until the first copy has finished. Only the leader has the metrics of mirrors.",
                        mirror -> seconds(mirror.lagMillis()))
                .gauge(
                        "ozone.om.mirror.lag.limit.seconds",
                        "Shows the lag, in seconds, above which a mirror is behind: twice the duration of its last"
                                + " copying pass, and five minutes.",
                        mirror -> seconds(mirror.lagLimitMillis()))
                .gauge(
                        "ozone.om.mirror.findings",
                        "Shows the number of keys and versions that a mirror's last pass could not copy.",
                        mirror -> mirror.notCopied().count())
                .gauge(
                        "ozone.om.mirror.differences",
                        "Shows the number of differences that a mirror's last verification has found.",
                        mirror -> mirror.differences().count())
                .gauge(
                        "ozone.om.mirror.lost.settings",
                        "Shows the number of the source bucket's settings that a mirror does not copy.",
                        mirror -> mirror.lostSettings().size())
                .gauge(
                        "ozone.om.mirror.stopped",
                        "Is 1 while a mirror's last attempt has stopped at an obstacle, and 0 otherwise.",
                        mirror -> mirror.obstacle().isEmpty() ? 0 : 1)
                .gauge(
                        "ozone.om.mirror.paused",
                        "Is 1 while a mirror is paused, and 0 otherwise.",
                        mirror -> mirror.state() == MirrorHealth.State.PAUSED ? 1 : 0);
    }

    private static double seconds(Optional<Long> millis) {
        return millis.map(known -> known / 1000.0).orElse(Double.NaN);
    }

    /** Empty on a follower, whose own delay would look like a lag. */
    private static List<MirrorHealth> mirrors(Proposals proposals, long nowMillis) {
        List<MirrorHealth> all = new ArrayList<>();
        if (proposals.isLeader()) {
            try (Snapshot rows = proposals.rows();
                    Cursor<String, Mirror> mirrors = rows.scan(OmTables.MIRRORS, null, null)) {
                while (mirrors.next()) {
                    all.add(MirrorHealth.of(mirrors.value(), nowMillis));
                }
            }
        }
        return all;
    }
}
