package io.ozone.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ozone.common.settings.Settings;
import io.ozone.scm.ScmServer;
import io.ozone.server.security.ClusterSecret;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class NodeTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final List<String> HOSTS = List.of("127.41.0.1", "127.41.0.2", "127.41.0.3");

    @TempDir
    Path root;

    private Settings settings(int scm) {
        Settings settings = Settings.defaults()
                .with("ozone.scm.service.ids", "cluster1")
                .with("ozone.scm.nodes.cluster1", "scm0,scm1,scm2")
                .with("ozone.scm.node.id", "scm" + scm)
                .with("ozone.scm.http-address", "127.0.0.1:0")
                .with("ozone.node.http-address", "127.0.0.1:0")
                .with("ozone.metadata.dirs", root.resolve("scm" + scm).toString());
        for (int i = 0; i < HOSTS.size(); i++) {
            settings = settings.with("ozone.scm.address.cluster1.scm" + i, HOSTS.get(i));
        }
        return settings;
    }

    private ScmServer join(int scm) {
        ScmServer.bootstrap(settings(scm));
        ScmServer server = ScmServer.start(settings(scm));
        await().atMost(TIMEOUT).until(() -> server.findOutsideGroup().isEmpty());
        return server;
    }

    private static boolean makeLeader(ScmServer wanted, ScmServer... others) {
        for (ScmServer scm : others) {
            if (scm.node().isLeader()) {
                scm.node().transferLeadership(wanted.node().self().id());
            }
        }
        return wanted.node().isLeader();
    }

    @Test
    void anUnlistedScmLeaderMakesANodeUnreadyButDoesNotHoldUpItsStart() {
        Node.Options options = new Node.Options(
                Peers.of(HOSTS),
                Optional.of(HOSTS.get(2)),
                new NodeDirectories(root.resolve("scm2"), List.of()),
                ClusterSecret.of("test", "7c1d09e4b35fa8620d94c7be1a53f86e"),
                Optional.empty(),
                false);
        CompletableFuture<String> heldUp = new CompletableFuture<>();
        ScmServer.init(settings(0));
        try (ScmServer unlisted = ScmServer.start(settings(0));
                ScmServer other = join(1);
                Node node = new Node(
                        options,
                        awaited -> {
                            if (awaited.startsWith("its SCM: The SCM at")) {
                                heldUp.complete(awaited);
                            }
                        },
                        heldUp::completeExceptionally)) {
            join(2).close();
            await().atMost(TIMEOUT).ignoreExceptions().until(() -> makeLeader(unlisted, other));
            CompletableFuture<ScmServer> start = CompletableFuture.supplyAsync(
                    () -> node.startOnlyScm(settings(2).with("ozone.scm.nodes.cluster1", "scm1,scm2")));
            assertThat(CompletableFuture.anyOf(start, heldUp))
                    .succeedsWithin(TIMEOUT)
                    .isInstanceOf(ScmServer.class);

            await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
                makeLeader(unlisted, other, start.join());
                assertThat(node.findObstacle().orElse("ready")).contains(HOSTS.get(0), "is not in the settings");
            });
        }
    }
}
