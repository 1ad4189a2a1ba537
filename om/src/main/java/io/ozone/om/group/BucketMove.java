package io.ozone.om.group;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.kv.Snapshot;
import io.ozone.om.background.Proposals;
import io.ozone.om.home.Homes;
import io.ozone.om.state.OmTables;
import io.ozone.wire.om.Home;
import io.ozone.wire.om.Move;
import io.ozone.wire.om.MovePage;
import io.ozone.wire.om.MovePageRequest;
import io.ozone.wire.om.MoveStepCommand;
import io.ozone.wire.om.MoveStepCommand.Step;
import io.ozone.wire.om.MoveStepReply;
import io.ozone.wire.om.MoveStepRequest;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.RowPosition;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the steps of one move, on the root's leader. All progress is in the groups' rows, so any leader continues after
 * any failure.
 */
final class BucketMove {
    private static final Logger LOG = LoggerFactory.getLogger(BucketMove.class);

    /** Clients wait until the target's clock has passed the source's. */
    private static final long LONGEST_CLOCK_WAIT_MILLIS = 1_000;

    private final OtherGroups groups;
    private final Proposals root;
    private final Semaphore copies;
    private Move move;

    /** From then on clients may be waiting, so a failure gives the move up. */
    private boolean mayBeFrozen;

    /** @param copies limits the moves that copy while no client waits for them */
    BucketMove(OtherGroups groups, Proposals root, Semaphore copies, Move move) {
        this.copies = copies;
        this.groups = groups;
        this.root = root;
        this.move = move;
    }

    /** @throws OzoneException when a later run must continue */
    void run() throws InterruptedException {
        if (!move.hasOwner()) {
            decide(tryCopy());
        }
        if (move.getOwner().equals(move.getTarget())) {
            // A copy of the root from before its decision could give the bucket back to the source.
            send(Homes.ROOT, command(Step.NONE), true);
        }
        String loser = move.getOwner().equals(move.getSource()) ? move.getTarget() : move.getSource();
        // The root names the owner to clients only when that serves.
        Stream.of(move.getOwner(), Homes.ROOT).distinct().forEach(group -> take(group, Step.SETTLE));
        // The owner refuses to delete the bucket until its own last step, which waits for no group but the root.
        Stream.of(Homes.ROOT, move.getOwner()).distinct().forEach(this::drop);
        if (!loser.equals(Homes.ROOT)) {
            take(loser, Step.SETTLE);
            drop(loser);
        }
        Stream.of(move.getSource(), move.getTarget())
                .filter(group -> !group.equals(Homes.ROOT))
                .forEach(this::seal);
        record(command(Step.END));
    }

    private void drop(String group) {
        while (take(group, Step.DROP).getHome().getPhase() != Home.Phase.SETTLED) {
            requireLeadership();
        }
    }

    /** After the end, nobody would send the remaining steps to a copy of the group. */
    private void seal(String group) {
        if (send(group, command(Step.NONE), true).getHome().getPhase() != Home.Phase.SETTLED) {
            throw ErrorCode.NOT_READY.failure("An earlier copy has replaced %s", Homes.describe(group));
        }
    }

