package io.ozone.om.tree;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.FileAttributes;
import io.ozone.wire.om.Key;

/**
 * The writes of one command, with the keys of buckets with directories as in {@link TreeReader}. Writing a key creates
 * the directories on its way. Deleting a directory's key leaves the directory, while there is something in it.
 */
public final class TreeTx extends TreeReader implements Tx {
    /** More than a key's name can have. */
    private static final int DIRECTORIES_OF_COMMAND = 1 << 10;

    private final Tx tx;
    private final Stamp stamp;
    private int created;
    /** The new name of the key that the command moves; empty = none. */
    private String movedTo = "";

    private String mover = "";
    /** The row of the bucket whose own directory has changed; empty = none. */
    private String changedRoot = "";

    private boolean prunes = true;
    private boolean setsTimes = true;

    public TreeTx(Tx tx, Stamp stamp) {
        super(tx);
        this.tx = new DirectoryLinks.Cleaning(tx, stamp.version());
        this.stamp = stamp;
    }

    /** The transaction of a command, which always is one of these. */
    public static TreeTx of(Tx tx) {
        return (TreeTx) tx;
    }

    int version() {
        return stamp.version();
    }

    @Override
    public Tx stored() {
        return tx;
    }

    @Override
    public <K, V> void put(Table<K, V> table, K key, V value) {
        Bucket tree = table == OmTables.KEYS ? treeOf((String) key) : null;
        if (tree == null) {
            tx.put(table, key, value);
        } else {
            put(tree, (String) key, withoutEarlierWriteTime((Key) value));
        }
    }

    @Override
    public <K, V> void delete(Table<K, V> table, K key) {
        Bucket tree = table == OmTables.KEYS ? treeOf((String) key) : null;
        if (tree == null) {
            tx.delete(table, key);
            return;
        }
        String row = find(tree, (String) key);
        Key old = row == null ? null : tx.get(OmTables.KEYS, row).orElse(null);
        if (old == null) {
            return;
        }
        if (Directories.isDirectory(old) && !Directories.isEmpty(tx, Rows.bucketOf(row), old)) {
            tx.put(OmTables.KEYS, row, withChildrenOf(old, implicit(old.getDirectoryId(), old.getOwner())));
        } else {
            tx.delete(OmTables.KEYS, row);
            taken(tree, ((String) key).substring(Rows.bucketOf(row).length() + 1));
        }
    }

    /** From now on, directories that exist only for the keys below them stay without any, as in a file system. */
    public void keepEmptyDirectories() {
        prunes = false;
    }

    /** For a copier that sets each directory itself: no directory is removed, or gets a new time. */
    public void leaveDirectories() {
        prunes = false;
        setsTimes = false;
    }

    /**
     * The key that is deleted and put next only moves. It gets no group or mode from its new directory, and the
     * directories that stay above it keep their rights.
     *
     * @param user owns the new directories above it, where modes are enforced
     */
    public void beginMove(String to, String user) {
        mover = user;
        movedTo = to;
    }

    /** Updates the directories above a deleted name. */
    private void taken(Bucket tree, String name) {
        String bucketRow = Rows.bucket(tree.getVolume(), tree.getName());
        String path = name.endsWith("/") ? name.substring(0, name.length() - 1) : name;
        for (String above = PathEntry.parentOf(path); !above.isEmpty(); above = PathEntry.parentOf(above)) {
            String row = Directories.find(tx, bucketRow, Directories.root(tree), above + "/");
            Key directory = count(bucketRow, row, -1);
            if (!prunes
                    || (stamp.version() >= ClusterVersion.FILE_LEASES && movedTo.startsWith(above + "/"))
                    || !directory.getImplicit()
                    || !directory.hasChildren()
                    || directory.getChildren() > 0
                    || FileClaims.areIn(tx, bucketRow, directory)) {
                return;
            }
            tx.delete(OmTables.KEYS, row);
        }
        count(bucketRow, "", -1);
    }

