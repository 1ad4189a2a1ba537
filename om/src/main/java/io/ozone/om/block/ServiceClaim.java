package io.ozone.om.block;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.time.Clock;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Cursor;
import io.ozone.om.home.Homes;
import io.ozone.om.state.OmTables;
import io.ozone.raft.RaftNode;
import io.ozone.wire.raft.Epoch;
import io.ozone.wire.scm.OmClaim;
import io.ozone.wire.scm.OmClaimReply;
import io.ozone.wire.scm.OmServiceRow;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proves to SCM that this OM leads the current group of its service, and not a copy or a second founding.
 *
 * <p>The leader writes a new epoch into its log and then reports it to SCM, which refuses all earlier epochs from then
 * on. It does so when it begins to lead, before each deletion, and when the log has grown or some seconds have passed.
 * <b>It never begins an epoch of the same incarnation before SCM has accepted the previous one</b>; otherwise a copy
 * could overtake the original.
 *
 * <p>A leader that SCM refuses takes no commands, but answers reads, so that an operator can look into a backup. A
 * refusal is replicated, so it holds for every later leader until SCM accepts one.
 *
 * <p>A process can't tell by itself whether it has started on a backup. So it takes no commands before it is
 * <i>confirmed</i>: SCM has accepted it, or a leader that it followed. A confirmed leader that can't reach SCM takes
 * commands, as far as they need no blocks.
 *
 * <p>Members of a release before 0.3 would skip epochs, so a group begins its first at cluster version 3.
 */
