package io.ozone.integration.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.ozone.cli.Terminal;
import io.ozone.cli.main.OzoneCommand;
import io.ozone.client.ClientSettings;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.Settings;
import io.ozone.om.OmServer;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OzoneManagerGrpc;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two OM services of one cluster in one site file: each OM finds its own, and clients name the one they mean. */
@Timeout(120)
final class OmServicesIT {
    private static final String CHOICE = "ozone.om.internal.service.id";
    private static final Map<String, String> SERVICES = Map.of(
            "ozone.om.service.ids", "east,west",
            "ozone.om.nodes.east", "om1",
            "ozone.om.nodes.west", "om1",
            "ozone.om.address.east.om1", "127.6.1.1",
            "ozone.om.address.west.om1", "127.6.1.2");

    @TempDir
    static Path directory;

    private static EmbeddedCluster cluster;
    private static OmServer west;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @BeforeAll
    static void start() {
        EmbeddedCluster.Builder builder = EmbeddedCluster.at(directory.resolve("east"))
                .ephemeralPorts()
                .withoutS3()
                .datanodes(1)
                .set("ozone.server.default.replication", "1")
                .set(CHOICE, "east");
        SERVICES.forEach(builder::set);
        cluster = builder.start();
        cluster.awaitWritable(Duration.ofSeconds(60));
        OmServer.init(om("west"));
        west = OmServer.start(om("west"));
        Awaitility.await().until(() -> west.isLeader() && cluster.om().isLeader());
    }

    @AfterAll
    static void stop() {
        west.close();
        cluster.close();
    }

    @Test
    void eachServiceIsReachedByItsName() throws IOException {
        Path file = Files.writeString(directory.resolve("source"), "content");
        for (String service : List.of("east", "west")) {
            String bucket = "o3://%s/%s-volume/bucket1".formatted(service, service);
            assertThat(ozone("sh volume create o3://%s/%s-volume".formatted(service, service)))
                    .as(err())
                    .isZero();
            assertThat(ozone("sh bucket create " + bucket)).as(err()).isZero();
            assertThat(ozone("sh key put %s/key1 %s".formatted(bucket, file)))
                    .as(err())
                    .isZero();
            assertThat(ozone("sh key cat " + bucket + "/key1")).as(err()).isZero();
            assertThat(out()).isEqualTo("content");
        }
        assertThat(ozone("sh volume list o3://west/")).as(err()).isZero();
        assertThat(out()).contains("west-volume").doesNotContain("east-volume");
        assertThat(ozone("sh volume info o3://east/west-volume")).isEqualTo(3);
        assertThat(err()).startsWith("VOLUME_NOT_FOUND: ");
    }

    @Test
    void aCopyOfAKeyOntoItselfByAnotherAddressDoesNotUndoAWriteMeanwhile() throws IOException {
        Path file = Files.writeString(directory.resolve("old"), "old");
        assertThat(ozone("sh volume create o3://east/self")).isZero();
        assertThat(ozone("sh bucket create o3://east/self/bucket")).isZero();
        assertThat(ozone("sh key put o3://east/self/bucket/key " + file)).isZero();
        ManagedChannel east = NettyChannelBuilder.forAddress(
                        SERVICES.get("ozone.om.address.east.om1"), ClientSettings.DEFAULT_OM_PORT)
                .usePlaintext()
                .build();
        try (OzoneClient client = cluster.client()) {
            Server proxy = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .addService(new OzoneManagerGrpc.OzoneManagerImplBase() {
                        @Override
                        public void query(OmQuery query, StreamObserver<OmAnswer> observer) {
                            OmAnswer answer =
                                    OzoneManagerGrpc.newBlockingStub(east).query(query);
                            if (query.hasLookupKey()) {
                                client.bucket("self", "bucket")
                                        .put("key", StandardCharsets.UTF_8.encode("new"), PutOptions.DEFAULT);
                            }
                            Rpc.reply(observer, answer);
                        }
                    })
                    .build()
                    .start();
            try {
                assertThat(ozone("sh key cp o3://127.0.0.1:" + proxy.getPort()
                                + "/self/bucket/key o3://east/self/bucket/key"))
                        .isNotZero();
            } finally {
                proxy.shutdownNow();
            }
        } finally {
            east.shutdownNow();
        }

        assertThat(err()).contains("ATOMIC_WRITE_CONFLICT");
        assertThat(ozone("sh key cat o3://east/self/bucket/key")).isZero();
        assertThat(out()).isEqualTo("new");
    }

