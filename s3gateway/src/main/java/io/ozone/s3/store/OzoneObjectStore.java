package io.ozone.s3.store;

import com.google.protobuf.ByteString;
import io.ozone.access.BucketRules;
import io.ozone.client.BegunUpload;
import io.ozone.client.BucketChange;
import io.ozone.client.BucketInfo;
import io.ozone.client.BucketOptions;
import io.ozone.client.BucketSnapshots;
import io.ozone.client.ClientSettings;
import io.ozone.client.CompleteOptions;
import io.ozone.client.DeleteOptions;
import io.ozone.client.DeleteResult;
import io.ozone.client.Deletion;
import io.ozone.client.Identities;
import io.ozone.client.KeyInfo;
import io.ozone.client.KeyInputStream;
import io.ozone.client.KeyOutputStream;
import io.ozone.client.KeyPage;
import io.ozone.client.Mirrors;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.Page;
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
import io.ozone.client.VolumeOptions;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Settings;
import io.ozone.common.tls.Credentials;
import io.ozone.s3.S3Settings;
import io.ozone.wire.Replication;
import io.ozone.wire.om.BucketAccess;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.CheckEntriesQuery;
import io.ozone.wire.om.EncryptionKey;
import io.ozone.wire.om.EntryGrant;
import io.ozone.wire.om.ExplainAccessQuery;
import io.ozone.wire.om.ExplainedAccess;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.MirrorWrite;
import io.ozone.wire.om.Versioning;
import io.ozone.wire.security.KeyLoginReply;
import io.ozone.wire.security.KeyLoginRequest;
import java.io.IOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Maps S3 buckets to the buckets of one Ozone volume. The gateway creates the volume, as its own user, with the first
 * bucket.
 */
public final class OzoneObjectStore implements ObjectStore {
    /** AWS SDKs close a connection after 30 s without a byte; the error response must come sooner. */
    private static final String LONGEST_WAIT = "25s";

    /** What the stores of all users have in common. */
    private record Shared(BucketLayout layout, SmallBlocks smallBlocks, SettlingCalls calls) {}

    private final OzoneClient gateway;
    private final OzoneClient client;
    private final String volume;
    private final Shared shared;
    private final ToLongFunction<String> bucketIds;
    private final Predicate<String> withSnapshots;

    private OzoneObjectStore(
            OzoneClient gateway,
            OzoneClient client,
            String volume,
            Shared shared,
            ToLongFunction<String> bucketIds,
            Predicate<String> withSnapshots) {
        this.gateway = gateway;
        this.client = client;
        this.volume = volume;
        this.shared = shared;
        this.bucketIds = bucketIds;
        this.withSnapshots = withSnapshots;
    }

    /** @param own the gateway's certificate; null = the cluster has no security */
    public static OzoneObjectStore connect(Settings settings, Credentials own) {
        Settings clientSettings = settings.isSet(S3Settings.CLIENT_BUFFER_SIZE)
                ? settings.with(ClientSettings.READ_AHEAD, settings.get(S3Settings.CLIENT_BUFFER_SIZE))
                : settings;
        OzoneClient client = OzoneClient.connect(
                        settings.isSet(ClientSettings.OM_TIMEOUT)
                                ? clientSettings
                                : clientSettings.with(ClientSettings.OM_TIMEOUT, LONGEST_WAIT),
                        own)
                .asGateway();
        return over(client, settings);
    }

    /** @param client a gateway's, which {@link #close} closes */
    public static OzoneObjectStore over(OzoneClient client, Settings settings) {
        long cacheBytes = Math.min(
                settings.get(S3Settings.BLOCK_CACHE_SIZE), Runtime.getRuntime().maxMemory() / 8);
        return new OzoneObjectStore(
                client,
                client,
                settings.get(S3Settings.VOLUME_NAME),
                new Shared(
                        settings.get(S3Settings.DEFAULT_BUCKET_LAYOUT),
                        new SmallBlocks(settings.get(ClientSettings.VERIFY_CHECKSUM) ? cacheBytes : 0),
                        new SettlingCalls()),
                bucket -> 0,
                bucket -> false);
    }

    /** Returns when OM's leader has answered a query. */
    public void ping() {
        gateway.services();
    }

    /** The gateway's own client. Do not close it. */
    public OzoneClient client() {
        return gateway;
    }

    /** For the stores of all users, before the first request. {@link #close} closes the sources. */
    public void readThrough(Sources sources) {
        shared.calls.use(sources);
    }

    public Mirrors mirrors() {
        return gateway.mirrors(volume);
    }

    /** The same store for the copier of a mirror, which acts as the bucket's owner. Cheap; do not close it. */
    public ObjectStore mirroring(String owner, MirrorWrite write) {
        return new OzoneObjectStore(
                gateway, gateway.as(owner).mirroring(write), volume, shared, bucketIds, withSnapshots);
    }

