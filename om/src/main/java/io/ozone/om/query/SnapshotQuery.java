package io.ozone.om.query;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.snapshot.SnapshotPath;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.om.snapshot.SnapshotReader;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.BucketIds;
import io.ozone.om.state.Names;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.RememberedRows;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.PathEntry;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.DirectoryList;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyInfo;
import io.ozone.wire.om.KeyList;
import io.ozone.wire.om.ListChangesQuery;
import io.ozone.wire.om.ListSnapshotsQuery;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.SnapshotList;
import io.ozone.wire.om.SnapshotRow;
import io.ozone.wire.om.VersionList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;

/**
 * A lookup or listing below {@code .snapshot}. The usual query answers it, for the original name and from the
 * snapshot's rows.
 */
@NullMarked
record SnapshotQuery(OmQuery query, String volume, String bucket, SnapshotPath path) {
    private static final int MAX_PREFIXES = 1000;
    private static final String BEHIND_ALL_NAMES =
            Character.toString(Character.MAX_CODE_POINT).repeat(Names.KEY_MAX_BYTES);

    /** Empty for all other queries. */
    static Optional<SnapshotQuery> of(OmQuery query) {
        return switch (query.getQueryCase()) {
            case LOOKUP_KEY -> {
                var lookup = query.getLookupKey();
                yield of(query, lookup.getVolume(), lookup.getBucket(), lookup.getKey());
            }
            case GET_PATH -> {
                var get = query.getGetPath();
                yield of(query, get.getVolume(), get.getBucket(), get.getPath());
            }
            case LIST_DIRECTORY -> {
                var list = query.getListDirectory();
                yield of(query, list.getVolume(), list.getBucket(), list.getPath());
            }
            case LIST_KEYS -> {
                var list = query.getListKeys();
                yield ofPrefix(query, list.getVolume(), list.getBucket(), list.getPrefix());
            }
            case LIST_KEY_VERSIONS -> {
                var list = query.getListKeyVersions();
                yield ofPrefix(query, list.getVolume(), list.getBucket(), list.getPrefix());
            }
            default -> Optional.empty();
        };
    }

    private static Optional<SnapshotQuery> of(OmQuery query, String volume, String bucket, String name) {
        return SnapshotPath.parse(name).map(path -> new SnapshotQuery(query, volume, bucket, path));
    }

    /** Without a slash, the prefix is also the beginning of ordinary names. */
    private static Optional<SnapshotQuery> ofPrefix(OmQuery query, String volume, String bucket, String prefix) {
        return prefix.contains("/") ? of(query, volume, bucket, prefix) : Optional.empty();
    }

    /** In a bucket without snapshots, the name is an ordinary one, unless the caller expects a snapshot. */
    boolean appliesTo(Reader stored) {
        return query.getSnapshotNumber() != 0
                || Snapshots.summary(stored, Rows.bucket(volume, bucket)).getCount() > 0;
    }

    /** The caller needs the right to the original name both now and in the snapshot, so revocations hold. */
    OmAnswer answer(
            Reader stored, BiConsumer<Reader, OmQuery> authorization, BiFunction<Reader, OmQuery, OmAnswer> usual) {
        if (query.getCaller().getGateway() && query.getSnapshotNumber() == 0) {
            // The gateway has applied its policies to the whole name, which no rule for the original name matches.
            throw new Refusal(
                    ErrorCode.NOT_IMPLEMENTED,
                    "The gateway did not expect a snapshot at this name. Repeat the request; reading snapshots through S3"
                            + " needs a gateway of release 0.3 or later");
        }
        OmQuery original = original();
        authorizeNow(stored, authorization, original);
        BucketIds.check(stored, query);
        if (listsSnapshotNames()) {
            return snapshotsAsPrefixes(stored);
        }
        if (path.snapshot().isEmpty() && path.name().isEmpty()) {
            return ofAllSnapshots(stored, usual);
        }
        SnapshotRow snapshot = snapshot(stored);
        Reader then = new RememberedRows(new SnapshotReader(stored, snapshot.getNumber()));
        Reader surviving = new SurvivingRows(stored, then);
        try {
            authorizeNow(surviving, authorization, original);
            authorization.accept(then, original);
            if (hasLostItsModes(surviving, then)) {
                authorizeAsOwner(stored, authorization);
            }
            return withWholeNames(usual.apply(then, original))
                    .setSnapshotNumber(snapshot.getNumber())
                    .build();
        } catch (Refusal refusal) {
            throw new Refusal(refusal.code(), "In snapshot '" + path.snapshot() + "': " + refusal.getMessage());
        }
    }

