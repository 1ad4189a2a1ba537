package io.ozone.client;

import com.google.protobuf.ByteString;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.common.snapshot.PageMarker;
import io.ozone.common.version.ClusterVersion;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.DeleteKeyCommand;
import io.ozone.wire.om.DeleteKeysCommand;
import io.ozone.wire.om.DeletedKey;
import io.ozone.wire.om.DeletedKeys;
import io.ozone.wire.om.KeyList;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.ListKeyVersionsQuery;
import io.ozone.wire.om.ListKeysQuery;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.RenameKeyCommand;
import io.ozone.wire.om.SetKeyLockCommand;
import io.ozone.wire.om.SetKeyMetadataCommand;
import io.ozone.wire.om.SetKeyTagsCommand;
import io.ozone.wire.om.VersionList;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The keys of one bucket. Thread-safe.
 *
 * <p>Writes are atomic: readers see a key's new value after the commit, and never part of it. Names are ordered by
 * their UTF-8 bytes.
 */
public final class OzoneBucket {
    private static final long ANY_SNAPSHOT = -1;

    private final OmCalls om;
    private final SharedState shared;
    private final String volume;
    private final String bucket;
    private final MultipartUploads uploads;
    /** 0 or {@link #ANY_SNAPSHOT}. */
    private final long expectedSnapshot;

    OzoneBucket(OmCalls om, SharedState shared, String volume, String bucket) {
        this(om, shared, volume, bucket, 0);
    }

    private OzoneBucket(OmCalls om, SharedState shared, String volume, String bucket, long expectedSnapshot) {
        this.expectedSnapshot = expectedSnapshot;
        this.om = om;
        this.shared = shared;
        this.volume = volume;
        this.bucket = bucket;
        this.uploads = new MultipartUploads(om, shared, volume, bucket);
    }

    public String volume() {
        return volume;
    }

    public String name() {
        return bucket;
    }

    /** The files and directories of a bucket with the layout FILE_SYSTEM_OPTIMIZED. */
    public BucketFiles files() {
        return new BucketFiles(om, shared, volume, bucket);
    }

    /** Takes, compares and deletes snapshots of this bucket. */
    public BucketSnapshots snapshots() {
        return new BucketSnapshots(om, volume, bucket);
    }

    /**
     * The same bucket, whose lookups and listings below {@code .snapshot} never find ordinary keys. A gateway can read
     * snapshots only in this way, and thereby states that it has authorized the original names.
     */
    public OzoneBucket expectingSnapshots() {
        return new OzoneBucket(om, shared, volume, bucket, ANY_SNAPSHOT);
    }

    /** As {@link #write(String, PutOptions, KeyWriter)}, with the bucket's defaults. */
    public KeyInfo write(String key, KeyWriter writer) throws IOException {
        return write(key, PutOptions.DEFAULT, writer);
    }

    /**
     * Writes a key of any length. The key is committed when the writer returns. When the writer throws, the key keeps
     * its value, and OM deletes the blocks written.
     *
     * <pre>{@code
     * bucket.write("report.csv", PutOptions.DEFAULT, out -> {
     *     for (Row row : rows) {
     *         out.write(row.toCsv().getBytes(UTF_8));
     *     }
     * });
     * }</pre>
     *
     * @param options if they have an expected length, the writer must write exactly that many bytes (INVALID_ARGUMENT)
     * @throws IOException when the writer threw it; failures of the cluster are {@link
     *     io.ozone.common.error.OzoneException}s
     */
    public KeyInfo write(String key, PutOptions options, KeyWriter writer) throws IOException {
        return put(key, options).writeWith(writer);
    }

    /**
     * Starts to write a key. {@link KeyOutputStream#close} commits the bytes written so far, also when an exception
     * leaves a try-with-resources. {@link #write(String, PutOptions, KeyWriter)} commits nothing after an exception.
     */
    public KeyOutputStream put(String key, PutOptions options) {
        PutOptions chosen = shared.replication().apply(options, om, volume, bucket);
        return new KeyOutputStream(KeySession.open(om, volume, bucket, key, chosen, false), shared.datanodes());
    }

