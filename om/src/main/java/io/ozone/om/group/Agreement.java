package io.ozone.om.group;

import io.ozone.om.home.Homes;
import io.ozone.wire.om.Home;
import io.ozone.wire.om.Home.Phase;
import io.ozone.wire.om.Move;
import java.util.Optional;

/**
 * Whether the rows that a group and the root have of one bucket can be of the same moment. If all are, then exactly one
 * group serves the bucket, and no other has deleted any of its present blocks.
 *
 * @param own the group's row
 * @param running at the root
 */
public record Agreement(String group, boolean isRestored, Home own, Home atRoot, Optional<Move> running) {
    public boolean holds() {
        Optional<Move> move = running.filter(
                one -> one.getSource().equals(group) || one.getTarget().equals(group));
        boolean hasBegun = move.filter(one -> one.getNumber() == own.getMove()).isPresent();
        if (!hasBegun && !group.equals(Homes.ROOT) && !hasEndedTheSameMoves()) {
            return false;
        }
        // The root hears of a deletion after the group.
        return move.map(one -> canEnd(one, hasBegun))
                .orElse(!serves() || own.getRoute().equals(atRoot.getRoute()));
    }

    /** After a restore to the middle of a move, that move has another end than in the history that was left. */
    private boolean hasEndedTheSameMoves() {
        return own.getPhase() == Phase.SETTLED
                && atRoot.getLastMovesOrDefault(group, 0) == (hasWon() ? own.getMove() : -own.getMove());
    }

    /**
     * An undecided move is given up. A restored group that keeps or gets the bucket must serve it already, because a
     * restore ends the write sessions only of such buckets.
     */
    private boolean canEnd(Move move, boolean hasBegun) {
        boolean isSource = move.getSource().equals(group);
        if (move.hasOwner() && move.getOwner().equals(move.getTarget())) {
            return hasBegun && (isSource ? own.getPhase() == Phase.FROZEN || !isOwner() : hasArrived());
        }
        return isSource
                ? isOwner() && !(isRestored && own.getPhase() == Phase.FROZEN)
                : !serves() && !(hasBegun && hasWon());
    }

    /** The root forgets the route of a bucket that it deletes. */
    private boolean hasArrived() {
        return hasWon()
                || (group.equals(Homes.ROOT) && isOwner())
                || (!isRestored && own.getPhase() == Phase.ARRIVING && own.hasLast());
    }

    private boolean isOwner() {
        return own.getRoute().getGroup().equals(group);
    }

    private boolean serves() {
        return isOwner() && !own.getDeleted();
    }

    /** Whether the group's last move has given or left it the bucket. */
    private boolean hasWon() {
        return isOwner() && own.getRoute().getNumber() == own.getMove();
    }
}
