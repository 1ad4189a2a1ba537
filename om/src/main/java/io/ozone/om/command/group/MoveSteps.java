package io.ozone.om.command.group;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.om.home.BucketTables;
import io.ozone.om.home.Homes;
import io.ozone.om.home.MoveLog;
import io.ozone.om.home.StoredRows;
import io.ozone.om.rewrite.Passes;
import io.ozone.om.state.Notifications;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.GroupState;
import io.ozone.wire.om.Home;
import io.ozone.wire.om.Home.Phase;
import io.ozone.wire.om.LastPage;
import io.ozone.wire.om.Move;
import io.ozone.wire.om.MovePage;
import io.ozone.wire.om.MoveStepCommand;
import io.ozone.wire.om.MoveStepReply;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.Route;
import io.ozone.wire.om.RowPosition;
import io.ozone.wire.om.StoredRow;
import java.util.List;

/**
 * One group's part in a move. The root sends the steps, and begins no move of a bucket before the previous one has
 * ended in all groups. A deposed leader's steps may still arrive at any later time.
 */
public final class MoveSteps {
    private final Tx tx;
    private final Stamp stamp;
    private final Move move;
    private final String row;
    private final GroupState state;
    private final Home home;

    private MoveSteps(Tx tx, Stamp stamp, Move move) {
        this.tx = tx;
        this.stamp = stamp;
        this.move = move;
        this.row = move.getBucket();
        this.state = Homes.stateOf(tx);
        this.home = Homes.homeOf(tx, row);
    }

    public static OmReply apply(Tx tx, Stamp stamp, MoveStepCommand command) {
        MoveSteps steps = new MoveSteps(tx, stamp, command.getMove());
        Home next = switch (command.getStep()) {
            case LEAVE -> steps.leave();
            case ARRIVE -> steps.arrive();
            case RECEIVE -> steps.receive(command.getPage(), command.getAfterPages());
            case FREEZE -> steps.freeze();
            case SETTLE -> steps.settle();
            case DROP -> steps.drop();
            case DECIDE, END -> {
                MoveBucket.takeStep(tx, command);
                yield steps.home;
            }
            case NONE, UNRECOGNIZED -> steps.home;
        };
        if (!next.equals(steps.home)) {
            tx.put(OmTables.HOMES, steps.row, next);
        }
        return OmReply.newBuilder()
                .setMoveStep(MoveStepReply.newBuilder().setHome(next).setTimeMillis(stamp.timeMillis()))
                .build();
    }

    static Home require(Reader stored, Move move, Phase... phases) {
        Home home = Homes.homeOf(stored, move.getBucket());
        if (home.getMove() != move.getNumber() || !List.of(phases).contains(home.getPhase())) {
            throw refusal("This group takes no further part in move " + move.getNumber() + " of " + move.getBucket());
        }
        return home;
    }

    private static Refusal refusal(String message) {
        return new Refusal(ErrorCode.INVALID_STATE, message);
    }

    private boolean isNew() {
        return move.getNumber() > home.getMove() && home.getPhase() == Phase.SETTLED;
    }

    private boolean isRoot() {
        return state.getName().equals(Homes.ROOT);
    }

    private boolean isOwner() {
        return home.getRoute().getGroup().equals(state.getName());
    }

    private Home.Builder begin(Phase phase) {
        return Home.newBuilder()
                .setRoute(home.getRoute())
                .setOldClientMillis(home.getOldClientMillis())
                .putAllLastMoves(home.getLastMovesMap())
                .setMove(move.getNumber())
                .setPhase(phase);
    }

    private Home leave() {
        if (!isNew()) {
            return require(tx, move, Phase.LEAVING, Phase.FROZEN);
        }
        if (!isOwner()) {
            throw refusal("Bucket " + row + " is not in " + Homes.describe(state.getName()));
        }
        requireMovable();
        return begin(Phase.LEAVING).build();
    }

    private void requireMovable() {
        MoveBucket.requireMovable(tx, row);
        // The pass would end without the bucket's keys.
        if (Passes.running(tx).stream().anyMatch(pass -> pass.getName().equals(Passes.PROTECT))) {
            throw refusal("Keys with one replica are still getting further ones; see 'ozone admin rewrite status'");
        }
    }

