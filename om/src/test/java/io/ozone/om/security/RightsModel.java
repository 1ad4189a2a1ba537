package io.ozone.om.security;

import com.google.common.collect.Sets;
import com.google.protobuf.Message;
import io.ozone.common.acl.Right;
import io.ozone.common.identity.IdentityNames;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.wire.om.AclEntry;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.FileAttributes;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.RewritePass;
import io.ozone.wire.om.S3Secret;
import io.ozone.wire.om.Upload;
import io.ozone.wire.om.Volume;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a user's rights allow, judged by effects. It knows no command, and looks names up in plain maps, so it shares no
 * mistake with the authorizer.
 */
final class RightsModel {
    /** Rows that follow from other changes. */
    private static final Set<Table<?, ?>> DERIVED = Set.of(
            OmTables.DELETED,
            OmTables.DELETED_DIRECTORIES,
            OmTables.META,
            OmTables.LINKS,
            OmTables.USERS,
            OmTables.FILE_CLAIMS,
            OmTables.DIRECTORY_LINKS,
            OmTables.DIRECTORY_PATHS,
            OmTables.SAVED_ROWS,
            OmTables.CHANGED_ROWS,
            OmTables.SHARED_BLOCKS);

    private final String user;
    /** By table and row. Keys are under their whole names, also implicit directories. */
    private final Map<Table<?, ?>, Map<String, Object>> tables = new HashMap<>();

    RightsModel(Reader rows, String user) {
        this.user = user;
        for (Table<?, ?> table : OmTables.SCHEMA.tables()) {
            Map<String, Object> all = new TreeMap<>();
            try (Cursor<?, ?> cursor = rows.scan(table, null, null)) {
                while (cursor.next()) {
                    all.put(cursor.key().toString(), cursor.value());
                }
            }
            tables.put(table, all);
        }
        Map<String, Object> stored = tables.get(OmTables.KEYS);

        Map<String, Object> named = new TreeMap<>();
        if (stored.containsKey("")) {
            named.put("/no/bucket/has this row", stored.get(""));
        }
        rows(OmTables.BUCKETS)
                .forEach((row, bucket) -> addKeys(
                        stored,
                        row,
                        Directories.areIn(bucket) ? Directories.rowsIn(row, Directories.root(bucket)) : row + "/",
                        row + "/",
                        named));
        tables.put(OmTables.KEYS, named);
    }

    private static void addKeys(
            Map<String, Object> stored, String bucket, String rows, String path, Map<String, Object> named) {
        stored.forEach((row, value) -> {
            if (row.startsWith(rows)) {
                String name = path + row.substring(rows.length());
                named.put(name, value);
                if (Directories.isDirectory((Key) value)) {
                    addKeys(stored, bucket, Directories.rowsIn(bucket, ((Key) value).getDirectoryId()), name, named);
                }
            }
        });
    }

    @SuppressWarnings("unchecked")
    <V> Map<String, V> rows(Table<?, V> table) {
        return (Map<String, V>) tables.get(table);
    }

    /** @param path /volume, /volume/bucket, or the whole name of a key or prefix */
    boolean has(Right right, String path) {
        for (String above : containers(path)) {
            if (isOwner(above) || grants(entriesOfContainer(above), right, true)) {
                return true;
            }
        }
        if (path.split("/", -1).length <= 3) {
            return isOwner(path) || grants(entriesOfContainer(path), right, false);
        }
        Key key = rows(OmTables.KEYS).get(path);
        return key != null && grants(key.getAclsList(), right, false);
    }

    boolean owns(String bucket) {
        return isOwner(bucket) || isOwner(containers(bucket).get(0));
    }

    /** For rights on a place: the nearest directory that exists, or without directories the bucket or any prefix. */
    boolean hasWhere(Right right, String path) {
        List<String> above = containers(path);
        if (!isTree(path)) {
            return above.stream().skip(1).anyMatch(place -> hasOnPrefix(right, place));
        }
        List<String> existing = above.stream()
                .filter(place -> !place.endsWith("/") || rows(OmTables.KEYS).containsKey(place))
                .toList();
        return has(right, existing.get(existing.size() - 1));
    }

