package io.ozone.scm.node;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Units;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.RegisterRequest;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The processes that run with one datanode's UUID. Only one of them, the holder, reports and gets commands.
 *
 * <p>A younger process at the holder's address is a restart, and takes its place at once. Any other process has moved
 * or is a clone. It waits while SCM asks the holder to register again, and takes the place of a holder that stays
 * silent. When both are alive the holder stays, unless their reports and addresses show that the holder is the clone.
 *
 * <p>Callers hold this object's lock while they apply a report, so that the holder can't change in between.
 */
public final class Processes {
    private static final Logger LOG = LoggerFactory.getLogger(Processes.class);
    /** A live datanode registers within this time: it pauses for five seconds at most. */
    private static final long PROBE_NANOS = Duration.ofSeconds(10).toNanos();
    /** A refused process that has not tried again for this long has stopped. */
    private static final long FORGET_NANOS = Duration.ofSeconds(30).toNanos();

    private record Id(long number, String address) {}

    private enum Standing {
        WAITING,
        /** Refused while the holder is alive. */
        DUPLICATE,
        /** Refused for as long as it runs, because it lacks writes that the holder has. */
        BEHIND
    }

    private static final class Claimant {
        final Id id;
        final long startedNanos;
        final long arrivedNanos;
        long heardNanos;
        Standing standing = Standing.WAITING;
        /** The number of registrations before this process arrived. */
        long registrationsBefore;

        Claimant(Id id, long startedNanos, long nowNanos) {
            this.id = id;
            this.startedNanos = startedNanos;
            this.arrivedNanos = nowNanos;
            this.heardNanos = nowNanos;
        }
    }

    private final String uuid;
    private final LongSupplier nanos;
    private final Supplier<Collection<ContainerReport>> heldReplicas;
    private final Map<Id, Claimant> rivals = new HashMap<>();
    private volatile Claimant holder;
    private volatile boolean probing;
    private long registrations;
    /** The address that the datanode had before the holder's. */
    private String formerAddress;

    /** @param heldReplicas the replicas that the holder has reported */
    Processes(String uuid, LongSupplier nanos, Supplier<Collection<ContainerReport>> heldReplicas) {
        this.uuid = uuid;
        this.nanos = nanos;
        this.heldReplicas = heldReplicas;
    }

    /**
     * Makes a process the holder, or refuses it.
     *
     * @param recorded the datanode in SCM's rows
     * @param silence time without a heartbeat after which the holder has stopped
     * @throws OzoneException NOT_READY while SCM waits for the holder, INVALID_STATE for a duplicate
     */
    public synchronized void admit(RegisterRequest request, Optional<Datanode> recorded, Duration silence) {
        long now = nanos.getAsLong();
        Id id = new Id(request.getProcess(), address(request.getDatanode()));
        if (holder != null && holder.id.equals(id)) {
            accept(holder, now);
            return;
        }
        forgetStopped(now);
        Claimant rival = rivals.computeIfAbsent(id, key -> {
            Claimant arrived = new Claimant(id, now - TimeUnit.MILLISECONDS.toNanos(request.getUptimeMillis()), now);
            arrived.registrationsBefore = registrations;
            return arrived;
        });
        rival.heardNanos = now;

        String known = holder != null
                ? holder.id.address
                : recorded.map(Processes::address).orElse(id.address);
        if (isVacantFor(rival, known, silence, now)) {
            formerAddress = known.equals(id.address) ? formerAddress : known;
            accept(rival, now);
            return;
        }
        if (rival.standing == Standing.WAITING) {
            if (registrations == rival.registrationsBefore) {
                probing = true;
                throw ErrorCode.NOT_READY.failure(
                        "Datanode %s was last at %s. SCM waits some seconds to see whether it still runs there",
                        uuid, known);
            }
            decide(rival, request.getContainersList(), now);
        }
        if (holder != rival) {
            throw ErrorCode.INVALID_STATE.failure("%s", refusal(rival));
        }
    }

