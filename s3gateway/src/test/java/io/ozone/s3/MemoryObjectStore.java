package io.ozone.s3;

import com.google.protobuf.ByteString;
import io.ozone.client.BegunUpload;
import io.ozone.client.BucketChange;
import io.ozone.client.BucketInfo;
import io.ozone.client.BucketSnapshots;
import io.ozone.client.CompleteOptions;
import io.ozone.client.DeleteMarkerException;
import io.ozone.client.DeleteOptions;
import io.ozone.client.DeleteResult;
import io.ozone.client.Deletion;
import io.ozone.client.KeyInfo;
import io.ozone.client.KeyPage;
import io.ozone.client.KeyPart;
import io.ozone.client.Page;
import io.ozone.client.PartInfo;
import io.ozone.client.PartPage;
import io.ozone.client.PutOptions;
import io.ozone.client.ReadRange;
import io.ozone.client.RequestOrigin;
import io.ozone.client.UploadInfo;
import io.ozone.client.UploadOptions;
import io.ozone.client.UploadPage;
import io.ozone.client.UploadedPart;
import io.ozone.client.VersionName;
import io.ozone.client.VersionPage;
import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.s3.MemoryVersions.Stored;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.Replication;
import io.ozone.wire.ReplicationType;
import io.ozone.wire.om.BucketAccess;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.Encryption;
import io.ozone.wire.om.EncryptionKey;
import io.ozone.wire.om.EncryptionKeyVersion;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.RateLimit;
import io.ozone.wire.om.Versioning;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;

/** An object store in memory, which behaves as the cluster does; MemoryStoreContractIT compares the two. */
public final class MemoryObjectStore implements ObjectStore {
    private static final Replication THREE_COPIES =
            Replication.newBuilder().setType(ReplicationType.RATIS).setFactor(3).build();
    /** Owns the volume of all buckets. */
    private static final String GATEWAY = "gateway";
    /** No IP address, and no dot beside a dot or hyphen. */
    private static final Pattern BUCKET_NAME =
            Pattern.compile("(?!\\d+(\\.\\d+){3}$)(?!.*(\\.[.-]|-\\.))[a-z0-9][a-z0-9.-]{0,61}[a-z0-9]");

    /** What all users share. */
    private static final class Shared {
        final Map<String, MemoryBucket> buckets = new TreeMap<>();
        final MemoryIdentities identities = new MemoryIdentities();
        final MemoryReads reads = new MemoryReads();
        final Map<String, EncryptionKey> encryptionKeys = new TreeMap<>();
        final MemorySink.Counts sinks = new MemorySink.Counts();
        final Map<String, ErrorCode> putFailures = new ConcurrentHashMap<>();
        final AtomicInteger failedPuts = new AtomicInteger();
        final AtomicInteger configurationReads = new AtomicInteger();
        final List<ReadRange> lookups = new ArrayList<>();
        volatile RequestOrigin lastRequest;
        final AtomicReference<Runnable> beforeNextLookup = new AtomicReference<>(() -> {});
        final AtomicReference<Runnable> afterNextLookup = new AtomicReference<>(() -> {});
        final AtomicReference<Runnable> beforeNextInfo = new AtomicReference<>(() -> {});
        final AtomicReference<Runnable> beforeNextChange = new AtomicReference<>(() -> {});
        final AtomicInteger accessReads = new AtomicInteger();
        final AtomicInteger uploadReads = new AtomicInteger();
        final MemoryUploads uploads = new MemoryUploads(MemoryBucket.UTF8_ORDER);
        /** Id of the upload that a key was made by, by the key's generation. */
        final Map<Long, String> completed = new TreeMap<>();

        final Map<String, Long> bucketIds = new TreeMap<>();
        final Map<String, String> links = new TreeMap<>();
        final Map<Long, RateLimit> limits = new TreeMap<>();
        long lastBucketId;
        long generation;
    }

    private final Shared shared;
    private final String user;
    private final Clock clock;
    private long baseGeneration;
    private ToLongFunction<String> boundIds = bucket -> 0;