    /** Returns why the bucket stays; empty = the target has it all. */
    private Optional<String> tryCopy() throws InterruptedException {
        try {
            copy();
            return Optional.empty();
        } catch (OzoneException e) {
            if (!mayBeFrozen && !move.getIsPlacement() && e.code().retry() != ErrorCode.Retry.NEVER) {
                throw e;
            }
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void copy() throws InterruptedException {
        mayBeFrozen = take(move.getSource(), Step.NONE).getHome().getPhase() == Home.Phase.FROZEN;
        if (mayBeFrozen) {
            freeze();
        } else {
            // A copy of the root that lacks the move would never end it.
            send(Homes.ROOT, command(Step.NONE), true);
        }
        Home arriving = take(move.getTarget(), Step.ARRIVE).getHome();
        boolean takesTurn = !mayBeFrozen && !move.getIsPlacement();
        while (takesTurn && !copies.tryAcquire(1, TimeUnit.SECONDS)) {
            requireUndecided();
        }
        try {
            take(move.getSource(), Step.LEAVE);
            sendPages(arriving);
        } finally {
            copies.release(takesTurn ? 1 : 0);
        }
    }

    private void sendPages(Home begun) {
        Home arriving = begun;
        while (true) {
            requireUndecided();
            MovePage page = read(arriving.getPosition());
            MoveStepCommand receive = command(Step.RECEIVE).toBuilder()
                    .setPage(page)
                    .setAfterPages(arriving.getPages())
                    .build();
            MoveStepReply received = send(move.getTarget(), receive, page.hasLast());
            arriving = received.getHome();
            if (mayBeFrozen && page.hasLast() && arriving.hasLast()) {
                return;
            }
            if (!mayBeFrozen && page.getIsCurrent()) {
                requireQuickEnd();
                freeze();
            }
        }
    }

    private MovePage read(RowPosition after) {
        return groups.call(
                move.getSource(),
                (stub, to) -> stub.readMovePage(MovePageRequest.newBuilder()
                        .setTo(to)
                        .setMove(move)
                        .setAfter(after)
                        .build()));
    }

    /** The epoch shows that SCM answers. Waiting for it, or for a clock, costs clients nothing yet. */
    private void requireQuickEnd() {
        long sourceMillis = send(move.getSource(), command(Step.NONE), true).getTimeMillis();
        long behindMillis = sourceMillis - take(move.getTarget(), Step.NONE).getTimeMillis();
        if (behindMillis > LONGEST_CLOCK_WAIT_MILLIS) {
            throw ErrorCode.NOT_READY.failure(
                    "The clock of %s is %d ms behind that of %s",
                    Homes.describe(move.getTarget()), behindMillis, Homes.describe(move.getSource()));
        }
    }

    /** A copy of the source from before this step would go on serving the bucket, and free its blocks. */
    private void freeze() {
        mayBeFrozen = true;
        send(move.getSource(), command(Step.FREEZE), true);
    }

    private void decide(Optional<String> failure) throws InterruptedException {
        move = move.toBuilder()
                .setOwner(failure.isEmpty() ? move.getTarget() : move.getSource())
                .setFailure(failure.orElse(""))
                .build();
        record(command(Step.DECIDE));
        // An administrator, or a deposed leader, may have decided first.
        move = stored();
        LOG.info("Bucket {} belongs to {}. {}", move.getBucket(), Homes.describe(move.getOwner()), move.getFailure());
    }

    private void record(MoveStepCommand step) throws InterruptedException {
        if (!root.propose(OmCommand.newBuilder().setMoveStep(step).build())) {
            throw ErrorCode.NOT_READY.failure("The root group takes no writes");
        }
    }

    private Move stored() {
        try (Snapshot rows = root.rows()) {
            return rows.get(OmTables.MOVES, move.getBucket())
                    .filter(found -> found.getNumber() == move.getNumber())
                    .orElseThrow(() -> ErrorCode.NOT_READY.failure("Another leader has ended the move"));
        }
    }

    private void requireUndecided() {
        requireLeadership();
        if (stored().hasOwner()) {
            throw ErrorCode.INVALID_STATE.failure("The move was cancelled");
        }
    }

    private void requireLeadership() {
        if (!root.isLeader() || Thread.currentThread().isInterrupted()) {
            throw ErrorCode.NOT_READY.failure("This OM no longer leads the root group");
        }
    }

    private MoveStepCommand command(Step step) {
        return MoveStepCommand.newBuilder().setStep(step).setMove(move).build();
    }

    private MoveStepReply take(String group, Step step) {
        return send(group, command(step), false);
    }

    private MoveStepReply send(String group, MoveStepCommand command, boolean beginsEpoch) {
        LOG.debug("Bucket {}: {} goes to {}", move.getBucket(), command.getStep(), Homes.describe(group));
        return groups.call(
                group,
                (stub, to) -> stub.takeMoveStep(MoveStepRequest.newBuilder()
                        .setTo(to)
                        .setCommand(command)
                        .setBeginsEpoch(beginsEpoch)
                        .build()));
    }
}
