package io.ozone.om.command.key;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.state.BlockMarks;
import io.ozone.om.state.FreedBlocks;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Quotas;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.SessionKind;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.DirectoryLinks;
import io.ozone.om.tree.PathEntry;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import java.util.Optional;

/**
 * The link between a file that can be read while it is written and the session that writes it.
 *
 * <p>Each block belongs to one of the two rows. So whoever deletes one of them may free its blocks. The session can go
 * on after a renaming of the file, and with a lease also of a directory above it. It ends with a deletion or a
 * replacement.
 */
public final class SyncedFiles {
    private SyncedFiles() {}

    /**
     * The current name of a session's file.
     *
     * @param opened the name under which the session was opened
     */
    public static String nameOf(Key open, String opened) {
        return open.getOtherName().isEmpty() ? opened : open.getOtherName();
    }

    /** As {@link #nameOf}, after renames of directories too. */
    public static String currentName(Reader stored, Bucket bucket, Key open, String opened) {
        String name = nameOf(open, opened);
        return !SessionKind.of(open).hasLease()
                ? name
                : DirectoryLinks.prefixOf(stored, bucket, open.getDirectoryId())
                        .map(prefix -> prefix + Directories.nameOf(name))
                        .orElse(name);
    }

    /** The file that a session has made readable, unless that was deleted or replaced. */
    public static Optional<PathEntry> fileOf(Reader stored, String sessionRow) {
        String bucketRow = Rows.bucketOf(sessionRow);
        String opened = sessionRow.substring(bucketRow.length() + 1, sessionRow.lastIndexOf('/'));
        return stored.get(OmTables.OPEN_KEYS, sessionRow)
                .filter(open -> SessionKind.of(open).hasSynced())
                .flatMap(open -> stored.get(OmTables.BUCKETS, bucketRow)
                        .filter(Directories::areIn)
                        .map(bucket -> PathEntry.find(stored, bucket, currentName(stored, bucket, open, opened)))
                        .filter(file -> file.key().getWriter() == open.getWriter()));
    }

    /** The row of the session that writes a file. */
    public static String sessionOf(Bucket bucket, PathEntry file) {
        return Rows.openKey(
                bucket.getVolume(),
                bucket.getName(),
                nameOf(file.key(), file.path()),
                file.key().getWriter());
    }

    /** @param file what has the name of the session's file now; null = nothing */
    static Key requireOwn(Key file, String name, Key open) {
        if (file == null || file.getWriter() != open.getWriter()) {
            throw new Refusal(
                    ErrorCode.SESSION_NOT_FOUND,
                    "File '" + name + "' can't be written further: it was deleted or replaced meanwhile");
        }
        return file;
    }

    /** The session as if it had not given any blocks to its file yet. A rename may have raised the file's order. */
    static Key whole(Key open, Key file) {
        Key.Builder whole = open.toBuilder();
        if (file.hasAttributes()) {
            whole.setAttributes(file.getAttributes());
        }
        return whole.setOwner(file.getOwner())
                .clearExtendedAttributes()
                .addAllExtendedAttributes(file.getExtendedAttributesList())
                .setWriterOrder(Math.max(open.getWriterOrder(), file.getWriterOrder()))
                .clearWriter()
                .clearOtherName()
                .clearBlocks()
                .addAllBlocks(file.getBlocksList())
                .addAllBlocks(open.getBlocksList())
                .build();
    }

    /**
     * Tells the session that its file has another name.
     *
     * @return the file's row as it is to be stored
     */
    public static Key renamed(Tx tx, Bucket bucket, String from, String to, Key file) {
        if (file.getWriter() == 0) {
            return file;
        }
        String opened = nameOf(file, from);
        String row = Rows.openKey(bucket.getVolume(), bucket.getName(), opened, file.getWriter());
        String other = to.equals(opened) ? "" : to;
        PathEntry parent = PathEntry.requireParent(TreeTx.of(tx).stored(), bucket, to);
        tx.get(OmTables.OPEN_KEYS, row)
                .ifPresent(open -> tx.put(
                        OmTables.OPEN_KEYS,
                        row,
                        open.toBuilder()
                                .setOtherName(other)
                                .setDirectoryId(parent.key().getDirectoryId())
                                .build()));
        if (file.getLease() != 0) {
            DirectoryLinks.addAbove(TreeTx.of(tx), bucket, to);
            return file;
        }
        return file.toBuilder().setOtherName(other.isEmpty() ? "" : opened).build();
    }

    /** The file with its growing block lengthened to the end. Any other block, or an earlier end, changes nothing. */
    public static Key grown(Key file, Block end) {
        Block known = file.getGrowing();
        if (!file.hasGrowing()
                || !end.getId().equals(known.getId())
                || end.getLaterSegments() <= known.getLaterSegments()
                || end.getLength() <= known.getLength()) {
            return file;
        }
        Key.Builder grown = file.toBuilder()
                .setGrowing(BlockMarks.asWritten(end, known))
                .setLength(file.getLength() + end.getLength() - known.getLength());
        // Answers to queries may lack the blocks.
        return (file.getBlocksCount() == 0 ? grown : grown.setBlocks(file.getBlocksCount() - 1, grown.getGrowing()))
                .build();
    }

    /**
     * Makes the file one like others. No quota refuses bytes that were acknowledged.
     *
     * @param end must have all acknowledged segments of a growing block, because the rest is freed
     */
    public static Key close(Tx stored, Stamp stamp, PathEntry found, Block end) {
        Key file = grown(found.key(), end);
        Key.Builder closed =
                file.toBuilder().clearWriter().clearOtherName().clearLease().clearGrowing();
        if (file.hasGrowing()) {
            closed.setUpdateId(stamp.index())
                    .setModifiedMillis(stamp.timeMillis())
                    .clearWrittenMillis();
            FreedBlocks.add(stored, stamp, found.row(), file.getReplication(), Tails.behind(file.getGrowing()));
            String bucketRow = Rows.bucketOf(found.row());
            long more = Quotas.replicatedBytes(file) - Quotas.replicatedBytes(found.key());
            stored.put(
                    OmTables.BUCKETS,
                    bucketRow,
                    Quotas.used(stored.get(OmTables.BUCKETS, bucketRow).orElseThrow(), more, 0));
        }
        stored.put(OmTables.KEYS, found.row(), closed.build());
        return closed.build();
    }

    /** The growing block of a session's file. */
    public static Optional<Block> growingIn(Reader stored, String sessionRow) {
        return fileOf(stored, sessionRow)
                .map(PathEntry::key)
                .filter(Key::hasGrowing)
                .map(Key::getGrowing);
    }
}
