package io.ozone.om.security;

import io.ozone.access.Rights;
import io.ozone.access.Sender;
import io.ozone.common.acl.Right;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.LinkRecords;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.CreateBucketCommand;
import io.ozone.wire.om.LinkTarget;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.SetBucketPropertyCommand;
import io.ozone.wire.om.Volume;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which links become names of their buckets in S3 ({@link LinkRecords}). A link's creator must be an
 * administrator, or have {@code write_acl} on the bucket.
 *
 * <p>A link from before cluster version 4 has no record until {@link #targetOfEarlier} gives it one. Its owner counts
 * as its creator, and each source on its way must be older than the link, or belong to the user whom the link expects.
 */
@NullMarked
final class LinkCheck {
    private final AccessOptions options;
    private final Reader rows;

    /** @param rows must give the same rows for all steps */
    LinkCheck(AccessOptions options, Reader rows) {
        this.options = options;
        this.rows = rows;
    }

    /** Adds to the command for a new bucket or link what {@code apply} must know about its creator. */
    OmCommand admit(Actor creator, OmCommand command) {
        if (command.hasSetBucketProperty() && options.hasAcls() && creator.isNative()) {
            requireChangeable(command.getSetBucketProperty());
        }
        if (!command.hasCreateBucket()) {
            return command;
        }
        CreateBucketCommand.Builder create =
                command.getCreateBucket().toBuilder().clearTarget();
        create.setByAdministrator(hasAllRightsIn(creator, create.getVolume()));
        if (create.hasSource()) {
            // A gateway creates links by itself only as copies of those that another site has checked.
            boolean isCopy =
                    command.getCaller().getGateway() && command.getCaller().getOwn();
            create.setTarget(target(creator, create.getSource(), isCopy));
            if (options.hasAcls() && !creator.isAdministrator() && !isCopy) {
                requireGrantable(creator, create.build());
            }
        }
        return command.toBuilder().setCreateBucket(create).build();
    }

    private void requireGrantable(Actor creator, CreateBucketCommand link) {
        BucketName target = link.getTarget().getName();
        if (!link.getOwner().isEmpty() && !link.getOwner().equals(creator.name())) {
            throw new Refusal(ErrorCode.PERMISSION_DENIED, "Only an administrator may create a link for another user");
        }
        if (link.getVolume().equals(options.s3Volume()) && !link.getTarget().hasRecord()) {
            throw new Refusal(
                    ErrorCode.PERMISSION_DENIED,
                    "A link in " + link.getVolume() + " opens its bucket to S3, so it needs 'write_acl' on "
                            + target.getVolume() + "/" + target.getBucket() + ". Ask the bucket's owner to create it");
        }
    }

    /** A change of a link without a record hides who has created the link. */
    private void requireChangeable(SetBucketPropertyCommand set) {
        Bucket named = rows.get(OmTables.BUCKETS, Rows.bucket(set.getVolume(), set.getBucket()))
                .orElse(null);
        if (named != null && named.hasSource() && !named.hasTarget()) {
            throw new Refusal(
                    ErrorCode.INVALID_BUCKET_STATE,
                    "The link " + address(named) + " can't be changed before the upgrade is finalized. Check which"
                            + " bucket it leads to, then delete the link and create it again");
        }
    }

    private LinkTarget target(Actor creator, BucketName source, boolean isGranted) {
        BucketName name = endOf(source);
        Bucket bucket = rows.get(OmTables.BUCKETS, Rows.bucket(name.getVolume(), name.getBucket()))
                .orElse(null);
        LinkTarget.Builder target = LinkTarget.newBuilder().setName(name);
        if (bucket == null) {
            target.getRecordBuilder().setOwner(creator.name()).setEarly(hasAllRightsIn(creator, name.getVolume()));
        } else if (!bucket.hasSource() && (isGranted || mayExpose(creator, bucket))) {
            target.setBucketId(bucket.getObjectId()).getRecordBuilder().setOwner(bucket.getOwner());
        }
        return target.build();
    }

    /** The bucket at the end of all links; for a loop, the first of them. */
    private BucketName endOf(BucketName source) {
        try {
            return Objects.requireNonNullElse(BucketLinks.source(rows, source.getVolume(), source.getBucket()), source);
        } catch (Refusal loop) {
            return source;
        }
    }

    private boolean hasAllRightsIn(Actor creator, String volume) {
        return creator.isAdministrator()
                || (creator.isNative()
                        && rows.get(OmTables.VOLUMES, Rows.volume(volume))
                                .filter(row -> row.getOwner().equals(creator.name()))
                                .isPresent());
    }

    private boolean mayExpose(Actor creator, Bucket bucket) {
        if (creator.isAdministrator()) {
            return true;
        }
        BucketFacts facts = bucket.getUnified() ? BucketFacts.of(rows, bucket, options.s3Volume(), true) : null;
        try {
            Decision decision =
                    new Decision(creator, rows, LinkRecords.nameOf(bucket), facts == null ? null : facts.rules());
            Demand granting = Demand.bucket(Right.WRITE_ACL);
            decision.require(granting);
            decision.requireModes(granting);
            return facts == null
                    || !new ActionCheck(creator, rows, bucket, facts, () -> NativeResult.NO_GRANT)
                            .isDenied(Need.onBucket("ozone:PutNativeAcl"));
        } catch (Refusal denied) {
            return false;
        }
    }

    /**
     * Returns the id of the bucket to which a name leads S3 clients. May wait for the groups of a user.
     *
     * @throws Refusal BUCKET_NOT_FOUND, as for a link without a source
     */
    long requireExposed(String volume, String name) {
        Bucket named = Namespace.bucketOrLink(rows, volume, name);
        BucketName last = BucketLinks.source(rows, volume, name);
        Bucket bucket = last == null ? named : Namespace.bucket(rows, last.getVolume(), last.getBucket());
        if (named.hasSource()
                && !(named.hasTarget()
                        ? LinkRecords.exposes(rows, named)
                        : targetOfEarlier(named).hasRecord())) {
            // Anonymous callers get this message too, so it names neither the bucket nor a user.
            throw new Refusal(
                    ErrorCode.BUCKET_NOT_FOUND,
                    "The link " + address(named) + " leads S3 clients to no bucket: its creator may not have granted"
                            + " access to the bucket that is at its end now. An administrator can check where the link"
                            + " ends, delete it, and link the bucket itself with 'ozone sh bucket link'");
        }
        return bucket.getObjectId();
    }

    /** May wait for the groups of a user. */
    LinkTarget targetOfEarlier(Bucket named) {
        LinkTarget target = target(creatorOf(named), named.getSource(), false);
        Bucket end = rows.get(
                        OmTables.BUCKETS,
                        Rows.bucket(
                                target.getName().getVolume(), target.getName().getBucket()))
                .orElse(null);
        Bucket outer = named;
        for (Bucket link = named; target.hasRecord() && link != null && link.hasSource(); ) {
            Bucket source = rows.get(
                            OmTables.BUCKETS,
                            Rows.bucket(
                                    link.getSource().getVolume(),
                                    link.getSource().getBucket()))
                    .orElse(null);
            // A link could be created for any owner, so inside a chain the owner counts only if the chain was built on
            // it.
            boolean hasCreator =
                    link.getModifiedMillis() == link.getCreatedMillis() && link.getObjectId() <= outer.getObjectId();
            boolean granted = end == null ? link.equals(named) : mayExpose(creatorOf(link), end);
            if (!hasCreator || !granted || (source != null && !isExpected(link, source))) {
                return target.toBuilder().clearRecord().build();
            }
            outer = link;
            link = source;
        }
        return target;
    }

    private boolean isExpected(Bucket link, Bucket source) {
        Volume volume = Namespace.volume(rows, source.getVolume());
        return source.getObjectId() < link.getObjectId()
                || source.getOwner().equals(link.getOwner())
                || (source.getOwner().equals(volume.getOwner()) && volume.getObjectId() < link.getObjectId());
    }

    private Actor creatorOf(Bucket link) {
        return Actor.imagined(options, link.getOwner(), true, Rights.DEFAULT, Sender.Values.NONE);
    }

    private static String address(Bucket link) {
        return link.getVolume() + "/" + link.getName();
    }
}