    /**
     * Writes a key whose value is in memory. A value of up to one chunk takes one call to a datanode. The client reads
     * the bytes from the buffer's position to its limit, only during the call, and does not change the position.
     */
    public KeyInfo put(String key, ByteBuffer data, PutOptions options) {
        return put(key, data, options, options::etag);
    }

    /** As the other method, with an ETag as in {@link #put(String, ByteString, PutOptions, Supplier)}. */
    public KeyInfo put(String key, ByteBuffer data, PutOptions options, Supplier<String> etag) {
        return putWhole(key, SharedBuffer.borrow(data), options, etag);
    }

    /** Writes a key whose value is in memory, without copying it. */
    public KeyInfo put(String key, ByteString data, PutOptions options) {
        return put(key, data, options, options::etag);
    }

    /**
     * As the other method, but computes the ETag while the datanodes store the value.
     *
     * @param etag is called in this thread before the commit, and again if the write is repeated
     */
    public KeyInfo put(String key, ByteString data, PutOptions options, Supplier<String> etag) {
        return putWhole(key, SharedBuffer.wrap(data), options, etag);
    }

    private KeyInfo putWhole(String key, SharedBuffer data, PutOptions options, Supplier<String> etag) {
        PutOptions chosen = shared.replication().apply(options, om, volume, bucket);
        return new WholeKey(om, shared, volume, bucket, key, chosen.withExpectedLength(data.length()), etag)
                .write(data);
    }

    /**
     * Stores a key that shares the blocks of another key of this bucket, so no bytes are copied. The two keys are
     * independent afterwards, and quotas count both.
     *
     * @param options must lead to the source's replication, and have the source's encryption
     * @throws OzoneException BLOCKS_NOT_SHARED when the options differ, when the source has changed, and in a bucket
     *     with directories
     */
    public KeyInfo share(KeyInfo source, String key, PutOptions options) {
        if (!source.volume().equals(volume) || !source.bucket().equals(name())) {
            throw ErrorCode.BLOCKS_NOT_SHARED.failure(
                    "Key %s is in another bucket than %s/%s; copy its bytes", source.name(), volume, name());
        }
        return KeySession.share(om, volume, name(), source, key, options);
    }

    /** Reads a whole key. Looks it up now, and opens its blocks as the stream reaches them. */
    public KeyInputStream get(String key) {
        KeyInfo info = lookup(key);
        return get(info, 0, info.length());
    }

    /**
     * Reads part of a key without another lookup.
     *
     * @param key from {@link #lookup}, with block locations
     * @param length bytes; the stream ends earlier at the key's end
     * @throws io.ozone.common.error.OzoneException INVALID_RANGE when the offset lies beyond the key's end;
     *     KEY_IS_ENCRYPTED when the S3 gateway encrypted the key, which only the gateway can decrypt
     */
    public KeyInputStream get(KeyInfo key, long offset, long length) {
        if (key.isEncrypted()) {
            throw ErrorCode.KEY_IS_ENCRYPTED.failure(
                    "Key '%s' was encrypted by the S3 gateway (%s), so it can be read only there",
                    key.name(), key.encryption().getScheme());
        }
        return getStored(key, offset, length);
    }

    /** As {@link #get(KeyInfo, long, long)}, but returns the stored bytes of encrypted keys without decrypting them. */
    public KeyInputStream getStored(KeyInfo key, long offset, long length) {
        if (offset < 0 || length < 0 || offset > key.length()) {
            throw ErrorCode.INVALID_RANGE.failure(
                    "%d bytes from offset %d can't be read from key '%s' of %d bytes",
                    length, offset, key.name(), key.length());
        }
        return new KeyInputStream(
                lookupOf(key.name(), key.versionId()),
                shared.datanodes(),
                key,
                offset,
                Math.min(length, key.length() - offset));
    }

    /** The key without its block locations. */
    public KeyInfo head(String key) {
        return head(key, "");
    }

    /** As {@link #lookup(String, String)}, without block locations. */
    public KeyInfo head(String key, String versionId) {
        return lookupOf(key, versionId).head();
    }

    /** The key with its block locations, to be read with {@link #get(KeyInfo, long, long)}. */
    public KeyInfo lookup(String key) {
        return lookup(key, "");
    }