    public MemoryObjectStore(Clock clock) {
        this(new Shared(), GATEWAY, clock);
    }

    private MemoryObjectStore(Shared shared, String user, Clock clock) {
        this.shared = shared;
        this.user = user;
        this.clock = clock;
    }

    public void addSecret(String accessId, String secret, String owner) {
        shared.identities.setSecret(accessId, secret, owner);
    }

    void removeSecret(String accessId) {
        shared.identities.removeSecret(accessId);
    }

    void breakReadsOf(String part) {
        shared.reads.breakThoseOf(part);
    }

    /** Objects that are put into the bucket in one step fail from now on. */
    void failPutsOf(String bucket, ErrorCode failure) {
        shared.putFailures.put(bucket, failure);
    }

    void healPutsOf(String bucket) {
        shared.putFailures.remove(bucket);
    }

    int failedPuts() {
        return shared.failedPuts.get();
    }

    /** Something that happens just before somebody looks an object up to read it. */
    void beforeNextLookup(Runnable action) {
        shared.beforeNextLookup.set(action);
    }

    /** Runs just after the next lookup has found its object. */
    void afterNextLookup(Runnable action) {
        shared.afterNextLookup.set(action);
    }

    /** Runs just before the next lookup of a bucket's properties. */
    void beforeNextBucketInfo(Runnable action) {
        shared.beforeNextInfo.set(action);
    }

    /** Lets reads wait until the latch is open. */
    void holdReads(CountDownLatch until) {
        shared.reads.hold(until);
    }

    /** Writers that were neither committed nor aborted. */
    int openWriters() {
        return shared.sinks.open.get();
    }

    int abortedWriters() {
        return shared.sinks.aborted.get();
    }

    boolean has(String bucket, String key) {
        synchronized (shared) {
            return shelf(bucket).keys().value(key) != null;
        }
    }

    @Override
    public ObjectStore as(String otherUser) {
        return new MemoryObjectStore(shared, otherUser, clock);
    }

    @Override
    public ObjectStore forRequest(RequestOrigin request) {
        shared.lastRequest = request;
        return this;
    }

    @Override
    public void settleSettings(String bucket) {
        // No bucket here has a source.
    }

    @Override
    public void requireLocal(String bucket, List<String> keysAtSource) {
        // No bucket here has a source.
    }

    @Override
    public ObjectStore basedOn(long generation) {
        MemoryObjectStore based = new MemoryObjectStore(shared, user, clock);
        based.baseGeneration = generation;
        based.boundIds = boundIds;
        return based;
    }

    @Override
    public ObjectStore expectingSnapshots(Predicate<String> buckets) {
        return this;
    }

    @Override
    public void changeBucket(String bucket, BucketChange change) {
        throw ErrorCode.NOT_IMPLEMENTED.failure("the store in memory has no quotas and no replication");
    }

    @Override
    public void rename(KeyInfo source, String key, long replacedGeneration, String token, String owner) {
        throw ErrorCode.NOT_IMPLEMENTED.failure("the store in memory renames nothing");
    }

    @Override
    public Replication defaultReplication() {
        return THREE_COPIES;
    }

    @Override
    public BucketSnapshots snapshots(String bucket) {
        throw ErrorCode.NOT_IMPLEMENTED.failure("the store in memory has no snapshots");
    }

    @Override
    public boolean hasSnapshots(String bucket) {
        return false;
    }

    @Override
    public ObjectStore boundTo(ToLongFunction<String> bucketIds) {
        MemoryObjectStore bound = new MemoryObjectStore(shared, user, clock);
        bound.baseGeneration = baseGeneration;
        bound.boundIds = bucketIds;
        return bound;
    }

    /** As {@code ozone iam limit set --bucket}. */
    public void limit(String bucket, RateLimit limit) {
        synchronized (shared) {
            shared.limits.put(idOf(shelf(bucket)), limit);
        }
    }

    /** Gives a bucket another name. */
    void link(String source, String name) {
        synchronized (shared) {
            shared.links.put(name, source);
        }
    }