    boolean hasOnPrefix(Right right, String prefix) {
        return containers(prefix).stream()
                        .anyMatch(above -> isOwner(above) || grants(entriesOfContainer(above), right, true))
                || isOwner(prefix)
                || grants(entriesOfContainer(prefix), right, false);
    }

    /** A listing shows all that lies below the place on which the right is given. */
    boolean maySee(String path) {
        return containers(path + "/").stream().skip(1).anyMatch(place -> hasOnPrefix(Right.LIST, place));
    }

    /**
     * The changes that the user had no right to make.
     *
     * @param admitted the rows at the command's admission; other commands may have been applied since
     */
    List<String> violations(RightsModel admitted, RightsModel after) {
        List<String> wrong = new ArrayList<>();
        List<String> derived = new ArrayList<>();
        boolean allowed = false;
        for (Table<?, ?> table : OmTables.SCHEMA.tables()) {
            for (String row : Sets.union(
                    tables.get(table).keySet(), after.tables.get(table).keySet())) {
                Object old = tables.get(table).get(row);
                Object now = after.tables.get(table).get(row);
                if (Objects.equals(old, now) || Objects.equals(withoutCounts(old), withoutCounts(now))) {
                    continue;
                }
                String change = "%s %s: %s -> %s".formatted(table.name(), row, old, now);
                if (DERIVED.contains(table)) {
                    derived.add(change);
                } else if (allows(table, row, old, now, admitted)) {
                    allowed = true;
                } else {
                    wrong.add(change);
                }
            }
        }
        return allowed || !wrong.isEmpty() ? wrong : derived;
    }

    private boolean allows(Table<?, ?> table, String row, Object old, Object now, RightsModel admitted) {
        if (table == OmTables.KEYS) {
            return old == null ? mayAdd(row, (Key) now, admitted) : mayChange(row, (Key) old, (Key) now);
        }
        if (table == OmTables.VERSIONS) {
            String name = row.substring(0, row.indexOf('\0'));
            boolean replacesMarker =
                    old != null && ((Key) old).getDeleteMarker() && (admitted.mayStore(name) || hasOwnWrite(name));
            return has(Right.DELETE, name) || has(Right.WRITE, name) || replacesMarker;
        }
        if (table == OmTables.OPEN_KEYS) {
            return mayTouchWrite(row.substring(0, row.lastIndexOf('/')), (Key) old, admitted);
        }
        if (table == OmTables.UPLOADS || table == OmTables.PARTS) {
            Upload upload = rows(OmTables.UPLOADS).get(table == OmTables.PARTS ? Rows.uploadOfPart(row) : row);
            String name = row.substring(0, row.indexOf('\0'));
            return upload == null
                    ? admitted.mayStore(name)
                    : upload.getOwner().equals(user) || has(Right.WRITE, name) || isPartOfOwnSession(name);
        }
        if (table == OmTables.BUCKETS || table == OmTables.VOLUMES) {
            return old == null
                    ? table == OmTables.BUCKETS
                            && has(Right.CREATE, containers(row).get(0))
                    : has(now == null ? Right.DELETE : changesAccess(old, now) ? Right.WRITE_ACL : Right.WRITE, row);
        }
        if (OmTables.SNAPSHOT_RESTORES.equals(table) || OmTables.REWRITE_PASSES.equals(table)) {
            return owns(row);
        }
        if (OmTables.SNAPSHOT_SCHEDULES.equals(table)) {
            return has(Right.WRITE_ACL, row) || (now == null && has(Right.DELETE, row));
        }
        if (table == OmTables.PREFIXES) {
            return hasOnPrefix(Right.WRITE_ACL, row) || has(Right.DELETE, Rows.bucketOf(row));
        }
        if (table == OmTables.BUCKET_CONFIGURATIONS) {
            return has(Right.WRITE_ACL, Rows.bucketOf(row)) || has(Right.DELETE, Rows.bucketOf(row));
        }
        if (List.of(OmTables.SNAPSHOTS, OmTables.SNAPSHOT_NAMES, OmTables.DELETED_SNAPSHOTS)
                .contains(table)) {
            return has(Right.WRITE_ACL, Rows.bucketOf(row));
        }
        if (table == OmTables.IDENTITIES) {
            return row.equals(IdentityNames.user(user)) || row.startsWith(IdentityNames.key(user, ""));
        }
        if (table == OmTables.S3_SECRETS) {
            return Stream.of(old, now)
                    .allMatch(secret ->
                            secret == null || ((S3Secret) secret).getUser().equals(user));
        }
        return table == OmTables.BLOCK_LEASES
                && rows(OmTables.BUCKETS).keySet().stream().anyMatch(bucket -> has(Right.WRITE, bucket));
    }

