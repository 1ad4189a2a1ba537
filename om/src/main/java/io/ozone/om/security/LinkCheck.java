package io.ozone.om.security;

import io.ozone.common.acl.Right;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.RememberedRows;
import io.ozone.wire.om.AclEntry;
import io.ozone.wire.om.AclType;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.Volume;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a name leads S3 clients to a bucket. Native calls need rights on the bucket itself, but S3's identity
 * policies grant access to names. So a link is a grant, and each link of a chain must meet two conditions:
 *
 * <ul>
 *   <li>Its creator was an administrator, or has {@code write_acl} on the bucket now.
 *   <li>Its source is older than the link, or was created for the user whom the link's creator expected.
 * </ul>
 */
@NullMarked
final class LinkCheck {
    private final AccessOptions options;
    private final Reader rows;
    private final Bucket named;

    LinkCheck(AccessOptions options, Reader rows, String volume, String bucket) {
        this.options = options;
        // All steps must see the same chain.
        this.rows = new RememberedRows(rows);
        this.named = Namespace.bucketOrLink(this.rows, volume, bucket);
    }

    /** Returns the id of the bucket. Refuses with BUCKET_NOT_FOUND, as for a link without a source. */
    CompletableFuture<Long> requireExposed() {
        Bucket bucket = bucket();
        Set<String> grantors = new HashSet<>();
        for (Bucket link = named; link.hasSource(); ) {
            Bucket source = Namespace.bucketOrLink(
                    rows, link.getSource().getVolume(), link.getSource().getBucket());
            if (source.getObjectId() > link.getObjectId() && !isExpected(link, source)) {
                throw refusal("another user has created its source since");
            }
            grantors.addAll(grantorsOf(link));
            link = source;
        }
        CompletableFuture<Long> checked = CompletableFuture.completedFuture(bucket.getObjectId());
        for (String user : grantors) {
            checked = checked.thenCombine(options.groups().of(user), (id, groups) -> {
                if (!mayExpose(new Subject(user, groups), bucket)) {
                    throw refusal("the creator of a link on the way may lack 'write_acl' on the bucket");
                }
                return id;
            });
        }
        return checked;
    }

    /** A change of a link without a recorded origin hides who has created the link. */
    void requireMayChange(Subject subject) {
        if (named.hasSource() && BucketOrigin.of(named).isEmpty() && !mayExpose(subject, bucket())) {
            throw new Refusal(
                    ErrorCode.PERMISSION_DENIED,
                    subject + " needs 'write_acl' on the bucket to change its link " + address()
                            + ". Delete the link and create it again");
        }
    }

    private Bucket bucket() {
        BucketName last = BucketLinks.source(rows, named.getVolume(), named.getName());
        return last == null ? named : Namespace.bucket(rows, last.getVolume(), last.getBucket());
    }

    private boolean isExpected(Bucket link, Bucket source) {
        Volume volume = Namespace.volume(rows, source.getVolume());
        BucketOrigin made = BucketOrigin.of(source).orElseGet(() -> {
            String owner = source.hasSource() ? creatorOf(source).orElse("") : source.getOwner();
            return new BucketOrigin(owner, false, owner, volume.getOwner(), "");
        });
        String user = made.createdFor();
        return BucketOrigin.of(link)
                .map(origin -> origin.sourceOwner().isEmpty()
                        ? made.isTrusted() || user.equals(origin.creator())
                        : user.equals(origin.sourceOwner()))
                .orElse(user.equals(link.getOwner())
                        || (user.equals(made.volumeOwner()) && volume.getObjectId() < link.getObjectId()));
    }

    /** Without a record, the owner is the creator until the link is changed. */
    private static Optional<String> creatorOf(Bucket link) {
        boolean unchanged = link.getModifiedMillis() == link.getCreatedMillis();
        return BucketOrigin.of(link)
                .map(BucketOrigin::creator)
                .or(() -> unchanged ? Optional.of(link.getOwner()) : Optional.empty());
    }

    /** The users who need the right to expose the bucket: the creator, or all users who could be the creator. */
    private Set<String> grantorsOf(Bucket link) {
        Optional<BucketOrigin> origin = BucketOrigin.of(link);
        if (origin.isPresent()) {
            return origin.get().byAdministrator()
                    ? Set.of()
                    : Set.of(origin.get().creator());
        }
        // A link can also be created for another owner, so the owner of a link that was inserted later is not trusted.
        if (creatorOf(link).isPresent() && link.getObjectId() <= named.getObjectId()) {
            return Set.of(link.getOwner());
        }
        Volume volume = Namespace.volume(rows, link.getVolume());
        Set<String> users = new HashSet<>(Set.of(volume.getOwner()));
        creatorOf(link).ifPresent(users::add);
        for (AclEntry entry : volume.getAclsList()) {
            if (!entry.getDefaultScope() && Right.CREATE.isIn(entry.getRights())) {
                if (entry.getType() != AclType.ACL_USER) {
                    throw refusal("the creator of a link on the way is unknown");
                }
                users.add(entry.getName());
            }
        }
        return users;
    }

    private boolean mayExpose(Subject subject, Bucket bucket) {
        if (options.administrators().include(subject)) {
            return true;
        }
        BucketName name = BucketName.newBuilder()
                .setVolume(bucket.getVolume())
                .setBucket(bucket.getName())
                .build();
        try {
            new Decision(options, subject, rows, name).require(Demand.bucket(Right.WRITE_ACL));
            return true;
        } catch (Refusal denied) {
            return false;
        }
    }

    /** Anonymous callers get this message too, so it names neither the bucket nor a user. */
    private Refusal refusal(String reason) {
        return new Refusal(
                ErrorCode.BUCKET_NOT_FOUND,
                "The link " + address() + " leads S3 clients to no bucket: " + reason
                        + ". An administrator can delete the link, and link the bucket itself with 'ozone sh bucket"
                        + " link'");
    }

    private String address() {
        return named.getVolume() + "/" + named.getName();
    }
}