    @Override
    public ObjectStore as(String user) {
        return new OzoneObjectStore(gateway, gateway.as(user), volume, shared, bucketIds, withSnapshots);
    }

    @Override
    public ObjectStore forRequest(RequestOrigin request) {
        return new OzoneObjectStore(gateway, client.madeFor(request), volume, shared, bucketIds, withSnapshots);
    }

    @Override
    public ObjectStore basedOn(long generation) {
        return new OzoneObjectStore(gateway, client.basedOn(generation), volume, shared, bucketIds, withSnapshots);
    }

    @Override
    public ObjectStore boundTo(ToLongFunction<String> ids) {
        return new OzoneObjectStore(gateway, client, volume, shared, ids, withSnapshots);
    }

    @Override
    public ObjectStore expectingSnapshots(Predicate<String> buckets) {
        return new OzoneObjectStore(gateway, client, volume, shared, bucketIds, buckets);
    }

    @Override
    public boolean hasSnapshots(String bucket) {
        return !keysOf(bucket).snapshots().list("", "", 1).items().isEmpty();
    }

    private OzoneClient clientOf(String bucket) {
        return client.boundTo(bucketIds.applyAsLong(bucket));
    }

    private OzoneBucket keysOf(String bucket) {
        OzoneBucket keys = clientOf(bucket).bucket(volume, bucket);
        return withSnapshots.test(bucket) ? keys.expectingSnapshots() : keys;
    }

    @Override
    public boolean isSameBucket(String one, String other) {
        return one.equals(other) || followLinks(one).equals(followLinks(other));
    }

    /** The address of the bucket at the end of the links, as volume/bucket. */
    private String followLinks(String bucket) {
        Set<String> seen = new HashSet<>();
        String address = volume + "/" + bucket;
        while (seen.add(address)) {
            int slash = address.indexOf('/');
            BucketInfo found = gateway.bucketInfo(address.substring(0, slash), address.substring(slash + 1));
            if (found.isLink()) {
                address = found.source();
            }
        }
        return address;
    }

    @Override
    public Identities identities() {
        return client.identities();
    }

    @Override
    public EncryptionKey encryptionKey(String name) {
        return gateway.encryptionKey(name);
    }

    @Override
    public void createEncryptionKey(String name) {
        gateway.createEncryptionKey(name, false);
    }

    @Override
    public void createBucket(String bucket, List<BucketConfiguration> configurations) {
        createBucket(bucket, BucketOptions.DEFAULT.withLayout(shared.layout).withConfigurations(configurations));
    }

