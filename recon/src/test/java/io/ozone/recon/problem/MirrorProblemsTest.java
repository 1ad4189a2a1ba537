package io.ozone.recon.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.kv.Applied;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.server.status.Problem;
import io.ozone.simulation.MemoryStore;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorFinding;
import io.ozone.wire.om.MirrorPass;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class MirrorProblemsTest {
    private final Mirror.Builder mirror = Mirror.newBuilder()
            .setVolume("s3v")
            .setBucket("photos")
            .setRemote("old")
            .setSourceBucket("images");

    @Test
    void aMirrorIsAProblemOnlyOnceItFallsBehind() {
        assertThat(at(Duration.ofDays(9))).as("during the first copy").isEmpty();
        mirror.getStateBuilder().getCopiedBuilder().setReportedMillis(1000);
        assertThat(at(Duration.ofMinutes(1))).isEmpty();

        Problem problem = at(Duration.ofHours(2)).getFirst();

        assertThat(problem.title()).isEqualTo("The mirror of old/images is behind");
        assertThat(problem.detail()).isEqualTo("Its lag is 2 h");
        assertThat(problem.nextStep()).contains("'ozone mirror status photos'");
    }

    @Test
    void failuresAreCountedAndTheirTextsStayOut() {
        MirrorFinding finding =
                MirrorFinding.newBuilder().setKey("secret").setReason("secret").build();
        mirror.getStateBuilder()
                .addLostSettings("secret")
                .setCopied(MirrorPass.newBuilder().setFindingCount(2).addFindings(finding))
                .setAnswered(MirrorPass.newBuilder()
                        .setKind(MirrorPass.Kind.VERIFY)
                        .setFindingCount(3)
                        .addFindings(finding));
        assertThat(at(Duration.ZERO).getFirst().nextStep()).contains("'ozone mirror verify photos'");
        mirror.getStateBuilder().setObstacle("secret");

        Problem problem = at(Duration.ZERO).getFirst();

        assertThat(problem.title()).endsWith("has stopped");
        assertThat(problem.detail()).contains("2 objects", "1 setting", "3 differences");
        assertThat(problem.toString()).doesNotContain("secret");
    }

    @Test
    void theAdviceForAWholeRemoteCanBePastedIntoAShell() {
        mirror.setBucket("old:*").setSourceBucket("*").setPaused(true);

        Problem problem = at(Duration.ZERO).getFirst();

        assertThat(problem.title()).isEqualTo("The mirror of all buckets of old is paused");
        assertThat(problem.nextStep()).contains("'ozone mirror resume \"old:*\"'");
    }

    private List<Problem> at(Duration time) {
        MemoryStore store = new MemoryStore();
        Tx tx = store.begin();
        tx.put(OmTables.MIRRORS, "/s3v/" + mirror.getBucket(), mirror.build());
        store.commit(tx, new Applied(1, 1));
        return MirrorProblems.of(store.reader(), time.toMillis());
    }
}