    @Override
    public boolean isSameBucket(String one, String other) {
        synchronized (shared) {
            return one.equals(other) || idOf(unbound(one)) == idOf(unbound(other));
        }
    }

    /** Runs just before the next deletion, or change of tags, ACL or lock. */
    void beforeNextChange(Runnable action) {
        shared.beforeNextChange.set(action);
    }

    /** For what the store was asked for last. */
    RequestOrigin lastRequest() {
        return shared.lastRequest;
    }

    @Override
    public MemoryIdentities identities() {
        return shared.identities;
    }

    @Override
    public EncryptionKey encryptionKey(String name) {
        synchronized (shared) {
            EncryptionKey key = shared.encryptionKeys.get(name);
            if (key == null) {
                throw ErrorCode.ENCRYPTION_KEY_NOT_FOUND.failure("no key %s", name);
            }
            return key;
        }
    }

    @Override
    public void createEncryptionKey(String name) {
        synchronized (shared) {
            if (!shared.encryptionKeys.containsKey(name)) {
                rotateEncryptionKey(name);
            }
        }
    }

    /** Gives a key another version, which is its first when there is none. */
    void rotateEncryptionKey(String name) {
        byte[] material = new byte[32];
        new SecureRandom().nextBytes(material);
        synchronized (shared) {
            EncryptionKey old = shared.encryptionKeys.getOrDefault(name, EncryptionKey.getDefaultInstance());
            shared.encryptionKeys.put(
                    name,
                    old.toBuilder()
                            .setName(name)
                            .addVersions(EncryptionKeyVersion.newBuilder().setMaterial(ByteString.copyFrom(material)))
                            .build());
        }
    }

    @Override
    public void createBucket(String bucket, List<BucketConfiguration> configurations) {
        if (!BUCKET_NAME.matcher(bucket).matches()) {
            throw ErrorCode.INVALID_BUCKET_NAME.failure("bad name %s", bucket);
        }
        if (configurations.stream().anyMatch(one -> one.getKind() == BucketConfigurationKind.NOTIFICATION)) {
            throw ErrorCode.INVALID_ARGUMENT.failure("a new bucket can't have notifications");
        }
        synchronized (shared) {
            MemoryBucket made = MemoryBucket.of(
                    bucket,
                    user,
                    clock.millis(),
                    configurations.stream().map(this::stamped).toList());
            if (shared.buckets.putIfAbsent(bucket, made) != null) {
                throw ErrorCode.BUCKET_ALREADY_EXISTS.failure("bucket %s exists", bucket);
            }
            shared.bucketIds.put(bucket, ++shared.lastBucketId);
        }
    }

    @Override
    public BucketInfo bucket(String bucket) {
        shared.beforeNextInfo.getAndSet(() -> {}).run();
        synchronized (shared) {
            return shelf(bucket).info();
        }
    }

    private MemoryBucket shelf(String bucket) {
        MemoryBucket shelf = unbound(bucket);
        long boundId = boundIds.applyAsLong(bucket);
        if (boundId != 0 && boundId != idOf(shelf)) {
            throw ErrorCode.BUCKET_NOT_FOUND.failure("bucket %s is another", bucket);
        }
        return shelf;
    }

    private MemoryBucket unbound(String bucket) {
        MemoryBucket shelf = shared.buckets.get(shared.links.getOrDefault(bucket, bucket));
        if (shelf == null) {
            throw ErrorCode.BUCKET_NOT_FOUND.failure("no bucket %s", bucket);
        }
        return shelf;
    }

    private BucketConfiguration stamped(BucketConfiguration configuration) {
        return configuration.toBuilder()
                .setUpdateId(++shared.generation)
                .setModifiedMillis(clock.millis())
                .build();
    }

    private long idOf(MemoryBucket shelf) {
        return shared.bucketIds.get(shelf.made().name());
    }

    @Override
    public void setVersioning(String bucket, Versioning versioning) {
        synchronized (shared) {
            shelf(bucket).keep(versioning);
        }
    }

