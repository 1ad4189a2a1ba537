package io.ozone.om.admission;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.identity.RateLimits;
import io.ozone.om.security.Authorizer;
import io.ozone.om.state.Names;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.ChangeIdentitiesCommand;
import io.ozone.wire.om.CreateBucketCommand;
import io.ozone.wire.om.CreateVolumeCommand;
import io.ozone.wire.om.DeleteBucketCommand;
import io.ozone.wire.om.DeleteBucketConfigurationCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.PutBucketConfigurationCommand;
import io.ozone.wire.om.RevokeS3SecretCommand;
import io.ozone.wire.om.SetBucketLimitCommand;
import io.ozone.wire.om.SetBucketPropertyCommand;
import io.ozone.wire.om.SetS3SecretCommand;
import io.ozone.wire.om.SetVolumePropertyCommand;
import io.ozone.wire.om.UnifyCommand;
import io.ozone.wire.om.Versioning;
import java.util.concurrent.CompletableFuture;

/**
 * The leader's checks before a command enters the log. They authorize the caller, validate names and ranges, and add
 * what replicas could decide differently: settings, defaults and blocks. Fields that the leader fills are always
 * overwritten, whatever the client sent. What depends on rows is decided by {@code apply}, in the log's order.
 */
public final class Admission {
    private static final int MAX_TEXT = 1024;

    private final Authorizer authorizer;
    private final Names names;
    private final Limits limits;
    private final KeyAdmission keys;
    private final PathAdmission paths;
    private final UploadAdmission uploads;
    private final NotificationTargets targets;

    public Admission(
            Authorizer authorizer, Names names, Limits limits, KeyAdmission keys, NotificationTargets targets) {
        this.authorizer = authorizer;
        this.names = names;
        this.limits = limits;
        this.keys = keys;
        this.paths = new PathAdmission(names);
        this.uploads = new UploadAdmission(limits, keys);
        this.targets = targets;
    }

    /**
     * @throws Refusal when the command is invalid or not permitted. The future fails with SCM's error when SCM gives no
     *     blocks
     */
    public CompletableFuture<Prepared> prepare(OmCommand command) {
        return admit(command).thenApply(ready -> new Prepared(withoutHint(ready.command()), ready.blocks()));
    }

    private static OmCommand withoutHint(OmCommand command) {
        return command.getOwnDatanode().isEmpty()
                ? command
                : command.toBuilder().clearOwnDatanode().build();
    }

