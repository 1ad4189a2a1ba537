package io.ozone.scm.balance;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.repair.DatanodeNames;
import io.ozone.scm.repair.Moves;
import io.ozone.scm.state.BlockSpace;
import io.ozone.wire.scm.BalancerMove;
import io.ozone.wire.scm.BalancerOptions;
import io.ozone.wire.scm.BalancerRow;
import io.ozone.wire.scm.BalancerStatus;
import io.ozone.wire.scm.DatanodeInfo;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Moves closed containers until every datanode's usage is within a threshold of that of all. The run and its moves are
 * a row, written before a move begins, so the next leader goes on with them; it begins the iteration anew. Thread-safe.
 */
public final class Balancer {
    /** One after another, they end the run. */
    private static final int MOST_FAILURES = 100;

    private static final String STUCK = "No container can be moved to even the datanodes out further";

    private final Settings settings;
    private final BlockSpace space;
    private final Nodes nodes;
    private final Moves moves;
    private final Clock clock;

    /** Null = none has begun. */
    private Iteration iteration;

    private long restUntilNanos;
    private int failures;
    private String waitsFor = "";
    private volatile boolean startOver = true;

    public Balancer(Settings settings, BlockSpace space, Nodes nodes, Moves moves, Clock clock) {
        this.settings = settings;
        this.space = space;
        this.nodes = nodes;
        this.moves = moves;
        this.clock = clock;
    }

    /** Called when this SCM begins to lead. */
    public void begin() {
        startOver = true;
    }

    /** @throws OzoneException INVALID_ARGUMENT, or INVALID_STATE when it runs with other options */
    public void start(BalancerOptions requested) {
        BalancerOptions options = BalancerSettings.complete(requested, settings, new DatanodeNames(nodes.describe()));
        synchronized (this) {
            BalancerRow last = space.balancer();
            if (!last.getRunning()) {
                startOver = true;
                space.putBalancer(BalancerRow.newBuilder()
                        .setRunning(true)
                        .setOptions(options)
                        .setStartedMillis(clock.millis())
                        .addAllMoves(last.getMovesList())
                        .build());
            } else if (!last.getOptions().equals(options)) {
                throw ErrorCode.INVALID_STATE.failure(
                        "The balancer runs with other options; 'ozone admin containerbalancer stop' ends that run");
            }
        }
    }

    /** The next {@link #run} cancels the moves that are under way. */
    public synchronized void stop() {
        BalancerRow.Builder row = space.balancer().toBuilder();
        if (row.getRunning()) {
            end(row, "An administrator has stopped it");
            space.putBalancer(row.build());
        }
    }

    private void end(BalancerRow.Builder row, String result) {
        row.setRunning(false).setEndedMillis(clock.millis()).setResult(result);
    }

    /** On the task thread, after repair. */
    public synchronized void run() {
        if (startOver) {
            startOver = false;
            iteration = null;
            failures = 0;
            restUntilNanos = clock.nanos();
        }
        BalancerRow before = space.balancer();
        BalancerRow.Builder row = before.toBuilder().clearMoves();
        before.getMovesList().forEach(move -> follow(move, row));
        int old = row.getMovesCount();
        waitsFor = !row.getRunning()
                ? ""
                : clock.nanos() - restUntilNanos < 0
                        ? "the next iteration"
                        : moves.hindrance(row.getMovesList()).orElse("");
        if (row.getRunning() && waitsFor.isEmpty()) {
            advance(row);
        }
        BalancerRow after = row.build();
        if (!after.equals(before)) {
            space.putBalancer(after);
            after.getMovesList().stream()
                    .skip(old)
                    .forEach(move -> moves.begin(move, after.getOptions().getUrgent()));
        }
    }