    @Override
    public void deleteBucket(String bucket) {
        synchronized (shared) {
            if (!shelf(bucket).keys().isEmpty() || !shared.uploads.isEmpty(bucket)) {
                throw ErrorCode.BUCKET_NOT_EMPTY.failure("bucket %s has keys", bucket);
            }
            shared.buckets.remove(bucket);
        }
    }

    @Override
    public void putConfiguration(String bucket, BucketConfiguration configuration) {
        synchronized (shared) {
            shelf(bucket).configure(stamped(configuration));
        }
    }

    @Override
    public BucketConfiguration configuration(String bucket, BucketConfigurationKind kind) {
        shared.configurationReads.incrementAndGet();
        synchronized (shared) {
            BucketConfiguration found = shelf(bucket).configurations().get(kind);
            if (found == null) {
                throw ErrorCode.BUCKET_CONFIGURATION_NOT_FOUND.failure("bucket %s has no %s", bucket, kind);
            }
            return found;
        }
    }

    @Override
    public BucketAccess access(String bucket) {
        shared.accessReads.incrementAndGet();
        synchronized (shared) {
            MemoryBucket shelf = shelf(bucket);
            BucketAccess.Builder access = BucketAccess.newBuilder();
            Optional.ofNullable(shared.limits.get(idOf(shelf))).ifPresent(access::setLimit);
            return access.setBucketId(idOf(shelf))
                    .setOwner(shelf.info().owner())
                    .setVolumeOwner(GATEWAY)
                    .addAllConfigurations(shelf.ofAccess())
                    .build();
        }
    }

    /** How often was asked who may do what with a bucket. */
    int accessReads() {
        return shared.accessReads.get();
    }

    /** How often an upload was asked for. */
    int uploadReads() {
        return shared.uploadReads.get();
    }

    @Override
    public void deleteConfiguration(String bucket, BucketConfigurationKind kind) {
        synchronized (shared) {
            shelf(bucket).unconfigure(kind);
        }
    }

    /** How often a configuration was asked for. */
    int configurationReads() {
        return shared.configurationReads.get();
    }

    @Override
    public Page<BucketInfo> listBuckets(String prefix, String startAfter, int limit) {
        synchronized (shared) {
            List<BucketInfo> found = shared.buckets.values().stream()
                    .map(MemoryBucket::info)
                    .filter(info ->
                            info.name().startsWith(prefix) && info.name().compareTo(startAfter) > 0)
                    .toList();
            return new Page<>(found.subList(0, Math.min(limit, found.size())), found.size() > limit);
        }
    }

    @Override
    public KeyInfo put(String bucket, String key, ByteBuffer data, PutOptions options) {
        ErrorCode failure = shared.putFailures.get(bucket);
        if (failure != null) {
            shared.failedPuts.incrementAndGet();
            throw failure.failure("puts of bucket %s fail", bucket);
        }
        byte[] bytes = new byte[data.remaining()];
        data.get(bytes);
        return commit(bucket, key, bytes, options, user, List.of());
    }

    private KeyInfo commit(
            String bucket, String key, byte[] data, PutOptions options, String owner, List<KeyPart> parts) {
        if (options.append()) {
            throw ErrorCode.NOT_IMPLEMENTED.failure("the store in memory appends nothing");
        }
        synchronized (shared) {
            MemoryBucket shelf = shelf(bucket);
            long nowMillis = clock.millis();
            KeyLock lock = MemoryLocks.ofNew(options.lock(), shelf.lock(), nowMillis);
            Stored before = shelf.keys().value(key);
            MemoryVersions.check(options.condition(), key, before, ErrorCode.KEY_NOT_FOUND);
            Replication replication = options.replication() != null ? options.replication() : THREE_COPIES;
            KeyInfo info = new KeyInfo(
                    "s3v",
                    bucket,
                    key,
                    data.length,
                    nowMillis,
                    nowMillis,
                    options.etag(),
                    replication,
                    ++shared.generation,
                    "",
                    new TreeMap<>(options.metadata()),
                    new TreeMap<>(options.tags()),
                    owner,
                    parts,
                    null,
                    lock,
                    options.encryption(),
                    List.of());
            return shelf.shown(shelf.keys().put(info, data));
        }
    }

