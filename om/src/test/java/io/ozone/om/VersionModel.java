package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.query.OmQueries;
import io.ozone.om.snapshot.BeforeRestore;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.CommitKeyCommand;
import io.ozone.wire.om.CompleteMultipartUploadCommand;
import io.ozone.wire.om.CompletedPart;
import io.ozone.wire.om.CreateBucketCommand;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.DefaultRetention;
import io.ozone.wire.om.DeleteBucketConfigurationCommand;
import io.ozone.wire.om.DeleteKeyCommand;
import io.ozone.wire.om.DeleteKeysCommand;
import io.ozone.wire.om.DeletedVersion;
import io.ozone.wire.om.ExpireKeysCommand;
import io.ozone.wire.om.ExpireVersionsCommand;
import io.ozone.wire.om.ExpiredKey;
import io.ozone.wire.om.ExpiredVersion;
import io.ozone.wire.om.ExpiredVersions;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.KeyVersion;
import io.ozone.wire.om.ListKeyVersionsQuery;
import io.ozone.wire.om.LookupKeyQuery;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.PutBucketConfigurationCommand;
import io.ozone.wire.om.RenameKeyCommand;
import io.ozone.wire.om.Retention;
import io.ozone.wire.om.RetentionMode;
import io.ozone.wire.om.Services;
import io.ozone.wire.om.SetKeyLockCommand;
import io.ozone.wire.om.SetKeyMetadataCommand;
import io.ozone.wire.om.SetKeyTagsCommand;
import io.ozone.wire.om.SnapshotRow;
import io.ozone.wire.om.VersionList;
import io.ozone.wire.om.Versioning;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A model of versions, which keeps the versions of each key in a stack. It receives all successful commands, and is
 * compared with the answers of the namespace.
 */