    @Override
    public void createBucketWithDirectories(String bucket, List<BucketConfiguration> configurations) {
        createBucket(
                bucket,
                BucketOptions.DEFAULT
                        .withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)
                        .withConfigurations(configurations));
    }

    private void createBucket(String bucket, BucketOptions options) {
        try {
            client.createBucket(volume, bucket, options);
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.VOLUME_NOT_FOUND) {
                throw e;
            }
            createVolume();
            client.createBucket(volume, bucket, options);
        }
    }

    private void createVolume() {
        try {
            gateway.createVolume(volume, VolumeOptions.DEFAULT);
        } catch (OzoneException e) {
            // Another gateway or request created it at the same time.
            if (e.code() != ErrorCode.VOLUME_ALREADY_EXISTS) {
                throw e;
            }
        }
    }

    @Override
    public BucketInfo bucket(String bucket) {
        return clientOf(bucket).bucketInfo(volume, bucket);
    }

    @Override
    public void deleteBucket(String bucket) {
        clientOf(bucket).deleteBucket(volume, bucket);
    }

    @Override
    public void setVersioning(String bucket, Versioning versioning) {
        changeBucket(bucket, BucketChange.NONE.withVersioning(versioning));
    }

    @Override
    public void changeBucket(String bucket, BucketChange change) {
        shared.calls.changeSettings(bucket, () -> clientOf(bucket).setBucket(volume, bucket, change));
    }

    @Override
    public BucketSnapshots snapshots(String bucket) {
        return keysOf(bucket).snapshots();
    }

    @Override
    public void putConfiguration(String bucket, BucketConfiguration configuration) {
        shared.calls.changeSettings(
                bucket, () -> clientOf(bucket).putBucketConfiguration(volume, bucket, configuration));
    }

    @Override
    public BucketConfiguration configuration(String bucket, BucketConfigurationKind kind) {
        return clientOf(bucket).bucketConfiguration(volume, bucket, kind);
    }

    @Override
    public BucketAccess access(String bucket) {
        return BucketRules.asSeenIn(volume, clientOf(bucket).bucketAccess(volume, bucket));
    }

    @Override
    public EntryGrant checkEntries(String bucket, String action, String key, boolean making) {
        return clientOf(bucket)
                .access()
                .checkEntries(CheckEntriesQuery.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setAction(action)
                        .setKey(key)
                        .setMaking(making)
                        .build());
    }

    @Override
    public KeyLoginReply logIn(KeyLoginRequest request) {
        return gateway.access()
                .logIn(request.toBuilder()
                        .setIam(request.getIam().toBuilder().setVolume(volume))
                        .build());
    }

    @Override
    public ExplainedAccess explain(ExplainAccessQuery query) {
        return gateway.explainAccess(
                query.toBuilder().setVolume(volume).setS3Volume(volume).build());
    }

    @Override
    public void deleteConfiguration(String bucket, BucketConfigurationKind kind) {
        shared.calls.changeSettings(bucket, () -> clientOf(bucket).deleteBucketConfiguration(volume, bucket, kind));
    }

    @Override
    public Page<BucketInfo> listBuckets(String prefix, String startAfter, int limit) {
        try {
            return client.listBuckets(volume, prefix, startAfter, limit);
        } catch (OzoneException e) {
            if (e.code() == ErrorCode.VOLUME_NOT_FOUND) {
                return new Page<>(List.of(), false);
            }
            throw e;
        }
    }

    @Override
    public KeyInfo put(String bucket, String key, ByteBuffer data, PutOptions options) {
        return put(bucket, key, data, options, options::etag);
    }

    @Override
    public KeyInfo put(String bucket, String key, ByteBuffer data, PutOptions options, Supplier<String> etag) {
        return shared.calls.change(bucket, key, () -> keysOf(bucket).put(key, data.duplicate(), options, etag));
    }

    @Override
    public Optional<KeyInfo> share(KeyInfo source, String key, PutOptions options) {
        if (source.generation() == Sources.GENERATION) {
            return Optional.empty();
        }
        try {
            return Optional.of(shared.calls.change(
                    source.bucket(), key, () -> keysOf(source.bucket()).share(source, key, options)));
        } catch (OzoneException e) {
            if (e.code() == ErrorCode.BLOCKS_NOT_SHARED) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public void rename(KeyInfo source, String key, long replacedGeneration, String token, String owner) {
        shared.calls.requireLocal(source.generation(), source.bucket(), source.name(), key);
        shared.calls.requireLocal(replacedGeneration, source.bucket(), key);
        shared.calls.change(source.bucket(), key, () -> {
            keysOf(source.bucket()).rename(source, key, replacedGeneration, token, owner);
            return key;
        });
    }

    @Override
    public Replication defaultReplication() {
        return gateway.defaultReplication();
    }

    @Override
    public Writer write(String bucket, String key, PutOptions options) {
        shared.calls.requireLocal(options.condition().getUpdateId(), bucket, key);
        KeyOutputStream stream =
                shared.calls.change(bucket, key, () -> keysOf(bucket).put(key, options));
        return new StreamWriter(stream, failure -> shared.calls.prepareRepetition(bucket, key, failure));
    }

    @Override
    public KeyInfo head(String bucket, String key, String versionId) {
        return shared.calls.read(bucket, key, versionId, () -> keysOf(bucket).head(key, versionId));
    }

    @Override
    public KeyInfo lookup(String bucket, String key, String versionId, ReadRange range) {
        return shared.calls.read(bucket, key, versionId, () -> keysOf(bucket).lookup(key, versionId, range));
    }

    @Override
    public Reader read(KeyInfo key, long offset, long length) {
        if (key.generation() == Sources.GENERATION) {
            return shared.calls.open(key, offset, length);
        }
        return shared.smallBlocks.read(
                key, offset, length, () -> new StreamReader(keysOf(key.bucket()).getStored(key, offset, length)));
    }

    @Override
    public void settleSettings(String bucket) {
        shared.calls.settleSettings(bucket);
    }

    @Override
    public void requireLocal(String bucket, List<String> keysAtSource) {
        if (!keysAtSource.isEmpty()) {
            shared.calls.requireLocal(Sources.GENERATION, bucket, keysAtSource.toArray(String[]::new));
        }
    }

    @Override
    public Deletion delete(String bucket, String key, DeleteOptions options) {
        return shared.calls.change(bucket, key, () -> keysOf(bucket).delete(key, options));
    }

    @Override
    public String setTags(String bucket, String key, String versionId, Map<String, String> tags) {
        return shared.calls.change(bucket, key, () -> keysOf(bucket).setTags(key, versionId, tags));
    }

    @Override
    public String setAcl(String bucket, String key, String versionId, String acl) {
        return shared.calls.change(bucket, key, () -> keysOf(bucket).setMetadata(key, versionId, ACL_METADATA, acl));
    }

    @Override
    public void setLock(String bucket, String key, String versionId, KeyLock change, boolean bypassGovernance) {
        shared.calls.change(bucket, key, () -> {
            keysOf(bucket).setLock(key, versionId, change, bypassGovernance);
            return key;
        });
    }

    @Override
    public DeleteResult deleteAll(
            String bucket, List<String> keys, List<VersionName> versions, boolean bypassGovernance) {
        return shared.calls.changeAll(
                bucket,
                () -> Stream.concat(keys.stream(), versions.stream().map(VersionName::key))
                        .toList(),
                () -> keysOf(bucket).deleteAll(keys, versions, bypassGovernance));
    }

    @Override
    public KeyPage list(String bucket, String prefix, String startAfter, String delimiter, int limit) {
        return shared.calls.list(
                bucket,
                () -> keysOf(bucket).list(prefix, startAfter, delimiter, limit),
                source -> source.list(prefix, startAfter, delimiter, limit));
    }

    @Override
    public VersionPage listVersions(
            String bucket, String prefix, String keyMarker, String versionIdMarker, String delimiter, int limit) {
        return shared.calls.list(
                bucket,
                () -> keysOf(bucket).listVersions(prefix, keyMarker, versionIdMarker, delimiter, limit),
                source -> source.listVersions(prefix, keyMarker, versionIdMarker, delimiter, limit));
    }

    @Override
    public BegunUpload createUpload(String bucket, String key, UploadOptions options) {
        return shared.calls.change(bucket, key, () -> keysOf(bucket).createUpload(key, options));
    }

    @Override
    public UploadInfo upload(String bucket, String key, String uploadId) {
        return keysOf(bucket).upload(key, uploadId);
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
        return keysOf(bucket).putPart(key, uploadId, number, data, etag, checksum, nonce);
    }

    @Override
    public PartWriter writePart(
            String bucket, String key, String uploadId, int number, long expectedLength, ByteString nonce) {
        return new StreamPartWriter(keysOf(bucket).putPart(key, uploadId, number, expectedLength, nonce));
    }

    @Override
    public PartPage listParts(String bucket, String key, String uploadId, int afterNumber, int limit) {
        return keysOf(bucket).listParts(key, uploadId, afterNumber, limit);
    }

    @Override
    public UploadPage listUploads(
            String bucket, String prefix, String keyMarker, String uploadIdMarker, String delimiter, int limit) {
        return keysOf(bucket).listUploads(prefix, keyMarker, uploadIdMarker, delimiter, limit);
    }

    @Override
    public KeyInfo completeUpload(
            String bucket, String key, String uploadId, List<UploadedPart> parts, CompleteOptions options) {
        return shared.calls.change(bucket, key, () -> keysOf(bucket).completeUpload(key, uploadId, parts, options));
    }

    @Override
    public void abortUpload(String bucket, String key, String uploadId) {
        keysOf(bucket).abortUpload(key, uploadId);
    }

    /** Closes the connections of all users. */
    @Override
    public void close() {
        shared.calls.close();
        gateway.close();
    }

    private static class StreamSink implements Sink {
        final KeyOutputStream stream;

        StreamSink(KeyOutputStream stream) {
            this.stream = stream;
        }

        @Override
        public void write(ByteBuffer data) throws IOException {
            stream.write(data);
        }

        @Override
        public long bufferedBytes() {
            return stream.kept();
        }

        @Override
        public void sealBlock() throws IOException {
            stream.sealBlock();
        }

        @Override
        public void abort() {
            stream.abort();
        }
    }

    private static final class StreamWriter extends StreamSink implements Writer {
        private final Consumer<Exception> onFailure;

        StreamWriter(KeyOutputStream stream, Consumer<Exception> onFailure) {
            super(stream);
            this.onFailure = onFailure;
        }

        @Override
        public KeyInfo commit(String etag, Map<String, String> metadata) throws IOException {
            stream.setEtag(etag);
            stream.setMetadata(metadata);
            try {
                stream.close();
            } catch (IOException | OzoneException e) {
                onFailure.accept(e);
                throw e;
            }
            return stream.info();
        }
    }

    private static final class StreamPartWriter extends StreamSink implements PartWriter {
        StreamPartWriter(KeyOutputStream stream) {
            super(stream);
        }

        @Override
        public KeyInfo commit(String etag, String checksum) throws IOException {
            stream.setEtag(etag);
            stream.setChecksum(checksum);
            stream.close();
            return stream.info();
        }
    }

    private record StreamReader(KeyInputStream stream) implements Reader {
        @Override
        public ByteBuffer next() throws IOException {
            return stream.borrow();
        }

        @Override
        public void close() {
            stream.close();
        }
    }
}
