package io.ozone.om.security;

import com.google.protobuf.Message;
import io.ozone.access.Access;
import io.ozone.access.Principal;
import io.ozone.access.Request;
import io.ozone.access.Rule;
import io.ozone.access.Sender;
import io.ozone.access.action.Action;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.CreateBucketCommand;
import io.ozone.wire.om.InfoVolumeQuery;
import io.ozone.wire.om.ListBucketsQuery;
import org.jspecify.annotations.NullMarked;

/** What an access key may do outside of buckets. */
@NullMarked
record KeyCalls(Actor actor) {
    /** @throws Refusal PERMISSION_DENIED, BUCKET_NOT_FOUND */
    void require(Reader rows, CallRule rule, Message call) {
        if (rule.who() == CallRule.Who.EVERYBODY || call instanceof InfoVolumeQuery) {
            return;
        }
        if (call instanceof CreateBucketCommand create && isInS3(create.getVolume()) && isPlain(create)) {
            require(Action.CREATE_BUCKET, create.getBucket(), true);
        } else if (call instanceof ListBucketsQuery list && isInS3(list.getVolume())) {
            // With ACLs, default rights show only the user's own buckets.
            require(Action.LIST_BUCKETS, "*", !actor.options().hasAcls());
        } else {
            boolean inBucket = rule.who() == CallRule.Who.HOLDERS
                    && !(call instanceof CreateBucketCommand)
                    && call.getDescriptorForType().findFieldByName("bucket") != null
                    && !Demand.text(call, "bucket").isEmpty();
            if (inBucket && !isInS3(Demand.text(call, "volume"))) {
                throw outsideS3(actor, Demand.text(call, "volume"), Demand.text(call, "bucket"));
            }
            if (inBucket) {
                Namespace.bucketOrLink(rows, actor.s3Volume(), Demand.text(call, "bucket"));
            }
            throw new Refusal(
                    ErrorCode.PERMISSION_DENIED,
                    "An access key can't make this call of " + CallRule.nameOf(call) + ". It reaches the buckets in /"
                            + actor.s3Volume() + " as through S3; sign in with Kerberos or a token for the rest");
        }
    }

    static Refusal outsideS3(Actor actor, String volume, String bucket) {
        return new Refusal(
                ErrorCode.PERMISSION_DENIED,
                "An access key reaches only the buckets of S3, and " + volume + "/" + bucket + " is none. Its owner can"
                        + " make it one: ozone sh bucket link " + volume + "/" + bucket + " " + actor.s3Volume()
                        + "/NAME");
    }

    private boolean isInS3(String volume) {
        return volume.equals(actor.s3Volume());
    }

    /** Whether it sets nothing but the layout. */
    private boolean isPlain(CreateBucketCommand create) {
        CreateBucketCommand.Builder rest =
                create.toBuilder().clearVolume().clearBucket().clearLayout();
        return (create.getOwner().equals(actor.name()) ? rest.clearOwner() : rest)
                .build()
                .equals(CreateBucketCommand.getDefaultInstance());
    }

    private void require(String action, String resource, boolean byDefaultRights) {
        Principal principal = actor.principal();
        Rule rule = Access.decideWithoutBucket(
                principal, new Request(actor.sender(principal.rights()), action, resource, Sender.Values.NONE));
        if (!rule.allows() || (rule == Rule.DEFAULT_RIGHTS && !byDefaultRights)) {
            throw CallPermit.denied(actor, action, resource, "");
        }
    }
}