    private CompletableFuture<Prepared> admit(OmCommand command) {
        authorizer.check(command);
        MirrorAdmission.checkCopier(command);
        DirectoryAdmission.check(keys.rows(), command);
        SnapshotAdmission.refuseChangesInSnapshots(keys.rows(), command);
        return switch (command.getCommandCase()) {
            case CREATE_KEY -> keys.createKey(command);
            case ALLOCATE_BLOCK -> keys.allocateBlock(command);
            case LEASE_BLOCKS -> keys.leaseBlocks(command);
            case COMMIT_KEY -> ready(keys.commitKey(command));
            case ABORT_KEY -> ready(keys.abortKey(command));
            case CREATE_MULTIPART_UPLOAD -> ready(uploads.create(command));
            case COMPLETE_MULTIPART_UPLOAD -> ready(uploads.complete(command));
            case ABORT_MULTIPART_UPLOAD -> ready(uploads.abort(command));
            case RENAME_KEY -> ready(keys.renameKey(command));
            case SET_KEY_TAGS -> ready(keys.setKeyTags(command));
            case SET_KEY_METADATA -> ready(keys.setKeyMetadata(command));
            case SET_KEY_LOCK -> ready(keys.setKeyLock(command));
            case DELETE_KEY -> ready(keys.deleteKey(command));
            case DELETE_KEYS -> ready(keys.deleteKeys(command));
            case CREATE_DIRECTORY -> ready(paths.createDirectory(command));
            case RENAME_PATH -> ready(paths.rename(command));
            case DELETE_PATH -> ready(paths.delete(command));
            case SET_READ_ONLY, RECORD_KEY_USE, REPORT_MIRROR, COPY_ROW, CLAIM_KEY, MOVE_BUCKET -> ready(command);
            case CHANGE_IDENTITIES -> ready(changeIdentities(command));
            case SYNC_FILE -> ready(keys.syncFile(command));
            case RECOVER_LEASE -> ready(paths.recoverLease(command));
            case APPEND_FILE -> ready(paths.append(command, keys.blockSize()));
            case TRUNCATE_FILE -> ready(paths.truncate(command));
            case CONCAT_FILES -> ready(paths.concat(command));
            case SET_ATTRIBUTES -> ready(paths.setAttributes(command, authorizer.hasAcls()));
            case SET_PATH_TIME -> ready(paths.setTime(command));
            case CREATE_VOLUME -> ready(createVolume(command));
            case SET_VOLUME_PROPERTY -> ready(setVolumeProperty(command));
            case DELETE_VOLUME -> ready(deleteVolume(command));
            case CREATE_BUCKET -> ready(createBucket(command));
            case UNIFY -> ready(unify(command));
            case SET_BUCKET_PROPERTY -> ready(setBucketProperty(command));
            case SET_BUCKET_LIMIT -> ready(setBucketLimit(command));
            case SET_OWNER_QUOTA -> ready(setOwnerQuota(command));
            case DELETE_BUCKET -> ready(deleteBucket(command));
            case PUT_BUCKET_CONFIGURATION -> ready(putBucketConfiguration(command));
            case DELETE_BUCKET_CONFIGURATION -> ready(deleteBucketConfiguration(command));
            case SET_S3_SECRET -> ready(setS3Secret(command));
            case REVOKE_S3_SECRET -> ready(revokeS3Secret(command));
            case CHANGE_ACL -> ready(AclAdmission.change(command, names, keys.rows()));
            case CREATE_ENCRYPTION_KEY -> ready(EncryptionAdmission.createKey(command));
            case CREATE_SNAPSHOT -> ready(SnapshotAdmission.create(command));
            case RENAME_SNAPSHOT -> ready(SnapshotAdmission.rename(command));
            case DELETE_SNAPSHOT -> ready(SnapshotAdmission.delete(command));
            case RESTORE_SNAPSHOT -> ready(SnapshotAdmission.restore(command, names));
            case SET_SNAPSHOT_SCHEDULE -> ready(SnapshotAdmission.schedule(command));
            case REWRITE_BUCKET -> keys.rewriteBucket(command);
            case SET_REMOTE -> ready(MirrorAdmission.setRemote(command));
            case CREATE_MIRROR -> ready(MirrorAdmission.create(command, this::createBucket));
            case COPY_SETTINGS -> ready(MirrorAdmission.copySettings(command, targets));
            case CHANGE_MIRROR -> ready(MirrorAdmission.change(command));
            case ADD_GROUP -> ready(GroupAdmission.add(command));
            case JOIN_ROOT -> ready(GroupAdmission.join(command));
            case DELETE_OPEN_KEYS,
                    END_BLOCK_LEASES,
                    EXPIRE_KEYS,
                    EXPIRE_VERSIONS,
                    PURGE_KEYS,
                    PURGE_DIRECTORIES,
                    PURGE_SNAPSHOT,
                    PURGE_SETTLED_KEYS,
                    CONTINUE_RESTORE,
                    SETTLE_NOTIFICATIONS,
                    CREATE_DELEGATION_TOKEN,
                    RENEW_DELEGATION_TOKEN,
                    DELETE_DELEGATION_TOKENS,
                    SEAL_SECRETS,
                    RECORD_LINK,
                    SET_VERSION,
                    HOLD_DELETIONS,
                    RELEASE_HOLD,
                    LIMIT_HOLDS,
                    RECORD_TASK,
                    CONFIRM_RESTORE,
                    FREE_ORPHANS,
                    NOTE_DEFAULT_REPLICATION,
                    SWEEP_CONTAINERS,
                    CONTINUE_REWRITE_PASS,
                    TRANSITION_KEYS,
                    LEASE_COPIES,
                    REPLACE_BLOCKS,
                    PAUSE_REWRITES,
                    MOVE_STEP,
                    REPORT_BUCKETS,
                    ROOT_NEWS,
                    NOTE_OLD_CLIENT,
                    COMMAND_NOT_SET ->
                throw new Refusal(ErrorCode.NOT_IMPLEMENTED, command.getCommandCase() + " is not for clients");
        };
    }