    @Override
    public Writer write(String bucket, String key, PutOptions options) {
        synchronized (shared) {
            MemoryLocks.ofNew(options.lock(), shelf(bucket).lock(), clock.millis());
        }
        class MemoryWriter extends MemorySink implements Writer {
            MemoryWriter() {
                super(shared.sinks);
            }

            @Override
            public KeyInfo commit(String etag, Map<String, String> metadata) {
                Map<String, String> kept = metadata.isEmpty() ? options.metadata() : metadata;
                return MemoryObjectStore.this.commit(
                        bucket, key, committed(), options.withEtag(etag).withMetadata(kept), user, List.of());
            }
        }
        return new MemoryWriter();
    }

    @Override
    public KeyInfo head(String bucket, String key, String versionId) {
        synchronized (shared) {
            MemoryBucket shelf = shelf(bucket);
            Stored found = shelf.keys().find(key, versionId);
            return found == shelf.keys().value(key)
                    ? shelf.shown(found)
                    : shelf.keys().shown(found);
        }
    }

    @Override
    public KeyInfo lookup(String bucket, String key, String versionId, ReadRange range) {
        synchronized (shared) {
            shared.lookups.add(range);
        }
        shared.beforeNextLookup.getAndSet(() -> {}).run();
        KeyInfo found = head(bucket, key, versionId);
        shared.afterNextLookup.getAndSet(() -> {}).run();
        return found;
    }

    /** Returns the range of each lookup since the last call, in order. */
    List<ReadRange> takeLookups() {
        synchronized (shared) {
            List<ReadRange> ranges = List.copyOf(shared.lookups);
            shared.lookups.clear();
            return ranges;
        }
    }

    /** The bytes of an object as they are stored. */
    byte[] stored(String bucket, String key) {
        return data(head(bucket, key));
    }

    private byte[] data(KeyInfo key) {
        synchronized (shared) {
            return shelf(key.bucket()).keys().find(key.name(), key.versionId()).data();
        }
    }

    @Override
    public Reader read(KeyInfo key, long offset, long length) {
        byte[] data = data(key);
        return shared.reads.open(key.name(), data, offset, length);
    }

    /** Runs before the next object is read, whose data then are gone. */
    void beforeNextRead(Runnable replacement) {
        shared.reads.beforeNext(replacement);
    }

    /** Readers that nobody has closed. */
    int openReaders() {
        return shared.reads.open();
    }

    @Override
    public Deletion delete(String bucket, String key, DeleteOptions options) {
        MemoryVersions.checkId(options.versionId());
        shared.beforeNextChange.getAndSet(() -> {}).run();
        synchronized (shared) {
            return shelf(bucket).keys().delete(key, options, marker(bucket, key, ++shared.generation));
        }
    }

    private KeyInfo marker(String bucket, String key, long generation) {
        return MemoryVersions.marker(bucket, key, user, generation, clock.millis());
    }

    @Override
    public String setTags(String bucket, String key, String versionId, Map<String, String> tags) {
        synchronized (shared) {
            Stored old = toChange(bucket, key, versionId);
            MemoryVersions keys = shelf(bucket).keys();
            Stored tagged = keys.tag(old, tags, ++shared.generation);
            shared.completed.put(
                    tagged.info().generation(), shared.completed.get(old.info().generation()));
            return keys.shown(tagged).versionId();
        }
    }

    @Override
    public String setAcl(String bucket, String key, String versionId, String acl) {
        synchronized (shared) {
            Stored old = toChange(bucket, key, versionId);
            MemoryVersions keys = shelf(bucket).keys();
            Map<String, String> metadata = new TreeMap<>(old.info().metadata());
            metadata.remove(ACL_METADATA);
            if (!acl.isEmpty()) {
                metadata.put(ACL_METADATA, acl);
            }
            Stored changed = keys.annotate(old, metadata, ++shared.generation);
            shared.completed.put(
                    changed.info().generation(), shared.completed.get(old.info().generation()));
            return keys.shown(changed).versionId();
        }
    }

