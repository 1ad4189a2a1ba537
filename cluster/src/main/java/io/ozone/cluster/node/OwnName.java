package io.ozone.cluster.node;

import io.ozone.common.error.ErrorCode;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the name by which other nodes reach this machine, where {@code --host} does not give it. */
final class OwnName {
    /** Connecting a datagram socket only looks up the route, so any port will do. */
    private static final int ANY_PORT = 9;

    private OwnName() {}

    /**
     * The peer that is this machine, or else this machine's address on the way to the peers.
     *
     * @param hasData of a node that was no peer, which then need not wait for the names of all peers
     * @throws io.ozone.common.error.OzoneException NOT_READY while a name that does not resolve may be this machine's
     */
    static String find(Peers peers, boolean hasData) {
        List<String> here = peers.hosts().stream()
                .filter(host -> isOwnName(host) || resolve(host).anyMatch(OwnName::isLocal))
                .toList();
        if (here.size() > 1) {
            throw ErrorCode.CONFIGURATION.failure(
                    "The peers %s are all this machine; say with --host which one this node is",
                    String.join(", ", here));
        }
        if (here.size() == 1) {
            return here.get(0);
        }
        List<String> unknown = peers.hosts().stream()
                .filter(host -> resolve(host).findAny().isEmpty())
                .toList();
        Optional<String> address = peers.hosts().stream()
                .flatMap(OwnName::resolve)
                .flatMap(OwnName::sourceFor)
                .findFirst();
        if (address.isEmpty() || !(unknown.isEmpty() || hasData)) {
            throw unknown.isEmpty()
                    ? ErrorCode.NOT_READY.failure("there is no route to the peers; --host would say which host this is")
                    : ErrorCode.NOT_READY.failure(
                            "%s has no address. Correct --peers or the DNS, or say with --host which host this is",
                            String.join(", ", unknown));
        }
        return address.get();
    }

    /** The peer's name may still resolve to an address that this machine had before. */
    private static boolean isOwnName(String host) {
        try {
            return host.equalsIgnoreCase(InetAddress.getLocalHost().getHostName());
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private static Stream<InetAddress> resolve(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException e) {
            return Stream.empty();
        }
    }

    private static boolean isLocal(InetAddress address) {
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            throw ErrorCode.CONFIGURATION.failure(
                    "This machine's addresses can't be listed (%s); name it with --host", e.getMessage());
        }
    }

    private static Stream<String> sourceFor(InetAddress peer) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(peer, ANY_PORT));
            return Stream.of(socket.getLocalAddress())
                    .filter(source -> !source.isAnyLocalAddress())
                    .map(InetAddress::getHostAddress);
        } catch (IOException e) {
            return Stream.empty();
        }
    }
}
