package io.ozone.client.datanode;

import io.ozone.wire.Datanode;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * How near datanodes are to this client. It is on the rack that it was given, or otherwise on that of a datanode that
 * shares its host. Without either, its rack is not known, and all datanodes are equal.
 */
final class Nearness {
    static final int SAME_HOST = 0;
    static final int SAME_RACK = 1;
    static final int ELSEWHERE = 2;

    private final String givenRack;
    private final Supplier<Set<String>> lookUp;
    private final Executor executor;
    private final AtomicBoolean begun = new AtomicBoolean();
    private volatile Set<String> ownNames = Set.of();
    private volatile Datanode here = Datanode.getDefaultInstance();

    /**
     * @param givenRack empty = none
     * @param lookUp returns the names and addresses of this host in lower case
     * @param executor runs it once, at the first question; a name service can be slow
     */
    Nearness(String givenRack, Supplier<Set<String>> lookUp, Executor executor) {
        this.givenRack = givenRack;
        this.lookUp = lookUp;
        this.executor = executor;
    }

    /** @param enabled otherwise all datanodes are equally far */
    static Nearness ofThisHost(boolean enabled, String givenRack) {
        return new Nearness(enabled ? givenRack : "", enabled ? Nearness::namesOfThisHost : Set::of, task -> {
            Thread thread = new Thread(task, "own-host-names");
            thread.setDaemon(true);
            thread.start();
        });
    }

    /** Learns this client's rack from datanodes that are about to be compared. */
    void notice(List<Datanode> datanodes) {
        if (begun.compareAndSet(false, true)) {
            executor.execute(() -> ownNames = lookUp.get());
        }
        datanodes.stream().filter(this::isHere).findFirst().ifPresent(found -> here = found);
    }

    /** The UUID of a datanode on this host; empty until one is noticed. */
    String ownDatanode() {
        return here.getUuid();
    }

    /** One of the constants; lower is nearer. */
    int of(Datanode datanode) {
        if (isHere(datanode)) {
            return SAME_HOST;
        }
        String rack = givenRack.isEmpty() ? here.getLocation() : givenRack;
        return !rack.isEmpty() && rack.equals(datanode.getLocation()) ? SAME_RACK : ELSEWHERE;
    }

    /**
     * Whether the datanode is worth asking although it may lack the latest blocks. Operators give a rack where the way
     * to other racks is long or costs money, as between zones. A replica that lags refuses the read at once.
     */
    boolean precedesLeader(Datanode datanode) {
        return !givenRack.isEmpty() && of(datanode) != ELSEWHERE;
    }

    private boolean isHere(Datanode datanode) {
        return ownNames.contains(datanode.getHost().toLowerCase(Locale.ROOT));
    }

    private static Set<String> namesOfThisHost() {
        Set<String> names = new HashSet<>();
        try {
            NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .forEach(address -> names.add(address.getHostAddress()));
            InetAddress own = InetAddress.getLocalHost();
            names.add(own.getHostName().toLowerCase(Locale.ROOT));
            names.add(own.getCanonicalHostName().toLowerCase(Locale.ROOT));
        } catch (SocketException | UnknownHostException e) {
            // The names found so far must do: this is only about speed.
        }
        return Set.copyOf(names);
    }
}
