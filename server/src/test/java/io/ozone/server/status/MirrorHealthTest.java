package io.ozone.server.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.server.status.MirrorHealth.State;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorFinding;
import io.ozone.wire.om.MirrorPass;
import java.time.Duration;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirrorHealthTest {
    private static final long BEGUN = Duration.ofDays(100).toMillis();

    private final Mirror.Builder mirror =
            Mirror.newBuilder().setBucket("photos").setRemote("old").setSourceBucket("images");

    @Test
    void theFirstCopyHasNoLagHoweverLongItTakes() {
        mirror.getStateBuilder().getRunningBuilder().setBegunMillis(BEGUN);

        MirrorHealth health = after(Duration.ofDays(30));

        assertThat(health.state()).isEqualTo(State.FIRST_COPY);
        assertThat(health.lagMillis()).isEmpty();
        assertThat(health.lagLimitMillis()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"PT1S, PT5M2S, CURRENT", "PT1S, PT5M3S, BEHIND", "PT3H, PT6H5M, CURRENT", "PT3H, PT6H6M, BEHIND"})
    void aMirrorMayLagByTwoPassesAndFiveMinutes(Duration pass, Duration lag, State state) {
        copied().setReportedMillis(BEGUN + pass.toMillis());

        assertThat(after(lag).lagMillis()).contains(lag.toMillis());
        assertThat(after(lag).state()).isEqualTo(state);
    }

    @Test
    void aGatewayWhoseClockIsAheadCausesNoNegativeLag() {
        copied();

        assertThat(after(Duration.ofSeconds(-3)).lagMillis()).contains(0L);
    }

    @Test
    void theStateNamesWhatToFixFirst() {
        copied().setFindingCount(1);
        assertThat(after(Duration.ZERO).state()).isEqualTo(State.INCOMPLETE);
        assertThat(after(Duration.ofHours(1)).state()).isEqualTo(State.BEHIND);
        mirror.getStateBuilder().setObstacle("The key is refused");
        assertThat(after(Duration.ofHours(1)).state()).isEqualTo(State.STOPPED);
        mirror.setPaused(true);
        assertThat(after(Duration.ofHours(1)).state()).isEqualTo(State.PAUSED);
    }

    @ParameterizedTest
    @CsvSource({"VERIFY, 200, 3, INCOMPLETE", "VERIFY_BYTES, 200, 3, INCOMPLETE", "LAST, 0, 0, CURRENT"})
    void onlyAVerificationHasDifferences(MirrorPass.Kind kind, long count, int shown, State state) {
        copied();
        mirror.getStateBuilder()
                .getAnsweredBuilder()
                .setKind(kind)
                .setFindingCount(200)
                .addAllFindings(Collections.nCopies(100, MirrorFinding.getDefaultInstance()));

        MirrorHealth health = after(Duration.ZERO);

        assertThat(health.differences().count()).isEqualTo(count);
        assertThat(health.differences().first()).hasSize(shown);
        assertThat(health.state()).isEqualTo(state);
    }

    @Test
    void aStarStandsForAWholeRemote() {
        assertThat(after(Duration.ZERO).source()).isEqualTo("old/images");
        mirror.setBucket("old:*").setSourceBucket("*");
        assertThat(after(Duration.ZERO).source()).isEqualTo("all buckets of old");
    }

    private MirrorPass.Builder copied() {
        return mirror.getStateBuilder().getCopiedBuilder().setBegunMillis(BEGUN).setReportedMillis(BEGUN);
    }

    private MirrorHealth after(Duration time) {
        return MirrorHealth.of(mirror.build(), BEGUN + time.toMillis());
    }
}
