package io.ozone.datanode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.Block;
import io.ozone.wire.Pipeline;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Entries reach followers on their lanes, and by Ratis' transport where there is none. */
@Tag("slow")
class LanePipelineTest {
    @TempDir
    Path directory;

    private final Random random = new Random(1);
    private final List<Block> blocks = new CopyOnWriteArrayList<>();
    private final AtomicInteger ids = new AtomicInteger();

    @Test
    void allMembersHaveTheSameBytesWhileLanesComeAndGo() {
        try (Datanodes nodes = new Datanodes(directory, 3, Map.of())) {
            Pipeline pipeline = nodes.pipeline();
            nodes.server(0).kill();
            nodes.settings.set(0, nodes.settings.get(0).with(DatanodeSettings.LANE_ENABLED, false));
            nodes.restart(0);

            for (int leader : List.of(0, 1, 2)) {
                int follower = leader == 1 ? 2 : 1;
                nodes.server(follower).kill();
                write(nodes, pipeline);
                nodes.settings.set(
                        follower,
                        nodes.settings
                                .get(follower)
                                .with(
                                        DatanodeSettings.HTTP_ADDRESS,
                                        nodes.server(follower).self().getHost() + ":0"));
                nodes.restart(follower);
                Datanodes.await()
                        .pollInterval(Duration.ofMillis(300))
                        .ignoreException(OzoneException.class)
                        .until(() -> {
                            nodes.server(nodes.leader(pipeline).orElse(leader))
                                    .transferLeadership(
                                            pipeline.getId(),
                                            nodes.server(leader).uuid());
                            write(nodes, pipeline);
                            return hasLaneCalls(nodes.server(follower));
                        });
                write(nodes, pipeline);
            }

            assertAllBlocksOn(nodes, List.of(0, 1, 2));
        }
    }

    /** The slower follower and the news of commits lag behind such entries. */
    @Test
    void theLastOfManyLoneEntriesReachesEachFollowerAlsoAfterTheOtherHasDied() {
        try (Datanodes nodes =
                new Datanodes(directory, 3, Map.of(DatanodeSettings.HTTP_ADDRESS.name(), "127.0.0.1:0"))) {
            Pipeline pipeline = nodes.pipeline();
            for (int member : List.of(0, 1, 2)) {
                Datanodes.await().until(() -> {
                    writeInTurn(nodes, pipeline);
                    return nodes.leader(pipeline).orElse(-1) == member || hasLaneCalls(nodes.server(member));
                });
            }
            writeInTurn(nodes, pipeline);
            assertAllBlocksOn(nodes, List.of(0, 1, 2));

            int leader = nodes.leader(pipeline).orElse(0);
            nodes.server((leader + 1) % 3).kill();
            writeInTurn(nodes, pipeline);
            assertAllBlocksOn(nodes, List.of(leader, (leader + 2) % 3));
        }
    }

    private void writeInTurn(Datanodes nodes, Pipeline pipeline) {
        for (int length : random.ints(30, 1, 10_000).toArray()) {
            int id = ids.incrementAndGet();
            blocks.add(nodes.write(pipeline, 1, id, Datanodes.data(length, id)));
        }
    }

    private void assertAllBlocksOn(Datanodes nodes, List<Integer> members) {
        for (int member : members) {
            for (Block block : blocks) {
                ByteString read = Datanodes.await()
                        .pollDelay(Duration.ZERO)
                        .ignoreException(OzoneException.class)
                        .until(() -> nodes.read(member, block, 0, block.getLength()), Objects::nonNull);
                assertThat(read)
                        .isEqualTo(Datanodes.data(
                                (int) block.getLength(), block.getId().getLocalId()));
            }
        }
    }

    /** Small and large chunks, side by side. */
    private void write(Datanodes nodes, Pipeline pipeline) {
        random.ints(8, 0, 5).boxed().toList().parallelStream().forEach(kind -> {
            int id = ids.incrementAndGet();
            blocks.add(nodes.write(
                    pipeline,
                    1,
                    id,
                    Datanodes.data(List.of(1, 4096, 65_537, 128 << 10, 1 << 20).get(kind), id)));
        });
    }

    private static boolean hasLaneCalls(DatanodeServer server) throws IOException {
        try (InputStream in =
                URI.create("http://" + server.httpAddress() + "/prom").toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .anyMatch(line -> line.matches("ozone_lane_calls_total [1-9].*"));
        }
    }
}