    /** In the cluster a command that meets a delete marker says no more of it. */
    private Stored toChange(String bucket, String key, String versionId) {
        shared.beforeNextChange.getAndSet(() -> {}).run();
        MemoryVersions.checkId(versionId);
        // The cluster checks the generation before the bucket's id.
        unbound(bucket).keys().checkBase(key, versionId, baseGeneration);
        try {
            return shelf(bucket).keys().find(key, versionId);
        } catch (DeleteMarkerException e) {
            throw new OzoneException(e.code(), e.getMessage(), e);
        }
    }

    @Override
    public void setLock(String bucket, String key, String versionId, KeyLock change, boolean bypassGovernance) {
        synchronized (shared) {
            Stored old = toChange(bucket, key, versionId);
            MemoryBucket shelf = shelf(bucket);
            KeyLock lock =
                    MemoryLocks.changed(old.info().lock(), change, shelf.lock(), clock.millis(), bypassGovernance);
            Stored locked = shelf.keys().lock(old, lock, ++shared.generation);
            shared.completed.put(
                    locked.info().generation(), shared.completed.get(old.info().generation()));
        }
    }

    @Override
    public DeleteResult deleteAll(
            String bucket, List<String> names, List<VersionName> versions, boolean bypassGovernance) {
        versions.forEach(version -> MemoryVersions.checkId(version.versionId()));
        synchronized (shared) {
            MemoryVersions keys = shelf(bucket).keys();
            List<String> deleted = new ArrayList<>();
            List<String> missing = new ArrayList<>();
            String markerId = "";
            // As in the cluster, the markers of one call have the same id.
            long generation = ++shared.generation;
            for (String name : names) {
                if (keys.value(name) == null && keys.versioning() == Versioning.UNVERSIONED) {
                    missing.add(name);
                } else {
                    deleted.add(name);
                    markerId = keys.delete(name, DeleteOptions.DEFAULT, marker(bucket, name, generation))
                            .versionId();
                }
            }
            return new DeleteResult(
                    deleted,
                    missing,
                    markerId,
                    versions.stream()
                            .map(version -> keys.remove(version, clock.millis(), bypassGovernance))
                            .toList());
        }
    }

    @Override
    public VersionPage listVersions(
            String bucket, String prefix, String keyMarker, String versionIdMarker, String delimiter, int limit) {
        synchronized (shared) {
            return shelf(bucket).keys().list(prefix, keyMarker, versionIdMarker, delimiter, limit);
        }
    }

    @Override
    public KeyPage list(String bucket, String prefix, String startAfter, String delimiter, int limit) {
        synchronized (shared) {
            return shelf(bucket).list(prefix, startAfter, delimiter, limit);
        }
    }

    @Override
    public BegunUpload createUpload(String bucket, String key, UploadOptions options) {
        synchronized (shared) {
            MemoryLocks.ofNew(options.lock(), shelf(bucket).lock(), clock.millis());
            String id = shared.uploads.create(bucket, key, user, THREE_COPIES, options, clock.millis());
            return new BegunUpload(id, upload(bucket, key, id).expiration());
        }
    }

    @Override
    public UploadInfo upload(String bucket, String key, String uploadId) {
        shared.uploadReads.incrementAndGet();
        synchronized (shared) {
            return shelf(bucket).shown(shared.uploads.info(bucket, key, uploadId));
        }
    }

