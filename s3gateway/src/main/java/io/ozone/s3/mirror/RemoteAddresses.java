package io.ozone.s3.mirror;

import io.ozone.access.policy.Cidr;
import io.ozone.common.error.ErrorCode;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.hc.client5.http.DnsResolver;

/**
 * Resolves the hosts of remotes, and refuses addresses that a gateway must not call. The HTTP client connects only to
 * what this returns, so a name that later stands for another address is checked again.
 */
public final class RemoteAddresses implements DnsResolver {
    /** Besides the link-local ones, these are the metadata services of clouds. */
    private static final List<Cidr> NEVER = Stream.of(
                    "0.0.0.0/8", "100.100.100.200", "168.63.129.16", "192.0.0.192", "fd00:ec2::/32", "fd20:ce::254")
            .map(Cidr::parse)
            .toList();

    /** A router can translate these to the IPv4 address in their last four bytes. */
    private static final List<Cidr> TRANSLATED = List.of(Cidr.parse("64:ff9b::/96"), Cidr.parse("::/96"));

    /** Looks a name up. */
    public interface Lookup {
        InetAddress[] of(String host) throws UnknownHostException;
    }

    private final String setting;
    private final List<Cidr> allowed;
    private final Lookup lookup;

    /**
     * @param setting names {@code networks} in errors
     * @param networks empty = all but loopback
     */
    public RemoteAddresses(String setting, List<String> networks, Lookup lookup) {
        this.setting = setting;
        this.lookup = lookup;
        try {
            this.allowed = networks.stream().map(Cidr::parse).toList();
        } catch (IllegalArgumentException e) {
            throw ErrorCode.CONFIGURATION.failure("%s: %s", setting, e.getMessage());
        }
    }

    @Override
    public InetAddress[] resolve(String host) throws UnknownHostException {
        InetAddress[] found = lookup.of(host);
        for (InetAddress address : found) {
            InetAddress reached = reached(address);
            if (isNever(reached)) {
                throw ErrorCode.PERMISSION_DENIED.failure(
                        "%s has the address %s, which no remote may have", host, address.getHostAddress());
            }
            if (allowed.isEmpty() ? reached.isLoopbackAddress() : !isIn(allowed, address)) {
                throw ErrorCode.PERMISSION_DENIED.failure(
                        "%s has the address %s. To allow it, add its network to %s on the gateways",
                        host, address.getHostAddress(), setting);
            }
        }
        return found;
    }

    @Override
    public String resolveCanonicalHostname(String host) {
        return host;
    }

    private static InetAddress reached(InetAddress address) throws UnknownHostException {
        return address instanceof Inet6Address && !address.isLoopbackAddress() && isIn(TRANSLATED, address)
                ? InetAddress.getByAddress(Arrays.copyOfRange(address.getAddress(), 12, 16))
                : address;
    }

    private static boolean isNever(InetAddress address) {
        return address.isLinkLocalAddress() || address.isMulticastAddress() || isIn(NEVER, address);
    }

    private static boolean isIn(List<Cidr> networks, InetAddress address) {
        return networks.stream().anyMatch(network -> network.holds(address.getHostAddress()));
    }
}
