package io.ozone.raft.ratis;

import io.ozone.common.settings.Units;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;
import org.apache.ratis.thirdparty.io.grpc.internal.DnsNameResolverProvider;

/**
 * Resolves peers whose host name has an underscore, which the resolver of Ratis' own copy of gRPC refuses; {@code
 * common.rpc.HostResolver} does the same for our channels. Ratis uses no URI scheme for its peers, so this provider
 * precedes the one for DNS and passes all other hosts on to it. gRPC finds it in {@code META-INF/services}, also for
 * the datanodes' pipelines.
 */
public final class PeerResolver extends NameResolverProvider {
    private static final String SCHEME = "dns";

    private final NameResolverProvider dns = new DnsNameResolverProvider();

    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
        String path = target.getPath();
        boolean isPlain = path == null || URI.create("//" + path.substring(1)).getHost() != null;
        return isPlain || !SCHEME.equals(target.getScheme())
                ? dns.newNameResolver(target, args)
                : new Resolver(path.substring(1), args);
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    /** Higher than the priority of gRPC's DNS provider, which is 5. */
    @Override
    protected int priority() {
        return 6;
    }

    private static final class Resolver extends NameResolver {
        private final InetSocketAddress address;
        private final Executor executor;
        private volatile Listener2 listener;

        Resolver(String address, Args args) {
            this.address = Units.parseAddress(address, "", args.getDefaultPort());
            this.executor = args.getOffloadExecutor();
        }

        @Override
        public String getServiceAuthority() {
            return Units.format(address);
        }

        @Override
        public void start(Listener2 results) {
            listener = results;
            refresh();
        }

        @Override
        public void refresh() {
            executor.execute(this::lookUp);
        }

        private void lookUp() {
            try {
                List<EquivalentAddressGroup> found = Stream.of(InetAddress.getAllByName(address.getHostString()))
                        .map(host -> new EquivalentAddressGroup(new InetSocketAddress(host, address.getPort())))
                        .toList();
                listener.onResult(ResolutionResult.newBuilder()
                        .setAddressesOrError(StatusOr.fromValue(found))
                        .build());
            } catch (UnknownHostException e) {
                listener.onError(Status.UNAVAILABLE
                        .withDescription("Unable to resolve host " + address.getHostString())
                        .withCause(e));
            }
        }

        @Override
        public void shutdown() {
            // No resources to free.
        }
    }
}
