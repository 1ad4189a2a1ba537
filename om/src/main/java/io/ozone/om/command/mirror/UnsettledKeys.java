package io.ozone.om.command.mirror;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.ReadThrough;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.CommitKeyCommand;
import io.ozone.wire.om.Condition;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.DeleteKeyCommand;
import io.ozone.wire.om.DeleteKeysCommand;
import io.ozone.wire.om.DeletedKey;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.Versioning;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Keeps commands from judging the rows of a key that is not settled. A command whose result does not depend on the
 * key's state settles the key itself; any other is refused until a gateway has copied the key.
 */
public final class UnsettledKeys {
    /** No copy changes these, and a permission must be revocable while the source is away. */
    private static final Set<BucketConfigurationKind> OWN_SETTINGS = Set.of(
            BucketConfigurationKind.POLICY,
            BucketConfigurationKind.ACL,
            BucketConfigurationKind.NOTIFICATION,
            BucketConfigurationKind.LOGGING);

    private final Tx tx;
    private final OmCommand whole;
    private final Bucket bucket;

    private UnsettledKeys(Tx tx, OmCommand whole, Bucket bucket) {
        this.tx = tx;
        this.whole = whole;
        this.bucket = bucket;
    }

    /**
     * @param tx should remember the rows of buckets, so that other buckets pay for no further read
     * @return the reply, if nothing is left for the command to do
     */
    public static Optional<OmReply> before(Tx tx, OmCommand whole) {
        if (!whole.hasMirror()) {
            bucketOfCopiedSetting(whole)
                    .flatMap(row -> ReadThrough.find(tx, row))
                    .ifPresent(bucket -> checkSetting(tx, whole, bucket));
        }
        String bucketRow = bucketOf(whole);
        if (bucketRow.isEmpty()) {
            return Optional.empty();
        }
        if (whole.getMirror().getClaim() != 0) {
            // Also for a command that stores nothing: the upload that it aborts may be a client's by now.
            KeyClaims.require(
                    tx,
                    bucketRow,
                    whole.getMirror().getClaimedKey(),
                    whole.getMirror().getClaim());
            return Optional.empty();
        }
        return ReadThrough.find(tx, bucketRow).flatMap(bucket -> new UnsettledKeys(tx, whole, bucket).check());
    }

    private static void checkSetting(Tx tx, OmCommand whole, Bucket bucket) {
        // The source's rules go on deleting keys that are not settled, so milder ones would only seem to save them.
        if (whole.getPutBucketConfiguration().getConfiguration().getKind() == BucketConfigurationKind.LIFECYCLE) {
            throw new Refusal(
                    ErrorCode.INVALID_BUCKET_STATE,
                    "Bucket " + bucket.getName() + " still reads through to its source, whose lifecycle rules apply."
                            + " To stop them, delete the lifecycle there and here");
        }
        // The copy of the settings would undo this change.
        ReadThrough.requireSettled(tx, bucket, ReadThrough.SETTINGS);
    }

    private static Optional<String> bucketOfCopiedSetting(OmCommand whole) {
        return switch (whole.getCommandCase()) {
            case SET_BUCKET_PROPERTY ->
                Optional.of(whole.getSetBucketProperty())
                        .filter(set -> set.getVersioning() != Versioning.UNVERSIONED)
                        .map(set -> Rows.bucket(set.getVolume(), set.getBucket()));
            case PUT_BUCKET_CONFIGURATION ->
                Optional.of(whole.getPutBucketConfiguration())
                        .filter(put ->
                                !OWN_SETTINGS.contains(put.getConfiguration().getKind()))
                        .map(put -> Rows.bucket(put.getVolume(), put.getBucket()));
            case DELETE_BUCKET_CONFIGURATION ->
                Optional.of(whole.getDeleteBucketConfiguration())
                        .filter(delete -> !OWN_SETTINGS.contains(delete.getKind()))
                        .map(delete -> Rows.bucket(delete.getVolume(), delete.getBucket()));
            default -> Optional.empty();
        };
    }

