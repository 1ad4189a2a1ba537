package io.ozone.om.security;

import com.google.protobuf.Message;
import io.ozone.common.acl.Right;
import io.ozone.common.acl.Trash;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.om.command.path.SetAttributes;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.SessionKind;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.FileClaims;
import io.ozone.om.tree.PathEntry;
import io.ozone.wire.om.AttributeChange;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.ConcatFilesCommand;
import io.ozone.wire.om.CreateDirectoryCommand;
import io.ozone.wire.om.DeletePathCommand;
import io.ozone.wire.om.GetPathQuery;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.RenamePathCommand;
import io.ozone.wire.om.SetAttributesCommand;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The permission checks of HDFS, for a bucket that enforces modes. They only take rights away from what ACLs give.
 * Administrators and the owners of the bucket and its volume are the superusers, and don't come here.
 */
@NullMarked
final class ModeCheck {
    private static final int READ = 4;
    private static final int WRITE = 2;
    private static final int SEARCH = 1;
    private static final int STICKY = 01000;
    private static final int MAX_DELETED_ENTRIES = 100_000;

    private final Subject subject;
    private final Reader rows;
    private final Bucket bucket;

    ModeCheck(Subject subject, Reader rows, Bucket bucket) {
        this.subject = subject;
        this.rows = rows;
        this.bucket = bucket;
    }

    void require(Demand demand, Message message, String name) {
        String path = demand.target() == Demand.Target.NAMES ? PathEntry.parentOf(name) : pathOf(name);
        PathEntry parent = traverse(path);
        PathEntry entry = PathEntry.find(rows, bucket, path);
        if (demand.target() == Demand.Target.NAMES
                && !Demand.text(message, "delimiter").equals("/")) {
            throw denied(path, "can list only one directory at a time, with the delimiter /");
        }
        if (entry == null) {
            if (demand.target() == Demand.Target.STORED_KEY || demand.right() == Right.DELETE) {
                requireCreatable(parent, path);
            } else if (demand.right() == Right.WRITE
                    || demand.right() == Right.WRITE_ACL
                    || message instanceof ConcatFilesCommand) {
                // Another user's file may have this name when the command is applied.
                throw Namespace.noKey(bucket.getVolume(), bucket.getName(), name);
            }
            return;
        }
        switch (demand.right()) {
            case READ -> requireBits(entry, readsOnlyStatus(message) ? 0 : READ);
            case LIST -> requireBits(entry, entry.isDirectory() ? READ | SEARCH : 0);
            case READ_ACL -> {}
            case WRITE_ACL -> requireOwner(entry);
            case DELETE, CREATE -> {
                requireRemovable(parent, entry);
                if (!demand.fields().contains("from_path")) {
                    requireClaimsRemovable(entry);
                }
                if (entry.isDirectory() && name.endsWith("/") && !Directories.isEmpty(rows, bucketRow(), entry.key())) {
                    // Without its key, the directory and its mode would vanish with its last file.
                    requireOwner(entry);
                }
                if (entry.isDirectory() && deletesAllBelow(message, path)) {
                    requireAllRemovable(entry);
                }
            }
            default -> {
                if (demand.target() != Demand.Target.STORED_KEY) {
                    requireBits(entry, WRITE);
                } else if (message instanceof RenamePathCommand rename) {
                    // Without replacing, it fails with an error that tells the client to move into the directory.
                    requireBits(parent, rename.getReplace() ? WRITE : 0);
                } else {
                    requireReplaceable(parent, entry);
                }
            }
        }
    }

    /** OM empties the trash without asking for rights. */
    private boolean deletesAllBelow(Message message, String path) {
        if (message instanceof RenamePathCommand rename) {
            return path.equals(rename.getFromPath())
                    && isWithin(rename.getToPath(), Directories.TRASH)
                    && !isWithin(path, ownTrash());
        }
        return message instanceof DeletePathCommand delete && delete.getRecursive();
    }

    private String ownTrash() {
        return Trash.of(subject.user());
    }

