package io.ozone.integration.ha;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.OzoneClient;
import io.ozone.common.settings.Settings;
import io.ozone.harness.Invocation;
import io.ozone.harness.network.LoopbackNetwork;
import io.ozone.om.OmServer;
import io.ozone.raft.RaftNode;
import io.ozone.scm.ScmServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The groups of OM and SCM change their size, in this JVM. {@code OperationsGuideIT} does the same with processes. */
@Timeout(600)
final class GroupSizeIT {
    @TempDir
    Path directory;

    private final List<String> hosts =
            Stream.of("a", "b", "c").map(new LoopbackNetwork()::connect).toList();
    private final Map<Integer, OmServer> oms = new TreeMap<>();
    private final Map<Integer, ScmServer> scms = new TreeMap<>();

    @AfterEach
    void stop() {
        oms.values().forEach(OmServer::close);
        scms.values().forEach(ScmServer::close);
    }

    @Test
    void aLoneOmAndScmGrowToThreeAndOutliveTheirFirstHost() {
        Settings alone = onHost(1, Settings.of(Map.of("ozone.scm.names", address(1), "ozone.om.address", address(1))));
        ScmServer.init(alone);
        start(1, alone, () -> OmServer.init(alone));
        Invocation.output(alone, "sh volume create first");
        oms.remove(1).close();
        scms.remove(1).close();

        Settings three = groupsOfThree();
        start(1, member(1), () -> {});
        for (int host : List.of(2, 3)) {
            Settings settings = member(host);
            ScmServer.bootstrap(settings);
            start(host, settings, () -> OmServer.bootstrap(settings, false));
            awaitMembers(host);
        }
        Invocation.output(three, "sh volume create second");

        try (OzoneClient ofFirstHost = OzoneClient.connect(alone)) {
            assertThat(ofFirstHost.volume("second")).isNotNull();

            removeFirstMember("om", oms.get(2).node());
            removeFirstMember("scm", scms.get(2).node());
            oms.remove(1).close();
            scms.remove(1).close();

            awaitMembers(2);
            assertThat(ofFirstHost.volume("first")).isNotNull();
        }
        Invocation.output(three, "sh volume create third");
        assertThat(Invocation.output(three, "sh volume list --all")).contains("first", "second", "third");
    }

    /** @param prepareOm runs when the host's SCM is up, because it asks SCM for the cluster's id */
    private void start(int host, Settings settings, Runnable prepareOm) {
        scms.put(host, ScmServer.start(settings));
        prepareOm.run();
        oms.put(host, OmServer.start(settings));
    }

    /** An election may fail the command, before or after it has taken effect. */
    private void removeFirstMember(String group, RaftNode<?, ?> remaining) {
        await().untilAsserted(() -> {
            if (remaining.peers().size() == hosts.size()) {
                Invocation.output(groupsOfThree(), "admin %1$s decommission --nodeid %1$s1".formatted(group));
            }
        });
    }

    private void awaitMembers(int count) {
        await().untilAsserted(() -> assertThat(Stream.concat(
                        oms.values().stream().map(OmServer::node),
                        scms.values().stream().map(ScmServer::node)))
                .allSatisfy(node -> assertThat(node.peers()).hasSize(count)));
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofMinutes(2));
    }

    private Settings groupsOfThree() {
        Map<String, String> values = new TreeMap<>(Map.of("ozone.scm.names", String.join(",", hosts)));
        for (String group : List.of("om", "scm")) {
            values.put("ozone." + group + ".service.ids", "cluster1");
            values.put("ozone." + group + ".nodes.cluster1", "%1$s1,%1$s2,%1$s3".formatted(group));
            for (int host = 1; host <= hosts.size(); host++) {
                values.put("ozone." + group + ".address.cluster1." + group + host, address(host));
            }
        }
        return Settings.of(values);
    }

    private String address(int host) {
        return hosts.get(host - 1);
    }

    private Settings member(int host) {
        return onHost(host, groupsOfThree())
                .with("ozone.om.node.id", "om" + host)
                .with("ozone.scm.node.id", "scm" + host);
    }

    private Settings onHost(int host, Settings settings) {
        return settings.with(
                        "ozone.metadata.dirs", directory.resolve("host" + host).toString())
                .with("ozone.om.http-address", address(host))
                .with("ozone.scm.http-address", address(host));
    }
}
