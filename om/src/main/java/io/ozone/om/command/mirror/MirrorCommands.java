package io.ozone.om.command.mirror;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.snapshot.MirrorNames;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.command.snapshot.Followers;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.ChangeMirrorCommand;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.ReportMirrorCommand;
import io.ozone.wire.om.SetRemoteCommand;
import java.util.ArrayList;
import java.util.List;

/** The commands that change the rows of remotes and mirrors. */
public final class MirrorCommands {
    private MirrorCommands() {}

    public static OmReply setRemote(Tx tx, Stamp stamp, SetRemoteCommand command) {
        List<Mirror> following = all(tx).stream()
                .filter(mirror -> mirror.getRemote().equals(command.getName()))
                .toList();
        if (command.hasRemote()) {
            if (following.stream()
                    .anyMatch(mirror -> mirror.getSite() != command.getRemote().getSite())) {
                throw new Refusal(
                        ErrorCode.INVALID_STATE,
                        "Mirrors follow the remote " + command.getName() + ", so it must be added "
                                + (command.getRemote().getSite() ? "without" : "with") + " --site, as before");
            }
            tx.put(OmTables.REMOTES, command.getName(), command.getRemote());
            following.forEach(mirror -> store(tx, restarted(mirror)));
        } else if (following.isEmpty()) {
            Namespace.remote(tx, command.getName());
            tx.delete(OmTables.REMOTES, command.getName());
        } else {
            throw new Refusal(
                    ErrorCode.INVALID_STATE,
                    "Bucket " + following.getFirst().getBucket() + " follows the remote " + command.getName()
                            + ". Promote it first, with 'ozone mirror promote'");
        }
        return OmReply.getDefaultInstance();
    }

    /** A restore can bring back a mirror that was promoted, and whose source has been emptied since. */
    public static void pauseAll(Tx tx) {
        all(tx).forEach(mirror ->
                store(tx, restarted(mirror).setPaused(true).setRestored(mirror.getSwitchedMillis() != 0)));
    }

    static List<Mirror> all(Reader rows) {
        List<Mirror> all = new ArrayList<>();
        try (Cursor<String, Mirror> mirrors = rows.scan(OmTables.MIRRORS, null, null)) {
            while (mirrors.next()) {
                all.add(mirrors.value());
            }
        }
        return all;
    }

    /**
     * Clients may write to the source again after an interrupted promotion, so it must not continue by itself. A bucket
     * that reads through has its clients already.
     */
    private static Mirror.Builder restarted(Mirror mirror) {
        Mirror.Builder restarted = mirror.toBuilder().clearLease().setDue(true);
        restarted.getStateBuilder().clearObstacle();
        return mirror.getRequest().getKind() == MirrorPass.Kind.LAST && mirror.getSwitchedMillis() == 0
                ? restarted.clearRequest()
                : restarted;
    }

    public static OmReply change(Tx tx, Stamp stamp, ChangeMirrorCommand command) {
        Mirror.Builder mirror = restarted(require(tx, Rows.bucket(command.getVolume(), command.getBucket())));
        if (command.getForce()) {
            return Promotion.force(tx, stamp, mirror);
        }
        if (command.getReadThrough()) {
            Promotion.readThrough(tx, stamp, mirror);
        }
        if (mirror.getSwitchedMillis() != 0
                && command.hasRequest()
                && command.getRequest().getKind() != MirrorPass.Kind.LAST) {
            throw new Refusal(
                    ErrorCode.INVALID_STATE,
                    "Bucket " + command.getBucket() + " takes writes, so it can't be compared with its source any more."
                            + " 'ozone mirror status' shows what is not copied");
        }
        if (command.hasPaused()) {
            mirror.setPaused(command.getPaused()).setRestored(mirror.getRestored() && command.getPaused());
        }
        if (command.hasBytesPerSecond()) {
            mirror.setBytesPerSecond(command.getBytesPerSecond());
        }
        if (command.hasRequest()) {
            mirror.setRequest(command.getRequest().toBuilder().setNumber(stamp.index()));
        }
        if (command.getAcceptsSource()) {
            mirror.getStateBuilder()
                    .clearSourceCreatedMillis()
                    .clearSourceHasVersions()
                    .clearSourceHasLocks()
                    .clearRunning()
                    .clearCopied()
                    .clearBase()
                    .clearKnown()
                    .setAcceptsStranger(true);
        }
        return store(tx, mirror);
    }

