package io.ozone.scm.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.time.VirtualClock;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Reader;
import io.ozone.scm.DirectLog;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.state.BlockSpace;
import io.ozone.scm.state.ScmLog;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.PipelineRow;
import io.ozone.wire.scm.RegisterRequest;
import io.ozone.wire.scm.ScmCommand;
import io.ozone.wire.scm.ScmReply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FinalizationTest {
    private static final Duration DEAD = Duration.ofSeconds(10);

    private final VirtualClock clock = new VirtualClock();

    /** Release 0.1 recorded datanodes only as members of their pipelines. */
    @Test
    void aMemberWithoutARowIsAwaitedUntilItCountsAsDead(@TempDir Path directory) {
        try (DirectLog rows = new DirectLog(directory, clock)) {
            BlockSpace space = new BlockSpace(new OldLog(rows), Duration.ofMinutes(1));
            space.load();
            List<Datanode> members = Stream.of("a", "b", "lost")
                    .map(name ->
                            Datanode.newBuilder().setUuid(name).setHost(name).build())
                    .toList();
            space.createPipeline(PipelineRow.newBuilder()
                    .setId("pipeline")
                    .setReplication(Schemes.THREE_COPIES)
                    .addAllMembers(members)
                    .build());
            Nodes nodes = new Nodes(clock, DEAD.dividedBy(2), DEAD, space::datanodes);
            members.subList(0, 2)
                    .forEach(member -> nodes.register(RegisterRequest.newBuilder()
                            .setDatanode(member)
                            .setVersions(ClusterVersion.report(ClusterVersion.FIRST))
                            .build()));
            LeaderGate gate = new LeaderGate();
            gate.open(1);
            Finalization finalization = new Finalization(gate, space, nodes, ClusterVersion.LATEST);

            assertThatThrownBy(finalization::requireOldest).hasMessageContaining("datanode lost");
            clock.advance(DEAD);
            finalization.requireOldest();

            assertThat(space.version()).isEqualTo(ClusterVersion.OLDEST);
        }
    }

    /** Begins at the first version. */
    private static final class OldLog implements ScmLog {
        private final ScmLog rows;
        private int version = ClusterVersion.FIRST;

        OldLog(ScmLog rows) {
            this.rows = rows;
        }

        @Override
        public CompletableFuture<ScmReply> submit(ScmCommand command) {
            version = Math.max(version, command.getSetVersion().getVersion());
            return rows.submit(command);
        }

        @Override
        public Reader reader() {
            return rows.reader();
        }

        @Override
        public long term() {
            return rows.term();
        }

        @Override
        public int version() {
            return version;
        }
    }
}
