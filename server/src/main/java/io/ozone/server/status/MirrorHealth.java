package io.ozone.server.status;

import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.MirrorState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The lag and the failures of a mirror, for metrics, problems and pages. The console and Recon's API serve it as JSON.
 *
 * @param bucket {@code REMOTE:*} for a whole remote, which has no bucket here
 * @param source for people
 * @param lagMillis the age of the source's newest state that was copied; empty until the first copy has finished
 * @param lagLimitMillis a mirror that works has no greater lag; empty like the lag
 * @param obstacle why the last attempt has stopped; empty = it has not
 * @param notCopied by the last pass that has copied
 * @param differences of the last verification
 */
public record MirrorHealth(
        String volume,
        String bucket,
        String source,
        State state,
        Optional<Long> lagMillis,
        Optional<Long> lagLimitMillis,
        String obstacle,
        List<String> lostSettings,
        Findings notCopied,
        Findings differences) {

    /** Covers the rest between two passes, the wait for a free gateway, and the death of a gateway. */
    private static final Duration SLACK = Duration.ofMinutes(5);

    /** A row has up to 100, of 2 KB each, and a page shows many rows. */
    private static final int SHOWN_FINDINGS = 3;

    /** The first one that applies. */
    public enum State {
        PAUSED,
        STOPPED,
        BEHIND,
        FIRST_COPY,
        INCOMPLETE,
        CURRENT
    }

    /** @param first only a few of them */
    public record Findings(long count, List<Finding> first) {
        private static Findings of(MirrorPass pass) {
            return new Findings(
                    pass.getFindingCount(),
                    pass.getFindingsList().stream()
                            .limit(SHOWN_FINDINGS)
                            .map(found -> new Finding(found.getKey(), found.getVersionId(), found.getReason()))
                            .toList());
        }
    }

    /** The texts come from the source. The key is empty for a setting, and the version for a whole key. */
    public record Finding(String key, String versionId, String reason) {}

    public static MirrorHealth of(Mirror mirror, long nowMillis) {
        MirrorState reported = mirror.getState();
        Optional<MirrorPass> copied = Optional.of(reported.getCopied()).filter(any -> reported.hasCopied());
        // Such a bucket shows all that its source has, however long its last pass takes.
        boolean readsThrough = mirror.getSwitchedMillis() != 0;
        Optional<Long> lag = copied.map(pass -> readsThrough ? 0 : Math.max(0, nowMillis - pass.getBegunMillis()));
        // Just before the next pass ends, both passes have gone by.
        Optional<Long> limit = copied.map(
                pass -> 2 * Math.max(0, pass.getReportedMillis() - pass.getBegunMillis()) + SLACK.toMillis());
        return new MirrorHealth(
                mirror.getVolume(),
                mirror.getBucket(),
                mirror.getSourceBucket().equals("*")
                        ? "all buckets of " + mirror.getRemote()
                        : mirror.getRemote() + "/" + mirror.getSourceBucket(),
                stateOf(mirror, lag.isPresent() && lag.get() > limit.orElseThrow()),
                lag,
                limit,
                reported.getObstacle(),
                reported.getLostSettingsList(),
                Findings.of(reported.getCopied()),
                Findings.of(verification(reported)));
    }

    private static State stateOf(Mirror mirror, boolean isBehind) {
        MirrorState reported = mirror.getState();
        if (mirror.getPaused()) {
            return State.PAUSED;
        }
        if (!reported.getObstacle().isEmpty()) {
            return State.STOPPED;
        }
        if (isBehind) {
            return State.BEHIND;
        }
        if (!reported.hasCopied()) {
            return State.FIRST_COPY;
        }
        return reported.getLostSettingsCount() > 0
                        || reported.getCopied().getFindingCount() > 0
                        || verification(reported).getFindingCount() > 0
                ? State.INCOMPLETE
                : State.CURRENT;
    }

    /** A refused promotion is also an answer, but its findings are those of the last copy. */
    private static MirrorPass verification(MirrorState reported) {
        return switch (reported.getAnswered().getKind()) {
            case VERIFY, VERIFY_BYTES -> reported.getAnswered();
            default -> MirrorPass.getDefaultInstance();
        };
    }
}