    private boolean isVacantFor(Claimant rival, String knownAddress, Duration silence, long now) {
        boolean sameAddress = knownAddress.equals(rival.id.address);
        if (holder == null) {
            // After a restart of SCM, a clone may be the first to register.
            return sameAddress || now - rival.arrivedNanos >= PROBE_NANOS;
        }
        boolean stopped = now - holder.heardNanos > silence.toNanos();
        return switch (rival.standing) {
            case WAITING ->
                stopped
                        || (sameAddress && rival.startedNanos - holder.startedNanos >= 0)
                        || (registrations == rival.registrationsBefore
                                && now - rival.arrivedNanos >= PROBE_NANOS
                                && now - holder.heardNanos >= PROBE_NANOS);
            case DUPLICATE -> stopped;
            case BEHIND -> false;
        };
    }

    /** Both processes are alive, and the holder has reported its replicas since the rival arrived. */
    private void decide(Claimant rival, List<ContainerReport> offered, long now) {
        Collection<ContainerReport> held = heldReplicas.get();
        boolean rivalIsAhead = hasLaterCommit(offered, held) || hasLaterContainer(offered, held);
        boolean holderIsAhead = hasLaterCommit(held, offered) || hasLaterContainer(held, offered);
        boolean wasThereFirst = rival.id.address.equals(holder.id.address)
                ? rival.startedNanos - holder.startedNanos < 0
                : rival.id.address.equals(formerAddress);
        // A later container alone does not displace the holder: SCM may have had it deleted there.
        boolean wins = wasThereFirst ? rivalIsAhead || !holderIsAhead : hasLaterCommit(offered, held) && !holderIsAhead;

        Claimant loser = wins ? holder : rival;
        loser.standing = (wins ? rivalIsAhead && !holderIsAhead : holderIsAhead && !rivalIsAhead)
                ? Standing.BEHIND
                : Standing.DUPLICATE;
        if (wins) {
            loser.heardNanos = now;
            rivals.put(loser.id, loser);
            formerAddress = null;
            accept(rival, now);
        }
        LOG.error("{}", refusal(loser));
    }

    private static boolean hasLaterCommit(Collection<ContainerReport> one, Collection<ContainerReport> other) {
        Map<Long, Long> bcsids = other.stream()
                // A salvaged replica has forgotten its commits.
                .filter(replica -> replica.getBcsid() > 0 || !replica.getIncomplete())
                .collect(Collectors.toMap(ContainerReport::getContainerId, ContainerReport::getBcsid, Math::max));
        return one.stream()
                .anyMatch(
                        replica -> replica.getBcsid() > bcsids.getOrDefault(replica.getContainerId(), Long.MAX_VALUE));
    }

    private static boolean hasLaterContainer(Collection<ContainerReport> one, Collection<ContainerReport> other) {
        long last =
                other.stream().mapToLong(ContainerReport::getContainerId).max().orElse(0);
        return one.stream().anyMatch(replica -> replica.getContainerId() > last);
    }

    private void accept(Claimant process, long now) {
        rivals.remove(process.id);
        process.heardNanos = now;
        holder = process;
        probing = false;
        registrations++;
    }

    private String refusal(Claimant refused) {
        return ("Two processes run as datanode %s: SCM uses the one at %s, and refuses the one at %s. Stop the copy, and"
                        + " keep its directories until 'ozone admin container report' shows no loss. If SCM refuses the"
                        + " original, stop the other process and restart the original")
                .formatted(uuid, holder.id.address, refused.id.address);
    }

    /** Notes a heartbeat. False when it is not the holder's. */
    public synchronized boolean heard(long process) {
        if (!isHolder(process)) {
            return false;
        }
        holder.heardNanos = nanos.getAsLong();
        return true;
    }

    public boolean isHolder(long process) {
        Claimant current = holder;
        return current != null && current.id.number == process;
    }

    /** Whether a rival waits for the holder to register again. */
    public boolean isProbing() {
        return probing;
    }

    /** host:port of the refused processes that still run. */
    synchronized List<String> duplicates() {
        forgetStopped(nanos.getAsLong());
        return rivals.values().stream()
                .filter(rival -> rival.standing != Standing.WAITING)
                .map(rival -> rival.id.address)
                .sorted()
                .toList();
    }

    private void forgetStopped(long now) {
        rivals.values().removeIf(rival -> now - rival.heardNanos >= FORGET_NANOS);
    }

    private static String address(Datanode datanode) {
        return Units.format(datanode.getHost(), datanode.getDataPort());
    }
}