    private boolean hasOwnWrite(String name) {
        return rows(OmTables.OPEN_KEYS).entrySet().stream()
                .anyMatch(open -> open.getKey().startsWith(name)
                        && (open.getValue().getOwner().equals(user)
                                || has(
                                        Right.WRITE,
                                        open.getKey().substring(0, open.getKey().lastIndexOf('/')))));
    }

    private boolean mayAdd(String name, Key key, RightsModel admitted) {
        boolean uncovered = isVersion(name, key);
        // A renamed directory brings its content into the empty one that it replaces.
        boolean brought = isTree(name)
                && containers(name).stream()
                        .anyMatch(above -> above.endsWith("/")
                                && rows(OmTables.KEYS).containsKey(above)
                                && rows(OmTables.KEYS).get(above).getChildren() == 0
                                && has(Right.DELETE, above));
        return isPlain(key, null)
                && (hasOwnWrite(name) || admitted.mayStore(name) || uncovered && has(Right.DELETE, name) || brought);
    }

    private boolean isVersion(String name, Key key) {
        return rows(OmTables.VERSIONS).containsKey(Rows.version(name, key.getVersion()));
    }

    private boolean mayChange(String name, Key old, Key now) {
        if (now == null) {
            return old.getImplicit() && old.getChildren() <= 1
                    || has(Right.DELETE, name)
                    || isTree(name)
                            && containers(name).stream()
                                    .anyMatch(above -> above.endsWith("/") && has(Right.DELETE, above));
        }
        if (old.getObjectId() == now.getObjectId()
                && !old.getOwner().equals(now.getOwner())
                && old.getDirectoryId() == now.getDirectoryId()) {
            return has(Right.WRITE_ACL, name);
        }
        if (old.getOwner().equals(user)
                && hasWhere(Right.CREATE, name)
                && now.equals(old.toBuilder()
                        .setUpdateId(now.getUpdateId())
                        .setAttributes(now.getAttributes())
                        .clearImplicit()
                        .setReplication(now.getReplication())
                        .build())) {
            return true;
        }
        if (rows(OmTables.OPEN_KEYS).values().stream()
                        .anyMatch(open -> open.getObjectId() == old.getWriter()
                                && open.getOwner().equals(user))
                && now.equals(old.toBuilder()
                        .clearWriter()
                        .clearOtherName()
                        .clearLease()
                        .build())) {
            return true;
        }
        boolean ownFile = old.getWriter() != 0 && old.getOwner().equals(user);
        if (old.getObjectId() == now.getObjectId() && !old.getAclsList().equals(now.getAclsList())) {
            // A key that is deleted and restored has lost its entries.
            return has(Right.WRITE_ACL, name) || now.getAclsCount() == 0 && has(Right.DELETE, name);
        }
        if (now.toBuilder().setUpdateId(old.getUpdateId()).build().equals(old) && has(Right.WRITE_ACL, name)) {
            return true;
        }
        if (isTree(name) && now.getRenamedMillis() > old.getRenamedMillis()) {
            return has(Right.DELETE, name) && hasWhere(Right.CREATE, name);
        }
        boolean uncovers = now.getImplicit() || isVersion(name, now);
        return uncovers && has(Right.DELETE, name) && old.getAclsList().containsAll(now.getAclsList())
                || isPlain(now, old) && (ownFile || has(Right.WRITE, name));
    }