    @Test
    void anAddressWithoutAHostMeansTheConfiguredClusterAlsoBesideAnotherAddress() throws IOException {
        for (String service : List.of("east", "west")) {
            Path file = Files.writeString(directory.resolve("of-" + service), service);
            assertThat(ozone("sh volume create o3://" + service + "/two")).isZero();
            assertThat(ozone("sh bucket create o3://" + service + "/two/bucket"))
                    .isZero();
            assertThat(ozone("sh key put o3://" + service + "/two/bucket/" + service + " " + file))
                    .isZero();
        }
        String inEast = " -D " + CHOICE + "=east";

        assertThat(ozone("sh key cp o3://west/two/bucket/west two/bucket/copy" + inEast))
                .as(err())
                .isZero();
        assertThat(ozone("sh key cat o3://east/two/bucket/copy")).isZero();
        assertThat(out()).isEqualTo("west");
        assertThat(ozone("sh key info o3://west/two/bucket/copy")).isEqualTo(3);

        assertThat(ozone("sh key rename o3://west/two/bucket/west two/bucket/new" + inEast))
                .isEqualTo(2);
        assertThat(err()).contains("is in o3://west", "is in the configured cluster");
        assertThat(ozone("sh bucket link o3://west/two/bucket two/link" + inEast))
                .isEqualTo(2);
        assertThat(ozone("sh key rename o3://east/two/bucket/east two/bucket/new" + inEast))
                .as(err())
                .isZero();
    }

    @Test
    void theAdministratorNamesTheServiceToo() {
        assertThat(ozone("admin om roles --om-service-id=west")).as(err()).isZero();
        assertThat(out()).contains("127.6.1.2").doesNotContain("127.6.1.1");
        assertThat(ozone("admin om roles --service-id=north")).isNotZero();
        assertThat(err()).contains("there is no OM service 'north'", "[east, west]");
    }

    @Test
    void whoDoesNotSayWhichIsAsked() {
        assertThat(ozone("sh volume list")).isNotZero();
        assertThat(err()).contains("ozone.om.service.ids names [east, west]", "set " + CHOICE);
        refused(om("west").with(CHOICE, ""), "ozone.om.service.ids names [east, west]; set " + CHOICE);
        refused(om("north"), CHOICE + " is 'north', which is none of ozone.om.service.ids: [east, west]");
    }

    private static void refused(Settings settings, String message) {
        assertThatThrownBy(() -> OmServer.start(settings)).hasMessageContaining(message);
    }

    private static Settings om(String service) {
        return cluster.clientSettings()
                .with(CHOICE, service)
                .with("ozone.metadata.dirs", directory.resolve(service).toString())
                .with("ozone.om.http-address", "off")
                .with("ozone.om.ratis.minimum.timeout", "300ms");
    }

    /** With what every machine of the cluster has in its site file, and no machine's own choice. */
    private int ozone(String line) {
        out.reset();
        err.reset();
        Map<String, String> site = new TreeMap<>(cluster.clientSettings().given());
        site.remove(CHOICE);
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        site.forEach((name, value) -> words.addAll(List.of("-D", name + "=" + value)));
        Terminal terminal = new Terminal(
                new ByteArrayInputStream(new byte[0]),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false);
        return OzoneCommand.run(terminal, words.toArray(String[]::new));
    }

    private String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private String err() {
        return err.toString(StandardCharsets.UTF_8);
    }
}