    /** Empty = the command does not concern keys of flat buckets. */
    private static String bucketOf(OmCommand whole) {
        return switch (whole.getCommandCase()) {
            case CREATE_KEY ->
                Rows.bucket(
                        whole.getCreateKey().getVolume(), whole.getCreateKey().getBucket());
            case COMMIT_KEY ->
                Rows.bucket(
                        whole.getCommitKey().getVolume(), whole.getCommitKey().getBucket());
            case DELETE_KEY ->
                Rows.bucket(
                        whole.getDeleteKey().getVolume(), whole.getDeleteKey().getBucket());
            case DELETE_KEYS ->
                Rows.bucket(
                        whole.getDeleteKeys().getVolume(), whole.getDeleteKeys().getBucket());
            case RENAME_KEY ->
                Rows.bucket(
                        whole.getRenameKey().getVolume(), whole.getRenameKey().getBucket());
            case SET_KEY_TAGS ->
                Rows.bucket(
                        whole.getSetKeyTags().getVolume(), whole.getSetKeyTags().getBucket());
            case SET_KEY_LOCK ->
                Rows.bucket(
                        whole.getSetKeyLock().getVolume(), whole.getSetKeyLock().getBucket());
            case SET_KEY_METADATA ->
                Rows.bucket(
                        whole.getSetKeyMetadata().getVolume(),
                        whole.getSetKeyMetadata().getBucket());
            case CREATE_MULTIPART_UPLOAD ->
                Rows.bucket(
                        whole.getCreateMultipartUpload().getVolume(),
                        whole.getCreateMultipartUpload().getBucket());
            case COMPLETE_MULTIPART_UPLOAD ->
                Rows.bucket(
                        whole.getCompleteMultipartUpload().getVolume(),
                        whole.getCompleteMultipartUpload().getBucket());
            case ABORT_MULTIPART_UPLOAD ->
                Rows.bucket(
                        whole.getAbortMultipartUpload().getVolume(),
                        whole.getAbortMultipartUpload().getBucket());
            case CREATE_SNAPSHOT ->
                Rows.bucket(
                        whole.getCreateSnapshot().getVolume(),
                        whole.getCreateSnapshot().getBucket());
            default -> "";
        };
    }

    private Optional<OmReply> check() {
        // It depends on no key, and OM itself aborts old uploads.
        if (whole.hasAbortMultipartUpload() && !whole.hasMirror()) {
            return Optional.empty();
        }
        if (!whole.getCaller().getGateway() || whole.hasMirror() || whole.hasCreateSnapshot()) {
            throw ReadThrough.unavailable(bucket);
        }
        require(ReadThrough.SETTINGS);
        switch (whole.getCommandCase()) {
            case CREATE_KEY -> create(whole.getCreateKey());
            case COMMIT_KEY -> commit(whole.getCommitKey().getKey(), whole.getCommitKey());
            case DELETE_KEY -> {
                return delete(whole.getDeleteKey());
            }
            case DELETE_KEYS -> deleteAll(whole.getDeleteKeys());
            case RENAME_KEY -> {
                require(whole.getRenameKey().getFromKey());
                require(whole.getRenameKey().getToKey());
            }
            case SET_KEY_TAGS -> require(whole.getSetKeyTags().getKey());
            case SET_KEY_LOCK -> require(whole.getSetKeyLock().getKey());
            case SET_KEY_METADATA -> require(whole.getSetKeyMetadata().getKey());
            // So all uploads of a key that is not settled are the copier's, which may abort them.
            case CREATE_MULTIPART_UPLOAD ->
                require(whole.getCreateMultipartUpload().getKey());
            case COMPLETE_MULTIPART_UPLOAD ->
                require(whole.getCompleteMultipartUpload().getKey());
            default -> {}
        }
        return Optional.empty();
    }

    private void create(CreateKeyCommand create) {
        if (!create.getSourceKey().isEmpty()) {
            require(create.getSourceKey());
        }
        if (Versions.areIn(bucket)
                || create.getAppend()
                || !create.getUploadId().isEmpty()) {
            require(create.getKey());
        } else if (create.hasCommit()) {
            commit(create.getKey(), create.getCommit());
        }
    }

    private void commit(String key, CommitKeyCommand commit) {
        if (isBlind(commit.getCondition()) && !commit.getAppend()) {
            settle(key);
        } else {
            require(key);
        }
    }

    private Optional<OmReply> delete(DeleteKeyCommand delete) {
        String key = delete.getKey();
        if (!isBlind(delete.getCondition()) || !delete.getVersionId().isEmpty()) {
            require(key);
            return Optional.empty();
        }
        // The command would fail for a key that only the source has, and that would undo the new row.
        boolean isDone =
                settle(key) && !tx.contains(OmTables.KEYS, Rows.key(bucket.getVolume(), bucket.getName(), key));
        return Optional.of(OmReply.newBuilder()
                        .setDeletedKey(DeletedKey.getDefaultInstance())
                        .build())
                .filter(any -> isDone);
    }

    private void deleteAll(DeleteKeysCommand delete) {
        delete.getVersionsList().forEach(version -> require(version.getKey()));
        Consumer<String> prepare = isBlind(Condition.getDefaultInstance()) ? this::settle : this::require;
        delete.getKeysList().forEach(prepare);
    }

    /** Whether a write or deletion keeps nothing of the key, and depends on nothing. */
    private boolean isBlind(Condition condition) {
        return !Versions.areIn(bucket)
                && condition.equals(Condition.getDefaultInstance())
                && whole.getBaseGeneration() == 0;
    }

    /** Returns false if the key was settled already. */
    private boolean settle(String key) {
        if (ReadThrough.isSettled(tx, bucket, key)) {
            return false;
        }
        KeyClaims.settle(tx, bucket, key);
        return true;
    }

    private void require(String key) {
        ReadThrough.requireSettled(tx, bucket, key);
    }
}
