package io.ozone.scm.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.settings.Settings;
import io.ozone.common.time.VirtualClock;
import io.ozone.scm.node.Nodes;
import io.ozone.wire.Datanode;
import io.ozone.wire.ErasureCode;
import io.ozone.wire.scm.RegisterRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three racks with five datanodes each. A text such as "aab" has the rack of each replica. */
class ScatteredPlacementTest {
    @ParameterizedTest
    @CsvSource({
        "2, 2, 2, aabb, 0",
        "3, 2, 2, aabb, 1",
        "3, 2, 2, aabc, 0",
        "3, 2, 2, aab, 0",
        "2, 3, 3, aaabbc, 0",
        "3, 3, 3, aaabbc, 1",
        "3, 6, 3, aaaaabbbb, 3",
        "3, 10, 4, aaaaabbbbbcccc, 0"
    })
    void threeZonesDemandAnEvenSpreadEvenIfTheParityWouldAllowMore(
            int wantedRacks, int data, int parity, String replicas, int toMove) {
        VirtualClock clock = new VirtualClock();
        Nodes nodes = new Nodes(clock, Duration.ofMinutes(5), Duration.ofMinutes(10), Map::of);
        datanodes("abc".repeat(5))
                .forEach(datanode -> nodes.register(
                        RegisterRequest.newBuilder().setDatanode(datanode).build()));
        Racks racks = new Racks(Settings.defaults(), nodes, clock, () -> {});
        Placement placement = new ScatteredPlacement(
                new RackAwarePlacement(nodes, racks, wantedRacks, clock, new Random(1)),
                nodes,
                ErasureCode.newBuilder().setData(data).setParity(parity).build());

        assertThat(placement.crowding(datanodes(replicas), data + parity)).isEqualTo(toMove);
    }

    private static List<Datanode> datanodes(String racks) {
        return IntStream.range(0, racks.length())
                .mapToObj(i -> Datanode.newBuilder()
                        .setUuid("uuid" + i)
                        .setHost("host" + i)
                        .setLocation("/" + racks.charAt(i))
                        .build())
                .toList();
    }
}
