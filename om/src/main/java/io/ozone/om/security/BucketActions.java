package io.ozone.om.security;

import com.google.protobuf.Message;
import io.ozone.access.action.Action;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.ChangeAclCommand;
import io.ozone.wire.om.CreateSnapshotCommand;
import io.ozone.wire.om.DeleteBucketCommand;
import io.ozone.wire.om.DeleteBucketConfigurationCommand;
import io.ozone.wire.om.DeleteSnapshotCommand;
import io.ozone.wire.om.GetBucketAccessQuery;
import io.ozone.wire.om.GetBucketConfigurationQuery;
import io.ozone.wire.om.GetBucketRewriteQuery;
import io.ozone.wire.om.InfoBucketQuery;
import io.ozone.wire.om.ListChangesQuery;
import io.ozone.wire.om.ListSnapshotsQuery;
import io.ozone.wire.om.PlanRestoreQuery;
import io.ozone.wire.om.PlanRewriteQuery;
import io.ozone.wire.om.PutBucketConfigurationCommand;
import io.ozone.wire.om.RenameSnapshotCommand;
import io.ozone.wire.om.RestoreSnapshotCommand;
import io.ozone.wire.om.RewriteBucketCommand;
import io.ozone.wire.om.SetAttributesCommand;
import io.ozone.wire.om.SetBucketPropertyCommand;
import io.ozone.wire.om.SetSnapshotScheduleCommand;
import io.ozone.wire.om.Versioning;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The actions that the calls about a bucket itself need. */
@NullMarked
record BucketActions(CallPermit permit, Visibility visible, boolean isInS3Volume) {
    private static final String GET_INFO = "ozone:GetBucketInfo";
    private static final String LIST_SNAPSHOTS = "ozone:ListSnapshots";
    private static final String DELETE = "s3:DeleteBucket";
    private static final String PUT_VERSIONING = "s3:PutBucketVersioning";
    private static final String NATIVE_ONLY =
            "An access key can't make this call natively. Use S3 or the console, or sign in with Kerberos or a token";

    /** Whether a policy can allow a native call with this action. It can deny all of them. */
    static boolean isGrantable(Action action) {
        return action.isOfObjects()
                || action.name().startsWith(Action.LIST_BUCKET)
                || Set.of(GET_INFO, LIST_SNAPSHOTS, DELETE, PUT_VERSIONING).contains(action.name());
    }

    static boolean needsOwnName(Action action) {
        return Set.of(DELETE, PUT_VERSIONING).contains(action.name());
    }

    void require(Message call) {
        switch (call) {
            case InfoBucketQuery _ -> {
                if (!permit.allows(Need.onBucket(GET_INFO))) {
                    permit.requireKeyOrAllowedName(Need.onBucket(GET_INFO));
                    visible.narrowToExistence();
                }
            }
            case ListSnapshotsQuery _ -> permit.require(Need.onBucket(LIST_SNAPSHOTS));
            case DeleteBucketCommand _ -> requireUnderOwnName(DELETE);
            case SetBucketPropertyCommand set -> change(set);
            case SetAttributesCommand set -> {
                // File systems give a mode to each directory that they create, also to a bucket.
                if (set.getChange().hasEnforced() || !permit.proves(Need.making(Action.PUT_OBJECT, ""))) {
                    requireNative("ozone:PutNativeAcl");
                }
            }
            case ChangeAclCommand _ -> requireNative("ozone:PutNativeAcl");
            case CreateSnapshotCommand _ -> requireNative("ozone:CreateSnapshot");
            case DeleteSnapshotCommand _, RenameSnapshotCommand _ -> requireNative("ozone:DeleteSnapshot");
            case SetSnapshotScheduleCommand _ -> requireNative("ozone:PutSnapshotSchedule");
            case RestoreSnapshotCommand _, PlanRestoreQuery _ -> {
                requireNative("ozone:RestoreSnapshot");
                permit.refuseIfDenied(Need.making(Action.PUT_OBJECT, "").allBelow());
                permit.refuseIfDenied(Need.onObject(Action.DELETE_OBJECT, "").allBelow());
            }
            case RewriteBucketCommand _, PlanRewriteQuery _, GetBucketRewriteQuery _ ->
                requireNative("ozone:PutBucketReplication");
            case ListChangesQuery _ -> requireNative("s3:ListBucketVersions");
            case GetBucketAccessQuery _ -> requireNative(Action.GET_BUCKET_POLICY);
            case GetBucketConfigurationQuery get -> requireNative("s3:Get" + nameOf(get.getKind()));
            case PutBucketConfigurationCommand put ->
                requireNative("s3:Put" + nameOf(put.getConfiguration().getKind()));
            case DeleteBucketConfigurationCommand delete ->
                requireNative(
                        switch (delete.getKind()) {
                            case POLICY, WEBSITE -> "s3:Delete" + nameOf(delete.getKind());
                            default -> "s3:Put" + nameOf(delete.getKind());
                        });
            default -> permit.requireNative(NATIVE_ONLY);
        }
    }

    private void change(SetBucketPropertyCommand set) {
        if (set.hasOwner()) {
            requireNative("ozone:PutBucketOwner");
            // The owner can always remove the policy.
            requireNative("s3:PutBucketPolicy");
        }
        if (set.hasSpaceQuota() || set.hasNamespaceQuota()) {
            requireNative(Action.PUT_BUCKET_QUOTA);
        }
        if (set.hasReplication()) {
            requireNative("ozone:PutBucketReplication");
        }
        if (set.getVersioning() == Versioning.UNVERSIONED) {
            permit.requireNative(NATIVE_ONLY);
        } else {
            requireUnderOwnName(PUT_VERSIONING);
        }
    }

    /** Through a link, S3 does not reach the bucket with this action. */
    private void requireUnderOwnName(String action) {
        if (!isInS3Volume) {
            permit.requireNative("An access key can't change or delete a bucket that S3 knows only through a link");
        }
        permit.require(Need.onBucket(action));
    }

    private void requireNative(String action) {
        permit.requireNative(NATIVE_ONLY);
        permit.require(Need.onBucket(action));
    }

    /** As it follows Get or Put in the name of an action. */
    private static String nameOf(BucketConfigurationKind kind) {
        return switch (kind) {
            case CORS -> "BucketCORS";
            case LIFECYCLE -> "LifecycleConfiguration";
            case OWNERSHIP_CONTROLS -> "BucketOwnershipControls";
            case PUBLIC_ACCESS_BLOCK -> "BucketPublicAccessBlock";
            case TAGGING -> "BucketTagging";
            case ACL -> "BucketAcl";
            case ENCRYPTION -> "EncryptionConfiguration";
            case OBJECT_LOCK -> "BucketObjectLockConfiguration";
            case NOTIFICATION -> "BucketNotification";
            case LOGGING -> "BucketLogging";
            case WEBSITE -> "BucketWebsite";
            case POLICY, BUCKET_CONFIGURATION_KIND_UNSPECIFIED, UNRECOGNIZED -> "BucketPolicy";
        };
    }
}