    private void follow(BalancerMove move, BalancerRow.Builder row) {
        Moves.State state = moves.follow(move);
        boolean late =
                clock.millis() - move.getStartedMillis() > row.getOptions().getMoveTimeoutMillis();
        if (state == Moves.State.UNDER_WAY && row.getRunning() && !late) {
            row.addMoves(move);
            return;
        }
        moves.end(move);
        if (state == Moves.State.DONE) {
            failures = 0;
            row.setMovedContainers(row.getMovedContainers() + 1).setMovedBytes(row.getMovedBytes() + move.getBytes());
        } else if (row.getRunning()) {
            failures++;
            row.setFailedMoves(row.getFailedMoves() + 1);
        }
    }

    private void advance(BalancerRow.Builder row) {
        if (failures >= MOST_FAILURES) {
            end(
                    row,
                    failures
                            + " moves in a row have failed or were late; 'ozone admin replicationmanager status' shows why");
            return;
        }
        BalancerOptions options = row.getOptions();
        Usages usages = new Usages(nodes.describe(), options);
        if (iteration == null) {
            iteration = new Iteration(options, nodes, moves);
        }
        iteration.plan(usages, row.getMovesList()).forEach(move -> row.addMoves(move.setStartedMillis(clock.millis())));
        if (row.getMovesCount() > 0 || !iteration.isExhausted()) {
            return;
        }
        row.setIterations(row.getIterations() + 1);
        if (usages.bytesToMove() == 0) {
            end(row, "The " + usages.count() + " datanodes that take part are balanced");
        } else if (!iteration.hasMoved()) {
            end(row, STUCK);
        } else if (row.getIterations() == options.getIterations()) {
            end(row, "It has made its " + options.getIterations() + " iterations");
        }
        iteration = null;
        restUntilNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(options.getIntervalMillis());
    }

    public synchronized BalancerStatus status() {
        BalancerRow row = space.balancer();
        List<DatanodeInfo> datanodes = nodes.describe();
        Usages usages = new Usages(
                datanodes,
                row.hasOptions()
                        ? row.getOptions()
                        : BalancerOptions.newBuilder()
                                .setThreshold(settings.get(BalancerSettings.THRESHOLD))
                                .build());
        BalancerStatus.Builder status = BalancerStatus.newBuilder()
                .setRun(row)
                .setUsage(100 * usages.mean())
                .setRemainingBytes(usages.bytesToMove())
                .setWaitsFor(row.getRunning() ? waitsFor : "");
        if (row.getRunning() && row.getMovedBytes() > 0) {
            status.setEstimatedMillis((long)
                    ((double) usages.bytesToMove() / row.getMovedBytes() * (clock.millis() - row.getStartedMillis())));
        }
        for (DatanodeInfo info : datanodes) {
            Usages.Usage usage = new Usages.Usage(info);
            status.addDatanodesBuilder()
                    .setDatanode(info.getDatanode())
                    .setUsage(100 * usage.share())
                    .setBalanced(usages.findExclusion(info).isEmpty() && usages.excess(usage) == 0)
                    .setReason(usages.findExclusion(info).orElseGet(() -> reason(row, usages, usage)));
        }
        return status.build();
    }

    private String reason(BalancerRow row, Usages usages, Usages.Usage usage) {
        boolean full = usage.share() > usages.mean();
        String state = usages.excess(usage) == 0 ? "within the threshold" : full ? "too full" : "too empty";
        long leaving = row.getMovesList().stream()
                .filter(move -> move.getSource().equals(usage.uuid()))
                .count();
        long entering = row.getMovesList().stream()
                .filter(move -> move.getTarget().equals(usage.uuid()))
                .count();
        if (leaving + entering > 0) {
            return state + "; containers that " + (leaving > 0 ? "leave: " + leaving : "enter: " + entering);
        }
        if (usages.excess(usage) == 0 || !row.getResult().equals(STUCK)) {
            return state;
        }
        return state
                + (!full && !nodes.disks(usage.uuid()).haveRoom(0)
                        ? "; its disks take no containers"
                        : "; no closed, healthy container "
                                + (full ? "of it fits an emptier datanode" : "of a fuller datanode fits it")
                                + " by size, limits and racks");
    }
}