    /**
     * Notes that something was put into a directory, replaced or taken out.
     *
     * @param row of the directory; empty = the bucket itself, which is not counted
     * @return the directory; null = the bucket itself
     */
    public Key count(String bucketRow, String row, int more) {
        boolean hasTimes = setsTimes && stamp.version() >= ClusterVersion.FILE_LEASES;
        if (row.isEmpty()) {
            changedRoot = hasTimes ? bucketRow : "";
            return null;
        }
        Key.Builder directory = tx.get(OmTables.KEYS, row).orElseThrow().toBuilder();
        if (directory.hasChildren()) {
            directory.setChildren(directory.getChildren() + more);
        }
        if (hasTimes) {
            directory.getAttributesBuilder().setEntriesMillis(stamp.timeMillis());
        }
        Key counted = directory.build();
        tx.put(OmTables.KEYS, row, counted);
        return counted;
    }

    /** After the command, because commands write the bucket's row from copies that they have read earlier. */
    public void finish() {
        if (!changedRoot.isEmpty()) {
            Bucket.Builder bucket = tx.get(OmTables.BUCKETS, changedRoot).orElseThrow().toBuilder();
            bucket.getAttributesBuilder().setEntriesMillis(stamp.timeMillis());
            tx.put(OmTables.BUCKETS, changedRoot, bucket.build());
        }
    }

    /** Writers of keys know no attributes. They must neither make a private file public, nor lock its owner out. */
    private static Key withAttributesOf(Bucket tree, Key old, Key key) {
        Key.Builder kept = key.toBuilder()
                .setAttributes(old.getAttributes())
                .addAllExtendedAttributes(old.getExtendedAttributesList());
        if (tree.getAttributes().getEnforced() && !old.getOwner().equals(key.getOwner())) {
            kept.setOwner(old.getOwner());
            if (key.getStoredByOwner()) {
                kept.setStoredByOwner(false);
            }
        }
        return kept.build();
    }

    /** A new entry gets the group of its directory, as in HDFS. Where modes are enforced, each gets a mode. */
    private Key withDefaults(Bucket tree, String above, String name, Key key) {
        if (above.isEmpty() && tree.getAttributes().getEnforced() && name.equals(Directories.TRASH + "/")) {
            return Directories.asSharedTrash(tree, key);
        }
        FileAttributes parent = above.isEmpty()
                ? tree.getAttributes()
                : tx.get(OmTables.KEYS, above).orElseThrow().getAttributes();
        Key.Builder entry = key.toBuilder();
        if (key.getAttributes().getGroup().isEmpty() && !parent.getGroup().isEmpty()) {
            entry.getAttributesBuilder().setGroup(parent.getGroup());
        }
        if (!key.getAttributes().hasMode() && tree.getAttributes().getEnforced()) {
            // The trash gets files that only their former directories have protected.
            boolean inTrash = above.equals(Directories.row(
                    Rows.bucket(tree.getVolume(), tree.getName()), Directories.root(tree), Directories.TRASH + "/"));
            int ofDirectory = inTrash ? 0700 : 0755;
            entry.getAttributesBuilder().setMode(name.endsWith("/") ? ofDirectory : 0644);
        }
        return entry.build();
    }

    /** A command that sets the modification time to its own time writes the key again. */
    private Key withoutEarlierWriteTime(Key key) {
        return key.getWrittenMillis() != 0 && key.getModifiedMillis() == stamp.timeMillis()
                ? key.toBuilder().clearWrittenMillis().build()
                : key;
    }

    private void put(Bucket tree, String keyRow, Key key) {
        String bucketRow = Rows.bucketOf(keyRow);
        String name = keyRow.substring(bucketRow.length() + 1);
        long directory = Directories.root(tree);
        String above = "";
        int start = 0;
        for (int slash; (slash = name.indexOf('/', start)) >= 0 && slash < name.length() - 1; start = slash + 1) {
            String part = name.substring(start, slash + 1);
            String row = Directories.row(bucketRow, directory, part);
            Key there = tx.get(OmTables.KEYS, row).orElse(null);
            if (there == null) {
                requireFree(bucketRow, directory, above, part, name);
                String owner = !movedTo.isEmpty() && tree.getAttributes().getEnforced() ? mover : key.getOwner();
                there = withDefaults(tree, above, part, implicit(newId(), owner));
                tx.put(OmTables.KEYS, row, there);
                count(bucketRow, above, 1);
            }
            directory = there.getDirectoryId();
            above = row;
        }
        String last = name.substring(start);
        String row = Directories.row(bucketRow, directory, last);
        Key old = tx.get(OmTables.KEYS, row).orElse(null);
        if (old == null) {
            requireFree(bucketRow, directory, above, last, name);
        }
        if (old == null || old.getObjectId() != key.getObjectId()) {
            count(bucketRow, above, old == null ? 1 : 0);
            key = old != null && old.hasAttributes() && !key.hasAttributes()
                    ? withAttributesOf(tree, old, key)
                    : movedTo.isEmpty() ? withDefaults(tree, above, last, key) : key;
        }
        if (!last.endsWith("/")) {
            tx.put(OmTables.KEYS, row, key);
        } else if (old == null) {
            tx.put(
                    OmTables.KEYS,
                    row,
                    key.toBuilder().setDirectoryId(newId()).setChildren(0).build());
        } else {
            Key changed = key.toBuilder().setDirectoryId(old.getDirectoryId()).build();
            tx.put(OmTables.KEYS, row, withChildrenOf(old, changed));
        }
    }