    @Override
    public KeyInfo putPart(
            String bucket,
            String key,
            String uploadId,
            int number,
            ByteBuffer data,
            String etag,
            String checksum,
            ByteString nonce) {
        PartWriter writer = writePart(bucket, key, uploadId, number, data.remaining(), nonce);
        try {
            writer.write(data);
            return writer.commit(etag, checksum);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public PartWriter writePart(
            String bucket, String key, String uploadId, int number, long expectedLength, ByteString nonce) {
        synchronized (shared) {
            unbound(bucket).keys().checkBase(key, "", baseGeneration);
        }
        UploadInfo upload = upload(bucket, key, uploadId);
        if (nonce.isEmpty() != upload.encryption().equals(Encryption.getDefaultInstance())) {
            throw ErrorCode.INVALID_ARGUMENT.failure("a part must be encrypted as its upload");
        }
        synchronized (shared) {
            shared.uploads.baseOn(bucket, key, uploadId, baseGeneration);
        }
        class MemoryPartWriter extends MemorySink implements PartWriter {
            MemoryPartWriter() {
                super(shared.sinks);
            }

            @Override
            public KeyInfo commit(String etag, String checksum) {
                byte[] data = committed();
                PartInfo part = new PartInfo(number, data.length, clock.millis(), etag, checksum);
                synchronized (shared) {
                    shared.uploads.put(bucket, key, uploadId, part, data, nonce);
                }
                return new KeyInfo(
                        "s3v",
                        bucket,
                        key,
                        part.length(),
                        part.modifiedMillis(),
                        part.modifiedMillis(),
                        etag,
                        upload.replication(),
                        0,
                        "",
                        Map.of(),
                        Map.of(),
                        user,
                        List.of(),
                        null,
                        KeyLock.getDefaultInstance(),
                        Encryption.getDefaultInstance(),
                        List.of());
            }
        }
        return new MemoryPartWriter();
    }

    @Override
    public PartPage listParts(String bucket, String key, String uploadId, int afterNumber, int limit) {
        synchronized (shared) {
            MemoryBucket shelf = shelf(bucket);
            PartPage page = shared.uploads.listParts(bucket, key, uploadId, afterNumber, limit);
            return new PartPage(shelf.shown(page.upload()), page.parts(), page.truncated());
        }
    }

    @Override
    public UploadPage listUploads(
            String bucket, String prefix, String keyMarker, String uploadIdMarker, String delimiter, int limit) {
        synchronized (shared) {
            shelf(bucket);
            return shared.uploads.list(bucket, prefix, keyMarker, uploadIdMarker, delimiter, limit);
        }
    }

    @Override
    public KeyInfo completeUpload(
            String bucket, String key, String uploadId, List<UploadedPart> parts, CompleteOptions options) {
        synchronized (shared) {
            MemoryVersions keys = shelf(bucket).keys();
            Stored before = keys.value(key);
            if (before != null
                    && uploadId.equals(shared.completed.get(before.info().generation()))
                    && before.info().etag().equals(MemoryUploads.etag(parts))) {
                return MemoryVersions.withoutParts(shelf(bucket).shown(before));
            }
            keys.checkBase(key, "", shared.uploads.base(bucket, key, uploadId));
            MemoryVersions.check(options.condition(), key, before, ErrorCode.KEY_NOT_FOUND);
            MemoryUploads.Whole whole = shared.uploads.combine(bucket, key, uploadId, parts, options);
            Map<String, String> metadata = new TreeMap<>(whole.upload().metadata());
            metadata.putAll(options.metadata());
            String bucketOwner = shelf(bucket).info().owner();
            boolean passes = !whole.upload().owner().equals(user)
                    && !whole.upload().owner().equals(bucketOwner);
            if (passes) {
                metadata.keySet().removeAll(List.of(GatewayMetadata.OWNER, GatewayMetadata.ACL));
            }
            KeyInfo info = commit(
                    bucket,
                    key,
                    whole.data(),
                    PutOptions.DEFAULT
                            .withReplication(whole.upload().replication())
                            .withMetadata(metadata)
                            .withTags(whole.upload().tags())
                            .withLock(whole.lock())
                            .withEncryption(whole.upload().encryption())
                            .withEtag(whole.etag()),
                    passes ? bucketOwner : whole.upload().owner(),
                    whole.parts());
            shared.uploads.remove(bucket, key, uploadId);
            shared.completed.put(info.generation(), uploadId);
            return MemoryVersions.withoutParts(info);
        }
    }

    @Override
    public void abortUpload(String bucket, String key, String uploadId) {
        synchronized (shared) {
            shelf(bucket);
            shared.uploads.remove(bucket, key, uploadId);
        }
    }

    @Override
    public void close() {}
}