    private static boolean isWithin(String path, String directory) {
        return (path + "/").startsWith(directory + "/");
    }

    /** As a session, an upload stays with its owner. Its completion also needs the right to store the key. */
    void requireUpload(String name, String id) {
        rows.get(OmTables.UPLOADS, Rows.upload(bucket.getVolume(), bucket.getName(), name, id))
                .map(upload -> Key.newBuilder().setOwner(upload.getOwner()).build())
                .ifPresentOrElse(upload -> requireOwner(new PathEntry("", name, upload)), () -> {
                    PathEntry completed = PathEntry.find(rows, bucket, pathOf(name));
                    if (!id.isEmpty()
                            && (completed == null
                                    || !completed.key().getUploadId().equals(id))) {
                        // Another user's upload may have this id when the command is applied.
                        throw Namespace.noUpload(bucket, name, id);
                    }
                });
    }

    /** @param parent the nearest directory above the path, which gets the new entry */
    private void requireCreatable(PathEntry parent, String path) {
        if (isWithin(path, Directories.TRASH) && !parent.path().contains("/")) {
            if (!isWithin(path, ownTrash())) {
                throw denied(path, "may not create the trash of another user");
            }
            if (parent.path().isEmpty()) {
                // OM creates the shared directory for the bucket's owner.
                return;
            }
        }
        requireBits(parent, WRITE);
        int slash = path.indexOf('/', parent.path().length() + 1);
        String created = slash < 0 ? path : path.substring(0, slash);
        FileClaims.find(rows, bucket, created)
                .forEach(claim -> requireRemovable(parent, new PathEntry("", created, claim.session())));
    }

    /** A writer keeps its open file, whatever happens to the modes. */
    void requireSession(Key session, String name, boolean commits) {
        String path = pathOf(name);
        requireOwner(new PathEntry("", path, session));
        PathEntry replaced = PathEntry.find(rows, bucket, path);
        SessionKind kind = SessionKind.of(session);
        if (commits && !kind.hasSynced() && kind != SessionKind.PART) {
            if (replaced != null) {
                requireReplaceable(traverse(path), replaced);
            } else if (kind == SessionKind.KEY) {
                requireCreatable(traverse(path), path);
            }
        }
    }

    /** Returns whether only the owner may make this change. */
    boolean requireChange(SetAttributesCommand command) {
        traverse(command.getPath());
        PathEntry entry = SetAttributes.find(rows, bucket, command);
        AttributeChange change = command.getChange();
        if (change.hasOwner() && !change.getOwner().equals(subject.user())) {
            throw denied(entry.path(), "can't give a file away; the bucket's owner can");
        }
        if (change.hasGroup() && !subject.groups().contains(change.getGroup())) {
            throw denied(entry.path(), "is not in the group " + change.getGroup());
        }
        if (change.hasSetExtended()
                || change.hasRemoveExtended()
                || change.hasAccessedMillis()
                || change.hasEntriesMillis()) {
            requireBits(entry, WRITE);
        }
        boolean ownerOnly = change.hasOwner()
                || change.hasGroup()
                || change.hasMode()
                || change.hasEnforced()
                || (modeOf(entry) & STICKY) != 0;
        if (ownerOnly) {
            requireOwner(entry);
        }
        return ownerOnly;
    }

    private static boolean readsOnlyStatus(Message message) {
        return message instanceof CreateDirectoryCommand
                || (message instanceof GetPathQuery get && !get.getWithExtendedAttributes());
    }

    private static String pathOf(String name) {
        return name.endsWith("/") ? name.substring(0, name.length() - 1) : name;
    }

    /** Returns the nearest directory above the path that exists. */
    private PathEntry traverse(String path) {
        PathEntry directory = PathEntry.require(rows, bucket, "");
        for (int start = 0; !path.isEmpty(); ) {
            requireBits(directory, SEARCH);
            int slash = path.indexOf('/', start);
            if (slash < 0) {
                break;
            }
            String row = rowsIn(directory) + path.substring(start, slash + 1);
            Key next = rows.get(OmTables.KEYS, row).orElse(null);
            if (next == null) {
                break;
            }
            directory = new PathEntry(row, path.substring(0, slash), next);
            start = slash + 1;
        }
        return directory;
    }