    private Home arrive() {
        if (!isNew()) {
            return require(tx, move, Phase.ARRIVING);
        }
        if ((isOwner() && !home.getDeleted()) || !new MovedRows(tx, row, RowPosition.getDefaultInstance()).isEmpty()) {
            throw refusal("An earlier bucket " + row + " still has rows in " + Homes.describe(state.getName()));
        }
        Home.Builder arriving = begin(Phase.ARRIVING);
        arriving.getRouteBuilder().setGroup(move.getSource());
        return arriving.build();
    }

    /** A page that was read before the previous one was stored could put older values over newer ones. */
    private Home receive(MovePage page, long afterPages) {
        require(tx, move, Phase.ARRIVING);
        if (afterPages != home.getPages()) {
            return home;
        }
        for (StoredRow sent : page.getRowsList()) {
            StoredRows.write(tx, sent);
            if (sent.getTable().equals(OmTables.SHARED_BLOCKS.name())) {
                MoveLog.add(tx, row, sent.getTable(), sent.getKey());
            }
        }
        Home.Builder next = home.toBuilder().setPosition(page.getEnd()).setPages(afterPages + 1);
        if (page.hasLast()) {
            passStamp(page.getLast());
            next.setLast(page.getLast());
        }
        return next.build();
    }

    /** The bucket's versions, sessions and snapshots are ordered by the stamps of their commands. */
    private void passStamp(LastPage last) {
        if (stamp.timeMillis() < last.getTimeMillis()) {
            throw new Refusal(
                    ErrorCode.BUSY, "The clock of " + Homes.describe(state.getName()) + " is behind the source's");
        }
        if (stamp.index() < last.getNumber()) {
            long offset = state.getNumberOffset() + last.getNumber() - stamp.index();
            Homes.store(tx, state.toBuilder().setNumberOffset(offset).build());
        }
    }

    private Home freeze() {
        if (require(tx, move, Phase.LEAVING, Phase.FROZEN).getPhase() == Phase.FROZEN) {
            return home;
        }
        requireMovable();
        return begin(Phase.FROZEN)
                .setLast(LastPage.newBuilder().setNumber(stamp.index()).setTimeMillis(stamp.timeMillis()))
                .build();
    }

    /** The route gets a new number also if the bucket stays, because a client may have repeated a refused call. */
    private Home settle() {
        boolean hasBegun = home.getPhase() != Phase.SETTLED;
        if (!isNew() && (home.getMove() != move.getNumber() || !hasBegun || home.getPhase() == Phase.ENDING)) {
            return require(tx, move, Phase.ENDING, Phase.SETTLED);
        }
        boolean becomesOwner = move.getOwner().equals(state.getName());
        if (becomesOwner && move.getOwner().equals(move.getTarget())) {
            takeOver();
        } else if (becomesOwner && !isOwner()) {
            throw refusal("Bucket " + row + " is not in " + Homes.describe(state.getName()));
        }
        Home.Builder next = begin(hasBegun ? Phase.ENDING : Phase.SETTLED).setDeleted(home.getDeleted());
        // A target that has refused the bucket may still have to purge an earlier one of that name.
        if (hasBegun || becomesOwner || isRoot()) {
            next.setRoute(Route.newBuilder().setGroup(move.getOwner()).setNumber(move.getNumber()));
        }
        return next.setFailure(isRoot() ? move.getFailure() : "").build();
    }

    private void takeOver() {
        if (home.getPhase() != Phase.ARRIVING || !home.hasLast()) {
            throw refusal(Homes.describe(state.getName()) + " lacks rows of bucket " + row);
        }
        LastPage last = home.getLast();
        for (StoredRow sent : last.getRowsList()) {
            if (isRoot() && sent.getTable().equals(OmTables.BUCKETS.name())) {
                BucketReports.replaceRow(tx, stamp, sent);
            } else {
                StoredRows.write(tx, sent);
            }
        }
        last.getNotifiedList().forEach(target -> Notifications.addTarget(tx, target, last.getNotificationLimit()));
    }

    private Home drop() {
        if (require(tx, move, Phase.ENDING, Phase.SETTLED).getPhase() == Phase.SETTLED) {
            return home;
        }
        MovedRows rows = new MovedRows(tx, row, home.getPosition());
        if (!rows.drop(tx, isOwner())) {
            return home.toBuilder().setPosition(rows.position()).build();
        }
        for (Table<String, ?> table : BucketTables.OF_BUCKET) {
            if (!isOwner() && !(isRoot() && table.equals(OmTables.BUCKETS))) {
                tx.delete(table, row);
            }
        }
        return home.toBuilder().clearPosition().setPhase(Phase.SETTLED).build();
    }
}