    /** The children keep their count, and their age, which counts from the directory's rename. */
    private static Key withChildrenOf(Key old, Key directory) {
        Key.Builder changed = directory.toBuilder().setRenamedMillis(old.getRenamedMillis());
        if (old.hasAttributes()) {
            changed.setAttributes(old.getAttributes());
        }
        changed.clearExtendedAttributes().addAllExtendedAttributes(old.getExtendedAttributesList());
        return (old.hasChildren() ? changed.setChildren(old.getChildren()) : changed.clearChildren()).build();
    }

    /** Refuses a name that {@link #put} would refuse, before its data is written. */
    public void check(Bucket bucket, String name) {
        if (!Directories.areIn(bucket)) {
            return;
        }
        String bucketRow = Rows.bucket(bucket.getVolume(), bucket.getName());
        long directory = Directories.root(bucket);
        String above = "";
        int start = 0;
        while (start < name.length()) {
            int slash = name.indexOf('/', start);
            String part = name.substring(start, slash < 0 ? name.length() : slash + 1);
            Directories.checkName(part, name);
            if (directory != 0) {
                String row = Directories.row(bucketRow, directory, part);
                Key there = tx.get(OmTables.KEYS, row).orElse(null);
                if (there == null) {
                    requireFree(bucketRow, directory, above, part, name);
                }
                directory = there == null ? 0 : there.getDirectoryId();
                above = row;
            }
            start += part.length();
        }
    }

    /**
     * Refuses a file where there is a directory, and the other way round. Drops a directory that serves no key.
     *
     * @param above row of the directory in which the name would be; empty = the bucket itself
     */
    private void requireFree(String bucketRow, long directory, String above, String part, String whole) {
        Directories.checkName(part, whole);
        boolean isDirectory = part.endsWith("/");
        String other = isDirectory ? part.substring(0, part.length() - 1) : part + "/";
        String row = Directories.row(bucketRow, directory, other);
        Key there = tx.get(OmTables.KEYS, row).orElse(null);
        if (there == null) {
            return;
        }
        if (isDirectory) {
            throw new Refusal(
                    ErrorCode.NOT_A_DIRECTORY, "'" + other + "' in '" + whole + "' is a file, not a directory");
        }
        if (!there.getImplicit()
                || !Directories.isEmpty(tx, bucketRow, there)
                || FileClaims.areIn(tx, bucketRow, there)) {
            throw new Refusal(ErrorCode.NOT_A_FILE, "'" + whole + "' is a directory, not a file");
        }
        tx.delete(OmTables.KEYS, row);
        count(bucketRow, above, -1);
    }

    /** An id that is higher than those of all buckets and directories so far. */
    public long newId() {
        return stamp.index() * DIRECTORIES_OF_COMMAND + created++;
    }

    /** The number of the command that created a directory. */
    public static long creationIndex(Key directory) {
        return directory.getDirectoryId() / DIRECTORIES_OF_COMMAND;
    }

    private Key implicit(long id, String owner) {
        return Key.newBuilder()
                .setObjectId(stamp.index())
                .setUpdateId(stamp.index())
                .setCreatedMillis(stamp.timeMillis())
                .setModifiedMillis(stamp.timeMillis())
                .setOwner(owner)
                .setDirectoryId(id)
                .setChildren(0)
                .setImplicit(true)
                .build();
    }
}
