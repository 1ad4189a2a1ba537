package io.ozone.backup;

import com.google.common.collect.Lists;
import io.ozone.backup.History.CheckpointName;
import io.ozone.common.time.Clock;
import io.ozone.wire.backup.Manifest;
import io.ozone.wire.om.BackupStatus;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/** Deletes the files that no restore within the retention needs, and then lets OM free the blocks. */
final class Expiry {
    /** SCM is restored only to its newest state. The second checkpoint stands in for a damaged one. */
    private static final int SCM_CHECKPOINTS = 2;

    private final Archive archive;
    private final Hold hold;
    private final LongSupplier sharedMillis;

    /** @param sharedMillis the latest time of which all OM groups have a state; it stays restorable */
    Expiry(Archive archive, Hold hold, LongSupplier sharedMillis) {
        this.sharedMillis = sharedMillis;
        this.archive = archive;
        this.hold = hold;
    }

    void run(Group group) {
        // The listing must have no file of another process, whose manifest may be still to come.
        BackupStatus before = hold.requireCurrent();
        Archive.Listing listing = archive.list(group);
        hold.requireUnbrokenSince(before);
        // One wrong clock deletes nothing.
        long now = Math.min(before.getTimeMillis(), Clock.SYSTEM.millis());

        long keptFrom = Math.min(now - hold.info().getKeepMillis(), sharedMillis.getAsLong());
        List<CheckpointName> all = listing.histories().stream()
                .flatMap(history -> history.checkpoints().stream())
                .toList();
        Set<String> needed = new HashSet<>();
        boolean knowsAllPieces = true;
        int intact = 0;
        for (CheckpointName name : Lists.reverse(all)) {
            Optional<Manifest> manifest = Archive.unlessDamaged(() -> archive.read(name));
            knowsAllPieces &= manifest.isPresent();
            List<String> pieces = manifest.stream()
                    .flatMap(found -> found.getFilesList().stream())
                    .flatMap(file -> file.getPiecesList().stream())
                    .toList();
            needed.addAll(pieces);
            if (manifest.isEmpty() || !listing.pieces().containsAll(pieces)) {
                continue;
            }
            intact++;
            if (group == Group.OM ? name.millis() <= keptFrom : intact == SCM_CHECKPOINTS) {
                deleteBefore(name, all, listing.histories());
                if (group == Group.OM) {
                    hold.advanceTo(manifest.get().getNeedsHoldMillis());
                }
                break;
            }
        }
        Receipts receipts = Receipts.read(archive, listing);
        receipts.files().values().forEach(file -> needed.addAll(file.getPiecesList()));
        // A receipt that is missing by now may have become part of a manifest that the listing lacks.
        if (knowsAllPieces && receipts.files().size() == listing.receipts().size()) {
            Parallel.forEach(
                    listing.pieces().stream()
                            .filter(piece -> !needed.contains(piece))
                            .toList(),
                    archive::delete);
        }
    }

    /** Manifests first, so that every listed checkpoint is complete after a crash. */
    private void deleteBefore(CheckpointName oldest, List<CheckpointName> all, List<History> histories) {
        all.subList(0, all.indexOf(oldest)).forEach(archive::delete);
        histories.stream()
                .flatMap(history -> history.segments().stream())
                .filter(segment -> segment.history() < oldest.history()
                        || (segment.history() == oldest.history() && segment.last() < oldest.index()))
                .forEach(archive::delete);
    }
}
