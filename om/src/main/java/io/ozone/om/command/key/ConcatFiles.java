package io.ozone.om.command.key;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.rewrite.Passes;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.TreeTx;
import io.ozone.om.tree.VacatedNames;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.ConcatFilesCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Moves the blocks of other files to the end of a file, and deletes those files. */
@NullMarked
public final class ConcatFiles {
    private ConcatFiles() {}

    public static OmReply apply(Tx tx, Stamp stamp, OmCommand whole) {
        ConcatFilesCommand command = whole.getConcatFiles();
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        Key file = ClosedFiles.require(tx, bucket, command.getPath());
        // A running conversion would not look for the blocks of an older file in a newer one.
        String bucketRow = Rows.bucket(command.getVolume(), command.getBucket());
        Key.Builder joined = ClosedFiles.reopen(bucket, Passes.converted(tx, bucket, bucketRow, file), stamp);
        TreeTx.of(tx).keepEmptyDirectories();
        Removal removal = new Removal(tx, stamp, whole.getCaller(), bucket, bucket.getOwner(), false);
        Set<String> named = new HashSet<>(Set.of(command.getPath()));
        Set<BlockId> blocks =
                file.getBlocksList().stream().map(Block::getId).collect(Collectors.toCollection(HashSet::new));
        for (String path : command.getSourcePathList()) {
            if (!named.add(path)) {
                throw new Refusal(ErrorCode.INVALID_ARGUMENT, "File '" + path + "' is named twice");
            }
            Key source = ClosedFiles.require(tx, bucket, path);
            add(joined, blocks, path, Passes.converted(tx, bucket, bucketRow, source));
            // Its blocks stay.
            removal.delete(path, source.toBuilder().clearBlocks().build());
            VacatedNames.add(tx, stamp, whole, bucket, path);
        }
        removal.updateUsage();
        bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        return ClosedFiles.store(tx, stamp, whole.getCaller(), bucket, command.getPath(), joined.build(), List.of());
    }

    private static void add(Key.Builder joined, Set<BlockId> blocks, String path, Key source) {
        if (joined.getBlocksCount() == 0) {
            joined.setReplication(source.getReplication());
        }
        if (source.getBlocksCount() > 0 && !source.getReplication().equals(joined.getReplication())) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "File '" + path + "' has the replication " + Schemes.name(source.getReplication())
                            + ", and the bytes before it have " + Schemes.name(joined.getReplication())
                            + ". Append its bytes instead");
        }
        if (joined.getBlocksCount() + source.getBlocksCount() > AllocateBlock.MAX_BLOCKS) {
            throw new Refusal(
                    ErrorCode.ENTITY_TOO_LARGE, "A file can't have more than " + AllocateBlock.MAX_BLOCKS + " blocks");
        }
        if (!source.getBlocksList().stream().map(Block::getId).allMatch(blocks::add)) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "File '" + path
                            + "' shares blocks with the bytes before it, after the restore of a snapshot. Append"
                            + " its bytes instead");
        }
        joined.addAllBlocks(source.getBlocksList())
                .addAllCutEnds(source.getCutEndsList())
                .setLength(joined.getLength() + source.getLength());
    }
}
