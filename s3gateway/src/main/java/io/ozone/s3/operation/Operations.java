package io.ozone.s3.operation;

import io.ozone.common.erasure.InfrequentAccess;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.s3.S3Settings;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.auth.Authenticator;
import io.ozone.s3.auth.SessionTokens;
import io.ozone.s3.bucketlogging.LogNames;
import io.ozone.s3.encryption.ObjectEncryption;
import io.ozone.s3.http.HeapShare;
import io.ozone.s3.http.Level;
import io.ozone.s3.oidc.WebIdentities;
import io.ozone.s3.operation.acl.GetAcl;
import io.ozone.s3.operation.acl.PutAcl;
import io.ozone.s3.operation.bucket.CreateBucket;
import io.ozone.s3.operation.bucket.DeleteBucket;
import io.ozone.s3.operation.bucket.GetBucketLocation;
import io.ozone.s3.operation.bucket.HeadBucket;
import io.ozone.s3.operation.configuration.AbsentConfigurations;
import io.ozone.s3.operation.configuration.BucketConfigurations;
import io.ozone.s3.operation.configuration.GetBucketVersioning;
import io.ozone.s3.operation.configuration.PutBucketVersioning;
import io.ozone.s3.operation.iam.IamOperations;
import io.ozone.s3.operation.listing.ListBuckets;
import io.ozone.s3.operation.listing.ListObjectVersions;
import io.ozone.s3.operation.listing.ListObjects;
import io.ozone.s3.operation.listing.ListObjectsV2;
import io.ozone.s3.operation.lock.GetObjectLegalHold;
import io.ozone.s3.operation.lock.GetObjectRetention;
import io.ozone.s3.operation.lock.PutObjectLegalHold;
import io.ozone.s3.operation.lock.PutObjectRetention;
import io.ozone.s3.operation.minio.MinioCalls;
import io.ozone.s3.operation.multipart.AbortMultipartUpload;
import io.ozone.s3.operation.multipart.CompleteMultipartUpload;
import io.ozone.s3.operation.multipart.CreateMultipartUpload;
import io.ozone.s3.operation.multipart.ListMultipartUploads;
import io.ozone.s3.operation.multipart.ListParts;
import io.ozone.s3.operation.multipart.PartStoring;
import io.ozone.s3.operation.multipart.UploadPart;
import io.ozone.s3.operation.object.DeleteObject;
import io.ozone.s3.operation.object.DeleteObjects;
import io.ozone.s3.operation.object.GetObject;
import io.ozone.s3.operation.object.GetObjectAttributes;
import io.ozone.s3.operation.object.HeadObject;
import io.ozone.s3.operation.object.ObjectStoring;
import io.ozone.s3.operation.object.PostObject;
import io.ozone.s3.operation.object.PutObject;
import io.ozone.s3.operation.object.RenameObject;
import io.ozone.s3.operation.object.RestoreObject;
import io.ozone.s3.operation.sts.AssumeRole;
import io.ozone.s3.operation.sts.AssumeRoleWithWebIdentity;
import io.ozone.s3.operation.sts.GetCallerIdentity;
import io.ozone.s3.operation.sts.GetOzoneToken;
import io.ozone.s3.operation.sts.GetSessionToken;
import io.ozone.s3.operation.tagging.DeleteObjectTagging;
import io.ozone.s3.operation.tagging.GetObjectTagging;
import io.ozone.s3.operation.tagging.PutObjectTagging;
import io.ozone.s3.operation.transfer.UploadMemory;
import io.ozone.wire.Replication;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** Creates all operations of the gateway. */
public final class Operations {
    private static final long MAX_SMALL_BYTES = 64 << 20;

    private static final int UPLOADS_PART_OF_HEAP = 8;
    private static final int DOWNLOADS_PART_OF_HEAP = 4;

    private Operations() {}

    /** @param authorizer for operations whose permissions depend on the request body */
    public static List<Operation> all(
            Settings settings,
            BucketAuthorizer authorizer,
            ObjectEncryption encryption,
            SessionTokens tokens,
            Authenticator authenticator,
            WebIdentities webIdentities,
            IntSupplier datanodes,
            Clock clock) {
        String region = settings.get(S3Settings.REGION);
        int pageLimit = settings.get(S3Settings.LIST_MAX_KEYS);
        UploadMemory memory = new UploadMemory(
                Math.min(MAX_SMALL_BYTES, settings.get(S3Settings.SMALL_OBJECT_SIZE)),
                Runtime.getRuntime().maxMemory() / UPLOADS_PART_OF_HEAP);
        Supplier<Replication> infrequentAccess = InfrequentAccess.code(settings, datanodes);
        ObjectStoring storing =
                new ObjectStoring(memory, settings.get(S3Settings.SHARE_MULTIPART_COPIES), infrequentAccess);
        List<Operation> all = new ArrayList<>(BucketConfigurations.all(authorizer, new LogNames(region), clock));
        all.addAll(List.of(
                new GetObject(HeapShare.ofHeap(DOWNLOADS_PART_OF_HEAP), authorizer, encryption),
                new PutObject(storing, authorizer, encryption, clock),
                new PostObject(storing, authorizer, encryption, clock),
                new HeadObject(authorizer, encryption),
                new GetObjectAttributes(pageLimit, encryption),
                new DeleteObject(),
                new RenameObject(authorizer),
                new RestoreObject(),
                new PutObjectTagging(authorizer),
                new GetObjectTagging(),
                new DeleteObjectTagging(),
                new PutObjectRetention(authorizer),
                new GetObjectRetention(),
                new PutObjectLegalHold(authorizer),
                new GetObjectLegalHold(),
                new UploadPart(new PartStoring(memory), encryption, clock),
                new CreateMultipartUpload(authorizer, encryption, infrequentAccess),
                new CompleteMultipartUpload(encryption),
                new AbortMultipartUpload(),
                new ListParts(pageLimit, encryption, authorizer),
                new ListMultipartUploads(pageLimit, authorizer),
                new ListObjectsV2(pageLimit, authorizer),
                new ListObjects(pageLimit, authorizer),
                new ListObjectVersions(pageLimit, authorizer),
                new DeleteObjects(authorizer),
                new HeadBucket(region),
                new CreateBucket(region, authorizer),
                new DeleteBucket(),
                new GetBucketLocation(region),
                new GetBucketVersioning(),
                new PutBucketVersioning(),
                new ListBuckets(SecuritySettings.checksRights(settings, S3Settings.ACL_ENABLED), authorizer),
                new GetAcl("GetBucketAcl", Level.BUCKET, authorizer),
                new PutAcl("PutBucketAcl", Level.BUCKET, authorizer),
                new GetAcl("GetObjectAcl", Level.OBJECT, authorizer),
                new PutAcl("PutObjectAcl", Level.OBJECT, authorizer),
                new AssumeRole(tokens, authenticator, clock),
                new AssumeRoleWithWebIdentity(webIdentities, tokens, clock),
                new GetSessionToken(tokens),
                new GetOzoneToken(authenticator, settings.get(SecuritySettings.ENABLED)),
                new GetCallerIdentity()));
        all.addAll(IamOperations.all(authenticator, clock));
        all.addAll(AbsentConfigurations.all());
        all.addAll(MinioCalls.all(authenticator, authorizer, clock));
        return List.copyOf(all);
    }
}
