package io.ozone.om.rewrite;

import io.ozone.common.erasure.Schemes;
import io.ozone.kv.Reader;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.state.BlockMarks;
import io.ozone.om.state.Quotas;
import io.ozone.om.tree.Directories;
import io.ozone.wire.Block;
import io.ozone.wire.Replication;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyRow;
import io.ozone.wire.om.SharedBlock;
import java.util.Optional;

/**
 * What one block of a row needs now.
 *
 * @param source the block that has the bytes, with the replication in which it is stored
 * @param target the replication of the copy that may replace the source now; empty = none may
 * @param settled the row's block without the marks that are fulfilled
 */
public record Rewrite(Block source, Optional<Replication> target, Block settled) {
    public static Rewrite of(Reader stored, KeyRow name, Key row, Block block) {
        Block resolved = SharedBlocks.resolve(stored, block);
        Block source = resolved.toBuilder()
                .setReplication(BlockMarks.storedAs(row, resolved))
                .clearLeaving()
                .build();
        Optional<Bucket> bucket = KeyRows.bucket(stored, name).filter(found -> !KeyRows.isInUse(found, name, row));
        if (bucket.isEmpty()) {
            return new Rewrite(source, Optional.empty(), block);
        }
        SharedBlock shared = SharedBlocks.find(stored, block).orElse(SharedBlocks.ONLY_LIVE);
        // The redundancy of live keys is not for a snapshot to choose.
        boolean chooses = KeyRows.isLive(name) || shared.getLive() == 0;
        boolean converts = block.hasReplication()
                && block.getLength() > 0
                && !source.getReplication().equals(row.getReplication())
                && (chooses || !shared.hasForward());
        boolean moves =
                block.getLength() > 0 && block.getLeaving() == source.getId().getContainerId();
        Block.Builder settled = block.toBuilder();
        if (!converts) {
            settled.clearReplication();
        }
        if (!moves) {
            settled.clearLeaving();
        }
        // Files are truncated and grow, so their rows can name different lengths of one block.
        boolean lengthsDiffer = Directories.areIn(bucket.get()) && shared.getLive() + shared.getSaved() > 1;
        Optional<Replication> target = Optional.empty();
        if (!lengthsDiffer || isLongest(name, source, shared)) {
            // The length determines where the bytes of the last stripe lie, so a shorter row would misread them.
            if (converts && chooses && !(lengthsDiffer && Schemes.isStriped(row.getReplication()))) {
                target = Optional.of(row.getReplication());
            } else if (moves) {
                target = Optional.of(source.getReplication());
            }
        }
        return new Rewrite(source, target, settled.build());
    }

    /** The count knows the lengths in all rows but one: the first live row may have grown until it was forwarded. */
    private static boolean isLongest(KeyRow name, Block source, SharedBlock shared) {
        boolean knowsAll = shared.hasForward() || shared.getLive() == (KeyRows.isLive(name) ? 1 : 0);
        return knowsAll
                && Quotas.replicatedBytes(source.getLength(), source.getReplication()) >= shared.getReplicatedBytes();
    }
}
