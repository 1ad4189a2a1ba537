package io.ozone.s3.operation.configuration;

import io.ozone.access.Acl;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.access.LoggedBucket;
import io.ozone.s3.access.Owners;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.bucketlogging.BucketLogging;
import io.ozone.s3.bucketlogging.LogNames;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Level;
import io.ozone.s3.operation.Match;
import io.ozone.s3.operation.Operation;
import io.ozone.s3.operation.acl.AccessControl;
import io.ozone.s3.operation.object.ObjectKeys;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import java.io.IOException;
import java.util.Optional;

/** Sets where a bucket's access log is stored; an empty document turns logging off. */
final class PutBucketLogging implements Operation {
    private static final Match MATCH =
            Match.plain("PutBucketLogging", "PUT", Level.BUCKET).subresource("logging");

    private final BucketAuthorizer authorizer;
    private final LogNames names;
    private final Clock clock;

    /** @param names that logs will have */
    PutBucketLogging(BucketAuthorizer authorizer, LogNames names, Clock clock) {
        this.authorizer = authorizer;
        this.names = names;
        this.clock = clock;
    }

    @Override
    public Match match() {
        return MATCH;
    }

    @Override
    public void serve(Exchange exchange, Identity caller) throws IOException {
        String bucket = exchange.target().bucket();
        String owner = authorizer.owners(bucket).bucketOwner();
        if (caller.isAnonymous()
                || !(caller.user().equals(owner) || caller.rights().isAdministrator())) {
            throw S3Error.ACCESS_DENIED.failure(
                    "Access Denied: only its owner and administrators can say where the requests of bucket %s are logged",
                    bucket);
        }
        Optional<BucketLogging> requested = BucketLogging.read(PutConfiguration.document(exchange, caller));
        if (requested.isPresent()) {
            LoggedBucket logged =
                    new LoggedBucket(bucket, owner, requested.get().configuration());
            requireTarget(caller.store(), logged, requested.get());
            caller.store().putConfiguration(bucket, logged.configuration());
        } else {
            caller.store().deleteConfiguration(bucket, BucketConfigurationKind.LOGGING);
        }
        exchange.answer(200);
    }

    /**
     * Checks now that logs can be stored in the target, because failures of later deliveries have no client to report
     * to.
     */
    private void requireTarget(ObjectStore store, LoggedBucket source, BucketLogging requested) {
        String target = requested.bucket();
        try {
            // The client may have changed the target through another gateway a moment ago.
            authorizer.forget(target);
            Owners owners = authorizer.owners(target);
            if (!owners.bucketOwner().equals(source.owner())) {
                throw unfit(target, "is not owned by you");
            }
            requireGrants(store, owners, requested);
            if (hasDefaultRetention(store, target)) {
                throw unfit(target, "has a default retention, with which logs can't be stored");
            }
            String name = names.next(source, requested, clock.millis(), clock.millis());
            ObjectKeys.requireShort(name);
            if (!authorizer.takesLogs(source, target, name)) {
                throw unfit(
                        target,
                        "does not let logs be stored: its policy must allow s3:PutObject on " + target + "/"
                                + requested.prefix() + "* to the service logging.s3.amazonaws.com, or its ACL must give"
                                + " WRITE and READ_ACP to the log-delivery group");
            }
        } catch (OzoneException e) {
            switch (e.code()) {
                case BUCKET_NOT_FOUND:
                case INVALID_BUCKET_NAME:
                    throw unfit(target, "does not exist");
                default:
                    throw e;
            }
        }
    }

    private static void requireGrants(ObjectStore store, Owners owners, BucketLogging requested) {
        if (requested.grants().isEmpty()) {
            return;
        }
        if (owners.aclsAreOff()) {
            throw AccessControl.off();
        }
        AccessControl.requireNotBlocked(store, requested.bucket(), new Acl(requested.grants()));
    }

    private static boolean hasDefaultRetention(ObjectStore store, String bucket) {
        try {
            BucketConfiguration lock = store.configuration(bucket, BucketConfigurationKind.OBJECT_LOCK);
            return lock.hasDefaultRetention();
        } catch (OzoneException e) {
            if (e.code() == ErrorCode.BUCKET_CONFIGURATION_NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    private static S3Exception unfit(String target, String reason) {
        return S3Error.INVALID_TARGET_BUCKET_FOR_LOGGING
                .failure("The target bucket for logging, %s, %s", target, reason)
                .with("TargetBucket", target);
    }
}