    /**
     * One version of a key with its block locations.
     *
     * @param versionId empty = the newest
     * @throws io.ozone.common.error.OzoneException KEY_NOT_FOUND, NO_SUCH_VERSION; a {@link DeleteMarkerException} when
     *     it is a delete marker
     */
    public KeyInfo lookup(String key, String versionId) {
        return lookup(key, versionId, ReadRange.ALL);
    }

    /**
     * As {@link #lookup(String, String)}, at a cost that depends on the range and not on the key's length. Only that
     * range can be read. One location without a block id stands for the bytes before it, and parts outside it may lack
     * their checksums and nonces.
     */
    public KeyInfo lookup(String key, String versionId, ReadRange range) {
        return lookupOf(key, versionId).locate(range);
    }

    /**
     * The stored checksums of a key's data, in order; data is read only in place of a shard that fails. Of an encrypted
     * key they are those of the encrypted data.
     *
     * @param key from {@link #lookup}, with block locations
     */
    public List<DataChecksum> checksums(KeyInfo key) {
        if (KeyLookup.length(key.locations()) < key.length()
                || key.locations().stream()
                        .anyMatch(location -> !location.getBlock().hasId())) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "The checksums of key '%s' need a lookup of all its locations", key.name());
        }
        try (KeyInputStream content = getStored(key, 0, key.length())) {
            return key.locations().stream()
                    .flatMap(block -> new BlockChecksums(shared.datanodes(), block, content::relocate).read().stream())
                    .collect(Collectors.toCollection(ArrayList::new));
        }
    }

    /** Converts the existing keys to another replication. Makes no call to OM. */
    public BucketRewrites rewrites() {
        return new BucketRewrites(om, volume, bucket);
    }

    /**
     * Deletes a key.
     *
     * @throws io.ozone.common.error.OzoneException KEY_NOT_FOUND
     */
    public void delete(String key) {
        delete(key, DeleteOptions.DEFAULT);
    }

    /**
     * Deletes a key, or one version of it.
     *
     * @throws io.ozone.common.error.OzoneException KEY_NOT_FOUND, NO_SUCH_VERSION, OBJECT_LOCKED, and those of
     *     {@link DeleteOptions#condition}
     */
    public Deletion delete(String key, DeleteOptions options) {
        DeletedKey result = om.submit(OmCommand.newBuilder()
                        .setDeleteKey(DeleteKeyCommand.newBuilder()
                                .setVolume(volume)
                                .setBucket(bucket)
                                .setKey(key)
                                .setVersionId(options.versionId())
                                .setCondition(options.condition())
                                .setBypassGovernance(options.bypassGovernance())))
                .getDeletedKey();
        return new Deletion(result.getVersionId(), result.getDeleteMarker());
    }

    /** Deletes keys, each independently. The result lists keys that do not exist. */
    public DeleteResult deleteAll(List<String> keys) {
        return deleteAll(keys, List.of(), false);
    }

    /** Deletes keys, then versions, each independently. The result lists those that do not exist or are locked. */
    public DeleteResult deleteAll(List<String> keys, List<VersionName> versions) {
        return deleteAll(keys, versions, false);
    }

    /** @param bypassGovernance also delete versions that are retained in mode GOVERNANCE */
    public DeleteResult deleteAll(List<String> keys, List<VersionName> versions, boolean bypassGovernance) {
        DeleteKeysCommand.Builder command = DeleteKeysCommand.newBuilder()
                .setVolume(volume)
                .setBucket(bucket)
                .addAllKeys(keys)
                .setBypassGovernance(bypassGovernance);
        versions.forEach(version -> command.addVersions(Rows.name(version)));
        DeletedKeys result =
                om.submit(OmCommand.newBuilder().setDeleteKeys(command)).getDeletedKeys();
        return new DeleteResult(
                List.copyOf(result.getDeletedList()),
                List.copyOf(result.getMissingList()),
                result.getMarkerVersionId(),
                result.getVersionsList().stream().map(Rows::deletedVersion).toList());
    }

    /** As {@link #setTags(String, String, Map)}, of the key's newest version. */
    public String setTags(String key, Map<String, String> tags) {
        return setTags(key, "", tags);
    }

    /**
     * Replaces all tags of a key, or of one version of it. The version gets a new generation, and keeps its ETag and
     * modification time.
     *
     * @param versionId empty = the newest
     * @param tags empty = removes all tags
     * @return the id of the changed version; empty = the bucket never kept versions
     * @throws io.ozone.common.error.OzoneException KEY_NOT_FOUND, NO_SUCH_VERSION, IS_DELETE_MARKER
     */
    public String setTags(String key, String versionId, Map<String, String> tags) {
        return om.submit(OmCommand.newBuilder()
                        .setSetKeyTags(SetKeyTagsCommand.newBuilder()
                                .setVolume(volume)
                                .setBucket(bucket)
                                .setKey(key)
                                .setVersionId(versionId)
                                .addAllTags(Rows.pairs(tags))))
                .getVersionId();
    }

    /**
     * Sets one metadata entry of a key, or of one version of it. The version gets a new generation, and keeps its ETag
     * and modification time.
     *
     * @param versionId empty = the newest
     * @param value empty = removes the entry
     * @return the id of the changed version; empty = the bucket never kept versions
     * @throws io.ozone.common.error.OzoneException KEY_NOT_FOUND, NO_SUCH_VERSION, IS_DELETE_MARKER
     */
    public String setMetadata(String key, String versionId, String name, String value) {
        return om.submit(OmCommand.newBuilder()
                        .setSetKeyMetadata(SetKeyMetadataCommand.newBuilder()
                                .setVolume(volume)
                                .setBucket(bucket)
                                .setKey(key)
                                .setVersionId(versionId)
                                .setEntry(KeyValue.newBuilder().setKey(name).setValue(value))))
                .getVersionId();
    }

    /**
     * Changes the object lock of a key, or of one version of it.
     *
     * @param versionId empty = the newest
     * @param change the new retention, the new legal hold, or both; what is not set stays. A retention without a mode
     *     removes the retention
     * @param bypassGovernance also allow shortening or removing a retention in mode GOVERNANCE
     * @return the id of the changed version
     * @throws io.ozone.common.error.OzoneException KEY_NOT_FOUND, NO_SUCH_VERSION, IS_DELETE_MARKER, NO_OBJECT_LOCK,
     *     OBJECT_LOCKED; INVALID_ARGUMENT when the retention ends in the past
     */
    public String setLock(String key, String versionId, KeyLock change, boolean bypassGovernance) {
        return om.submit(OmCommand.newBuilder()
                        .setSetKeyLock(SetKeyLockCommand.newBuilder()
                                .setVolume(volume)
                                .setBucket(bucket)
                                .setKey(key)
                                .setVersionId(versionId)
                                .setLock(change)
                                .setBypassGovernance(bypassGovernance)))
                .getVersionId();
    }

    public void rename(String from, String to) {
        om.submit(OmCommand.newBuilder()
                .setRenameKey(RenameKeyCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setFromKey(from)
                        .setToKey(to)));
    }

    /**
     * Renames a key as it was read, and fails with ATOMIC_WRITE_CONFLICT if it has changed since.
     *
     * @param replacedGeneration of the key that has the new name; 0 = there must be none
     * @param token kept in the key's metadata, to recognize a repeated request; empty = none
     * @param copyOwner for gateways: the key gets the rights of a copy with this owner; empty = it keeps its own
     */
    public void rename(KeyInfo from, String to, long replacedGeneration, String token, String copyOwner) {
        om.requireVersion("A conditional rename", ClusterVersion.PROVISIONING);
        om.submit(OmCommand.newBuilder()
                .setRenameKey(RenameKeyCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setFromKey(from.name())
                        .setToKey(to)
                        .setFromGeneration(from.generation())
                        .setReplacedGeneration(replacedGeneration)
                        .setToken(token)
                        .setCopyOwner(copyOwner)));
    }

    /**
     * Keys in the order of their names' UTF-8 bytes.
     *
     * @param startAfter only names after this one; empty = from the start
     * @param delimiter groups names that contain it behind the prefix into common prefixes; empty = no grouping
     * @param limit keys and common prefixes together; 0 = the server's page size
     */
    public KeyPage list(String prefix, String startAfter, String delimiter, int limit) {
        PageMarker marker = PageMarker.parse(prefix, startAfter);
        OmAnswer answer = om.query(pageAfter(marker)
                .setListKeys(ListKeysQuery.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setPrefix(prefix)
                        .setStartAfter(marker.name())
                        .setDelimiter(delimiter)
                        .setLimit(limit)));
        KeyList list = answer.getKeys();
        List<KeyInfo> keys = list.getKeysList().stream()
                .map(key -> Rows.key(volume, bucket, key.getName(), key.getKey()))
                .toList();
        return new KeyPage(
                keys,
                List.copyOf(list.getCommonPrefixesList()),
                list.getTruncated(),
                new PageMarker(list.getNext(), answer.getSnapshotNumber()).text());
    }

    /**
     * Versions and delete markers, in the order of their keys' UTF-8 bytes, the newest of each key first. Lists the
     * keys of a bucket that never kept versions.
     *
     * @param keyMarker only keys after this one; empty = from the start
     * @param versionIdMarker also versions of the marker's key that are older than this one; empty = none of that key
     * @param delimiter groups keys that contain it behind the prefix into common prefixes; empty = no grouping
     * @param limit versions and common prefixes together; 0 = the server's page size
     */
    public VersionPage listVersions(
            String prefix, String keyMarker, String versionIdMarker, String delimiter, int limit) {
        PageMarker marker = PageMarker.parse(prefix, keyMarker);
        OmAnswer answer = om.query(pageAfter(marker)
                .setListKeyVersions(ListKeyVersionsQuery.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setPrefix(prefix)
                        .setKeyMarker(marker.name())
                        .setVersionIdMarker(versionIdMarker)
                        .setDelimiter(delimiter)
                        .setLimit(limit)));
        VersionList list = answer.getVersions();
        return new VersionPage(
                list.getVersionsList().stream()
                        .map(version -> Rows.version(volume, bucket, version))
                        .toList(),
                List.copyOf(list.getCommonPrefixesList()),
                list.getTruncated(),
                new PageMarker(list.getNextKey(), answer.getSnapshotNumber()).text(),
                list.getNextVersionId());
    }

    /**
     * Begins a multipart upload. Its parts may be written in any order and concurrently; the key appears when the
     * upload is completed. Uploads of the same key are independent.
     */
    public BegunUpload createUpload(String key, UploadOptions options) {
        return uploads.create(key, options, 0, Optional.empty());
    }

    /**
     * Writes a part as {@link #write(String, PutOptions, KeyWriter)} writes a key. It replaces an earlier part of the
     * same number. The writer must pass the MD5 of the bytes in hex to {@link KeyOutputStream#setEtag}.
     *
     * @param partNumber 1 to 10,000
     * @param expectedLength bytes that must be written; 0 = unknown
     * @return a key of this part alone
     * @throws io.ozone.common.error.OzoneException NO_SUCH_UPLOAD
     */
    public KeyInfo writePart(String key, String uploadId, int partNumber, long expectedLength, KeyWriter writer)
            throws IOException {
        return putPart(key, uploadId, partNumber, expectedLength).writeWith(writer);
    }

    /**
     * Starts to write a part, which replaces an earlier part of the same number. {@link KeyOutputStream#close} adds it
     * to the upload, also after an exception; {@link #writePart} does not.
     *
     * <p>Before close, the caller must pass the MD5 of the bytes in hex to {@link KeyOutputStream#setEtag}. It may pass
     * another checksum to {@link KeyOutputStream#setChecksum}: its name, a colon, and its bytes in base64.
     *
     * @param partNumber 1 to 10,000
     * @param expectedLength bytes that will be written; 0 = unknown. A hint: fewer or more may follow
     * @throws io.ozone.common.error.OzoneException NO_SUCH_UPLOAD
     */
    public KeyOutputStream putPart(String key, String uploadId, int partNumber, long expectedLength) {
        return putPart(key, uploadId, partNumber, expectedLength, ByteString.EMPTY);
    }

    /** @param nonce of the part's encryption, 16 bytes; empty when the upload is not encrypted */
    public KeyOutputStream putPart(String key, String uploadId, int partNumber, long expectedLength, ByteString nonce) {
        return uploads.putPart(key, uploadId, partNumber, expectedLength, nonce);
    }

    /**
     * Writes a part whose bytes are in memory, without copying them.
     *
     * @param etag MD5 of the bytes, in hex
     * @param checksum another checksum: its name, a colon, and its bytes in base64; empty = none
     * @return a key of this part alone
     */
    public KeyInfo putPart(String key, String uploadId, int partNumber, ByteString data, String etag, String checksum) {
        return putPart(key, uploadId, partNumber, data, etag, checksum, ByteString.EMPTY);
    }

    /** @param nonce of the part's encryption, 16 bytes; empty when the upload is not encrypted */
    public KeyInfo putPart(
            String key,
            String uploadId,
            int partNumber,
            ByteString data,
            String etag,
            String checksum,
            ByteString nonce) {
        return uploads.putPart(key, uploadId, partNumber, SharedBuffer.wrap(data), etag, checksum, nonce);
    }

    /** As the other method, with bytes that are read as in {@link #put(String, ByteBuffer, PutOptions)}. */
    public KeyInfo putPart(
            String key,
            String uploadId,
            int partNumber,
            ByteBuffer data,
            String etag,
            String checksum,
            ByteString nonce) {
        return uploads.putPart(key, uploadId, partNumber, SharedBuffer.borrow(data), etag, checksum, nonce);
    }

    /**
     * Completes an upload: makes the key of the given parts and deletes the others. Completing it again with the same
     * parts does nothing and returns the same result, until the key is replaced.
     *
     * @param parts by ascending number; all but the last must have at least 5 MiB
     * @return the key without its parts; {@link #head} returns them
     * @throws io.ozone.common.error.OzoneException NO_SUCH_UPLOAD, INVALID_PART_ORDER, INVALID_PART, ENTITY_TOO_SMALL
     */
    public KeyInfo completeUpload(String key, String uploadId, List<UploadedPart> parts, CompleteOptions options) {
        return uploads.complete(key, uploadId, parts, options);
    }

    /**
     * Aborts an upload and deletes its parts.
     *
     * @throws io.ozone.common.error.OzoneException NO_SUCH_UPLOAD, also when the upload is aborted already
     */
    public void abortUpload(String key, String uploadId) {
        uploads.abort(key, uploadId);
    }

    /**
     * Uploads that are neither completed nor aborted, in the order of their keys' UTF-8 bytes, the oldest of each key
     * first.
     *
     * @param keyMarker only keys after this one; empty = from the start
     * @param uploadIdMarker also uploads of the marker's key after this one; empty = none of that key
     * @param delimiter groups keys that contain it behind the prefix into common prefixes; empty = no grouping
     * @param limit uploads and common prefixes together; 0 = the server's page size
     */
    public UploadPage listUploads(String prefix, String keyMarker, String uploadIdMarker, String delimiter, int limit) {
        return uploads.list(prefix, keyMarker, uploadIdMarker, delimiter, limit);
    }

    /**
     * One upload.
     *
     * @throws io.ozone.common.error.OzoneException NO_SUCH_UPLOAD
     */
    public UploadInfo upload(String key, String uploadId) {
        return listParts(key, uploadId, 0, 1).upload();
    }

    /**
     * An upload with its parts, by ascending number.
     *
     * @param afterNumber only parts with higher numbers; 0 = from the first
     * @param limit 0 = the server's page size
     * @throws io.ozone.common.error.OzoneException NO_SUCH_UPLOAD
     */
    public PartPage listParts(String key, String uploadId, int afterNumber, int limit) {
        return uploads.listParts(key, uploadId, afterNumber, limit);
    }

    private KeyLookup lookupOf(String key, String versionId) {
        return new KeyLookup(om, volume, bucket, key, versionId, expectedSnapshot);
    }

    private OmQuery.Builder pageAfter(PageMarker marker) {
        if (marker.snapshotNumber() == 0) {
            return OmQuery.newBuilder().setSnapshotNumber(expectedSnapshot);
        }
        // A marker comes from the gateway's client, so it must not make OM believe that the gateway expects a snapshot.
        if (om.isGateway() && expectedSnapshot == 0) {
            throw ErrorCode.SNAPSHOT_NOT_FOUND.failure(
                    "The snapshot of '%s' was deleted during the listing; start it again", marker.name());
        }
        return OmQuery.newBuilder().setSnapshotNumber(marker.snapshotNumber());
    }
}
