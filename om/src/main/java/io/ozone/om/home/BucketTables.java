package io.ozone.om.home;

import io.ozone.kv.Table;
import io.ozone.om.state.OmTables;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Whose rows each table has: a bucket's, which move with it, or the root's. All others stay in their group. */
public final class BucketTables {
    /** Their rows begin with the bucket's row and a slash. A move copies them in this order. */
    public static final List<Table<String, ?>> BELOW_BUCKET = List.of(
            OmTables.BUCKET_CONFIGURATIONS,
            OmTables.PREFIXES,
            OmTables.KEYS,
            OmTables.VERSIONS,
            OmTables.VERSION_IDS,
            OmTables.SNAPSHOTS,
            OmTables.SNAPSHOT_NAMES,
            OmTables.DELETED_SNAPSHOTS,
            OmTables.SAVED_ROWS,
            OmTables.CHANGED_ROWS,
            OmTables.FOLLOWERS,
            OmTables.SETTLED_KEYS,
            OmTables.DELETED_DIRECTORIES,
            OmTables.REWRITES,
            OmTables.REWRITE_BACKLOGS,
            // Recon needs the upload of each part that is dropped.
            OmTables.PARTS,
            OmTables.UPLOADS,
            OmTables.OPEN_KEYS,
            OmTables.FILE_CLAIMS,
            OmTables.DIRECTORY_PATHS);

    /** Their rows are named like the bucket. */
    public static final List<Table<String, ?>> OF_BUCKET = List.of(
            OmTables.BUCKETS,
            OmTables.SNAPSHOT_RESTORES,
            OmTables.SNAPSHOT_SCHEDULES,
            OmTables.REWRITE_PASSES,
            OmTables.MIRRORS);

    /** Other groups read these from the root, and also the links of the bucketTable. */
    public static final List<Table<String, ?>> OF_ROOT = List.of(
            OmTables.VOLUMES, OmTables.LINKS, OmTables.IDENTITIES, OmTables.S3_SECRETS, OmTables.DELEGATION_TOKENS);

    private static final Set<String> BELOW_NAMES = namesOf(BELOW_BUCKET);
    private static final Set<String> OF_NAMES = namesOf(OF_BUCKET);
    private static final Set<String> ROOT_NAMES = namesOf(OF_ROOT);

    private BucketTables() {}

    private static Set<String> namesOf(List<Table<String, ?>> tables) {
        return tables.stream().map(Table::name).collect(Collectors.toUnmodifiableSet());
    }

    public static boolean isBelowBucket(Table<?, ?> table) {
        return BELOW_NAMES.contains(table.name());
    }

    public static boolean isOfRoot(Table<?, ?> table) {
        return ROOT_NAMES.contains(table.name());
    }

    /** The bucket's row; empty = this row, or this prefix of rows, belongs to no single bucket. */
    public static Optional<String> bucketOf(Table<?, ?> table, @Nullable Object key) {
        if (!(key instanceof String row) || !row.startsWith("/")) {
            return Optional.empty();
        }
        int second = row.indexOf('/', 1);
        int third = second < 0 ? -1 : row.indexOf('/', second + 1);
        if (isBelowBucket(table)) {
            return third < 0 ? Optional.empty() : Optional.of(row.substring(0, third));
        }
        return OF_NAMES.contains(table.name()) ? Optional.of(row) : Optional.empty();
    }
}
