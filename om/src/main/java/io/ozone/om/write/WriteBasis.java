package io.ozone.om.write;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.ReadThrough;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.SessionKind;
import io.ozone.om.state.Versions;
import io.ozone.om.state.WriterOrder;
import io.ozone.om.tree.PathEntry;
import io.ozone.om.tree.TreeReader;
import io.ozone.om.tree.TreeTx;
import io.ozone.om.tree.VacatedNames;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a write whose basis no longer holds:
 *
 * <ul>
 *   <li>A file is stored only in the directory in which its writer created it.
 *   <li>A file's writer never replaces what a later writer has synced or committed. No writer replaces a later writer's
 *       file. Among writers of keys the last commit takes effect, as in S3.
 *   <li>A file's writer does not bring back a file that was deleted or renamed after it began ({@link VacatedNames}).
 *   <li>A command with a base generation changes only that generation of its key. So does the completion of an upload
 *       with a part that was copied from its own key.
 * </ul>
 */
@NullMarked
final class WriteBasis {
    private final TreeReader rows;
    private final Bucket bucket;
    private final String key;

    private WriteBasis(Reader stored, ChangedNames names) {
        this.rows = new TreeReader(stored);
        this.bucket = Namespace.bucket(rows, names.volume(), names.bucket());
        this.key = names.key();
    }

    /** @throws Refusal when the write is stale */
    static void check(Reader stored, Write write) {
        ChangedNames names = write.names();
        if (write.action() instanceof Write.Open open && open.directoryId() != 0) {
            new WriteBasis(stored, names).checkDirectory(open.directoryId(), open.order());
        }
        if (write.action() instanceof Write.Store store && store.directoryId() != 0) {
            new WriteBasis(stored, names).checkDirectory(store.directoryId(), store.order());
        }
        if (write.baseGeneration() != 0) {
            new WriteBasis(stored, names).checkGeneration(names.versionId(), write.baseGeneration());
        }
        if (write.action() instanceof Write.Store store && store.order() != 0) {
            new WriteBasis(stored, names).checkOrder(store);
        }
    }

    private void checkDirectory(long directoryId, long order) {
        PathEntry parent = PathEntry.find(rows.stored(), bucket, PathEntry.parentOf(key));
        if ((parent != null && parent.key().getDirectoryId() == directoryId) || wasOnlyPruned(parent, order)) {
            return;
        }
        PathEntry.requireParent(rows.stored(), bucket, key);
        throw new Refusal(
                ErrorCode.SESSION_NOT_FOUND,
                "File '" + key + "' can't be stored: its directory was renamed or deleted while it was"
                        + " written. Create the file again");
    }

    /**
     * An implicit directory vanishes with its last key, and returns with a new id. Its writers may continue. Even when
     * {@link VacatedNames} has forgotten a deletion, a directory that is newer than the writer has no older file to
     * replace.
     *
     * @param parent what has the directory's path now; null = nothing
     */
    private boolean wasOnlyPruned(@Nullable PathEntry parent, long order) {
        if (parent != null
                && !(parent.key().getImplicit() && WriterOrder.ofEntry(TreeTx.creationIndex(parent.key())) > order)) {
            return false;
        }
        for (String above = PathEntry.parentOf(key); !above.isEmpty(); above = PathEntry.parentOf(above)) {
            if (VacatedNames.orderOf(rows.stored(), bucket, above + "/") >= order) {
                return false;
            }
        }
        return true;
    }

    private void checkGeneration(String versionId, long base) {
        Key current = versionId.isEmpty() ? current() : Versions.find(rows, bucket, key, versionId);
        if (current == null || current.getDeleteMarker()
                ? base > 0
                : base != current.getUpdateId() || current.hasGrowing()) {
            if (bucket.getReadThrough() != 0) {
                // The base may be the source's object. Only this refusal makes the gateway copy the key.
                ReadThrough.requireSettled(rows.stored(), bucket, key);
            }
            throw new Refusal(
                    ErrorCode.ATOMIC_WRITE_CONFLICT,
                    "Key " + key + " was written or deleted after this request had read it, so nothing was"
                            + " changed. Read the key again; a multipart upload must be started again");
        }
    }

    private void checkOrder(Write.Store store) {
        Key current = current();
        if (current != null && store.createOnly()) {
            return;
        }
        if (current != null
                && (store.createsFile() || WriterOrder.isFile(current))
                && WriterOrder.of(current) >= store.order()) {
            throw new Refusal(
                    ErrorCode.ATOMIC_WRITE_CONFLICT,
                    "'" + key + "' can't be stored: a writer that began later has stored its data there, and"
                            + " that data is kept. To replace it, write '" + key + "' again");
        }
        // Apply checks the claim of a file that has one.
        if (store.kind() == SessionKind.NEW_FILE && VacatedNames.orderOf(rows, bucket, key) >= store.order()) {
            throw new Refusal(
                    ErrorCode.SESSION_NOT_FOUND,
                    "File '" + key + "' can't be stored: it was renamed or deleted while it was written. Create"
                            + " the file again");
        }
    }

    private @Nullable Key current() {
        return rows.get(OmTables.KEYS, Rows.key(bucket.getVolume(), bucket.getName(), key))
                .orElse(null);
    }
}
