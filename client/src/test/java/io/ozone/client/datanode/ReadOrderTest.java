package io.ozone.client.datanode;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.ClientSettings;
import io.ozone.common.lane.LocalLanes;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.WaitNotices;
import io.ozone.common.settings.Settings;
import io.ozone.wire.Block;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import java.nio.channels.SocketChannel;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReadOrderTest {
    private final Channels channels = new Channels();
    private Datanodes datanodes = clientIn("");

    private Datanodes clientIn(String rack) {
        return new Datanodes(
                channels,
                Settings.defaults(),
                new WaitNotices(reason -> {}),
                new Nearness(rack, () -> Set.of("host1", "10.0.0.1"), Runnable::run));
    }

    @Test
    void theReplicaOnTheClientsHostIsReadFirstThenThoseOnItsRack() {
        Pipeline holders = pipeline("", "Host1 /rack1", "host2 /rack1", "host3 /rack2");
        for (int block = 0; block < 10; block++) {
            assertThat(order(holders, block)).containsExactly("Host1", "host2", "host3");
        }
        assertThat(order(pipeline("", "host4 /rack2", "host5 /rack1"), 0)).containsExactly("host5", "host4");
    }

    @Test
    void equallyNearReplicasTakeTurns() {
        Pipeline holders = pipeline("", "host2 /rack1", "host3 /rack2", "host4 /rack2");
        Set<String> first = new HashSet<>();
        for (int block = 0; block < 3; block++) {
            first.add(order(holders, block).get(0));
        }
        assertThat(first).containsExactlyInAnyOrder("host2", "host3", "host4");
    }

    @Test
    void theLeaderOfAnOpenPipelineGoesBeforeANearMember() {
        Pipeline open = pipeline("host3", "host1 /rack1", "host2 /rack1", "host3 /rack2");
        assertThat(order(open, 0)).containsExactly("host3", "host1", "host2");
    }

    @Test
    void aClientInAZoneReadsFromItsHostThenFromItsZoneAndThenFromTheLeader() {
        datanodes = clientIn("/b");
        for (int block = 0; block < 3; block++) {
            assertThat(order(pipeline("", "host2 /a", "host3 /b", "host4 /c"), block))
                    .startsWith("host3");
            assertThat(order(pipeline("host4", "host2 /a", "host3 /b", "host4 /c"), block))
                    .containsExactly("host3", "host4", "host2");
            assertThat(order(pipeline("host3", "host2 /a", "host3 /b", "host1 /b"), block))
                    .containsExactly("host1", "host3", "host2");
        }
    }

    @Test
    void aClientLeavesItsZoneWhenTheReplicaThereDoesNotAnswer() {
        datanodes = clientIn("/b");
        datanodes.markUnreachable("host3:9859");
        assertThat(order(pipeline("host4", "host2 /a", "host3 /b", "host4 /c"), 0))
                .containsExactly("host4", "host2", "host3");
    }

    @Test
    void theSettingNamesTheZoneUnlessNearnessIsSwitchedOff() {
        Pipeline open = pipeline("host4", "host2 /a", "host3 /b", "host4 /c");
        Settings inZone = Settings.defaults().with(ClientSettings.LOCATION, "/b");

        datanodes = new Datanodes(channels, inZone, new WaitNotices(reason -> {}));
        assertThat(order(open, 0)).startsWith("host3");

        datanodes =
                new Datanodes(channels, inZone.with(ClientSettings.READ_NEAREST, false), new WaitNotices(reason -> {}));
        assertThat(order(open, 0)).startsWith("host4");
    }

    @Test
    void aDatanodeInThisProcessGoesBeforeTheLeaderIfItHasTheBlockAndAnswers() {
        Pipeline open = pipeline("host3", "host2 /rack1", "own /rack1", "host3 /rack2");
        Runnable remove = LocalLanes.add("own:9859", new LocalLanes.Lane() {
            @Override
            public Optional<SocketChannel> connect() {
                return Optional.empty();
            }

            @Override
            public boolean has(Block block) {
                return block.getBcsid() <= 7;
            }
        });
        try {
            assertThat(firstAsked(open, 7)).isEqualTo("own");
            assertThat(firstAsked(open, 8)).isEqualTo("host3");

            datanodes.markUnreachable("own:9859");

            assertThat(firstAsked(open, 7)).isEqualTo("host3");
        } finally {
            remove.run();
        }
    }

    private String firstAsked(Pipeline pipeline, long bcsid) {
        BlockLocation block = BlockLocation.newBuilder()
                .setPipeline(pipeline)
                .setBlock(Block.newBuilder().setBcsid(bcsid))
                .build();
        return datanodes.readOrder(block, 0).get(0).getHost();
    }

    @Test
    void aNearReplicaThatDoesNotAnswerIsReadLast() {
        datanodes.markUnreachable("host1:9859");
        assertThat(order(pipeline("", "host1 /rack1", "host2 /rack2"), 0)).containsExactly("host2", "host1");
    }

    @Test
    void datanodesThatScmDoubtsAreReadLast() {
        Pipeline holders = pipeline("", "host2 /rack1", "host3 /rack1", "host1 /rack1").toBuilder()
                .setReliable(2)
                .build();
        for (int block = 0; block < 10; block++) {
            assertThat(order(holders, block)).hasSize(3).endsWith("host1");
        }
    }

    private List<String> order(Pipeline pipeline, long block) {
        return datanodes.readOrder(pipeline, 1, block).stream()
                .map(Datanode::getHost)
                .toList();
    }

    private static Pipeline pipeline(String leader, String... members) {
        Pipeline.Builder pipeline = Pipeline.newBuilder().setLeader(leader);
        for (String member : members) {
            String[] words = member.split(" ");
            pipeline.addMembers(Datanode.newBuilder()
                    .setUuid(words[0])
                    .setHost(words[0])
                    .setDataPort(9859)
                    .setLocation(words[1]));
        }
        return pipeline.build();
    }
}
