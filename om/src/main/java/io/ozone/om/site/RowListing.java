package io.ozone.om.site;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.om.snapshot.RowName;
import io.ozone.om.snapshot.SnapshotReader;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.PathEntry;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.ListRowsQuery;
import io.ozone.wire.om.PortableRow;
import io.ozone.wire.om.PortableRows;
import java.util.List;
import java.util.Optional;

/**
 * One page of a bucket's portable rows, in the order of their names: of all names, of those that may have changed
 * between two snapshots, or of one name. OM keeps no state between pages.
 *
 * <p>A position is the first possible row, without its bucket. The rows of a key's versions begin with its name and
 * U+0000, so a page can end between two versions.
 */
public final class RowListing {
    private static final int PAGE_ROWS = 1_000;
    private static final int PAGE_BYTES = 1 << 20;

    private final Reader stored;
    private final Reader rows;
    private final Bucket bucket;
    private final String bucketRow;
    private final ListRowsQuery query;
    private final PortableRows.Builder page = PortableRows.newBuilder();
    private List<Long> snapshots = List.of();
    private int bytes;

    private RowListing(Reader stored, ListRowsQuery query) {
        this.stored = stored;
        this.rows = query.getSnapshot() == 0 ? stored : new SnapshotReader(stored, query.getSnapshot());
        this.bucket = Namespace.bucket(stored, query.getVolume(), query.getBucket());
        this.bucketRow = Rows.bucket(query.getVolume(), query.getBucket());
        this.query = query;
    }

    /** @param stored the rows of one moment, as they are stored */
    public static PortableRows page(Reader stored, ListRowsQuery query) {
        RowListing listing = new RowListing(stored, query);
        listing.fill();
        return listing.page.build();
    }

    private void fill() {
        if (query.getSnapshot() != 0 || query.getSince() != 0) {
            Snapshots.requireHidden(stored, bucketRow, query.getSnapshot());
        }
        if (query.getSince() != 0) {
            Snapshots.requireHidden(stored, bucketRow, query.getSince());
            snapshots = SavedNames.between(stored, bucketRow, query.getSince(), query.getSnapshot());
        }
        if (!query.getName().isEmpty()) {
            addName(query.getName());
        } else if (Directories.areIn(bucket)) {
            addDirectory(Directories.root(bucket), "", query.getSince() != 0);
        } else if (query.getSince() != 0) {
            addChangedKeys();
        } else {
            addAllKeys();
        }
    }

    private void addAllKeys() {
        String top = bucketRow + "/";
        try (Cursor<String, Key> keys = rows.scan(OmTables.KEYS, top, null);
                Cursor<String, Key> versions = rows.scan(OmTables.VERSIONS, top, null)) {
            keys.seek(top + query.getPosition());
            versions.seek(top + query.getPosition());
            boolean hasKey = keys.next();
            boolean hasVersion = versions.next();
            while (isOpen() && (hasKey || hasVersion)) {
                if (hasKey && (!hasVersion || Rows.compare(keys.key(), versions.key()) < 0)) {
                    String name = keys.key().substring(top.length());
                    add(name, Portable.row(bucket, name, keys.value()));
                    hasKey = keys.next();
                } else {
                    addVersion(versions);
                    hasVersion = versions.next();
                }
            }
        }
    }

    private void addChangedKeys() {
        List<RowName> tables = List.of(new RowName(bucketRow, false, ""), new RowName(bucketRow, true, ""));
        try (SavedNames names = new SavedNames(stored, snapshots, tables, upTo(query.getPosition(), '\0', 0))) {
            for (Optional<String> name = names.next(); isOpen() && name.isPresent(); name = names.next()) {
                addName(name.get());
            }
        }
    }

    private void addName(String name) {
        Optional<Key> current = Directories.areIn(bucket)
                ? Optional.ofNullable(PathEntry.find(rows, bucket, name.replaceFirst("/\\z", "")))
                        .filter(entry -> entry.name().equals(name))
                        .map(PathEntry::key)
                : rows.get(OmTables.KEYS, bucketRow + "/" + name);
        current.ifPresent(key -> add(name, Portable.row(bucket, name, key)));
        boolean exists = current.isPresent();
        if (Versions.areIn(bucket)) {
            try (Cursor<String, Key> versions =
                    rows.scan(OmTables.VERSIONS, Rows.versionsOf(bucketRow + "/" + name), null)) {
                if (Rows.compare(query.getPosition(), name) > 0) {
                    versions.seek(bucketRow + "/" + query.getPosition());
                }
                while (isOpen() && versions.next()) {
                    addVersion(versions);
                    exists = true;
                }
            }
        }
        if (!exists) {
            add(name, PortableRow.newBuilder().setName(name));
        }
    }

    private void addVersion(Cursor<String, Key> version) {
        add(
                version.key().substring(bucketRow.length() + 1),
                Portable.row(bucket, Rows.keyName(version.key()), version.value()));
    }

    /**
     * A changed row is saved with all directories above it, so the changes can be found from the top.
     *
     * @param onlyChanges whether the directory had this path in the older snapshot too
     */
    private void addDirectory(long id, String path, boolean onlyChanges) {
        String prefix = Directories.rowsIn(bucketRow, id);
        String position = query.getPosition();
        String floor = position.startsWith(path) ? upTo(position.substring(path.length()), '/', 1) : "";
        if (onlyChanges) {
            try (SavedNames names =
                    new SavedNames(stored, snapshots, List.of(RowName.of(OmTables.KEYS, prefix)), floor)) {
                for (Optional<String> name = names.next(); isOpen() && name.isPresent(); name = names.next()) {
                    addChangedEntry(prefix + name.get(), path + name.get());
                }
            }
            return;
        }
        try (Cursor<String, Key> entries = rows.scan(OmTables.KEYS, prefix, null)) {
            entries.seek(prefix + floor);
            while (isOpen() && entries.next()) {
                String name = path + entries.key().substring(prefix.length());
                add(name, Portable.row(bucket, name, entries.value()));
                if (Directories.isDirectory(entries.value())) {
                    addDirectory(entries.value().getDirectoryId(), name, false);
                }
            }
        }
    }

    private void addChangedEntry(String row, String name) {
        Key now = rows.get(OmTables.KEYS, row).orElse(null);
        if (now == null) {
            add(name, PortableRow.newBuilder().setName(name));
        } else if (Directories.isDirectory(now)) {
            boolean isSame = new SnapshotReader(stored, query.getSince())
                    .get(OmTables.KEYS, row)
                    .filter(before -> before.getDirectoryId() == now.getDirectoryId())
                    .isPresent();
            add(name, Portable.row(bucket, name, now).setReplaces(!isSame));
            addDirectory(now.getDirectoryId(), name, isSame);
        } else {
            add(name, Portable.row(bucket, name, now));
        }
    }

    /** @param kept 1 = with the separator */
    private static String upTo(String text, char separator, int kept) {
        int end = text.indexOf(separator);
        return end < 0 ? text : text.substring(0, end + kept);
    }

    private boolean isOpen() {
        return page.getNext().isEmpty();
    }

    private void add(String position, PortableRow.Builder row) {
        if (!isOpen() || Rows.compare(position, query.getPosition()) < 0) {
            return;
        }
        if (page.getRowsCount() == PAGE_ROWS || bytes >= PAGE_BYTES) {
            page.setNext(position);
        } else {
            PortableRow built = row.build();
            bytes += built.getSerializedSize();
            page.addRows(built);
        }
    }
}
