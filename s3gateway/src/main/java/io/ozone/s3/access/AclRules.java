package io.ozone.s3.access;

import io.ozone.client.KeyInfo;
import io.ozone.s3.access.Acl.Permission;
import io.ozone.s3.iam.Rights;
import io.ozone.s3.store.ObjectStore;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Maps ACL permissions to the actions that they allow. */
final class AclRules {
    private static final Map<String, Permission> OF_BUCKETS = Map.of(
            "s3:ListBucket", Permission.READ,
            "s3:ListBucketVersions", Permission.READ,
            "s3:ListBucketMultipartUploads", Permission.READ,
            "s3:PutObject", Permission.WRITE,
            "s3:DeleteObject", Permission.WRITE,
            "s3:GetBucketAcl", Permission.READ_ACP,
            "s3:PutBucketAcl", Permission.WRITE_ACP);

    private static final Map<String, Permission> OF_OBJECTS = Map.of(
            "s3:GetObject", Permission.READ,
            "s3:GetObjectVersion", Permission.READ,
            "s3:GetObjectAcl", Permission.READ_ACP,
            "s3:GetObjectVersionAcl", Permission.READ_ACP,
            "s3:PutObjectAcl", Permission.WRITE_ACP,
            "s3:PutObjectVersionAcl", Permission.WRITE_ACP);

    /**
     * WRITE on the bucket includes the tags and ACL of a new object, which its writer owns. A lock binds the bucket's
     * owner too, so no ACL permits one.
     */
    private static final Set<String> OF_NEW_OBJECTS = Set.of("s3:PutObject", "s3:PutObjectTagging", "s3:PutObjectAcl");

    /** Stands for an authenticated caller whom no grant names. */
    private static final String UNNAMED = "";

    private AclRules() {}

    /** @param user null = anonymous */
    static boolean grant(
            BucketAccessRules rules, String user, Rights rights, Supplier<KeyInfo> requested, AccessRequest request) {
        if (rules.owners().aclsAreOff()) {
            return false;
        }
        boolean ignorePublic = rules.block().ignoresPublicAcls();
        Permission ofBucket = request.making() && OF_NEW_OBJECTS.contains(request.action())
                ? Permission.WRITE
                : OF_BUCKETS.get(request.action());
        if (ofBucket != null
                && rules.acl() != null
                && rules.acl().grants(grantee(user, rights, rules.owner()), ofBucket, ignorePublic)) {
            return true;
        }
        Permission ofObject = request.making() || request.key().isEmpty() ? null : OF_OBJECTS.get(request.action());
        if (ofObject == null) {
            return false;
        }
        KeyInfo object = requested.get();
        return object != null
                && grants(
                        object,
                        grantee(grantee(user, rights, rules.owner()), rights, Owners.kept(object)),
                        ofObject,
                        ignorePublic);
    }

    /** Without default rights, ownership grants nothing. Otherwise a writer would keep access when its policy goes. */
    private static String grantee(String user, Rights rights, String owner) {
        return !rights.hasDefaultRights() && owner.equals(user) ? UNNAMED : user;
    }

    private static boolean grants(KeyInfo object, String user, Permission wanted, boolean ignorePublic) {
        String text = object.metadata().get(ObjectStore.ACL_METADATA);
        boolean owner = user != null && !user.equals(UNNAMED) && user.equals(Owners.kept(object));
        if (owner && (text == null || wanted == Permission.READ_ACP || wanted == Permission.WRITE_ACP)) {
            return true;
        }
        return text != null && Acl.parse(text).grants(user, wanted, ignorePublic);
    }
}