    public static OmReply report(Tx tx, Stamp stamp, ReportMirrorCommand command) {
        String row = Rows.bucket(command.getVolume(), command.getBucket());
        if (command.getStep() == ReportMirrorCommand.Step.TAKE) {
            Mirror seen = require(tx, row);
            if (seen.getChanges() != command.getChanges() || seen.getPaused()) {
                throw notLeased(row);
            }
            return store(tx, seen.toBuilder().setLease(command.getLease()).setDue(false));
        }
        Mirror.Builder mirror = requireLease(tx, row, command.getLease()).toBuilder();
        if (command.getStep() == ReportMirrorCommand.Step.PROMOTE) {
            if (mirror.getRequest().getKind() != MirrorPass.Kind.LAST) {
                throw new Refusal(ErrorCode.INVALID_STATE, "No administrator has asked to promote " + row);
            }
            return Promotion.afterLastPass(tx, stamp, mirror);
        }
        if (command.getEndsRound() && MirrorNames.isOfAllBuckets(mirror)) {
            mirror.clearWaiting();
        } else if (command.getEndsRound()) {
            OwnRounds.keep(tx, stamp, mirror, command);
        }
        if (command.getStep() == ReportMirrorCommand.Step.RELEASE) {
            mirror.clearLease();
        }
        return store(tx, mirror.setState(command.getState()));
    }

    /** A mirror that has waited is no source any more from here on. */
    public static OmReply copySettings(Tx tx, Stamp stamp, OmCommand whole) {
        String row = Rows.bucket(
                whole.getCopySettings().getVolume(), whole.getCopySettings().getBucket());
        Mirror mirror = requireLease(tx, row, whole.getMirror().getLease());
        if (mirror.getWaiting()) {
            OwnRounds.keep(tx, stamp, mirror, ReportMirrorCommand.getDefaultInstance());
            Followers.of(tx, row).keySet().stream()
                    .filter(id -> !id.equals(Followers.OWN))
                    .forEach(id -> Followers.release(tx, stamp, row, id, 0));
        }
        OwnRounds.beginNext(tx, stamp, mirror, whole);
        return store(tx, mirror.toBuilder().clearWaiting());
    }

    static Mirror requireLease(Reader rows, String bucketRow, long lease) {
        return rows.get(OmTables.MIRRORS, bucketRow)
                .filter(mirror -> lease != 0 && mirror.getLease() == lease)
                .orElseThrow(() -> notLeased(bucketRow));
    }

    private static Refusal notLeased(String bucketRow) {
        return new Refusal(ErrorCode.SESSION_NOT_FOUND, "This gateway has no lease of the mirror " + bucketRow);
    }

    private static Mirror require(Reader rows, String bucketRow) {
        return rows.get(OmTables.MIRRORS, bucketRow)
                .orElseThrow(() -> new Refusal(
                        ErrorCode.BUCKET_NOT_FOUND,
                        "Bucket " + bucketRow + " is no mirror; 'ozone mirror status' lists the mirrors"));
    }

    static OmReply store(Tx tx, Mirror.Builder mirror) {
        tx.put(
                OmTables.MIRRORS,
                Rows.bucket(mirror.getVolume(), mirror.getBucket()),
                mirror.setChanges(mirror.getChanges() + 1).build());
        return OmReply.getDefaultInstance();
    }
}
