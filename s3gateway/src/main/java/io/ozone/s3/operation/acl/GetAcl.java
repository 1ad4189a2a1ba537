package io.ozone.s3.operation.acl;

import io.ozone.access.Acl;
import io.ozone.client.KeyInfo;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.access.Owners;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Level;
import io.ozone.s3.http.RequestTarget;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Operation;
import io.ozone.s3.operation.object.ObjectVersion;
import io.ozone.s3.store.ObjectStore;

/** Returns the ACL of a bucket or an object. */
public final class GetAcl implements Operation {
    private final Match match;
    private final BucketAuthorizer authorizer;

    public GetAcl(String name, Level level, BucketAuthorizer authorizer) {
        this.match = AccessControl.match(name, "GET", level);
        this.authorizer = authorizer;
    }

    @Override
    public Match match() {
        return match;
    }

    @Override
    public void serve(Exchange exchange, Identity caller) {
        RequestTarget target = exchange.target();
        ObjectStore store = caller.store();
        Owners owners = authorizer.owners(target.bucket());
        if (target.key().isEmpty()) {
            exchange.answer(
                    200, AccessControl.document(owners.bucketOwner(), ofBucket(store, target.bucket(), owners)));
            return;
        }
        KeyInfo object = ObjectVersion.head(exchange, caller);
        ObjectVersion.header(exchange, object.versionId());
        exchange.answer(200, AccessControl.document(owners.of(object), AccessControl.of(object, owners)));
    }

    private static Acl ofBucket(ObjectStore store, String bucket, Owners owners) {
        String owner = owners.bucketOwner();
        return owners.aclsAreOff() ? Acl.ownersOnly(owner) : AccessControl.ofBucket(store, bucket, owner);
    }
}