    private SnapshotRow snapshot(Reader stored) {
        String bucketRow = Rows.bucket(volume, bucket);
        Optional<SnapshotRow> found = Snapshots.find(stored, bucketRow, path.snapshot());
        long pinned = query.getSnapshotNumber();
        if (pinned > 0 && found.filter(row -> row.getNumber() == pinned).isEmpty()) {
            throw new Refusal(
                    ErrorCode.SNAPSHOT_NOT_FOUND,
                    "Snapshot '" + path.snapshot() + "' was deleted or renamed during the listing; start it again");
        }
        return found.orElseThrow(() -> Snapshots.missing(ErrorCode.KEY_NOT_FOUND, bucketRow, path.snapshot()));
    }

    private void authorizeNow(Reader stored, BiConsumer<Reader, OmQuery> authorization, OmQuery original) {
        try {
            authorization.accept(stored, original);
        } catch (Refusal refusal) {
            // A caller without the right may be told that the name is missing, but the snapshot can have it.
            throw refusal.code() == ErrorCode.KEY_NOT_FOUND ? deniedAsGone() : refusal;
        }
    }

    /** Whether another user's entry has left its name, so that no check finds what its modes have become. */
    private boolean hasLostItsModes(Reader surviving, Reader then) {
        Bucket row = Namespace.bucket(surviving, volume, bucket);
        if (!row.getAttributes().getEnforced()) {
            return false;
        }
        boolean isPrefix =
                query.hasListKeys() || query.hasListKeyVersions() || path.name().endsWith("/");
        String name = isPrefix ? PathEntry.parentOf(path.name()) : path.name();
        PathEntry old = PathEntry.find(then, row, name);
        return old != null
                && !old.key().getOwner().equals(query.getCaller().getUser())
                && PathEntry.find(surviving, row, name) == null;
    }

    /** Where modes are enforced, only the bucket's owners and administrators may list its changes. */
    private void authorizeAsOwner(Reader stored, BiConsumer<Reader, OmQuery> authorization) {
        try {
            authorization.accept(
                    stored,
                    query.toBuilder()
                            .setListChanges(ListChangesQuery.newBuilder()
                                    .setVolume(volume)
                                    .setBucket(bucket))
                            .build());
        } catch (Refusal refusal) {
            throw deniedAsGone();
        }
    }

    private Refusal deniedAsGone() {
        return new Refusal(
                ErrorCode.PERMISSION_DENIED,
                "'" + path.name()
                        + "' is gone from the bucket, and so are the rights that it gave. Ask the bucket's owner");
    }

    /** Whether the prefix ends within the name of a snapshot, and the delimiter groups all keys of each snapshot. */
    private boolean listsSnapshotNames() {
        var keys = query.getListKeys();
        var versions = query.getListKeyVersions();
        String prefix = query.hasListKeys() ? keys.getPrefix() : versions.getPrefix();
        String delimiter = query.hasListKeys() ? keys.getDelimiter() : versions.getDelimiter();
        return delimiter.equals("/") && !prefix.startsWith(whole(""));
    }

    /** Sorts all names, because the slash changes their order: {@code a-b/} comes before {@code a/}. */
    private OmAnswer snapshotsAsPrefixes(Reader stored) {
        var keys = query.getListKeys();
        var versions = query.getListKeyVersions();
        String marker = query.hasListKeys() ? keys.getStartAfter() : versions.getKeyMarker();
        int wanted = query.hasListKeys() ? keys.getLimit() : versions.getLimit();
        int limit = wanted > 0 ? Math.min(wanted, MAX_PREFIXES) : MAX_PREFIXES;
        String rows = Snapshots.nameRow(Rows.bucket(volume, bucket), "");
        NavigableSet<String> all = new TreeSet<>(Rows::compare);
        try (Cursor<String, Long> names = stored.scan(OmTables.SNAPSHOT_NAMES, rows + path.snapshot(), null)) {
            while (names.next()) {
                all.add(SnapshotPath.prefixOf(names.key().substring(rows.length())));
            }
        }
        Set<String> left = all.tailSet(marker, false);
        List<String> page = left.stream().limit(limit).toList();
        boolean truncated = left.size() > limit;
        String next = truncated ? page.get(limit - 1) : "";
        OmAnswer.Builder answer = OmAnswer.newBuilder();
        if (query.hasListKeys()) {
            answer.getKeysBuilder()
                    .addAllCommonPrefixes(page)
                    .setTruncated(truncated)
                    .setNext(next);
        } else {
            answer.getVersionsBuilder()
                    .addAllCommonPrefixes(page)
                    .setTruncated(truncated)
                    .setNextKey(next);
        }
        return answer.build();
    }

