package io.ozone.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.client.ClientSettings;
import io.ozone.common.settings.Settings;
import io.ozone.datanode.DatanodeSettings;
import io.ozone.scm.ScmSettings;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.DatanodeInfo;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZonesTest {
    @Test
    void aZoneIsTheRackOfTheDatanodeAndOfTheClientsAndOneOfThree() {
        Settings settings = Zones.enter(Settings.defaults(), "eu-1a");

        assertThat(settings.get(DatanodeSettings.LOCATION)).isEqualTo("/eu-1a");
        assertThat(settings.get(ClientSettings.LOCATION)).isEqualTo("/eu-1a");
        assertThat(settings.get(ScmSettings.PLACEMENT_RACKS)).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"'', topology.kubernetes.io/zone", "/a, is not the name of a zone", "$(ZONE), is not the name of a zone"
    })
    void aMissingOrMalformedNameIsRefused(String zone, String advice) {
        assertThatThrownBy(() -> Zones.enter(Settings.defaults(), zone)).hasMessageContaining(advice);
    }

    @ParameterizedTest
    @CsvSource({
        "ozone.datanode.location, /b",
        "ozone.scm.placement.racks, 2",
        "net.topology.table.file.name, /etc/racks",
        "net.topology.script.file.name, /bin/racks"
    })
    void aSettingThatContradictsTheZoneIsRefused(String name, String value) {
        assertThatThrownBy(() -> Zones.enter(Settings.defaults().with(name, value), "a"))
                .hasMessageContainingAll(name, "Remove the setting");
    }

    /** The first letter of a host is its zone. */
    @ParameterizedTest
    @CsvSource({
        "a1 b1 c1, ",
        "a1 a2 b1 b2 c1, ",
        "a1 b1 b2, 'The zone /b has 2 of the 3 peers (b1,b2)'",
        "a1 a2 b1 c1, 'The zone /a has 2 of the 4 peers (a1,a2)'",
        "a1 b1 c1 c2 c3, 'The zone /c has 3 of the 5 peers (c1,c2,c3)'"
    })
    void aZoneWithoutWhichThePeersHaveNoMajorityIsNamed(String peers, String warning) {
        List<DatanodeInfo> datanodes = List.of("a", "b", "c").stream()
                .flatMap(zone -> IntStream.rangeClosed(1, 3).mapToObj(number -> datanode(zone + number, zone, 1)))
                .toList();

        Optional<String> found = Zones.findMajority(Peers.of(List.of(peers.split(" "))), datanodes);

        assertThat(found.map(text -> text.substring(0, text.indexOf(", so")))).isEqualTo(Optional.ofNullable(warning));
    }

    @Test
    void onlyTheLatestDatanodeOfAPeerTellsItsZone() {
        List<DatanodeInfo> datanodes = List.of(datanode("x", "a", 5), datanode("y", "a", 1), datanode("y", "b", 5));

        assertThat(Zones.findMajority(Peers.of(List.of("x", "y", "z")), datanodes))
                .isEmpty();
    }

    private static DatanodeInfo datanode(String host, String zone, long heardMillis) {
        return DatanodeInfo.newBuilder()
                .setDatanode(Datanode.newBuilder().setHost(host).setLocation("/" + zone))
                .setLastHeartbeatMillis(heardMillis)
                .build();
    }
}
