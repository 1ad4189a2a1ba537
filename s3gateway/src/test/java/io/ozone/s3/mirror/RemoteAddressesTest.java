package io.ozone.s3.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.wire.om.Remote;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.S3Client;

/** The resolver is a fake, and no test opens a socket. */
class RemoteAddressesTest {
    private static RemoteAddresses resolving(List<String> networks, String... addresses) {
        return new RemoteAddresses(
                "the.setting",
                networks,
                host -> Arrays.stream(addresses).map(InetAddress::ofLiteral).toArray(InetAddress[]::new));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "169.254.169.254",
                "::ffff:169.254.169.254",
                "64:ff9b::a9fe:a9fe",
                "fe80::1",
                "fd00:ec2::254",
                "100.100.100.200",
                "224.0.0.1",
                "0.0.0.0",
                "::"
            })
    void noSettingAllowsTheseAddresses(String address) {
        assertThatThrownBy(() -> resolving(List.of("0.0.0.0/0", "::/0"), "192.0.2.1", address)
                        .resolve("remote"))
                .hasMessageContaining("no remote may have");
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "::1"})
    void loopbackMustBeNamed(String address) throws UnknownHostException {
        assertThatThrownBy(() -> resolving(List.of(), address).resolve("remote"))
                .hasMessageContaining("the.setting");
        assertThat(resolving(List.of(address), address).resolve("remote")).hasSize(1);
    }

    @Test
    void namedNetworksExcludeAllOthers() throws UnknownHostException {
        assertThat(resolving(List.of(), "10.1.2.3", "2001:db8::1").resolve("remote"))
                .hasSize(2);
        assertThatThrownBy(() -> resolving(List.of("10.0.0.0/8"), "192.0.2.1").resolve("remote"))
                .hasMessageContaining("the.setting");
    }

    /** Even without the guard, this client could reach only a closed port of loopback. */
    @Test
    void theClientAsksTheResolverForALiteralAddressToo() {
        List<String> asked = new ArrayList<>();
        RemoteAddresses addresses = new RemoteAddresses("the.setting", List.of(), host -> {
            asked.add(host);
            return new InetAddress[] {InetAddress.getLoopbackAddress()};
        });
        Remote remote = Remote.newBuilder()
                .setEndpoint("http://127.0.0.1:0")
                .setRegion("us-east-1")
                .setAccessId("id")
                .setSecret("secret")
                .build();

        try (S3Client s3 = RemoteClients.connect(remote, addresses, 1)) {
            assertThatThrownBy(s3::listBuckets).hasStackTraceContaining("the.setting");
        }
        assertThat(asked).containsOnly("127.0.0.1");
    }
}
