package io.ozone.om.command.key;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.state.BlockMarks;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.Refusal;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.TruncateFileCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Shortens a file. The block with the new end keeps its space on the datanodes until it is deleted. */
@NullMarked
public final class TruncateFile {
    private TruncateFile() {}

    public static OmReply apply(Tx tx, Stamp stamp, OmCommand whole) {
        TruncateFileCommand command = whole.getTruncateFile();
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        Key file = ClosedFiles.require(tx, bucket, command.getPath());
        long rest = command.getLength();
        if (rest < 0 || rest > file.getLength()) {
            throw new Refusal(
                    ErrorCode.INVALID_RANGE,
                    "File '" + command.getPath() + "' has " + file.getLength() + " bytes, and can't be truncated to "
                            + rest);
        }
        if (rest == file.getLength()) {
            return OmReply.getDefaultInstance();
        }
        Key.Builder shorter = ClosedFiles.reopen(bucket, file, stamp)
                .clearBlocks()
                .clearCutEnds()
                .setLength(rest);
        Map<BlockId, Long> cutBefore =
                file.getCutEndsList().stream().collect(Collectors.toMap(Block::getId, Block::getLength, Long::sum));
        List<Block> freed = new ArrayList<>();
        for (Block block : file.getBlocksList()) {
            if (rest <= 0) {
                freed.add(block);
            } else if (rest < block.getLength() && isStriped(tx, file, block)) {
                // The block's length determines which bytes its parity covers.
                throw new Refusal(
                        ErrorCode.NOT_IMPLEMENTED,
                        "The erasure-coded file '" + command.getPath()
                                + "' can be truncated only between blocks, as to " + (command.getLength() - rest)
                                + " bytes. Copy its first bytes instead");
            } else {
                shorter.addBlocks(block.toBuilder().setLength(Math.min(rest, block.getLength())));
                long cut = cutBefore.getOrDefault(block.getId(), 0L) + Math.max(0, block.getLength() - rest);
                if (cut > 0) {
                    shorter.addCutEnds(Block.newBuilder().setId(block.getId()).setLength(cut));
                }
            }
            rest -= block.getLength();
        }
        return ClosedFiles.store(tx, stamp, whole.getCaller(), bucket, command.getPath(), shorter.build(), freed);
    }

    /** Also a block that only waits for its code, so that the result does not depend on the rewriter. */
    private static boolean isStriped(Tx tx, Key file, Block block) {
        return Schemes.isStriped(file.getReplication())
                || Schemes.isStriped(BlockMarks.storedAs(file, SharedBlocks.resolve(tx, block)));
    }
}
