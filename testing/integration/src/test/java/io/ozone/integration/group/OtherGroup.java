package io.ozone.integration.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ozone.client.OzoneClient;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.rpc.FreePort;
import io.ozone.common.settings.Settings;
import io.ozone.om.OmServer;
import io.ozone.wire.om.BucketPlace;
import java.time.Duration;
import java.util.List;

/** An OM beside an embedded cluster, as a further group of it. */
public final class OtherGroup implements AutoCloseable {
    static final Duration LONGEST_WAIT = Duration.ofMinutes(2);

    private final Settings settings;
    private OmServer om;

    public OtherGroup(EmbeddedCluster cluster, String name) {
        settings = cluster.clientSettings()
                .with("ozone.om.service.ids", name)
                .with("ozone.om.nodes." + name, name)
                .with("ozone.om.address.%s.%s".formatted(name, name), "127.0.0.1:" + FreePort.on("127.0.0.1"))
                .with("ozone.om.ratis.port", Integer.toString(FreePort.on("127.0.0.1")))
                .with("ozone.metadata.dirs", cluster.directory().resolve(name).toString())
                .with("ozone.server.default.replication", "1")
                .with("ozone.om.http.enabled", "false")
                .with("ozone.om.ratis.minimum.timeout", "300ms");
        OmServer.init(settings);
        start();
        try (OzoneClient client = cluster.client()) {
            client.omGroups().add(name, List.of(om.address()));
        }
    }

    /** Returns when the move has ended in all groups. */
    public static void move(OzoneClient client, String volume, String bucket, String group) {
        awaitEnd(client, volume, bucket);
        client.omGroups().move(volume, bucket, group, false);
        BucketPlace place = awaitEnd(client, volume, bucket);
        assertThat(place.getRoute().getGroup()).as(place.getFailure()).isEqualTo(group);
    }

    static BucketPlace awaitEnd(OzoneClient client, String volume, String bucket) {
        return await().atMost(LONGEST_WAIT)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> client.omGroups().find(volume, bucket), found -> !found.hasMove());
    }

    Settings settings() {
        return settings;
    }

    OmServer om() {
        return om;
    }

    void start() {
        om = OmServer.start(settings);
        await().atMost(LONGEST_WAIT).until(om.node()::isLeader);
    }

    @Override
    public void close() {
        om.close();
    }
}