    private static CompletableFuture<Prepared> ready(OmCommand command) {
        return CompletableFuture.completedFuture(Prepared.of(command));
    }

    private OmCommand createVolume(OmCommand command) {
        CreateVolumeCommand request = command.getCreateVolume();
        names.checkVolume(request.getVolume());
        return command.toBuilder()
                .setCreateVolume(request.toBuilder()
                        .setOwner(ownerOr(request.getOwner(), command))
                        .setMaxVolumes(limits.volumesOfUser()))
                .build();
    }

    private OmCommand setVolumeProperty(OmCommand command) {
        SetVolumePropertyCommand request = command.getSetVolumeProperty();
        names.checkVolume(request.getVolume());
        if (request.hasOwner()) {
            checkOwner(request.getOwner());
        }
        return command;
    }

    private OmCommand deleteVolume(OmCommand command) {
        names.checkVolume(command.getDeleteVolume().getVolume());
        return command;
    }

    private OmCommand createBucket(OmCommand command) {
        CreateBucketCommand request = command.getCreateBucket();
        names.checkVolume(request.getVolume());
        names.checkBucket(request.getVolume(), request.getBucket());
        if (request.hasReplication()) {
            Replications.check(request.getReplication());
        }
        ConfigurationAdmission.check(request.getConfigurationsList());
        if (request.hasSource()) {
            checkLink(request);
        }
        return command.toBuilder()
                .setCreateBucket(request.toBuilder()
                        .setOwner(ownerOr(request.getOwner(), command))
                        .setLayout(layout(request.getLayout()))
                        .setMaxBuckets(limits.buckets())
                        .setSpaceQuota(
                                request.getSpaceQuota() != 0 || request.hasSource()
                                        ? request.getSpaceQuota()
                                        : limits.bucketBytes())
                        .clearMetadata()
                        .addAllMetadata(
                                Annotations.normalised("metadata", request.getMetadataList(), limits.metadataBytes())))
                .build();
    }

