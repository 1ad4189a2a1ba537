package io.ozone.recon.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.erasure.Schemes;
import io.ozone.kv.Applied;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.recon.sums.NamespaceView;
import io.ozone.recon.sums.SummingStore;
import io.ozone.server.status.Problem;
import io.ozone.simulation.MemoryStore;
import io.ozone.wire.om.RewriteBacklog;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamespaceProblemsTest {
    @ParameterizedTest
    @CsvSource({"false, ozone admin rewrite status", "true, ozone admin rewrite resume"})
    void aBacklogWithoutProgressForADayIsAProblem(boolean paused, String nextStep) {
        SummingStore store = new SummingStore(new MemoryStore());
        Tx tx = store.begin();
        tx.put(
                OmTables.REWRITE_BACKLOGS,
                "/v/b/RATIS/3",
                RewriteBacklog.newBuilder()
                        .setBucket("/v/b")
                        .setReplication(Schemes.THREE_COPIES)
                        .setRows(2)
                        .setBytes(100)
                        .setProgressMillis(Duration.ofHours(10).toMillis())
                        .build());
        if (paused) {
            tx.put(OmTables.META, OmTables.REWRITES_PAUSED, 1L);
        }
        store.commit(tx, new Applied(1, 1));
        NamespaceView view = counted(store);

        assertThat(NamespaceProblems.of(view, Duration.ofHours(33).toMillis())).isEmpty();
        Problem problem =
                NamespaceProblems.of(view, Duration.ofHours(35).toMillis()).getFirst();
        assertThat(problem.title()).contains("100 B in 2 keys");
        assertThat(problem.detail()).contains("/v/b", "1 d 1 h", "RATIS/3");
        assertThat(problem.nextStep()).contains(nextStep);
    }

    private static NamespaceView counted(SummingStore store) {
        return store.countMore(1000) ? counted(store) : new NamespaceView(store.reader());
    }
}
