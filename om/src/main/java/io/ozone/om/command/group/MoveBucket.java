package io.ozone.om.command.group;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.home.Homes;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.GroupState;
import io.ozone.wire.om.Home;
import io.ozone.wire.om.Move;
import io.ozone.wire.om.MoveBucketCommand;
import io.ozone.wire.om.MoveStepCommand;
import io.ozone.wire.om.NoteOldClientCommand;
import io.ozone.wire.om.OmReply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The root's record of a move. Its leader takes the steps. */
public final class MoveBucket {
    private static final long OLD_CLIENT_MILLIS = Duration.ofDays(7).toMillis();

    private MoveBucket() {}

    public static OmReply apply(Tx tx, Stamp stamp, MoveBucketCommand command) {
        String row = command.getName();
        Optional<Move> running = tx.get(OmTables.MOVES, row);
        if (!command.hasGroup()) {
            giveUp(tx, running.orElseThrow(() -> refusal("Bucket " + row + " is not moving")));
            return OmReply.getDefaultInstance();
        }
        String target = command.getGroup();
        if (!target.equals(Homes.ROOT)
                && Homes.findGroup(Homes.stateOf(tx), target).isEmpty()) {
            throw new Refusal(ErrorCode.INVALID_ARGUMENT, "There is no OM group " + target);
        }
        requireMovable(tx, row);
        Home home = Homes.homeOf(tx, row);
        String source = home.getRoute().getGroup();
        if (running.filter(move -> move.hasOwner() && move.getOwner().equals(move.getSource()))
                .isPresent()) {
            throw refusal("The last move of bucket " + row + " was given up, and has not ended in all groups yet");
        }
        if (running.isPresent() && !running.get().getTarget().equals(target)) {
            throw refusal("Bucket " + row + " is still moving to "
                    + Homes.describe(running.get().getTarget()));
        }
        if (running.isEmpty() && !source.equals(target)) {
            Homes.findBackupWithout(tx, target).ifPresent(id -> {
                throw refusal(("Backup %s has no checkpoint of group %s yet. Move the bucket when 'ozone backup' has"
                                + " run, or give that backup up with 'ozone backup release %1$s'")
                        .formatted(id, target));
            });
            long usedMillis = Math.max(command.getOldClientMillis(), home.getOldClientMillis());
            boolean cutsOff =
                    source.equals(Homes.ROOT) && usedMillis > 0 && stamp.timeMillis() - usedMillis < OLD_CLIENT_MILLIS;
            if (cutsOff && !command.getForce()) {
                throw refusal("A client of a release before 0.4 has used bucket " + row + " within a week, and can't"
                        + " follow it. Upgrade the client, and then force the move");
            }
            begin(tx, stamp, Move.newBuilder().setBucket(row).setSource(source).setTarget(target));
        }
        return OmReply.getDefaultInstance();
    }

    /** For a bucket that this command has created. It stays if a move of an earlier one of its name has not ended. */
    public static void place(Tx tx, Stamp stamp, String row, String group) {
        if (!tx.contains(OmTables.MOVES, row)) {
            begin(tx, stamp, Move.newBuilder().setBucket(row).setTarget(group).setIsPlacement(true));
        }
    }

    private static void begin(Tx tx, Stamp stamp, Move.Builder move) {
        if (!move.getTarget().equals(Homes.ROOT)) {
            GroupState.Builder state = Homes.stateOf(tx).toBuilder();
            AddGroup.groupIn(state, move.getTarget()).setUsed(true);
            Homes.store(tx, state.build());
        }
        tx.put(OmTables.MOVES, move.getBucket(), move.setNumber(stamp.index()).build());
    }

    public static OmReply noteOldClient(Tx tx, Stamp stamp, NoteOldClientCommand command) {
        Home home = Homes.homeOf(tx, command.getName());
        tx.put(
                OmTables.HOMES,
                command.getName(),
                home.toBuilder().setOldClientMillis(command.getMillis()).build());
        return OmReply.getDefaultInstance();
    }

    private static void giveUp(Tx tx, Move move) {
        if (move.hasOwner() && move.getOwner().equals(move.getTarget())) {
            throw refusal("Bucket " + move.getBucket() + " has arrived already; move it back when this move has ended");
        }
        decide(tx, move, move.getSource(), "An administrator has cancelled the move");
    }

    private static void decide(Tx tx, Move move, String owner, String failure) {
        if (!move.hasOwner()) {
            tx.put(
                    OmTables.MOVES,
                    move.getBucket(),
                    move.toBuilder().setOwner(owner).setFailure(failure).build());
            if (owner.equals(move.getTarget())) {
                GroupState state = Homes.stateOf(tx);
                Homes.store(
                        tx,
                        state.toBuilder().setHandovers(state.getHandovers() + 1).build());
            }
        }
    }

    static void takeStep(Tx tx, MoveStepCommand command) {
        Move sent = command.getMove();
        tx.get(OmTables.MOVES, sent.getBucket())
                .filter(move -> move.getNumber() == sent.getNumber())
                .ifPresent(move -> {
                    if (command.getStep() == MoveStepCommand.Step.END) {
                        end(tx, move);
                    } else {
                        decide(tx, move, sent.getOwner(), sent.getFailure());
                    }
                });
    }

    private static void end(Tx tx, Move move) {
        Home.Builder home = Homes.homeOf(tx, move.getBucket()).toBuilder();
        for (String group : List.of(move.getSource(), move.getTarget())) {
            home.putLastMoves(group, group.equals(move.getOwner()) ? move.getNumber() : -move.getNumber());
        }
        tx.put(OmTables.HOMES, move.getBucket(), home.build());
        tx.delete(OmTables.MOVES, move.getBucket());
    }

    static void requireMovable(Reader stored, String row) {
        Bucket bucket = stored.get(OmTables.BUCKETS, row)
                .orElseThrow(() -> new Refusal(ErrorCode.BUCKET_NOT_FOUND, "There is no bucket " + row));
        if (bucket.hasSource()) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT, row + " is a link, which stays in the root group; move its bucket");
        }
        if (bucket.getMirrored()) {
            throw new Refusal(
                    ErrorCode.NOT_IMPLEMENTED, "Bucket " + row + " is a mirror, and can move after its promotion");
        }
    }

    private static Refusal refusal(String message) {
        return new Refusal(ErrorCode.INVALID_STATE, message);
    }
}