    /** For file systems, {@code .snapshot} is a directory with a directory for each snapshot. */
    private OmAnswer ofAllSnapshots(Reader stored, BiFunction<Reader, OmQuery, OmAnswer> usual) {
        if (!query.hasGetPath() && !query.hasListDirectory()) {
            throw new Refusal(
                    query.hasLookupKey() ? ErrorCode.KEY_NOT_FOUND : ErrorCode.INVALID_ARGUMENT,
                    "Name a snapshot, as in " + SnapshotPath.prefixOf("NAME")
                            + "; 'ozone sh snapshot list' shows the names");
        }
        Key root = PathEntry.require(stored, Namespace.bucket(stored, volume, bucket), "")
                .key();
        if (query.hasGetPath()) {
            return OmAnswer.newBuilder()
                    .setKey(KeyInfo.newBuilder()
                            .setName(SnapshotPath.DIRECTORY + "/")
                            .setKey(root))
                    .build();
        }
        ListSnapshotsQuery.Builder page = ListSnapshotsQuery.newBuilder()
                .setVolume(volume)
                .setBucket(bucket)
                .setStartAfter(query.getListDirectory().getStartAfter().replace("/", ""))
                .setLimit(query.getListDirectory().getLimit());
        SnapshotList all = usual.apply(
                        stored, OmQuery.newBuilder().setListSnapshots(page).build())
                .getSnapshots();
        DirectoryList.Builder list = DirectoryList.newBuilder().setTruncated(all.getTruncated());
        for (SnapshotRow snapshot : all.getSnapshotsList()) {
            Key.Builder top = root.toBuilder().setModifiedMillis(snapshot.getCreatedMillis());
            top.getAttributesBuilder().clearEntriesMillis();
            list.addEntries(
                    KeyInfo.newBuilder().setName(snapshot.getName() + "/").setKey(top));
        }
        return OmAnswer.newBuilder().setDirectory(list).build();
    }

    private OmQuery original() {
        OmQuery.Builder original = query.toBuilder();
        switch (query.getQueryCase()) {
            case LOOKUP_KEY -> original.getLookupKeyBuilder().setKey(path.name());
            case GET_PATH -> original.getGetPathBuilder().setPath(path.name());
            case LIST_DIRECTORY -> original.getListDirectoryBuilder().setPath(path.name());
            case LIST_KEYS ->
                original.getListKeysBuilder()
                        .setPrefix(path.name())
                        .setStartAfter(marker(query.getListKeys().getStartAfter()));
            default ->
                original.getListKeyVersionsBuilder()
                        .setPrefix(path.name())
                        .setKeyMarker(marker(query.getListKeyVersions().getKeyMarker()));
        }
        return original.build();
    }

    private String marker(String whole) {
        String prefix = whole("");
        if (whole.startsWith(prefix)) {
            return whole.substring(prefix.length());
        }
        return Rows.compare(whole, prefix) < 0 ? "" : BEHIND_ALL_NAMES;
    }

    /** Clients use the names of an answer for their next calls. */
    private OmAnswer.Builder withWholeNames(OmAnswer original) {
        OmAnswer.Builder answer = original.toBuilder();
        if (original.hasKey()) {
            // No lifecycle deletes the keys of a snapshot.
            answer.getKeyBuilder()
                    .clearExpiration()
                    .setName(
                            whole(path.name().isEmpty() ? "" : original.getKey().getName()));
        } else if (original.hasKeys()) {
            KeyList.Builder list = answer.getKeysBuilder().clearCommonPrefixes();
            list.getKeysBuilderList().forEach(key -> key.setName(whole(key.getName())));
            original.getKeys().getCommonPrefixesList().forEach(prefix -> list.addCommonPrefixes(whole(prefix)));
            list.setNext(list.getTruncated() ? whole(list.getNext()) : "");
        } else if (original.hasVersions()) {
            VersionList.Builder list = answer.getVersionsBuilder().clearCommonPrefixes();
            list.getVersionsBuilderList().forEach(version -> version.setName(whole(version.getName())));
            original.getVersions().getCommonPrefixesList().forEach(prefix -> list.addCommonPrefixes(whole(prefix)));
            list.setNextKey(list.getTruncated() ? whole(list.getNextKey()) : "");
        }
        return answer;
    }

    private String whole(String name) {
        return SnapshotPath.prefixOf(path.snapshot()) + name;
    }
}