final class VersionModel {
    private static final Comparator<String> UTF8_ORDER = (one, other) ->
            Arrays.compareUnsigned(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));

    /** Name of the only metadata entry that is changed in place. */
    static final String ANNOTATION = "annotation";

    /** The content and lock of a version. */
    record Content(List<Block> blocks, List<KeyValue> tags, String annotation, KeyLock lock) {
        private static final Content NONE = new Content(List.of(), List.of(), "", KeyLock.getDefaultInstance());

        Content followedBy(List<Block> more) {
            return new Content(Stream.concat(blocks.stream(), more.stream()).toList(), tags, annotation, lock);
        }

        Content withTags(List<KeyValue> value) {
            return new Content(blocks, value, annotation, lock);
        }

        Content withAnnotation(String value) {
            return new Content(blocks, tags, value, lock);
        }

        Content withLock(KeyLock value) {
            return new Content(blocks, tags, annotation, value);
        }

        boolean isLocked(long nowMillis, boolean bypass) {
            Retention retention = lock.getRetention();
            boolean retained = retention.getUntilMillis() > nowMillis;
            return lock.getLegalHold() || retained && !(bypass && retention.getMode() == RetentionMode.GOVERNANCE);
        }
    }

    /** @param id the version id that clients see */
    private record Version(String id, boolean marker, Content content) {}

    private static final class Shelf {
        Versioning versioning = Versioning.UNVERSIONED;
        boolean locks;
        /** A bucket with directories, whose paths this model does not know. */
        boolean tree;

        Optional<DefaultRetention> retention = Optional.empty();
        final Map<String, Deque<Version>> keys = new TreeMap<>(UTF8_ORDER);

        final Map<Long, Map<String, List<Version>>> snapshots = new HashMap<>();
        Runnable finishRestore = () -> {};

        void snapshot(long number) {
            snapshots.put(number, Map.copyOf(Maps.transformValues(keys, List::copyOf)));
        }

        void restore(long number, String scope) {
            Predicate<String> inScope = key -> SnapshotModel.isInScope(key, scope, false);
            keys.keySet().removeIf(inScope);
            Maps.filterKeys(snapshots.get(number), inScope::test)
                    .forEach((key, pile) -> keys.put(key, new ArrayDeque<>(pile)));
        }

        void put(String key, long index, boolean marker, Content content) {
            Deque<Version> pile = keys.computeIfAbsent(key, name -> new ArrayDeque<>());
            if (versioning != Versioning.ENABLED) {
                pile.removeIf(version -> version.id.equals("null"));
            }
            if (!marker || versioning != Versioning.UNVERSIONED) {
                String id = versioning == Versioning.ENABLED ? "v%016x".formatted(index) : "null";
                pile.removeIf(version -> version.id.equals(id));
                pile.addFirst(new Version(id, marker, content));
            }
            tidy(key);
        }

        void configure(BucketConfiguration configuration) {
            if (configuration.getKind() == BucketConfigurationKind.OBJECT_LOCK) {
                assertThat(versioning).isEqualTo(Versioning.ENABLED);
                locks = true;
                retention = configuration.hasDefaultRetention()
                        ? Optional.of(configuration.getDefaultRetention())
                        : Optional.empty();
            }
        }

        /** Adds the default retention, which this simulation gives in days and never in years. */
        Content locked(Content content, long nowMillis) {
            if (content.lock.hasRetention() || retention.isEmpty()) {
                return content;
            }
            return content.withLock(content.lock.toBuilder()
                    .setRetention(Retention.newBuilder()
                            .setMode(retention.get().getMode())
                            .setUntilMillis(nowMillis
                                    + TimeUnit.DAYS.toMillis(retention.get().getDays())))
                    .build());
        }

        /** @param id empty = the newest version */
        void change(String key, String id, UnaryOperator<Content> change) {
            Deque<Version> pile = keys.get(key);
            String changed = id.isEmpty() ? pile.getFirst().id : id;
            keys.put(
                    key,
                    pile.stream()
                            .map(old -> old.id.equals(changed)
                                    ? new Version(old.id, old.marker, change.apply(old.content))
                                    : old)
                            .collect(Collectors.toCollection(ArrayDeque::new)));
        }

        boolean isLocked(String key, String id, long nowMillis, boolean bypass) {
            return keys.getOrDefault(key, new ArrayDeque<>()).stream()
                    .anyMatch(version -> version.id.equals(id) && version.content.isLocked(nowMillis, bypass));
        }

        void delete(String key, String id) {
            keys.getOrDefault(key, new ArrayDeque<>()).removeIf(version -> version.id.equals(id));
            tidy(key);
        }

        /**
         * The newest version expires only as a lone delete marker; others expire when there are enough newer ones.
         * Locked versions stay.
         */
        void expire(String key, ExpiredVersion expired, long nowMillis) {
            String id = expired.getVersion() == 0 ? "null" : "v%016x".formatted(expired.getVersion());
            List<Version> pile = List.copyOf(keys.get(key));
            int depth = pile.stream().map(Version::id).toList().indexOf(id);
            boolean ends = depth == 0 ? pile.size() == 1 && pile.get(0).marker : depth > expired.getNewerNoncurrent();
            if (ends && !isLocked(key, id, nowMillis, false)) {
                delete(key, id);
            }
        }

        private void tidy(String key) {
            if (keys.containsKey(key) && keys.get(key).isEmpty()) {
                keys.remove(key);
            }
        }
    }

    /** The number of the snapshot that the command restores. */
    private long restored;

    private final OmQueries queries = new OmQueries(1000, Services::getDefaultInstance);
    private final Map<String, Shelf> buckets = new TreeMap<>();
    /** Keys that the current command deletes, because they are unchanged since its sender read them. */
    private List<String> expiring = List.of();
    /** Versions that the current command names with their current generation. */
    private ExpireVersionsCommand same = ExpireVersionsCommand.getDefaultInstance();

    /** What the command will write if it succeeds; this must be read before it is applied. */
    Optional<Content> content(OmCommand command, Reader rows) {
        finishRestores(rows);
        var restore = command.getRestoreSnapshot();
        restored = Snapshots.find(rows, Rows.bucket(restore.getVolume(), restore.getBucket()), restore.getSnapshot())
                .map(SnapshotRow::getNumber)
                .orElse(0L);
        expiring = expiring(command.getExpireKeys(), rows);
        same = same(command.getExpireVersions(), rows);
        if (command.hasCommitKey()) {
            CommitKeyCommand commit = command.getCommitKey();
            String session = Rows.openKey(commit.getVolume(), commit.getBucket(), commit.getKey(), commit.getSession());
            return rows.get(OmTables.OPEN_KEYS, session)
                    .filter(open -> open.getPartNumber() == 0)
                    .map(open -> new Content(commit.getBlocksList(), open.getTagsList(), "", open.getLock()));
        }
        if (command.getCreateKey().hasCommit()) {
            CreateKeyCommand create = command.getCreateKey();
            List<Block> shared = create.getSourceKey().isEmpty()
                    ? List.of()
                    : Optional.ofNullable(shelf(create.getVolume(), create.getBucket())).stream()
                            .flatMap(shelf ->
                                    shelf.keys.getOrDefault(create.getSourceKey(), new ArrayDeque<>()).stream())
                            .filter(version -> create.getSourceVersionId().isEmpty()
                                    || version.id.equals(create.getSourceVersionId()))
                            .findFirst()
                            .map(version -> version.content.blocks)
                            .orElse(List.of());
            return Optional.of(new Content(shared, create.getTagsList(), "", create.getLock()));
        }
        if (command.hasCompleteMultipartUpload()) {
            CompleteMultipartUploadCommand complete = command.getCompleteMultipartUpload();
            String upload =
                    Rows.upload(complete.getVolume(), complete.getBucket(), complete.getKey(), complete.getUploadId());
            // Without an upload this repeats an earlier completion, which only gets the same reply.
            return rows.get(OmTables.UPLOADS, upload).map(row -> {
                List<Block> blocks = new ArrayList<>();
                for (CompletedPart part : complete.getPartsList()) {
                    rows.get(OmTables.PARTS, Rows.part(upload, part.getNumber()))
                            .ifPresent(found -> blocks.addAll(found.getBlocksList()));
                }
                return new Content(blocks, row.getTagsList(), "", row.getLock());
            });
        }
        return Optional.empty();
    }

    private void finishRestores(Reader rows) {
        buckets.forEach((row, shelf) -> {
            if (!rows.contains(OmTables.SNAPSHOT_RESTORES, row)) {
                shelf.finishRestore.run();
                shelf.finishRestore = () -> {};
            }
        });
    }

    private static List<String> expiring(ExpireKeysCommand command, Reader rows) {
        return command.getKeysList().stream()
                .filter(expired -> rows.get(
                                OmTables.KEYS, Rows.key(command.getVolume(), command.getBucket(), expired.getKey()))
                        .filter(key -> key.getUpdateId() == expired.getUpdateId())
                        .isPresent())
                .map(ExpiredKey::getKey)
                .toList();
    }

    private ExpireVersionsCommand same(ExpireVersionsCommand command, Reader rows) {
        ExpireVersionsCommand.Builder same = command.toBuilder().clearKeys();
        for (ExpiredVersions expired : command.getKeysList()) {
            String row = Rows.key(command.getVolume(), command.getBucket(), expired.getKey());
            if (isSame(rows, row, expired.getNewest(), expired.getNewestUpdateId())) {
                same.addKeys(expired.toBuilder()
                        .clearVersions()
                        .addAllVersions(expired.getVersionsList().stream()
                                .filter(version -> isSame(rows, row, version.getVersion(), version.getUpdateId()))
                                .toList()));
            }
        }
        return same.build();
    }

    private static boolean isSame(Reader rows, String row, long number, long updateId) {
        return Stream.concat(
                        rows.get(OmTables.KEYS, row).stream(),
                        rows.get(OmTables.VERSIONS, Rows.version(row, number)).stream())
                .anyMatch(version -> version.getVersion() == number && version.getUpdateId() == updateId);
    }

    /** @param content of the version before the command */
    void done(OmCommand command, Stamp stamp, OmReply reply, Optional<Content> content) {
        long index = stamp.index();
        switch (command.getCommandCase()) {
            case CREATE_BUCKET -> {
                CreateBucketCommand create = command.getCreateBucket();
                Shelf shelf = new Shelf();
                shelf.tree = create.getLayout() == BucketLayout.FILE_SYSTEM_OPTIMIZED;
                if (create.getConfigurationsCount() > 1) {
                    shelf.versioning = Versioning.ENABLED;
                }
                create.getConfigurationsList().forEach(shelf::configure);
                buckets.put(Rows.bucket(create.getVolume(), create.getBucket()), shelf);
            }
            case CREATE_SNAPSHOT ->
                shelf(
                                command.getCreateSnapshot().getVolume(),
                                command.getCreateSnapshot().getBucket())
                        .snapshot(index);
            case RESTORE_SNAPSHOT -> {
                var restore = command.getRestoreSnapshot();
                Shelf shelf = shelf(restore.getVolume(), restore.getBucket());
                long number = restored;
                assertThat(shelf.locks).as("restored in spite of locks").isFalse();
                shelf.snapshot(index);
                shelf.finishRestore = () -> shelf.restore(number, restore.getScope());
            }
            case PUT_BUCKET_CONFIGURATION -> {
                PutBucketConfigurationCommand put = command.getPutBucketConfiguration();
                shelf(put.getVolume(), put.getBucket()).configure(put.getConfiguration());
            }
            case DELETE_BUCKET_CONFIGURATION -> {
                DeleteBucketConfigurationCommand delete = command.getDeleteBucketConfiguration();
                assertThat(shelf(delete.getVolume(), delete.getBucket()).locks
                                && delete.getKind() == BucketConfigurationKind.OBJECT_LOCK)
                        .as("an object lock was taken away")
                        .isFalse();
            }
            case DELETE_BUCKET -> {
                Shelf gone = buckets.remove(Rows.bucket(
                        command.getDeleteBucket().getVolume(),
                        command.getDeleteBucket().getBucket()));
                assertThat(gone.tree || gone.keys.isEmpty())
                        .as("versions in a removed bucket")
                        .isTrue();
            }
            case SET_BUCKET_PROPERTY -> {
                var change = command.getSetBucketProperty();
                Shelf shelf = shelf(change.getVolume(), change.getBucket());
                if (change.getVersioning() != Versioning.UNVERSIONED) {
                    shelf.versioning = change.getVersioning();
                }
                assertThat(!shelf.locks || shelf.versioning == Versioning.ENABLED)
                        .as("a bucket with locks keeps versions")
                        .isTrue();
            }
            case COMMIT_KEY -> {
                CommitKeyCommand commit = command.getCommitKey();
                Shelf shelf = shelf(commit.getVolume(), commit.getBucket());
                if (commit.getAppend()) {
                    shelf.change(commit.getKey(), "", old -> old.followedBy(commit.getBlocksList()));
                } else {
                    content.ifPresent(written ->
                            shelf.put(commit.getKey(), index, false, shelf.locked(written, stamp.timeMillis())));
                }
            }
            case CREATE_KEY -> {
                CreateKeyCommand create = command.getCreateKey();
                Shelf shelf = shelf(create.getVolume(), create.getBucket());
                content.ifPresent(
                        written -> shelf.put(create.getKey(), index, false, shelf.locked(written, stamp.timeMillis())));
            }
            case COMPLETE_MULTIPART_UPLOAD -> {
                CompleteMultipartUploadCommand complete = command.getCompleteMultipartUpload();
                Shelf shelf = shelf(complete.getVolume(), complete.getBucket());
                content.ifPresent(
                        whole -> shelf.put(complete.getKey(), index, false, shelf.locked(whole, stamp.timeMillis())));
            }
            case RENAME_KEY -> {
                RenameKeyCommand rename = command.getRenameKey();
                Shelf shelf = shelf(rename.getVolume(), rename.getBucket());
                shelf.keys.put(rename.getToKey(), shelf.keys.remove(rename.getFromKey()));
            }
            case SET_KEY_TAGS -> {
                SetKeyTagsCommand change = command.getSetKeyTags();
                shelf(change.getVolume(), change.getBucket())
                        .change(change.getKey(), change.getVersionId(), old -> old.withTags(change.getTagsList()));
            }
            case SET_KEY_LOCK -> {
                SetKeyLockCommand change = command.getSetKeyLock();
                shelf(change.getVolume(), change.getBucket())
                        .change(
                                change.getKey(),
                                change.getVersionId(),
                                old -> old.withLock(changed(old.lock, change.getLock())));
            }
            case SET_KEY_METADATA -> {
                SetKeyMetadataCommand change = command.getSetKeyMetadata();
                shelf(change.getVolume(), change.getBucket())
                        .change(
                                change.getKey(),
                                change.getVersionId(),
                                old -> old.withAnnotation(change.getEntry().getValue()));
            }
            case DELETE_KEY -> {
                DeleteKeyCommand delete = command.getDeleteKey();
                assertThat(isLocked(delete, stamp))
                        .as("removed in spite of a lock")
                        .isFalse();
                delete(shelf(delete.getVolume(), delete.getBucket()), delete.getKey(), delete.getVersionId(), index);
            }
            case EXPIRE_KEYS -> {
                Shelf shelf = shelf(
                        command.getExpireKeys().getVolume(),
                        command.getExpireKeys().getBucket());
                expiring.forEach(key -> delete(shelf, key, "", index));
            }
            case EXPIRE_VERSIONS -> {
                Shelf shelf = shelf(same.getVolume(), same.getBucket());
                for (ExpiredVersions expired : same.getKeysList()) {
                    expired.getVersionsList()
                            .forEach(version -> shelf.expire(expired.getKey(), version, stamp.timeMillis()));
                }
            }
            case DELETE_KEYS -> {
                DeleteKeysCommand delete = command.getDeleteKeys();
                Shelf shelf = shelf(delete.getVolume(), delete.getBucket());
                delete.getKeysList().forEach(key -> delete(shelf, key, "", index));
                for (DeletedVersion version : reply.getDeletedKeys().getVersionsList()) {
                    assertThat(shelf.isLocked(
                                    version.getKey(),
                                    version.getVersionId(),
                                    stamp.timeMillis(),
                                    delete.getBypassGovernance()))
                            .as("%s", version)
                            .isEqualTo(version.getLocked());
                    if (!version.getLocked()) {
                        delete(shelf, version.getKey(), version.getVersionId(), index);
                    }
                }
            }
            default -> {
                // These commands change no visible keys.
            }
        }
    }

    /** A command may fail with OBJECT_LOCKED only when a lock exists. */
    void refused(OmCommand command, Stamp stamp, OmReply reply) {
        if (command.hasDeleteKey() && reply.getError().equals(ErrorCode.OBJECT_LOCKED.name())) {
            assertThat(isLocked(command.getDeleteKey(), stamp))
                    .as(reply.getMessage())
                    .isTrue();
        }
    }

    private boolean isLocked(DeleteKeyCommand delete, Stamp stamp) {
        return shelf(delete.getVolume(), delete.getBucket())
                .isLocked(delete.getKey(), delete.getVersionId(), stamp.timeMillis(), delete.getBypassGovernance());
    }

    private static KeyLock changed(KeyLock old, KeyLock change) {
        KeyLock.Builder lock = old.toBuilder();
        if (change.hasRetention()) {
            lock.setRetention(change.getRetention());
        }
        if (change.hasLegalHold()) {
            lock.setLegalHold(change.getLegalHold());
        }
        return change.getRetention().getMode() == RetentionMode.RETENTION_MODE_UNSPECIFIED && change.hasRetention()
                ? lock.clearRetention().build()
                : lock.build();
    }

    private static void delete(Shelf shelf, String key, String id, long index) {
        if (id.isEmpty()) {
            shelf.put(key, index, true, Content.NONE);
        } else {
            shelf.delete(key, id);
        }
    }

    private Shelf shelf(String volume, String bucket) {
        return buckets.get(Rows.bucket(volume, bucket));
    }

    /** @param pageSize of lists, which must not affect their content */
    void check(Reader rows, int pageSize) {
        finishRestores(rows);
        buckets.forEach((row, shelf) -> {
            Bucket bucket = rows.get(OmTables.BUCKETS, row).orElseThrow();
            assertThat(bucket.getVersioning()).as(row).isEqualTo(shelf.versioning);
            if (shelf.tree) {
                return;
            }
            checkList(rows, bucket, shelf, pageSize);
            shelf.keys.forEach((key, pile) -> {
                checkValue(new BeforeRestore(rows), bucket, key, pile.peekFirst());
                pile.forEach(version -> checkVersion(rows, bucket, key, version));
            });
        });
    }

    private void checkList(Reader rows, Bucket bucket, Shelf shelf, int pageSize) {
        List<String> expected = new ArrayList<>();
        shelf.keys.forEach((key, pile) -> pile.forEach(
                version -> expected.add(line(key, version.id, version.marker, version == pile.peekFirst()))));
        List<String> listed = new ArrayList<>();
        ListKeyVersionsQuery.Builder query = ListKeyVersionsQuery.newBuilder()
                .setVolume(bucket.getVolume())
                .setBucket(bucket.getName())
                .setLimit(pageSize);
        VersionList page;
        do {
            page = queries.answer(
                            rows, OmQuery.newBuilder().setListKeyVersions(query).build())
                    .getVersions();
            for (KeyVersion version : page.getVersionsList()) {
                listed.add(line(
                        version.getName(),
                        version.getVersionId(),
                        version.getKey().getDeleteMarker(),
                        version.getLatest()));
            }
            query.setKeyMarker(page.getNextKey()).setVersionIdMarker(page.getNextVersionId());
        } while (page.getTruncated());
        assertThat(listed).as("versions in %s", bucket.getName()).isEqualTo(expected);
    }

    private static String line(String key, String id, boolean marker, boolean latest) {
        return key + " " + id + (marker ? " marker" : "") + (latest ? " latest" : "");
    }

    /** A key whose newest version is a delete marker has no row in the key table. */
    private static void checkValue(Reader rows, Bucket bucket, String key, Version newest) {
        Optional<Key> value = rows.get(OmTables.KEYS, Rows.key(bucket.getVolume(), bucket.getName(), key));
        assertThat(value.map(VersionModel::unmarkedBlocks))
                .as("value of %s", key)
                .isEqualTo(newest.marker ? Optional.empty() : Optional.of(newest.content.blocks));
    }

    /** Blocks that were appended with another replication than the key's wait for the rewriter. */
    private static List<Block> unmarkedBlocks(Key key) {
        return key.getBlocksList().stream()
                .map(block ->
                        block.toBuilder().clearReplication().clearConverting().build())
                .toList();
    }

    private void checkVersion(Reader rows, Bucket bucket, String key, Version version) {
        LookupKeyQuery.Builder lookup = LookupKeyQuery.newBuilder()
                .setVolume(bucket.getVolume())
                .setBucket(bucket.getName())
                .setKey(key)
                .setVersionId(version.id);
        Key found = queries.answer(
                        rows, OmQuery.newBuilder().setLookupKey(lookup).build())
                .getKey()
                .getKey();
        assertThat(unmarkedBlocks(found))
                .as("version %s of %s", version.id, key)
                .isEqualTo(version.content.blocks);
        assertThat(found.getTagsList())
                .as("tags of version %s of %s", version.id, key)
                .isEqualTo(version.content.tags);
        assertThat(found.getMetadataList().stream()
                        .filter(entry -> entry.getKey().equals(ANNOTATION))
                        .map(KeyValue::getValue)
                        .collect(Collectors.joining()))
                .as("annotation of version %s of %s", version.id, key)
                .isEqualTo(version.content.annotation);
        assertThat(found.getLock())
                .as("lock of version %s of %s", version.id, key)
                .isEqualTo(version.content.lock);
        assertThat(found.getDeleteMarker()).isEqualTo(version.marker);
    }
}
