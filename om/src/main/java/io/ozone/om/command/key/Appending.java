package io.ozone.om.command.key;

import com.google.protobuf.ByteString;
import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.rewrite.Conversion;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.SessionKind;
import io.ozone.om.state.Versions;
import io.ozone.om.tree.Directories;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CommitKeyCommand;
import io.ozone.wire.om.Encryption;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.PartRun;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Adds the data of a session to the end of a key, in one step. The key is never open, as an appended file is. */
@NullMarked
final class Appending {
    /** As in S3. Each append stores the key's row again, so blocks have the same limit. */
    private static final int MAX_PARTS = 10_000;

    private Appending() {}

    /** Any other kind of session would replace the key. */
    static void requirePlain(CommitKeyCommand command, Key open) {
        if (command.getAppend()
                && (SessionKind.of(open) != SessionKind.KEY
                        || command.getCondition().getUpdateId() == 0)) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "Only the session of a whole key can append, and its condition must name the key's generation");
        }
    }

    /** @return the key as stored, without its blocks and parts */
    static Key apply(Tx tx, Stamp stamp, Bucket bucket, String name, Key old, Key added, List<Block> unused) {
        check(bucket, name, old, added);
        Key reopened = ClosedFiles.reopen(bucket, old, stamp).build();
        Key.Builder joined = reopened.toBuilder()
                // A conversion may have reached the key since the session began.
                .addAllBlocks(new Conversion(old.getReplication(), 0)
                        .of(tx, bucket, added)
                        .getBlocksList())
                .setLength(old.getLength() + added.getLength());
        // An append is a PutObject, so not even the bucket owner's tags cover its bytes.
        joined.clearMetadata()
                .addAllMetadata(reopened.getMetadataList().stream()
                        .filter(entry -> !entry.getKey().equals(GatewayMetadata.TAGGED_FOR))
                        .toList());
        if (!Directories.areIn(bucket)) {
            joined.clearWriterOrder();
        }
        if (old.hasEncryption()) {
            joined.addAllParts(parts(name, old, added))
                    .setEncryption(withoutNonce(old).toBuilder()
                            .setLastAppend(added.getEncryption().getNonce()));
        }
        // The blocks of the replaced value stay in use.
        Key replaced = old.toBuilder().clearBlocks().build();
        return Replacement.apply(tx, stamp, bucket, name, replaced, joined.build(), unused, 0).toBuilder()
                .clearBlocks()
                .clearParts()
                .build();
    }

    /** The key as the reply shows it to a caller who may have no right to read it. */
    static Key forWriter(Key key) {
        return key.toBuilder()
                .clearMetadata()
                .clearTags()
                .clearExtendedAttributes()
                .clearAcls()
                .build();
    }

    private static void check(Bucket bucket, String name, Key old, Key added) {
        if (Versions.areIn(bucket)) {
            throw new Refusal(
                    ErrorCode.NOT_IMPLEMENTED,
                    "Nothing can be appended to key " + name + ", because its bucket keeps versions");
        }
        if (old.getWriter() != 0 || Directories.isDirectory(old)) {
            throw new Refusal(
                    ErrorCode.ATOMIC_WRITE_CONFLICT, "'" + name + "' is a directory, or a file that is being written");
        }
        if (added.getLength() == 0
                || (old.getReplication().equals(Schemes.ONE_COPY)
                        && !added.getReplication().equals(Schemes.ONE_COPY))
                || !withoutNonce(old).equals(withoutNonce(added))
                || !Collections.disjoint(ids(old), ids(added))) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "An append to key " + name + " needs new data, with the key's replication and encryption");
        }
        if (added.getReplication().equals(Schemes.ONE_COPY)
                && !old.getReplication().equals(Schemes.ONE_COPY)) {
            throw new Refusal(
                    ErrorCode.ATOMIC_WRITE_CONFLICT,
                    "Key " + name + " has more than one replica now, and the new data has one. Append it again");
        }
        if (old.getBlocksCount() + added.getBlocksCount() > MAX_PARTS) {
            throw tooMany(name, MAX_PARTS + " blocks");
        }
    }

    private static Set<BlockId> ids(Key key) {
        return key.getBlocksList().stream().map(Block::getId).collect(Collectors.toSet());
    }

    private static Encryption withoutNonce(Key key) {
        return key.getEncryption().toBuilder().clearNonce().clearLastAppend().build();
    }

    /** Each piece was encrypted with a nonce of its own, which only a part can record. */
    private static List<PartRun> parts(String name, Key old, Key added) {
        List<PartRun> runs = new ArrayList<>();
        for (PartRun run : old.getPartsCount() > 0 ? old.getPartsList() : List.of(asPart(1, old))) {
            // Readers find a part by its offset, which an empty part shares with the next.
            if (run.getLength() > 0) {
                runs.add(run.toBuilder().clearChecksumName().clearChecksums().build());
            }
        }
        int number = runs.stream()
                .mapToInt(run -> run.getFirstNumber() + run.getCount())
                .max()
                .orElse(1);
        if (number > MAX_PARTS) {
            throw tooMany(name, MAX_PARTS + " parts");
        }
        runs.add(asPart(number, added));
        return runs;
    }

    private static PartRun asPart(int number, Key piece) {
        ByteString nonce = piece.getEncryption().getNonce();
        return PartRun.newBuilder()
                .setFirstNumber(number)
                .setCount(1)
                .setLength(piece.getLength())
                .setNonces(nonce)
                .build();
    }

    private static Refusal tooMany(String name, String limit) {
        return new Refusal(
                ErrorCode.TOO_MANY_PARTS,
                "Key " + name + " can't have more than " + limit + ". Copy it to another key, and append to the copy");
    }
}