    /** Whoever writes a directory's key becomes its owner. */
    private void requireReplaceable(PathEntry parent, PathEntry entry) {
        requireRemovable(parent, entry);
        requireBits(entry, WRITE);
        if (entry.isDirectory()) {
            requireOwner(entry);
        }
    }

    private void requireRemovable(PathEntry parent, PathEntry entry) {
        if (entry.path().equals(Directories.TRASH)) {
            throw denied(entry.path(), "may not remove the trash of all users");
        }
        requireBits(parent, WRITE);
        if ((modeOf(parent) & STICKY) != 0 && !owns(parent)) {
            requireOwner(entry);
        }
    }

    private void requireAllRemovable(PathEntry top) {
        Deque<PathEntry> directories = new ArrayDeque<>(List.of(top));
        int seen = 0;
        while (!directories.isEmpty()) {
            PathEntry directory = directories.pop();
            requireClaimsRemovable(directory);
            try (Cursor<String, Key> entries = rows.scan(OmTables.KEYS, rowsIn(directory), null)) {
                while (entries.next()) {
                    if (++seen > MAX_DELETED_ENTRIES) {
                        throw denied(
                                top.path(),
                                "can delete up to " + MAX_DELETED_ENTRIES + " entries at once; delete it in parts");
                    }
                    PathEntry entry = new PathEntry(
                            entries.key(),
                            directory.name() + pathOf(Directories.nameOf(entries.key())),
                            entries.value());
                    requireBits(directory, READ | WRITE | SEARCH);
                    requireRemovable(directory, entry);
                    if (entry.isDirectory()) {
                        directories.push(entry);
                    }
                }
            }
        }
    }

    private void requireClaimsRemovable(PathEntry directory) {
        FileClaims.forEachIn(rows, bucketRow(), directory.key(), (name, session) -> {
            requireBits(directory, READ | WRITE | SEARCH);
            requireRemovable(directory, new PathEntry("", directory.name() + name, session));
        });
    }

    private String bucketRow() {
        return Rows.bucket(bucket.getVolume(), bucket.getName());
    }

    private String rowsIn(PathEntry directory) {
        return Directories.rowsIn(bucketRow(), directory.key().getDirectoryId());
    }

    private void requireBits(PathEntry entry, int wanted) {
        Key key = entry.key();
        String group = key.getAttributes().getGroup().isEmpty()
                ? key.getOwner()
                : key.getAttributes().getGroup();
        int lacking =
                wanted & ~(modeOf(entry) >> (owns(entry) ? 6 : subject.groups().contains(group) ? 3 : 0));
        if (lacking != 0) {
            throw denied(
                    entry.path(),
                    "may not %s it (owner %s, group %s, mode %03o)"
                            .formatted(
                                    lacking >= READ ? "read" : lacking >= WRITE ? "write" : "enter",
                                    key.getOwner(),
                                    group,
                                    modeOf(entry)));
        }
    }

    private void requireOwner(PathEntry entry) {
        if (!owns(entry)) {
            throw denied(entry.path(), "is not its owner " + entry.key().getOwner());
        }
    }

    /** The shared trash is the superusers', also when the bucket has got another owner. */
    private boolean owns(PathEntry entry) {
        return !subject.anonymous()
                && !entry.path().equals(Directories.TRASH)
                && subject.user().equals(entry.key().getOwner());
    }

    private static int modeOf(PathEntry entry) {
        return entry.key().getAttributes().hasMode()
                ? entry.key().getAttributes().getMode()
                : 0777;
    }

    private Refusal denied(String path, String reason) {
        return new Refusal(
                ErrorCode.PERMISSION_DENIED,
                Rows.key(bucket.getVolume(), bucket.getName(), path) + ": " + subject + " " + reason);
    }
}
