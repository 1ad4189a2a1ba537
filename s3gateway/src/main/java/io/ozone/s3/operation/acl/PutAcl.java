package io.ozone.s3.operation.acl;

import com.google.protobuf.ByteString;
import io.ozone.access.Acl;
import io.ozone.client.KeyInfo;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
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
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import java.io.IOException;

/** Replaces the ACL of a bucket or an object. */
public final class PutAcl implements Operation {
    private static final int ATTEMPTS = 10;

    private final Match match;
    private final BucketAuthorizer authorizer;

    public PutAcl(String name, Level level, BucketAuthorizer authorizer) {
        this.authorizer = authorizer;
        this.match = AccessControl.match(name, "PUT", level).headers(AccessControl.HEADER, AccessControl.GRANTS);
    }

    @Override
    public Match match() {
        return match;
    }

    @Override
    public void serve(Exchange exchange, Identity caller) throws IOException {
        Owners owners = authorizer.owners(exchange.target().bucket());
        if (owners.aclsAreOff()) {
            throw AccessControl.off();
        }
        if (exchange.target().key().isEmpty()) {
            ofBucket(exchange, caller, owners.bucketOwner());
        } else {
            ofObject(exchange, caller, owners);
        }
        exchange.answer(200);
    }

    private static void ofBucket(Exchange exchange, Identity caller, String owner) throws IOException {
        ObjectStore store = caller.store();
        String bucket = exchange.target().bucket();
        Acl requested = AccessControl.read(exchange, caller, owner, null);
        AccessControl.requireNotBlocked(store, bucket, requested);
        if (requested.equals(Acl.ownersOnly(owner))) {
            store.deleteConfiguration(bucket, BucketConfigurationKind.ACL);
        } else {
            store.putConfiguration(bucket, configuration(requested));
        }
    }

    public static BucketConfiguration configuration(Acl acl) {
        return BucketConfiguration.newBuilder()
                .setKind(BucketConfigurationKind.ACL)
                .setDocument(ByteString.copyFromUtf8(acl.text()))
                .build();
    }

    private static void ofObject(Exchange exchange, Identity caller, Owners owners) throws IOException {
        ObjectStore store = caller.store();
        RequestTarget target = exchange.target();
        String versionId = ObjectVersion.named(target);
        KeyInfo object = ObjectVersion.head(exchange, caller);
        String owner = owners.of(object);
        Acl requested = AccessControl.read(exchange, caller, owner, owners.bucketOwner());
        AccessControl.requireNotBlocked(store, target.bucket(), requested);
        if (requested.equals(AccessControl.of(object, owners))) {
            ObjectVersion.header(exchange, object.versionId());
            return;
        }
        String text = requested.equals(Acl.ownersOnly(owner)) ? "" : requested.text();
        for (int attempt = 1; ; attempt++) {
            try {
                ObjectVersion.header(
                        exchange,
                        store.basedOn(object.generation()).setAcl(target.bucket(), target.key(), versionId, text));
                return;
            } catch (OzoneException e) {
                if (e.code() != ErrorCode.ATOMIC_WRITE_CONFLICT || attempt == ATTEMPTS) {
                    throw e;
                }
                // The ACL names the object's owner, so it fits a changed object only if the owner is the same.
                object = ObjectVersion.head(exchange, caller);
                if (!owners.of(object).equals(owner)) {
                    throw e;
                }
            }
        }
    }
}