public final class ServiceClaim {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceClaim.class);
    /** A copy of an idle OM is as current as the original for this long. */
    private static final Duration IDLE_EPOCH = Duration.ofSeconds(10);

    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(30);

    private record Refusal(long term, String message) {}

    private final OmClaim self;
    private final RaftNode<?, ?> node;

    private final ScmCalls scm;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();

    /** This process has founded the group or takes a service over, and SCM may not know the group yet. */
    private volatile boolean founding;

    /** SCM has accepted this OM or its leader, and has not refused this OM since. */
    private volatile boolean confirmed;

    private volatile boolean stopping;
    private volatile long acceptedTerm = -1;
    private volatile Refusal refusal;

    // Guarded by this.
    private Epoch accepted;
    private long acceptedIndex;
    private long acceptedNanos;
    /** The first epoch that this OM has had under the leader of {@link #followedTerm}. */
    private Epoch followed = Epoch.getDefaultInstance();

    private long followedTerm = -1;

    /**
     * @param self this OM's claim without an epoch
     *
     * @param founded whether this process has founded the group
     */
    public ServiceClaim(OmClaim self, RaftNode<?, ?> node, ScmCalls scm, boolean founded, Clock clock) {

        this.self = self;
        this.node = node;

        this.scm = scm;
        this.founding = founded || (self.hasReplaces() && !hasEpochs());
        this.clock = clock;
    }

    /** Why this OM takes no commands as the leader; empty = it does. */
    public Optional<OzoneException> obstacle() {
        Refusal last = refusal;
        if (last != null && last.term == node.term()) {
            return Optional.of(ErrorCode.READ_ONLY.failure("%s", last.message));
        }
        // A second epoch shows that SCM has accepted the first.
        if (founding && hasEpochs() && node.epoch().getNumber() < 2) {
            return Optional.of(ErrorCode.NOT_READY.failure("OM waits for SCM to record its new group"));
        }
        try {
            if (acceptedTerm != node.term() && node.isRefused()) {
                return Optional.of(ErrorCode.NOT_READY.failure(
                        "SCM has refused this OM's state before. OM takes no commands until SCM accepts it"));
            }
            return confirmed
                    ? Optional.empty()
                    : Optional.of(ErrorCode.NOT_READY.failure(
                            "OM takes no commands until SCM confirms that its state is current. If this lasts, check"
                                    + " that SCM runs and has a leader: 'ozone admin scm roles'"));
        } catch (OzoneException e) {
            return Optional.of(e); // the store is closed
        }
    }

    public boolean isRefused() {
        return node.isLeader() && node.isRefused();
    }

    /** Whether this OM leads a group without an epoch, which SCM can't tell from its copies. */
    public boolean isUnprotected() {
        return node.isLeader() && node.epoch().getNumber() == 0;
    }

    /** Begins and reports a new epoch when one is due. */
    public synchronized void renew() {
        if (!confirmed) {
            confirmed = followsAcceptedLeader();
        }
        boolean due = acceptedTerm != node.term()
                || node.store().applied().index() > acceptedIndex
                || clock.nanos() - acceptedNanos >= IDLE_EPOCH.toNanos();
        if (!due || stopping || !node.isLeader()) {
            return;
        }
        try {
            prove();
        } catch (OzoneException e) {
            if (e.code().retry() == ErrorCode.Retry.NEVER && e.code() != ErrorCode.READ_ONLY) {
                throw e;
            }
            LOG.debug("SCM has not accepted this OM's epoch: {}", e.getMessage());
        }
    }

    /** A leader begins a later epoch of an incarnation only when SCM has accepted the previous one. */
    private boolean followsAcceptedLeader() {
        long term = node.term();
        // Epochs of earlier terms are also in the log of a backup. A follower applies entries only when a leader has
        // told it the commit index, because the log does not store that index.
        if (node.isLeader() || node.store().applied().term() != term) {
            return false;
        }
        Epoch epoch = node.epoch();
        if (node.term() != term) {
            return false;
        }
        if (followedTerm != term || followed.getIncarnation() != epoch.getIncarnation()) {
            followedTerm = term;
            followed = epoch;
        }
        return epoch.getNumber() > followed.getNumber();
    }

    /** Keeps an OM that stops from appending entries that the others may not learn of any more. */
    public void stopRenewing() {
        stopping = true;
    }

    /** Returns when SCM has accepted this leader in its term. */
    void requireAccepted() {
        if (acceptedTerm != node.term()) {
            synchronized (this) {
                if (acceptedTerm != node.term()) {
                    prove();
                }
            }
        }
    }

    /** Returns when SCM refuses every copy of this group that lacks a command which was applied before the call. */
    public synchronized void beginEpoch() {
        prove();
    }

    /** Makes a call with an epoch that no copy of this group has. */
    synchronized void withNewEpoch(Consumer<OmClaim> call) {
        call.accept(claim(prove()));
    }

    private Epoch prove() {
        long term = node.term();
        await(node.readBarrier());
        Epoch epoch = node.epoch();
        if (node.isRefused()) {
            // The next epoch lifts the refusal, so an acceptance from before the refusal must not allow it.
            accepted = null;
        }
        if (epoch.getNumber() == 0 && hasEpochs()) {
            epoch = begin(random.nextLong(), epoch);
        }
        if (epoch.getNumber() > 0 && !epoch.equals(accepted) && (self.hasReplaces() || node.isRefused())) {
            epoch = allowForRestoredScm(epoch, term);
        }
        if (epoch.getNumber() == 0 || !epoch.equals(accepted)) {
            epoch = report(epoch, term);
        }
        if (epoch.getNumber() > 0 && epoch.equals(accepted)) {
            epoch = report(begin(epoch.getIncarnation(), epoch), term);
        }
        acceptedTerm = term;
        acceptedNanos = clock.nanos();
        refusal = null;
        founding &= epoch.getNumber() == 0;

        confirmed = true;
        return epoch;
    }

    private boolean hasEpochs() {
        return node.version() >= ClusterVersion.BACKUPS;
    }

    /** Returns the epoch that was reported last, which is of a new incarnation after a take-over. */
    private Epoch report(Epoch epoch, long term) {
        OmClaimReply reply = scm.claim(claim(epoch));
        if (reply.getRefusal().isEmpty()) {
            accepted = epoch;
            keepPredecessors(reply.getKnown(), epoch);
            return epoch;
        }
        if (epoch.getNumber() > 0
                && self.hasReplaces()
                && reply.hasKnown()
                && reply.getKnown().getEpoch().getNonce() == self.getReplaces()) {
            return report(begin(random.nextLong(), epoch), term);
        }
        throw refused(reply.getRefusal(), term);
    }

    /**
     * A restored SCM accepts any later epoch of the incarnation that it knows. That must neither lift a refusal, nor
     * let a take-over share its incarnation with the OMs that it replaces.
     */
    private Epoch allowForRestoredScm(Epoch epoch, long term) {
        // A claim without an epoch only asks.
        Epoch known = scm.claim(self).getKnown().getEpoch();
        if (known.getNumber() == 0 || known.getIncarnation() != epoch.getIncarnation()) {
            return epoch;
        }
        if (self.hasReplaces() && self.getReplaces() == known.getNonce()) {
            return begin(random.nextLong(), epoch);
        }
        if (node.isRefused() && known.getNumber() < epoch.getNumber()) {
            throw refused("SCM has refused this state before, and now has an older one itself", term);
        }
        return epoch;
    }

    /** Keeps SCM's record of take-overs, for an SCM that is restored from before them. */
    private void keepPredecessors(OmServiceRow known, Epoch epoch) {
        if (known.getEpoch().getIncarnation() == epoch.getIncarnation()) {
            List<Epoch> kept = node.predecessors();
            known.getPredecessorsList().stream()
                    .filter(last -> !kept.contains(last))
                    .forEach(last -> await(node.addPredecessor(last)));
        }
    }

    private OzoneException refused(String reason, long term) {
        // A deposed leader is behind its successor. Its clients must look for that successor, and not give up.
        await(node.readBarrier());
        Epoch epoch = node.epoch();
        acceptedTerm = -1;
        confirmed = false;
        followedTerm = -1;

        String message = ("OM %s is read-only: %s. If this OM runs on a copy, stop it when you have looked. If it is"
                        + " to replace that state, stop all OMs of the service and run 'ozone om --take-over' on those"
                        + " that stay. Never give a copy another service id")
                .formatted(self.getOm(), reason);
        if (refusal == null || refusal.term != term) {
            LOG.error("{}", message);
        }
        refusal = new Refusal(term, message);
        // A refusal names its epoch.

        if (!node.isRefused() && node.term() == term && epoch.getNumber() > 0) {
            await(node.recordRefusal(epoch));
        }
        return ErrorCode.READ_ONLY.failure("%s", message);
    }

    private Epoch begin(long incarnation, Epoch previous) {
        await(node.begin(Epoch.newBuilder()
                .setIncarnation(incarnation)
                .setNumber(previous.getNumber() + 1)
                .setNonce(random.nextLong())
                .build()));
        acceptedIndex = node.store().applied().index();
        return node.epoch();
    }

    private OmClaim claim(Epoch epoch) {
        return epoch.getNumber() == 0
                ? self
                : self.toBuilder()
                        .setEpoch(epoch)
                        .addAllPredecessors(node.predecessors())
                        .setEmpty(isEmpty())
                        .setPartners(Homes.partnersOf(Homes.stateOf(node.store().reader())))
                        .build();
    }

    /**
     * A copy that someone has emptied still has the blocks of the original, and must not be taken for a new
     * service.
     */
    private boolean isEmpty() {
        return Stream.of(
                        OmTables.VOLUMES,
                        OmTables.BUCKETS,
                        OmTables.DELETED,
                        OmTables.DELETED_DIRECTORIES,
                        OmTables.OPEN_KEYS,
                        OmTables.UPLOADS)
                .allMatch(table -> {
                    try (Cursor<?, ?> rows = node.store().reader().scan(table, null, null)) {
                        return !rows.next();
                    }
                });
    }

    private static void await(CompletableFuture<Void> commit) {
        try {
            commit.get(COMMIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw Rpc.fromStatus(e);
        } catch (TimeoutException e) {
            throw new OzoneException(ErrorCode.TIMEOUT, "The log of the OMs did not answer in time", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ErrorCode.NOT_READY.failure("This OM is stopping; try another or try again");
        }
    }
}