    private void checkLink(CreateBucketCommand request) {
        names.checkVolume(request.getSource().getVolume());
        names.checkBucket(request.getSource().getVolume(), request.getSource().getBucket());
        if (request.hasReplication()
                || request.getSpaceQuota() != 0
                || request.getNamespaceQuota() != 0
                || request.getConfigurationsCount() > 0
                || request.getLayout() != BucketLayout.BUCKET_LAYOUT_UNSPECIFIED) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "A link has no properties of its own but an owner; set those of the bucket that it stands for");
        }
    }

    private BucketLayout layout(BucketLayout request) {
        BucketLayout layout = request == BucketLayout.BUCKET_LAYOUT_UNSPECIFIED ? limits.layout() : request;
        if (layout != BucketLayout.OBJECT_STORE && layout != BucketLayout.FILE_SYSTEM_OPTIMIZED) {
            throw new Refusal(
                    ErrorCode.NOT_IMPLEMENTED,
                    "Bucket layout " + layout + " is not served; use OBJECT_STORE or FILE_SYSTEM_OPTIMIZED");
        }
        return layout;
    }

    private OmCommand setBucketProperty(OmCommand command) {
        SetBucketPropertyCommand request = command.getSetBucketProperty();
        names.checkVolume(request.getVolume());
        names.checkBucket(request.getVolume(), request.getBucket());
        if (request.hasOwner()) {
            checkOwner(request.getOwner());
        }
        if (request.getVersioning() == Versioning.UNRECOGNIZED) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT, "Versioning can't be " + request.getVersioningValue() + ": not known");
        }
        if (request.hasReplication()) {
            Replications.check(request.getReplication());
        }
        return command;
    }

    private OmCommand setBucketLimit(OmCommand command) {
        SetBucketLimitCommand request = command.getSetBucketLimit();
        names.checkVolume(request.getVolume());
        names.checkBucket(request.getVolume(), request.getBucket());
        RateLimits.check(request.getRateLimit());
        return command;
    }

    private OmCommand unify(OmCommand command) {
        UnifyCommand request = command.getUnify();
        if (!request.getVolume().isEmpty() || !request.getBucket().isEmpty()) {
            names.checkVolume(request.getVolume());
            names.checkBucket(request.getVolume(), request.getBucket());
        }
        return command;
    }

    private static OmCommand setOwnerQuota(OmCommand command) {
        checkOwner(command.getSetOwnerQuota().getOwner());
        return command;
    }

    private OmCommand deleteBucket(OmCommand command) {
        DeleteBucketCommand request = command.getDeleteBucket();
        names.checkVolume(request.getVolume());
        names.checkBucket(request.getVolume(), request.getBucket());
        return command;
    }

    private OmCommand putBucketConfiguration(OmCommand command) {
        PutBucketConfigurationCommand request = command.getPutBucketConfiguration();
        names.checkVolume(request.getVolume());
        names.checkBucket(request.getVolume(), request.getBucket());
        return ConfigurationAdmission.put(
                command, configurer(command, request.getVolume(), request.getBucket()), targets);
    }

    private OmCommand deleteBucketConfiguration(OmCommand command) {
        DeleteBucketConfigurationCommand request = command.getDeleteBucketConfiguration();
        names.checkVolume(request.getVolume());
        names.checkBucket(request.getVolume(), request.getBucket());
        return ConfigurationAdmission.delete(command, configurer(command, request.getVolume(), request.getBucket()));
    }

    /** {@code apply} lets only owners configure a bucket. */
    private String configurer(OmCommand command, String volume, String bucket) {
        String user = command.getCaller().getUser();
        return authorizer.letsActAsOwner(command.getCaller())
                ? keys.ownerOf(volume, bucket).orElse(user)
                : user;
    }

    private static OmCommand setS3Secret(OmCommand command) {
        SetS3SecretCommand request = command.getSetS3Secret();
        checkText("access id", request.getAccessId());
        checkText("secret", request.getSecret());
        return command;
    }

    private static OmCommand changeIdentities(OmCommand command) {
        ChangeIdentitiesCommand request = command.getChangeIdentities();
        if (!request.getAccessId().isEmpty()) {
            checkText("secret", request.getSecret());
        }
        return command.toBuilder()
                .setChangeIdentities(request.toBuilder().clearSealed())
                .build();
    }

    private static OmCommand revokeS3Secret(OmCommand command) {
        RevokeS3SecretCommand request = command.getRevokeS3Secret();
        checkText("access id", request.getAccessId());
        return command;
    }

    private static String ownerOr(String requested, OmCommand command) {
        String owner = requested.isEmpty() ? command.getCaller().getUser() : requested;
        checkOwner(owner);
        return owner;
    }

    private static void checkOwner(String owner) {
        checkText("owner", owner);
    }

    static void checkText(String what, String text) {
        if (text.isEmpty() || text.length() > MAX_TEXT) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "The " + what + " must have 1 to " + MAX_TEXT + " characters, not " + text.length());
        }
    }
}
