package io.ozone.om.owner;

import static io.ozone.common.acl.GatewayMetadata.ACL;
import static io.ozone.common.acl.GatewayMetadata.OWNER;
import static io.ozone.om.owner.KeyMetadata.value;
import static io.ozone.om.owner.KeyMetadata.with;

import io.ozone.common.version.ClusterVersion;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Caller;
import io.ozone.wire.om.AclOrigin;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a key's owner and its S3 ACL in step with its content. {@code Key.owner} is the only owner. It has the rights
 * of a writer in S3 only for content that it stored through a gateway. An ACL ends with the content and the owner for
 * which it was set, unless the bucket's owner set it on an object of its own.
 *
 * <p>Before cluster version 4, {@code apply} changes nothing here, and {@link #inForce} infers the same from the row.
 */
public final class KeyOwners {
    private KeyOwners() {}

    /** The key with only the rights that hold now. */
    public static Key inForce(Bucket bucket, Key row) {
        Key key = row.hasStoredByOwner() ? row : inferred(bucket, row);
        String host = key.getAclOrigin().getHost();
        if (!key.hasAclOrigin() || host.equals(bucket.getOwner())) {
            return key;
        }
        // A former owner of the bucket keeps only the objects that it wrote.
        boolean isOwn = key.getStoredByOwner() && key.getOwner().equals(host);
        return withAcl(bucket, key, isOwn ? value(key, ACL) : S3Acls.without(value(key, ACL), host), true);
    }

    private static Key inferred(Bucket bucket, Key key) {
        String recorded = value(key, OWNER);
        String named = recorded.isEmpty() ? key.getOwner() : recorded;
        boolean ofHost = named.equals(bucket.getOwner());
        boolean reopened = key.getReopenedId() != 0;
        // Where modes were enforced, a file kept its owner when another user overwrote it.
        boolean unknownWriter = bucket.getAttributes().getEnforced() && key.hasAttributes() && recorded.isEmpty();
        boolean outdated = ofHost ? reopened && unknownWriter : reopened || !named.equals(key.getOwner());
        boolean throughGateway = !key.getEtag().isEmpty() || key.getDeleteMarker();
        Key marked = key.toBuilder()
                .setStoredByOwner(throughGateway && !outdated && !unknownWriter && named.equals(key.getOwner()))
                .build();
        return withAcl(bucket, marked, outdated ? "" : value(key, ACL), !ofHost);
    }

    /**
     * For a key with new content.
     *
     * @param key names its writer as the owner. A gateway or an administrator may name another one in the metadata
     * @param replaced null = there is none
     */
    public static Key written(Stamp stamp, Bucket bucket, boolean throughGateway, Key key, @Nullable Key replaced) {
        if (isEarly(stamp)) {
            return key;
        }
        String writer = key.getOwner();
        String owner = value(key, OWNER).isEmpty() ? writer : value(key, OWNER);
        Key before = throughGateway || replaced == null ? Key.getDefaultInstance() : inForce(bucket, replaced);
        boolean rewritesOwn = before.getStoredByOwner() && before.getOwner().equals(writer);
        // Under modes, a writer needs its files and their new directories. S3 sees them as the bucket owner's.
        Key owned = with(key, OWNER, "").toBuilder()
                .setOwner(throughGateway && bucket.getAttributes().getEnforced() ? writer : owner)
                .setStoredByOwner(owner.equals(writer) && (throughGateway || rewritesOwn))
                .build();
        String acl = value(key, ACL);
        if (!acl.equals(value(before, ACL))) {
            return withAcl(bucket, owned, acl, !writer.equals(bucket.getOwner()));
        }
        // A native writer has copied the ACL.
        boolean ofGuest = before.getAclOrigin().getOfGuest();
        return withAcl(bucket, owned, ofGuest && !rewritesOwn ? "" : acl, ofGuest);
    }

    /** As {@link #written}. A guest who has begun an upload gets no rights to what another user completes it with. */
    public static Key completed(Stamp stamp, Bucket bucket, Caller caller, Key key, @Nullable Key replaced) {
        boolean passes = !isEarly(stamp)
                && !key.getOwner().equals(caller.getUser())
                && !key.getOwner().equals(bucket.getOwner());
        Key named = passes ? with(with(key, OWNER, bucket.getOwner()), ACL, "") : key;
        Key whole = written(stamp, bucket, caller.getGateway(), named, replaced);
        return passes ? whole.toBuilder().setOwner(bucket.getOwner()).build() : whole;
    }

    /** For a key that is appended to, truncated or concatenated. */
    public static Key reopened(Stamp stamp, Bucket bucket, Key row) {
        if (isEarly(stamp)) {
            return row;
        }
        Key key = inForce(bucket, row).toBuilder().setStoredByOwner(false).build();
        return key.getAclOrigin().getOfGuest() ? withAcl(bucket, key, "", false) : key;
    }

    /** Not even an ACL of the bucket's owner was meant for what the file's new owner will write. From version 4 on. */
    public static Key givenTo(Bucket bucket, Key row, String owner) {
        Key key = with(inForce(bucket, row), OWNER, "");
        boolean same = key.getOwner().equals(owner);
        Key given = key.toBuilder()
                .setOwner(owner)
                .setStoredByOwner(same && key.getStoredByOwner())
                .build();
        return same && !key.getAclOrigin().getOfGuest() ? given : withAcl(bucket, given, "", false);
    }

    /** For a key whose ACL a user sets; empty = removes. From cluster version 4 on. */
    public static Key shared(Bucket bucket, Key row, String acl, String user) {
        Key key = inForce(bucket, row);
        boolean hasGuestWriter = key.getStoredByOwner() && !key.getOwner().equals(bucket.getOwner());
        return withAcl(bucket, key, acl, hasGuestWriter || !user.equals(bucket.getOwner()));
    }

    private static Key withAcl(Bucket bucket, Key key, String acl, boolean ofGuest) {
        if (acl.isEmpty()) {
            Key without = with(key, ACL, "");
            return without.hasAclOrigin() ? without.toBuilder().clearAclOrigin().build() : without;
        }
        return with(key, ACL, acl).toBuilder()
                .setAclOrigin(AclOrigin.newBuilder().setHost(bucket.getOwner()).setOfGuest(ofGuest))
                .build();
    }

    private static boolean isEarly(Stamp stamp) {
        return stamp.version() < ClusterVersion.ONE_ACCESS_MODEL;
    }
}
