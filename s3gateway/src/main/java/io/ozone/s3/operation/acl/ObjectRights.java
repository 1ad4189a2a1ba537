package io.ozone.s3.operation.acl;

import io.ozone.access.Acl;
import io.ozone.access.Acl.Grant;
import io.ozone.access.Acl.Grantee;
import io.ozone.access.action.Permission;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.access.Owners;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.store.ObjectStore;
import java.util.Map;

/**
 * Owner and ACL of a new object or upload, as its metadata stores them.
 *
 * @param owner null = the writer
 * @param acl null = the default
 */
public record ObjectRights(String owner, String acl) {
    private static final String SHARES_ALL = "bucket-owner-full-control";

    /** @throws io.ozone.s3.error.S3Exception when the bucket does not take what the request's headers ask for */
    public static ObjectRights ofHeaders(Exchange exchange, Identity caller, BucketAuthorizer authorizer) {
        Owners owners = authorizer.owners(exchange.target().bucket());
        String canned = exchange.header(AccessControl.HEADER);
        String owner = owners.ofNew(caller.user(), SHARES_ALL.equals(canned));
        Acl requested = AccessControl.ofHeaders(exchange, owner, owners.bucketOwner());
        return of(exchange, caller, owners, canned, owner, requested);
    }

    /** The same for an upload form, which has a field in place of the headers. */
    public static ObjectRights ofForm(Exchange exchange, Identity caller, BucketAuthorizer authorizer) {
        Owners owners = authorizer.owners(exchange.target().bucket());
        String canned = exchange.form().field("acl");
        String owner = owners.ofNew(caller.user(), SHARES_ALL.equals(canned));
        Acl requested = canned == null ? null : AccessControl.canned(canned, owner, owners.bucketOwner());
        return of(exchange, caller, owners, canned, owner, requested);
    }

    private static ObjectRights of(
            Exchange exchange, Identity caller, Owners owners, String canned, String owner, Acl requested) {
        if (requested != null && owners.aclsAreOff()) {
            requireBucketOwnersAll(canned, requested, owners.bucketOwner());
        } else if (requested != null) {
            exchange.basis()
                    .checkNowAndAfterBody(() -> AccessControl.requireNotBlocked(
                            caller.store(), exchange.target().bucket(), requested));
        }
        boolean plain = requested == null || owners.aclsAreOff() || requested.equals(Acl.ownersOnly(owner));
        return new ObjectRights(owner.equals(caller.user()) ? null : owner, plain ? null : requested.text());
    }

    /** With ACLs off, a request may still name the ACL that is in force: full control for the bucket's owner. */
    private static void requireBucketOwnersAll(String canned, Acl requested, String bucketOwner) {
        Grant all = new Grant(Grantee.user(bucketOwner), Permission.FULL_CONTROL);
        boolean same = canned == null ? requested.grants().stream().allMatch(all::equals) : canned.equals(SHARES_ALL);
        if (!same) {
            throw AccessControl.off();
        }
    }

    /** Adds owner and ACL to the object's metadata. */
    public Map<String, String> in(Map<String, String> metadata) {
        if (owner != null) {
            metadata.put(Owners.METADATA, owner);
        }
        if (acl != null) {
            metadata.put(ObjectStore.ACL_METADATA, acl);
        }
        return metadata;
    }
}
