package io.ozone.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Settings;
import io.ozone.harness.network.LoopbackNetwork;
import io.ozone.om.OmServer;
import io.ozone.raft.RaftNode;
import io.ozone.scm.ScmServer;
import io.ozone.server.OpenParts;
import io.ozone.wire.raft.CheckpointFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class LiveCheckpointIT {
    @Test
    void aCheckpointCanBeReadAfterAnElection(@TempDir Path directory) {
        List<String> hosts =
                Stream.of("a", "b").map(new LoopbackNetwork()::connect).toList();
        Settings settings = Settings.of(Map.of(
                "ozone.scm.names",
                hosts.get(0),
                "ozone.scm.http-address",
                "off",
                "ozone.om.http-address",
                "off",
                "ozone.om.service.ids",
                "service",
                "ozone.om.nodes.service",
                "om0,om1",
                "ozone.om.address.service.om0",
                hosts.get(0),
                "ozone.om.address.service.om1",
                hosts.get(1),
                "ozone.metadata.dirs",
                directory.resolve("scm").toString()));
        try (OpenParts parts = new OpenParts()) {
            ScmServer.init(settings);
            parts.add(ScmServer.start(settings));
            List<CompletableFuture<OmServer>> starts = Stream.of("om0", "om1")
                    .map(id -> settings.with("ozone.om.node.id", id)
                            .with("ozone.metadata.dirs", directory.resolve(id).toString()))
                    // Each start waits for the other.
                    .map(own -> CompletableFuture.supplyAsync(
                            () -> {
                                OmServer.init(own);
                                return OmServer.start(own);
                            },
                            task -> new Thread(task).start()))
                    .toList();
            List<OmServer> oms =
                    starts.stream().map(start -> parts.add(start.join())).toList();
            await().atMost(BackedUpCluster.TIMEOUT)
                    .until(() -> oms.stream().allMatch(om -> om.notReady().isEmpty()));
            ClusterCalls calls = parts.add(new ClusterCalls(settings));
            LiveCheckpoint checkpoint = LiveCheckpoint.take(calls, Group.OM);
            CheckpointFile file = checkpoint.files().stream()
                    .filter(one -> one.getLength() > 0)
                    .findFirst()
                    .orElseThrow();
            ByteString before = checkpoint.read(file, 0);

            // An election of its own may come first, so the leader is looked up for each attempt.
            int taker = checkpoint.member().authority().startsWith(hosts.get(0) + ":") ? 0 : 1;
            RaftNode<?, ?> next = oms.get(1 - taker).node();
            await().atMost(BackedUpCluster.TIMEOUT)
                    .ignoreExceptionsInstanceOf(OzoneException.class)
                    .until(() -> {
                        if (!next.isLeader()) {
                            oms.get(taker).node().transferLeadership(next.self().id());
                        }
                        return next.isLeader();
                    });
            calls.status();

            assertThat(checkpoint.read(file, 0)).isEqualTo(before);
        }
    }
}
