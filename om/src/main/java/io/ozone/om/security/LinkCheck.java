package io.ozone.om.security;

import io.ozone.common.acl.Right;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.RememberedRows;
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
        Bucket outer = named;
        for (Bucket link = named; link.hasSource(); ) {
            Bucket source = Namespace.bucketOrLink(
                    rows, link.getSource().getVolume(), link.getSource().getBucket());
            if (source.getObjectId() > link.getObjectId() && !isExpected(link, source)) {
                throw refusal("another user has created its source since");
            }
            grantorOf(link, outer).ifPresent(grantors::add);
            outer = link;
            link = source;
        }
        CompletableFuture<Long> checked = CompletableFuture.completedFuture(bucket.getObjectId());
        for (String user : grantors) {
            checked = checked.thenCombine(options.groups().of(user), (id, groups) -> {
                if (!mayExpose(new Subject(user, groups), bucket)) {
                    throw refusal("the creator of a link on the way lacks 'write_acl' on the bucket");
                }
                return id;
            });
        }
        return checked;
    }

    /** A change of a link without a recorded origin hides who has created the link. */
    void requireChangeable() {
        if (named.hasSource() && BucketOrigin.of(named).isEmpty()) {
            throw new Refusal(
                    ErrorCode.INVALID_BUCKET_STATE,
                    "The link " + address() + " is from a release before 0.4 and can't be changed. Check which bucket"
                            + " it leads to, then delete the link and create it again");
        }
    }

    private Bucket bucket() {
        BucketName last = BucketLinks.source(rows, named.getVolume(), named.getName());
        return last == null ? named : Namespace.bucket(rows, last.getVolume(), last.getBucket());
    }

    private boolean isExpected(Bucket link, Bucket source) {
        Volume volume = Namespace.volume(rows, source.getVolume());
        BucketOrigin made = BucketOrigin.of(source)
                .orElseGet(() -> new BucketOrigin(source.getOwner(), false, source.getOwner(), volume.getOwner(), ""));
        String user = made.createdFor();
        return BucketOrigin.of(link)
                .map(origin -> origin.sourceOwner().isEmpty()
                        ? made.isTrusted() || user.equals(origin.creator())
                        : user.equals(origin.sourceOwner()))
                .orElse(user.equals(link.getOwner())
                        || (user.equals(made.volumeOwner()) && volume.getObjectId() < link.getObjectId()));
    }

    /**
     * The user who needs the right to expose the bucket; empty for an administrator's link. Without a record, the owner
     * of an unchanged link counts. A link can be created for any owner, though, so inside a chain it counts only if a
     * release before 0.4 has built the chain on it.
     *
     * @param outer the link that leads to this one; for the first link, itself
     */
    private Optional<String> grantorOf(Bucket link, Bucket outer) {
        Optional<BucketOrigin> origin = BucketOrigin.of(link);
        if (origin.isPresent()) {
            return origin.filter(made -> !made.byAdministrator()).map(BucketOrigin::creator);
        }
        if (link.getModifiedMillis() != link.getCreatedMillis()
                || link.getObjectId() > outer.getObjectId()
                || BucketOrigin.of(outer).isPresent()) {
            throw refusal("the creator of a link on the way is unknown");
        }
        return Optional.of(link.getOwner());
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
                        + ". An administrator can check where the link ends, delete it, and link the bucket itself"
                        + " with 'ozone sh bucket link'");
    }

    private String address() {
        return named.getVolume() + "/" + named.getName();
    }
}
