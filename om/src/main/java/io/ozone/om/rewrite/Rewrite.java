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
                .clearConverting()
                .build();
        Optional<Bucket> bucket = KeyRows.bucket(stored, name).filter(found -> !KeyRows.isInUse(found, name, row));
        if (bucket.isEmpty()) {
            return new Rewrite(source, Optional.empty(), block);
        }
        SharedBlock shared = SharedBlocks.find(stored, block).orElse(SharedBlocks.ONLY_LIVE);
        // The redundancy of live keys is not for a snapshot to choose.
        boolean chooses = KeyRows.isLive(name) || shared.getLive() == 0;
        boolean converts = block.getConverting()
                && block.getLength() > 0
                && !source.getReplication().equals(row.getReplication())
                && (chooses || !shared.hasForward());
        boolean moves =
                block.getLength() > 0 && block.getLeaving() == source.getId().getContainerId();
        Block settled = block.toBuilder()
                .setConverting(converts)
                .setLeaving(moves ? block.getLeaving() : 0)
                .build();
        // Files are truncated and grow, so their rows can name different lengths of one block.
        boolean lengthsDiffer = Directories.areIn(bucket.get()) && shared.getLive() + shared.getSaved() > 1;
        Optional<Block> whole = lengthsDiffer ? findLongest(name, source, shared) : Optional.of(source);
        // The length determines where the bytes of the last stripe lie, so a shorter row would misread a new code.
        boolean codeWaits = lengthsDiffer && Schemes.isStriped(row.getReplication());
        // A block with one replica must not wait that long for its protection.
        Replication meanwhile =
                source.getReplication().equals(Schemes.ONE_COPY) ? Schemes.THREE_COPIES : source.getReplication();
        Replication target =
                !converts || !chooses ? source.getReplication() : codeWaits ? meanwhile : row.getReplication();
        return new Rewrite(
                whole.orElse(source),
                whole.map(any -> target).filter(any -> moves || !target.equals(source.getReplication())),
                settled);
    }

    /** The source with the most bytes that any row has of it; empty = this row can't tell. */
    private static Optional<Block> findLongest(KeyRow name, Block source, SharedBlock shared) {
        if (shared.hasForward()) {
            return Optional.of(shared.getForward());
        }
        // The count knows the lengths in all rows but the first live one, which may have grown since.
        if (shared.getLive() != (KeyRows.isLive(name) ? 1 : 0)) {
            return Optional.empty();
        }
        if (Quotas.replicatedBytes(source.getLength(), source.getReplication()) >= shared.getReplicatedBytes()) {
            return Optional.of(source);
        }
        return Schemes.isStriped(source.getReplication())
                ? Optional.empty()
                : Optional.of(source.toBuilder()
                        .setLength(shared.getReplicatedBytes()
                                / source.getReplication().getFactor())
                        .setLaterSegments(Math.max(source.getLaterSegments(), shared.getLaterSegments()))
                        .build());
    }
}
