package io.ozone.client.write;

import io.ozone.client.datanode.Datanodes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Departures;
import io.ozone.wire.Pipeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Finds a pipeline's leader: chooses the member to try next, and decides when to stop trying. A leader hint is followed
 * at once, unless that member has just failed to answer. Without a hint the members are tried in rounds, with growing
 * pauses between the rounds. The route ends when a majority did not answer in one round, since they can't elect a
 * leader, or at the timeout.
 */
public final class PipelineRoute {
    private static final long FIRST_PAUSE_MILLIS = 20;
    private static final long LONGEST_PAUSE_MILLIS = 500;

    /** Members that name a silent leader for longer than an election takes still hear that leader. */
    private static final Duration ELECTION = Duration.ofMillis(3_500);

    private final Datanodes datanodes;
    private final String pipelineId;
    private final List<String> members;
    private final long timeoutNanos;

    private final Set<String> unresponsive = new HashSet<>();
    /** A false alarm excuses one failure of a member, so that the loss of a majority still ends the route. */
    private final Set<String> excused = new HashSet<>();

    private final boolean mayMove;
    private final Departures departures;

    private String next;
    private boolean working;
    private boolean failing;
    private long failingSinceNanos;
    private int failuresInRound;
    private long pauseMillis = FIRST_PAUSE_MILLIS;
    private boolean pause;

    /** @param mayMove whether the writer would rather take another pipeline than wait for this pipeline */
    public PipelineRoute(
            Datanodes datanodes, Pipeline pipeline, Duration timeout, boolean mayMove, Departures departures) {
        this.mayMove = mayMove;
        this.departures = departures;
        this.datanodes = datanodes;
        this.pipelineId = pipeline.getId();
        this.members = datanodes.writeOrder(pipeline);
        this.timeoutNanos = timeout.toNanos();
        if (members.isEmpty()) {
            throw ErrorCode.NO_PIPELINE.failure("Pipeline %s has no members to write to", pipelineId);
        }
        this.next = members.get(0);
    }

    /** The member to try now. Pauses first when a whole round has failed. */
    public String next() {
        if (pause) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMillis));
            pauseMillis = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
            pause = false;
        }
        return next;
    }

    /** Tells an attempt at the member that {@link #next} returned whether to leave when the member is silent. */
    BooleanSupplier mayLeave() {
        String member = next;
        return () -> (mayMove || hasMajorityWithout(member)) && departures.mayLeave(member);
    }

    private boolean hasMajorityWithout(String member) {
        long others = members.stream()
                .filter(other -> !other.equals(member) && !datanodes.isSilent(other))
                .count();
        return others > members.size() / 2;
    }

    /** The member that {@link #next} returned has acknowledged data. */
    void succeeded() {
        if (!working) {
            datanodes.rememberLeader(pipelineId, next);
        }
        working = true;
        failing = false;
        failuresInRound = 0;
        unresponsive.clear();
        pauseMillis = FIRST_PAUSE_MILLIS;
    }

    /** Records a member's failure. Returns whether to try the pipeline again. */
    public boolean shouldRetry(String member, OzoneException failure) {
        long now = System.nanoTime();
        working = false;
        datanodes.forgetLeader(pipelineId, member);
        if (!failing) {
            failing = true;
            failingSinceNanos = now;
        }
        unresponsive.removeIf(other -> !other.equals(member) && departures.isBack(other) && excused.add(other));
        if (failure.code() == ErrorCode.UNREACHABLE || failure.code() == ErrorCode.TIMEOUT) {
            unresponsive.add(member);
            datanodes.markUnreachable(member);
        }
        if (unresponsive.size() > members.size() / 2 || now - failingSinceNanos > timeoutNanos) {
            return false;
        }
        failuresInRound++;
        String hint = failure.leader().orElse(null);
        if (mayMove && hint != null && datanodes.liveness(hint).isSilentFor(ELECTION) && departures.mayLeave(hint)) {
            departures.recordIfSilent(hint);
            return false;
        }
        boolean follow = hint != null && !hint.equals(member) && !unresponsive.contains(hint);
        next = follow ? hint : after(member);
        if ((failuresInRound >= members.size() && !follow) || failuresInRound > 2 * members.size()) {
            failuresInRound = 0;
            unresponsive.clear();
            pause = true;
        }
        return true;
    }

    /** Prefers members that have not failed in this round, and among those the members that are not silent. */
    private String after(String member) {
        List<String> others = new ArrayList<>(members);
        Collections.rotate(others, -members.indexOf(member) - 1);
        others.remove(member);
        return others.stream()
                .min(Comparator.<String, Boolean>comparing(unresponsive::contains)
                        .thenComparing(datanodes::isSilent))
                .orElse(member);
    }
}