    /** Only gateways give a key an ACL of S3. The leader's records name users, unlike the values of random calls. */
    private static boolean isPlain(Key key, Key old) {
        return key.getMetadataList().stream()
                .allMatch(entry -> !entry.getKey().startsWith("ozone-")
                        || !entry.getValue().matches("v\\d")
                        || old != null && old.getMetadataList().contains(entry));
    }

    private boolean mayTouchWrite(String name, Key open, RightsModel admitted) {
        return open == null
                ? admitted.mayStore(name)
                : open.getOwner().equals(user)
                        || has(Right.WRITE, name)
                        || (!open.getOtherName().isEmpty()
                                && has(Right.WRITE, Rows.bucketOf(name) + "/" + open.getOtherName()))
                        || (open.getLease() != 0 && has(Right.DELETE, name));
    }

    private boolean isPartOfOwnSession(String name) {
        return rows(OmTables.OPEN_KEYS).entrySet().stream()
                .anyMatch(open -> open.getKey().startsWith(name + "/")
                        && open.getValue().getPartNumber() > 0
                        && open.getValue().getOwner().equals(user));
    }

    private boolean mayStore(String name) {
        return rows(OmTables.KEYS).containsKey(name) ? has(Right.WRITE, name) : hasWhere(Right.CREATE, name);
    }

    private static boolean changesAccess(Object old, Object now) {
        return Stream.of("acls", "owner")
                .anyMatch(field -> !Demand.field((Message) old, field).equals(Demand.field((Message) now, field)));
    }

    /** Without what changes with the content of a volume, bucket or directory, also in its conversion. */
    private static Object withoutCounts(Object row) {
        if (row instanceof Key key) {
            return key.toBuilder()
                    .clearChildren()
                    .setAttributes(key.getAttributes().toBuilder().clearEntriesMillis())
                    .build();
        }
        if (row instanceof RewritePass pass) {
            return pass.toBuilder().clearRoundMoved().build();
        }
        if (row instanceof Bucket || row instanceof Volume) {
            Message.Builder rest = ((Message) row).toBuilder();
            rest.getAllFields().keySet().stream()
                    .filter(
                            field -> field.getName()
                                    .matches(
                                            "used_.*|prefix_acls|.*_count|.*_of_buckets|modified_millis|snapshots|shares_blocks"))
                    .forEach(rest::clearField);
            FileAttributes attributes = (FileAttributes) Demand.field((Message) row, "attributes");
            return rest.setField(
                            rest.getDescriptorForType().findFieldByName("attributes"),
                            attributes.toBuilder().clearEntriesMillis().build())
                    .build();
        }
        return row;
    }

    private boolean isTree(String path) {
        Bucket bucket = rows(OmTables.BUCKETS).get(Rows.bucketOf(path));
        return bucket != null && Directories.areIn(bucket);
    }

    /** The volume, the bucket, and the prefixes above a path. */
    private static List<String> containers(String path) {
        List<String> above = new ArrayList<>();
        for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
            if (above.size() < 2) {
                above.add(path.substring(0, slash));
            } else if (slash < path.length() - 1) {
                above.add(path.substring(0, slash + 1));
            }
        }
        return above;
    }

    private boolean isOwner(String path) {
        Message row = rows(OmTables.BUCKETS).containsKey(path)
                ? rows(OmTables.BUCKETS).get(path)
                : rows(OmTables.VOLUMES).get(path);
        return row != null && Demand.text(row, "owner").equals(user);
    }

    @SuppressWarnings("unchecked")
    private List<AclEntry> entriesOfContainer(String path) {
        Table<?, ?> table = !path.endsWith("/")
                ? path.indexOf('/', 1) < 0 ? OmTables.VOLUMES : OmTables.BUCKETS
                : isTree(path) ? OmTables.KEYS : OmTables.PREFIXES;
        Message row = (Message) tables.get(table).get(path);
        return row == null ? List.of() : (List<AclEntry>) Demand.field(row, "acls");
    }

    private boolean grants(List<AclEntry> entries, Right right, boolean defaultScope) {
        return entries.stream()
                .anyMatch(entry -> entry.getName().equals(user)
                        && entry.getDefaultScope() == defaultScope
                        && right.isIn(entry.getRights()));
    }
}
