package io.ozone.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.erasure.InfrequentAccess;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.om.OmSettings;
import io.ozone.scm.ScmSettings;
import io.ozone.server.ServerSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeSettingsTest {
    private static final Peers THREE = Peers.of(List.of("a", "b", "fd00::3"));
    private static final NodeDirectories DIRECTORIES = new NodeDirectories(Path.of("/m"), List.of(Path.of("/d")));

    @Test
    void threePeersAreSecureAndStartWithAMajority() {
        Settings settings = NodeSettings.withDefaults(Settings.defaults(), THREE);

        assertThat(settings.get(SecuritySettings.ENABLED)).isTrue();
        assertThat(settings.text(ServerSettings.HTTP_POLICY.name())).contains("HTTP_AND_HTTPS");
        assertThat(OmSettings.defaultReplication(settings).getFactor()).isEqualTo(3);
        assertThat(settings.get(ScmSettings.SAFE_MODE_DATANODES)).isEqualTo(2);
    }

    @Test
    void onePeerKeepsOneCopyAndTheOperatorsSettingsStay() {
        Settings given = Settings.defaults().with(SecuritySettings.ENABLED, false);

        Settings settings = NodeSettings.withDefaults(given, Peers.of(List.of("a")));

        assertThat(settings.get(SecuritySettings.ENABLED)).isFalse();
        assertThat(settings.isSet(ServerSettings.HTTP_POLICY)).isFalse();
        assertThat(OmSettings.defaultReplication(settings).getFactor()).isEqualTo(1);
        assertThat(settings.get(ScmSettings.SAFE_MODE_DATANODES)).isEqualTo(1);
    }

    @Test
    void infrequentAccessFitsTheClusterUnlessTheOperatorHasSetACode() {
        Settings given = Settings.defaults().with(InfrequentAccess.CODE, "rs-3-2");

        assertThat(NodeSettings.withDefaults(Settings.defaults(), THREE).get(InfrequentAccess.CODE))
                .isEqualTo("auto");
        assertThat(NodeSettings.withDefaults(given, THREE).get(InfrequentAccess.CODE))
                .isEqualTo("rs-3-2");
    }

    @ParameterizedTest
    @CsvSource({
        "ozone.om.db.dirs, /elsewhere, Remove the setting ozone.om.db.dirs",
        "ozone.scm.primordial.node.id, a, Remove the setting ozone.scm.primordial.node.id",
        "ozone.s3g.http-address, 127.0.0.1:9878, name that address with --bind-host"
    })
    void aSettingThatANodeCannotObeyIsRefused(String name, String value, String advice) {
        assertThatThrownBy(() -> NodeSettings.withDefaults(Settings.defaults().with(name, value), THREE))
                .hasMessageContaining(advice);
    }

    @Test
    void aPortMayBeSetAndAHostWithTheBindHost() {
        Settings port = Settings.defaults().with("ozone.s3g.http-address", ":80");
        Settings host = port.with("ozone.s3g.http-address", "127.0.0.1:80").with(ServerSettings.BIND_HOST, "127.0.0.1");

        assertThat(NodeSettings.withDefaults(port, THREE).text(ServerSettings.BIND_HOST.name()))
                .contains("0.0.0.0");
        assertThat(NodeSettings.withDefaults(host, THREE).text(ServerSettings.BIND_HOST.name()))
                .contains("127.0.0.1");
    }

    @Test
    void allUrlsHaveRealNamesAndHttpsComesFirst() {
        Settings given = Settings.defaults()
                .with("ozone.s3g.http-address", ":80")
                .with("ozone.s3g.webadmin.https-address", ":8443")
                .with("ozone.recon.http-address", "0.0.0.0:7000");
        Settings settings = NodeSettings.of(
                NodeSettings.withDefaults(given, THREE), THREE, "fd00::3", DIRECTORIES, Optional.empty());
        Addresses addresses = new Addresses(
                "fd00::3", List.of("http://b:80", "https://b:81"), Optional.of("on"), settings, Optional.empty());

        assertThat(settings.text("ozone.s3g.http-address")).contains("[fd00::3]:80");
        assertThat(addresses.s3()).containsExactly("https://b:81", "http://b:80");
        assertThat(addresses.consoleUrls())
                .containsExactly("https://[fd00::3]:8443/console/", "http://[fd00::3]:19878/console/");
        assertThat(addresses.reconUrls()).containsExactly("https://a:7001", "http://a:7000");
    }

    @Test
    void onlyAPeerGetsANodeId() {
        Settings peer = NodeSettings.of(Settings.defaults(), THREE, "fd00::3", DIRECTORIES, Optional.of("admin"));
        Settings other = NodeSettings.of(Settings.defaults(), THREE, "d", DIRECTORIES, Optional.empty());

        assertThat(peer.text("ozone.om.node.id")).contains("fd00--3");
        assertThat(peer.get(SecuritySettings.ADMINISTRATORS)).contains("admin");
        assertThat(other.text("ozone.om.node.id")).isEmpty();
        assertThat(other.text("ozone.scm.address.ozone.fd00--3")).contains("[fd00::3]");
    }

    @Test
    void aSettingMayRepeatTheOptionsButNotContradictThem() {
        Settings same = Settings.defaults().with("ozone.metadata.dirs", "/m");
        Settings other = Settings.defaults().with("ozone.metadata.dirs", "/other");

        assertThat(NodeSettings.of(same, THREE, "a", DIRECTORIES, Optional.empty())
                        .text("ozone.metadata.dirs"))
                .contains("/m");
        assertThatThrownBy(() -> NodeSettings.of(other, THREE, "a", DIRECTORIES, Optional.empty()))
                .hasMessageContaining("is set to '/other', but the options of this node make it '/m'");
    }
}
